//! Which process of a core plays a run.
//!
//! A process of Java takes seconds to start and is slow for its first fifty runs, so a sweep has as few as it can: one
//! for each thread. A run that is repeated gets another process than the first time, so that a core whose answers
//! differ between processes is found. That is the process of another thread, if there is one.
#![expect(clippy::disallowed_types, reason = "threads share processes")]

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::thread::LocalKey;

use crate::adapters::Process;
use crate::adapters::build::built_in;
use crate::adapters::processes::debug;
use crate::adapters::processes::hub::{Hub, SharedProcess, WorldSlot};
use crate::adapters::processes::limits::Limits;
use crate::sim::adapter_protocol::CoreError;
use crate::sim::adapter_protocol::core::split_settings;

/// The process that a run gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    /// Any, for a question about the core itself.
    Any,
    /// That of the thread, for its runs.
    Own,
    /// Not that of the thread, for runs that are repeated.
    Other,
    /// A new one, for one run alone.
    Alone,
}

type Started = MutexGuard<'static, Vec<(String, Weak<SharedProcess>)>>;

/// The processes of all threads, by core. Each ends with the thread that has started it, unless that thread
/// [lends](lend) it, or [`KEPT`] has it.
static STARTED: Mutex<Vec<(String, Weak<SharedProcess>)>> = Mutex::new(Vec::new());

/// The processes that stay for later sweeps; `None` in a command that makes one sweep. They count as shared: if one ends,
/// an earlier sweep may be to blame, so the run is repeated alone.
static KEPT: Mutex<Option<Vec<Arc<SharedProcess>>>> = Mutex::new(None);

thread_local! {
    /// The processes that this thread has started.
    static STARTED_HERE: RefCell<Vec<Arc<SharedProcess>>> = const { RefCell::new(Vec::new()) };
    /// The hubs of this thread for its runs, by core.
    static OWN: RefCell<BTreeMap<String, Rc<Hub>>> = const { RefCell::new(BTreeMap::new()) };
    /// Those for repeated runs.
    static OTHER: RefCell<BTreeMap<String, Rc<Hub>>> = const { RefCell::new(BTreeMap::new()) };
}

/// A place in a process of this core, which is started if none fits.
pub fn take(core: &str, choice: Choice) -> Result<(Rc<Hub>, WorldSlot), CoreError> {
    let own = OWN.with_borrow(|hubs| hubs.get(core).cloned());
    let hub = match choice {
        Choice::Any => match own {
            Some(hub) => hub,
            None => Hub::new(find(core, |_| true)?.0),
        },
        Choice::Own => match own {
            Some(hub) => hub,
            None => {
                let (process, _others_wait) = find(core, |process| !process.is_owned())?;
                keep(&OWN, core, Hub::of_owner(process))
            }
        },
        Choice::Other => match OTHER.with_borrow(|hubs| hubs.get(core).cloned()) {
            Some(hub) => hub,
            None => {
                // A process that plays one run at a time is left alone: its standard error is kept with that run.
                let is_own =
                    |process: &Arc<SharedProcess>| own.as_ref().is_some_and(|own| Arc::ptr_eq(own.process(), process));
                let process = find(core, |process| process.is_shared() && !is_own(process))?.0;
                process.share();
                keep(&OTHER, core, Hub::new(process))
            }
        },
        Choice::Alone => Hub::new(start(core)?),
    };
    let slot = WorldSlot::of(&hub);
    Ok((hub, slot))
}

/// A process that outlives the thread which has started it, until this is dropped. Other threads find it.
#[derive(Debug)]
pub struct Lent(#[expect(dead_code, reason = "it is only kept")] Arc<SharedProcess>);

/// Gives away the processes that this thread has started, and the kept ones, so that they can outlive it.
pub fn lend() -> Vec<Lent> {
    [&OWN, &OTHER].into_iter().for_each(|of_thread| of_thread.with_borrow_mut(BTreeMap::clear));
    STARTED_HERE.take().into_iter().chain(kept().take().into_iter().flatten()).map(Lent).collect()
}

/// Ends the processes of all other cores. The remaining processes, and all later ones, outlive their threads.
pub(crate) fn keep_only(cores: &[&str]) {
    let _all = lend();
    let started = STARTED.lock().unwrap_or_else(PoisonError::into_inner);
    let wanted = started.iter().filter(|(name, _)| cores.iter().any(|core| split_settings(core).0 == name));
    let wanted = Vec::from_iter(wanted.filter_map(|(_, process)| process.upgrade()));
    wanted.iter().for_each(|process| process.share());
    *kept() = Some(wanted);
}

/// No other run begins in the processes of these hubs.
pub fn retire(hubs: &[Rc<Hub>]) {
    hubs.iter().for_each(|hub| hub.process().retire());
    for of_thread in [&OWN, &OTHER] {
        of_thread.with_borrow_mut(|hubs| hubs.retain(|_, hub| !hub.process().is_retired()));
    }
    STARTED_HERE.with_borrow_mut(|processes| processes.retain(|process| !process.is_retired()));
    kept().iter_mut().for_each(|processes| processes.retain(|process| !process.is_retired()));
}

/// No other run begins in any present process of this core.
pub(in crate::adapters) fn retire_all(core: &str) {
    let started = STARTED.lock().unwrap_or_else(PoisonError::into_inner);
    let processes = started.iter().filter(|(name, _)| name == core).filter_map(|(_, process)| process.upgrade());
    let hubs = Vec::from_iter(processes.map(Hub::new));
    drop(started);
    retire(&hubs);
}

/// The first process that fits, or else a new one. Until the guard is dropped, no other thread finds one.
fn find(core: &str, fits: impl Fn(&Arc<SharedProcess>) -> bool) -> Result<(Arc<SharedProcess>, Started), CoreError> {
    let mut started = STARTED.lock().unwrap_or_else(PoisonError::into_inner);
    started.retain(|(_, process)| process.upgrade().is_some_and(|process| !process.is_retired()));
    let mut of_core = started.iter().filter(|(name, _)| name == core).filter_map(|(_, process)| process.upgrade());
    if let Some(process) = of_core.find(fits) {
        return Ok((process, started));
    }
    let process = start(core)?;
    started.push((core.to_owned(), Arc::downgrade(&process)));
    STARTED_HERE.with_borrow_mut(|processes| processes.push(Arc::clone(&process)));
    if let Some(kept) = kept().as_mut() {
        process.share();
        kept.push(Arc::clone(&process));
    }
    Ok((process, started))
}

fn kept() -> MutexGuard<'static, Option<Vec<Arc<SharedProcess>>>> {
    KEPT.lock().unwrap_or_else(PoisonError::into_inner)
}

fn start(core: &str) -> Result<Arc<SharedProcess>, CoreError> {
    let command = built_in::command(core, &|_| ())?;
    debug::start(core, &command)
        .unwrap_or_else(|| Process::start(&command, Limits::current().answer_timeout))
        .map(SharedProcess::new)
}

fn keep(hubs: &'static LocalKey<RefCell<BTreeMap<String, Rc<Hub>>>>, core: &str, hub: Rc<Hub>) -> Rc<Hub> {
    hubs.with_borrow_mut(|hubs| hubs.insert(core.to_owned(), Rc::clone(&hub)));
    hub
}
