//! *Where things stand* is true at each stop, says the same when the user returns to it, and gives nothing away.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::outcome::{Catalogs, Leader, RequestFate, Standing};
use glassraft_lessons::lesson::{LessonSource, built_in_lessons};
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use glassraft_run::{Asked, Frame, NodeFrame, NodeState, Told};
use glassraft_world::SystemKind;
use glassraft_world::raft_log::Subject;
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;

use crate::session::Store;
use crate::words::{KnownKeys, standing};

use super::alternatives::{self, at_rest};
use super::outcome_captions::after;
use super::played::Findings;
use super::{conclude, endings, sampled_seeds};

const ACTIONS_PER_RUN: usize = 14;

/// The text of the panel, with a line for the cluster and one for each request.
fn report(store: &Store) -> String {
    let view = store.view();
    let system = view.setup.system;
    let state = view.throttled.standing.as_ref().expect("it is shown");
    let mut lines = vec![standing::cluster(system, view.frame.nodes.len(), state).text()];
    for row in &state.requests {
        let index = row.index.map(|own| format!("#{own} ")).unwrap_or_default();
        let request = standing::request(&row.exchange, &KnownKeys::default()).text();
        let fate = standing::fate(system, row).unwrap_or_default().text();
        lines.push(format!(
            "{index}{request} | {fate} | {}",
            standing::answer(&row.exchange)
        ));
    }
    lines.join("\n")
}

