//! The Raft of `raft.py` in Rust. Messages, reports, files and mistakes are the same, so both can run in one cluster.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, BufRead as _, BufReader, BufWriter, Write as _};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};
use std::{env, iter, process, thread};

use serde_json::{Value, json};

const MISTAKES: [(&str, &str); 5] = [
    (
        "votes-twice",
        "grants its vote to a second candidate in a term",
    ),
    (
        "commits-by-counting",
        "commits entries of earlier terms by counting their copies",
    ),
    (
        "deletes-without-conflict",
        "lets every append_entries replace the end of a follower's log",
    ),
    (
        "answers-early",
        "commits and answers before a majority has the entry",
    ),
    ("forgets", "writes no file"),
];

const HEARTBEAT: Duration = Duration::from_millis(100);
const MIN_ELECTION_TIMEOUT_MS: u64 = 500;
const MAX_ELECTION_TIMEOUT_MS: u64 = 1000;

/// A node that was down for long gets what it missed in several messages.
const MAX_ENTRIES_IN_MESSAGE: usize = 100;

/// An object with a `term` and a `request`. Copies of the log share it.
type Entry = Arc<Value>;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

enum Event {
    Tick,
    Message(Value),
}

struct Raft {
    node_id: String,
    peers: Vec<String>,
    mistake: Option<String>,

    // The state on disk. The first entry has index 1.
    current_term: usize,
    voted_for: Option<String>,
    log: Vec<Entry>,

    role: Role,
    leader: Option<String>,
    election_deadline: Instant,
    votes: BTreeSet<String>,
    next_index: BTreeMap<String, usize>,
    match_index: BTreeMap<String, usize>,

    /// Entries are applied as soon as they are committed, so one index stands for both.
    commit_index: usize,
    store: BTreeMap<String, Value>,
    last_msg_id: BTreeMap<String, usize>,
    /// The terms and indexes of the entries that this node has appended as the leader.
    appended: BTreeSet<(usize, usize)>,

    saved: Option<(usize, Option<String>, Vec<Entry>)>,
    reported: Option<(Role, usize, usize, Vec<Entry>)>,
    outbox: Vec<Value>,
}

impl Raft {
    fn new(init: &Value, mistake: Option<String>) -> Self {
        let node_id = text(&init["body"]["node_id"]).to_owned();
        let nodes = init["body"]["node_ids"].as_array().into_iter().flatten();
        let peers = nodes.map(|node| text(node).to_owned());
        let mut raft = Self {
            peers: peers.filter(|node| *node != node_id).collect(),
            node_id,
            mistake,
            current_term: 0,
            voted_for: None,
            log: Vec::new(),
            role: Role::Follower,
            leader: None,
            election_deadline: election_deadline(),
            votes: BTreeSet::new(),
            next_index: BTreeMap::new(),
            match_index: BTreeMap::new(),
            commit_index: 0,
            store: BTreeMap::new(),
            last_msg_id: BTreeMap::new(),
            appended: BTreeSet::new(),
            saved: None,
            reported: None,
            outbox: Vec::new(),
        };
        raft.load();
        raft.reply(init, json!({"type": "init_ok"}));
        raft
    }

    fn makes(&self, mistake: &str) -> bool {
        self.mistake.as_deref() == Some(mistake)
    }

    // Disk and messages

    fn load(&mut self) {
        let Ok(file) = File::open(format!("{}.json", self.node_id)) else {
            return;
        };
        let mut lines = BufReader::new(file)
            .lines()
            .map_while(Result::ok)
            .map(|line| parse(&line));
        let vote = lines.next().unwrap_or_default();
        self.current_term = number(&vote["term"]);
        self.voted_for = vote["voted_for"].as_str().map(str::to_owned);
        self.log = lines.map(Arc::new).collect();
    }

    fn save(&self) -> io::Result<()> {
        if self.makes("forgets") {
            return Ok(());
        }
        let name = format!("{}.json", self.node_id);
        // A node that is killed meanwhile still has the old file.
        let new_name = format!("{name}.new");
        let mut file = BufWriter::new(File::create(&new_name)?);
        let vote = json!({"term": self.current_term, "voted_for": self.voted_for});
        writeln!(file, "{vote}")?;
        for entry in &self.log {
            writeln!(file, "{entry}")?;
        }
        file.into_inner()?.sync_all()?;
        fs::rename(new_name, name)
    }

