//! The events of Jepsen's nemesis. No verdict depends on them, and the page of a history draws them.

use std::collections::BTreeMap;

use crate::history::format::parse_error::newlines;
use crate::history::objects::Clock;

/// The events of the nemesis, in the order of the file.
#[derive(Clone, Debug, Default)]
pub(super) struct Nemesis {
    events: Vec<NemesisEvent>,
    kept_bytes: usize,
}

#[derive(Clone, Debug)]
struct NemesisEvent {
    /// Its first byte in the file.
    at: usize,
    time: Option<u64>,
    words: String,
}

/// An event of the nemesis among those of the clients.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    /// When, on the clock of the history.
    pub stamp: u64,
    /// The function and its value: `start majority`.
    pub words: String,
}

impl Nemesis {
    pub(super) fn add(&mut self, at: usize, time: Option<u64>, function: &[u8], value: &str) {
        let function = String::from_utf8_lossy(function.strip_prefix(b":").unwrap_or(function));
        let mut words = if matches!(value, "" | "nil") { function.into_owned() } else { format!("{function} {value}") };
        if let Some((end, _)) = words.char_indices().nth(CHARACTERS_MAX) {
            words = format!("{}…", &words[..end]);
        }
        self.kept_bytes += size_of::<NemesisEvent>() + size_of::<Fault>() + words.len();
        self.events.push(NemesisEvent { at, time, words });
    }

    /// Gives each event without a time the one that `time_at` returns for its place in the file.
    pub(super) fn fill_times(&mut self, time_at: impl Fn(usize) -> Option<u64>) {
        self.events.iter_mut().for_each(|event| event.time = event.time.or_else(|| time_at(event.at)));
    }

    pub(super) fn times(&mut self) -> impl Iterator<Item = &mut u64> {
        self.events.iter_mut().filter_map(|event| event.time.as_mut())
    }

    pub(super) fn kept_bytes(&self) -> usize {
        self.kept_bytes
    }

    /// For each event, the number of these events of clients that stand before it in the file.
    pub(super) fn positions<E>(&self, clients: &[E], at: impl Fn(&E) -> u32) -> Vec<usize> {
        self.events.iter().map(|event| clients.partition_point(|client| (at(client) as usize) < event.at)).collect()
    }

    /// The events on the clock of their history. Where it counts events, a fault has the number of the next one.
    pub(super) fn into_faults(self, bytes: &[u8], clock: Clock, positions: Vec<usize>) -> Vec<Fault> {
        let (mut counted_to, mut line) = (0, 1);
        let fault = |(NemesisEvent { at, time, words }, position)| {
            let stamp = match clock {
                Clock::Nanoseconds => time?,
                Clock::Events => position as u64,
                Clock::Lines => {
                    line += newlines(&bytes[std::mem::replace(&mut counted_to, at)..at]) as u64;
                    line
                }
            };
            Some(Fault { stamp, words })
        };
        self.events.into_iter().zip(positions).filter_map(fault).collect()
    }
}

impl Fault {
    /// Its words up to a colon, for a short label; `None` if they have no colon.
    pub(crate) fn brief(&self) -> Option<&str> {
        self.words.split_once(": ").map(|(brief, _)| brief)
    }

    fn function(&self) -> &str {
        self.words.split(' ').next().unwrap_or_default()
    }
}

/// The time in which a fault of the nemesis is in force.
pub(crate) struct FaultSpan<'f> {
    pub begin: &'f Fault,
    /// `None` if no event ends it. A function of unknown meaning ends when it begins.
    pub end: Option<u64>,
}

/// Pairs the events that begin and end a fault, by the usual names of their functions. Jepsen records the invocation and the
/// completion of a function, and the first of them counts.
pub(crate) fn spans(faults: &[Fault]) -> Vec<FaultSpan<'_>> {
    let has = |name: &str| faults.iter().any(|fault| fault.function() == name);
    let start_ends_kill = has("kill") && !has("stop");
    let mut spans: Vec<FaultSpan<'_>> = Vec::new();
    // For each kind of fault that is in force, the index of its span.
    let mut in_force: BTreeMap<&str, usize> = BTreeMap::new();
    for fault in faults {
        let function = fault.function();
        match role_of(if function == "start" && start_ends_kill { "restart" } else { function }) {
            Role::Begins(kind) if in_force.contains_key(kind) => {}
            Role::Begins(kind) => {
                in_force.insert(kind, spans.len());
                spans.push(FaultSpan { begin: fault, end: None });
            }
            Role::Ends(kind) => {
                if let Some(index) = in_force.remove(kind) {
                    spans[index].end = Some(fault.stamp);
                }
            }
            Role::Unknown => spans.push(FaultSpan { begin: fault, end: Some(fault.stamp) }),
        }
    }
    spans
}

