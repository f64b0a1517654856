//! The situations in which an AppendEntries arrives, and the runs that lead to them.

use std::cmp::Ordering::{self, Equal, Greater, Less};
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_world::orders::{Order, Request, RuleChange};

use super::append::Append;
use super::delivery::{Delivery, Size};
use super::subject::{Case, Subject};
use crate::cluster::Cluster;
use crate::dice::Dice;
use crate::log::{MAX_LOG, length, rank, shared};
use crate::sketch::Sketch;
use crate::topic::Topic;

/// A case is the request's term compared with the follower's, and a trap. Success and failure, with a new term and
/// without, each have the weight 6. In half the successes, the tempting answer has more entries or commits more.
pub(super) const CASES: [(AppendCase, usize); 12] = [
    (AppendCase(Greater, Trap::ConflictWithTail), 3),
    (AppendCase(Greater, Trap::Conflict), 1),
    (AppendCase(Greater, Trap::ExtraEntries), 2),
    (AppendCase(Equal, Trap::ConflictWithTail), 1),
    (AppendCase(Equal, Trap::Conflict), 1),
    (AppendCase(Equal, Trap::Late), 2),
    (AppendCase(Equal, Trap::CommitAhead), 2),
    (AppendCase(Greater, Trap::OtherTerm), 5),
    (AppendCase(Greater, Trap::Gap), 1),
    (AppendCase(Less, Trap::Outdated), 2),
    (AppendCase(Equal, Trap::OtherTerm), 3),
    (AppendCase(Equal, Trap::Gap), 1),
];

const NODES: u8 = 3;

/// The most plans that are tried at the end of each term of a story.
const MAX_PLANS: usize = 8;

#[derive(Clone, Copy, Debug)]
pub(super) struct AppendCase(Ordering, Trap);

/// What makes the request hard to judge.
#[derive(Clone, Copy, Debug)]
enum Trap {
    /// The request would succeed, but for its term.
    Outdated,
    /// The entry at prevLogIndex has another term.
    OtherTerm,
    /// There is no entry at prevLogIndex.
    Gap,
    /// A new entry conflicts with one of the follower.
    Conflict,
    /// A new entry conflicts with one of the follower, which also has entries after the request's last.
    ConflictWithTail,
    /// The follower has entries after the request's last, and no conflict.
    ExtraEntries,
    /// The request has entries, all of which the follower already has, along with later ones.
    Late,
    /// leaderCommit is beyond the request's last entry.
    CommitAhead,
}

impl Trap {
    fn change(self) -> RuleChange {
        match self {
            Self::Outdated => RuleChange::AcceptOldLeader,
            Self::OtherTerm => RuleChange::SkipPrevLogTerm,
            Self::Gap => RuleChange::AppendAtEnd,
            Self::Conflict => RuleChange::TruncateNever,
            Self::ConflictWithTail => RuleChange::KeepTail,
            Self::ExtraEntries | Self::Late => RuleChange::TruncateAlways,
            Self::CommitAhead => RuleChange::TakeLeaderCommit,
        }
    }
}

/// What the leader of one more term does, up to the request in question.
#[derive(Clone, Copy, Debug)]
struct Plan {
    leader: NodeId,
    follower: NodeId,
    voter: NodeId,
    /// The number of entries that the leader appends.
    appends: usize,
    /// The number of the leader's requests that the follower has already rejected.
    rejections: usize,
    /// The number of entries in the request.
    entries: usize,
}

impl AppendCase {
    /// The number of entries in the request. Heartbeats make up a quarter of the requests that succeed, that fail, that change the
    /// follower's term and that do not, so being a heartbeat gives no answer away.
    fn entries(self, dice: &mut Dice) -> usize {
        let is_heartbeat = match self {
            Self(_, Trap::ExtraEntries) => true,
            Self(_, Trap::Conflict | Trap::ConflictWithTail | Trap::Late) => false,
            Self(_, Trap::CommitAhead) => dice.one_in(2),
            Self(Greater, _) => dice.one_in(6),
            Self(Equal | Less, _) => dice.one_in(3),
        };
        if is_heartbeat {
            0
        } else {
            1 + dice.position(2)
        }
    }

