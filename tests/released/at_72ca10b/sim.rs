//! `kraftbed::sim` as released. Generated; never edit it.

use crate::*;

async fn sim_foreign_assignment_ForeignNodes_next_answer<'s>(a: &'s mut sim::foreign::assignment::ForeignNodes<'_>) -> Option<(sim::foreign::assignment::Question, Result<(sim::foreign::messages::Answer, u32), sim::foreign::core::CoreError>)> { sim::foreign::assignment::ForeignNodes::next_answer(a).await }
fn sim_world_clients_Clients_operator_number<'s>(a: &'s sim::world::clients::Clients) -> usize { sim::world::clients::Clients::operator_number(a) }