/// What a function of the nemesis does, with the kind of its fault.
enum Role<'f> {
    Begins(&'f str),
    Ends(&'f str),
    Unknown,
}

fn role_of(function: &str) -> Role<'_> {
    match function.split_once('-').unwrap_or((function, "")) {
        ("start", kind) => Role::Begins(kind),
        ("stop", kind) => Role::Ends(kind),
        (kind @ ("kill" | "pause" | "partition"), _) => Role::Begins(kind),
        ("restart", _) => Role::Ends("kill"),
        ("resume", _) => Role::Ends("pause"),
        ("heal", _) => Role::Ends("partition"),
        ("bump" | "strobe", "clock") => Role::Begins("clock"),
        ("reset", "clock") => Role::Ends("clock"),
        _ => Role::Unknown,
    }
}

/// A value may be the whole output of a command on every node.
const CHARACTERS_MAX: usize = 300;

#[cfg(test)]
mod tests {
    use crate::history::format::meanings::Reading;
    use crate::history::format::{Allowance, Hints, Order, import_with_refusals};

    fn faults(text: &str, order: Option<Order>) -> Vec<String> {
        let hints = Hints { order, ..Hints::default() };
        let (_, unchecked) =
            import_with_refusals(text.as_bytes(), &hints, &[], Reading::Lenient, &Allowance::boundless())
                .expect("a history");
        unchecked.faults.iter().map(|fault| format!("{} {}", fault.stamp, fault.words)).collect()
    }

    #[test]
    fn faults_have_the_clock_of_their_history() {
        let text = "{:process 0, :type :invoke, :f :read, :value nil, :time 10}
            {:process :nemesis, :type :info, :f :kill, :value [1 2], :time 20}
            {:process :nemesis, :type :info, :f :stop}
            {:process 0, :type :ok, :f :read, :value 0, :time 30}";
        assert_eq!(faults(text, None), ["20 kill [1 2]", "30 stop"]);
        assert_eq!(faults(text, Some(Order::Lines)), ["2 kill [1 2]", "3 stop"]);
        assert_eq!(faults(&text.replace('\n', " "), Some(Order::Lines)), ["1 kill [1 2]", "1 stop"]);
        let fractions = text.replace("0}", "0.5}");
        assert_eq!(faults(&fractions, Some(Order::Times)), ["10000000000 kill [1 2]", "20000000000 stop"]);
        let log = text.replace(":read", ":tail");
        assert_eq!(faults(&log, None), ["20 kill [1 2]", "30 stop"]);
        assert_eq!(faults(&log, Some(Order::Lines)), ["1 kill [1 2]", "1 stop"]);
    }

    #[test]
    fn functions_that_begin_and_end_a_fault_make_a_span() {
        let spans = |functions: &[&str]| {
            let fault = |(stamp, words): (u64, &&str)| super::Fault { stamp, words: (*words).to_owned() };
            let faults = Vec::from_iter((0..).zip(functions).map(fault));
            Vec::from_iter(super::spans(&faults).iter().map(|span| (span.begin.stamp, span.end)))
        };
        assert_eq!(spans(&["stop", "start", "start [1 2]", "stop", "stop", "start"]), [(1, Some(3)), (5, None)]);
        assert_eq!(spans(&["kill", "start-partition", "start", "stop-partition"]), [(0, Some(2)), (1, Some(3))]);
        assert_eq!(spans(&["pause", "compact", "resume"]), [(0, Some(2)), (1, Some(1))]);
    }

    #[test]
    fn the_value_in_a_log_line_is_any_text() {
        assert_eq!(
            faults(":nemesis\t:info\t:start\t{:n1 #obj[\n:nemesis :info :stop nil", None),
            ["1 start {:n1 #obj[", "2 stop"]
        );
    }

    #[test]
    fn the_header_of_an_export_is_no_fault() {
        assert_eq!(faults("{:process :nemesis, :type :info, :f :kraftbed-history, :value 1, :time 0}", None), [""; 0]);
    }
}
