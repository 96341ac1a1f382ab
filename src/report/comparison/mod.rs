//! The availability of several sweeps, compared: the result of `kraftbed compare`, and of a sweep with several values.
//!
//! Each sweep is a *side*, named by a letter. Every later side is compared with the first one, A.
//!
//! | module | holds |
//! |---|---|
//! | [`side`] | the parts of a `sweep.json` that a comparison needs |
//! | [`compared`] | the verdicts, the conclusions and the exit code |
//! | [`contrast`] | the verdicts on every two sides, for a sweep with several values |
//! | `pairs` | the scenarios that the sides have in common |
//! | `obstacle` | the reasons why two distributions are not alike |
//! | `row` | one figure of one scenario, and its verdicts in words |
//! | `scan`, `splits` | the statistical test |
//! | [`text`], [`page`], [`json`] | the result for a terminal, a browser and a script |

mod chart;
pub(crate) mod compared;
pub(crate) mod contrast;
pub(crate) mod json;
pub(crate) mod obstacle;
pub(crate) mod page;
pub(crate) mod pairs;
mod row;
mod scan;
pub(crate) mod side;
mod splits;
pub(crate) mod text;
