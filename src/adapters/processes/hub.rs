//! One process that plays the worlds of several runs.
//!
//! Most of the time of a run would go into switching between kraftbed and the core. So the runs of a thread take turns
//! ([`crate::sim::adapter_protocol::turns`]), and one line carries the questions of all. A [`WorldSlot`] keeps a question when it is
//! asked for the first time. When it is asked again, all other runs have had their turn, and the line leaves.
//!
//! Each world has a number of its own on that line. Its run does not know the number, so that its messages, answers and
//! results are the same as those of a run that is alone.
//!
//! Each thread has a [`Hub`] of its own. Several hubs can have one process, and then their lines take turns.
#![expect(clippy::disallowed_types, reason = "threads share processes")]

use std::cell::{Cell, RefCell, RefMut};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::Poll;

use memchr::memchr;

use crate::adapters::Process;
use crate::sim::adapter_protocol::{CoreError, Rule};

/// The process of a core, and the worlds that it plays for all threads.
#[derive(Debug)]
pub struct SharedProcess(Mutex<Worlds>);

#[derive(Debug)]
struct Worlds {
    process: Process,
    /// The answer to `hello`.
    greeting: Option<Vec<u8>>,
    /// The worlds that are taken.
    taken: BTreeSet<u32>,
    /// How many of them play a run. The others only asked what the core is.
    playing: u32,
    is_owned: bool,
    is_shared: bool,
    is_retired: bool,
}

/// The place where the questions of a thread's runs meet on their way to a process.
#[derive(Debug)]
pub struct Hub {
    process: Arc<SharedProcess>,
    is_owner: bool,
    questions: RefCell<Questions>,
}

#[derive(Debug, Default)]
struct Questions {
    /// The questions that have not left yet: all but the end of their line.
    line: Vec<u8>,
    /// The worlds that ask them, in the same order.
    asking: Vec<u32>,
    /// By world: the answer that its run has not taken yet.
    answers: Vec<Option<Result<Vec<u8>, CoreError>>>,
}

/// The place of one world in a process.
#[derive(Debug)]
pub struct WorldSlot {
    hub: Rc<Hub>,
    world: u32,
    /// Whether it has asked a question of its run.
    is_playing: Cell<bool>,
    /// The field with the number of this world.
    field: String,
}

impl SharedProcess {
    /// A process that plays no world yet.
    pub fn new(process: Process) -> Arc<SharedProcess> {
        Arc::new(SharedProcess(Mutex::new(Worlds {
            process,
            greeting: None,
            taken: BTreeSet::new(),
            playing: 0,
            is_owned: false,
            is_shared: false,
            is_retired: false,
        })))
    }

    /// Whether a thread plays its runs here.
    pub fn is_owned(&self) -> bool {
        self.worlds().is_owned
    }

    /// Whether it has played more than one world at a time, or repeats runs. Then its standard error mixes several
    /// runs.
    pub fn is_shared(&self) -> bool {
        self.worlds().is_shared
    }

    /// Runs of any thread may use it at any time.
    pub fn share(&self) {
        self.worlds().is_shared = true;
    }

    /// No other run begins here.
    pub fn retire(&self) {
        self.worlds().is_retired = true;
    }

    /// Whether it takes no more runs.
    pub fn is_retired(&self) -> bool {
        self.worlds().is_retired
    }

    fn worlds(&self) -> MutexGuard<'_, Worlds> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Worlds {
    fn run_begins(&mut self) {
        self.playing += 1;
        self.is_shared |= self.playing > 1;
    }
}

impl Hub {
    /// A hub of this thread for this process.
    pub fn new(process: Arc<SharedProcess>) -> Rc<Hub> {
        Rc::new(Hub { process, is_owner: false, questions: RefCell::default() })
    }

    /// The same for a thread that plays its runs here, for as long as it has the hub.
    pub fn of_owner(process: Arc<SharedProcess>) -> Rc<Hub> {
        process.worlds().is_owned = true;
        Rc::new(Hub { process, is_owner: true, questions: RefCell::default() })
    }

