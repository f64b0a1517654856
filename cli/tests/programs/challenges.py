"""The challenges 1 to 6c. The first argument is the challenge, and a second one names a mistake."""

import json
import sys
import threading
import time

MISTAKES = {
    "shouts": "1: changes the text",
    "counts-alone": "2: an identifier lacks the name of its node",
    "sends-once": "3c: does not repeat what may be lost",
    "uses-the-grid": "3d: passes numbers on along the neighbours that it hears",
    "tells-all": "3e: passes each number on at once, to all",
    "reads-stale": "4: trusts a read of seq-kv",
    "adds-again": "4: sends additions to the others until they confirm, and counts each copy",
    "skips-one": "5a: a poll begins after its offset",
    "writes-blindly": "5b: writes a log to lin-kv without cas",
    "waits-inside": "5b: does not read its input while it waits for lin-kv",
    "stores-nothing": "6a: confirms a write, and drops it",
    "keeps-writes": "6b: does not tell the other node",
    "asks-n0": "6b: passes transactions on to n0",
    "tells-each-write": "6c: the other node applies the writes of a transaction one by one",
    "eats-memory": "any: takes 200 MB",
}
challenge, mistake = (sys.argv[1:] + [None])[:2]
if mistake not in [None, *MISTAKES]:
    sys.exit(f"there is no mistake {mistake}")
ballast = b"x" * (200 << 20) if mistake == "eats-memory" else b""
me, peers, last_id, callbacks = "", [], 0, {}
lock = threading.Lock()


def send(dest, body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)


