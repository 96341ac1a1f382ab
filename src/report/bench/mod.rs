//! The results of `bench` for people: tables, verdicts and a page. All of them are made from the stored result alone.
//!
//! | module | holds |
//! |---|---|
//! | [`case`] | the quorum and the load of a row |
//! | [`threshold`] | bounds on the figures of a row |
//! | [`verdict`], `interval` | one result against another, and the statistics of that |
//! | [`tables`] | the tables of the terminal and of the page |
//! | [`page`], `plots`, `chart` | the page, the data of its charts, and their drawing |

pub(crate) mod case;
mod chart;
mod interval;
pub(crate) mod page;
mod plots;
pub(crate) mod tables;
pub(crate) mod threshold;
pub(crate) mod verdict;

use crate::report::schema::bench::BenchResult;

/// A result, and its name in a comparison.
#[derive(Clone, Debug)]
pub(crate) struct Named {
    pub name: String,
    pub result: BenchResult,
}
