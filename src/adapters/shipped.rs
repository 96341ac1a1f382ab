//! The table of the cores that come with kraftbed. A new core needs a row here, and its adapter in `src/cores`.

/// A core that comes with kraftbed.
pub(crate) struct Shipped {
    /// Its name for `--core`, and its folder in `src/cores`.
    pub name: &'static str,
    /// Its lines in `kraftbed list cores`: the text behind the name, and a description.
    pub listed: &'static [(&'static str, &'static str)],
    pub adapter: Adapter,
    pub measured: Measured,
    /// With a package, the name also has the forms `NAME:VERSION` and `NAME:PATH`.
    pub package: Option<Package>,
    /// With these, a wrong setting is refused before the core is built. Otherwise a started core's declaration gives a warning.
    pub settings: Option<Settings>,
}

/// How an adapter is written, and so how it is built and started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Adapter {
    Python,
    Go,
    GoKit,
    Rust,
    TokioKit,
    /// `kafka_build` builds it, for any version or folder of Kafka.
    Kafka(KafkaPart),
    /// Only a user's own project has it.
    JvmKit,
}

/// How much of Kafka a core runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KafkaPart {
    RaftClient,
    Server,
}

/// The code whose coverage a sweep measures.
pub(crate) struct Measured {
    /// The beginnings of the paths of Go packages or Java classes, or the names of crates.
    pub code: &'static [&'static str],
    /// Parts of the paths of files that serve tests or tools, although their names do not say so.
    pub without: &'static [&'static str],
}

/// The Go module or the crate that an adapter runs.
pub(crate) struct Package {
    pub name: &'static str,
    pub repository: &'static str,
    /// The oldest version that the adapter fits.
    pub oldest: &'static str,
    /// Its folder, if it is one of several Go modules that a repository releases together.
    pub part: Option<&'static str>,
}

/// The names of an adapter's settings, without the workarounds of its known findings.
pub(crate) struct Settings {
    pub switches: &'static [&'static str],
    pub numbers: &'static [&'static str],
}

