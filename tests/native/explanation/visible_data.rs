//! What a picture reads from a text and from the network.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{Named, paragraphs};
use glassraft_lessons::sides::Sides;
use glassraft_lessons::visible_data::in_texts;
use glassraft_run::Run;
use glassraft_world::{Action, Setup};

fn read(text: &str) -> Named {
    in_texts(&[&paragraphs(text).expect("it is a paragraph")[0]])
}

#[test]
fn a_number_is_an_index_only_after_its_noun() {
    assert_eq!(read("It sends emma (entry 2) to n3.").indexes, [2]);
    assert_eq!(read("Entries 3, 4 and 7 of term 5").indexes, [3, 4, 7]);
    assert_eq!(read("entries 6–9, then index 1").indexes, [6, 7, 8, 9, 1]);
    assert_eq!(read("Entry 3 of term 5").terms, [5]);
    assert!(read("It has 6 entries. 2 are new.").indexes.is_empty());
}

#[test]
fn a_key_is_read_without_its_punctuation() {
    assert_eq!(read("Who has /shelf/4? Yes / no.").keys, ["/shelf/4"]);
}

fn ids(numbers: &[u8]) -> Vec<NodeId> {
    numbers.iter().copied().filter_map(NodeId::new).collect()
}

/// The sides of five nodes that reach each other only within these groups.
fn split(shared: &[&[u8]]) -> (Vec<Vec<NodeId>>, Option<NodeId>) {
    let mut run = Run::new(Setup::default(), 1).expect("the setup is valid");
    let groups = shared.iter().map(|group| ids(group)).collect();
    run.act(Action::Partition { groups })
        .expect("the nodes exist");
    let sides = Sides::of(run.frame());
    (sides.groups, sides.bridge)
}

#[test]
fn a_partition_has_sides() {
    let sides = vec![ids(&[1, 2, 3]), ids(&[4, 5])];
    assert_eq!(split(&[&[1, 2, 3], &[4, 5]]), (sides, None));
    assert_eq!(split(&[&[1, 2, 3, 4, 5]]), (vec![], None));
}

#[test]
fn a_node_in_two_groups_is_a_bridge() {
    let sides = vec![ids(&[1, 2]), ids(&[4, 5])];
    assert_eq!(split(&[&[1, 2, 3], &[3, 4, 5]]), (sides, NodeId::new(3)));
}
