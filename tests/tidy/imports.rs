//! Which modules a module may use, and which modules may use a dependency.

use crate::source::{Breach, Source};

/// Modules that all others may use, and that use none.
const COMMON: &[&str] = &["ids", "digest", "sort", "text"];

/// The modules that each module may use, besides itself and [`COMMON`]. `raft::view` allows only that part of `raft`.
///
/// Modules depend only on the rows above.
pub const MODULES: &[(&str, &str)] = &[
    // The build script.
    ("build", ""),
    // The items that the integration tests use.
    ("internal", "*"),
    ("ids", ""),
    ("digest", ""),
    ("text", ""),
    ("sort", ""),
    ("time", ""),
    ("prng", ""),
    ("plant", ""),
    ("record", "time"),
    ("log", "time plant record"),
    ("protocol", "plant record"),
    ("raft", "time prng plant record log"),
    ("machine", "plant record"),
    ("node", "time prng plant record log protocol raft machine"),
    ("history", "time"),
    ("client", "time prng plant record log protocol machine history"),
    ("examiner", "time prng plant record log protocol machine history client"),
    // A view names the voters; what a committed record asks for, its machine's command says.
    ("check", "time record log raft::view raft::message raft::note raft::voters machine history client::quorum_info"),
    ("scenario", "time prng plant history::availability check log::producers client::work client::workload"),
    ("trace", "time log raft::view raft::message raft::note history scenario::fault scenario::text"),
    ("outcome", "time plant history check scenario trace"),
    ("interpreter", "time prng record history client check scenario trace outcome"),
    ("report", "time plant history check scenario trace outcome raft::view raft::note"),
    (
        "sim",
        "time prng plant record log protocol raft machine node history client examiner check scenario trace outcome \
         interpreter",
    ),
    ("server", "time prng plant record log protocol raft machine node client history os"),
    ("embedded", ""),
    ("os", ""),
    ("progress", ""),
    // Processes, which the simulator asks through a function from bytes to bytes.
    ("adapters", "check scenario trace::core_log outcome sim embedded os progress"),
    ("history_files", "time history check::Details outcome report os"),
    (
        "campaign",
        "time prng plant raft history client check scenario trace outcome report sim embedded adapters os progress \
         history_files",
    ),
    (
        "junit",
        "outcome trace::threads report adapters progress campaign::store campaign::admission check sim::adapter_protocol",
    ),
    (
        "real_quorum",
        "time prng plant record log protocol raft machine node history client check scenario trace outcome interpreter report \
         server os history_files campaign::store",
    ),
    (
        "cli",
        "time prng plant record log protocol raft machine node history client check scenario trace outcome report sim \
         server embedded adapters os progress history_files campaign junit real_quorum",
    ),
];