    fn report(&self) {
        let log = self
            .log
            .iter()
            .map(|entry| json!([entry["term"], describe(&entry["request"]["body"])]));
        let report = json!({
            "role": format!("{:?}", self.role).to_lowercase(),
            "term": self.current_term,
            "commit": self.commit_index,
            "log": log.collect::<Value>(),
        });
        // Standard error has no buffer: without this string, each number would be a write.
        let line = format!("{report}\n");
        eprint!("{line}");
    }

    fn send(&mut self, peer: &str, mut body: Value) {
        body["term"] = self.current_term.into();
        let message = json!({"src": self.node_id, "dest": peer, "body": body});
        self.outbox.push(message);
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        let message = json!({"src": self.node_id, "dest": request["src"], "body": body});
        self.outbox.push(message);
    }

    /// Saves first: what others hear of this node must still be true after a restart.
    fn publish(&mut self) {
        let term = self.current_term;
        let log = &self.log;
        let saved = Some((term, self.voted_for.clone(), log.clone()));
        if saved != self.saved {
            self.save().expect("the folder can be written to");
            self.saved = saved;
        }
        let reported = Some((self.role, term, self.commit_index, log.clone()));
        if reported != self.reported {
            self.report();
            self.reported = reported;
        }
        for message in self.outbox.drain(..) {
            println!("{message}");
        }
    }

    fn handle(&mut self, message: &Value) {
        let sender = text(&message["src"]);
        let body = &message["body"];
        let kind = text(&body["type"]);
        let is_request = ["read", "write", "cas"].contains(&kind);
        if !is_request && number(&body["term"]) > self.current_term {
            self.enter_term(number(&body["term"]));
        }
        match kind {
            "request_vote" => self.on_request_vote(sender, body),
            "request_vote_res" => self.on_request_vote_res(sender, body),
            "append_entries" => self.on_append_entries(sender, body),
            "append_entries_res" => self.on_append_entries_res(sender, body),
            _ if is_request => self.on_request(message),
            _ => self.reply(message, error(10, "this node knows read, write and cas")),
        }
    }

    // Elections

    fn tick(&mut self) {
        if self.role == Role::Leader {
            self.replicate(true);
        } else if Instant::now() > self.election_deadline {
            self.start_election();
        }
    }

    fn enter_term(&mut self, term: usize) {
        self.current_term = term;
        self.voted_for = None;
        self.role = Role::Follower;
        self.leader = None;
    }

    fn start_election(&mut self) {
        self.enter_term(self.current_term + 1);
        self.role = Role::Candidate;
        self.voted_for = Some(self.node_id.clone());
        self.votes = BTreeSet::from([self.node_id.clone()]);
        self.election_deadline = election_deadline();
        let (last_log_term, last_log_index) = self.last_entry();
        for peer in self.peers.clone() {
            let body = json!({
                "type": "request_vote",
                "last_log_index": last_log_index,
                "last_log_term": last_log_term,
            });
            self.send(&peer, body);
        }
        self.count_votes();
    }

    fn on_request_vote(&mut self, candidate: &str, body: &Value) {
        let voted_for = self.voted_for.as_deref();
        let is_free = voted_for.is_none_or(|node| node == candidate) || self.makes("votes-twice");
        let last_entry = (
            number(&body["last_log_term"]),
            number(&body["last_log_index"]),
        );
        let is_current = number(&body["term"]) == self.current_term;
        let vote_granted = is_current && is_free && last_entry >= self.last_entry();
        if vote_granted {
            self.voted_for = Some(candidate.to_owned());
            self.election_deadline = election_deadline();
        }
        let reply = json!({"type": "request_vote_res", "vote_granted": vote_granted});
        self.send(candidate, reply);
    }

    fn on_request_vote_res(&mut self, voter: &str, body: &Value) {
        let is_current = number(&body["term"]) == self.current_term;
        if self.role == Role::Candidate && is_current && body["vote_granted"] == true {
            self.votes.insert(voter.to_owned());
            self.count_votes();
        }
    }

    fn count_votes(&mut self) {
        let nodes = self.peers.len() + 1;
        if self.votes.len() > nodes / 2 {
            self.role = Role::Leader;
            self.leader = Some(self.node_id.clone());
            let next = self.log.len() + 1;
            let peers = self.peers.iter();
            self.next_index = peers.clone().map(|peer| (peer.clone(), next)).collect();
            self.match_index = peers.map(|peer| (peer.clone(), 0)).collect();
            self.replicate(true);
        }
    }

