//! Writes lines as JSON, with the names and habits that differ from lab to lab.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use glassraft_base::NodeId;
use glassraft_tests::chaos::Dice;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind, Packet};

use super::disk::Persistent;
use super::line::{Kind, Line};

/// How a lab writes what it does.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Dialect {
    /// What precedes `Term` in RequestVote, in a leader's requests and in replies.
    candidate: &'static str,
    leader: &'static str,
    follower: &'static str,
    entries: &'static str,
    leader_commit: &'static str,
    vote_granted: &'static str,
    entry_term: &'static str,
    command: &'static str,
    /// The term of a new node.
    first_term: i64,
    /// Whether the saved log begins with an entry for index 0, or for the end of the snapshot.
    has_dummy: bool,
    saves_vote_first: bool,
    pub(crate) saves: bool,
    /// Whether the service sees no no-op entries, and numbers the others without gaps.
    pub(crate) hides_no_ops: bool,
}

impl Dialect {
    /// The names of Figure 2, and the habits of most labs.
    pub(crate) const USUAL: Self = Self {
        candidate: "",
        leader: "",
        follower: "",
        entries: "Entries",
        leader_commit: "LeaderCommit",
        vote_granted: "VoteGranted",
        entry_term: "Term",
        command: "Command",
        first_term: 0,
        has_dummy: true,
        saves_vote_first: false,
        saves: true,
        hides_no_ops: false,
    };

    /// A lab may do without saves only if none of its nodes crashes.
    pub(crate) fn random(dice: &mut Dice, has_crashes: bool) -> Self {
        Self {
            candidate: dice.choose(&["", "Candidate"]),
            leader: dice.choose(&["", "Leader"]),
            follower: dice.choose(&["", "Follower"]),
            entries: dice.choose(&["Entries", "Logs"]),
            leader_commit: dice.choose(&["LeaderCommit", "LeaderCommitIndex", "CommittedIndex"]),
            vote_granted: dice.choose(&["VoteGranted", "Voted"]),
            entry_term: dice.choose(&["Term", "CommandTerm"]),
            command: dice.choose(&["Command", "Data", "Cmd"]),
            first_term: dice.choose(&[0, 0, 0, 0, 0, -1]),
            has_dummy: dice.roll(2) == 0,
            saves_vote_first: dice.roll(3) == 0,
            saves: has_crashes || dice.roll(2) == 0,
            hides_no_ops: dice.roll(2) == 0,
        }
    }

    /// Whether such a lab writes the line at all.
    pub(crate) fn shows(&self, line: &Line) -> bool {
        match &line.kind {
            Kind::Save(_) => self.saves,
            Kind::Apply(entry) => !(self.hides_no_ops && is_no_op(entry)),
            _ => true,
        }
    }

    /// The file of one test, with the lines that the lab [shows](Self::shows).
    pub(crate) fn write(&self, nodes: u8, lines: &[Line]) -> String {
        let no_ops = lines.iter().filter_map(|line| match &line.kind {
            Kind::Apply(entry) if !self.shows(line) => Some(entry.index()),
            _ => None,
        });
        let has_snapshot =
            |line: &Line| matches!(&line.kind, Kind::Save(state) if state.last_included_index > 0);
        let mut writer = Writer {
            dialect: self,
            hidden: no_ops.collect(),
            has_snapshots: lines.iter().any(has_snapshot),
            saved: vec![Vec::new(); nodes.into()],
        };
        let mut text = format!("{{\"t\":0,\"ev\":\"begin\",\"nodes\":{nodes}}}\n");
        for line in lines.iter().filter(|line| self.shows(line)) {
            let at = line.at;
            let name = line.kind.name();
            let node = line.node.index();
            let fields = writer.fields(line);
            writeln!(text, r#"{{"t":{at},"ev":"{name}","node":{node}{fields}}}"#)
                .expect("a string has room");
        }
        text
    }

    fn term(&self, term: impl Into<u64>) -> i64 {
        self.first_term.saturating_add_unsigned(term.into())
    }

    fn entry(&self, term: u64, command: &str) -> String {
        let term_name = self.entry_term;
        let command_name = self.command;
        format!(
            r#"{{"{term_name}":{},"{command_name}":{command}}}"#,
            self.term(term)
        )
    }

    fn entries<'a>(&'a self, entries: &'a [LogEntry]) -> impl Iterator<Item = String> {
        entries.iter().map(|it| self.entry(it.term(), &command(it)))
    }