/// Where each dependency may be named: modules, or single files. `*` is anywhere.
pub const CRATES: &[(&str, &str)] = &[
    // Shared slices are the currency of the seam: frames, batches, file operations.
    ("bytes", "*"),
    // Maps of a few entries, which a tree makes expensive.
    ("litemap", "*"),
    // Lists of a few entries: nearly every frame has a single buffer, and a quorum has few voters.
    ("smallvec", "*"),
    // Seeded randomness has one door, so that its streams can be numbered; that of the operating system has another.
    ("rand_chacha", "prng"),
    ("rand", "prng server/entropy"),
    // Batches are checksummed; the simulator folds payloads into its digest by the same sum, which processors have built in.
    ("crc32c", "record sim"),
    // The codecs of compressed batches; histories may be gzipped too, and jars are deflated.
    ("flate2", "record history_files/reading adapters/build/kafka/jar sim/adapter_protocol/entries"),
    ("miniz_oxide", "record trace"),
    ("snap", "record"),
    ("lz4_flex", "record"),
    ("ruzstd", "record"),
    // Message structs of the wire, and the type of their ids. Raft speaks no version.
    ("kafka_protocol", "protocol node client examiner sim/adapter_protocol/gateway sim/monitor/contents"),
    ("uuid", "node client examiner"),
    // Positions of keys in scenario files, which serde_json does not keep.
    ("jsonc_parser", "scenario"),
    // quorum-state is JSON on disk; the rest is what people and tools read.
    (
        "serde_json",
        "log/quorum_state scenario trace report history_files campaign junit real_quorum cli sim/adapter_protocol sim/cluster/adapter_nodes adapters",
    ),
    // Results are types, and a broken file is told by the place of the error; the messages of other cores are types too.
    (
        "serde",
        "report trace/brokers trace/timeline outcome check/facts history_files campaign cli/servers/verifiable_producer sim/adapter_protocol \
         trace/event trace/threads history/availability junit adapters/build/junit",
    ),
    ("serde_path_to_error", "report/schema/read"),
    // The bytes in those messages, and the hashes in a page's policy.
    ("base64", "sim/adapter_protocol report/html"),
    // Where a text in those messages ends.
    ("memchr", "sim/adapter_protocol adapters"),
    // A page's policy names its code by hash, and browsers compute SHA-2. A built core is named by its content.
    ("sha2", "report adapters/build/cache"),
    // The pattern of the environment variables that a config provider may read, and patterns of tests.
    ("regex_lite", "server/providers report/story/logged adapters/build/junit campaign/store/purpose"),
    // Latencies of the load tools, at a precision that whole milliseconds lack.
    ("hdrhistogram", "server/load"),
    // Tables whose hash and equality are the caller's: states of a search, texts. What is taken out of one is sorted.
    ("hashbrown", "history"),
    // Sockets, signals, terminals; and the bare processes that a quorum is measured beside.
    ("mio", "server real_quorum/bench"),
    // What std lacks and a safe call has: allocating a file ahead, keepalive, SIGTERM, the CPU time of this process.
    ("rustix", "server adapters cli/simulate/consent real_quorum history_files/reading history_files/model_process os"),
    ("signal_hook", "server cli"),
    // The name of an address, which std does not look up.
    ("dns_lookup", "server/net/addresses"),
    // JaCoCo's report and POMs, the changed lines of a patch, and temporary files.
    ("roxmltree", "adapters/coverage/jacoco adapters/build/junit/reactor adapters/build/kafka/maven"),
    ("similar", "adapters/coverage/changes"),
    (
        "tempfile",
        "adapters/coverage/session adapters/build/junit real_quorum/play/site real_quorum/quorum/folder campaign/store/files",
    ),
    ("walkdir", "os/walk adapters/build/junit/last_build embedded/checkout build"),
    // Users' files, the names that they misspell, and the lines that they read.
    ("encoding_rs", "text/encoding"),
    ("strsim", "scenario/error node/settings/keys sim/adapter_protocol/spelling"),
    ("textwrap", "text/plain trace/timeline scenario/describe"),
    ("pulldown_cmark", "cli/shared/help/page"),
    // Only the calendar: without its feature `std`, it has no clock and no time zones.
    ("jiff", "history/format/times server/console"),
    // The requests for metrics.
    ("httparse", "server/metrics"),
    // The flags of a run are declared once, with their keys in results.
    ("clap", "cli report/schema/flags"),
    // Completions and manual pages, from what clap knows.
    ("clap_complete", "cli"),
    ("clap_mangen", "cli"),
    ("indicatif", "cli"),
];

/// Every `crate::NAME` outside tests is in the table.
pub fn modules(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "a module uses only those that MODULES in tests/tidy/imports.rs allows";
    let mut breaches = Vec::new();
    for source in sources {
        let module = source.module().expect("invariant: sources of the crate");
        if matches!(module, "lib" | "main") {
            continue;
        }
        let Some((_, allowed)) = MODULES.iter().find(|(name, _)| *name == module) else {
            breaches.push(source.breach(1, LAW, format!("the module {module} is missing in MODULES")));
            continue;
        };
        for (number, line) in source.code_outside_tests() {
            for (at, _) in line.match_indices("crate::") {
                let mut path = line[at..].split("::").skip(1).map(identifier);
                let used = path.next().unwrap_or_default();
                let part = format!("{used}::{}", path.next().unwrap_or_default());
                let is_allowed = used == module
                    || COMMON.contains(&used) && !COMMON.contains(&module)
                    || allowed.split_whitespace().any(|name| ["*", used, &part].contains(&name));
                // A macro's path and a grouped import have laws of their own.
                if !is_allowed && !used.is_empty() {
                    breaches.push(source.breach(number, LAW, format!("{module} may not use {part}")));
                }
            }
        }
    }
    breaches
}

/// Dependencies are used only where the table allows it. It has exactly those that are used.
pub fn crates(sources: &[Source], manifest: &str) -> Vec<Breach> {
    const LAW: &str = "a dependency is used only where CRATES in tests/tidy/imports.rs allows it";
    let mut breaches = Vec::new();
    for name in dependencies(manifest).filter(|name| CRATES.iter().all(|(known, _)| known != name)) {
        let what = format!("{name} is missing in CRATES: name the modules that need it, and the reason");
        breaches.push(Breach { path: "Cargo.toml".into(), line: 1, law: LAW, what });
    }
    for (name, places) in CRATES {
        let mut is_used = false;
        for source in sources {
            let below = source.path.trim_start_matches("src/").trim_end_matches(".rs");
            let is_allowed = places.split_whitespace().any(|place| {
                place == "*" || below.strip_prefix(place).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
            });
            for (number, _) in source.code_outside_tests().filter(|(_, line)| names_crate(line, name)) {
                is_used = true;
                if !is_allowed {
                    breaches.push(source.breach(number, LAW, format!("{name} may be named only in: {places}")));
                }
            }
        }
        if !is_used {
            let what = format!("{name} is in CRATES, but no module uses it");
            breaches.push(Breach { path: "Cargo.toml".into(), line: 1, law: LAW, what });
        }
    }
    breaches
}