    /// A random plan for the end of a story, if it leads to the case.
    fn plan(self, sketch: &Sketch, size: Size, entries: usize, dice: &mut Dice) -> Option<Plan> {
        let Self(order, trap) = self;
        let leader = sketch.followers().nth(dice.position(2))?;
        let mut others = NodeId::first(NODES).filter(|it| *it != leader);
        let follower = others.nth(dice.position(2))?;
        let voter = NodeId::first(NODES).find(|it| ![leader, follower].contains(it))?;
        let own = sketch.log(leader);
        let other = sketch.log(follower);
        let appends = dice.position(4);
        let common = shared(own, other);
        // A follower that has rejected a request is in the leader's term.
        let rejections = match (order, trap) {
            (Greater, _) => 0,
            (_, Trap::OtherTerm | Trap::Gap) => dice.position(own.len() - common + 1),
            _ => own.len() - common,
        };
        let prev = own.len() - rejections;
        let total = own.len() + appends;
        let matches = prev == common;
        let last = prev + entries;
        let has_conflict = matches && entries > 0 && other.len() > prev;
        let fits = match trap {
            Trap::Outdated => matches,
            Trap::OtherTerm => !matches && prev <= other.len(),
            Trap::Gap => prev > other.len(),
            Trap::Conflict => has_conflict && other.len() <= last,
            Trap::ConflictWithTail => has_conflict && other.len() > last,
            Trap::ExtraEntries => matches && other.len() > last,
            Trap::Late => total > last,
            Trap::CommitAhead => appends > 0 && total > last && !has_conflict,
        };
        let has_size = || match trap {
            Trap::Late => size.fits(&[own, &vec![sketch.term + 1; appends]].concat()),
            _ => size.fits(other),
        };
        let is_playable = (last..=MAX_LOG).contains(&total) && rank(sketch.log(voter)) <= rank(own);
        (fits && is_playable && has_size()).then_some(Plan {
            leader,
            follower,
            voter,
            appends,
            rejections,
            entries,
        })
    }

    /// Plays a plan, and returns the request that the leader sends next.
    fn play(self, plan: Plan, cluster: &mut Cluster, dice: &mut Dice) -> Option<Request> {
        let Self(order, trap) = self;
        let leader = plan.leader;
        let to = plan.follower;
        let term = cluster.node(leader).term + 1;
        cluster.stand(leader, term, |node| node != to || order != Greater);
        cluster.propose(leader, plan.appends as u64);
        let total = cluster.node(leader).log.len() as u64;
        let commits = match trap {
            Trap::CommitAhead => true,
            Trap::Late => false,
            _ => dice.one_in(2),
        };
        if commits {
            cluster.replicate(leader, plan.voter, total);
        }
        for _ in 0..plan.rejections {
            let through = Some(0);
            let once = true;
            cluster.tell(leader, &Order::Replicate { to, through, once });
        }
        let own = cluster.node(leader);
        let prev_log_index = own.next_index?[to.index()] - 1;
        let (before, later) = own.log.split_at_checked(length(prev_log_index))?;
        // The request is under way for so long that a later one, or the follower's timeout, comes first.
        match trap {
            Trap::Late => _ = cluster.replicate(leader, to, total),
            Trap::Outdated => cluster.stand(to, term + 1, |_| false),
            _ => {}
        }
        // Otherwise the tempting answer would delete committed entries, and so rule itself out.
        let is_tempting = cluster.node(to).commit <= prev_log_index + plan.entries as u64;
        is_tempting.then_some(Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term: *before.last()?,
            entries: later.get(..plan.entries)?.to_vec(),
            leader_commit: own.commit,
        })
    }
}

impl Case for AppendCase {
    fn topic(self) -> Topic {
        match self.1 {
            Trap::Outdated | Trap::OtherTerm | Trap::Gap | Trap::ExtraEntries => Topic::Consistency,
            Trap::Conflict | Trap::ConflictWithTail | Trap::Late => Topic::Conflicts,
            Trap::CommitAhead => Topic::FollowerCommit,
        }
    }

    fn find(self, dice: &mut Dice) -> Option<Rc<dyn Subject>> {
        let size = Size::random(dice);
        let entries = self.entries(dice);
        let (plan, mut played) = Sketch::search(NODES, dice, |sketch, random| {
            // A late request finds a follower that has caught up, so its log has its size only then.
            let is_late = matches!(self.1, Trap::Late);
            if !is_late && !sketch.logs.iter().any(|log| size.fits(log)) {
                return None;
            }
            (0..MAX_PLANS).find_map(|_| self.plan(sketch, size, entries, random))
        })?;
        let delivery = Delivery {
            request: self.play(plan, &mut played.cluster, dice)?,
            state: played.cluster.state(),
            from: plan.leader,
            to: plan.follower,
        };
        let trap = self.1.change();
        Some(Rc::new(Append { delivery, trap }))
    }
}
