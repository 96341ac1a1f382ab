//! The clients of a scenario on real sockets, each on a thread of its own. They are the same code as in the simulator.

use std::io;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::client::values::Reader;
use crate::client::{Client, ClientWork, Config, Input, Output};
use crate::interpreter::clients;
use crate::plant::Plants;
use crate::prng::Prng;
use crate::real_quorum::play::journal::SharedJournal;
use crate::scenario::drawn::Plan;
use crate::server::client::network;
use crate::server::clock::Clock;
use crate::server::net::network::{Event, Network};

/// The threads end with the value.
#[derive(Debug, Default)]
pub(super) struct Clients {
    threads: Vec<JoinHandle<()>>,
    wishes: Arc<Wishes>,
}

#[derive(Debug, Default)]
struct Wishes {
    finish: AtomicBool,
    stop: AtomicBool,
}

struct Worker {
    client: Client,
    network: Network,
    clock: Clock,
    journal: SharedJournal,
}

impl Clients {
    /// Starts them all.
    pub fn start(plan: &Plan, planned: Vec<(Config, ClientWork)>, journal: &SharedJournal) -> io::Result<Clients> {
        let mut all = Clients::default();
        for (number, (config, work)) in planned.into_iter().enumerate() {
            let (prng, journal, wishes) = (clients::prng(plan, number), journal.clone(), Arc::clone(&all.wishes));
            let run = move || {
                let worked = Worker::new(config, work, prng, &journal).and_then(|worker| worker.work(&wishes));
                if let Err(error) = worked {
                    journal.lock().give_up(format!("client {number} cannot use its sockets: {error}"));
                }
            };
            all.threads.push(thread::Builder::new().name("kraftbed-client".into()).spawn(run)?);
        }
        Ok(all)
    }

    /// Lets the clients finish their operations without pauses, and then read the whole log.
    pub fn finish(&self) {
        self.wishes.finish.store(true, Ordering::Relaxed);
    }

    /// The number of clients that still work.
    pub fn unfinished(&self) -> usize {
        self.threads.iter().filter(|thread| !thread.is_finished()).count()
    }
}

impl Drop for Clients {
    fn drop(&mut self) {
        self.wishes.stop.store(true, Ordering::Relaxed);
        let has_panicked = self.threads.drain(..).filter_map(|thread| thread.join().err()).count() > 0;
        assert!(!has_panicked || thread::panicking(), "a client must not panic");
    }
}

impl Worker {
    fn new(config: Config, work: ClientWork, prng: Prng, journal: &SharedJournal) -> io::Result<Worker> {
        let clock = journal.lock().clock;
        let reader = Rc::new(Reader::new(Plants::NONE).into());
        let client = Client::new(Config { wall_origin: clock.now().wall, ..config }, work, prng, reader);
        Ok(Worker { client, network: network()?, clock, journal: journal.clone() })
    }

    fn work(mut self, wishes: &Wishes) -> io::Result<()> {
        let mut is_finishing = false;
        self.step(Input::Tick);
        while !wishes.stop.load(Ordering::Relaxed) {
            if !is_finishing && wishes.finish.load(Ordering::Relaxed) {
                is_finishing = true;
                self.client.finish();
                self.step(Input::Tick);
            }
            if is_finishing && self.client.is_done() {
                break;
            }
            self.turn()?;
        }
        Ok(())
    }

    fn turn(&mut self) -> io::Result<()> {
        self.network.flush();
        let deadline = self.client.deadline().into_iter().chain(self.network.deadline()).min();
        let patience = deadline.map_or(POLL, |deadline| self.clock.until(deadline).min(POLL));
        self.network.wait(Some(patience), self.clock.monotonic())?;
        while let Some(event) = self.network.next_event() {
            match event {
                Event::Opened { connection, .. } => self.step(Input::Opened { connection }),
                Event::Frame { connection, frame } => self.step(Input::Frame { connection, frame }),
                Event::Closed { connection } => self.step(Input::Closed { connection }),
                Event::Woken | Event::Signalled => {}
            }
        }
        if self.client.deadline().is_some_and(|deadline| deadline <= self.clock.monotonic()) {
            self.step(Input::Tick);
        }
        Ok(())
    }

    /// The history has an invocation before its request leaves.
    fn step(&mut self, input: Input) {
        let (now, mut outputs, mut events) = (self.clock.monotonic(), Vec::new(), Vec::new());
        self.client.step(now, input, &mut outputs, &mut events);
        events.into_iter().for_each(|event| self.journal.lock().on_client(self.client.id(), event));
        for output in outputs {
            match output {
                Output::Connect { connection, endpoint } => self.network.connect(connection, &endpoint, now),
                Output::Frame { connection, frame } => self.network.send(connection, frame),
                Output::Close { connection } => self.network.close(connection, now),
                Output::Told { .. } => unreachable!("a client takes the results of its session itself"),
            }
        }
    }
}

/// How often a client looks whether it should finish or stop.
const POLL: Duration = Duration::from_millis(20);
