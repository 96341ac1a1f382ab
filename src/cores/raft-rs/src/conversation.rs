//! The conversation with the simulator: a line of messages in, a line of their answers out.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::{Value, json};

use crate::node::Node;
use crate::settings::{self, Settings};

/// A message of the simulator. Each type has some of the fields.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct Input {
    #[serde(rename = "type")]
    pub kind: String,
    world: u64,
    pub node: u64,
    pub now: u64,
    pub seed: u64,
    pub voters: BTreeSet<u64>,
    pub observers: BTreeSet<u64>,
    pub settings: Settings,
    /// Contents, bytes and values are in base64.
    pub files: BTreeMap<String, String>,
    pub bytes: String,
    pub value: String,
    pub src: u64,
    pub member: u64,
    pub id: u64,
    pub msg_id: u64,
    pub offset: u64,
    pub limit: usize,
}

/// The outputs of a step, in order.
pub type Outputs = Vec<Value>;

/// Answers until standard input ends.
pub fn serve() -> io::Result<()> {
    let mut nodes = BTreeMap::new();
    for line in io::stdin().lock().lines() {
        let inputs: Vec<Input> = serde_json::from_str(&line?)?;
        let answers: Vec<Value> = inputs.iter().map(|input| answer(input, &mut nodes)).collect();
        io::stdout().write_all((serde_json::to_string(&answers)? + "\n").as_bytes())?;
    }
    Ok(())
}

fn answer(input: &Input, nodes: &mut BTreeMap<(u64, u64), Node>) -> Value {
    let place = (input.world, input.node);
    match input.kind.as_str() {
        "hello" => return settings::hello(),
        "kill" => drop(nodes.remove(&place)),
        "end" => nodes.retain(|(world, _), _| *world != input.world),
        "start" | "tick" | "message" | "reset" | "synced" | "append" | "read" | "resign" | "change_voters"
        | "add_member" | "remove_member" => {
            let mut outputs = Outputs::new();
            let step = || {
                if input.kind == "start" {
                    nodes.insert(place, Node::start(input, &mut outputs));
                }
                nodes.get_mut(&place).expect("a node starts first").step(input, &mut outputs)
            };
            let mut answer = catch_unwind(AssertUnwindSafe(step)).unwrap_or_else(|panic| {
                let text = panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
                outputs.push(json!({"type": "crashed", "text": text.unwrap_or("a panic")}));
                json!({})
            });
            answer["outputs"] = Value::Array(outputs);
            return answer;
        }
        other => return json!({"type": "error", "code": 10, "text": format!("no message has the type {other}")}),
    }
    json!({})
}

/// Bytes as the protocol writes them.
pub fn encode(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

/// The bytes in a field of a message.
pub fn decode(text: &str) -> Vec<u8> {
    STANDARD.decode(text).expect("the simulator writes base64")
}
