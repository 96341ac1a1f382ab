//! All random choices of a run. They are numbered, a scenario can replace them, and they can be recorded.
//!
//! Each link, disk, clock and so on has its own [`Stream`], so an additional draw in one changes nothing in the others.
//! Draw `n` of a stream comes from the seed, unless the scenario decides `(stream, n)` or makes all other draws
//! neutral. So a failure can be stored as a list of decisions, and made smaller by removing some.
//!
//! One draw is a whole decision: not *whether* a frame stalls and then *how long*, but how long, with 0 for not at all.
//! So a removed decision does not renumber the later ones. For the same reason the nemesis uses a separate stream for
//! each fault ([`Stream::turn_to`]).
//!
//! Without decisions, [branches](crate::scenario::branch) and recording, all this costs one branch for each draw.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::digest::Digest;
use crate::prng::Prng;
use crate::scenario::drawn::{Choice, Decisions, DefaultDraw, Plan};
use crate::scenario::keys;
use crate::trace::recorder::Trace;

/// Opens the streams of one run.
#[derive(Clone, Debug)]
pub struct Decider {
    seed: u64,
    log: Option<Rc<DecisionLog>>,
}

/// The decisions of the plan, and all choices of the run.
#[derive(Debug, Default)]
struct DecisionLog {
    decided: Decisions,
    otherwise: DefaultDraw,
    /// The choices so far, by stream.
    choices: RefCell<BTreeMap<String, Vec<Choice>>>,
    /// That of the present branch.
    salt: Cell<u64>,
    /// Whether a branch has ended the decisions, so that all further choices are drawn.
    is_free: Cell<bool>,
    /// The streams that have drawn since the last look, once a caller has looked.
    drawn: RefCell<Option<Vec<String>>>,
}

/// One numbered sequence of draws.
#[derive(Debug)]
pub struct Stream {
    prng: Prng,
    /// The name of the stream; empty if nothing is decided or recorded.
    name: String,
    log: Option<Rc<DecisionLog>>,
}

impl Decider {
    /// The decider of a plan. It records choices if the run is recorded.
    pub(crate) fn of(plan: &Plan, trace: Trace) -> Decider {
        let is_plain = plan.decisions.is_empty() && plan.otherwise == DefaultDraw::Seed && trace == Trace::Digest;
        let is_plain = is_plain && plan.branches.is_empty();
        let log = || DecisionLog {
            decided: plan.decisions.clone(),
            otherwise: plan.otherwise,
            choices: RefCell::new(BTreeMap::new()),
            salt: Cell::new(0),
            is_free: Cell::new(false),
            drawn: RefCell::new(None),
        };
        Decider { seed: plan.seed, log: (!is_plain).then(|| Rc::new(log())) }
    }

    /// The stream of that name, such as `link 1>2`, `disk 2`, `clock 0`, `nemesis`.
    pub fn stream(&self, name: &str) -> Stream {
        let mut stream = Stream {
            prng: Prng::new(self.seed, Digest::of(name.as_bytes())),
            name: String::new(),
            log: self.log.clone(),
        };
        stream.turn_to(|| name.to_owned());
        stream
    }

    /// All streams draw with this salt from here on.
    pub(crate) fn set_salt(&self, salt: u64) {
        self.log.iter().for_each(|log| log.salt.set(salt));
    }

    /// The salt of the present branch.
    pub(crate) fn salt(&self) -> u64 {
        self.log.as_ref().map_or(0, |log| log.salt.get())
    }

    /// The seed of a new process of another core, from these numbers of its node.
    pub(crate) fn seed_of_process(&self, node: u32, mut prng: Prng) -> u64 {
        self.log.iter().for_each(|log| log.note_draw(|| format!("start {node}")));
        prng.set_salt(self.salt());
        prng.word() >> 11
    }

    /// All further choices are drawn, whatever the plan decides.
    pub(crate) fn drop_decisions(&self) {
        self.log.iter().for_each(|log| log.is_free.set(true));
    }

