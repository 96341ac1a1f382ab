//! Properties of logs, high watermarks and committed records.

pub(crate) mod committed_is_durable_on_majority;
pub(crate) mod committed_stays;
pub(crate) mod high_watermark_moves_forward;
pub(crate) mod leader_commits_own_epoch;
pub(crate) mod leaders_count_fetches;
pub(crate) mod log_is_contiguous;
pub(crate) mod machines_agree;
pub(crate) mod offset_and_epoch_identify_content;
pub(crate) mod requests_keep_rules;
