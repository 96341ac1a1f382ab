"""A core that only writes a file in a directory, and crashes at each error of its disk. An argument names a mistake."""

import json
import sys
from typing import Any

Json = dict[str, Any]
FEATURES = ["log", "background_syncs", "directories", "disk_errors", "resets"]
HELLO: Json = {"type": "hello_ok", "protocol": 1, "name": "writer", "version": "1", "wire": "opaque", "files": "opaque"}
HELLO |= {"disk": "blocking", "operations": [], "view": ["epoch"], "features": FEATURES}
HELLO |= {"faults": ["kill", "power", "failed_sync", "disk_full"]}
CRASH: Json = {"type": "crashed", "text": "gives up"}
NO_SPACE: Json = {"type": "write_failed", "file": "wal/0", "error": "no_space"}
FORMAT: list[Json] = [
    {"type": "make_directory", "file": "new"},
    {"type": "write", "file": "new/0", "at": 0, "bytes": "YQ=="},
    {"type": "truncate", "file": "new/0", "length": 1 << 40},
    {"type": "sync", "file": "new/0"},
    {"type": "sync", "file": "new"},
    {"type": "link", "file": "new/0", "to": "new/unsynced"},
    {"type": "rename", "file": "new", "to": "wal"},
    {"type": "sync", "file": "."},
]


def outputs(message: Json) -> list[Json]:
    match message["type"]:
        case "start" if message["tree"] and "crashes_again" in sys.argv:
            return [CRASH]
        case "start" if "many_files" in sys.argv:
            files = [{"type": "write", "file": str(number), "at": 0, "bytes": ""} for number in range(50_001)]
            return [{"type": "view", "epoch": 0}, *files]
        case "start":
            found = {"type": "log", "text": "found " + json.dumps(message["tree"], sort_keys=True)}
            return [{"type": "view", "epoch": 0}, *([found] if message["tree"] else FORMAT)]
        case "tick" if "invents_error" in sys.argv:
            return [NO_SPACE, CRASH]
        case "tick" if "spins" in sys.argv:
            return [{"type": "spins", "text": "in poll"}]
        case "tick":
            greeting = {"type": "send", "dest": (message["node"] + 1) % 3, "bytes": ""}
            return [greeting, {"type": "begin_sync", "id": message["now"], "file": "wal/0"}]
        case "disk_full":
            return [NO_SPACE, CRASH]
        case "sync_failed":
            return [CRASH]
        case "reset":
            return [{"type": "log", "text": f"reset by {message['src']}, killed: {message['killed']}"}]
    return []


def answer(message: Json) -> Json:
    if message["type"] in ("hello", "kill", "end"):
        return HELLO if message["type"] == "hello" else {}
    return {"next": message["now"] // 500 * 500 + 500, "outputs": outputs(message)}


for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
