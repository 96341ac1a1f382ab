//! One node with its runtime. A step moves the clock, delivers one message, and runs the tasks until all wait.

use std::io::{self, Write};
use std::pin::pin;
use std::sync::{Arc, mpsc};
use std::task::{self, Waker};
use std::time::Duration;

use tokio::runtime::event_loop::EventLoop;
use tokio::runtime::{Builder, RngSeed};
use tokio::sync::SetOnce;

use crate::context::{self, Context};
use crate::protocol::{self, Input, Kind, Output, SparseFile};
use crate::{
    Core, Failure, Hello, Start, blocked, bytes, clock, crashes, cures, files, machine, network, random, tasks,
    unsupported, watchdog,
};

pub struct Node<C> {
    /// `None` only while the node is dropped.
    process: Option<Process<C>>,
}

impl<C: Core> Node<C> {
    /// The node takes this thread for itself.
    pub fn new(hello: Arc<Hello>, start: &Input) -> Self {
        // Nodes with equal seeds must not draw equal election timeouts.
        let seed = start.seed ^ start.node.reverse_bits();
        random::install(seed);
        clock::on_step(start.now);
        context::install(Context::new(hello, seed));
        let runtime = Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .rng_seed(RngSeed::from_bytes(&seed.to_le_bytes()))
            .on_before_task_poll(|task| {
                watchdog::on_poll(task.spawned_at());
                blocked::on_poll(task);
            })
            .on_task_terminate(blocked::on_end)
            // tokio asks for the name in the task that needs the thread.
            .thread_name_fn(|| {
                unsupported::refuse("calls `spawn_blocking` or `tokio::fs`", "a task, or `kit::files`");
                "clock brake".to_owned()
            })
            .build_event_loop()
            .expect("invariant: a runtime without I/O needs nothing of the system");
        let (clock_brake, released) = mpsc::channel();
        runtime.handle().spawn_blocking(move || released.recv());
        let process = Process { _clock_brake: clock_brake, core: Arc::default(), runtime, now_ms: start.now };
        Self { process: Some(process) }
    }

    /// Appends the answer to `line`.
    pub fn step(&mut self, input: Input, line: &mut Vec<u8>) {
        if let Kind::ListBlocked = input.kind {
            let blocked = context::with(|context| context.polls.blocked(Duration::from_millis(input.now)));
            return protocol::write(line, &serde_json::json!({ "blocked": blocked }));
        }
        let next = self.process.as_mut().and_then(|process| process.step(input));
        line.push(b'{');
        if let Some(next) = next {
            line.extend(b"\"next\":");
            protocol::write(line, &next);
            line.push(b',');
        }
        cures::write_reports(line);
        line.extend(b"\"outputs\":[");
        context::with(|context| line.append(&mut context.outputs));
        line.extend(b"]}");
    }
}

impl<C> Drop for Node<C> {
    /// Destructors may use the kit and tokio. Their outputs are lost, because a killed process runs none.
    fn drop(&mut self) {
        let Some(process) = self.process.take() else { return };
        let handle = process.runtime.handle().clone();
        let _entered = handle.enter();
        drop(process);
        let _ = io::stdout().flush();
    }
}

struct Process<C> {
    /// Keeps a blocking task waiting. While one exists, tokio tells the time of its next timer and does not jump there.
    /// The runtime waits for that task when it is dropped, so this field comes first.
    _clock_brake: mpsc::Sender<()>,
    core: Arc<SetOnce<C>>,
    runtime: EventLoop,
    now_ms: u64,
}