    /// The name of the call, and its arguments.
    fn request(&self, request: Packet, entries: &[LogEntry]) -> (&'static str, String) {
        let Self {
            candidate, leader, ..
        } = self;
        let term = self.term(request.term);
        let log_term = self.term(request.log_term);
        let from = request.from.index();
        let index = request.index;
        match request.kind {
            MessageKind::VoteRequest => (
                "RequestVote",
                format!(
                    r#""{candidate}Term":{term},"CandidateId":{from},"{candidate}LastLogIndex":{index},"{candidate}LastLogTerm":{log_term}"#
                ),
            ),
            MessageKind::Snapshot => (
                "InstallSnapshot",
                format!(
                    r#""{leader}Term":{term},"LeaderId":{from},"LastIncludedIndex":{index},"LastIncludedTerm":{log_term},"Data":"64 bytes""#
                ),
            ),
            _ => (
                "AppendEntries",
                format!(
                    r#""{leader}Term":{term},"LeaderId":{from},"PrevLogIndex":{index},"PrevLogTerm":{log_term},"{}":[{}],"{}":{}"#,
                    self.entries,
                    Vec::from_iter(self.entries(entries)).join(","),
                    self.leader_commit,
                    request.commit
                ),
            ),
        }
    }

    fn reply(&self, request: Packet, reply: Packet) -> String {
        let term = format!(r#""{}Term":{}"#, self.follower, self.term(reply.term));
        match request.kind {
            MessageKind::VoteRequest => {
                format!(r#"{term},"{}":{}"#, self.vote_granted, !reply.reject)
            }
            MessageKind::Snapshot => term,
            _ => format!(r#"{term},"Success":{}"#, !reply.reject),
        }
    }
}

fn is_no_op(entry: &LogEntry) -> bool {
    entry.as_command() == Some("noop")
}

fn command(entry: &LogEntry) -> String {
    let text = if is_no_op(entry) {
        None
    } else {
        entry.as_command()
    };
    serde_json::to_string(&text).expect("a text can be written as JSON")
}

struct Writer<'a> {
    dialect: &'a Dialect,
    /// The indexes of the no-op entries that the service does not see.
    hidden: BTreeSet<u64>,
    /// A lab with snapshots has their index and term in every save.
    has_snapshots: bool,
    /// The list in each node's latest save of its present life.
    saved: Vec<Vec<String>>,
}

impl Writer<'_> {
    /// What follows the node in a line.
    fn fields(&mut self, line: &Line) -> String {
        let id = line.kind.call().map_or(0, |call| call + 1);
        match &line.kind {
            Kind::Start | Kind::Crash => {
                self.saved[line.node.index()].clear();
                String::new()
            }
            Kind::Send {
                request, entries, ..
            } => {
                let (rpc, arguments) = self.dialect.request(*request, entries);
                let to = request.to.index();
                format!(r#","id":{id},"to":{to},"rpc":"{rpc}","args":{{{arguments}}}"#)
            }
            Kind::Recv { .. } => format!(r#","id":{id}"#),
            Kind::Reply { request, reply, .. } => {
                let fields = self.dialect.reply(*request, *reply);
                format!(r#","id":{id},"reply":{{{fields}}}"#)
            }
            Kind::Return { is_ok, .. } => format!(r#","id":{id},"ok":{is_ok}"#),
            Kind::Apply(entry) => {
                let index = entry.index() - self.hidden.range(..entry.index()).count() as u64;
                format!(r#","index":{index},"command":{}"#, command(entry))
            }
            Kind::Save(state) => format!(r#","state":[{}]"#, self.state(line.node, state)),
        }
    }

    fn state(&mut self, node: NodeId, state: &Persistent) -> String {
        let dialect = self.dialect;
        let dummy = dialect.entry(state.last_included_term, "null");
        let first = dialect.has_dummy.then_some(dummy).into_iter();
        let list: Vec<String> = first.chain(dialect.entries(&state.log)).collect();
        let before = &mut self.saved[node.index()];
        let pairs = before.iter().zip(&list);
        let keep = pairs.take_while(|(old, new)| old == new).count();
        let mut values = vec![
            dialect.term(state.term).to_string(),
            state.vote.map_or("-1".into(), |it| it.index().to_string()),
            format!(r#"{{"keep":{keep},"add":[{}]}}"#, list[keep..].join(",")),
        ];
        *before = list;
        if dialect.saves_vote_first {
            values.swap(0, 1);
        }
        if self.has_snapshots {
            values.push(state.last_included_index.to_string());
            values.push(dialect.term(state.last_included_term).to_string());
        }
        values.join(",")
    }
}
