//! A request that the user makes up for a node of the paper's Raft.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

/// The most entries that the form begins with.
const MAX_PREFILLED: usize = 32;

/// The field with the terms of the entries. All others are numbers.
const ENTRIES: &str = "entries";

/// A call of Figure 2 or Figure 13.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Call {
    AppendEntries,
    RequestVote,
    InstallSnapshot,
}

impl Call {
    pub const ALL: [Self; 3] = [
        Self::AppendEntries,
        Self::RequestVote,
        Self::InstallSnapshot,
    ];

    /// The name of the RPC, which is the same in the paper, in the console and in every language.
    pub fn name(self) -> &'static str {
        match self {
            Self::AppendEntries => "AppendEntries",
            Self::RequestVote => "RequestVote",
            Self::InstallSnapshot => "InstallSnapshot",
        }
    }
}

/// A request as it is typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandMade {
    pub call: Call,
    pub from: NodeId,
    pub to: NodeId,
    /// The paper's names with their values. The first is the term.
    pub fields: Vec<(&'static str, String)>,
}

impl HandMade {
    /// What a node would send now. If `from` is missing or is the receiver, that is the leader, a candidate, or else the
    /// first other node. `None` if there is no other node.
    pub fn new(frame: &Frame, call: Call, from: Option<NodeId>, to: NodeId) -> Option<Self> {
        let role = match call {
            Call::AppendEntries | Call::InstallSnapshot => Role::Leader,
            Call::RequestVote => Role::Candidate,
        };
        let others = frame.nodes.iter().rev().filter(|node| node.node != to);
        let sender = others.max_by_key(|node| {
            let term_in_role = (node.role() == Some(role)).then_some(node.term);
            (Some(node.node) == from, term_in_role)
        })?;
        let receiver = frame.node(to)?;
        let is_new_term = match call {
            Call::AppendEntries | Call::InstallSnapshot => {
                receiver.role() == Some(role) && receiver.term == sender.term
            }
            Call::RequestVote => sender.role() != Some(role),
        };
        let term = (sender.term + u64::from(is_new_term)).max(1);
        let mut fields = vec![("term", term.to_string())];
        fields.extend(match call {
            Call::AppendEntries => append_entries(frame, sender, to),
            Call::InstallSnapshot => {
                let mut ends = [sender.first_index - 1, sender.commit].into_iter();
                let index = ends.find(|end| *end > 0).unwrap_or(sender.last_index());
                place(["lastIncludedIndex", "lastIncludedTerm"], sender, index)
            }
            Call::RequestVote => {
                place(["lastLogIndex", "lastLogTerm"], sender, sender.last_index())
            }
        });
        Some(Self {
            call,
            from: sender.node,
            to,
            fields,
        })
    }

    /// Whether a field takes a list of terms.
    pub fn is_list(field: &str) -> bool {
        field == ENTRIES
    }

    /// The console line that delivers the request.
    ///
    /// # Errors
    /// The name of the first field that cannot be read.
    pub fn line(&self) -> Result<String, &'static str> {
        let term = self.fields.first().and_then(|(_, typed)| number(typed));
        let start = format!("hand {} {} from {}", self.to, self.call.name(), self.from);
        self.fields.iter().try_fold(start, |line, (name, typed)| {
            let value = match *name {
                ENTRIES => terms(typed, term.unwrap_or(0)),
                _ => number(typed).map(|number| number.to_string()),
            };
            Ok(format!("{line} {name} {}", value.ok_or(*name)?))
        })
    }
}

/// Whether an entry comes from a table or a hand-made message, so that its value only repeats its index and its term.
pub fn is_made_up(entry: &LogEntry) -> bool {
    Subject::of_entry(entry).place().is_some()
}

fn place(names: [&'static str; 2], node: &NodeFrame, index: u64) -> Vec<(&'static str, String)> {
    let term = node.term_at(index).unwrap_or(0);
    let values = [index, term].map(|value| value.to_string());
    names.into_iter().zip(values).collect()
}

/// The entries from nextIndex on. A node that does not lead has none to send.
fn append_entries(frame: &Frame, sender: &NodeFrame, to: NodeId) -> Vec<(&'static str, String)> {
    let progress = frame.progress(sender.node, to);
    let next = progress.map_or(sender.last_index() + 1, |peer| {
        peer.next_index().max(sender.first_index)
    });
    let entries = (next..).map_while(|index| sender.entry(index));
    let all = entries.map(|entry| entry.term().to_string());
    let terms: Vec<String> = all.take(MAX_PREFILLED).collect();
    let mut fields = place(["prevLogIndex", "prevLogTerm"], sender, next - 1);
    fields.push((ENTRIES, terms.join(" ")));
    fields.push(("leaderCommit", sender.commit.to_string()));
    fields
}

fn number(typed: &str) -> Option<u64> {
    typed.trim().parse().ok()
}

/// Terms as the console takes them. No entry is later than its request, so `224` in a request of term 4 is three entries.
fn terms(typed: &str, latest: u64) -> Option<String> {
    let parts = typed.split(|letter: char| letter.is_whitespace() || ",[]".contains(letter));
    let words: Vec<&str> = parts.filter(|word| !word.is_empty()).collect();
    let is_digits = |word: &str| word.bytes().all(|digit| digit.is_ascii_digit());
    match words[..] {
        [] | ["-"] => Some("-".to_owned()),
        _ if !words.iter().copied().all(is_digits) => None,
        [only] if number(only).is_none_or(|term| term > latest) => Some(only.to_owned()),
        _ => Some(format!("[{}]", words.join(","))),
    }
}

#[cfg(test)]
mod tests {
    use glassraft_console::parse_actions;
    use glassraft_logs::Table;
    use glassraft_raft::load_order;
    use glassraft_run::Run;
    use glassraft_world::orders::{Order, Request};
    use glassraft_world::{Setup, SystemKind};

    use super::*;

    #[test]
    fn the_form_begins_with_the_leaders_request_and_reads_entries_as_people_type_them() {
        let table = Table::read("12 1246 124; n2 leads term 12; n2 nextIndex n1 3; n2 commit 1");
        let load = load_order(table.expect("it is valid").table()).expect("it is possible");
        let mut setup = Setup::of_system(SystemKind::Raft);
        setup.nodes = 3;
        let mut run = Run::new(setup, 1).expect("the setup is valid");
        run.act(load.action()).expect("nothing has happened yet");
        let to = NodeId::new(1).expect("numbers start at 1");
        let mut form =
            HandMade::new(run.frame(), Call::AppendEntries, None, to).expect("it has peers");
        let line = "hand n1 AppendEntries from n2 term 12 prevLogIndex 2 prevLogTerm 2 entries [4,6] leaderCommit 1";
        assert_eq!(form.line().as_deref(), Ok(line));
        for (typed, terms) in [
            ("", &[][..]),
            ("224", &[2, 2, 4]),
            ("12", &[12]),
            (" 9, 10 ", &[9, 10]),
        ] {
            form.fields[3].1 = typed.to_owned();
            let actions = parse_actions(&run, &form.line().expect("it is readable"));
            let order = actions.and_then(|actions| actions.first()?.order().cloned());
            let Some(Order::Hand {
                request: Request::AppendEntries { entries, .. },
                ..
            }) = order
            else {
                panic!("“{typed}” gives {order:?}");
            };
            assert_eq!(entries, terms, "{typed}");
        }
        form.fields[3].1 = "2; kill n1".to_owned();
        assert_eq!(form.line(), Err(ENTRIES));
        form.fields[1].1 = "-1".to_owned();
        assert_eq!(form.line(), Err("prevLogIndex"));
    }
}
