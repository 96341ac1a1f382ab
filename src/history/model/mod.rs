//! The models: the objects whose operations the deciders know.
//!
//! | model | operations | file |
//! |---|---|---|
//! | `register` | read, write | [`register`] |
//! | `cas-register` | and compare-and-set | [`register`] |
//! | `kv` | get, put, append, compare-and-set, by key | [`register`]; where texts grow, [`text`] |
//! | `mutex` | acquire, release | [`register`] |
//! | `queue` | enqueue, dequeue | [`collection`] |
//! | `set` | add, remove, contains, read | [`collection`] |
//! | `log`, `producer` | append, tail, read, with offsets | [`crate::history::engine::log`] |

pub(crate) mod collection;
mod queue_states;
pub(crate) mod register;
mod set_states;
pub(crate) mod state;
pub(crate) mod text;

use std::fmt;

use crate::history::name::Name;

/// A kind of object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Model {
    /// Read and write.
    Register,
    /// Read, write, compare-and-set.
    CasRegister,
    /// Registers or texts by key.
    Kv,
    /// Appends, tails and reads of one log, with offsets.
    Log,
    /// First in, first out.
    Queue,
    /// Elements that are in it or not.
    Set,
    /// Held by one client at a time; any client may release it.
    Lock,
    /// A log whose producers number what they append: each once, and in order.
    Producer,
}

impl Model {
    pub const ALL: [Model; 8] = [
        Model::Register,
        Model::CasRegister,
        Model::Kv,
        Model::Log,
        Model::Queue,
        Model::Set,
        Model::Lock,
        Model::Producer,
    ];

    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        match self {
            Model::Register => "register",
            Model::CasRegister => "cas-register",
            Model::Kv => "kv",
            Model::Log => "log",
            Model::Queue => "queue",
            Model::Set => "set",
            Model::Lock => "mutex",
            Model::Producer => "producer",
        }
    }

    /// The model of that name.
    pub fn parse(name: &str) -> Option<Model> {
        Model::ALL.into_iter().find(|model| model.name() == name)
    }
}

impl fmt::Display for Model {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The value of an object before the first operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// This value; of a queue or a set, nothing, whatever the value.
    Holds(Name),
    /// Anything.
    Unknown,
}
