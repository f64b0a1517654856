//! The words of an order to the paper's Raft.

use glassraft_base::NodeId;
use glassraft_world::orders::{Deferral, Order, Request, RuleChange, Setting};

use super::row;
use super::values::{list, number, read_list, read_optional};

/// The words, with blanks between them.
pub(super) fn write(order: &Order) -> String {
    match order {
        Order::Load(rows) => {
            let words = ["load".to_owned()]
                .into_iter()
                .chain(rows.iter().map(row::write));
            Vec::from_iter(words).join(" ")
        }
        Order::Set(setting) => format!("set {setting}"),
        Order::Hand { from, request } => format!("hand {from} {}", write_request(request)),
        Order::Stand { term, asks } => format!("stand {term} {}", list(asks)),
        Order::Hold { to, copies } => format!("hold {to} {copies}"),
        Order::Members(nodes) => format!("members {}", list(nodes)),
        Order::Reconfigure(nodes) => format!("reconfigure {}", list(nodes)),
        Order::AddMember(node) => format!("add-member {node}"),
        Order::RemoveMember(node) => format!("remove-member {node}"),
        Order::Snapshot(through) => format!("snapshot {}", list(through.as_slice())),
        Order::CrashInSnapshot => "crash-in-snapshot".to_owned(),
        Order::Timeouts(spans) => format!("timeouts {}", list(spans)),
        Order::Defer(Deferral::Applying(index)) => format!("defer applying {index}"),
        Order::Defer(Deferral::Committing) => "defer committing".to_owned(),
        Order::Defer(Deferral::Finishing) => "defer finishing".to_owned(),
        Order::Defer(Deferral::Nothing) => "defer nothing".to_owned(),
        Order::ProposeRival => "propose-rival".to_owned(),
        Order::Propose { count } => format!("propose {count}"),
        Order::Replicate { to, through, once } => {
            let suffix = if *once { "-once" } else { "" };
            format!("replicate{suffix} {to} {}", list(through.as_slice()))
        }
    }
}

pub(super) fn read(words: &[&str]) -> Option<Order> {
    Some(match *words {
        ["load", ref rows @ ..] => {
            let rows = rows.iter().map(|row| row::read(row));
            Order::Load(rows.collect::<Option<_>>()?)
        }
        ["set", name, value] => Order::Set(read_setting(name, value)?),
        ["hand", from, ref request @ ..] => Order::Hand {
            from: NodeId::parse(from)?,
            request: read_request(request)?,
        },
        ["stand", term, asks] => Order::Stand {
            term: number(term)?,
            asks: read_list(asks, NodeId::parse)?,
        },
        ["hold", to, copies] => Order::Hold {
            to: NodeId::parse(to)?,
            copies: number(copies)?,
        },
        ["members", nodes] => Order::Members(read_list(nodes, NodeId::parse)?),
        ["reconfigure", nodes] => Order::Reconfigure(read_list(nodes, NodeId::parse)?),
        ["add-member", node] => Order::AddMember(NodeId::parse(node)?),
        ["remove-member", node] => Order::RemoveMember(NodeId::parse(node)?),
        ["snapshot", through] => Order::Snapshot(read_optional(through, number)?),
        ["crash-in-snapshot"] => Order::CrashInSnapshot,
        ["timeouts", spans] => Order::Timeouts(read_list(spans, number)?),
        ["defer", "applying", index] => Order::Defer(Deferral::Applying(number(index)?)),
        ["defer", "committing"] => Order::Defer(Deferral::Committing),
        ["defer", "finishing"] => Order::Defer(Deferral::Finishing),
        ["defer", "nothing"] => Order::Defer(Deferral::Nothing),
        ["propose-rival"] => Order::ProposeRival,
        ["propose", count] => Order::Propose {
            count: number(count)?,
        },
        [name @ ("replicate" | "replicate-once"), to, through] => Order::Replicate {
            to: NodeId::parse(to)?,
            through: read_optional(through, number)?,
            once: name == "replicate-once",
        },
        _ => return None,
    })
}

fn write_request(request: &Request) -> String {
    match request {
        Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
        } => format!(
            "append-entries {term} {prev_log_index} {prev_log_term} {} {leader_commit}",
            list(entries)
        ),
        Request::RequestVote {
            term,
            last_log_index,
            last_log_term,
        } => format!("request-vote {term} {last_log_index} {last_log_term}"),
        Request::InstallSnapshot {
            term,
            last_included_index,
            last_included_term,
        } => format!("install-snapshot {term} {last_included_index} {last_included_term}"),
    }
}

fn read_request(words: &[&str]) -> Option<Request> {
    Some(match words {
        ["append-entries", term, index, log_term, entries, commit] => Request::AppendEntries {
            term: number(term)?,
            prev_log_index: number(index)?,
            prev_log_term: number(log_term)?,
            entries: read_list(entries, number)?,
            leader_commit: number(commit)?,
        },
        ["install-snapshot", term, index, log_term] => Request::InstallSnapshot {
            term: number(term)?,
            last_included_index: number(index)?,
            last_included_term: number(log_term)?,
        },
        ["request-vote", term, index, log_term] => Request::RequestVote {
            term: number(term)?,
            last_log_index: number(index)?,
            last_log_term: number(log_term)?,
        },
        _ => return None,
    })
}

/// Reads a setting as it is displayed.
fn read_setting(name: &str, value: &str) -> Option<Setting> {
    Some(match (name, value) {
        ("no-op", "on" | "off") => Setting::NoOp(value == "on"),
        ("fast-back-up", "on" | "off") => Setting::FastBackUp(value == "on"),
        ("timers", "on" | "off") => Setting::Timers(value == "on"),
        ("sending", "on" | "off") => Setting::Sending(value == "on"),
        ("max-entries", "off") => Setting::MaxEntries(None),
        ("max-entries", _) => Setting::MaxEntries(Some(value.parse().ok()?)),
        ("snapshot-entries", "off") => Setting::SnapshotEntries(None),
        ("snapshot-entries", _) => Setting::SnapshotEntries(Some(value.parse().ok()?)),
        ("read-index", "on" | "off") => Setting::ReadIndex(value == "on"),
        ("heartbeat-us", "off") => Setting::Heartbeat(None),
        ("heartbeat-us", _) => Setting::Heartbeat(Some(value.parse().ok()?)),
        ("break", _) => Setting::Break(RuleChange::from_name(value)?),
        ("keep", _) => Setting::Keep(RuleChange::from_name(value)?),
        _ => return None,
    })
}
