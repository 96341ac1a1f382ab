//! The tables that `--help` prints and `-h` leaves out: the properties of a node, and the format of known findings.

use crate::cli::shared::examples;

/// The end of `serve --help`.
pub(crate) fn serve() -> String {
    [PROPERTIES, PROVIDERS, examples::SERVE].join("\n\n")
}

/// The end of `core findings --help`.
pub(crate) fn findings() -> String {
    [FINDINGS, CIRCUMSTANCES, examples::FINDINGS].join("\n\n")
}

const PROPERTIES: &str = "\
Properties, with their defaults. A node warns of unknown keys.
  node.id, log.dirs
      Both are needed.
  metadata.log.dir [the first of log.dirs]
      The only directory that the node uses.
  controller.quorum.voters [the node alone]
      The voters of a static quorum: 1@host:9092,2@host:9092. Other nodes are observers.
  controller.quorum.bootstrap.servers
      The nodes to ask for the leader: host1:9093,host2:9093. One name may stand for several nodes.
  controller.quorum.auto.join.enable [false]
      An observer makes itself a voter, in place of its former disk. Turn it off before you remove the voter.
  process.roles
      A node that is only a broker never votes.
  listeners, advertised.listeners [PLAINTEXT://localhost:9092]
      PLAINTEXT://:9092 is every interface. To change them, see `kraftbed help operations#move-a-voter`.
  controller.listener.names, listener.security.protocol.map
      As in Kafka, but every listener must be PLAINTEXT.
  cluster.id [that of the directory]
      Any text, a different one for each quorum. Without it, an empty node can join the wrong quorum.
  controller.quorum.election.timeout.ms [1000]
      Must be longer than two syncs, or no leader is elected.
  controller.quorum.fetch.timeout.ms [2000]
      Must be longer than four syncs, or followers give up every new leader.
  controller.quorum.election.backoff.max.ms [1000]
      The longest wait of a successor before it campaigns.
  controller.quorum.request.timeout.ms [2000]
  controller.quorum.retry.backoff.ms [20]
  controller.quorum.fetch.max.bytes [1 MiB], fetch.max.bytes [50 MiB]
      The records in one response to a replica, and to a consumer.
  internal.metadata.max.batch.size.in.bytes [8 MiB], socket.request.max.bytes [100 MiB]
      The largest batch, and the largest request.
  queued.max.request.bytes [64 MiB]
      The memory for all waiting requests, and as much again for unsent responses; -1 for no limit. At the limit,
      producers and consumers wait.
  log.message.timestamp.before.max.ms [no limit], log.message.timestamp.after.max.ms [1 hour]
      How far the timestamp of a record may be from the leader's clock.
  metadata.log.segment.bytes [1 GiB]
  kraftbed.log.cleanup [keep]
      With delete, the node removes old records.
  metadata.max.retention.bytes [100 MiB], metadata.max.retention.ms [7 days]
      Only with delete: the size of log and snapshots together, and the age of records; -1 for no limit.
  metadata.log.max.record.bytes.between.snapshots [20 MiB]
  metadata.log.max.snapshot.interval.ms [1 hour]
      With 0, the node takes snapshots only by size.
  controller.quorum.fetch.snapshot.max.bytes [1 MiB]
      The size of one piece of a snapshot that is fetched.
  max.connections [1000], connections.max.idle.ms [600000]
  verbose [false]
      With true, the node prints each committed record; after a start, those after the newest snapshot.
  kraftbed.machine [log]
      The state machine, the same on all nodes: log (a digest), monotonic (reports gaps in increasing numbers) or kv
      (numbers by key). After a change it replays the log, or begins empty if that was cleaned.
  kraftbed.producers.max [100000]
      The idempotent producers that the node remembers.
  kraftbed.recovery.point.bytes [1 MiB]
      The bytes that are synced between two writes of the recovery point.
  kraftbed.snapshot.min.bytes [0]
      For tests: the node pads each snapshot to this size.
  kraftbed.topic [__cluster_metadata], kraftbed.topic.id [AAAAAAAAAAAAAAAAAAAAAQ]
      The only topic. Kafka's Raft test server has __raft_performance_test and AAAAAAAAAAAAAAAAAAAAAg.
  kraftbed.protect.kafka.log [true]
      The node refuses Produce requests if its log has Kafka's metadata, or a voter is one of Kafka's controllers. With
      false it accepts them, and Kafka can never start on that log again.

Older names: broker.id, log.dir, quorum.voters, quorum.bootstrap.voters with quorum.bootstrap.servers,
quorum.election.timeout.ms, quorum.election.backoff.max.ms or quorum.election.jitter.max.ms, quorum.fetch.timeout.ms,
quorum.fetch.max.bytes, quorum.request.timeout.ms and quorum.retry.backoff.ms.

These are only checked: inter.broker.listener.name, security.inter.broker.protocol and control.plane.listener.name.

These have no effect: metadata.log.segment.ms, metadata.max.idle.interval.ms, controller.quorum.append.linger.ms,
log.retention.* and log.cleanup.policy.";

const PROVIDERS: &str = "\
With Kafka's config providers, values can have variables:
  config.providers=env
  config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
  config.providers.env.param.allowlist.pattern=KAFKA_.*
  log.dirs=${env:KAFKA_DATA}/kraft

  class                    variable                value                       optional param
  EnvVarConfigProvider     ${env:NAME}             an environment variable     allowlist.pattern
  FileConfigProvider       ${file:PATH:KEY}        a property of another file  allowed.paths
  DirectoryConfigProvider  ${directory:PATH:FILE}  the content of a file       allowed.paths

allowlist.pattern is a regular expression for the whole name, without look-around or backreferences. Only keys that
have an effect are replaced, so passwords are never read. A variable without a value is an error. One without a
provider stays text, but is an error in the name of a directory. Errors show the variable, not its value.";

const FINDINGS: &str = "\
A list of known findings is a JSON object:
  about          A text.
  findings       The list.
  core, cores    Where this command looks for them: one core, or several versions.
  include        A core, such as kafka:4.3.1. Its shipped findings are added, and then hold for any core.
  releases, unhandled
                 Optional, and only for `kraftbed list findings`: the examined releases, and the findings that runs do
                 not recognise.

A finding:
  name, about    A word for it, and the core's bug in a sentence.
  versions       Optional, also in a violation. {\"since\": \"4.0\", \"before\": \"4.2\"} holds for 4.0.x and 4.1.x;
                 either end may be left out, or be a patch release such as 4.1.2. A list of such ranges describes a
                 fix with backports. A -SNAPSHOT of either end is within the range. A core that names no version gets
                 only the entries without versions.
  ticket         In the core's tracker; null where a search found none.
  violations     How it shows. Each has property, kind, and optional facts that must be equal, all as in verdict.json;
                 a fact that is null must be absent. With circumstances, it matches only if all these words are true.
                 With scenario, it matches only in the scenario of that name. Optional if the workaround reports.
  cure           The workaround: a flag of the adapter that avoids the bug; null if there is none. If it reports
                 when it acts, it is on from the start of each run, and no violation counts as this finding.
  cure_effect    Optional, and shown in the output. repairs: the workaround changes the core, so that the harm does not
                 occur; in an upgrade, a repair that reports is on only in the version with the bug. excuses: the harm
                 occurs, and the checks accept it.
  power_loss     Optional. posix if the finding shows only under that model of a power loss. A run with ordered that
                 fails like it is then a new failure.
  shown_by       A scenario, and in seeds the number of runs after which the finding counts as gone if none showed it.
  variants       Optional: a list of further entries like shown_by, for other ways to the same cause. A sweep prints
                 GONE only if it has tried all of them.
  counts_window  Optional. true if the cause of the finding is in many runs in which it does no harm.
  threatens      Optional. The property beside which a sweep's page shows a finding without violations.
  needs_application
                 Optional. true if only the JUnit test of an application shows it. This command leaves it out.
  same_cause_as  Optional: the name of the finding of which this one is a further symptom.
  assessment     Optional, and only for `kraftbed list findings`: the harm, the advice, and the affected releases.";

const CIRCUMSTANCES: &str = "\
Circumstances of the accused node (for idle_ticks, its role and voters count at the last of these ticks):
  unattached, follower, prospective, candidate, leader, resigned
                              it last reported this role since its start
  voter, observer             it is one, by its own voters
  restarted                   it has been down before
  upgraded                    it has the core of the upgrade
  restarted_after_kill        its process was killed or crashed, and its power has not failed since: it can have read
                              unsynced writes
  power_lost                  its power has failed at least once
  new_disk                    its disk has been replaced
  log_truncated               since its start, it has shortened its log or installed a snapshot
  power_lost_after_truncation
                              its last process had done so, and ended in a power loss
  log_ends_at_own_snapshot    its log ends with the last snapshot that it has taken since its start
  log_not_grown               its log has not grown beyond the end that it had at its start
  epoch_has_had_leader        a leader has been elected in its epoch or a later one

Circumstances of the quorum:
  one_voter, more_than_three_voters
                              the last leader had this many voters
  voters_differ               two running nodes have different voters
  removed_voter_needed        a running node is no voter by its own log, and a voter with another log end still counts
                              it
  new_voter_needed            a follower is no voter by its own log, and a voter with a longer log counts it
  upgrade_begun               some node has the core of the upgrade
  power_lost_after_kill       the power of some node failed after its process had been killed
  node_moved                  some node has restarted at another address
  wrong_address_advertised    some node has advertised another address than its own
  bootstrap_name              the only bootstrap server is one name for all nodes
  long_fetch_wait             fetch_max_wait is more than two fifths of fetch_timeout
  candidate_misses_voter      three times or more, a node became a candidate without a pre-vote, and did not count a
                              node that was a voter by its own log
  leader_challenged           some node became a candidate without a pre-vote while another one led an earlier epoch
  leader_resigned             the last leader has resigned
  pre_vote_refused            since the last leader was elected, a pre-vote was refused (wire kafka)
  dead_key_asked              since then, a Vote request has named a disk that its receiver no longer has
  votes_split                 since then, at least three epochs had several candidates
  candidates_gave_up_unheard  since then, at least three candidacies timed out before a Vote request was sent (wire
                              kafka)";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::node::settings::keys::KEYS;

    #[test]
    fn the_help_of_serve_lists_every_property() {
        let words = Vec::from_iter(PROPERTIES.split([' ', '\n', ',']).map(|word| word.trim_end_matches('.')));
        assert_eq!(Vec::from_iter(KEYS.iter().filter(|key| !words.contains(key))), [&""; 0]);
    }
}
