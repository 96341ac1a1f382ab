//! Compares verdicts, orders and conflicts with those of trying all orders, on small random histories and models.

use crate::history::engine::{Budget, Exhausted};
use crate::history::objects::mix;
use crate::history::own_model::conflict::reduce;
use crate::history::own_model::decide::decide;
use crate::history::own_model::nodes::OpenUse;
use crate::history::own_model::plan::Plan;
use crate::history::own_model::search::{Found, Goal, Search};
use crate::history::own_model::{Call, Class, Placed, State, Stop, Transitions};

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: u32) -> u32 {
        self.0 = mix(self.0, 1);
        (self.0 % u64::from(bound)) as u32
    }
}

/// A random table of next states, by class and state. The first two classes are read-only.
struct Table(Vec<Vec<Vec<State>>>);

impl Table {
    fn random(dice: &mut Dice) -> Table {
        let mut cell = |class, state| {
            let count = [0, 1, 1, 1, 2][dice.below(5) as usize];
            Vec::from_iter((0..count).map(|_| if class < 2 { state } else { dice.below(4) }))
        };
        Table((0..6).map(|class| (0..4).map(|state| cell(class, state)).collect()).collect())
    }

    fn after(&self, state: State, call: &Call) -> &[State] {
        &self.0[call.class as usize][state as usize]
    }
}

impl Transitions for Table {
    fn initial(&self) -> State {
        0
    }

    fn step(&mut self, state: State, class: Class, after: &mut Vec<State>) -> Result<(), Stop> {
        after.extend(&self.0[class as usize][state as usize]);
        Ok(())
    }

    fn bytes(&self) -> u64 {
        0
    }
}

fn random_calls(dice: &mut Dice) -> Vec<Call> {
    let mut calls: Vec<Call> = Vec::new();
    for index in 0..u64::from(1 + dice.below(8)) {
        let class = dice.below(6);
        let returned = (dice.below(4) > 0).then(|| (index + u64::from(dice.below(4))) * 100 + 1 + index);
        let returns_earlier =
            |&earlier: &usize| calls[earlier].returned.is_some_and(|at| returned.is_none_or(|it| at < it));
        let predecessor = calls.len().checked_sub(1).filter(returns_earlier).filter(|_| dice.below(6) == 0);
        calls.push(Call { invoked: index * 100, returned, class, is_read_only: class < 2, predecessor });
    }
    calls
}

/// Whether `call` may come next. It must follow the needed calls that precede it, and precede no call of the order.
fn may_follow(calls: &[Call], needed: &[usize], order: &[usize], call: usize) -> bool {
    let precedes = |earlier: usize, later: usize| calls[earlier].returned.is_some_and(|at| at < calls[later].invoked);
    let is_due = |&other: &usize| precedes(other, call) || calls[call].predecessor == Some(other);
    let is_early_enough = order.iter().all(|&other| other != call && !precedes(call, other));
    is_early_enough && needed.iter().filter(|other| is_due(other)).all(|other| order.contains(other))
}

/// Whether an order begins with `order` and has all `needed` calls. Calls that are not `released` keep their successors
/// back.
fn has_order(
    table: &Table,
    calls: &[Call],
    needed: &[usize],
    released: &[usize],
    order: &[usize],
    state: State,
) -> bool {
    let waits = |call: usize| calls[call].predecessor.is_some_and(|it| !released.contains(&it) && !order.contains(&it));
    let can_continue = |call: usize| {
        let longer = [order, &[call]].concat();
        table.after(state, &calls[call]).iter().any(|&next| has_order(table, calls, needed, released, &longer, next))
    };
    needed.iter().all(|call| order.contains(call))
        || (0..calls.len()).any(|call| may_follow(calls, needed, order, call) && !waits(call) && can_continue(call))
}

fn by_return(calls: &[Call]) -> Vec<usize> {
    let mut returned = Vec::from_iter((0..calls.len()).filter(|&call| calls[call].returned.is_some()));
    returned.sort_by_key(|&call| calls[call].returned);
    returned
}

fn assert_explains(table: &Table, calls: &[Call], needed: &[usize], order: &[Placed]) {
    let (mut state, mut before) = (0, Vec::new());
    for placed in order {
        assert!(may_follow(calls, &by_return(calls), &before, placed.call), "{calls:?} {order:?}");
        assert!(table.after(state, &calls[placed.call]).contains(&placed.state_after), "{calls:?} {order:?}");
        before.push(placed.call);
        state = placed.state_after;
    }
    assert!(needed.iter().all(|call| before.contains(call)), "{calls:?} {order:?}");
}

