//! The released functions of `outcome` that read the results of commit 50809fa.

pub(crate) mod older;

pub(crate) mod root {
    pub use crate::compat::outcome::older::{signature, signature_of};
}
