#!/usr/bin/env python3
"""Fails if a default sweep does not find one of the real, released bugs in the list below.

A bug is in a released version, where sweeps report it as a known finding. Or it is put back into Kafka 4.3.1, whose
sweep must then fail. The seeds are fixed, and the search for a bug ends when it is found.
"""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Released:
    """The known findings of one core, by ticket."""

    core: str
    runs: int
    slice_runs: int
    findings: dict[str, str]


@dataclass(frozen=True)
class PutBack:
    """Texts of one class of Kafka, each with its replacement, and the properties of which one must then be violated."""

    ticket: str
    runs: int
    properties: list[str]
    class_name: str
    edits: dict[str, str]


KAFKA = "kafka:4.3.1"
PUT_BACK_SLICE_RUNS = 200

# The runs are several times the mean distance between two finds, so that other seeds find the bugs too.
RELEASED = [
    Released("kafka:3.9.0", 600, 50, {
        "KAFKA-16164": "returning_voter_deposes_leader",
        "KAFKA-17642": "leader_replaces_vote",
        "KAFKA-18001": "voter_update_cannot_be_sent",
    }),
    Released("kafka:4.1.0", 200, 10, {"KAFKA-19605": "follower_spins_while_its_fetch_waits"}),
    Released(KAFKA, 600, 50, {
        "KAFKA-20661": "unreachable_address_is_recorded",
        "KAFKA-20895": "first_successor_loses_its_pre_vote",
    }),
    Released("etcd:3.7.0", 10000, 250, {
        "etcd-io/etcd#12359": "demoted_leader_blocks_election",
        "etcd-io/raft#105": "lone_voter_reads_before_its_first_commit",
    }),
    Released("hashicorp:1.7.3", 500, 50, {"hashicorp/raft#661": "torn_vote_skips_log_check"}),
    Released("hashicorp:1.8.0", 10000, 250, {
        "hashicorp/raft#695": "heartbeat_races_main_loop",
        "hashicorp/raft#696": "transfer_never_ends",
        "hashicorp/raft#697": "install_keeps_conflicting_log",
    }),
    Released("openraft", 2000, 100, {"databendlabs/openraft#2167": "restored_leader_reuses_log_id"}),
]

PUT_BACK = [
    PutBack("KAFKA-14619", 600, ["snapshots_equal_replay"], "KafkaRaftLog", {
        "snapshotId.offset() != baseOffset": "false",
    }),
    PutBack("KAFKA-18723", 600, ["never_panics", "offset_and_epoch_identify_content"], "KafkaRaftClient", {
        "appendAsFollower(records, quorum.epoch())": "appendAsFollower(records, Integer.MAX_VALUE)",
        "CorruptRecordException | InvalidRecordException e": "ArithmeticException e",
    }),
    PutBack("KAFKA-19354", 600, ["nodes_catch_up", "majority_goes_on"], "KafkaRaftClient", {
        "} else if (shouldSendAddOrRemoveVoterRequest(": """
            } else if (state.remainingFetchTimeMs(currentTimeMs) == 0) {
                return maybeSendFetchToAnyBootstrap(currentTimeMs);
            } else if (shouldSendAddOrRemoveVoterRequest(""",
    }),
]


