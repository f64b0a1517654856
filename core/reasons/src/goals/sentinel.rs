//! The reasons of Redis, which are what its sentinels and servers have recorded.

use bytes::Bytes;
use glassraft_base::{NodeId, Role};
use glassraft_run::NodeFrame;
use glassraft_world::{EventKind, Milestone, NodeEvent};

use crate::analysis::Analysis;
use crate::answer::{Claim, NodeReason, Part, Status};
use crate::call::Call;
use crate::forecast::Goal;
use crate::obstacle::{absence, round_trip};
use crate::question::Moment;
use crate::quorum::{is_up, reaches};
use crate::reason::{Reason, RedisReason, Unknown};
use crate::redis::{can_fail_over, contents, server};

/// Why a server is the primary.
pub(super) fn of_primary(moment: Moment<'_>, primary: &NodeFrame) -> Analysis {
    let mut earlier = moment.milestones().rev();
    let promotion =
        earlier.find(|(_, node, reached)| *node == primary.node && *reached == Milestone::Promoted);
    let reason = match promotion {
        Some(_) => choice(earlier, primary.node),
        None => {
            (primary.term == 0 && primary.node.number() == 1).then_some(RedisReason::FirstPrimary)
        }
    };
    let nodes = moment.nodes().map(|own| {
        let part = match own.role() {
            _ if own.node == primary.node => Part::Leads,
            Some(Role::Leader) => Part::OldLeader(own.term),
            _ if own.leader == Some(primary.node) => Part::Follows,
            _ => Part::NoLeader,
        };
        NodeReason::unless(Vec::from_iter(absence(own)), own.node, part)
    });
    known(Status::Reached, reason)
        .with_nodes(nodes)
        .caused_by(promotion.map(|(id, ..)| id))
}

/// Which sentinel has chosen a replica, by the milestones before its promotion, the latest first. `None` if a client has promoted it.
fn choice<T>(
    earlier: impl Iterator<Item = (T, NodeId, Milestone)>,
    replica: NodeId,
) -> Option<RedisReason> {
    let mut since_demotion = earlier
        .map(|(_, node, reached)| (node, reached))
        .take_while(|(node, reached)| {
            *node != replica || !matches!(reached, Milestone::Demoted(_))
        });
    let (sentinel, _) =
        since_demotion.find(|(_, reached)| *reached == Milestone::ReplicaSelected(replica))?;
    let before =
        since_demotion.find(|(node, reached)| *node == sentinel && is_step_of_failover(*reached));
    Some(match before {
        Some((_, Milestone::FailoverAuthorised)) => RedisReason::ChosenByElected(sentinel),
        _ => RedisReason::ChosenOnOrder(sentinel),
    })
}

fn is_step_of_failover(reached: Milestone) -> bool {
    use Milestone as M;
    matches!(
        reached,
        M::FailoverAuthorised
            | M::FailoverUnauthorised(_)
            | M::NoSuitableReplica
            | M::ReplicaSelected(_)
    )
}

/// Why no primary works.
pub(super) fn missing_primary(moment: Moment<'_>) -> Analysis {
    let nodes = moment
        .nodes()
        .map(|own| NodeReason::unless(Vec::from_iter(absence(own)), own.node, Part::Running));
    let reason = if can_fail_over(moment.frame) {
        state_of_failover(moment)
    } else {
        Some(RedisReason::TooFewSentinels)
    };
    known(Status::Obstructed, reason).with_nodes(nodes)
}

fn state_of_failover(moment: Moment<'_>) -> Option<RedisReason> {
    let running = || {
        moment
            .running()
            .filter_map(|own| Some((own.node, &contents(own)?.sentinel)))
    };
    let last_step = moment
        .milestones()
        .rev()
        .take_while(|(.., reached)| {
            !matches!(
                reached,
                Milestone::Promoted | Milestone::StartedAsPrimary(_)
            )
        })
        .filter(|(_, node, reached)| is_up(moment.frame, *node) && is_step_of_failover(*reached))
        // That others have lost an election says little if one sentinel has won it.
        .min_by_key(|(.., reached)| matches!(reached, Milestone::FailoverUnauthorised(_)));
    let is_busy =
        |sentinel| running().any(|(node, own)| node == sentinel && own.failover.is_some());
    match last_step {
        Some((_, sentinel, Milestone::ReplicaSelected(replica))) if is_busy(sentinel) => {
            Some(RedisReason::Promoting(sentinel, replica))
        }
        _ if !running().any(|(_, own)| own.is_primary_down) => {
            let is_missed = |named| running().any(|(node, _)| !reaches(moment.frame, node, named));
            running()
                .all(|(_, own)| is_missed(own.primary))
                .then_some(RedisReason::Unnoticed)
        }
        _ if !running().any(|(_, own)| own.has_agreed) => Some(RedisReason::TooFewAgree),
        Some((_, sentinel, Milestone::NoSuitableReplica)) => {
            Some(RedisReason::NoSuitableReplica(sentinel))
        }
        Some((.., Milestone::FailoverUnauthorised(_))) | None => {
            Some(RedisReason::NoSentinelElected)
        }
        Some(_) => None,
    }
}

