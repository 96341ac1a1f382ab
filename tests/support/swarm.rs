//! The scenario in which each core of another language is tested.

pub const SCENARIO: &str = r#"{
    "about": "Three voters and two clients, for eight seconds, under every family of faults.",
    "version": 1,
    "voters": 3,
    "settings": { "election_timeout": "300ms", "fetch_timeout": "600ms", "request_timeout": "600ms" },
    "workload": [{ "clients": 2, "kind": "append", "rate": "10/s" }],
    "faults": { "swarm": ["network", "disk", "process", "clock"] },
    "duration": "8s"
}"#;