    /// The streams that have drawn since the last call, in a recorded run.
    pub(crate) fn take_drawn(&self) -> Vec<String> {
        self.log.as_ref().and_then(|log| log.drawn.replace(Some(Vec::new()))).unwrap_or_default()
    }

    /// All choices of the run so far; empty if they are not recorded.
    pub fn decisions(&self) -> Decisions {
        let Some(log) = &self.log else { return Decisions::new() };
        let numbered = |choices: &Vec<Choice>| (0..).zip(choices.iter().copied()).collect();
        log.choices.borrow().iter().map(|(name, choices)| (name.clone(), numbered(choices))).collect()
    }
}

impl DecisionLog {
    fn note_draw(&self, name: impl FnOnce() -> String) {
        if let Some(drawn) = &mut *self.drawn.borrow_mut() {
            drawn.push(name());
        }
    }

    fn decide(&self, name: &str, neutral: Choice, drawn: Choice) -> Choice {
        let mut choices = self.choices.borrow_mut();
        if !choices.contains_key(name) {
            choices.insert(name.to_owned(), Vec::new());
        }
        let made = choices.get_mut(name).expect("invariant: the list was just added");
        let decided = self.decided.get(name).and_then(|decided| decided.get(&(made.len() as u64)));
        let choice = match (decided, self.otherwise) {
            _ if self.is_free.get() => drawn,
            (Some(&choice), _) => choice,
            (None, DefaultDraw::Seed) => drawn,
            (None, DefaultDraw::Neutral) => neutral,
        };
        made.push(choice);
        choice
    }
}

impl Stream {
    /// Continues under another name, with the next number of that name. The values drawn from the seed do not change.
    pub fn turn_to(&mut self, name: impl FnOnce() -> String) {
        if self.log.is_some() {
            self.name = name();
            assert!(keys::is_stream(&self.name), "the language has no stream {:?}", self.name);
        }
    }

    /// One decision: that of the scenario, drawn from the seed, or `neutral`. The seed's draw is always made, so that a
    /// decision changes no later draw.
    #[inline]
    pub fn decide(&mut self, neutral: Choice, draw: impl FnOnce(&mut Prng) -> Choice) -> Choice {
        let position = self.log.as_ref().map(|log| {
            self.prng.set_salt(log.salt.get());
            self.prng.position()
        });
        let drawn = draw(&mut self.prng);
        let Some(log) = &self.log else { return drawn };
        if position != Some(self.prng.position()) {
            log.note_draw(|| self.name.clone());
        }
        log.decide(&self.name, neutral, drawn)
    }

    /// A number from `least` to `most`, both included; neutral is the least.
    pub fn between(&mut self, least: u64, most: u64) -> u64 {
        self.decide(least, |prng| pick(prng, least, most)).clamp(least, most.max(least))
    }

    /// A pause before a fault, from `least` to `most`; neutral is the longest.
    pub fn pause(&mut self, least: u64, most: u64) -> u64 {
        let most = most.max(least);
        self.decide(most, |prng| pick(prng, least, most)).clamp(least, most)
    }

    /// With this probability a number from `least` (not 0) to `most`, otherwise none; neutral is none, written 0.
    pub fn maybe(&mut self, (numerator, denominator): (u64, u64), least: u64, most: u64) -> Option<u64> {
        let choice = self.decide(0, |prng| match prng.chance(numerator, denominator) {
            true => pick(prng, least, most),
            false => 0,
        });
        (choice > 0).then(|| choice.clamp(least, most.max(least)))
    }

    /// A number from `-most` to `most`; neutral is 0. Written from 0 on: 0, -1, 1, -2, 2 and so on.
    pub fn around_zero(&mut self, most: u32) -> i64 {
        let most = i64::from(most);
        let choice = self.decide(0, |prng| {
            let drawn = pick(prng, 0, 2 * most as u64) as i64 - most;
            (drawn << 1 ^ drawn >> 63) as u64
        });
        ((choice >> 1) as i64 ^ -((choice & 1) as i64)).clamp(-most, most)
    }

    /// True with the probability `numerator / denominator`; neutral is false.
    pub fn chance(&mut self, numerator: u64, denominator: u64) -> bool {
        self.decide(0, |prng| u64::from(prng.chance(numerator, denominator))) != 0
    }

