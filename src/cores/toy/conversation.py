"""The part of an adapter that is not about Raft: it speaks kraftbed's protocol (`kraftbed help protocol`).

A core derives its node from `Conversation`, and calls `serve`. This file needs no change.
"""

import base64
import json
import os
import re
import signal
import sys
import traceback
from collections.abc import Callable
from pathlib import Path
from types import FrameType
from typing import Any

Json = dict[str, Any]

STEP_SECONDS_MAX = 5  # Of CPU time.
SAMPLES_PER_SECOND = 10
EXIT_SPINS = 76


class Conversation:
    """Collects the outputs of one node. A subclass has a method `on_TYPE` for each type of message that it takes."""

    def __init__(self, start: Json) -> None:
        self.is_logging = bool(start["settings"].get("log"))
        self.now: int = start["now"]
        self.next: int | None = None  # The time of the next tick.
        self.outputs: list[Json] = []
        self.unsynced: list[str] = []
        self.shown: Json = {}

    def view(self) -> Json:
        """The facts that `hello_ok` lists in `view`."""
        return {}

    def step(self, message: Json) -> Json:
        self.now = message["now"]
        getattr(self, "on_" + message["type"])(message)
        self.flush()
        outputs, self.outputs = self.outputs, []
        return {"outputs": outputs} if self.next is None else {"next": self.next, "outputs": outputs}

    def output(self, type: str, **fields: object) -> None:
        self.outputs.append({"type": type, **fields})

    def note(self, text: str) -> None:
        """Adds a line to the core's own log, if the run keeps that."""
        if self.is_logging:
            self.output("log", level="INFO", text=text)

    def write(self, file: str, at: int, data: bytes) -> None:
        """Writes, and leaves the sync to `flush`. A core that decides when to sync uses `output` for both."""
        self.output("write", file=file, at=at, bytes=base64.b64encode(data).decode())
        if file not in self.unsynced:
            self.unsynced.append(file)

    def flush(self) -> None:
        """Syncs the written files, and brings the view up to date."""
        for file in self.unsynced:
            self.output("sync", file=file)
        view = self.view()
        if view != self.shown:
            self.output("view", **view)
        self.unsynced, self.shown = [], view

    def say(self, type: str, **fields: object) -> None:
        """An output for a client or a peer. It waits until the earlier writes are durable."""
        self.flush()
        self.output(type, **fields)

    def post(self, dest: int, data: bytes, label: "Json | None" = None) -> None:
        """Sends a message. A core with the feature `labels` gives each one a label."""
        encoded = base64.b64encode(data).decode()
        if label:
            self.say("label", **label)
            self.output("send", dest=dest, bytes=encoded)
        else:
            self.say("send", dest=dest, bytes=encoded)


class Adapter:
    """Holds the nodes of all worlds, and passes each message to its node."""

    def __init__(self, hello: Json, new_node: Callable[[Json], Conversation]) -> None:
        self.hello, self.new_node = hello, new_node
        self.nodes: dict[tuple[int | None, int | None], Conversation] = {}

    def answer(self, message: Json) -> Json:
        kind, place = message["type"], (message.get("world"), message.get("node"))
        if kind == "hello":
            return self.hello
        if kind == "kill":
            self.nodes.pop(place, None)
            return {}
        if kind == "end":
            self.nodes = {other: node for other, node in self.nodes.items() if other[0] != place[0]}
            return {}
        try:
            if kind == "start":
                self.nodes[place] = self.new_node(message)
            if not hasattr(self.nodes.get(place), "on_" + kind):
                return {"type": "error", "code": 10, "text": f"no running node has a method on_{kind}"}
            return self.nodes[place].step(message)
        except Exception as error:
            traceback.print_exc()
            # What the node wrote and sent before the exception has happened.
            outputs = self.nodes[place].outputs if place in self.nodes else []
            return {"outputs": [*outputs, {"type": "crashed", "text": describe(error)}]}


class Watchdog:
    """Ends the process if one message takes too much CPU time, and names the place of the loop."""

    def __init__(self, answer: Callable[[Json], Json]) -> None:
        self.unwatched = answer
        self.samples: list[list[tuple[FrameType, int]]] = []

    def answer(self, message: Json) -> Json:
        self.samples = []
        return self.unwatched(message)

    def sample(self, _signal: int, innermost: "FrameType | None") -> None:
        self.samples.append(list(traceback.walk_stack(innermost))[::-1])
        if len(self.samples) < STEP_SECONDS_MAX * SAMPLES_PER_SECOND:
            return
        # The loop is in the innermost call that has lasted through the later half of the samples.
        earlier = {frame for frame, _ in self.samples[len(self.samples) // 2]}
        frames = [it for it in self.samples[-1] if it[0] in earlier]
        print("Traceback (most recent call last):", file=sys.stderr)
        traceback.print_list(traceback.StackSummary.extract(iter(frames)))
        print(f"one step has used {STEP_SECONDS_MAX}s of CPU time at {place_of(frames)}", file=sys.stderr, flush=True)
        os._exit(EXIT_SPINS)


def describe(error: Exception) -> str:
    """Names an exception and its last place in the core, without the folders and addresses that would break replay."""
    text = re.sub(r" at 0x[0-9a-fA-F]+", "", f"{type(error).__name__}: {error}").removesuffix(": ")
    return f"{text} at {place_of(list(traceback.walk_tb(error.__traceback__)))}"


def place_of(frames: list[tuple[FrameType, int]]) -> str:
    """The last of these frames that belongs to the core."""
    skipped = {__name__, *getattr(sys, "stdlib_module_names", [])}  # Python has that list from 3.10 on.
    own = [it for it in frames if it[0].f_globals.get("__name__", "").partition(".")[0] not in skipped]
    frame, line = (own or frames)[-1]
    return f"{frame.f_code.co_name}({Path(frame.f_code.co_filename).name}:{line})"


def serve(hello: Json, new_node: Callable[[Json], Conversation]) -> None:
    """Answers until standard input ends. `new_node` gets the message `start`, and so does its node's `on_start`."""
    watchdog = Watchdog(Adapter(hello, new_node).answer)
    signal.signal(signal.SIGVTALRM, watchdog.sample)
    signal.setitimer(signal.ITIMER_VIRTUAL, 1 / SAMPLES_PER_SECOND, 1 / SAMPLES_PER_SECOND)
    try:
        for line in sys.stdin:
            answers = [watchdog.answer(message) for message in json.loads(line)]
            print(json.dumps(answers, separators=(",", ":")), flush=True)
    finally:
        # Python removes the handler when it exits, and then the signal would kill it.
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
