//! What people ask about a real cluster in an incident.

use glassraft_base::Micros;
use glassraft_run::{ClusterReport, MemberReport};

use crate::texts::numbers::grouped;
use crate::texts::{Phrase, Piece, phrase, real_cluster};

/// A member lags if it is at least this many entries behind. Members are asked at slightly different times, so a busy one can seem to be
/// some entries behind.
const LAGGING: u64 = 100;

/// A database is nearly full from this share of its quota on.
const FULL_PERCENT: u64 = 80;

/// etcd's guide wants 99 % of the log's syncs to take less than `SLOW_SYNC_US`, and 99 % of the commits less than `SLOW_COMMIT_US`
/// (`etcd.io/docs/v3.6/faq`).
const SLOW_SYNC_US: Micros = 10_000;
const SLOW_COMMIT_US: Micros = 25_000;

/// What is known of one member.
#[derive(Default)]
pub struct Fact {
    pub text: String,
    /// Whether the fact is a reason to worry.
    pub is_bad: bool,
}

impl From<String> for Fact {
    fn from(text: String) -> Self {
        Self {
            text,
            is_bad: false,
        }
    }
}

pub fn behind(report: &ClusterReport, member: &MemberReport) -> Option<Fact> {
    report.lag(member).map(|count| Fact {
        text: grouped(count),
        is_bad: count >= LAGGING,
    })
}

pub fn fill(member: &MemberReport) -> Option<Fact> {
    let percent = member.fill_percent()?;
    Some(Fact {
        text: real_cluster::percent(percent).text(),
        is_bad: percent >= FULL_PERCENT,
    })
}

pub fn answer(member: &MemberReport) -> Option<Fact> {
    member
        .status
        .as_ref()
        .map(|_| latency(member.answer_us).into())
}

pub fn sync(member: &MemberReport) -> Option<Fact> {
    bound(member, member.metrics?.sync_us?, SLOW_SYNC_US)
}

pub fn commit(member: &MemberReport) -> Option<Fact> {
    bound(member, member.metrics?.commit_us?, SLOW_COMMIT_US)
}

pub fn peer(member: &MemberReport) -> Option<Fact> {
    bound(member, member.metrics?.peer_us?, Micros::MAX)
}

/// The fact that a latency is at most `us`. Each of etcd's bounds is twice the previous one, so the latency is certainly above `limit_us`
/// if half of its bound reaches that limit.
fn bound(member: &MemberReport, us: Micros, limit_us: Micros) -> Option<Fact> {
    let text = match us {
        Micros::MAX => real_cluster::very_long().to_owned(),
        _ => real_cluster::at_most(latency(us)).text(),
    };
    member.status.as_ref().map(|_| Fact {
        text,
        is_bad: us / 2 >= limit_us,
    })
}

/// What stands in place of the role of a member without a status.
pub fn unknown_role(member: &MemberReport) -> &'static str {
    if member.is_refusing() {
        real_cluster::no_status()
    } else if member.is_asked() {
        real_cluster::silent()
    } else {
        real_cluster::not_asked()
    }
}

/// The number of a member's cluster, if there are several.
pub fn cluster(report: &ClusterReport, member: &MemberReport) -> Option<Fact> {
    if !report.is_mixed() {
        return None;
    }
    let own = member.cluster()?;
    let place = report.clusters().iter().position(|id| *id == own)?;
    Some(Fact {
        text: (place + 1).to_string(),
        is_bad: true,
    })
}

/// Who leads, and the most urgent of what is wrong.
pub fn headline(report: &ClusterReport) -> Phrase {
    if report.members.iter().all(|member| member.status.is_none()) {
        if let Some((node, _)) = report.nodes().find(|(_, member)| member.is_refusing()) {
            return real_cluster::refuses(node);
        }
        let error = report.members.first().map(|member| member.error.clone());
        return real_cluster::nobody_answers(error.unwrap_or_default());
    }
    if report.is_mixed() {
        return with_problem(real_cluster::mixed(report.clusters().len()), report);
    }
    let Some((id, term)) = report.named_leader() else {
        return with_problem(leaderless(report).into(), report);
    };
    let time = Piece::Strong(duration(report.leader_s));
    let leader = match report.nodes().find(|(_, member)| member.id == id) {
        Some((node, member))
            if member.is_asked() && member.status.is_none() && !member.is_refusing() =>
        {
            return phrase!(
                real_cluster::SilentLeader,
                node,
                time = duration(member.silent_s)
            );
        }
        Some((node, _)) if report.saw_election => phrase!(real_cluster::Leads, node, time, term),
        Some((node, _)) => phrase!(real_cluster::LeadsLonger, node, time, term),
        None => real_cluster::other_leads(term),
    };
    with_problem(leader, report)
}

/// Why no leader is shown.
fn leaderless(report: &ClusterReport) -> &'static str {
    let statuses = || report.members.iter().flat_map(|member| &member.status);
    if statuses().all(|status| status.leader == 0) {
        real_cluster::no_leader()
    } else if statuses().all(|status| status.is_learner) {
        real_cluster::only_learners()
    } else {
        real_cluster::former_leader()
    }
}

