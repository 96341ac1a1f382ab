//! The files that come with the program and are not its Rust: the scenarios, and the sources of the kits and the adapters.
//!
//! Each build embeds the *bundle* of these files, so that an installed program needs no checkout. A checkout's files take
//! the place of the embedded files, so that an edit needs no compiler. That checkout is the folder in the variable
//! `KRAFTBED_CHECKOUT`, or else, for a development build, the folder that the program was built from. If the variable is
//! empty, every build uses its embedded bundle.
//!
//! The pages of the manual are embedded and replaced in the same way. They are no part of the bundle, so they change no digest.
//!
//! **Invariants**
//! - A process reads the files once, so that all its runs have the same files.

mod checkout;
mod in_use;
mod topics;

pub use in_use::is_edited;
pub(crate) use in_use::{below, check, digest, page, text};
pub(crate) use topics::TOPICS;
