//! A node that answers `init` and `echo`.

use std::sync::{Arc, Mutex};
use std::{io, thread, time::Duration};

use serde_json::{Value, json};

struct Node {
    /// The body of the first message, with `node_id` and `node_ids`.
    init: Value,
}

impl Node {
    fn handle(&mut self, message: &Value) {
        let body = &message["body"];
        match body["type"].as_str() {
            Some("echo") => self.reply(message, json!({"type": "echo_ok", "echo": body["echo"]})),
            // Add other types of messages here.
            _ => eprintln!("unknown message: {message}"),
        }
    }

    /// Is called ten times a second.
    fn tick(&mut self) {
        // An election starts here, when no leader has been heard for long enough.
    }

    fn send(&self, dest: &Value, body: &Value) {
        let message = json!({"src": self.init["node_id"], "dest": dest, "body": body});
        println!("{message}");
    }

    fn reply(&self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(&request["src"], &body);
    }

    /// Shows the node in the app. Each entry of the log is a term and a text: `(1, "write 3")`.
    fn report(&self, role: &str, term: u64, commit: usize, log: &[(u64, String)]) {
        let report = json!({"role": role, "term": term, "commit": commit, "log": log}).to_string();
        eprintln!("{report}");
    }
}

fn main() {
    let lines = io::stdin().lines().map(Result::unwrap);
    let mut messages = lines.map(|line| serde_json::from_str::<Value>(&line).unwrap());
    let first = messages.next().unwrap();
    let init = first["body"].clone();
    let node = Node { init };
    node.reply(&first, json!({"type": "init_ok"}));
    node.report("follower", 0, 0, &[]);

    // Messages and ticks take turns: only the thread that has the lock may change the node.
    let node = Arc::new(Mutex::new(node));
    let ticking = Arc::clone(&node);
    thread::spawn(move || {
        loop {
            thread::sleep(Duration::from_millis(100));
            ticking.lock().unwrap().tick();
        }
    });
    for message in messages {
        node.lock().unwrap().handle(&message);
    }
}
