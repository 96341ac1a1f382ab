//! `kraftbed::sim` as released. Generated; never edit it.

use crate::*;

fn sim_foreign_core_Core_open(a: sim::foreign::Pipe) -> Result<sim::foreign::core::Core, sim::foreign::core::CoreError> { sim::foreign::core::Core::open(a) }
fn sim_world_clients_Clients_traits(it: sim::world::clients::Clients) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn sim_world_world_World_next<'s>(a: &'s sim::world::world::World<'_>) -> Option<(sim::world::Happening, Option<sim::HostId>)> { sim::world::world::World::next(a) }
