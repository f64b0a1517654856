//! Actions as text.

use glassraft_base::{BrokenRule, BrokenRules, Micros, NodeId, NodeOptions, ReadMode, RequestId};
use glassraft_catalog::snapshot_hash;
use glassraft_world::{
    Action, ClockChange, DiskChange, DurationRange, EventId, Latency, LatencyShape, LinkChange,
    MaelstromOptions, MessageFault, ProgramAction, Workload,
};

use super::escape::escape_bytes;
use super::stored_words;
use super::values::node_names;

/// An action, as its name, its node and `name=value …`. Times are in µs.
pub(super) fn action_text(action: &Action) -> String {
    match action {
        Action::Request {
            node, timeout_us, ..
        } => format!("request {node} timeout={timeout_us}"),
        Action::WithToken { token, action } => {
            format!("as token={token:?} {}", action_text(action))
        }
        Action::External {
            action,
            requires_leader,
        } => {
            let leader = yes_or_no(*requires_leader);
            format!("external requires-leader={leader} {}", action_text(action))
        }
        Action::CancelRequest {
            request: RequestId(id),
        } => format!("cancel request={id}"),
        Action::Crash { node } => format!("crash {node}"),
        Action::Restart { node } => format!("restart {node}"),
        Action::Pause { node } => format!("pause {node}"),
        Action::Resume { node } => format!("resume {node}"),
        Action::Disk { node, change } => format!("disk {node} {}", disk_text(*change)),
        Action::Wipe { node } => format!("wipe {node}"),
        Action::Clock { node, change } => match change {
            ClockChange::Rate(ppm) => format!("clock {node} rate={ppm}"),
            ClockChange::Jump(us) => format!("clock {node} jump={us}"),
        },
        Action::Link { from, to, change } => format!("link {from}>{to} {}", link_text(*change)),
        Action::Partition { groups } => {
            let groups: Vec<String> = groups.iter().map(|group| names_or_dash(group)).collect();
            format!("partition {}", groups.join("|"))
        }
        Action::Heal => "heal".to_owned(),
        Action::Message {
            sent: EventId(sent),
            fault,
        } => format!("message {} sent={sent}", fault_text(*fault)),
        Action::Campaign { node } => format!("campaign {node}"),
        Action::ElectionTimeout { node, ticks } => format!("election-timeout {node} ticks={ticks}"),
        Action::TransferLeader { node, to } => format!("transfer-leader {node} to={to}"),
        Action::Options { node, options } => format!("options {node} {}", options_text(options)),
        Action::Join { node } => format!("join {node}"),
        Action::Reconfigure {
            node,
            voters,
            learners,
        } => format!(
            "reconfigure {node} voters={} learners={}",
            names_or_dash(voters),
            names_or_dash(learners)
        ),
        Action::Workload { workload } => format!("workload {}", workload_text(workload)),
        Action::OpenStream { node, .. } => format!("open {node}"),
        Action::SendOnStream {
            stream: RequestId(id),
            ..
        } => format!("say stream={id}"),
        Action::CloseStream {
            stream: RequestId(id),
        } => format!("close stream={id}"),
        Action::StartProgram { node, words } => command_line_text(*node, words),
        Action::Order { .. }
        | Action::Reseed { .. }
        | Action::NewCluster { .. }
        | Action::TimeoutRange(_)
        | Action::Dial(_)
        | Action::Memo { .. } => command_line_text(
            action.node(),
            &stored_words::write(action).unwrap_or_default(),
        ),
        Action::Program {
            program: RequestId(id),
            input,
        } => format!("program program={id} {}", input_text(input)),
        Action::Output {
            node,
            line,
            is_error,
        } => {
            let stream = if *is_error { "stderr" } else { "stdout" };
            format!("output {node} {stream}={}", escape_bytes(line.as_bytes()))
        }
        Action::Restore { node, config } => format!(
            "restore {node} members={} token={} snapshot={:08x} bytes={}",
            names_or_dash(&config.members),
            escape_bytes(config.token.as_bytes()),
            snapshot_hash(&config.snapshot),
            config.snapshot.len()
        ),
    }
}

fn command_line_text(node: NodeId, words: &[String]) -> String {
    format!("start-program {node} {}", words_text(words))
}

/// The words of a command line, each without blanks.
pub(super) fn words_text(words: &[String]) -> String {
    let words: Vec<String> = words
        .iter()
        .map(|word| escape_bytes(word.as_bytes()))
        .collect();
    words.join(" ")
}

fn input_text(input: &ProgramAction) -> String {
    match input {
        ProgramAction::Line(words) => format!("types {}", words_text(words)),
        ProgramAction::Interrupt => "interrupt".to_owned(),
        ProgramAction::Pause => "pause".to_owned(),
        ProgramAction::Resume => "resume".to_owned(),
        ProgramAction::Kill => "kill".to_owned(),
    }
}

