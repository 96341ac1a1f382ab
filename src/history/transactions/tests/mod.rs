//! Compares the checker with brute force on small random histories.

mod brute_force;
mod comparisons;
mod samples;