impl<C: Core> Process<C> {
    /// Returns the time of the next tick.
    fn step(&mut self, input: Input) -> Option<u64> {
        let passed_ms = input.now.saturating_sub(self.now_ms);
        self.now_ms += passed_ms;
        clock::on_step(self.now_ms);
        context::with(|context| context.polls.now = Duration::from_millis(self.now_ms));
        random::reseed();
        let (mut polls, ()) = self.runtime.tick_with(POLLS_PER_TURN, || {
            // The first poll moves the clock. The rest of this future only yields.
            let advance = pin!(tokio::time::advance(Duration::from_millis(passed_ms)));
            let _ = advance.poll(&mut task::Context::from_waker(Waker::noop()));
            deliver(self.core.clone(), input);
        });
        let sleep = loop {
            match self.runtime.next_sleep() {
                Some(Duration::ZERO) if polls < POLLS_MAX => polls += self.runtime.tick(POLLS_PER_TURN),
                Some(Duration::ZERO) => {
                    crashes::on_endless_step(POLLS_MAX);
                    break None;
                }
                sleep => break sleep,
            }
        };
        watchdog::on_idle();
        // All nodes share the buffer of standard output.
        let _ = io::stdout().flush();
        machine::report();
        Some(self.now_ms + sleep?.as_millis() as u64)
    }
}

fn deliver<C: Core>(core: Arc<SetOnce<C>>, input: Input) {
    match input.kind {
        Kind::Tick => {}
        Kind::Synced => files::on_synced(input.id),
        Kind::SyncFailed => files::on_sync_failed(input.id),
        Kind::DiskFull => context::with(|context| context.write_faults.full_one_in = input.one_in),
        Kind::FailWrite => context::with(|context| context.write_faults.fails_next = true),
        Kind::DiskOk => context::with(|context| context.write_faults = files::WriteFaults::default()),
        Kind::StallTasks => tasks::stall(input.one_in, input.max_ms),
        Kind::ResumeTasks => tasks::resume(),
        Kind::Start => {
            let Input { node, voters, observers, mut files, tree, settings, disk_full, .. } = input;
            files.extend(tree.into_iter().map(SparseFile::into_name_and_content));
            let start = Start { node, voters, observers, files, settings };
            context::with(|context| {
                context.write_faults.full_one_in = disk_full;
                context.is_logging = start.is_on("log");
                context.polls.wait_min = start.election_timeout();
            });
            tasks::spawn(async move { core.set(C::start(start).await).is_ok() });
        }
        Kind::Message => {
            if let Some((request, caller)) = network::on_message(input.src, &input.bytes) {
                tasks::spawn(async move { core.wait().await.on_request(bytes::decode(&request), caller).await });
            }
        }
        _ => drop(tasks::spawn(async move { operate(core.wait().await, input).await })),
    }
}

/// Serves a client or the operator.
async fn operate(core: &impl Core, input: Input) {
    let in_reply_to = input.msg_id;
    let result = match input.kind {
        Kind::Append => core.append(input.bytes).await.map(|offset| Output::AppendOk { in_reply_to, offset }),
        Kind::Read => core.read().await.map(|()| {
            let records = if input.limit == 0 { Vec::new() } else { machine::take_unread() };
            Output::ReadOk { in_reply_to, records, end: machine::end() }
        }),
        Kind::ChangeVoters => core.change_voters(input.voters).await.map(|()| Output::ChangeOk { in_reply_to }),
        Kind::AddMember => core.add_member(input.member).await.map(|()| Output::ChangeOk { in_reply_to }),
        Kind::RemoveMember => core.remove_member(input.member).await.map(|()| Output::ChangeOk { in_reply_to }),
        Kind::Resign => return core.resign().await,
        Kind::Shutdown => {
            core.shutdown().await;
            Ok(Output::Stopped)
        }
        _ => unreachable!("invariant: the conversation and `deliver` handle all other messages"),
    };
    machine::report();
    context::emit(result.unwrap_or_else(|failure| {
        let (code, text) = match failure {
            Failure::Refused => (protocol::TEMPORARILY_UNAVAILABLE, "the node refuses the operation"),
            Failure::Unknown => (protocol::CRASH, "the result is unknown"),
            Failure::Unsupported => (protocol::NOT_SUPPORTED, "the core has no such operation"),
        };
        Output::Error { in_reply_to, code, text }
    }));
}

const POLLS_PER_TURN: usize = 256;
const POLLS_MAX: usize = 1_000_000;
