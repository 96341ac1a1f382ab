//! The fields of `start` that describe the files of a node: its tree of directories, and the parts that are not synced.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::disk::tree::Tree;
use crate::sim::hosts::Host;

impl ForeignNodes<'_> {
    /// Adds the field `tree` to the message `start`.
    pub(crate) fn send_tree(&mut self, host: HostId, tree: &Tree) {
        let (mut first_paths, mut entries) = (BTreeMap::new(), Vec::new());
        let shows_unsynced = self.has_feature(host, Feature::UnsyncedFiles);
        for (path, id, content) in tree.listing() {
            let first = first_paths.entry(id).or_insert_with(|| path.clone());
            let mut entry = match content {
                None => json!({ "path": path, "directory": true }),
                Some(_) if *first != path => json!({ "path": path, "link": first }),
                Some(file) => {
                    let parts =
                        file.parts().into_iter().map(|(at, it)| json!({ "at": at, "bytes": STANDARD.encode(it) }));
                    json!({ "path": path, "length": file.length, "parts": Vec::from_iter(parts) })
                }
            };
            if shows_unsynced && !tree.is_name_synced(&path) {
                entry["unsynced_name"] = true.into();
            }
            if let Some(at) = tree.first_unsynced_byte(id).filter(|_| shows_unsynced) {
                entry["unsynced_from"] = at.into();
            }
            entries.push(entry);
        }
        self.extend_question(format!(r#","tree":{}"#, serde_json::Value::Array(entries)).as_bytes());
    }

    /// Adds to the `start` of a core without directories which of its files and names are not durable.
    pub(crate) fn send_unsynced(&mut self, host: &Host) {
        let disk = &host.disk;
        let dirty = disk.names.iter().filter(|(_, number)| disk.files[**number].is_dirty());
        let files = json!(Vec::from_iter(dirty.map(|(&file, _)| self.name(host.id, file))));
        let fields = format!(r#","unsynced":{files},"unsynced_names":{}"#, disk.names != disk.durable_names);
        self.extend_question(fields.as_bytes());
    }
}

impl Host {
    /// The tree on its disk. A new disk gets an empty one.
    pub(crate) fn tree(&mut self, plan: &Plan) -> &mut Tree {
        self.disk.tree.get_or_insert_with(|| Box::new(Tree::new(plan.power_loss)))
    }
}
