//! How to update a program that uses the library of commit 50809fa. Programs for later releases need no change.
//!
//! Every path still exists, but many enums have new variants, and many structs new fields. The compiler names them: add
//! `_` to a `match`, and `..` to a pattern. `SweepOptions` behaves as before with `failures_max: None` and
//! `known: Known::default()`. Use `Quirk::ALL`, `FaultKind::ALL` and `Format::ALL` as slices.
//!
//! # Variants and types that changed
//!
//! | 50809fa | today |
//! |---|---|
//! | `log::SequenceError::UnknownProducer` | remove the arm |
//! | `server::storage::StorageError::ClusterId` | `BlankClusterId`; any other text is a valid id |
//! | `campaign::torture::Trouble::Died { how }` | `Died { status }`, an `ExitStatus` |
//! | `client::Paper::LeaderCut` | `LeaderCut(time)`, the time within which the leader must step down |
//! | `client::wire::Response::ApiVersions` | has `software` as well |
//! | `node::exchange::Question`, with `place: (usize, usize)` | `PartitionPlace { topic, partition }`; `ListOffsets` holds a `Listing` |
//! | `node::peers::Outcome`, a pair | `Outcome::Replica(call, result)` |
//! | `sim::network::Parcel::Frame { asks }` | `Frame { decoded }` |
//! | `sim::wiretap::Heard::Answered`, with a `Box` | with an `Rc` |
//!
//! # Fields that changed
//!
//! | 50809fa | today |
//! |---|---|
//! | `check::State::is_recovering` | `withholds_vote` |
//! | `check::Observation::disks`, a slice | pass a `&Vec<DiskView>`; read with `disks.of(node)` |
//! | `node::Config::connections_reserved` | `connections_extra_max` |
//! | `protocol::Frame::parts`, a `Vec` | a `SmallVec`: convert with `.into()` |
//! | `sim::disk::Disk::names` and `durable_names`, and the argument of `EntryChange::apply` | a `LiteMap` in place of a `BTreeMap` |
//! | `sim::host::Host::dies_in_boot_after` | a pair, with the kind of fault |
//! | `sim::network::Scene::doses` | `fault_counts` |
//!
//! # Functions with other parameters or results
//!
//! | function | write |
//! |---|---|
//! | `campaign::check::reached` | add `&AtomicBool::new(false)` |
//! | `cli::show::replay` | add `&Known::default(), None` |
//! | `cli::show::failure` | `"FAILED"` as the second argument |
//! | `cli::show::unless_unwritten` | `None::<WriteError>` in place of a bare `None` |
//! | `client::Client::new` | add a `values::Reader` in an `Rc<RefCell<_>>`; clients may share one |
//! | `history::format::jepsen::read` | add the `Syntax`; or call `history::format::import` |
//! | `history::format::lines::read` | add a `&mut Skipped`; or call `import` |
//! | `history::format::pair::pair` | pass the recording as `&mut` |
//! | `node::api::serve` | `None` before the `Prng`; the result is a `Handled` |
//! | `node::api::answer` | the ticket as the second argument; the result is a `Handled` |
//! | `node::peers::Peers::send` | `Body::Replica(call, request)` |
//! | `node::peers::Peers::on_frame` | `None` after the frame |
//! | `node::seats::Seats::on_request` | add the request's frame |
//! | `node::translate::fetcher` | compare with `Fetcher::Replica`, not with an id |
//! | `record::RecordBatch::validate_from_client` | `&ClientLimits::at_any_time(bytes)`; append the batch that it returns |
//! | `report::junit::Case::of` | the scenario's `expect()` as the second argument |
//! | `report::junit::suites` | add `index.exit()` |
//! | `server::admin::describe` | a `Patience` in place of the duration, and a function for warnings |
//! | `server::network::Network::listen` | ignore the addresses that it returns |
//! | `server::start::start` | a `&Clock` in place of `Now` |
//! | `server::storage::format` | a `FormatOptions` with the id and `Formatted`, and a function for warnings |
//! | `server::storage::info` | add a function for warnings |
//! | `sim::court::Court::accuse` | `Detailed { violation, details: None }` |
//! | `sim::host::Toil::ticks` | ignore the count that it returns |
//! | `sim::image::imagine` | `Offset::ZERO` as the second argument |
//! | `sim::network::Network::mend_all` | add a function that returns `true` for every link |
//! | `sim::network::Network::arrive`, `datagram` | the state of the receiver, not the states of all hosts |
