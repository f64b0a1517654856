//! Every change of role lights an arrow, whose reason is what has just happened to the node.

use std::collections::BTreeSet;

use glassraft_base::{Role, TimerKind};
use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{NodeFrame, Run};
use glassraft_world::NodeEvent;
use glassraft_world::{Event, EventId, EventKind, MessageKind, Setup};
use scraper::Html;

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::endings::SYSTEMS;
use super::marks::element::texts;
use super::{marks, seeds};

/// Whether a reason holds for a node, given its events in the present step.
fn holds(reason: &str, was: &NodeFrame, is: &NodeFrame, step: &[&Event]) -> bool {
    let packet = step.iter().rev().find_map(|event| match &event.kind {
        EventKind::Delivered { packet, .. } => Some(packet),
        _ => None,
    });
    let has = |wanted| packet.is_some_and(|it| it.kind == wanted && !it.reject);
    let expired = |timer| {
        step.iter().any(|event| matches!(&event.kind, EventKind::Node { event: NodeEvent::TimedOut(own), .. } if *own == timer))
    };
    let is_ordered = matches!(step[0].kind, EventKind::Acted { .. });
    let timed_out = expired(TimerKind::Election) || is.has_paper_raft() && packet.is_none();
    let is_alone = is
        .configuration
        .voters
        .iter()
        .all(|voter| *voter == is.node);
    let follows = is.role() == Some(Role::Follower);
    match reason {
        "starts" => was.role().is_none(),
        "crashes or shuts down" => is.role().is_none(),
        "hears from no leader in time" => timed_out && was.role() == Some(Role::Follower),
        "no winner in time" => {
            timed_out && matches!(was.role(), Some(Role::Candidate | Role::PreCandidate))
        }
        "its leader hands over to it" => has(MessageKind::TimeoutNow),
        "is told to stand" => is_ordered && !follows,
        "is the only voter" => is_alone,
        "a majority would vote for it" => has(MessageKind::PreVoteResponse),
        "wins a majority of the votes" => {
            is.role() == Some(Role::Leader) && (is_alone || has(MessageKind::VoteResponse))
        }
        "hears from the leader" => {
            follows
                && packet
                    .is_some_and(|it| it.kind.is_from_leader() && u64::from(it.term) == was.term)
        }
        "sees a higher term" => follows && packet.is_some_and(|it| u64::from(it.term) > was.term),
        "is refused by too many voters" => {
            follows && packet.is_some_and(|it| it.kind.is_vote() && it.reject)
        }
        "no longer hears from a quorum" => follows && expired(TimerKind::CheckQuorum),
        "the voters change" => {
            was.configuration != is.configuration || !is.configuration.voters.contains(&is.node)
        }
        _ => false,
    }
}

/// Checks each change of role in a run, and returns the reasons.
fn reasons(run: &Run, name: &str) -> Vec<String> {
    let mut copy = Run::replay(run.recording()).unwrap();
    copy.advance(run.now());
    let store = Store::still(copy);
    store.show_as(ViewKind::Roles);
    let mut frame = run.frame_after(0).unwrap();
    let mut step = Vec::new();
    let mut found = Vec::new();
    for (id, event) in run.trace().since(EventId(0)) {
        let before = frame.node(event.node()).cloned();
        frame.apply(event);
        step.retain(|_| !event.is_first_of_step());
        step.push(event);
        let (Some(was), Some(is)) = (before, frame.node(event.node())) else {
            continue;
        };
        let stands_again = is.role() == Some(Role::Candidate) && is.term > was.term;
        if was.role() == is.role() && !stands_again {
            continue;
        }
        store.show_still(id.0 + 1);
        let view = store.view();
        let at = format!("{name}, event {}", id.0);
        let drawn = static_html::html(&store, SCREENS[found.len() % SCREENS.len()]);
        let reason = texts(
            Html::parse_fragment(&drawn).root_element(),
            ".transition[aria-current]",
        )
        .concat();
        assert_eq!(view.throttled.insight.transitions[0].event, id, "{at}");
        assert!(
            holds(&reason, &was, is, &step),
            "{at}: “{reason}” after {step:?}"
        );
        assert_eq!(marks::check(&drawn, &view, run), [""; 0], "{at}");
        found.push(reason);
    }
    found
}

#[test]
fn every_change_of_role_has_an_arrow_with_its_reason() {
    let mut console = BlockingConsole::new(Setup::default(), 7).unwrap();
    for line in "campaign n1; until leader and quiet; transfer n2; run 1s; partition n2 | rest; run 6s; heal; run 2s".split("; ") {
        console.run_line(line);
    }
    let mut all = reasons(console.run(), "the transfer");
    for (system, seed) in seeds(6).flat_map(|seed| SYSTEMS.map(|system| (system, seed))) {
        let run =
            Run::replay(&soak(seed, SoakOptions::of_system(system, 5_000)).recording).unwrap();
        all.extend(reasons(&run, &format!("{system:?}, seed {seed}")));
    }
    let kinds = BTreeSet::from_iter(&all);
    println!("{} changes of role, for {kinds:?}", all.len());
    assert!(kinds.len() >= 11, "{kinds:?}");
}
