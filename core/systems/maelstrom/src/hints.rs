//! Lines that Glassraft adds to a program's standard error when it sees a usual mistake. Each appears once after a start.

use std::collections::BTreeSet;

use glassraft_base::text::{shorten, tenths};
use glassraft_base::{Micros, NodeId};

use super::message::Envelope;

/// A program that has been silent for this long is probably blocked, and not just waiting for a slow reply.
const SILENCE_US: Micros = 900_000;

/// The longest name of a type or a receiver in a hint.
const MAX_CHARS: usize = 24;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mistake {
    Start,
    ReplyToItself,
    Blocked,
    Topology,
}

/// What is known of a program's habits.
#[derive(Debug, Default)]
pub(super) struct Hints {
    told: BTreeSet<Mistake>,
    has_asked_itself: bool,
    /// If the program's last message was a request: the receiver, the time, and how many messages the program has got since.
    asked: Option<(String, Micros, u64)>,
}

impl Hints {
    /// Notes a message of the program on a node. Returns a hint about it.
    pub(super) fn on_print(&mut self, node: NodeId, said: &Envelope, at: Micros) -> Option<String> {
        let is_reply = said.body.in_reply_to.is_some();
        let is_request = !is_reply && said.body.fields.contains_key("msg_id");
        self.asked = is_request.then(|| (shorten(&said.dest, MAX_CHARS), at, 0));
        let kind = shorten(&said.body.kind, MAX_CHARS);
        if said.dest == node.to_string() {
            self.has_asked_itself |= !is_reply;
            if !self.has_asked_itself {
                let text = format!(
                    "{node} sends {kind} to itself: the dest of a reply is the src of the request"
                );
                return self.once(Mistake::ReplyToItself, &text);
            }
        }
        let is_wrong_start = said.dest == "c0" && kind.starts_with("init") && kind != "init_ok";
        let text = || format!("{node} answers init with the type {kind}: it has to be init_ok");
        is_wrong_start.then(|| self.once(Mistake::Start, &text()))?
    }

    pub(super) fn on_hear(&mut self) {
        if let Some((_, _, heard)) = &mut self.asked {
            *heard += 1;
        }
    }

    /// A hint about why a client of the node has given up.
    pub(super) fn on_timeout(&mut self, node: NodeId, now: Micros) -> Option<String> {
        let is_blocked = |(_, at, heard): &&(_, Micros, u64)| *heard > 0 && now - at >= SILENCE_US;
        let (receiver, at, _) = self.asked.as_ref().filter(is_blocked)?;
        let text = format!(
            "{node} has sent nothing since it asked {receiver} {} ago, although messages have reached it: \
             while a handler waits for a reply, another thread has to read standard input",
            tenths(now - at)
        );
        self.once(Mistake::Blocked, &text)
    }

    pub(super) fn once(&mut self, mistake: Mistake, text: &str) -> Option<String> {
        self.told.insert(mistake).then(|| format!("hint: {text}"))
    }
}