/// Why a server's value of a key differs from that of `newest`, which is the primary or the best replica.
pub(super) fn of_difference(
    moment: Moment<'_>,
    key: &Bytes,
    node: &NodeFrame,
    newest: &NodeFrame,
) -> (Claim, Analysis) {
    let history = |own| server(own).map(|it| it.history);
    let is_behind = history(node).is_some()
        && history(node) == history(newest)
        && node.last_index() < newest.last_index();
    let mut obstacles = round_trip(moment, newest.node, node.node);
    obstacles.retain(|obstacle| obstacle.stops_messages());
    let is_primary = |own: &NodeFrame| own.role() == Some(Role::Leader);
    let reason = match obstacles.first() {
        _ if is_primary(node) && is_primary(newest) => {
            Reason::Redis(RedisReason::Replaced(newest.node))
        }
        Some(obstacle) => Reason::Obstacle(*obstacle),
        None if !is_primary(newest) => Reason::Unknown(Unknown::NotRecorded),
        None if is_behind && node.leader == Some(newest.node) => {
            Reason::Redis(RedisReason::Asynchronous)
        }
        None => Reason::Redis(RedisReason::NotCopied(newest.node)),
    };
    let part = if is_primary(node) {
        Part::OldLeader(node.term)
    } else {
        Part::AwaitsEntry
    };
    let goal = Goal::Agreement {
        node: node.node,
        key: key.clone(),
        value: node.held(key).map(|held| held.into_owned().into()),
        erases: !is_behind && node.held(key).is_some(),
    };
    let claim = if is_behind {
        Claim::Behind
    } else {
        Claim::Differs
    };
    let found = Analysis::open(reason, [NodeReason::unless(obstacles, node.node, part)]);
    (claim(node.node), found.towards(goal))
}

/// Finds that the server which has acknowledged a write has since replaced its data with that of a primary that never had the value.
pub(super) fn of_lost_write(moment: Moment<'_>, call: &Call) -> Option<(Claim, Analysis)> {
    let (key, value) = call.write()?;
    let (copied, primary) = moment
        .milestones()
        .find_map(|(id, node, reached)| match reached {
            Milestone::FullyResynchronised(primary) if node == call.node && id > call.start() => {
                Some((id, primary))
            }
            _ => None,
        })?;
    let name = str::from_utf8(key).ok()?;
    let had_value = |wanted: NodeId| {
        let later = call.events(moment).take_while(|(id, _)| *id < copied);
        Vec::from_iter(later.filter_map(|(_, event)| {
            match &event.kind {
                EventKind::Node {
                    node,
                    event: NodeEvent::Updated(data),
                } if *node == wanted => Some(
                    data.value(name)
                        .is_some_and(|held| held.as_bytes() == value),
                ),
                _ => None,
            }
        }))
    };
    let is_gone = moment.node(call.node)?.held(key).as_deref() != Some(value);
    if !is_gone || !had_value(call.node).contains(&true) || had_value(primary).contains(&true) {
        return None;
    }
    let claim = Claim::Erased(
        call.node,
        Bytes::copy_from_slice(key),
        Bytes::copy_from_slice(value),
    );
    let found = known(Status::Failed, Some(RedisReason::Resynchronised(primary)));
    Some((
        claim,
        found
            .with_nodes([NodeReason::new(call.node, Part::DeletedEntry)])
            .caused_by(Some(copied)),
    ))
}

fn known(status: Status, reason: Option<RedisReason>) -> Analysis {
    Analysis::new(
        status,
        reason.map_or(Reason::Unknown(Unknown::NotRecorded), Reason::Redis),
    )
}
