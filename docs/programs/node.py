"""A node that answers `init` and `echo`."""

import json
import sys
import threading
import time


class Node:
    def __init__(self, node_id, node_ids):
        self.node_id = node_id
        self.node_ids = node_ids

    def handle(self, message):
        body = message["body"]
        if body["type"] == "echo":
            self.reply(message, {"type": "echo_ok", "echo": body["echo"]})
        # Add other types of messages here.
        else:
            print("unknown message:", message, file=sys.stderr, flush=True)

    def tick(self):
        """Is called ten times a second."""
        # An election starts here, when no leader has been heard for long enough.

    def send(self, dest, body):
        print(json.dumps({"src": self.node_id, "dest": dest, "body": body}), flush=True)

    def reply(self, request, body):
        self.send(request["src"], {**body, "in_reply_to": request["body"]["msg_id"]})

    def report(self, role, term, commit, log):
        """Shows the node in the app. Each entry of the log is a term and a text: [1, "write 3"]."""
        line = json.dumps({"role": role, "term": term, "commit": commit, "log": log})
        print(line, file=sys.stderr, flush=True)


def keep_time(node, lock):
    while True:
        time.sleep(0.1)
        with lock:
            node.tick()


messages = map(json.loads, sys.stdin)
init = next(messages)
node = Node(init["body"]["node_id"], init["body"]["node_ids"])
node.reply(init, {"type": "init_ok"})
node.report("follower", 0, 0, [])

# Messages and ticks take turns: only the thread that has the lock may change the node.
lock = threading.Lock()
threading.Thread(target=keep_time, args=[node, lock], daemon=True).start()
for message in messages:
    with lock:
        node.handle(message)
