//! A flood of clients: more connections to one node than it serves at once.
//!
//! The node serves its limit of connections, and closes none. The first request of each further client is answered when another
//! connection has ended. (Kafka: `max.connections`.)

use kafka_protocol::protocol::StrBytes;

use crate::client::message::Request;
use crate::client::{Input, Output};
use crate::examiner::truth::Truth;
use crate::protocol::{Api, ConnectionId};

/// The connections of a flood, by number.
#[derive(Debug, Default)]
pub(super) struct Flood {
    guests: Vec<Guest>,
    /// Whether clients leave as soon as they are served.
    is_ebbing: bool,
}

/// The state of one connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Guest {
    /// Not open, or without an answer.
    Waiting,
    /// Has its answer.
    Served,
    /// Has left with its answer.
    Gone,
    /// Was closed by the node.
    Closed,
}

impl Flood {
    /// Opens more connections to the leader than it serves.
    pub fn rise(&mut self, truth: &Truth, out: &mut Vec<Output>) {
        self.guests = vec![Guest::Waiting; truth.connections_max + BEYOND];
        let connect = |number| Output::Connect { connection: of(number), endpoint: truth.nodes[truth.leader].clone() };
        out.extend((0..self.guests.len()).map(connect));
    }

    /// Takes an input on the connection with this number.
    pub fn step(&mut self, number: usize, input: &Input, topic: &str, out: &mut Vec<Output>) {
        match input {
            Input::Opened { connection } => {
                let (topic, client) =
                    (StrBytes::from_string(topic.to_owned()), StrBytes::from_static_str(FLOOD_CLIENT));
                let version = Api::Metadata.spoken().1;
                let frame = Request::Metadata { topic }.encode(version, number as i32, &client);
                out.push(Output::Frame { connection: *connection, frame });
            }
            Input::Frame { .. } => {
                self.guests[number] = Guest::Served;
                self.leave(out);
            }
            Input::Closed { .. } => self.guests[number] = Guest::Closed,
            Input::Ask { .. } | Input::Tick => {}
        }
    }

    /// From now on, clients close their connections when they are served, so that all others get their turn.
    pub fn ebb(&mut self, out: &mut Vec<Output>) {
        self.is_ebbing = true;
        self.leave(out);
    }

    /// The error in the answers so far.
    pub fn judge(&self, limit: usize) -> Result<(), String> {
        let count = |state| self.guests.iter().filter(|&&guest| guest == state).count();
        let (waiting, served, closed) = (count(Guest::Waiting), count(Guest::Served), count(Guest::Closed));
        let is_right = match self.is_ebbing {
            true => waiting == 0,
            false => waiting > 0 && (1..=limit).contains(&served),
        };
        let found = || format!("{waiting} clients wait, {served} are served, and {closed} were sent away");
        (is_right && closed == 0).then_some(()).ok_or_else(found)
    }

    fn leave(&mut self, out: &mut Vec<Output>) {
        for (number, guest) in self.guests.iter_mut().enumerate() {
            if self.is_ebbing && *guest == Guest::Served {
                *guest = Guest::Gone;
                out.push(Output::Close { connection: of(number) });
            }
        }
    }
}

fn of(number: usize) -> ConnectionId {
    ConnectionId(ConnectionId::FIRST_OUTBOUND.0 + (FLOOD_FROM + number) as u64)
}

/// The client id of a flood's requests.
pub const FLOOD_CLIENT: &str = "flood";

/// The number of the first connection of a flood, among all connections of the examiner.
pub(super) const FLOOD_FROM: usize = 1 << 16;

/// Connections beyond the limit.
const BEYOND: usize = 2;
