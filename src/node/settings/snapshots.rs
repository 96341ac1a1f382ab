//! The properties for snapshots and for cleaning the log, with Kafka's keys and ranges. (Kafka: `MetadataLogConfig`.)

use std::time::Duration;

use crate::log::{Cleanup, SnapshotSettings};
use crate::node::settings::{RECORDS_BYTES_MAX, Settings, SettingsError, wrong};

impl Settings<'_> {
    pub(super) fn snapshots(&self, warnings: &mut Vec<String>) -> Result<SnapshotSettings, SettingsError> {
        let mut settings = SnapshotSettings::default();
        if let Some(cleanup) = self.given(CLEANUP) {
            settings.cleanup = match cleanup.value.trim() {
                "keep" => Cleanup::Keep,
                "delete" => Cleanup::Delete,
                other => return Err(wrong(cleanup, format!("expected keep or delete, found {other:?}"))),
            };
        }
        if let Some(bytes) = self.within("metadata.log.max.record.bytes.between.snapshots", 1, i64::MAX)? {
            settings.snapshot_bytes = bytes;
        }
        if let Some(millis) = self.within("metadata.log.max.snapshot.interval.ms", 0, i64::MAX)? {
            settings.snapshot_interval = (millis > 0).then(|| Duration::from_millis(millis));
        }
        if let Some(bytes) = self.within("controller.quorum.fetch.snapshot.max.bytes", 1, i32::MAX.into())? {
            settings.chunk_bytes = RECORDS_BYTES_MAX.min(bytes as usize);
        }
        if let Some(bytes) = self.within("kraftbed.snapshot.min.bytes", 0, 1 << 30)? {
            settings.file_bytes_min = bytes as usize;
        }
        if let Some(bytes) = self.limit(RETENTION_BYTES)? {
            settings.retention_bytes = bytes;
        }
        if let Some(millis) = self.limit(RETENTION_MS)? {
            settings.retention = millis.map(Duration::from_millis);
        }
        if settings.cleanup == Cleanup::Keep {
            // Files from Kafka may have these keys, and must not cost their users any records.
            for property in [RETENTION_BYTES, RETENTION_MS].into_iter().filter_map(|key| self.given(key)) {
                let (origin, key) = (property.origin, &property.key);
                warnings.push(format!("{origin}: {key} has no effect without {CLEANUP}=delete"));
            }
        }
        Ok(settings)
    }

    fn within(&self, key: &str, from: i64, to: i64) -> Result<Option<u64>, SettingsError> {
        let Some(property) = self.given(key) else { return Ok(None) };
        let text = property.value.trim();
        let expected = match text.parse::<i64>() {
            Ok(number) if (from..=to).contains(&number) => return Ok(Some(number.unsigned_abs())),
            Ok(number) if number > to => format!("at most {to}"),
            _ => format!("a number of {from} or more"),
        };
        Err(wrong(property, format!("expected {expected}, found {text:?}")))
    }

    /// A limit of retention. The inner `None` stands for a negative number, which means no limit.
    fn limit(&self, key: &str) -> Result<Option<Option<u64>>, SettingsError> {
        let Some(property) = self.given(key) else { return Ok(None) };
        let text = property.value.trim();
        let expected = |_| wrong(property, format!("expected a number, or -1 for no limit, found {text:?}"));
        Ok(Some(u64::try_from(text.parse::<i64>().map_err(expected)?).ok()))
    }
}

const CLEANUP: &str = "kraftbed.log.cleanup";
const RETENTION_BYTES: &str = "metadata.max.retention.bytes";
const RETENTION_MS: &str = "metadata.max.retention.ms";
