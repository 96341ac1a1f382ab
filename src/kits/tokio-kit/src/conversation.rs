//! Reads the simulator's lines, passes each message to its node, and writes the answers.

use std::collections::BTreeMap;
use std::io::{self, Write};
use std::rc::Rc;

use crate::node::Node;
use crate::protocol::{self, Answer, Input, Kind, NOT_SUPPORTED};
use crate::{Core, Hello, NodeId, crashes, log_lines, random};

/// The whole `main` of an adapter. Returns at the end of standard input.
pub fn serve<C: Core>() -> io::Result<()> {
    crashes::install();
    log_lines::install();
    random::install();
    let mut conversation = Conversation::<C> { hello: Rc::new(C::hello()), nodes: BTreeMap::new(), line: Vec::new() };
    for line in io::stdin().lines() {
        io::stdout().write_all(conversation.on_line(&line?))?;
        io::stdout().flush()?;
    }
    Ok(())
}

struct Conversation<C> {
    hello: Rc<Hello>,
    /// By world and node.
    nodes: BTreeMap<(u64, NodeId), Node<C>>,
    line: Vec<u8>,
}

impl<C: Core> Conversation<C> {
    fn on_line(&mut self, line: &str) -> &[u8] {
        self.line.clear();
        self.line.push(b'[');
        let inputs: Vec<Input> = serde_json::from_str(line).unwrap_or_else(|error| {
            self.refuse(&format!("expected an array of messages: {error}"));
            Vec::new()
        });
        for (index, input) in inputs.into_iter().enumerate() {
            if index > 0 {
                self.line.push(b',');
            }
            self.on_message(input);
        }
        self.line.extend(b"]\n");
        &self.line
    }

    fn on_message(&mut self, input: Input) {
        let key = (input.world, input.node);
        match &input.kind {
            Kind::Unknown(kind) => self.refuse(&format!("the protocol has no message of the type {kind:?}")),
            Kind::Hello => protocol::write(&mut self.line, &Answer::HelloOk(&self.hello)),
            Kind::Kill => {
                self.nodes.remove(&key);
                self.line.extend(b"{}");
            }
            Kind::End => {
                self.nodes.retain(|(world, _), _| *world != input.world);
                self.line.extend(b"{}");
            }
            Kind::Start => {
                let mut node = Node::new(self.hello.clone(), &input);
                node.step(input, &mut self.line);
                self.nodes.insert(key, node);
            }
            _ => match self.nodes.get_mut(&key) {
                Some(node) => node.step(input, &mut self.line),
                None => self.refuse(&format!("node {} of world {} is down: expected `start`", input.node, input.world)),
            },
        }
    }

    fn refuse(&mut self, text: &str) {
        protocol::write(&mut self.line, &Answer::Error { code: NOT_SUPPORTED, text });
    }
}