    // The log

    fn term_at(&self, index: usize) -> usize {
        match index {
            0 => 0,
            _ => number(&self.log[index - 1]["term"]),
        }
    }

    fn last_entry(&self) -> (usize, usize) {
        (self.term_at(self.log.len()), self.log.len())
    }

    fn on_request(&mut self, message: &Value) {
        if self.role == Role::Leader {
            let entry = json!({"term": self.current_term, "request": message});
            self.log.push(Arc::new(entry));
            self.appended.insert(self.last_entry());
            if self.makes("answers-early") {
                self.commit(self.log.len());
            }
            // A leader without peers is a majority by itself.
            self.count_copies();
        } else if let Some(leader) = &self.leader {
            let mut message = message.clone();
            message["dest"] = leader.as_str().into();
            self.outbox.push(message);
        } else {
            self.reply(message, error(11, "no leader is known"));
        }
    }

    fn replicate(&mut self, is_heartbeat: bool) {
        for peer in self.peers.clone() {
            if is_heartbeat || self.next_index[&peer] <= self.log.len() {
                self.send_entries(&peer);
            }
        }
    }

    fn send_entries(&mut self, peer: &str) {
        let prev_log_index = self.next_index[peer] - 1;
        let entries: Vec<&Value> = self
            .log
            .iter()
            .skip(prev_log_index)
            .take(MAX_ENTRIES_IN_MESSAGE)
            .map(|e| &**e)
            .collect();
        // If the message is lost, the follower refuses the next one, which sets the index back.
        let next_index = prev_log_index + entries.len() + 1;
        let body = json!({
            "type": "append_entries",
            "prev_log_index": prev_log_index,
            "prev_log_term": self.term_at(prev_log_index),
            "entries": entries,
            "leader_commit": self.commit_index,
        });
        self.next_index.insert(peer.to_owned(), next_index);
        self.send(peer, body);
    }

    fn on_append_entries(&mut self, leader: &str, body: &Value) {
        let is_current = number(&body["term"]) == self.current_term;
        if is_current {
            if self.role == Role::Candidate {
                self.role = Role::Follower;
            }
            self.leader = Some(leader.to_owned());
            self.election_deadline = election_deadline();
        }
        let prev_log_index = number(&body["prev_log_index"]);
        let has_previous = prev_log_index <= self.log.len()
            && self.term_at(prev_log_index) == number(&body["prev_log_term"]);
        let success = is_current && has_previous;
        // After a refusal, the last entry that both may have: the leader goes on behind it.
        let mut match_index = prev_log_index.saturating_sub(1).min(self.log.len());
        if success {
            let entries = body["entries"].as_array().map_or(&[][..], Vec::as_slice);
            self.store_entries(prev_log_index, entries);
            match_index = prev_log_index + entries.len();
            self.commit(match_index.min(number(&body["leader_commit"])));
        }
        let reply = json!({
            "type": "append_entries_res",
            "success": success,
            "match_index": match_index,
        });
        self.send(leader, reply);
    }

    fn store_entries(&mut self, prev_log_index: usize, entries: &[Value]) {
        if self.makes("deletes-without-conflict") {
            self.log.truncate(prev_log_index);
        }
        for (index, entry) in (prev_log_index + 1..).zip(entries) {
            if index <= self.log.len() && self.term_at(index) != number(&entry["term"]) {
                self.log.truncate(index - 1);
            }
            if index > self.log.len() {
                self.log.push(Arc::new(entry.clone()));
            }
        }
    }

    fn on_append_entries_res(&mut self, follower: &str, body: &Value) {
        if self.role != Role::Leader || number(&body["term"]) != self.current_term {
            return;
        }
        let index = number(&body["match_index"]);
        if body["success"] == true {
            let known = self.match_index[follower];
            self.match_index
                .insert(follower.to_owned(), index.max(known));
            self.count_copies();
        } else {
            self.next_index.insert(follower.to_owned(), index + 1);
        }
    }