/// Imports in which [`modules`] would not find the module: grouped at the crate's root, or relative.
pub fn plain_imports(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "imports across modules are absolute, one module each";
    let mut breaches = Vec::new();
    for source in sources {
        for (number, line) in source.code_outside_tests() {
            for hidden in ["crate::{", "crate::*", "super::", "use self::", "use crate as"] {
                if line.contains(hidden) {
                    breaches.push(source.breach(number, LAW, format!("`{hidden}`")));
                }
            }
        }
    }
    breaches
}

/// Names under `[dependencies]`, as code spells them.
fn dependencies(manifest: &str) -> impl Iterator<Item = String> {
    let lines = manifest.lines().skip_while(|line| line.trim() != "[dependencies]").skip(1);
    let lines = lines.take_while(|line| !line.starts_with('['));
    lines.filter_map(|line| line.split_once('=')).map(|(name, _)| name.trim().replace('-', "_"))
}

/// `name::…`, not as a part of a longer name or path.
fn names_crate(line: &str, name: &str) -> bool {
    if !line.contains(name) {
        return false;
    }
    let is_part = |c: char| c.is_alphanumeric() || c == '_' || c == ':';
    let begins = |at: usize| !line[..at].chars().next_back().is_some_and(is_part);
    line.match_indices(&format!("{name}::")).any(|(at, _)| begins(at))
        || line.trim_start().starts_with(&format!("use {name};"))
        || line.contains(&format!("#[{name}("))
}

fn identifier(text: &str) -> &str {
    let end = text.find(|c: char| !(c.is_alphanumeric() || c == '_')).unwrap_or(text.len());
    &text[..end]
}

#[cfg(test)]
mod tests {
    use super::*;

    fn breaches(law: fn(&[Source]) -> Vec<Breach>, path: &str, text: &str) -> Vec<(usize, String)> {
        law(&[Source::new(path, text)]).into_iter().map(|breach| (breach.line, breach.what)).collect()
    }

    #[test]
    fn a_module_that_is_not_allowed_is_seen_in_imports_and_in_paths() {
        let text = "//! Doc.\nuse crate::raft::Note;\nfn f() {\n    crate::sim::world::run();\n}\n";
        let found = breaches(modules, "src/record/batch.rs", text);
        assert_eq!(found, [(2, "record may not use raft::Note".into()), (4, "record may not use sim::world".into())]);
        let unknown = breaches(modules, "src/new/mod.rs", "//! Doc.\n");
        assert_eq!(unknown, [(1, "the module new is missing in MODULES".into())]);
    }

    #[test]
    fn a_part_of_a_module_is_not_the_whole() {
        assert_eq!(breaches(modules, "src/check/judge.rs", "use crate::raft::view::View;\n"), []);
        assert_eq!(breaches(modules, "src/check/judge.rs", "use crate::raft::Replica;\n").len(), 1);
    }

    #[test]
    fn tests_comments_and_oneself_are_free() {
        let text =
            "/// See [`crate::sim`].\nuse crate::log::Log;\n#[cfg(test)]\nmod tests {\n    use crate::sim::X;\n}\n";
        assert_eq!(breaches(modules, "src/log/queue.rs", text), []);
    }

    #[test]
    fn imports_that_hide_are_seen() {
        for text in ["use crate::{log, sim};", "use super::queue::X;", "let x = super::super::y();", "use self::a::B;"]
        {
            assert_eq!(breaches(plain_imports, "src/log/a.rs", text).len(), 1, "{text}");
        }
        assert_eq!(breaches(plain_imports, "src/log/a.rs", "use crate::log::queue::{A, B};"), []);
    }

    #[test]
    fn a_dependency_outside_its_modules_is_seen() {
        let found = |path: &str, text: &str| {
            let breaches = crates(&[Source::new(path, text)], "[dependencies]\n");
            breaches.iter().filter(|breach| breach.path != "Cargo.toml").count()
        };
        assert_eq!(found("src/raft/gate.rs", "use kafka_protocol::messages::X;"), 1);
        assert_eq!(found("src/raft/gate.rs", "#[clap(long)]"), 1);
        assert_eq!(found("src/log/layout.rs", "let x = serde_json::to_string(&y);"), 1);
        assert_eq!(found("src/log/quorum_state.rs", "let x = serde_json::to_string(&y);"), 0);
        assert_eq!(found("src/protocol/codec.rs", "use kafka_protocol::messages::X;"), 0);
    }

    #[test]
    fn dependencies_without_a_line_or_a_use_are_seen() {
        let manifest = "[dependencies]\nleft-pad = \"1\"\nbytes = \"1\"\n\n[dev-dependencies]\ngoldenscript = \"1\"\n";
        let breaches = crates(&[], manifest);
        assert!(breaches.iter().any(|breach| breach.what.starts_with("left_pad is missing in CRATES")));
        assert!(breaches.iter().any(|breach| breach.what == "bytes is in CRATES, but no module uses it"));
        assert!(!breaches.iter().any(|breach| breach.what.contains("goldenscript")));
    }
}