#[test]
fn verdicts_orders_and_conflicts_are_those_of_trying_all_orders() {
    let mut violations = 0;
    for seed in 0..CASES {
        let mut dice = Dice(seed);
        let (mut table, calls) = (Table::random(&mut dice), random_calls(&mut dice));
        let returned = by_return(&calls);
        let stuck = (0..returned.len()).find(|&rank| !has_order(&table, &calls, &returned[..=rank], &[], &[], 0));
        let decision = decide(&calls, &mut table, &Budget::BOUNDLESS).expect("no limit");
        assert_eq!(decision.accused, stuck.map(|rank| returned[rank]), "seed {seed}");
        assert_explains(&table, &calls, &returned[..stuck.unwrap_or(returned.len())], &decision.order);

        let (Some(accused), Some(rank)) = (decision.accused, stuck) else { continue };
        violations += 1;
        let conflict = reduce(&calls, accused, decision.steps, &mut table, &Budget::BOUNDLESS).expect("no limit");
        let is_possible = |needed: &[usize]| {
            let released = Vec::from_iter(returned[..rank].iter().copied().filter(|call| !needed.contains(call)));
            has_order(&table, &calls, needed, &released, &[], 0)
        };
        assert!(conflict.untested.is_empty() && !is_possible(&conflict.needed), "seed {seed}");
        for spared in &conflict.needed[..conflict.needed.len() - 1] {
            let others = Vec::from_iter(conflict.needed.iter().copied().filter(|call| call != spared));
            assert!(is_possible(&others), "seed {seed}: the conflict does not need call {spared}");
        }
    }
    assert!((CASES / 10..CASES * 9 / 10).contains(&violations), "{violations} violations");
}

#[test]
fn repeated_open_operations_pass_every_return_that_single_ones_pass() {
    for seed in 0..CASES {
        let mut dice = Dice(seed);
        let (mut table, calls) = (Table::random(&mut dice), random_calls(&mut dice));
        let plan = Plan::new(&calls);
        let goal = Goal { plan: &plan, returns: plan.returns(), is_optional: &[] };
        let [once, repeated] = [OpenUse::Once, OpenUse::Repeated].map(|open_use| {
            let mut search = Search::new(goal, open_use);
            let found = search.run(&mut table, &Budget::BOUNDLESS).expect("no limit");
            (search.passed(), found == Some(Found::Order))
        });
        assert!(once <= repeated, "seed {seed}");
    }
}

/// A register of five values. A class is a value, plus 5 for a read, plus 10 times a number that tells equal operations
/// apart.
struct Register;

impl Transitions for Register {
    fn initial(&self) -> State {
        0
    }

    fn step(&mut self, state: State, class: Class, after: &mut Vec<State>) -> Result<(), Stop> {
        after.extend(Some(class % 5).filter(|&value| class % 10 < 5 || value == state));
        Ok(())
    }

    fn bytes(&self) -> u64 {
        0
    }
}

/// A write of each round times out. A read needs one in every second round, so the choices multiply. The last read
/// finds the initial value, which nothing writes.
fn lost_data(rounds: u32) -> Vec<Call> {
    let of_round = |round: u32| [(2 + round % 3, false), (1, true), (5 + [1, 2 + round % 3][round as usize % 2], true)];
    let operations = (0..rounds).flat_map(of_round).chain([(5, true)]);
    let call = |(index, (kind, returns)): (u32, (u32, bool))| {
        let invoked = u64::from(index) * 2;
        let (returned, class) = (returns.then_some(invoked + 1), index * 10 + kind);
        Call { invoked, returned, class, is_read_only: kind >= 5, predecessor: None }
    };
    (0..).zip(operations).map(call).collect()
}

#[test]
fn a_loss_beside_a_hundred_open_writes_is_proved_by_two_operations() {
    let calls = lost_data(100);
    let budget = Budget { steps_max: 2_000_000, ..Budget::BOUNDLESS };
    let decision = decide(&calls, &mut Register, &budget).expect("a verdict");
    assert_eq!(decision.accused, Some(300));
    let conflict = reduce(&calls, 300, decision.steps, &mut Register, &budget).expect("a conflict");
    assert_eq!((conflict.needed, conflict.untested), (vec![299, 300], Vec::new()));
}

#[test]
fn each_limit_ends_the_search() {
    let budgets = [
        (Budget { steps_max: 100, ..Budget::BOUNDLESS }, Exhausted::Steps),
        (Budget { bytes_max: 1_000, ..Budget::BOUNDLESS }, Exhausted::Memory),
        (Budget { is_over: &|| true, ..Budget::BOUNDLESS }, Exhausted::Time),
    ];
    for (budget, why) in budgets {
        assert_eq!(decide(&lost_data(100), &mut Register, &budget).err(), Some(Stop::Exhausted(why)));
    }
}

const CASES: u64 = 20_000;
