//! The clients of a plan: the settings of each one's session, and its share of its group's work.

use crate::client::{Audit, ClientWork, Config, Delivery};
use crate::digest::Digest;
use crate::history::ClientId;
use crate::ids::Endpoint;
use crate::prng::Prng;
use crate::record::Compression;
use crate::scenario::drawn::{Plan, Work};

/// All clients, in the order of their numbers. `draw` gives a random index below a count, from the stream of that name.
pub(crate) fn planned(
    plan: &Plan,
    nodes: &[Endpoint],
    draw: impl Fn(&str, usize) -> usize,
) -> Vec<(Config, ClientWork)> {
    let mut clients = Vec::new();
    for work in &plan.workload {
        for index in 0..work.clients {
            let config = Config { acks: work.acks, ..session_config(plan, clients.len(), nodes, &draw) };
            clients.push((config, client_work(plan, work, index, clients.len())));
        }
    }
    clients
}

/// The random numbers of a client.
pub(crate) fn prng(plan: &Plan, client: usize) -> Prng {
    Prng::new(plan.seed, Digest::of(format!("client {client}").as_bytes()))
}

fn session_config(plan: &Plan, client: usize, nodes: &[Endpoint], draw: impl Fn(&str, usize) -> usize) -> Config {
    let mut bootstrap = nodes.to_vec();
    bootstrap.rotate_left(client % nodes.len());
    let mut config = Config::new(bootstrap, &format!("client-{client}"), "__cluster_metadata");
    config.request_timeout = plan.settings.request_timeout;
    config.delivery = Delivery::AtMostOnce;
    config.plants = plan.plants;
    // Users of another core may read at every node that answers.
    config.reads_anywhere = !plan.cores.is_empty();
    // One client in sixteen compresses its batches. With more, decompression would take most of the time, because the
    // checks read every record many times. The neutral draw is no compression.
    let drawn = draw(&format!("compression {client}"), 64);
    // kraftbed's leader stores a batch as it comes, and Kafka's core fails on a record that is larger than its compressed batch.
    let is_mixed = (1..nodes.len()).contains(&plan.cores.len());
    config.compression = Compression::ALL.get(drawn).copied().filter(|_| !is_mixed).unwrap_or_default();
    config
}

/// One client's share of its group's work.
fn client_work(plan: &Plan, work: &Work, index: u32, client: usize) -> ClientWork {
    let share =
        |total: u64| total / u64::from(work.clients) + u64::from(u64::from(index) < total % u64::from(work.clients));
    let paced = work.rate.map(|(count, per)| per * work.clients / u32::try_from(count.max(1)).unwrap_or(u32::MAX));
    let operations = work.operations.and_then(|operations| u32::try_from(operations.max(1)).ok());
    let spread = operations.map(|operations| plan.duration * work.clients / operations);
    ClientWork {
        client: ClientId(client as u32),
        kind: work.kind,
        operations: work.operations.map(share),
        pace: paced.or(spread),
        value_bytes: work.value_bytes,
        reads: work.reads,
        audit: if plan.datagram { Audit::Skip } else { Audit::ReadAll },
    }
}
