//! The items that kraftbed's own integration tests and benchmarks use. They are no API, and change in any commit.
//!
//! Each module here has the items of the private module with the same name. An item that is listed stays compiled even if
//! the program does not use it, so list only what a test needs.

pub mod adapters {
    pub use crate::adapters::build::built_in::command as built_in_command;
    pub use crate::adapters::processes::process::Process;
    pub use crate::adapters::processes::tape::compare;
    pub use crate::adapters::runner::{fit, open, refusal, run};
}

pub mod campaign {
    pub use crate::campaign::known::FindingList;
    pub use crate::campaign::known::met::LastRun;
    pub use crate::campaign::library::play;
    pub use crate::campaign::sweep::{SweepSettings, run_sweep};
}

pub mod check {
    pub use crate::check::CORE;
    pub use crate::check::judge::{Judge, Options};
    pub use crate::check::observation::{Damage, DiskView, Drill, Handover, WorkDone};
}

pub mod client {
    pub use crate::client::client::{Client, Event};
    pub use crate::client::config::{Config, Delivery};
    pub use crate::client::consume::read as read_consumed;
    pub use crate::client::invocation::Invocation;
    pub use crate::client::message::Response;
    pub use crate::client::outcome::{AttemptResult, outcome_of_produce};
    pub use crate::client::producer::exception::exception_of;
    pub use crate::client::producer::producer::Producer;
    pub use crate::client::producer::settings::{Acks, Idempotence, Settings as ProducerSettings};
    pub use crate::client::producer::{Ended, Fate};
    pub use crate::client::quorum_info::{
        QuorumInfo, Versions, ask_versions, read_cluster, read_leader, read_objection, read_quorum, read_versions,
    };
    pub use crate::client::session::Session;
    pub use crate::client::values::read as read_value;
    pub use crate::client::work::{Audit, ClientWork, Kind, Reads};
    pub use crate::client::{Completion, Input, OperationId, Output};
}

pub mod embedded {
    pub use crate::embedded::is_edited;
}

pub mod history {
    pub use crate::history::ClientId;
    pub use crate::history::engine::conflict::{Conflict, until};
    pub use crate::history::engine::decide::{
        Decision, Engine, Part, Verdict, by_search, by_shortcuts, by_witness, conflict_of, decide, parts,
    };
    pub use crate::history::engine::finished::{check as check_finished, check_within as check_finished_within};
    pub use crate::history::engine::log::{Anomaly, LogMonitor, OFFSET_MAX, Violation, check as check_log};
    pub use crate::history::engine::log_conflict::{relaxed as relaxed_log_conflict, shrink as shrink_log_conflict};
    pub use crate::history::engine::queue::{Queues, decide as decide_queues};
    pub use crate::history::engine::search::WIDTH_MAX;
    pub use crate::history::engine::sweep::{LogEntry, LogHistory, OperationKind, is_legal};
    pub use crate::history::engine::zones::{Zones, decide as decide_zones};
    pub use crate::history::engine::{Budget, Exhausted};
    pub use crate::history::explain::explanation::sentence;
    pub use crate::history::explain::orders::{DeadEnd, ObjectState, dead_ends};
    pub use crate::history::format::import::import;
    pub use crate::history::format::lines::{HEADER as LINES_HEADER, write as write_lines};
    pub use crate::history::format::times::Order;
    pub use crate::history::format::{FailedCas, Format, Hints, NilRead, Subject};
    pub use crate::history::key::{Command, KeyOperation};
    pub use crate::history::model::register::PRESENT;
    pub use crate::history::model::{Model, Start};
    pub use crate::history::name::{NIL, Name};
    pub use crate::history::objects::{Action, Clock, Entry, OPEN, ObjectHistory};
    pub use crate::history::operation::{Completion, Invocation, Operation, Outcome};
    pub use crate::history::recorder::Recorder;
    pub use crate::history::value::{foreign as foreign_value, name as value_name, number as value_number};
}

pub mod history_files {
    pub use crate::history_files::check::{check_file, facts};
    pub use crate::history_files::decisions::{Limits, decide_all};
    pub use crate::history_files::reading::{Loaded, Watch, load};
}

pub mod log {
    pub use crate::log::checkpoint::escape;
    pub use crate::log::dump::{Dump, DumpError, File as DumpFile, Options as DumpOptions};
    pub use crate::log::epochs::EpochIndex;
    pub use crate::log::log::{Log, Position, Slice};
    pub use crate::log::producers::{Admission, ProducerTable};
    pub use crate::log::queue::{FileQueue, QueuedOp};
}

pub mod node {
    pub use crate::node::Input;
    pub use crate::node::config::{Config, MachineKind};
    pub use crate::node::node::Node;
    pub use crate::node::node::kafka::KafkaWrites;
    pub use crate::node::output::Output;
    pub use crate::node::peer::listener_calls::ListenerRequest;
    pub use crate::node::serve::errors::{
        CORRUPT_MESSAGE, INVALID_REQUEST, INVALID_REQUIRED_ACKS, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION,
        of_defect as error_of_defect, of_produce as error_of_produce,
    };
    pub use crate::node::settings::ServerConfig;
    pub use crate::node::settings::properties::Properties;
    pub use crate::node::settings::server::VoterSource;
    pub use crate::node::start::decision::{Decision, decide};
    pub use crate::node::start::{Machine, ReadError, StartSettings};
    pub use crate::node::wire::answers::answer as read_answer;
    pub use crate::node::wire::names::{LeaderAt, Names};
    pub use crate::node::wire::replica_fetch::read_request as read_replica_fetch;
    pub use crate::node::wire::translate::{answer, call, fetch, request};
}

