//! The answers about a table, whose "yes" real nodes have confirmed by playing its history.

use glassraft_base::{Micros, NodeId};
use glassraft_console::notation;
use glassraft_logs::{Answers, Duty, Effort, Held, HistoryStep, Table};
use glassraft_run::Run;
use glassraft_world::orders::{Deferral, Order, Request, Setting};
use glassraft_world::{Action, DurationRange, LinkChange, Setup, SystemKind};

/// The time of a message or a disk write. It is so short that hardly any clock ticks in a whole history.
const DELAY_US: Micros = 1;

/// The time after an action, which is enough to time out through all terms of a table, or to back up through a whole log.
const PAUSE_US: Micros = 2_000;

/// The most entries that one `propose` appends.
const MAX_PROPOSED: u64 = 64;

/// The answers that the app and the command line give. They say that Raft can reach the table only if real nodes have
/// played the history, and have ended with all that the table states.
#[must_use]
pub fn replayed_answers(table: &Table, effort: Effort) -> Answers {
    Answers::replayed(table, effort, |history_steps| replay(table, history_steps))
}

fn replay(table: &Table, history_steps: &[HistoryStep]) -> Option<Vec<Held>> {
    let nodes = table.nodes().last()?.number();
    let mut setup = Setup {
        nodes,
        ..Setup::of_system(SystemKind::Raft)
    };
    let latency = &mut setup.network.latency;
    latency.min_us = DELAY_US;
    latency.max_us = DELAY_US;
    setup.disk.sync = DurationRange {
        min_us: DELAY_US,
        max_us: DELAY_US,
    };
    let mut run = Run::new(setup, 0).ok()?;
    run.stop_keeping_frames();
    for setting in [Setting::Timers(false), Setting::Sending(false)] {
        run.act(Order::Set(setting).action()).ok()?;
    }
    if let Some(members) = table.members() {
        run.act(Order::Members(members.to_vec()).action()).ok()?;
    }
    let mut crashed = vec![None; nodes.into()];
    for history_step in history_steps {
        if let HistoryStep::Crash(node) = *history_step {
            crashed[node.index()] = Some(Held {
                is_down: true,
                ..held(&run, node)?
            });
        }
        for (action, _) in actions(history_step) {
            run.act(action).ok()?;
            run.advance(run.now() + PAUSE_US);
        }
    }
    NodeId::first(nodes)
        .zip(crashed)
        .map(|(node, last)| last.or_else(|| held(&run, node)))
        .collect()
}

fn held(run: &Run, node: NodeId) -> Option<Held> {
    let real = run.real_raft_node(node)?;
    Some(Held {
        term: real.term,
        vote: real.vote,
        commit: usize::try_from(real.commit).ok()?,
        leads: real.next_index.is_some(),
        is_down: real.is_down,
        log: real.log,
        configurations: real.configurations,
        snapshot: usize::try_from(real.snapshot).ok()?,
        applied: usize::try_from(real.applied.unwrap_or(real.commit)).ok()?,
        is_candidate: real.votes.is_some(),
        matched: real
            .match_index
            .into_iter()
            .flatten()
            .flat_map(usize::try_from)
            .collect(),
    })
}

/// The counts of the proposals that append so many entries.
pub(super) fn batches(count: u64) -> impl Iterator<Item = u64> {
    (0..count.div_ceil(MAX_PROPOSED))
        .map(move |batch| (count - batch * MAX_PROPOSED).min(MAX_PROPOSED))
}

/// The console line with which a node stands for election.
pub(super) fn stand_line(node: NodeId, term: u64, asks: &[NodeId]) -> String {
    match asks {
        [] => format!("stand {node} term {term} asks nobody\n"),
        _ => format!("stand {node} term {term} asks {}\n", notation::nodes(asks)),
    }
}

