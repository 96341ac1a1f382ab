//! Observers of a run. They read files and frames for the judge, record the trace and count marks.

pub mod audit;
pub(crate) mod client_frames;
pub mod coverage;
pub(crate) mod inputs;
pub mod marks;
pub mod peer_requests;
pub mod recorder;
pub mod run_judge;