fn names_or_dash(nodes: &[NodeId]) -> String {
    if nodes.is_empty() {
        return "-".to_owned();
    }
    node_names(nodes)
}

fn yes_or_no(value: bool) -> &'static str {
    if value { "yes" } else { "no" }
}

fn range_text(range: DurationRange) -> String {
    format!("{}..{}", range.min_us, range.max_us)
}

fn disk_text(change: DiskChange) -> String {
    match change {
        DiskChange::Sync(latency) => format!("sync={}", range_text(latency)),
        DiskChange::Full(full) => format!("full={}", yes_or_no(full)),
        DiskChange::Lies(lies) => format!("lies={}", yes_or_no(lies)),
    }
}

fn link_text(change: LinkChange) -> String {
    match change {
        LinkChange::Cut(cut) => format!("cut={}", yes_or_no(cut)),
        LinkChange::Latency(Latency {
            min_us,
            max_us,
            shape,
        }) => {
            let shape = match shape {
                LatencyShape::Even => "even",
                LatencyShape::Bell => "bell",
                LatencyShape::LongTail => "long-tail",
            };
            format!("latency={min_us}..{max_us} shape={shape}")
        }
        LinkChange::Loss(ppm) => format!("loss={ppm}"),
        LinkChange::Duplicate(ppm) => format!("duplicate={ppm}"),
        LinkChange::Reorder(ppm) => format!("reorder={ppm}"),
        LinkChange::Bandwidth(bytes) => format!("bandwidth={bytes}"),
    }
}

fn fault_text(fault: MessageFault) -> String {
    match fault {
        MessageFault::Deliver => "deliver".to_owned(),
        MessageFault::Drop => "drop".to_owned(),
        MessageFault::Duplicate => "duplicate".to_owned(),
        MessageFault::Delay(us) => format!("delay by={us}"),
        MessageFault::Hold => "hold".to_owned(),
        MessageFault::Release => "release".to_owned(),
    }
}

fn options_text(options: &NodeOptions) -> String {
    let NodeOptions {
        tick_us,
        election_ticks,
        heartbeat_ticks,
        pre_vote,
        check_quorum,
        max_size_per_message_bytes,
        max_inflight_messages,
        quota_bytes,
        read_mode,
        snapshot_entries,
        catch_up_entries,
        strict_reconfig_check,
        progress_notify_us,
        broken_rules,
    } = options;
    let pre_vote = yes_or_no(*pre_vote);
    let check_quorum = yes_or_no(*check_quorum);
    let read_mode = match read_mode {
        ReadMode::ReadIndex => "read-index",
        ReadMode::Lease => "lease",
    };
    format!(
        "tick_us={tick_us} election_ticks={election_ticks} heartbeat_ticks={heartbeat_ticks} \
         max_size_per_message_bytes={max_size_per_message_bytes} \
         max_inflight_messages={max_inflight_messages} quota_bytes={quota_bytes} \
         snapshot_entries={snapshot_entries} catch_up_entries={catch_up_entries} \
         pre_vote={pre_vote} check_quorum={check_quorum} read_mode={read_mode}{}{}",
        newer_options_text(*strict_reconfig_check, *progress_notify_us),
        broken_rules_text(*broken_rules)
    )
}

/// The newer options as text. It is empty for the defaults, so that the hashes of old runs stay the same.
fn newer_options_text(strict_reconfig_check: bool, progress_notify_us: Micros) -> String {
    let mut text = String::new();
    if !strict_reconfig_check {
        text += " strict_reconfig_check=no";
    }
    if progress_notify_us != NodeOptions::default().progress_notify_us {
        text += &format!(" progress_notify_us={progress_notify_us}");
    }
    text
}

/// The broken rules as text. It is empty if there are none, so that the hashes of old runs stay the same.
fn broken_rules_text(rules: BrokenRules) -> String {
    let rules: Vec<_> = rules.iter().map(BrokenRule::name).collect();
    match rules[..] {
        [] => String::new(),
        _ => format!(" broken_rules={}", rules.join(",")),
    }
}

fn workload_text(workload: &Workload) -> String {
    let Workload {
        clients,
        keys,
        read_percent,
        serializable_percent,
        think,
        timeout_us,
        lin_kv,
        exercise,
        maelstrom,
    } = workload;
    // Nothing for other workloads, so that the hashes of old runs stay the same.
    let lin_kv = if *lin_kv { " lin_kv=yes" } else { "" };
    let exercise_field =
        exercise.map_or(String::new(), |known| format!(" exercise={}", known.name()));
    let options = if *maelstrom == MaelstromOptions::default() {
        String::new()
    } else {
        let topology = maelstrom.topology.name();
        let model = maelstrom.model.name();
        let MaelstromOptions {
            availability_ppm,
            is_strict,
            is_final,
            ..
        } = maelstrom;
        format!(
            " topology={topology} model={model} availability={availability_ppm} strict={is_strict} final={is_final}"
        )
    };
    format!(
        "clients={clients} keys={keys} read_percent={read_percent} \
         serializable_percent={serializable_percent} think={} timeout={timeout_us}{lin_kv}{exercise_field}{options}",
        range_text(*think)
    )
}