pub mod protocol {
    pub use crate::protocol::ConnectionId;
    pub use crate::protocol::codec::{RequestStart, decode_request, encode_response};
    pub use crate::protocol::fetch_writer::encode_fetch_response;
    pub use crate::protocol::schema::answers::{
        DESCRIBE_CLUSTER_RESPONSE, DESCRIBE_QUORUM_RESPONSE, INIT_PRODUCER_ID_RESPONSE, LIST_OFFSETS_RESPONSE,
        METADATA_RESPONSE, PRODUCE_RESPONSE,
    };
    pub use crate::protocol::schema::{
        API_VERSIONS_REQUEST, API_VERSIONS_RESPONSE, BEGIN_QUORUM_EPOCH_REQUEST, BEGIN_QUORUM_EPOCH_RESPONSE,
        DESCRIBE_CLUSTER_REQUEST, DESCRIBE_QUORUM_REQUEST, ELEMENTS_MAX, END_QUORUM_EPOCH_REQUEST,
        END_QUORUM_EPOCH_RESPONSE, FETCH_REQUEST, FETCH_RESPONSE, FIND_COORDINATOR_REQUEST, INIT_PRODUCER_ID_REQUEST,
        LIST_OFFSETS_REQUEST, METADATA_REQUEST, OFFSET_FETCH_REQUEST, OFFSET_FOR_LEADER_EPOCH_REQUEST, PRODUCE_REQUEST,
        Shape, UPDATE_RAFT_VOTER_REQUEST, UPDATE_RAFT_VOTER_RESPONSE, VOTE_REQUEST, VOTE_RESPONSE,
    };
    pub use crate::protocol::software::Software;
    pub use crate::protocol::versions::{Api, OFFERS};
}

pub mod real_quorum {
    pub use crate::real_quorum::relay::Relay;
    pub use crate::real_quorum::torture::disks::{batches as stored_batches, difference};
}

pub mod record {
    pub use crate::record::batch::{Batches, seal_again};
    pub use crate::record::compress::{Compression, INFLATED_BYTES_MAX};
    pub use crate::record::produced::ClientLimits;
    pub use crate::record::record::Defect;
    pub use crate::record::writer::Shape;
    pub use crate::record::{HEADER_BYTES, ProducerStamp};
}

pub mod report {
    pub use crate::report::export::Target;
    pub use crate::report::finding::of_run as finding_of_run;
    pub use crate::report::html::page;
    pub use crate::report::index::html::page as index_page;
    pub use crate::report::index::join::join;
    pub use crate::report::index::json::{read as read_index, write as write_index};
    pub use crate::report::index::{Index, Run, RunFailure, Shard, Swept};
    pub use crate::report::result::{Core, Summary, page_of};
    pub use crate::report::story::story::Story;
    pub use crate::report::story::text::lines as story_lines;
    pub use crate::report::{Ending, Finding, Operation, Prefix, Report};
}

pub mod scenario {
    pub use crate::scenario::core_settings::with_setting;
    pub use crate::scenario::drawn::NODES_MAX;
    pub use crate::scenario::drawn::{Decisions, DefaultDraw, Plan};
    pub use crate::scenario::fault::Fault;
    pub use crate::scenario::keys::{
        ACTION_OPTIONS, ACTIONS, CHOICES, CONDITION, DECISION, EXPECT, READS, SCENARIO, STEP, STREAMS, TARGETS, WORK,
        families, faults, is_stream, settings, words, work_kinds,
    };
    pub use crate::scenario::scenario::VOTERS_MAX;
    pub use crate::scenario::settings::SETTINGS;
    pub use crate::scenario::text::{parse_duration, parse_rate, parse_ratio, parse_signed};
    pub use crate::scenario::workload::{CLIENTS_MAX, OPERATIONS_MAX, VALUE_BYTES_MAX};
}

pub mod server {
    pub use crate::server::admin::{leader as ask_leader, quorum as ask_quorum};
    pub use crate::server::client::Client;
    pub use crate::server::client_config::Patience;
    pub use crate::server::load::settings::ProducerProperties;
}

pub mod sim {
    pub use crate::sim::HostId;
    pub use crate::sim::adapter_protocol::assignment::{Cores, ForeignNodes, settings_for};
    pub use crate::sim::adapter_protocol::core::{Core, Pipe, Rule};
    pub use crate::sim::adapter_protocol::turns::wait;
    pub use crate::sim::runner::{RunOptions, run_with};
    pub use crate::sim::world::finish::Finished;
    pub use crate::sim::world::size::WorldSize;
    pub use crate::sim::world::world::World;
}

pub mod text {
    pub use crate::text::plain::word;
}

pub mod trace {
    pub use crate::trace::codec::{decode, encode};
    pub use crate::trace::event::{Act, Deed, DiskOperation, DownCause, Message, Start, State, Violation};
    pub use crate::trace::recorder::Trace;
    pub use crate::trace::timeline::{json_line, last_causes, line as timeline_line};
    pub use crate::trace::words::event as event_in_words;
    pub use crate::trace::{Event, EventId, EventKind, Place};
}
