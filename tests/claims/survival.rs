//! The two majorities that explain why a write has survived, compared with what the nodes held.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_reasons::{Question, about_survival};
use glassraft_world::SystemKind;
use scraper::Html;

use crate::session::{Store, WhyCommand};
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::alternatives::at_rest;
use super::endings::{SYSTEMS, caption};
use super::marks::element::{inside, node_in};
use super::outcome_captions::after;
use super::requests::act;
use super::sampled_seeds;

fn offered(store: &Store) -> Option<Question> {
    store.query(|session| about_survival(session.moment()))
}

#[test]
fn the_marked_nodes_had_the_entry_at_its_commit_and_voted_for_the_new_leader() {
    for seed in sampled_seeds(4, 0..100) {
        for (system, nodes) in SYSTEMS
            .into_iter()
            .flat_map(|system| [3, 5, 7].map(|nodes| (system, nodes)))
        {
            let case = format!("{system:?}, {nodes} nodes, seed {seed}");
            let store = at_rest(system, nodes, seed);
            let old = store.view().frame.leader().expect(&case).clone();
            let index = old.last_index();
            act(&store, "kill leader");
            act(&store, "skip");
            assert_eq!(offered(&store), Some(Question::Survival(index)), "{case}");
            store.why_still(WhyCommand::Ask(Question::Survival(index)));
            let at_commit = store.query(|session| {
                let mut frames =
                    (1..).map(|events| session.run().frame_after(events).expect(&case));
                frames
                    .find(|frame| frame.nodes[old.node.index()].commit >= index)
                    .expect(&case)
            });
            let now = store.view().frame.clone();
            let leader = now.leader().expect(&case);
            for screen in SCREENS {
                let html = Html::parse_fragment(&static_html::html(&store, screen));
                let marked = |selector| -> BTreeSet<NodeId> {
                    inside(html.root_element(), selector)
                        .into_iter()
                        .filter_map(|mark| node_in(mark, "data-node"))
                        .collect()
                };
                let [stored, voters, shared] =
                    [".committed-by g", ".elected-by g", ".shared-node"].map(marked);
                assert!(
                    stored.len().min(voters.len()) > usize::from(nodes / 2),
                    "{case}: {stored:?}, {voters:?}"
                );
                assert!(
                    stored
                        .iter()
                        .all(|node| at_commit.nodes[node.index()].last_index() >= index),
                    "{case}"
                );
                assert!(
                    voters
                        .iter()
                        .all(|node| now.nodes[node.index()].vote == Some(leader.node)),
                    "{case}"
                );
                let both = shared.first().expect(&case);
                assert!(stored.contains(both) && voters.contains(both), "{case}");
                assert!(caption(&store).contains(&both.to_string()), "{case}");
            }
        }
    }
}

#[test]
fn the_argument_is_not_made_after_a_membership_change_or_with_a_broken_rule() {
    let failover = "kill leader; skip";
    assert!(offered(&after(SystemKind::Raft, failover)).is_some());
    for before in ["member remove n5 &; skip", "set break forget-vote"] {
        assert_eq!(
            offered(&after(SystemKind::Raft, &format!("{before}; {failover}"))),
            None,
            "{before}"
        );
    }
}
