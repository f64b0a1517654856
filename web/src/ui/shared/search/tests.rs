//! The search's actions, the console's offer, and the links to the manual.

use std::fs;
use std::path::Path;

use glassraft_base::NodeId;
use glassraft_lessons::task::{TaskSource, built_in_tasks};
use glassraft_world::{MAX_NODES, SystemKind};

use crate::model::{ManualPage, Unavailable};
use crate::session::Store;

use super::opening::Target;

fn obstacle(address: &str, store: &Store) -> Option<Unavailable> {
    Target::of(address).obstacle(store)
}

#[test]
fn each_action_of_the_index_works_on_a_healthy_cluster_unless_it_is_needless() {
    let store = Store::stepping_through(SystemKind::Etcd, 5, 7);
    let lines = include_str!("../../../../texts/en/search_actions.ftl").lines();
    let names = lines.filter_map(|line| Some(line.split_once("-about = ")?.0));
    for name in names.filter(|name| *name != "what-if") {
        let found = obstacle(&format!("#action={name}"), &store);
        assert!(
            matches!(found, None | Some(Unavailable::Needless)),
            "{name}: {found:?}"
        );
    }
}

#[test]
fn an_impossible_action_gives_its_reason() {
    use SystemKind::{Etcd, Redis};
    for (system, nodes, line, address, reason) in [
        (
            Etcd,
            3,
            "kill all",
            "#action=crash-leader",
            Unavailable::NoLeader,
        ),
        (Etcd, 3, "kill all", "#what-if=heal", Unavailable::Unfit),
        (Etcd, 3, "cut n1", "#action=partition", Unavailable::Unfit),
        (Etcd, 1, "true", "#action=remove-node", Unavailable::Unfit),
        (Etcd, 3, "true", "#action=heal", Unavailable::Needless),
        (Etcd, 3, "true", "#action=fly", Unavailable::Unknown),
        (
            Etcd,
            MAX_NODES,
            "true",
            "#action=add-node",
            Unavailable::Full,
        ),
        (
            SystemKind::Raft,
            3,
            "true",
            "#action=add-node",
            Unavailable::NoOutsider,
        ),
        (
            Redis,
            3,
            "true",
            "#action=add-node",
            Unavailable::OtherSystem,
        ),
        (
            Redis,
            3,
            "true",
            "#action=view-logs",
            Unavailable::OtherSystem,
        ),
    ] {
        let store = Store::stepping_through(system, nodes, 7);
        store.type_still(NodeId::new(1).unwrap(), line);
        assert_eq!(obstacle(address, &store), Some(reason), "{address}");
    }
}

#[test]
fn a_question_gets_a_new_cluster_only_if_it_does_not_fit() {
    for (nodes, is_needed) in [(1, true), (5, false)] {
        let store = Store::stepping_through(SystemKind::Etcd, nodes, 7);
        assert_eq!(
            Target::of("#what-if=split-vote").needs_new_cluster(&store),
            is_needed
        );
    }
}

#[test]
fn the_search_does_none_of_the_work_in_a_task() {
    let store = Store::still_task(TaskSource::BuiltIn(built_in_tasks().next().unwrap()));
    for address in [
        "#action=add-node",
        "#action=crash-leader",
        "#action=questions",
        "#action=new-run",
        "#what-if=stale-read",
    ] {
        assert_eq!(
            obstacle(address, &store),
            Some(Unavailable::InTask),
            "{address}"
        );
    }
    assert_eq!(obstacle("#action=view-sequence", &store), None);
}

#[test]
fn the_console_offers_the_search_for_questions_but_not_for_commands() {
    let questions = "what is split brain?; What's a quorum; why five?; quorum?; how do I add a node; which node is the leader?; \
        do followers vote?; if the leader dies, who takes over; help me understand terms; what is a term (in Raft)?; \
        difference between raft and paxos; isn't three enough?; what does --rev do?; Warum braucht man eine Mehrheit; \
        ¿qué es un quórum?; qu'est-ce qu'un mandat; c'est quoi un bail ?; o que é um líder; リーダーとは; Raft 如何选举; 什么是脑裂？";
    let commands = "help; why; echo what is this?; which nothing; kill n99; etcdctl put why?; etcdtcl put a b; put a b; git status; \
        foobar; cat what?; echo 'open; false; ls /a?; etcdctl get 鍵 --bad";
    let store = Store::stepping_through(SystemKind::Etcd, 3, 7);
    let mut wrong = Vec::new();
    for (lines, is_question) in [(questions, true), (commands, false)] {
        for line in lines.split("; ") {
            store.type_still(NodeId::new(1).unwrap(), line);
            if store.view().typed_question() != is_question.then_some(line) {
                wrong.push((line, store.view().entries.last().cloned()));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn each_link_to_the_manual_has_its_page_and_its_section() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs");
    let read = |file: &str| fs::read_to_string(docs.join(file)).unwrap();
    let mut addresses = Vec::new();
    for chapter in glassraft_manual::chapters(&read("SUMMARY.md")) {
        let page = format!("manual/{}", glassraft_manual::address(&chapter.file));
        let headings = glassraft_manual::headings(&read(&chapter.file));
        addresses.extend(
            headings
                .iter()
                .map(|heading| format!("{page}#{}", heading.anchor)),
        );
        addresses.push(page);
    }
    for page in ManualPage::ALL {
        assert!(
            addresses.iter().any(|address| address == page.address()),
            "{}",
            page.address()
        );
    }
}