    /// An index below `count`, which must not be 0; neutral is 0.
    pub fn index(&mut self, count: usize) -> usize {
        self.between(0, count as u64 - 1) as usize
    }

    /// An index below `count`, or none; neutral is none, written 0, and index `i` is written `i + 1`.
    pub fn some_index(&mut self, count: usize) -> Option<usize> {
        let choice = self.decide(0, |prng| 1 + pick(prng, 0, count as u64 - 1));
        (choice as usize).min(count).checked_sub(1)
    }
}

/// A number from `least` to `most`, both included. If they are equal, nothing is drawn.
pub fn pick(prng: &mut Prng, least: u64, most: u64) -> u64 {
    match least < most {
        true => prng.range(least..most + 1),
        false => least,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decider(decided: &[(u64, u64)], otherwise: DefaultDraw) -> Decider {
        let decided = Decisions::from([("nemesis".to_owned(), decided.iter().copied().collect())]);
        let log = DecisionLog { decided, otherwise, ..DecisionLog::default() };
        Decider { seed: 1, log: Some(Rc::new(log)) }
    }

    fn stream(decided: &[(u64, u64)], otherwise: DefaultDraw) -> Stream {
        decider(decided, otherwise).stream("nemesis")
    }

    #[test]
    fn a_decision_changes_one_draw_and_nothing_after_it() {
        let mut seeded = Decider { seed: 1, log: None }.stream("nemesis");
        let mut decided = stream(&[(1, 5)], DefaultDraw::Seed);
        let draws: Vec<u64> = (0..4).map(|_| seeded.between(0, 1000)).collect();
        let changed: Vec<u64> = (0..4).map(|_| decided.between(0, 1000)).collect();
        assert_eq!(changed, [draws[0], 5, draws[2], draws[3]]);
    }

    #[test]
    fn neutral_is_the_harmless_choice() {
        let mut neutral = stream(&[(2, 1)], DefaultDraw::Neutral);
        assert_eq!([neutral.chance(1, 1), neutral.chance(1, 1), neutral.chance(0, 1)], [false, false, true]);
        assert_eq!((neutral.between(3, 9), neutral.pause(3, 9), neutral.maybe((1, 1), 3, 9)), (3, 9, None));
        assert_eq!((neutral.around_zero(9), neutral.some_index(4), neutral.index(4)), (0, None, 0));
    }

    #[test]
    fn choices_out_of_range_are_brought_into_it() {
        let mut wild = stream(&[(0, 99), (1, 1), (2, 99), (3, 99), (4, 98)], DefaultDraw::Seed);
        assert_eq!((wild.between(3, 9), wild.pause(3, 9)), (9, 3));
        assert_eq!((wild.maybe((0, 1), 3, 9), wild.some_index(4), wild.around_zero(9)), (Some(9), Some(3), 9));
    }

    #[test]
    fn recorded_choices_repeat_the_draws() {
        let draw = |decider: &Decider| {
            let mut stream = decider.stream("nemesis");
            let mut drawn = vec![stream.between(0, 1_000_000), u64::from(stream.chance(1, 2))];
            stream.turn_to(|| "fault 0".to_owned());
            drawn.extend([stream.around_zero(1000) as u64, stream.pause(0, 1000)]);
            stream.turn_to(|| "nemesis".to_owned());
            drawn.extend([stream.maybe((1, 2), 5, 500).unwrap_or_default(), stream.index(50) as u64]);
            drawn.push(stream.some_index(50).map_or(0, |index| index as u64));
            drawn
        };
        let seeded = decider(&[], DefaultDraw::Seed);
        let drawn = draw(&seeded);
        let decided = seeded.decisions();
        assert_eq!(decided["nemesis"].len(), 5);
        assert_eq!(decided["fault 0"].len(), 2);
        let log = DecisionLog { decided, otherwise: DefaultDraw::Neutral, ..DecisionLog::default() };
        assert_eq!(draw(&Decider { seed: 2, log: Some(Rc::new(log)) }), drawn);
    }
}