/// The actions that bring a step about, each with the console lines that do the same.
pub(super) fn actions(history_step: &HistoryStep) -> Vec<(Action, String)> {
    let crash = |node| (Action::Crash { node }, format!("kill {node}\n"));
    match *history_step {
        HistoryStep::Stand {
            node,
            term,
            ref asks,
            is_answered,
        } => {
            let order = Order::Stand {
                term,
                asks: asks.clone(),
            };
            exchange(
                node,
                asks,
                is_answered,
                (order.at(node), stand_line(node, term, asks)),
            )
        }
        HistoryStep::LateRequest {
            from,
            to,
            term,
            last: (last_log_term, index),
        } => {
            let request = Request::RequestVote {
                term,
                last_log_index: index as u64,
                last_log_term,
            };
            let lines = format!(
                "hand {to} RequestVote from {from} term {term} lastLogIndex {index} lastLogTerm {last_log_term}\nrun 500ms\n"
            );
            vec![(Order::Hand { from, request }.at(to), lines)]
        }
        HistoryStep::Append { leader, count: all } => batches(all as u64)
            .map(|count| {
                (
                    Order::Propose { count }.at(leader),
                    format!("propose {leader} {count}\n"),
                )
            })
            .collect(),
        HistoryStep::Replicate {
            leader,
            to,
            through,
            is_answered,
        } => {
            let order = Order::Replicate {
                to,
                through: Some(through as u64),
                once: false,
            };
            let line = format!("replicate {leader} > {to} through {through}\n");
            exchange(leader, &[to], is_answered, (order.at(leader), line))
        }
        HistoryStep::Restart(node) => vec![
            crash(node),
            (Action::Restart { node }, format!("restart {node}\n")),
        ],
        HistoryStep::Crash(node) => vec![crash(node)],
        HistoryStep::Configure {
            leader,
            ref configuration,
            single,
        } => vec![change(leader, &configuration.voters, single)],
        HistoryStep::BackUp { leader, to, count } => {
            let order = Order::Replicate {
                to,
                through: Some(0),
                once: true,
            };
            vec![
                (
                    order.at(leader),
                    format!("replicate {leader} > {to} through 0 once\n")
                );
                count
            ]
        }
        HistoryStep::Snapshot(node, index) => vec![(
            Order::Snapshot(Some(index as u64)).at(node),
            format!("snapshot {node} through {index}\n"),
        )],
        HistoryStep::Defer(node, duty) => vec![deferral(node, duty)],
    }
}

fn change(leader: NodeId, members: &[NodeId], single: Option<NodeId>) -> (Action, String) {
    let (order, words) = match single {
        Some(node) if members.contains(&node) => {
            (Order::AddMember(node), format!("member add {node}"))
        }
        Some(node) => (Order::RemoveMember(node), format!("member remove {node}")),
        None => (
            Order::Reconfigure(members.to_vec()),
            format!("reconfigure {}", notation::nodes(members)),
        ),
    };
    (order.at(leader), format!("{words} on {leader}\n"))
}

fn deferral(node: NodeId, duty: Duty) -> (Action, String) {
    let (deferred, words) = match duty {
        Duty::Applying(index) => (
            Deferral::Applying(index as u64),
            format!("applying after {index}"),
        ),
        Duty::Committing => (Deferral::Committing, "committing".to_owned()),
        Duty::Finishing => (Deferral::Finishing, "finishing".to_owned()),
    };
    (
        Order::Defer(deferred).at(node),
        format!("defer {node} {words}\n"),
    )
}

/// A node's requests to some peers. If they are not answered, the links back are cut meanwhile.
fn exchange(
    node: NodeId,
    peers: &[NodeId],
    is_answered: bool,
    requests: (Action, String),
) -> Vec<(Action, String)> {
    if is_answered {
        return vec![requests];
    }
    let cuts = peers.iter().map(|&from| {
        (
            Action::Link {
                from,
                to: node,
                change: LinkChange::Cut(true),
            },
            format!("cut {from} > {node}\n"),
        )
    });
    cuts.chain([requests, (Action::Heal, "heal\n".to_owned())])
        .collect()
}