fn with_problem(leader: Phrase, report: &ClusterReport) -> Phrase {
    let alarms = [
        ("CORRUPT", real_cluster::corrupt()),
        ("NOSPACE", real_cluster::no_space()),
    ];
    let alarm = alarms
        .into_iter()
        .find(|(name, _)| report.has_alarm(name))
        .map(|(_, text)| text.into());
    let silent = report
        .nodes()
        .find(|(_, member)| member.is_asked() && member.status.is_none());
    let overdue = report
        .nodes()
        .find(|(_, member)| member.status.is_some() && !member.is_current());
    let lags = report
        .nodes()
        .filter_map(|(node, member)| Some((report.lag(member)?, node)));
    let fills = report
        .nodes()
        .filter_map(|(node, member)| Some((member.fill_percent()?, node)));
    let problems = [
        alarm,
        silent.map(|(node, member)| {
            if member.is_refusing() {
                return real_cluster::refuses(node);
            }
            phrase!(
                real_cluster::IsSilent,
                node,
                time = duration(member.silent_s)
            )
        }),
        overdue.map(|(node, _)| real_cluster::is_overdue(node)),
        lags.max()
            .filter(|(count, _)| *count >= LAGGING)
            .map(|(count, node)| phrase!(real_cluster::Lags, node, count)),
        fills
            .max()
            .filter(|(percent, _)| *percent >= FULL_PERCENT)
            .map(|(percent, node)| phrase!(real_cluster::IsFull, node, percent)),
    ];
    match problems.into_iter().flatten().next() {
        Some(problem) => leader.then(problem),
        None => leader,
    }
}

/// A duration in seconds, minutes or hours, rounded down. A larger unit is used once the duration is at least two of that unit.
fn duration(seconds: u64) -> String {
    match seconds {
        0..120 => real_cluster::seconds(seconds),
        120..7_200 => real_cluster::minutes(seconds / 60),
        _ => real_cluster::hours(seconds / 3_600),
    }
    .text()
}

/// A latency in words. It is rounded up, because it can be a bound.
fn latency(us: Micros) -> String {
    real_cluster::milliseconds(us.div_ceil(1_000)).text()
}

#[cfg(test)]
mod tests {
    use glassraft_base::etcd_api::StatusResponse;

    use super::*;

    fn told(change: impl Fn(&mut ClusterReport)) -> String {
        let member = |id| MemberReport {
            url: "http://127.0.0.1:1".to_owned(),
            id,
            status: Some(StatusResponse {
                leader: 1,
                raft_term: 4,
                raft_index: 500,
                raft_applied_index: 500,
                db_size: 10,
                db_size_quota: 100,
                ..StatusResponse::default()
            }),
            ..MemberReport::default()
        };
        let mut report = ClusterReport {
            members: vec![member(1), member(2)],
            leader_s: 179,
            ..ClusterReport::default()
        };
        change(&mut report);
        headline(&report).text()
    }

    fn with_status(change: impl Fn(&mut StatusResponse)) -> String {
        told(|report| report.members[1].status.iter_mut().for_each(&change))
    }

    #[test]
    fn the_headline_names_no_leader_that_has_stepped_down() {
        let text = told(|report| report.members[0].status.as_mut().expect("a status").leader = 0);
        assert_eq!(text, real_cluster::former_leader());
    }

    #[test]
    fn the_headline_tells_clusters_apart() {
        let text = told(|report| {
            for member in &mut report.members {
                let status = member.status.as_mut().expect("a status");
                status.header.get_or_insert_default().cluster_id = member.id;
            }
        });
        assert_eq!(text, "These members belong to 2 different clusters.");
    }

    #[test]
    fn the_headline_names_the_leader_and_what_is_wrong() {
        let leads = "n1 has been leader for at least 2 min, in term 4.";
        assert_eq!(told(|_| {}), leads);
        assert_eq!(with_status(|status| status.raft_applied_index = 401), leads);
        for (text, end) in [
            (
                told(|report| report.saw_election = true),
                "n1 has been leader for 2 min, in term 4.",
            ),
            (
                told(|report| report.members[0].status = None),
                "n1 is reported to be the leader, but has not responded for 0 s.",
            ),
            (
                told(|report| report.members[1].status = None),
                "4. n2 has not responded for 0 s.",
            ),
            (
                told(|report| report.members[0].error = "overdue".to_owned()),
                "4. n1 is slow to respond, so its status may be out of date.",
            ),
            (
                with_status(|status| status.raft_applied_index = 380),
                "4. n2 is 120 entries behind.",
            ),
            (
                with_status(|status| status.db_size = 91),
                "n2's database is using 91% of its quota.",
            ),
            (
                with_status(|status| status.errors = vec!["memberID:2 alarm:NOSPACE".to_owned()]),
                "rejecting new data.",
            ),
            (
                with_status(|status| (status.leader, status.raft_term) = (9, 5)),
                "term 5 is a member that is not being polled.",
            ),
        ] {
            assert!(text.ends_with(end), "{text}");
        }
    }
}
