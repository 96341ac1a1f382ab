//! The drivers, which act on the cluster.

pub(crate) mod ending;
pub(crate) mod operator;
pub(crate) mod servers;
