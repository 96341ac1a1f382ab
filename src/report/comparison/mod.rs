//! The availability of several sweeps, compared: the result of `kraftbed compare`.
//!
//! Each sweep is a *side*, named by a letter. Every later side is compared with the first one, A.
//!
//! | module | holds |
//! |---|---|
//! | [`side`] | the parts of a `sweep.json` that a comparison needs |
//! | [`compared`] | a row for each scenario and figure, with a verdict for each later side |
//! | `scan`, `splits` | the statistical test |
//! | [`text`], [`page`], [`json`] | the result for a terminal, a browser and a script |

mod chart;
pub(crate) mod compared;
pub(crate) mod json;
pub(crate) mod page;
mod scan;
pub(crate) mod side;
mod splits;
pub(crate) mod text;
