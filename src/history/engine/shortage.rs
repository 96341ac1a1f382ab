//! Short proofs that a register's history has no order: a value is seen, and no write of it is left.
//!
//! Suppose that an operation leaves the register with another value than v, and returns before a read of v is called.
//! Then a write of v takes effect between the call of the first and the return of the second. That span is a *demand*
//! for v. Without such an operation the demand begins with the history, unless v is the initial value.
//!
//! A demand needs a write that overlaps it, and demands that do not overlap need different writes. One sweep over the
//! events gives each demand the write that returns first, which is the best choice. The rule is necessary, but not
//! sufficient.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::engine::windows::{Excerpt, expected, written};
use crate::history::model::Start;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};
use crate::sort::Sort;

/// The operations of the first shortage, if there is one.
pub(super) fn conflict(entries: &[Entry], start: Start) -> Option<Excerpt> {
    let demands = unmet_demands(entries, start)?;
    let (first, last) = (demands[demands.len() - 1], demands[0]);
    let (value, end) = (last.observer.a, last.observer.ret);
    let named = demands.iter().flat_map(|demand| demand.overwriter.into_iter().chain([demand.observer]));
    let named = BTreeSet::from_iter(named.map(|entry| entry.call));
    // A write of the value keeps its return, since it could otherwise meet a later demand.
    let is_required = |entry: &Entry| named.contains(&entry.call) || written(entry) == Some(value) && entry.ret < end;
    let relaxed = |entry: &Entry| if is_required(entry) { Some(*entry) } else { entry.relaxed() };
    let begun = || entries.iter().take_while(|entry| entry.call < end);
    if let Some(overwriter) = first.overwriter {
        let recent = Vec::from_iter(begun().filter(|entry| entry.ret > overwriter.call).filter_map(relaxed));
        let excerpt = Excerpt::since(&recent, overwriter.call);
        // A write that is under way when the excerpt begins loses its return, and may end the shortage.
        if unmet_demands(&excerpt.entries, excerpt.start).is_some() {
            return Some(excerpt);
        }
    }
    Some(Excerpt::new(begun().filter_map(relaxed).collect(), start))
}

#[derive(Clone, Copy)]
struct Demand<'e> {
    /// The operation that leaves another value; `None` for the start of the history.
    overwriter: Option<&'e Entry>,
    observer: &'e Entry,
}

/// The writes of one value, and its demands.
#[derive(Default)]
struct Account<'e> {
    /// The latest return of the writes that were called.
    latest_return: Option<u32>,
    /// The demands that were met, each with the return of its write. They do not overlap.
    met: Vec<(Demand<'e>, u32)>,
    /// Of the refusals of the value that have returned, the one that was called last.
    refusal: Option<&'e Entry>,
}

#[derive(Default)]
struct Sweep<'e> {
    accounts: BTreeMap<Name, Account<'e>>,
    /// The writes that were called and have met no demand: value, return and call.
    unused: BTreeSet<(Name, u32, u32)>,
    /// Of the operations that have returned, the one that was called last, and the last one that leaves another value
    /// than that.
    latest: [Option<&'e Entry>; 2],
}

/// Demands for one value that its writes cannot all meet, the latest first.
fn unmet_demands(entries: &[Entry], start: Start) -> Option<Vec<Demand<'_>>> {
    let mut returns = Vec::from_iter((0u32..).zip(entries).map(|(index, entry)| (entry.ret, index)));
    returns.retain(|&(ret, _)| ret != OPEN);
    returns.sort_stable();
    let (mut sweep, mut overwriters) = (Sweep::default(), Vec::with_capacity(entries.len()));
    for (ret, index) in returns {
        while let Some(called) = entries.get(overwriters.len()).filter(|entry| entry.call < ret) {
            overwriters.push(sweep.on_call(called));
        }
        let (observer, overwriter) = (&entries[index as usize], overwriters[index as usize]);
        if let Some(value) = expected(observer) {
            let may_be_initial = start == Start::Unknown || start == Start::Holds(value);
            let is_written = sweep.accounts.get(&value).is_some_and(|account| account.latest_return.is_some());
            if !may_be_initial && !is_written {
                return Some(vec![Demand { overwriter: None, observer }]);
            }
            if (overwriter.is_some() || !may_be_initial)
                && let Err(unmet) = sweep.meet(Demand { overwriter, observer })
            {
                return Some(unmet);
            }
        }
        sweep.on_return(observer);
    }
    None
}

impl<'e> Sweep<'e> {
    /// Returns the operation at which the demand of this one begins.
    fn on_call(&mut self, entry: &'e Entry) -> Option<&'e Entry> {
        if let Some(value) = written(entry) {
            let account = self.accounts.entry(value).or_default();
            account.latest_return = account.latest_return.max(Some(entry.ret));
            self.unused.insert((value, entry.ret, entry.call));
        }
        let value = expected(entry)?;
        let other = self.latest.into_iter().flatten().find(|other| left_by(other) != value);
        let refusal = self.accounts.get(&value).and_then(|account| account.refusal);
        other.into_iter().chain(refusal).max_by_key(|other| other.call)
    }

    fn on_return(&mut self, entry: &'e Entry) {
        let is_later = |other: Option<&Entry>| other.is_none_or(|other| other.call < entry.call);
        if entry.action == Action::Refused {
            let account = self.accounts.entry(entry.a).or_default();
            if is_later(account.refusal) {
                account.refusal = Some(entry);
            }
            return;
        }
        let [first, second] = self.latest;
        let is_same_value = first.is_some_and(|first| left_by(first) == left_by(entry));
        if is_later(first) {
            self.latest = [Some(entry), if is_same_value { second } else { first }];
        } else if !is_same_value && is_later(second) {
            self.latest[1] = Some(entry);
        }
    }

    /// The error has this demand, and the earlier ones that compete with it.
    fn meet(&mut self, demand: Demand<'e>) -> Result<(), Vec<Demand<'e>>> {
        let value = demand.observer.a;
        let account = self.accounts.entry(value).or_default();
        if account.latest_return.is_none_or(|ret| ret < demand.begin()) {
            return Err(vec![demand]);
        }
        if account.met.last().is_some_and(|(earlier, _)| earlier.observer.ret > demand.begin()) {
            return Ok(());
        }
        if let Some(&write) = self.unused.range((value, demand.begin(), 0)..=(value, OPEN, OPEN)).next() {
            self.unused.remove(&write);
            account.met.push((demand, write.1));
            return Ok(());
        }
        let (mut first, mut begin) = (account.met.len(), demand.begin());
        for (place, &(earlier, write_return)) in account.met.iter().enumerate().rev() {
            if write_return > begin {
                (first, begin) = (place, earlier.begin());
            }
        }
        Err([demand].into_iter().chain(account.met[first..].iter().rev().map(|&(earlier, _)| earlier)).collect())
    }
}

impl Demand<'_> {
    fn begin(&self) -> u32 {
        self.overwriter.map_or(0, |entry| entry.call)
    }
}

/// The value of the register after a read, a write or a compare-and-set that succeeded.
fn left_by(entry: &Entry) -> Name {
    written(entry).unwrap_or(entry.a)
}
