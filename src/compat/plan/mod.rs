//! The released shapes of a plan, and the released functions that take or return one.
//!
//! Each function converts its plan, and calls the live one.

pub(crate) mod full_plan;
pub(crate) mod impairment;
pub(crate) mod network;
pub(crate) mod parts;
pub(crate) mod plan;
pub(crate) mod results;
pub(crate) mod runs;
pub(crate) mod script;
pub(crate) mod shrink;
