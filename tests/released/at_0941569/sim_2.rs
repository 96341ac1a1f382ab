//! `kraftbed::sim` as released. Generated; never edit it.

use crate::*;

fn sim_world_world_World_with_seats<'p>(a: &'p scenario::plan::Plan, b: sim::recorder::Trace, c: sim::foreign::assignment::ForeignNodes<'p>) -> sim::world::world::World<'p> { sim::world::world::World::with_seats(a, b, c) }
fn sim_world_world_World_finish(a: sim::world::world::World<'_>) -> sim::Finished { sim::world::world::World::finish(a) }
fn sim_world_world_World_begin<'s>(a: &'s mut sim::world::world::World<'_>) { sim::world::world::World::begin(a) }
fn sim_world_world_World_largest_node<'s>(a: &'s sim::world::world::World<'_>) -> usize { sim::world::world::World::largest_node(a) }
fn sim_world_world_World_holdings<'s>(a: &'s sim::world::world::World<'_>) -> sim::world::size::WorldSize { sim::world::world::World::holdings(a) }
fn sim_world_world_World_new<'p>(a: &'p scenario::plan::Plan, b: sim::recorder::Trace) -> sim::world::world::World<'p> { sim::world::world::World::new(a, b) }
fn sim_world_world_World_with_foreign_nodes<'p>(a: &'p scenario::plan::Plan, b: sim::recorder::Trace, c: sim::foreign::assignment::ForeignNodes<'p>) -> sim::world::world::World<'p> { sim::world::world::World::with_foreign_nodes(a, b, c) }
fn sim_world_world_World_with_full_plan<'p>(a: &'p scenario::FullPlan, b: sim::recorder::Trace) -> sim::world::world::World<'p> { sim::world::world::World::with_full_plan(a, b) }
fn sim_world_world_World_next<'s, 'p>(a: &'s sim::world::world::World<'p>) -> Option<(sim::world::Happening, Option<sim::HostId>)> { sim::world::world::World::next(a) }
fn sim_world_world_World_step<'s, 'p>(a: &'s mut sim::world::world::World<'p>, b: Option<time::Instant>) -> bool { sim::world::world::World::step(a, b) }
fn sim_world_world_World_leader_changes<'s, 'p>(a: &'s sim::world::world::World<'p>) -> u64 { sim::world::world::World::leader_changes(a) }
fn sim_world_world_World_leader<'s, 'p>(a: &'s sim::world::world::World<'p>) -> Option<sim::HostId> { sim::world::world::World::leader(a) }
fn sim_world_world_World_trace<'s, 'p>(a: &'s sim::world::world::World<'p>) -> &'s [trace::Event] { sim::world::world::World::trace(a) }
fn sim_world_world_World_traits<'p>(it: sim::world::world::World<'p>) -> impl Debug { it }