#[cfg(test)]
mod tests {
    use super::action_text;
    use glassraft_base::etcd_api::{PutRequest, Request};
    use glassraft_base::{NodeId, NodeOptions};
    use glassraft_world::{
        Action, ClockChange, DiskChange, DurationRange, EventId, Latency, LatencyShape, LinkChange,
        MessageFault, Workload,
    };

    fn n(number: u8) -> NodeId {
        NodeId::new(number).expect("numbered from 1")
    }

    #[test]
    fn each_action_has_its_words() {
        let node = n(1);
        let span = DurationRange {
            min_us: 1,
            max_us: 2,
        };
        let latency = Latency {
            min_us: 1,
            max_us: 2,
            shape: LatencyShape::LongTail,
        };
        let disk = |change| Action::Disk { node, change };
        let clock = |change| Action::Clock { node, change };
        let link = |change| Action::Link {
            from: node,
            to: n(2),
            change,
        };
        let fault = |fault| Action::Message {
            sent: EventId(7),
            fault,
        };
        let request = Action::Request {
            node,
            request: Request::Put(PutRequest::default()),
            timeout_us: 5,
        };
        for (action, text) in [
            (request, "request n1 timeout=5"),
            (Action::Crash { node }, "crash n1"),
            (Action::Restart { node }, "restart n1"),
            (Action::Pause { node }, "pause n1"),
            (Action::Resume { node }, "resume n1"),
            (disk(DiskChange::Sync(span)), "disk n1 sync=1..2"),
            (disk(DiskChange::Full(true)), "disk n1 full=yes"),
            (disk(DiskChange::Lies(false)), "disk n1 lies=no"),
            (Action::Wipe { node }, "wipe n1"),
            (clock(ClockChange::Rate(-500)), "clock n1 rate=-500"),
            (clock(ClockChange::Jump(500)), "clock n1 jump=500"),
            (link(LinkChange::Cut(true)), "link n1>n2 cut=yes"),
            (
                link(LinkChange::Latency(latency)),
                "link n1>n2 latency=1..2 shape=long-tail",
            ),
            (link(LinkChange::Loss(9)), "link n1>n2 loss=9"),
            (link(LinkChange::Duplicate(9)), "link n1>n2 duplicate=9"),
            (link(LinkChange::Reorder(9)), "link n1>n2 reorder=9"),
            (link(LinkChange::Bandwidth(9)), "link n1>n2 bandwidth=9"),
            (
                Action::Partition {
                    groups: vec![vec![n(1), n(2)], vec![n(3), n(4), n(5)]],
                },
                "partition n1,n2|n3,n4,n5",
            ),
            (Action::Heal, "heal"),
            (fault(MessageFault::Deliver), "message deliver sent=7"),
            (fault(MessageFault::Drop), "message drop sent=7"),
            (fault(MessageFault::Duplicate), "message duplicate sent=7"),
            (fault(MessageFault::Delay(3)), "message delay by=3 sent=7"),
            (fault(MessageFault::Hold), "message hold sent=7"),
            (fault(MessageFault::Release), "message release sent=7"),
            (Action::Campaign { node }, "campaign n1"),
            (
                Action::ElectionTimeout { node, ticks: 12 },
                "election-timeout n1 ticks=12",
            ),
            (
                Action::TransferLeader { node, to: n(2) },
                "transfer-leader n1 to=n2",
            ),
            (
                Action::Options {
                    node,
                    options: Box::new(NodeOptions::default()),
                },
                "options n1 tick_us=100000 election_ticks=10 heartbeat_ticks=1 \
                 max_size_per_message_bytes=1048576 max_inflight_messages=512 \
                 quota_bytes=67108864 snapshot_entries=100000 catch_up_entries=5000 \
                 pre_vote=no check_quorum=yes read_mode=read-index",
            ),
            (Action::Join { node }, "join n1"),
            (
                Action::Reconfigure {
                    node,
                    voters: vec![n(1), n(2)],
                    learners: Vec::new(),
                },
                "reconfigure n1 voters=n1,n2 learners=-",
            ),
            (
                Action::Workload {
                    workload: Workload::default(),
                },
                "workload clients=0 keys=10 read_percent=50 serializable_percent=0 \
                 think=200000..2000000 timeout=5000000",
            ),
        ] {
            assert_eq!(action_text(&action), text);
        }
    }
}
