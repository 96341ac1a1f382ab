//! The dependencies that no key causes: the order of each client's transactions, and real time.
//!
//! Only a committed transaction precedes others. One with an unknown ending may commit at any later time.

use crate::history::transactions::graph::{Dependency, Graph};
use crate::history::transactions::history::{Ending, History};

/// Adds both orders among the transactions that took effect.
pub(super) fn infer(history: &History, took_effect: &[bool], graph: &mut Graph) {
    let transactions = &history.transactions;
    let mut members = Vec::from_iter((0..transactions.len()).filter(|&member| took_effect[member]));
    members.sort_by_key(|&member| transactions[member].invoked);
    connect(history, &members, Dependency::RealTime, graph);
    members.sort_by_key(|&member| transactions[member].client);
    for of_client in members.chunk_by(|&one, &other| transactions[one].client == transactions[other].client) {
        connect(history, of_client, Dependency::Process, graph);
    }
}

/// Lets each member precede those that began after it returned. The members are sorted by invocation.
fn connect(history: &History, members: &[usize], dependency: Dependency, graph: &mut Graph) {
    let from_here_on = Vec::from_iter(members.iter().map(|&member| graph.junction_to(member)));
    for pair in from_here_on.windows(2) {
        graph.chain(pair[0], pair[1]);
    }
    for &member in members {
        let transaction = history.transactions[member];
        let first_later = members.partition_point(|&other| history.transactions[other].invoked <= transaction.returned);
        if let Some(&later) = from_here_on.get(first_later).filter(|_| transaction.ending == Ending::Committed) {
            graph.enter_from(dependency, member, later);
        }
    }
}