class Program:
    """Runs kraftbed in an empty folder, so that it uses its own scenarios and leaves no results."""

    def __init__(self, path: str, folder: Path, options: list[str]) -> None:
        self.path = path
        self.folder = folder
        self.options = options

    def call(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.path, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)

    def slices(self, core: str, runs: int, slice_runs: int, *options: str) -> Iterator[Any]:
        """The results of a default sweep, slice by slice: a known finding ends no sweep, and another failure does."""
        sweep = ["sweep", "--core", core, "--seeds", str(runs), "--seed-base", "1", "--check-determinism", "0"]
        count = runs // slice_runs
        for number in range(1, count + 1):
            sys.stdout.flush()
            share = f"slice:{number}/{count}"
            done = self.call(*sweep, "--partition", share, "--output", "json", *options, *self.options)
            result = json.loads(done.stdout or "{}")
            if "failures" not in result:
                raise RuntimeError(f"the sweep of {core} did not run: {done.stderr}{done.stdout}")
            yield result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", default="target/release/kraftbed", help="default: %(default)s")
    parser.add_argument("--only", action="append", metavar="TEXT", help="the tickets with this text; may be repeated")
    parser.add_argument("--jobs", help="the parallel runs of a sweep")
    arguments = parser.parse_args()
    path = shutil.which(arguments.program)
    if path is None:
        parser.error(f"{arguments.program} is no program; `cargo build --release` makes it")

    def is_wanted(ticket: str) -> bool:
        return any(text in ticket for text in arguments.only or [""])

    tickets = [bug.ticket for bug in PUT_BACK] + [ticket for release in RELEASED for ticket in release.findings]
    wanted = [ticket for ticket in tickets if is_wanted(ticket)]
    if not wanted:
        parser.error(f"--only matches none of {', '.join(tickets)}")
    with tempfile.TemporaryDirectory() as folder:
        program = Program(str(Path(path).resolve()), Path(folder), ["--jobs", arguments.jobs] if arguments.jobs else [])
        missed = [bug.ticket for bug in PUT_BACK if bug.ticket in wanted and not fails_sweep(program, bug)]
        for release in RELEASED:
            missed += missed_in(program, release, [ticket for ticket in release.findings if ticket in wanted])
    print(f"FAILED: default sweeps miss {', '.join(missed)}" if missed else f"PASSED: {len(wanted)} bugs were found")
    return 1 if missed else 0


def fails_sweep(program: Program, bug: PutBack) -> bool:
    fetched = program.call("core", "source", KAFKA, bug.class_name, bug.ticket)
    if fetched.returncode != 0:
        raise RuntimeError(fetched.stderr)
    file = program.folder / bug.ticket / f"{bug.class_name}.java"
    source = file.read_text(encoding="utf-8")
    for right, wrong in bug.edits.items():
        if source.count(right) != 1:
            raise RuntimeError(f"{bug.ticket}: {bug.class_name} must have `{right}` once")
        source = source.replace(right, wrong)
    file.write_text(source, encoding="utf-8")
    runs = 0
    for result in program.slices(KAFKA, bug.runs, PUT_BACK_SLICE_RUNS, "--core-patch", bug.ticket, "--max-fail", "1"):
        runs += result["runs"]
        for failure in result["failures"]:
            seen = f"{failure['signature']} in {failure['scenario']}, seed {failure['seed']}"
            if failure["property"] in bug.properties:
                print(f"found  {bug.ticket}, put back into {KAFKA}, within {runs} runs: {seen}")
                return True
            print(f"       a failure that is not {bug.ticket}: {seen}")
    print(f"MISSED {bug.ticket}, put back into {KAFKA}, in {runs} runs")
    return False


def missed_in(program: Program, release: Released, tickets: list[str]) -> list[str]:
    missed, runs = list(tickets), 0
    results = program.slices(release.core, release.runs, release.slice_runs)
    while missed and (result := next(results, None)):
        runs += result["runs"]
        known = {finding["name"]: finding["runs"] for finding in result.get("known", [])}
        for ticket in [ticket for ticket in missed if release.findings[ticket] in known]:
            name = release.findings[ticket]
            print(f"found  {ticket} in {release.core}, in {known[name]} of {runs} runs: {name}")
            missed.remove(ticket)
    for ticket in missed:
        print(f"MISSED {ticket} in {release.core}, in {runs} runs: {release.findings[ticket]}")
    return missed


if __name__ == "__main__":
    try:
        sys.exit(main())
    except RuntimeError as error:
        print(error, file=sys.stderr)
        sys.exit(2)
