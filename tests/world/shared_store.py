"""A mock of a whole server, for tests of the judge. Its nodes share one store, so it is right without any consensus.

Each argument turns a mistake on.
"""

import json
import sys
from collections import defaultdict
from typing import Any

Json = dict[str, Any]
HELLO: Json = {
    **{"type": "hello_ok", "protocol": 1, "name": "store", "version": "1", "wire": "opaque", "files": "opaque"},
    **{"disk": "blocking", "operations": [], "reads": "linearizable", "view": [], "faults": ["kill"]},
    "features": ["key_values", "local_reads", "watches", "joins", *(["deletes"] if "deletes" in sys.argv else [])],
}


class World:
    def __init__(self) -> None:
        self.writes: list[tuple[str, str | None]] = []
        self.members = {0, 1, 2}
        self.kills: dict[int, int] = defaultdict(int)
        self.watched: dict[int, int] = {}

    def answer(self, message: Json) -> Json:
        node = message["node"]
        if message["type"] == "kill":
            self.kills[node] += 1
            return {}
        if message["type"] == "start":
            return self.start(node, message)
        outputs = [] if message["type"] == "tick" else [{**self.serve(node, message), "in_reply_to": message["msg_id"]}]
        new, self.watched[node] = self.writes[self.watched[node] :], len(self.writes)
        seen = new[-1:] if "watch_skips" in sys.argv else new
        seen = [write for write in seen if write[1] or "watch_skips_deletes" not in sys.argv]
        outputs += [{"type": "watched", "key": key, "value": value} for key, value in seen]
        return {"next": message["now"] + 200, "outputs": outputs}

    def start(self, node: int, message: Json) -> Json:
        if node not in message["voters"]:
            return {}
        assert set(message["voters"]) == (self.members if "joins" in message["settings"] else {0, 1, 2})
        if self.kills[node] == 1 or (node == 1 and self.kills[node] and "start_fails" in sys.argv):
            return {"outputs": [{"type": "start_failed", "text": "the port is in use"}]}
        self.watched[node] = len(self.writes)
        return {"next": message["now"], "outputs": [{"type": "ready"}, {"type": "watching"}]}

    def serve(self, node: int, message: Json) -> Json:
        kind, key = message["type"], message.get("key", "")
        if f"refuses_{kind}" in sys.argv or (kind == "get" and node == 1):
            return {"type": "error", "code": 11, "text": "not the leader"}
        if "member" in message:
            (self.members.add if kind == "add_member" else self.members.remove)(message["member"])
            return {"type": "change_ok"}
        is_stale = "stale_get" in sys.argv and kind == "get" and message["now"] < 1000
        is_stale |= f"stale_get_on_{node}" in sys.argv and kind == "get" and message["now"] < 1000
        is_lost = (kind, key) == ("get_local", "k0") and ("loses" in sys.argv or f"loses_on_{node}" in sys.argv)
        forgets_deletes = any(f"{kind}_forgets_deletes{place}" in sys.argv for place in ("", f"_on_{node}"))
        values = dict(write for write in self.writes if write[1] or not forgets_deletes)
        found = None if is_stale or is_lost else values.get(key)
        if kind == "delete" and found:
            self.writes.append((key, None))
        if kind == "put" or (kind == "cas" and found == message["from"]):
            self.writes.append((key, message["value"]))
        return {"type": kind.removesuffix("_local") + "_ok", "value": found}


WORLDS: dict[int, World] = defaultdict(World)


def answer(message: Json) -> Json:
    if message["type"] == "end":
        WORLDS.pop(message["world"], None)
        return {}
    return HELLO if message["type"] == "hello" else WORLDS[message["world"]].answer(message)


for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
