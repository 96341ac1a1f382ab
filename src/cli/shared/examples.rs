//! The end of each `--help`: examples to paste, and exit codes where a command has its own.

pub const RUN: &str = "\
Examples:
  kraftbed run standard --seed 7           one run; its files go to sim-results/standard/7
  kraftbed run my.json --seed 7 --trace    a scenario of yours, every event printed
  kraftbed run standard --seed 7 --until 14.2s

Exit codes: 0 passed, or an injected bug was caught as its scenario says; 1 safety violated; 3 undecided; 4 the scenario
is left out, or nothing was checked; 5 no progress; 6 the digest is not the expected one.";

pub const SWEEP: &str = "\
Examples:
  kraftbed sweep --seeds 1000              a thousand runs over all scenarios
  kraftbed sweep elections --seeds 200     only the scenarios of one folder
  kraftbed sweep standard --time-limit 10m --complete
  kraftbed sweep leader_killed --seeds 100 --set settings.fetch_timeout=2s,1s      compare two values
  kraftbed sweep --partition slice:1/4 --out shard-1      a quarter of the runs; `merge` joins the quarters

KRAFTBED_SEEDS, KRAFTBED_SEED, KRAFTBED_JOBS, KRAFTBED_TIME_LIMIT and KRAFTBED_CHECK_DETERMINISM give the defaults of
these flags. KRAFTBED_SHARD, from 0, and KRAFTBED_SHARDS tell `--partition auto` its share.

Exit codes: 0 all passed; 1 safety violated; 3 undecided; 4 nothing was run, or a run checked nothing; 5 no progress;
6 a seed gave two different runs; 7 some event never occurred, a step was in vain in all runs, a kept file lacks its
runs, an injected bug was never caught, or, with --complete, the time was too short.";

pub const SHRINK: &str = "\
Examples:
  kraftbed shrink standard --seed 2 --plant restarts_as_leader    the file goes to the folder of the run's result
  kraftbed shrink vote_answered_before_sync --seed 11 -o small.json

Exit codes: 0 a smaller scenario was written; 4 the run does not fail.";

pub const WHY: &str = "\
Examples:
  kraftbed why standard --seed 2 --plant restarts_as_leader    the answer goes to the folder of the run's result, too

The search runs a few hundred branches of the failed run. Each equals that run up to an event, and draws other random
numbers from there on. The event that it names is a draw, such as the choice of a fault, and need not be the bug itself.

Exit codes: 0 an answer was written; 4 the run does not fail.";

pub const DIFF: &str = "\
Compare a failure with the passing branch that `why` names, or one seed before and after a change of the code. The exit code
is 0 whether or not the runs differ.";

pub const KEEP: &str = "\
Examples:
  kraftbed keep standard --seed 2 --plant restarts_as_leader    writes a file into the folder kept
  kraftbed sweep kept

A seed replays only with the same code, so keep a failure before you fix it. The file has the runs after which a miss is
rarer than 1 in 1,000, even if a change of the code halves its rate of failure.

Exit codes: 0 a test was written; 3 the failure is too rare, and the file promises nothing; 4 the run does not fail.";

pub(crate) const COMPARE: &str = "\
Examples:
  kraftbed sweep standard --seeds 100 --out before
  kraftbed sweep standard --seeds 100 --out after       with another setting, core, release or patch
  kraftbed compare before after                         a table, and a page with the distributions
  kraftbed compare before after --max-regression 10%    for CI
  kraftbed compare kafka.json quorum.json               two results of bench

Scenarios are paired by name, unless each sweep has only one. A difference counts if it exceeds chance anywhere in the
distribution, also in its tail. Equal code shows a difference in at most 5 of 100 comparisons.

Exit codes: 0 the sweeps were compared; with --max-regression, 3 the runs are too few, and 7 there is a regression.";

pub const EXPORT: &str = "\
Formats, and the tools that open them:
  perfetto   ui.perfetto.dev
  shiviz     ShiViz, which is slow with large files and so gets the last 2,000 events
  jepsen     Knossos, or `kraftbed check`; add --model producer to check the order of a producer's appends
  porcupine  Porcupine, with the reader in sim-results/examples/porcupine/read.go

Examples:
  kraftbed export sim-results/standard/7 --output-format perfetto    for ui.perfetto.dev
  kraftbed export sim-results/standard/7 --output-format jepsen -o history.edn";

pub const HUNT: &str = "\
Examples:
  kraftbed hunt                            every injected bug; takes minutes
  kraftbed hunt restarts_as_leader --standard-seeds 0

Exit codes: 0 all as expected; 7 a bug was not caught, or a harmless variant failed.";

pub(crate) const FINDINGS: &str = "\
Exit codes: 0 all is as listed; 1 a version shows a finding that its list lacks; 3 a run is undecided; 4 no findings are
known; 7 a listed finding is gone.";

pub const REPORT: &str = "\
Examples:
  kraftbed report sim-results/standard/7   the page of a run
  kraftbed report history.edn              the page of a recorded history";

