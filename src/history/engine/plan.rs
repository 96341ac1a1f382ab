//! The events of a part, in the order in which a search passes them.

use crate::history::engine::search::Op;
use crate::history::objects::OPEN;

/// Prepared before the search: the events in order, and a slot for every operation while it is under way.
pub(super) struct Plan {
    /// Operation · 2, plus 1 for its return. Operations that never return have no events.
    pub events: Vec<u32>,
    /// Slot by operation.
    pub slots: Vec<u16>,
    /// Slots in all: the most operations that are under way at once.
    pub width: usize,
    /// Operations that never return, by class and call.
    pub optional: Vec<u32>,
    /// Where those of each class begin and end.
    pub classes: Vec<(u32, u32)>,
    /// By operation; empty without ties.
    pub predecessors: Vec<u32>,
}

impl Plan {
    /// The plan without ties.
    pub fn new(ops: &[Op]) -> Plan {
        let mut returns: Vec<(u32, u32)> =
            (0..).zip(ops).filter(|(_, op)| op.ret != OPEN).map(|(index, op)| (op.ret, index)).collect();
        returns.sort();
        let mut plan = Plan {
            events: Vec::with_capacity(returns.len() * 2),
            slots: vec![0; ops.len()],
            width: 0,
            optional: Vec::new(),
            classes: Vec::new(),
            predecessors: Vec::new(),
        };
        let mut free: Vec<u16> = Vec::new();
        let mut calls = (0..).zip(ops).filter(|(_, op)| op.ret != OPEN).peekable();
        for (ret, returned) in returns {
            while let Some((index, _)) = calls.next_if(|(_, op)| op.call < ret) {
                let slot = free.pop().unwrap_or_else(|| {
                    plan.width += 1;
                    (plan.width - 1).min(usize::from(u16::MAX)) as u16
                });
                plan.slots[index] = slot;
                plan.events.push((index as u32) << 1);
            }
            free.push(plan.slots[returned as usize]);
            plan.events.push(returned << 1 | 1);
        }
        plan.optional =
            (0..).zip(ops).filter(|(_, op)| op.ret == OPEN && !op.is_read).map(|(index, _)| index).collect();
        plan.optional.sort_by_key(|&index| (ops[index as usize].class, index));
        let mut end = 0;
        for class in plan.optional.chunk_by(|&one, &other| ops[one as usize].class == ops[other as usize].class) {
            plan.classes.push((end, end + class.len() as u32));
            end += class.len() as u32;
        }
        plan
    }
}