#[rustfmt::skip]
pub(crate) static SHIPPED: &[Shipped] = &[
    Shipped {
        name: "toy",
        listed: &[("", "A small Raft in Python, the example for an adapter of your own.")],
        adapter: Adapter::Python,
        measured: Measured { code: &[], without: &[] },
        package: None,
        settings: None,
    },
    Shipped {
        name: "etcd",
        listed: &[
            ("", "etcd's Raft library, go.etcd.io/raft/v3 v3.7.0."),
            (":3.6.0", "The same library in another version, from 3.6.0 on."),
            (":PATH", "The same library from a checkout."),
        ],
        adapter: Adapter::Go,
        measured: Measured { code: &["go.etcd.io/raft"], without: &[] },
        package: Some(Package { name: "go.etcd.io/raft/v3", repository: "etcd-io/raft", oldest: "3.6.0", part: None }),
        settings: Some(Settings {
            switches: &[
                "async_storage", "check_quorum", "joint_always", "keeps_applied", "late_advance", "late_compaction", "pre_vote",
                "reports_only_failures", "short_reads", "snapshot_on_demand", "stray_calls", "suspects_leader",
            ],
            numbers: &[
                "apply_bytes", "entries_kept", "inflight_bytes", "inflight_messages", "message_bytes", "report_ticks", "stall_ticks",
                "uncommitted_bytes",
            ],
        }),
    },
    Shipped {
        name: "etcd-server",
        listed: &[("", "Whole etcd 3.7.5 servers, with their files and sockets. Also with :VERSION, from 3.5.0 on, or :PATH.")],
        adapter: Adapter::GoKit,
        measured: Measured { code: &["go.etcd.io/etcd/server", "go.etcd.io/etcd/raft", "go.etcd.io/raft"], without: &[] },
        package: Some(Package { name: "go.etcd.io/etcd/server/v3", repository: "etcd-io/etcd", oldest: "3.5.0", part: Some("server") }),
        settings: None,
    },
    Shipped {
        name: "raft-rs",
        listed: &[("", "TiKV's Raft library, the crate raft 0.7.0. Its adapter is the example in Rust.")],
        adapter: Adapter::Rust,
        // That file has `MemStorage`, which raft-rs provides for tests.
        measured: Measured { code: &["raft"], without: &["src/storage.rs"] },
        package: None,
        settings: Some(Settings {
            switches: &[
                "async_storage", "auto_leave", "background_installs", "batch_append", "check_quorum", "evict_entries", "late_ready",
                "pre_vote", "request_snapshots", "resize_windows", "skip_bcast_commit", "stray_calls",
            ],
            numbers: &["apply_bytes", "change_ticks", "entries_kept", "fetch_ticks", "inflight_messages", "message_bytes"],
        }),
    },
    Shipped {
        name: "hashicorp",
        listed: &[("", "hashicorp/raft 1.8.0, with its goroutines. Also with :VERSION, from 1.7.2 on, or :PATH.")],
        adapter: Adapter::GoKit,
        measured: HASHICORP,
        package: Some(Package { name: "github.com/hashicorp/raft", repository: "hashicorp/raft", oldest: "1.7.2", part: None }),
        settings: None,
    },
    Shipped {
        name: "hashicorp-stores",
        listed: &[("", "The same on raft-boltdb or raft-wal, with FileSnapshotStore. Only for Linux on x86-64.")],
        adapter: Adapter::GoKit,
        measured: HASHICORP,
        package: Some(Package { name: "github.com/hashicorp/raft", repository: "hashicorp/raft", oldest: "1.7.2", part: None }),
        settings: None,
    },
    Shipped {
        name: "openraft",
        listed: &[("", "openraft 0.10.2, with its tokio tasks. Also with :VERSION, from 0.10.0-alpha.37 on, or :PATH.")],
        adapter: Adapter::TokioKit,
        measured: Measured { code: &["openraft"], without: &[] },
        package: Some(Package { name: "openraft", repository: "databendlabs/openraft", oldest: "0.10.0-alpha.37", part: None }),
        settings: None,
    },
    Shipped {
        name: "kafka",
        listed: &[(":PATH", "A built checkout, a release or a folder of jars. --core-patch changes any Kafka.")],
        adapter: Adapter::Kafka(KafkaPart::RaftClient),
        measured: Measured {
            code: &["org/apache/kafka/raft/", "org/apache/kafka/snapshot/", "kafka/raft/KafkaMetadataLog"],
            without: &["/StringSerde", "/IdentitySerde", "/DynamicVoter", "/KRaftConfigs"],
        },
        package: None,
        settings: Some(Settings {
            switches: &[
                "controller_observers", "early_deletion", "failed_snapshots", "late_snapshots", "log_debug", "log_trace",
                "no_linger", "old_requests", "outsiders", "oversized_appends", "real_fetch_wait", "second_listener",
                "slow_appends", "snapshots_inside_batches",
            ],
            numbers: &[
                "bootstrap_servers", "clean_every_ms", "listeners", "no_op_ms", "observer_poll_delay_ms", "random_faults_ms",
                "segment_ms", "send_delay_ms",
            ],
        }),
    },
    Shipped {
        name: "kafka-server",
        listed: &[("", "Whole Apache Kafka 4.3.1: controllers, brokers and Java clients. Also with :VERSION, from 3.9.0 on, :PATH or --core-patch.")],
        adapter: Adapter::Kafka(KafkaPart::Server),
        measured: Measured {
            code: &["kafka/", "org/apache/kafka/"],
            without: &["/generated/", "/Mock", "/common/message/", "/common/metadata/", "/shaded/"],
        },
        package: None,
        settings: None,
    },
];

/// The path is also the beginning of raft-boltdb's and raft-wal's.
const HASHICORP: Measured =
    Measured { code: &["github.com/hashicorp/raft"], without: &["/inmem_", "/discard_snapshot"] };

impl Shipped {
    /// The row of a name without a version.
    pub fn find(name: &str) -> Option<&'static Shipped> {
        SHIPPED.iter().find(|shipped| shipped.name == name)
    }

    /// All names, for a message.
    pub fn names() -> String {
        let forms = |core: &Shipped| if core.name == "kafka" { "kafka:VERSION, kafka:PATH" } else { core.name };
        Vec::from_iter(SHIPPED.iter().map(forms)).join(", ")
    }
}

impl KafkaPart {
    /// The row of its core.
    pub fn core(self) -> &'static Shipped {
        Shipped::find(self.name()).expect("invariant: both parts of Kafka are shipped")
    }

    /// The name of its core.
    pub fn name(self) -> &'static str {
        match self {
            KafkaPart::RaftClient => "kafka",
            KafkaPart::Server => "kafka-server",
        }
    }
}

impl Adapter {
    /// The programs that must be installed.
    pub fn needs(self) -> &'static str {
        match self {
            Adapter::Python => "Python 3",
            Adapter::Go | Adapter::GoKit => "Go",
            Adapter::Rust | Adapter::TokioKit => "cargo",
            Adapter::Kafka(KafkaPart::RaftClient) => "a JDK and Maven",
            Adapter::Kafka(KafkaPart::Server) | Adapter::JvmKit => "JDK 25 and Maven",
        }
    }

    /// The folder of its kit in `src/kits`.
    pub fn kit(self) -> Option<&'static str> {
        match self {
            Adapter::GoKit => Some("go-kit"),
            Adapter::TokioKit => Some("tokio-kit"),
            Adapter::JvmKit => Some("jvm-kit"),
            _ => None,
        }
    }
}
