"""Raft in one file, for the workload `lin-kv`. The argument names a mistake that it makes."""

import json
import os
import queue
import random
import sys
import threading
import time

MISTAKES = {
    "votes-twice": "grants its vote to a second candidate in a term",
    "commits-by-counting": "commits entries of earlier terms by counting their copies",
    "deletes-without-conflict": "lets every append_entries replace the end of a follower's log",
    "answers-early": "commits and answers before a majority has the entry",
    "forgets": "writes no file",
}

HEARTBEAT_S = 0.1
ELECTION_TIMEOUT_S = (0.5, 1.0)

# A node that was down for long gets what it missed in several messages.
MAX_ENTRIES_IN_MESSAGE = 100


class Raft:
    def __init__(self, init, mistake):
        self.node_id = init["body"]["node_id"]
        self.peers = [node for node in init["body"]["node_ids"] if node != self.node_id]
        self.mistake = mistake

        # The state on disk. An entry has a term and a request; the first one has index 1.
        self.file_name = f"{self.node_id}.json"
        self.current_term = 0
        self.voted_for = None
        self.log = []
        self.load()

        self.role = "follower"
        self.leader = None
        self.votes = set()
        self.next_index = {}
        self.match_index = {}
        self.restart_election_timer()

        # Entries are applied as soon as they are committed, so one index stands for both.
        self.commit_index = 0
        self.store = {}
        self.last_msg_id = {}
        self.appended = set()

        self.saved = None
        self.reported = None
        self.outbox = []
        self.reply(init, {"type": "init_ok"})

    # Disk and messages

    def load(self):
        if os.path.exists(self.file_name):
            with open(self.file_name) as file:
                vote, *self.log = map(json.loads, file)
            self.current_term, self.voted_for = vote["term"], vote["voted_for"]

    def save(self):
        if self.mistake == "forgets":
            return
        vote = {"term": self.current_term, "voted_for": self.voted_for}
        # A node that is killed meanwhile still has the old file. Only processes crash here, so there is no fsync,
        # which takes seconds while other programs write to the disk.
        with open(self.file_name + ".new", "w") as file:
            file.writelines(json.dumps(line) + "\n" for line in [vote, *self.log])
        os.replace(self.file_name + ".new", self.file_name)

    def report(self):
        log = [[entry["term"], describe(entry["request"]["body"])] for entry in self.log]
        report = {"role": self.role, "term": self.current_term, "commit": self.commit_index, "log": log}
        print(json.dumps(report), file=sys.stderr, flush=True)

    def send(self, peer, kind, **fields):
        body = {"type": kind, "term": self.current_term, **fields}
        self.outbox.append({"src": self.node_id, "dest": peer, "body": body})

    def reply(self, request, body):
        body["in_reply_to"] = request["body"]["msg_id"]
        self.outbox.append({"src": self.node_id, "dest": request["src"], "body": body})

    def publish(self):
        """Saves first: what others hear of this node must still be true after a restart."""
        state = (self.current_term, self.voted_for, self.log[:])
        if state != self.saved:
            self.save()
            self.saved = state
        state = (self.role, self.current_term, self.commit_index, self.log[:])
        if state != self.reported:
            self.report()
            self.reported = state
        for message in self.outbox:
            print(json.dumps(message), flush=True)
        self.outbox.clear()

    def handle(self, message):
        body = message["body"]
        between_nodes = {
            "request_vote": self.on_request_vote,
            "request_vote_res": self.on_request_vote_res,
            "append_entries": self.on_append_entries,
            "append_entries_res": self.on_append_entries_res,
        }
        if body["type"] in between_nodes:
            if body["term"] > self.current_term:
                self.enter_term(body["term"])
            between_nodes[body["type"]](message["src"], body)
        elif body["type"] in ["read", "write", "cas"]:
            self.on_request(message)
        else:
            self.reply(message, error(10, "this node knows read, write and cas"))

    # Elections

    def restart_election_timer(self):
        self.election_deadline = time.monotonic() + random.uniform(*ELECTION_TIMEOUT_S)

    def tick(self):
        if self.role == "leader":
            self.replicate(is_heartbeat=True)
        elif time.monotonic() > self.election_deadline:
            self.start_election()

    def enter_term(self, term):
        self.current_term = term
        self.voted_for = None
        self.role = "follower"
        self.leader = None

    def start_election(self):
        self.enter_term(self.current_term + 1)
        self.role = "candidate"
        self.voted_for = self.node_id
        self.votes = {self.node_id}
        self.restart_election_timer()
        last_log_term, last_log_index = self.last_entry()
        for peer in self.peers:
            self.send(peer, "request_vote", last_log_index=last_log_index, last_log_term=last_log_term)
        self.count_votes()

    def on_request_vote(self, candidate, body):
        is_free = self.voted_for in [None, candidate] or self.mistake == "votes-twice"
        is_up_to_date = (body["last_log_term"], body["last_log_index"]) >= self.last_entry()
        vote_granted = body["term"] == self.current_term and is_free and is_up_to_date
        if vote_granted:
            self.voted_for = candidate
            self.restart_election_timer()
        self.send(candidate, "request_vote_res", vote_granted=vote_granted)

    def on_request_vote_res(self, voter, body):
        if self.role == "candidate" and body["term"] == self.current_term and body["vote_granted"]:
            self.votes.add(voter)
            self.count_votes()

    def count_votes(self):
        nodes = len(self.peers) + 1
        if len(self.votes) > nodes // 2:
            self.role = "leader"
            self.leader = self.node_id
            self.next_index = {peer: len(self.log) + 1 for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.replicate(is_heartbeat=True)

    # The log

    def term_at(self, index):
        return self.log[index - 1]["term"] if index > 0 else 0

    def last_entry(self):
        return self.term_at(len(self.log)), len(self.log)

    def on_request(self, message):
        if self.role == "leader":
            self.log.append({"term": self.current_term, "request": message})
            self.appended.add(self.last_entry())
            if self.mistake == "answers-early":
                self.commit(len(self.log))
            # A leader without peers is a majority by itself.
            self.count_copies()
        elif self.leader:
            self.outbox.append({**message, "dest": self.leader})
        else:
            self.reply(message, error(11, "no leader is known"))

    def replicate(self, is_heartbeat=False):
        for peer in self.peers:
            if is_heartbeat or self.next_index[peer] <= len(self.log):
                self.send_entries(peer)

    def send_entries(self, peer):
        prev_log_index = self.next_index[peer] - 1
        entries = self.log[prev_log_index:][:MAX_ENTRIES_IN_MESSAGE]
        # If the message is lost, the follower refuses the next one, which sets the index back.
        self.next_index[peer] += len(entries)
        previous = {"prev_log_index": prev_log_index, "prev_log_term": self.term_at(prev_log_index)}
        self.send(peer, "append_entries", **previous, entries=entries, leader_commit=self.commit_index)

    def on_append_entries(self, leader, body):
        prev_log_index, entries = body["prev_log_index"], body["entries"]
        is_current = body["term"] == self.current_term
        if is_current:
            if self.role == "candidate":
                self.role = "follower"
            self.leader = leader
            self.restart_election_timer()
        has_previous = prev_log_index <= len(self.log) and self.term_at(prev_log_index) == body["prev_log_term"]
        success = is_current and has_previous
        if success:
            self.store_entries(prev_log_index, entries)
            match_index = prev_log_index + len(entries)
            self.commit(min(match_index, body["leader_commit"]))
        else:
            # The last entry that both may have: the leader goes on behind it.
            match_index = max(0, min(prev_log_index - 1, len(self.log)))
        self.send(leader, "append_entries_res", success=success, match_index=match_index)

    def store_entries(self, prev_log_index, entries):
        if self.mistake == "deletes-without-conflict":
            del self.log[prev_log_index:]
        for index, entry in enumerate(entries, prev_log_index + 1):
            if index <= len(self.log) and self.term_at(index) != entry["term"]:
                del self.log[index - 1:]
            if index > len(self.log):
                self.log.append(entry)

    def on_append_entries_res(self, follower, body):
        if self.role != "leader" or body["term"] != self.current_term:
            return
        if body["success"]:
            self.match_index[follower] = max(self.match_index[follower], body["match_index"])
            self.count_copies()
        else:
            self.next_index[follower] = body["match_index"] + 1

    def count_copies(self):
        copies = sorted([len(self.log), *self.match_index.values()])
        majority_index = copies[len(self.peers) // 2]
        # A later leader may still replace an entry of an earlier term, however many nodes have it.
        is_safe = self.term_at(majority_index) == self.current_term
        if is_safe or self.mistake == "commits-by-counting":
            self.commit(majority_index)

    # The keys

    def commit(self, index):
        while self.commit_index < index:
            self.commit_index += 1
            self.apply(self.log[self.commit_index - 1])

    def apply(self, entry):
        client, request = entry["request"]["src"], entry["request"]["body"]
        # The network may have delivered a request twice on its way to the leader.
        if request["msg_id"] <= self.last_msg_id.get(client, -1):
            return
        self.last_msg_id[client] = request["msg_id"]
        result = self.execute(request)
        # The node that has appended an entry answers it, even if a later leader commits it.
        if (entry["term"], self.commit_index) in self.appended:
            self.reply(entry["request"], result)

    def execute(self, request):
        # As text, every JSON value can be a key, and 1 and "1" are two.
        key = json.dumps(request.get("key"))
        if request["type"] == "write":
            self.store[key] = request.get("value")
            return {"type": "write_ok"}
        if key not in self.store:
            return error(20, "there is no such key")
        if request["type"] == "read":
            return {"type": "read_ok", "value": self.store[key]}
        if self.store[key] != request.get("from"):
            return error(22, f"the value is {self.store[key]}")
        self.store[key] = request.get("to")
        return {"type": "cas_ok"}


def error(code, text):
    return {"type": "error", "code": code, "text": text}


def describe(request):
    value = request.get("value", request.get("to", ""))
    return f"{request['type']} {value}".strip()


def read_messages(inbox):
    for line in sys.stdin:
        inbox.put(json.loads(line))
    # `sys.exit` would end this thread only.
    os._exit(0)


def keep_time(inbox):
    while True:
        time.sleep(HEARTBEAT_S)
        inbox.put("tick")


def main():
    mistake = sys.argv[1] if len(sys.argv) > 1 else None
    if mistake not in [None, *MISTAKES]:
        sys.exit("\n".join(f"{name}: {what}" for name, what in MISTAKES.items()))
    inbox = queue.Queue()
    threading.Thread(target=read_messages, args=[inbox], daemon=True).start()
    raft = Raft(inbox.get(), mistake)
    threading.Thread(target=keep_time, args=[inbox], daemon=True).start()
    while True:
        raft.publish()
        # All that waits is one step, and costs one write to the disk.
        for _ in range(max(1, inbox.qsize())):
            event = inbox.get()
            if event == "tick":
                raft.tick()
            else:
                raft.handle(event)
        if raft.role == "leader":
            raft.replicate()


if __name__ == "__main__":
    main()
