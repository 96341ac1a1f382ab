//! `kraftbed junit` follows the builds of Maven and Gradle.
