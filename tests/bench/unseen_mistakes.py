#!/usr/bin/env python3
"""Puts each mistake of a set into its core, and says whether the default sweep of that core catches it.

A set is a TOML file like unseen_mistakes.toml. A catch counts only if the same run passes without the mistake.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import tomllib

ROOT = Path(__file__).resolve().parents[2]
WORK = ROOT / "target/unseen_mistakes"
KAFKA = "kafka:4.3.1"
ETCD_VERSION = "3.7.0"
RUNS = {"kraftbed": 1000, "etcd": 500, "kafka": 300}
SWITCH = """
pub(crate) fn mistake(name: &str) -> bool {
    static CHOSEN: std::sync::OnceLock<String> = std::sync::OnceLock::new();
    CHOSEN.get_or_init(|| std::env::var("KRAFTBED_MISTAKE").unwrap_or_default()) == name
}
"""


@dataclass(frozen=True)
class Mistake:
    """A text of a file, and the text that replaces it. For Kafka, the file is the name of a class."""

    core: str
    name: str
    harm: str
    file: str
    right: str
    wrong: str

    def put_into(self, file: Path) -> None:
        source = file.read_text(encoding="utf-8")
        if (count := source.count(self.right)) != 1:
            raise RuntimeError(f"{self.name}: {file} has `{self.right}` {count} times, expected once")
        file.write_text(source.replace(self.right, self.wrong), encoding="utf-8")


@dataclass(frozen=True)
class Core:
    """A program with the options and the switch that choose a core."""

    program: Path
    options: tuple[str, ...] = ()
    switch: str = ""

    def call(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        # The folder has no scenarios, so the program uses its own.
        command = [str(self.program), *arguments, *self.options]
        environment = {**os.environ, "KRAFTBED_MISTAKE": self.switch}
        return subprocess.run(command, cwd=WORK, env=environment, capture_output=True, text=True, check=False)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("set", nargs="?", type=Path, default=Path(__file__).with_suffix(".toml"))
    parser.add_argument("--program", type=Path, default=ROOT / "target/release/kraftbed", help="sweeps etcd and Kafka")
    parser.add_argument("--core", action="append", choices=list(RUNS), help="only this core; may be repeated")
    arguments = parser.parse_args()
    if not arguments.program.is_file():
        parser.error(f"{arguments.program} is no program; `cargo build --release` makes it")
    program = arguments.program.resolve()
    mistakes = [Mistake(**entry) for entry in tomllib.loads(arguments.set.read_text(encoding="utf-8"))["mistake"]]
    WORK.mkdir(parents=True, exist_ok=True)
    for core in arguments.core or RUNS:
        own = [mistake for mistake in mistakes if mistake.core == core]
        sound = Core(build_node(own)) if core == "kraftbed" else Core(program, ("--core", released(core)))
        caught = sum(is_caught(mistake, with_mistake(mistake, sound), sound) for mistake in own)
        print(f"{RUNS[core]} runs catch {caught} of {len(own)} mistakes in {core}", flush=True)
    return 0


def released(core: str) -> str:
    return KAFKA if core == "kafka" else f"etcd:{ETCD_VERSION}"


def build_node(mistakes: list[Mistake]) -> Path:
    """Builds a copy of kraftbed with all mistakes. Each is behind `crate::mistake(NAME)`."""
    copy = WORK / "kraftbed"
    for folder in ("src", "scenarios", "tests"):
        shutil.rmtree(copy / folder, ignore_errors=True)
        shutil.copytree(ROOT / folder, copy / folder)
    for file in ("Cargo.toml", "Cargo.lock", "README.md"):
        shutil.copy(ROOT / file, copy)
    with (copy / "src/lib.rs").open("a", encoding="utf-8") as library:
        library.write(SWITCH)
    for mistake in mistakes:
        mistake.put_into(copy / mistake.file)
    subprocess.run(["cargo", "build", "--quiet", "--target-dir", "target"], cwd=copy, check=True)
    return copy / "target/debug/kraftbed"


def with_mistake(mistake: Mistake, sound: Core) -> Core:
    if mistake.core == "kraftbed":
        return Core(sound.program, switch=mistake.name)
    folder = WORK / mistake.core / mistake.name
    shutil.rmtree(folder, ignore_errors=True)
    if mistake.core == "kafka":
        fetched = Core(sound.program).call("core", "source", KAFKA, mistake.file, str(folder))
        if fetched.returncode != 0:
            raise RuntimeError(fetched.stderr)
        mistake.put_into(folder / f"{mistake.file}.java")
        return Core(sound.program, (*sound.options, "--core-patch", str(folder)))
    download = ["go", "mod", "download", "-json", f"go.etcd.io/raft/v3@v{ETCD_VERSION}"]
    module = Path(json.loads(subprocess.check_output(download, cwd=WORK))["Dir"])
    # Go keeps its modules read-only, which `copytree` would copy.
    for file in [*module.rglob("*.go"), module / "go.mod", module / "go.sum"]:
        target = folder / file.relative_to(module)
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(file, target)
    mistake.put_into(folder / mistake.file)
    return Core(sound.program, ("--core", f"etcd:{folder}"))


def is_caught(mistake: Mistake, changed: Core, sound: Core) -> bool:
    sweep = ["sweep", "--seeds", str(RUNS[mistake.core]), "--seed-base", "1", "--max-fail", "1"]
    done = changed.call(*sweep, "--check-determinism", "0", "--output", "json")
    result = json.loads(done.stdout or "{}")
    if "failures" not in result:
        raise RuntimeError(f"{mistake.name}: the sweep did not run: {done.stderr}{done.stdout}")
    if not result["failures"]:
        print(f"survived     {mistake.name}: {mistake.harm}", flush=True)
        return False
    failure = result["failures"][0]
    is_cause = sound.call("run", failure["scenario"], "--seed", str(failure["seed"])).returncode == 0
    seen = f"{failure['signature']} in {failure['scenario']}, seed {failure['seed']}, within {result['runs']} runs"
    print(f"{'caught      ' if is_cause else 'fails anyway'} {mistake.name}: {seen}", flush=True)
    return is_cause


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (RuntimeError, subprocess.CalledProcessError) as error:
        print(error, file=sys.stderr)
        sys.exit(2)
