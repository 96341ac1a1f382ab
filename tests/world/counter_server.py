"""A mock of a whole server with a workload. Its clients add to a counter at node 0, over the simulated network.

Each argument turns a mistake on, except `notes_faults`, which writes the reports of faults to a file.
"""

import json
import sys
from base64 import b64decode, b64encode
from collections import defaultdict
from pathlib import Path
from typing import Any

Json = dict[str, Any]
GROWS = "the counter grows"
HELLO: Json = {
    **{"type": "hello_ok", "protocol": 1, "name": "counter", "version": "1", "wire": "opaque", "files": "opaque"},
    **{"disk": "blocking", "operations": [], "reads": "linearizable", "view": [], "faults": ["kill", "pause", "cut"]},
    "features": ["key_values", "log", "workload", "assertions", "rare_pauses", "backlogs", "fault_reports"],
    "workload": {"operations": {"add": 1, "idle": 1}, "set_up": True, "check": True},
    "assertions": {"always": [GROWS, "nothing checks this"], "sometimes": ["a count is even", "pigs fly"]},
}


def send(dest: int, numbers: list[int]) -> Json:
    return {"type": "send", "dest": dest, "bytes": b64encode(json.dumps(numbers).encode()).decode()}


class World:
    def __init__(self) -> None:
        self.values: dict[str, str] = {}
        self.count = 0
        self.pauses: set[int] = set()
        # These three are the clients' memory.
        self.highest, self.highest_by = 0, 0
        self.at_invocation: dict[int, tuple[int, int]] = {}
        self.set_ups = 0

    def outputs(self, message: Json) -> list[Json]:
        if "faults" in message and "notes_faults" in sys.argv:
            faults = [f"{fault['kind']}:{fault['node']}" for fault in message["faults"]]
            with Path("faults.txt").open("a") as file:
                print(message["true_now"] // 500 * 500, *faults, file=file)
        return self.of_node(message) if message["node"] < 3 else self.of_client(message)

    def of_node(self, message: Json) -> list[Json]:
        kind, node = message["type"], message["node"]
        if kind == "start":
            self.count *= not (node == 0 and "forgets" in sys.argv)
            (self.pauses.add if message["settings"].get("rare_pauses") else self.pauses.discard)(node)
            return [{"type": "ready"}]
        if kind == "end_pauses":
            self.pauses.discard(node)
        if kind == "resumed":
            return [{"type": "happened", "name": "a node is told of its backlog", "count": 1}]
        if kind == "message":
            self.count += 1
            paused = [{"type": "paused", "ms": 5000, "text": "add (counter.py:7)"}] * (node in self.pauses)
            self.pauses.discard(node)
            return [*paused, send(message["src"], [*json.loads(b64decode(message["bytes"])), self.count])]
        if "msg_id" not in message:
            return []
        found = self.values.get(message["key"])
        if kind == "put" or (kind == "cas" and found == message["from"]):
            self.values[message["key"]] = message["value"]
        return [{"type": f"{kind}_ok", "in_reply_to": message["msg_id"], "value": found}]

    def of_client(self, message: Json) -> list[Json]:
        kind, done = message["type"], {"type": "invoke_ok", "in_reply_to": message.get("msg_id")}
        if kind == "message":
            return self.counted(*json.loads(b64decode(message["bytes"])))
        if "msg_id" not in message:
            return []
        self.set_ups += kind == "set_up"
        if (kind, self.set_ups) == ("set_up", 1) or f"{kind}_fails" in sys.argv:
            return [{**done, "type": "error", "code": 11, "text": "not yet"}]
        assert self.set_ups == 2
        if "crashes" in sys.argv:
            return [{"type": "crashed", "text": "index out of range"}]
        if message.get("operation") != "add":
            return [done]
        self.at_invocation[message["msg_id"]] = (self.highest, self.highest_by)
        return [send(0, [message["msg_id"]])]

    def counted(self, call: int, count: int) -> list[Json]:
        earlier, earlier_by = self.at_invocation[call]
        self.highest, self.highest_by = max((self.highest, self.highest_by), (count, call))
        named = [earlier_by, 1_000_000 if "names_no_operation" in sys.argv else call]
        broken = {"type": "broken", "name": GROWS, "details": f"{count} follows {earlier}", "operations": named}
        outputs = [{"type": "held", "name": GROWS, "count": 1} if count > earlier else broken]
        outputs += [{"type": "happened", "name": "a count is even", "count": 1}] * (count % 2 == 0)
        return [*outputs, {"type": "invoke_ok", "in_reply_to": call, "text": f"gives <{count}>"}]


WORLDS: dict[int, World] = defaultdict(World)


def answer(message: Json) -> Json:
    if message["type"] == "end":
        WORLDS.pop(message["world"], None)
        return {}
    return HELLO if message["type"] == "hello" else {"outputs": WORLDS[message["world"]].outputs(message)}


for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