    /// Its process.
    pub fn process(&self) -> &Arc<SharedProcess> {
        &self.process
    }

    /// The process's standard error since the last call: that of all its worlds.
    pub fn take_log(&self) -> String {
        self.process.worlds().process.take_log()
    }

    fn questions(&self) -> RefMut<'_, Questions> {
        self.questions.borrow_mut()
    }
}

impl Drop for Hub {
    fn drop(&mut self) {
        if self.is_owner {
            self.process.worlds().is_owned = false;
        }
    }
}

impl WorldSlot {
    /// A place for one world more.
    pub fn of(hub: &Rc<Hub>) -> WorldSlot {
        let mut worlds = hub.process.worlds();
        let world = (0..).find(|world| !worlds.taken.contains(world)).expect("invariant: fewer than 2³² worlds");
        worlds.taken.insert(world);
        let mut questions = hub.questions();
        let places = questions.answers.len().max(world as usize + 1);
        questions.answers.resize(places, None);
        WorldSlot { hub: Rc::clone(hub), world, is_playing: Cell::new(false), field: format!(r#","world":{world}"#) }
    }

    /// Greets the core. It is greeted only once, however many worlds it plays.
    pub fn greet(&self, line: &[u8]) -> Result<Vec<u8>, CoreError> {
        let mut worlds = self.hub.process.worlds();
        if let Some(greeting) = &worlds.greeting {
            return Ok(greeting.clone());
        }
        let answer = worlds.process.exchange(line)?;
        worlds.greeting = Some(answer.clone());
        Ok(answer)
    }

    /// Asks a question, the line of one message. The first call only keeps it, and a later one returns the answer.
    pub fn ask(&self, line: &[u8]) -> Poll<Result<Vec<u8>, CoreError>> {
        if !self.is_playing.replace(true) {
            self.hub.process.worlds().run_begins();
        }
        let mut questions = self.hub.questions();
        if let Some(answer) = questions.answers[self.world as usize].take() {
            return Poll::Ready(answer);
        }
        if !questions.asking.contains(&self.world) {
            questions.asking.push(self.world);
            questions.post(&self.field, line);
            return Poll::Pending;
        }
        questions.exchange(&self.hub.process);
        Poll::Ready(questions.answers[self.world as usize].take().expect("invariant: every question has an answer"))
    }
}

impl Drop for WorldSlot {
    fn drop(&mut self) {
        let mut worlds = self.hub.process.worlds();
        worlds.taken.remove(&self.world);
        worlds.playing -= u32::from(self.is_playing.get());
        drop(worlds);
        self.hub.questions().answers[self.world as usize] = None;
    }
}

impl Questions {
    /// Puts a question on the line, with the number of its world.
    fn post(&mut self, world: &str, line: &[u8]) {
        self.line.push(if self.line.is_empty() { b'[' } else { b',' });
        let message = &line[1..line.len() - 1];
        // The world is the second field.
        let (kind, fields) = message.split_at(memchr(b',', message).unwrap_or(message.len()));
        self.line.extend_from_slice(kind);
        let Some(rest) = fields.strip_prefix(WORLD) else { return self.line.extend_from_slice(fields) };
        self.line.extend_from_slice(world.as_bytes());
        self.line.extend_from_slice(rest);
    }

    /// Asks all questions that wait.
    fn exchange(&mut self, process: &SharedProcess) {
        self.line.push(b']');
        let answer = process.worlds().process.exchange(&self.line);
        self.line.clear();
        let asking = std::mem::take(&mut self.asking);
        let answers = answer.and_then(|answer| match asking.len() {
            1 => Ok(vec![answer]),
            count => split(&answer, count),
        });
        match answers {
            Ok(answers) => asking.iter().zip(answers).for_each(|(&world, answer)| self.answer(world, Ok(answer))),
            Err(error) => asking.iter().for_each(|&world| self.answer(world, Err(error.clone()))),
        }
    }

    fn answer(&mut self, world: u32, answer: Result<Vec<u8>, CoreError>) {
        self.answers[world as usize] = Some(answer);
    }
}

/// The elements of a JSON array, each as an array of its own, without the spaces that may stand between them.
fn split(line: &[u8], expected: usize) -> Result<Vec<Vec<u8>>, CoreError> {
    let (mut found, mut depth, mut begin, mut at) = (Vec::with_capacity(expected), 0_u32, 1, 0);
    while at < line.len() {
        match line[at] {
            b'"' => at += end_of_text(&line[at..]),
            b'[' | b'{' => depth += 1,
            b']' | b'}' if depth > 1 => depth -= 1,
            b',' | b']' if depth == 1 => {
                found.push([b"[", line[begin..at].trim_ascii(), b"]"].concat());
                begin = at + 1;
            }
            _ => {}
        }
        at += 1;
    }
    match found.len() == expected {
        true => Ok(found),
        false => Err(Rule::OneAnswerEach.broken(format!("{} answers to {expected} messages", found.len()))),
    }
}

/// The length of a text in JSON up to its last quotation mark. Most of a line is text, in base64.
fn end_of_text(text: &[u8]) -> usize {
    let mut at = 1;
    while let Some(length) = quotation_mark(&text[at..]) {
        at += length;
        let escapes = || text[..at].iter().rev().take_while(|byte| **byte == b'\\').count();
        if text[at - 1] != b'\\' || escapes() % 2 == 0 {
            return at;
        }
        at += 1;
    }
    text.len()
}

/// The place of the next quotation mark: near after a name, and far away after base64.
fn quotation_mark(text: &[u8]) -> Option<usize> {
    let near = &text[..text.len().min(NEAR_BYTES)];
    near.iter().position(|byte| *byte == b'"').or_else(|| memchr(b'"', text))
}

/// Up to the length of a name, a plain search is faster than `memchr`.
const NEAR_BYTES: usize = 16;

/// The simulator writes this into every message, and the hub replaces it by the number of the world.
const WORLD: &[u8] = b",\"world\":0";

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::sim::adapter_protocol::turns::in_turn;

    #[test]
    fn worlds_share_a_line_and_get_their_own_answers() {
        let hub =
            Hub::new(SharedProcess::new(Process::start("cat", Duration::from_secs(10)).expect("there is a shell")));
        let run = async |questions: u32| {
            let slot = WorldSlot::of(&hub);
            for turn in 0..questions {
                let asked = format!(r#"[{{"type":"tick","world":0,"text":"[,\"{turn}\\"}}]"#);
                let answer = std::future::poll_fn(|_| slot.ask(asked.as_bytes())).await.expect("cat answers");
                let expected = asked.replace(r#""world":0"#, &format!(r#""world":{}"#, slot.world));
                assert_eq!(String::from_utf8_lossy(&answer), expected);
            }
        };
        in_turn((1..20).map(run));
        assert!(hub.process().is_shared());
    }

    #[test]
    fn a_question_about_the_core_is_no_second_run() {
        let hub =
            Hub::new(SharedProcess::new(Process::start("cat", Duration::from_secs(10)).expect("there is a shell")));
        let (run, other) = (WorldSlot::of(&hub), WorldSlot::of(&hub));
        assert!(run.ask(b"[{}]").is_pending());
        other.greet(b"[]").expect("cat answers");
        assert!(!hub.process().is_shared(), "its standard error is that of one run");
        assert!(other.ask(b"[{}]").is_pending());
        assert!(hub.process().is_shared());
    }

    #[test]
    fn a_line_of_answers_is_split_into_one_for_each_question() {
        assert_eq!(split(br#"[{"a":[1,{}]},"],"]"#, 2), Ok(vec![br#"[{"a":[1,{}]}]"#.to_vec(), br#"["],"]"#.to_vec()]));
        assert_eq!(split(br#"[{"a": 1}, {"a": 1}]"#, 2), Ok(vec![br#"[{"a": 1}]"#.to_vec(); 2]));
        let told = split(b"[{}]", 2).expect_err("one answer").to_string();
        assert!(told.contains("1 answers to 2 messages"), "{told}");
        assert!(split(br#"["\"#, 1).is_err());
    }
}
