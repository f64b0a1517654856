//! The cards of the legend explain the system that is shown.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::NodeId;
use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::Run;
use glassraft_world::SystemKind::{self, Consul, Etcd, Maelstrom, Raft, Redis, ZooKeeper};
use glassraft_world::{MessageKind, Packet, Setup};
use regex::Regex;
use scraper::{Html, Selector};

use crate::session::Store;
use crate::ui::cluster::legend::elements::SELECTORS;
use crate::ui::cluster::views::static_html::{self, SCREENS};
use crate::words::legend::Mark;
use crate::words::views::own_message_fields;

use super::marks::element::inside;

/// The words for mechanisms, each with the systems that have them.
const MECHANISMS: [(&str, &[SystemKind]); 10] = [
    (
        "etcd|ReadIndex|PreVote|leases?|proposal|leadership",
        &[Etcd],
    ),
    (
        "Raft|terms?|candidate|AppendEntries|RequestVote|heartbeats?|does not apply",
        &[Etcd, Raft, Consul],
    ),
    (
        "committed|quorum|followers?",
        &[Etcd, Raft, Consul, ZooKeeper],
    ),
    ("Every new leader adds|learner", &[Etcd, Consul]),
    ("dots are heartbeats|Roles", &[Etcd, Raft]),
    (
        "messages are lost|because its link is cut",
        &[Etcd, Raft, Maelstrom],
    ),
    ("TCP", &[Redis, ZooKeeper, Consul]),
    ("Redis|sentinels?|primary", &[Redis]),
    ("ZooKeeper", &[ZooKeeper]),
    ("Consul|gossip", &[Consul]),
];

#[test]
fn no_card_names_a_mechanism_that_the_shown_system_lacks() {
    for (words, owners) in MECHANISMS {
        let mechanism = Regex::new(&format!(r"\b({words})\b")).unwrap();
        for system in [Etcd, Raft, Consul, ZooKeeper, Redis, Maelstrom] {
            let marks = Mark::ALL.iter().filter(|mark| mark.holds_in(system));
            let card = marks
                .map(|mark| mark.about(system))
                .find(|text| mechanism.is_match(text));
            assert_eq!(
                card.is_some(),
                owners.contains(&system),
                "{system:?}, {words}: {card:?}"
            );
        }
    }
}

#[test]
fn a_read_that_consul_forwards_and_its_gossip_do_not_open_the_cards_of_raft() {
    let mut console = BlockingConsole::new(Setup::of_system(Consul), 7).unwrap();
    console.run_line("until leader within 60s; sleep 2");
    let start = console.run().trace().len();
    console.run_line("consul kv put city Oslo");
    console.run_line("n1$ consul kv get city");
    console.run_line("n2$ consul kv get city");
    console.run_line("sleep 1");
    let end = console.run().trace().len();
    let mut run = Run::replay(console.run().recording()).unwrap();
    run.advance(console.run().now());
    let store = Store::still(run);
    let selectors = SELECTORS.iter().filter(|(mark, _)| mark.holds_in(Consul));
    let cards =
        Vec::from_iter(selectors.map(|(mark, text)| (*mark, Selector::parse(text).unwrap())));
    for picture in [ViewKind::Cluster, ViewKind::Sequence] {
        store.show_as(picture);
        let mut labels = BTreeMap::new();
        let mut kinds = BTreeSet::new();
        for event in start..end {
            store.show_still(event);
            let html = Html::parse_fragment(&static_html::html(&store, SCREENS[0]));
            let view = store.view();
            labels.extend(
                view.frame
                    .in_flight
                    .iter()
                    .map(|flight| (flight.sent.0, flight.packet.label)),
            );
            for (sent, label) in &labels {
                let drawn = format!("[data-testid=message-{sent}], .arrow[data-sent='{sent}']");
                for element in inside(html.root_element(), &drawn) {
                    let (card, _) = cards
                        .iter()
                        .rfind(|(_, selector)| selector.matches(&element))
                        .unwrap();
                    assert_eq!(*card == Mark::OutsideRaft, *label != 0, "{card:?}");
                    kinds.insert(*label);
                }
            }
        }
        assert!(kinds.len() >= 3, "seed 7, {picture:?}: {kinds:?}");
    }
}

#[test]
fn the_messages_of_redis_and_zookeeper_have_no_fields_of_raft() {
    let node = NodeId::new(1).unwrap();
    let packet = Packet {
        kind: MessageKind::Append,
        from: node,
        to: node,
        reject: false,
        term: 1,
        index: 26,
        log_term: 0,
        commit: 0,
        entries: 1,
        label: 1,
    };
    let fields = |system| own_message_fields(system, &packet);
    assert_eq!(
        fields(SystemKind::Redis).unwrap(),
        [("epoch", "1".to_owned()), ("offset", "26".to_owned())]
    );
    assert_eq!(
        fields(SystemKind::ZooKeeper).unwrap(),
        [("zxid", "0x10000001a".to_owned())]
    );
    assert_eq!(fields(SystemKind::Consul), None);
}
