//! Properties of logs, high watermarks and committed records.

pub(super) mod commits_are_acknowledged;
pub(super) mod commits_are_prompt;
pub(super) mod committed_is_durable_on_majority;
pub(super) mod committed_stays;
pub(super) mod followers_rely_on_leader;
pub(super) mod high_watermark_moves_forward;
pub(super) mod leader_commits_own_epoch;
pub(super) mod limits_are_kept;
pub(super) mod log_is_contiguous;
pub(super) mod logs_stay_apart;
pub(super) mod machines_agree;
pub(super) mod offset_and_epoch_identify_content;
pub(super) mod requests_keep_rules;