pub const LIST: &str = "\
Examples:
  kraftbed list scenarios
  kraftbed list cores                      the values of --core, and the programs that each needs
  kraftbed list findings --core kafka-server:4.1.2
                                           the known defects of that release; `kraftbed core findings` reproduces them
  kraftbed list faults --output-format json";

pub const SERVE: &str = "\
Examples:
  kraftbed serve node1.properties
  kraftbed serve node1.properties --override log.dirs=/tmp/n1";

pub const STORAGE: &str = "\
Examples:
  kraftbed storage random-uuid
  kraftbed storage format -t CLUSTER-ID -c node1.properties
  kraftbed storage format -t CLUSTER-ID -c controller1.properties --standalone
  kraftbed storage info -c node1.properties

Unlike kafka-storage.sh, this command has no version-mapping and no feature-dependencies. For a listener without a host,
--standalone takes the name of the machine, not localhost.";

pub(crate) const ALLOW_VOTE: &str = "\
Steps:
  - Keep the intact voters running, so that one of them is elected.
  - In a dynamic quorum, start the node once and stop it. Then add --replica-directory-id with the id of the lost disk,
    which `storage info` shows on an intact voter. Once there is a leader, replace the other lost disks with
    `quorum remove-controller` and `quorum add-controller`.
  - If another node still does not vote, run this command there, too.
  - Stop no other node, and replace no other disk, before `quorum describe --replication` shows no lag for this one.
  - A node that was given up, or an observer, may have committed records that the new leader lacks. It keeps them, and
    stops or refuses that leader. Run this command there, too: it sets that node's log aside.

The epoch jumps to about 180 million. The node cannot know which epochs were used, so it derives one from the clock.";

pub const QUORUM: &str = "\
Examples:
  kraftbed quorum start                    three nodes on this machine, until Ctrl-C
  kraftbed quorum --bootstrap-server localhost:9092 describe --status
  kraftbed quorum --bootstrap-server localhost:9092 --command-config controller2.properties add-controller
  kraftbed quorum --bootstrap-server localhost:9092 remove-controller --controller-id 2

Unlike kafka-metadata-quorum.sh, this command repeats a change that has timed out, for default.api.timeout.ms. For a
listener without a host, add-controller takes the name of the machine, not localhost. A wrong argument gives exit code
2, not 1, unless a link gives the program the name of Kafka's script.";

pub(crate) const FEATURES: &str = "\
Example:
  kraftbed features --bootstrap-server localhost:9092 upgrade --feature kraft.version=1

Unlike kafka-features.sh, this command has only describe and upgrade, and only for kraft.version.";

pub const DUMP_LOG: &str = "\
Example:
  kraftbed dump-log --files n1/__cluster_metadata-0/00000000000000000000.log --print-data-log

Unlike kafka-dump-log.sh, this command does not decode Kafka's metadata, producer snapshots or transaction indexes. It
exits with 0 even for a damaged snapshot. Invalid bytes at the end of an active segment are reserved zeros.";

pub const VERIFIABLE_PRODUCER: &str = "\
Example:
  kraftbed verifiable-producer --bootstrap-server localhost:9092 --topic __cluster_metadata --max-messages 1000";

pub const TORTURE: &str = "\
Faults:
  kill_leader         kills the leader, and starts it again once another node leads
  stop_leader         pauses the leader (SIGSTOP) until another node leads
  kill_follower       kills a follower, and starts it again
  wipe                kills a node, removes its directory, and starts it at once
  damage              kills a node, and flips a bit in a record that the node synced a second before
  damage_all          kills all nodes, and flips a bit in another committed record on each
  rolling_restart     stops each node in turn, and starts it again
  kill_all            kills all nodes at once, and starts them again
  cut_connections     cuts the clients' connections in the middle of a frame
  strangers           connects clients that send garbage, or more than a node accepts

Faults of a dynamic quorum, after which all nodes are voters again:
  remove_leader       removes the leader from the voters
  replace_disk        gives a node an empty disk, and replaces its old voter by the new one
  shrink_and_grow     removes all voters but one, and wipes some of them
  kill_during_change  kills the leader while it removes a voter, and again while it adds that voter
  move_node           restarts a voter at another address
  move_all            stops all voters, and starts them at other addresses

Examples:
  kraftbed torture --rounds 20 --seed 1    random faults; about half of them are kill_leader
  kraftbed torture --fault wipe --rounds 100
  kraftbed torture --clean --rounds 50     with snapshots that replace old records
  kraftbed torture --dynamic --nodes 5     with voters that are removed, replaced and added

Exit codes: 0 passed; 1 safety violated; 5 no progress; 7 too slow, or too much memory.";

pub const BENCH: &str = "\
Examples:
  kraftbed bench                                   the speed of a quorum here, beside the machine's limits
  kraftbed bench --rate 10000,100000,1000000       the latency at these records a second
  kraftbed bench --rate auto --threshold 'p99<5ms' the highest rate with that latency
  kraftbed bench --rate 10000 --bootstrap-server kafka:9092 --topic test

Exit codes: 0 passed; 1 not linearizable; 3 too noisy to compare; 7 a threshold is missed, or a figure is worse.";
