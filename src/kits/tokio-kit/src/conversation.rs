//! Reads the simulator's lines, passes each message to its node, and writes the answers.
//!
//! Each start of a node has a new thread, so that nodes and runs share no thread-local state, such as the keys of hash
//! maps. The main thread starts and ends these threads.
//!
//! **Invariant**: only the thread that owns the [`Conversation`] runs, or a thread whose end it waits for. The owner
//! also reads the next message, so a step costs at most one switch of threads.

use std::collections::{BTreeMap, VecDeque};
use std::fs::File;
use std::io::{self, Write};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender, TryRecvError};
use std::thread::{self, JoinHandle};

use serde_json::Value;

use crate::node::Node;
use crate::protocol::{self, Answer, Input, Kind, NOT_SUPPORTED};
use crate::{Core, Hello, NodeId, crashes, hello, log_lines, system, watchdog};

/// The whole `main` of an adapter. Returns at the end of standard input.
pub fn serve<C: Core>() -> io::Result<()> {
    let stdout = system::take_stdout()?;
    crashes::install();
    log_lines::install();
    watchdog::install()?;
    let hello = Arc::new(C::hello());
    let declaration = hello::declaration(&hello, &C::extensions(), &C::reporting_cures());
    let (main, turns) = mpsc::channel();
    Box::new(Conversation::new(stdout, main)).pass_on();
    for (mut conversation, input) in turns {
        let Some(input) = input? else {
            conversation.stop_nodes(|_| true);
            return Ok(());
        };
        if let Kind::Start = input.kind {
            conversation.start_node::<C>(hello.clone(), input)?;
        } else {
            conversation.on_message(&declaration, &input);
            conversation.pass_on();
        }
    }
    Err(io::Error::other("a node has panicked outside its tasks"))
}

struct Conversation {
    stdout: File,
    /// The rest of the simulator's line.
    inputs: VecDeque<Input>,
    /// The answers to that line so far. It is empty before the first line.
    line: Vec<u8>,
    main: Sender<MainTurn>,
    /// By world and node.
    nodes: BTreeMap<(u64, NodeId), NodeThread>,
}

struct NodeThread {
    turns: Sender<NodeTurn>,
    thread: JoinHandle<()>,
}

type MainTurn = (Box<Conversation>, io::Result<Option<Input>>);
type NodeTurn = (Box<Conversation>, Input);

impl Conversation {
    fn new(stdout: File, main: Sender<MainTurn>) -> Self {
        Self { stdout, inputs: VecDeque::new(), line: Vec::new(), main, nodes: BTreeMap::new() }
    }

    /// Gives the next message, and the conversation, to the thread that handles it. That may be this thread.
    fn pass_on(mut self: Box<Self>) {
        match self.next_input() {
            Ok(Some(input)) if self.is_for_running_node(&input) => self.pass_to_node(input),
            other => self.main.clone().send((self, other)).expect("invariant: the main thread ends last"),
        }
    }

    fn pass_to_node(self: Box<Self>, input: Input) {
        let node = &self.nodes[&(input.world, input.node)];
        let (turns, thread) = (node.turns.clone(), node.thread.thread().clone());
        turns.send((self, input)).expect("invariant: a node's thread runs until the node is stopped");
        // The node ends when it wakes and finds no sender.
        drop(turns);
        thread.unpark();
    }

    fn is_for_running_node(&self, input: &Input) -> bool {
        !matches!(input.kind, Kind::Hello | Kind::Start | Kind::Kill | Kind::End | Kind::Unknown(_))
            && self.nodes.contains_key(&(input.world, input.node))
    }

    /// Writes the answers to a line before it reads another. `None` at the end of standard input.
    fn next_input(&mut self) -> io::Result<Option<Input>> {
        if !self.inputs.is_empty() {
            self.line.push(b',');
        }
        while self.inputs.is_empty() {
            if !self.line.is_empty() {
                self.line.extend(b"]\n");
                self.stdout.write_all(&self.line)?;
                self.line.clear();
            }
            let Some(line) = io::stdin().lines().next() else { break };
            self.line.push(b'[');
            match serde_json::from_str(&line?) {
                Ok(inputs) => self.inputs = inputs,
                Err(error) => self.refuse(&format!("expected an array of messages: {error}")),
            }
        }
        Ok(self.inputs.pop_front())
    }

    fn on_message(&mut self, declaration: &Value, input: &Input) {
        match &input.kind {
            Kind::Unknown(kind) => self.refuse(&format!("the protocol has no message of the type {kind:?}")),
            Kind::Hello => protocol::write(&mut self.line, &Answer::HelloOk(declaration)),
            Kind::Kill => {
                self.stop_nodes(|key| key == (input.world, input.node));
                self.line.extend(b"{}");
            }
            Kind::End => {
                self.stop_nodes(|(world, _)| world == input.world);
                self.line.extend(b"{}");
            }
            _ => self.refuse(&format!("node {} of world {} is down: expected `start`", input.node, input.world)),
        }
    }

    fn start_node<C: Core>(mut self: Box<Self>, hello: Arc<Hello>, start: Input) -> io::Result<()> {
        let key = (start.world, start.node);
        self.stop_nodes(|other| other == key);
        let (turns, received) = mpsc::channel();
        let builder = thread::Builder::new().name(format!("node {}", start.node)).stack_size(STACK_BYTES);
        let thread = builder.spawn(move || run_node::<C>(&hello, received))?;
        self.nodes.insert(key, NodeThread { turns, thread });
        self.pass_to_node(start);
        Ok(())
    }

    fn stop_nodes(&mut self, is_meant: impl Fn((u64, NodeId)) -> bool) {
        let keys = Vec::from_iter(self.nodes.keys().copied().filter(|&key| is_meant(key)));
        for NodeThread { turns, thread } in keys.iter().filter_map(|key| self.nodes.remove(key)) {
            drop(turns);
            thread.thread().unpark();
            // A panic in a destructor does not count, because a killed process runs none.
            let _ = thread.join();
        }
    }

    fn refuse(&mut self, text: &str) {
        protocol::write(&mut self.line, &Answer::Error { code: NOT_SUPPORTED, text });
    }
}

fn run_node<C: Core>(hello: &Arc<Hello>, turns: Receiver<NodeTurn>) {
    let mut node = None;
    while let Some((mut conversation, input)) = next_turn(&turns) {
        node.get_or_insert_with(|| Node::<C>::new(hello.clone(), &input)).step(input, &mut conversation.line);
        conversation.pass_on();
    }
}

/// With `recv`, the sender would wake this thread while it holds a lock, which causes half as many switches again.
fn next_turn(turns: &Receiver<NodeTurn>) -> Option<NodeTurn> {
    loop {
        match turns.try_recv() {
            Err(TryRecvError::Empty) => thread::park(),
            turn => return turn.ok(),
        }
    }
}

/// As much as a main thread usually has.
const STACK_BYTES: usize = 8 << 20;