/// What the lecturer does, and the lines of the panel.
#[rustfmt::skip]
const REPORTS: &[(SystemKind, &str, &[&str])] = &[
    (SystemKind::Etcd, "n2$ etcdctl put x 1 &; etcdctl put x 2 &; skip; get; skip; etcdctl del /shelf/4 &; skip", &[
        "n1 leads term 1, and reaches every other node. All five catalogs are identical.",
        "#2 dune on shelf 4 via n1 | committed, then deleted | OK",
        "#3 emma on shelf 4 via n1 | committed, then deleted | OK",
        "#4 x = 2 via n1 | committed, then replaced | OK",
        "#5 x = 1 via n2 | committed | OK",
        "read of /shelf/4 via n1 |  | emma",
        "#6 deletion of /shelf/4 via n1 | committed | OK",
    ]),
    (SystemKind::Etcd, "kill n3 n4 n5; etcdctl put x 1 &; n3$ etcdctl put x 2 &; skip", &[
        "There is no leader, because only 2 of the 5 voters are running, and a majority is 3. \
        The catalogs of n3 and n5 differ from n2's.",
        "#2 dune on shelf 4 via n1 | committed, then replaced | OK",
        "#3 emma on shelf 4 via n1 | committed | OK",
        "#4 x = 1 via n1 | undecided | no answer",
        "x = 2 via n3 | lost | no answer",
    ]),
    (SystemKind::Etcd, "partition n1 n2 | rest; put a; skip; n3$ put b; skip; etcdctl get /shelf/4 --consistency=s &; skip", &[
        "n4 leads term 3, but cannot reach n1 and n2. The catalogs of n1 and n2 differ from n4's.",
        "#2 dune on shelf 4 via n1 | committed, then replaced | OK",
        "#3 emma on shelf 4 via n1 | committed, then replaced | OK",
        "read of /shelf/4 via n1 | stale, because n5 was further ahead | emma",
        "#4 a on shelf 4 via n1 | lost | no answer",
        "#5 b on shelf 4 via n3 | committed | OK",
    ]),
    (SystemKind::Etcd, "partition n1 n2 | rest; put a; skip; n3$ put a; skip; heal; skip", &[
        "n4 leads term 7, and reaches every other node. All five catalogs are identical.",
        "#2 dune on shelf 4 via n1 | committed, then replaced | OK",
        "#3 emma on shelf 4 via n1 | committed, then replaced | OK",
        "#4 a on shelf 4 via n1 | lost | no answer",
        "#5 a on shelf 4 via n3 | committed | OK",
    ]),
    (SystemKind::Etcd, "put a; to own disk; kill n1; skip", &[
        "n4 leads term 3, but cannot reach n1. n1's catalog differs from n4's.",
        "#2 dune on shelf 4 via n1 | committed, then replaced | OK",
        "#3 emma on shelf 4 via n1 | committed, then replaced | OK",
        "#4 a on shelf 4 via n1 | committed | no answer",
    ]),
    (SystemKind::Etcd, "put a; put a; etcdctl put '' a &", &[
        "n1 leads term 1, and reaches every other node. All five catalogs are identical.",
        "#2 dune on shelf 4 via n1 | committed, then replaced | OK",
        "#3 emma on shelf 4 via n1 | committed | OK",
        "#4 a on shelf 4 via n1 | undecided | waiting",
        "#5 a on shelf 4 via n1 | undecided | waiting",
        " = a via n1 | no effect: etcdserver: key is not provided | error",
    ]),
    (SystemKind::Etcd, "set all break forget-vote; put a; skip; run 1s", &[
        "n1 regards itself as the leader. All five catalogs are identical.",
        "#2 dune on shelf 4 via n1 |  | OK",
        "#3 emma on shelf 4 via n1 |  | OK",
        "#4 a on shelf 4 via n1 |  | waiting",
    ]),
    (SystemKind::Etcd, "kill n5; wipe n5; put a; skip", &[
        "n1 leads term 1, but cannot reach n5. The catalogs of n1, n2, n3 and n4 are identical.",
        "#2 dune on shelf 4 via n1 |  | OK",
        "#3 emma on shelf 4 via n1 |  | OK",
        "#4 a on shelf 4 via n1 |  | OK",
    ]),
    (SystemKind::Raft, "partition leader | rest; skip; kv put x 1 &; skip; kv get x &; skip", &[
        "n1 leads term 2, but cannot reach n4. n4 regards itself as the leader. n4's catalog differs from n1's.",
        "#1 dune on shelf 4 via n4 | committed, then replaced | OK",
        "#2 emma on shelf 4 via n4 | committed | OK",
        "#3 x = 1 via n1 | committed | OK",
        "read of x via n1 |  | 1",
    ]),
    (SystemKind::Raft, "member remove n2 &; skip", &[
        "n4 leads term 1, and reaches every other member. n2 is not a member. All five catalogs are identical.",
        "#1 dune on shelf 4 via n4 | committed, then replaced | OK",
        "#2 emma on shelf 4 via n4 | committed | OK",
    ]),
    (SystemKind::Redis, "partition n1 | rest; SET x 1; skip", &[
        "n5 is the primary, but cannot reach n1. n1 regards itself as the primary. n1's catalog differs from n5's.",
        "#1 dune on shelf 4 via n1 | executed, then replaced | OK",
        "#2 emma on shelf 4 via n1 | on 5 of 5 servers | OK",
        "#3 x = 1 via n1 | undecided | OK",
    ]),
    (SystemKind::Redis, "partition n1 | rest; SET x 1; skip; heal; skip", &[
        "n5 is the primary, and reaches every other node. All five catalogs are identical.",
        "#1 dune on shelf 4 via n1 | executed, then replaced | OK",
        "#2 emma on shelf 4 via n1 | on 5 of 5 servers | OK",
        "#3 x = 1 via n1 | lost | OK",
    ]),
    (SystemKind::ZooKeeper, "create /x 1; skip; delete /x; skip; kill leader; skip", &[
        "n4 leads epoch 2, but cannot reach n5. All five catalogs are identical.",
        "#2 dune on shelf 4 via n5 | committed, then replaced | OK",
        "#4 emma on shelf 4 via n5 | committed | OK",
        "#6 /x = 1 via n1 | committed, then deleted | OK",
        "#7 deletion of /x via n1 | committed | OK",
    ]),
    (SystemKind::Consul, "consul kv put x 1; skip; consul kv put x 2; skip; consul kv get x; skip", &[
        "n4 leads term 1, and reaches every other node. All five catalogs are identical.",
        "#2 dune on shelf 4 via n4 | committed, then replaced | OK",
        "#8 emma on shelf 4 via n4 | committed | OK",
        "#9 x = 1 via n1 | committed, then replaced | OK",
        "#10 x = 2 via n1 | committed | OK",
        "read of x via n1 |  | 2",
    ]),
];