def handle(message):
    """A handler is a generator: it yields requests, gets their replies, and returns the fields of its own reply."""
    body = message["body"]
    if "in_reply_to" in body:
        callbacks.pop(body["in_reply_to"], lambda _: None)(body)
        return
    steps = getattr(node, body["type"])(body, message["src"])

    def resume(reply):
        global last_id
        try:
            dest, request = steps.send(reply)
        except StopIteration as end:
            return answer(end.value)
        last_id += 1
        callbacks[last_id] = resume
        send(dest, {**request, "msg_id": last_id})
        if mistake == "waits-inside":
            threading.Event().wait()

    def answer(fields):
        if "msg_id" in body:
            send(message["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **(fields or {})})

    resume(None) if hasattr(steps, "send") else answer(steps)


class Node:
    pause = 0.3
    generated = 0

    def init(self, body, _):
        global me, peers
        me = body["node_id"]
        peers = [name for name in body["node_ids"] if name != me]

    def tick(self):
        pass

    def echo(self, body, _):
        return {"echo": body["echo"].upper() if mistake == "shouts" else body["echo"]}

    def generate(self, *_):
        self.generated += 1
        return {"id": self.generated if mistake == "counts-alone" else f"{me}-{self.generated}"}


class Broadcast(Node):
    """n0 is the hub. Each message carries all numbers that its receiver has not confirmed."""

    pause = {"3d": 0.08, "3e": 0.25}.get(challenge, 0.3)

    def __init__(self):
        self.numbers, self.due = set(), {}

    def topology(self, body, _):
        star = peers if me == "n0" else ["n0"]
        near = {"uses-the-grid": body["topology"][me], "tells-all": peers}.get(mistake, star)
        self.due = {name: {} for name in near}

    def learn(self, numbers, sender):
        new = set(numbers) - self.numbers
        self.numbers |= new
        for name, due in self.due.items():
            if name != sender and new:
                due.update(dict.fromkeys(new, 0))
        if mistake == "tells-all" and new:
            self.tick()

    def broadcast(self, body, sender):
        self.learn([body["message"]], sender)

    def tell(self, body, sender):
        self.learn(body["numbers"], sender)
        if mistake not in ("sends-once", "tells-all"):
            send(sender, {"type": "told", "numbers": body["numbers"]})

    def told(self, body, sender):
        for number in body["numbers"]:
            self.due[sender].pop(number, None)

    def read(self, *_):
        return {"messages": list(self.numbers)}

    def tick(self):
        now = time.monotonic()
        for name, due in self.due.items():
            numbers = [number for number, at in due.items() if at <= now]
            if numbers:
                send(name, {"type": "tell", "numbers": numbers})
                due.update(dict.fromkeys(numbers, now + 1))
            if mistake in ("sends-once", "tells-all"):
                due.clear()


class Counter(Node):
    def add(self, body, _):
        while True:
            old = (yield "seq-kv", {"type": "read", "key": "sum"}).get("value", 0)
            change = {"key": "sum", "from": old, "to": old + body["delta"], "create_if_not_exists": True}
            if (yield "seq-kv", {"type": "cas", **change})["type"] == "cas_ok":
                return

    def read(self, *_):
        if mistake != "reads-stale":
            yield "seq-kv", {"type": "write", "key": me, "value": last_id}
        return {"value": (yield "seq-kv", {"type": "read", "key": "sum"}).get("value", 0)}


class RepeatingCounter(Node):
    sum, due = 0, {}

    def add(self, body, _):
        self.sum += body["delta"]
        self.generated += 1
        self.due.update({(name, self.generated): body["delta"] for name in peers})

    def tell(self, body, sender):
        self.sum += body["delta"]
        send(sender, {"type": "told", "number": body["number"]})

    def told(self, body, sender):
        self.due.pop((sender, body["number"]), None)

    def read(self, *_):
        return {"value": self.sum}

    def tick(self):
        for (name, number), delta in self.due.items():
            send(name, {"type": "tell", "number": number, "delta": delta})


class Logs(Node):
    """Each log is a list in lin-kv."""

    def load(self, key, empty):
        return (yield "lin-kv", {"type": "read", "key": key}).get("value", empty)

    def send(self, body, _):
        while True:
            log = yield from self.load(body["key"], [])
            new = log + [body["msg"]]
            change = {"type": "cas", "from": log, "to": new, "create_if_not_exists": True}
            if mistake == "writes-blindly":
                change = {"type": "write", "value": new}
            if (yield "lin-kv", {"key": body["key"], **change})["type"] != "error":
                return {"offset": len(log)}

    def poll(self, body, _):
        messages = {}
        for key, first in body["offsets"].items():
            log = yield from self.load(key, [])
            messages[key] = list(enumerate(log))[first + (mistake == "skips-one") :][:50]
        return {"msgs": messages}

    def commit_offsets(self, body, _):
        for key, offset in body["offsets"].items():
            yield "lin-kv", {"type": "write", "key": ["committed", key], "value": offset}

    def list_committed_offsets(self, body, _):
        offsets = {}
        for key in body["keys"]:
            offsets[key] = yield from self.load(["committed", key], 0)
        return {"offsets": offsets}


class Transactions(Node):
    values, waiting = {}, []

    def txn(self, body, _):
        if mistake == "asks-n0" and me != "n0":
            return {"txn": (yield "n0", {"type": "txn", "txn": body["txn"]})["txn"]}
        if mistake == "tells-each-write" and self.waiting:
            self.values.update([self.waiting.pop(0)])
        writes = []
        for step in body["txn"]:
            if step[0] == "r":
                step[2] = self.values.get(step[1])
            elif mistake != "stores-nothing":
                self.values[step[1]] = step[2]
                writes.append(step[1:])
        for name in peers if writes and mistake != "keeps-writes" else []:
            send(name, {"type": "replicate", "writes": writes})
        return {"txn": body["txn"]}

    def replicate(self, body, _):
        if mistake == "tells-each-write":
            self.waiting.extend(body["writes"])
        else:
            self.values.update(body["writes"])


def repeat():
    while True:
        time.sleep(node.pause)
        with lock:
            node.tick()


counter = RepeatingCounter if mistake == "adds-again" else Counter
node = {"3": Broadcast, "4": counter, "5": Logs, "6": Transactions}.get(challenge[0], Node)()
threading.Thread(target=repeat, daemon=True).start()
for line in sys.stdin:
    with lock:
        handle(json.loads(line))
