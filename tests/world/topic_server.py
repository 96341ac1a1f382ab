"""A mock of a whole server with topics. Its clients share one log in memory.

Each argument turns a mistake on.
"""

import json
import sys
from collections import defaultdict
from typing import Any

Json = dict[str, Any]
HELLO: Json = {
    **{"type": "hello_ok", "protocol": 1, "name": "topics", "version": "1", "wire": "opaque", "files": "opaque"},
    **{"disk": "blocking", "operations": [], "reads": "linearizable", "view": [], "faults": ["kill"]},
    "features": ["server", "workload", "log", "assertions"] + ["topics"] * ("lacks_feature" not in sys.argv),
    "assertions": {},
    "workload": {"operations": {"produce": 1}, "check": True},
}
LOGS: dict[int, list[list[int]]] = defaultdict(list)


def event(name: str, /, **fields: Any) -> Json:
    return {"type": "topic_event", "event": name, "partition": "t-0", **fields}


def of_broker(name: str, text: str, /, **fields: Any) -> list[Json]:
    return [{**event(name, text=text, **fields), "type": "broker_event"}] * ("traces" in sys.argv)


def remarks() -> list[Json]:
    """Events and log lines about t-0, and about a partition with a similar name."""
    own = [{"partition": "t-0"}]
    events = of_broker("metadata", "t-0: leader n0 → n1", leader=1, epoch=1, replicas=[0, 1], in_sync=[1])
    events += of_broker("remark", "polls while paused", about=own) * 7
    events += [it for value in range(6) for it in of_broker("remark", f"writes {value}", about=[{"key": "k7"}])]
    events += of_broker("remark", "seeks elsewhere", about=[{"partition": "t-01"}])
    texts = [f"[main] INFO org.example.Log - flushed t-0 up to {end}" for end in range(40)]
    texts += ["WARN dropped <b>t-0</b>", "WARN dropped t-01", "WARN key k7 is stale"]
    return events + [{"type": "log", "text": text} for text in texts if "traces" in sys.argv]


def produce(log: list[list[int]], call: int) -> list[Json]:
    value = call + 1000 * ("other_values" in sys.argv)
    log.append([len(log), value])
    sending = event("sending", producer=0, value=value)
    outcome = "fine" if "misspells" in sys.argv else "ok"
    sent = event("sent", value=value, outcome=outcome, offset=len(log) - 1)
    offset = len(log) - 1
    batch = {"offset": offset, "epoch": 0, "records": [[offset, str(value)]], "about": [{"value": value}]}
    stored = of_broker("appended", f"appends value {value}", **batch)
    if offset == 3:
        stored += of_broker("defect", "meets a defect", name="cuts_log") + of_broker("log_ends", "truncates", offset=3)
        stored += remarks()
    return [sent] if "omits_sending" in sys.argv else [sending, *stored, sent]


def check(log: list[list[int]], consumer: int) -> list[Json]:
    records = log[:3] + log[4:] if "loses" in sys.argv else log
    if "breaks" in sys.argv:
        return [{"type": "broken", "name": "keys are fresh", "about": [{"key": "k7"}, {"partition": "t-0"}]}]
    own = {"consumer": consumer}
    events = [event("moved", offset=0, **own), event("polled", records=records, **own)]
    return events + [event("read_all", start=0, end=len(log), **own)] * ("stops_early" not in sys.argv)


def answer(message: Json) -> Json:
    kind = message["type"]
    if kind == "hello":
        return HELLO
    if kind == "end":
        LOGS.pop(message["world"], None)
        return {}
    if kind == "start":
        unprotected = [event("unprotected", condition="acks is 1")] * ("unprotected" in sys.argv)
        if "never_starts" in sys.argv and message["node"] == 2:
            return {"outputs": [{"type": "start_failed", "text": "no such file"}]}
        created = of_broker("metadata", "t-0 is created", leader=0, epoch=0, replicas=[0], in_sync=[0])
        created += of_broker("appended", "has a marker", offset=0, epoch=7, records=[[0, "ABORT"]])
        created += of_broker("roles", "is a broker", roles=["broker"])
        return {"outputs": [{"type": "ready"}, *unprotected, *created]}
    if kind not in ("invoke", "check"):
        return {"outputs": []}
    log, call = LOGS[message["world"]], message["msg_id"]
    events = produce(log, call) if kind == "invoke" else check(log, message["node"])
    return {"outputs": [*events, {"type": "invoke_ok", "in_reply_to": call, "text": f"number {call}"}]}


for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