#[test]
fn the_panel_reports_the_leader_and_each_request_in_the_order_of_the_log() {
    let mut wrong = Vec::new();
    for (system, lines, expected) in REPORTS {
        let shown = report(&after(*system, lines));
        if shown != expected.join("\n") {
            wrong.push(format!("{lines}:\n{shown}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn only_the_last_eight_requests_are_listed_each_with_its_own_id() {
    let store = after(
        SystemKind::Etcd,
        "a=1; b=2; c=3; d=4; e=5; f=6; g=7; h=8; i=9",
    );
    let state = store
        .view()
        .throttled
        .standing
        .clone()
        .expect("it is shown");
    let keys = Vec::from_iter(state.requests.iter().map(|row| row.exchange.key[0]));
    assert_eq!(keys, b"bcdefghi");
    assert!(
        state
            .requests
            .is_sorted_by(|one, next| one.exchange.client < next.exchange.client)
    );
}

#[test]
fn a_lesson_a_task_and_the_view_of_one_node_do_not_say_where_things_stand() {
    let lesson = Store::still_lesson(LessonSource::BuiltIn(
        built_in_lessons().next().expect("there is one"),
    ));
    let task = Store::still_task(TaskSource::BuiltIn(
        built_in_tasks().next().expect("there is one"),
    ));
    let one_node = at_rest(SystemKind::Etcd, 3, 7);
    one_node.see_still(one_node.view().frame.nodes[1].node);
    for store in [lesson, task, one_node] {
        assert_eq!(store.view().throttled.standing, None);
    }
}

/// What the nodes contradict.
fn fault(system: SystemKind, state: &Standing, frame: &Frame) -> Option<&'static str> {
    let node = |id: NodeId| &*frame.nodes[id.index()];
    let talks = |one: NodeId, other: NodeId| {
        let is_cut = frame.links.get(one, other).cut || frame.links.get(other, one).cut;
        matches!(node(other).state, NodeState::Up(_)) && !is_cut
    };
    let mut leaders = state.claimants.clone();
    if let Leader::Working {
        node: leader,
        term,
        unreached,
        non_members,
    } = &state.leader
    {
        let is_named = |own: &NodeFrame| {
            if non_members.contains(&own.node) {
                own.state == NodeState::Removed || !node(*leader).configuration.is_voter(own.node)
            } else {
                talks(*leader, own.node) != unreached.contains(&own.node)
            }
        };
        if node(*leader).term != *term || !frame.nodes.iter().all(|own| is_named(own)) {
            return Some("the leader has another term, or reaches other nodes");
        }
        leaders.push(*leader);
    }
    if frame
        .nodes
        .iter()
        .any(|own| (own.role() == Some(Role::Leader)) != leaders.contains(&own.node))
    {
        return Some("other nodes regard themselves as leaders");
    }
    let agree = |one: NodeId, other: NodeId| {
        let mut keys = state.requests.iter().map(|row| &row.exchange.key);
        keys.all(|key| node(one).held(key) == node(other).held(key))
    };
    let are_compared = match &state.catalogs {
        Some(Catalogs::Identical(nodes)) => nodes.iter().all(|other| agree(nodes[0], *other)),
        Some(Catalogs::Differ { nodes, newest }) => frame
            .nodes
            .iter()
            .all(|own| !own.has_catalog() || nodes.contains(&own.node) || agree(*newest, own.node)),
        None => true,
    };
    if !are_compared {
        return Some("catalogs differ that are said to agree");
    }
    if !state
        .requests
        .iter()
        .filter_map(|row| row.index)
        .is_sorted()
    {
        return Some("the requests are not in the order of the log");
    }
    for row in &state.requests {
        let Asked::Write(value) = &row.exchange.asked else {
            continue;
        };
        let has_it_at = |own: &NodeFrame, index| {
            own.entry(index)
                .is_some_and(|entry| Subject::of_entry(entry).value() == Some(value))
        };
        let is_known_committed = frame
            .nodes
            .iter()
            .any(|own| (1..=own.commit).any(|index| has_it_at(own, index)));
        let is_right = match row.fate {
            // Redis commits nothing, so a server's commit index only says what it has executed.
            _ if system == SystemKind::Redis => true,
            Some(RequestFate::Undecided | RequestFate::Lost) => {
                !is_known_committed && row.exchange.told != Told::Ok
            }
            Some(RequestFate::Committed) => row.index.is_some_and(|index| {
                frame
                    .nodes
                    .iter()
                    .any(|own| index < own.first_index || has_it_at(own, index))
            }),
            Some(RequestFate::Replaced | RequestFate::Deleted) => frame
                .nodes
                .iter()
                .any(|own| own.held(&row.exchange.key).as_deref() != Some(value)),
            Some(RequestFate::Copied(_)) | None => true,
        };
        if !is_right {
            return Some("a write has another fate");
        }
    }
    None
}

/// Takes random actions and steps. No repair may overturn a fate that was shown at any stop, and no later event may change a report.
fn check_random_runs(system: SystemKind) {
    let mut findings = Findings::default();
    for seed in sampled_seeds(3, 0..100) {
        let mut random = Pcg64::seed_from_u64(seed);
        let store = at_rest(system, [3, 5][(seed % 2) as usize], seed);
        let mut at = format!("{system:?}, seed {seed}");
        let mut reports = Vec::new();
        let mut verdicts = BTreeMap::new();
        for _ in 0..ACTIONS_PER_RUN {
            let action = if system.is_alternative() {
                alternatives::action
            } else {
                endings::action
            };
            let (node, line) = action(&store.view(), &mut random);
            store.type_still(node, &line);
            at = format!("{at}; {node}$ {line}");
            for _ in 0..random.gen_range(1..8) {
                let view = store.view();
                let state = view.throttled.standing.as_ref().expect(&at);
                if let Some(fault) = fault(system, state, &view.frame) {
                    findings.add(fault, format!("{at}: {fault} in\n{}", report(&store)));
                }
                reports.push((view.frame.events, report(&store)));
                for row in &state.requests {
                    let is_kept = match row.fate {
                        Some(RequestFate::Lost) => false,
                        Some(RequestFate::Committed) => true,
                        _ => continue,
                    };
                    if let Asked::Write(value) = &row.exchange.asked
                        && value.starts_with(b"v")
                    {
                        verdicts.entry(value.clone()).or_insert(is_kept);
                    }
                }
                if !view.can_skip() {
                    break;
                } else if random.gen_ratio(1, 6) {
                    store.skip_still();
                } else {
                    store.step_still(true);
                }
            }
        }
        let values = Vec::from_iter(verdicts.keys().map(|value| value.to_vec()));
        let kept = kept_after_repair(&store, values);
        for (value, is_kept) in &verdicts {
            if kept
                .as_ref()
                .is_some_and(|all| all.contains(&value.to_vec()) != *is_kept)
            {
                findings.add(
                    &at,
                    format!("{at}: the repair overturns the verdict on {value:?}"),
                );
            }
        }
        let dropped = store.view().throttled.dropped;
        for (events, then) in reports.into_iter().rev().step_by(5) {
            if dropped == 0 {
                store.show_still(events);
                assert_eq!(report(&store), then, "{at}: event {events}");
            }
        }
    }
    conclude("Where things stand", findings);
}

/// The written values that the cluster has after all its faults have ended; `None` if that leaves no leader.
fn kept_after_repair(store: &Store, mut values: Vec<Vec<u8>>) -> Option<Vec<Vec<u8>>> {
    if !store.view().setup.system.is_alternative() {
        return store.query(|session| endings::after_repair(session.run()));
    }
    let later = store.query(|session| alternatives::repaired(session.run()));
    values.retain(|value| {
        later
            .frame()
            .nodes
            .iter()
            .any(|node| alternatives::has(node, &String::from_utf8_lossy(value)))
    });
    Some(values)
}

#[test]
fn where_things_stand_in_etcd_is_true() {
    check_random_runs(SystemKind::Etcd);
}

#[test]
fn where_things_stand_in_the_papers_raft_is_true() {
    check_random_runs(SystemKind::Raft);
}

#[test]
fn where_things_stand_in_redis_is_true() {
    check_random_runs(SystemKind::Redis);
}

#[test]
fn where_things_stand_in_zookeeper_is_true() {
    check_random_runs(SystemKind::ZooKeeper);
}

#[test]
fn where_things_stand_in_consul_is_true() {
    check_random_runs(SystemKind::Consul);
}
