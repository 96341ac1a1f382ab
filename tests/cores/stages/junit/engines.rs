//! Each test that an engine discovers is run, or is listed.
