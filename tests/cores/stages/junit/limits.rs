//! The limits of the simulator are never the failure of a test.
