"""A mock of a whole server, for tests of the judge. Its nodes share one store, so it is right without any consensus.

Each argument turns a feature or a mistake on.
"""

import json
import sys
from collections import defaultdict
from typing import Any

Json = dict[str, Any]
FEATURES = ["deletes", "set_up", "leaders", "directories", "disk_errors", "detects_lost_tails"]
FILE = "MDEyMzQ1Njc4OQ=="
HELLO: Json = {
    **{"type": "hello_ok", "protocol": 1, "name": "store", "version": "1", "wire": "opaque", "files": "opaque"},
    **{"disk": "blocking", "operations": [], "reads": "linearizable", "view": []},
    "faults": ["kill", "kill_in_recovery", "disk_full"],
    "features": ["key_values", "local_reads", "watches", "joins", *(it for it in FEATURES if it in sys.argv)],
}


class World:
    def __init__(self) -> None:
        self.writes: list[tuple[str, str | None]] = []
        self.members = {0, 1, 2}
        self.kills: dict[int, int] = defaultdict(int)
        self.watched: dict[int, int] = {}
        self.starting: dict[int, Json] = {}
        self.set_ups = 0
        self.with_disk_error: set[int] = set()
        self.damaged: set[int] = set()

    def answer(self, message: Json) -> Json:
        node = message["node"]
        if message["type"] == "kill":
            self.kills[node] += 1
            self.with_disk_error.discard(node)
            return {}
        if message["type"] == "start":
            if "starts_slowly" in sys.argv and self.kills[node]:
                self.starting[node] = message
                return {"next": message["now"] + 1}
            return self.start(node, message)
        if node in self.starting:
            started = self.start(node, {**self.starting.pop(node), "now": message["now"]})
            repair = {"type": "write", "file": "log", "at": 0, "bytes": FILE}
            return {**started, "outputs": [repair, *started["outputs"]]}
        outputs = [{**self.serve(node, message), "in_reply_to": message["msg_id"]}] if "msg_id" in message else []
        if message["type"] == "disk_full":
            self.with_disk_error.add(node)
            outputs.append({"type": "write_failed", "file": "log", "error": "no_space"})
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
        outputs: list[Json] = [{"type": "ready"}, {"type": "watching"}]
        if "leaders" in sys.argv and node == 2:
            outputs.append({"type": "leads", "leads": True})
        if message.get("tree") == []:
            outputs += [{"type": "write", "file": "log", "at": 0, "bytes": FILE}, {"type": "sync", "file": "log"}]
            outputs.append({"type": "sync_names"})
        elif "tree" in message and message["tree"][0]["parts"] != [{"at": 0, "bytes": FILE}]:
            self.damaged.add(node)
        if "refuses_damage" in sys.argv and node in self.damaged:
            return {"outputs": [{"type": "start_failed", "text": "the log is damaged"}]}
        if ("crashes_at_damage" in sys.argv and node in self.damaged) or (
            "crashes_at_restart" in sys.argv and node == 0 and self.kills[node]
        ):
            return {"outputs": [{"type": "crashed", "text": "cannot read the log"}]}
        self.watched[node] = len(self.writes)
        return {"next": message["now"], "outputs": outputs}

    def serve(self, node: int, message: Json) -> Json:
        kind, key = message["type"], message.get("key", "")
        if f"refuses_{kind}" in sys.argv or (kind == "get" and node == 1):
            return {"type": "error", "code": 11, "text": "not the leader"}
        if "stops_after_error" in sys.argv and node in self.with_disk_error:
            return {"type": "error", "code": 11, "text": "the store is disabled"}
        if kind == "set_up":
            self.set_ups += 1
            assert self.set_ups <= 2
            return {"type": "set_up_ok"} if self.set_ups == 2 else {"type": "error", "code": 0, "text": "no leader"}
        assert self.set_ups == (2 if "set_up" in sys.argv else 0)
        if "member" in message:
            (self.members.add if kind == "add_member" else self.members.remove)(message["member"])
            return {"type": "change_ok"}
        is_stale = "stale_get" in sys.argv and kind == "get" and message["now"] < 1000
        is_stale |= f"stale_get_on_{node}" in sys.argv and kind == "get" and message["now"] < 1000
        is_stale |= "stale_after_error" in sys.argv and kind == "get" and node in self.with_disk_error
        is_stale |= "ignores_damage" in sys.argv and kind == "get_local" and node in self.damaged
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