    fn count_copies(&mut self) {
        let mut copies: Vec<usize> = self.match_index.values().copied().collect();
        copies.push(self.log.len());
        copies.sort_unstable();
        let majority_index = copies[self.peers.len() / 2];
        // A later leader may still replace an entry of an earlier term, however many nodes have it.
        let is_safe = self.term_at(majority_index) == self.current_term;
        if is_safe || self.makes("commits-by-counting") {
            self.commit(majority_index);
        }
    }

    // The keys

    fn commit(&mut self, index: usize) {
        while self.commit_index < index {
            self.commit_index += 1;
            let entry = self.log[self.commit_index - 1].clone();
            self.apply(&entry);
        }
    }

    fn apply(&mut self, entry: &Value) {
        let client = &entry["request"]["src"];
        let request = &entry["request"]["body"];
        // The network may have delivered a request twice on its way to the leader.
        let msg_id = number(&request["msg_id"]);
        let last_msg_id = self.last_msg_id.get(text(client));
        if last_msg_id.is_some_and(|last| msg_id <= *last) {
            return;
        }
        self.last_msg_id.insert(text(client).to_owned(), msg_id);
        let result = self.execute(request);
        // The node that has appended an entry answers it, even if a later leader commits it.
        let position = (number(&entry["term"]), self.commit_index);
        if self.appended.contains(&position) {
            self.reply(&entry["request"], result);
        }
    }

    fn execute(&mut self, request: &Value) -> Value {
        // As text, every JSON value can be a key, and 1 and "1" are two.
        let key = request["key"].to_string();
        if request["type"] == "write" {
            self.store.insert(key, request["value"].clone());
            return json!({"type": "write_ok"});
        }
        let Some(value) = self.store.get_mut(&key) else {
            return error(20, "there is no such key");
        };
        if request["type"] == "read" {
            return json!({"type": "read_ok", "value": value});
        }
        if *value != request["from"] {
            return error(22, &format!("the value is {value}"));
        }
        *value = request["to"].clone();
        json!({"type": "cas_ok"})
    }
}

fn error(code: u8, text: &str) -> Value {
    json!({"type": "error", "code": code, "text": text})
}

fn describe(request: &Value) -> String {
    let kind = text(&request["type"]);
    match request.get("value").or_else(|| request.get("to")) {
        Some(Value::String(value)) => format!("{kind} {value}"),
        Some(value) => format!("{kind} {value}"),
        None => kind.to_owned(),
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn number(value: &Value) -> usize {
    let number = value.as_u64().and_then(|number| number.try_into().ok());
    number.unwrap_or_default()
}

fn parse(line: &str) -> Value {
    serde_json::from_str(line).expect("every line is JSON")
}

fn election_deadline() -> Instant {
    // The standard library has no random numbers, but its hash maps have random keys.
    let random = RandomState::new().hash_one(());
    let range = MAX_ELECTION_TIMEOUT_MS - MIN_ELECTION_TIMEOUT_MS;
    Instant::now() + Duration::from_millis(MIN_ELECTION_TIMEOUT_MS + random % range)
}

fn run(mut raft: Raft, inbox: &Receiver<Event>) {
    loop {
        raft.publish();
        // All that waits is one step, and costs one write to the disk.
        let Ok(first) = inbox.recv() else {
            return;
        };
        for event in iter::once(first).chain(inbox.try_iter()) {
            match event {
                Event::Tick => raft.tick(),
                Event::Message(message) => raft.handle(&message),
            }
        }
        if raft.role == Role::Leader {
            raft.replicate(false);
        }
    }
}

fn main() {
    let mistake = env::args().nth(1);
    let is_known = |name: &String| MISTAKES.iter().any(|(known, _)| known == name);
    if !mistake.iter().all(is_known) {
        for (name, what) in MISTAKES {
            eprintln!("{name}: {what}");
        }
        process::exit(1);
    }
    let lines = io::stdin().lines().map_while(Result::ok);
    let mut messages = lines.map(|line| parse(&line));
    let Some(init) = messages.next() else {
        return;
    };
    let raft = Raft::new(&init, mistake);
    let (events, inbox) = mpsc::channel();
    let clock = events.clone();
    thread::spawn(move || run(raft, &inbox));
    thread::spawn(move || {
        while clock.send(Event::Tick).is_ok() {
            thread::sleep(HEARTBEAT);
        }
    });
    for message in messages {
        if events.send(Event::Message(message)).is_err() {
            return;
        }
    }
}
