//! Short ways to give orders in the tests of sections 6 to 8.

use glassraft_run::NodeFrame;
use glassraft_run::text::stored_words;
use glassraft_tests::{Lab, n, printed};
use glassraft_world::Action;

use super::lab::{SECOND, setup};

/// The action with the recorded words of an order. Links contain these words, so the tests pin them, too.
pub(crate) fn order(node: u8, words: &str) -> Action {
    let line = format!("raftctl {words}");
    stored_words::read(n(node), line.split(' ').map(str::to_owned).collect())
}

/// Gives a node the orders between semicolons, and waits for the messages of each.
pub(crate) fn tell(lab: &mut Lab, node: u8, orders: &str) {
    for words in orders.split("; ") {
        lab.act(order(node, words));
        lab.run_for(SECOND * 3 / 4);
    }
}

/// A cluster that has got these orders at time 0.
pub(crate) fn cluster(nodes: usize, orders: &str) -> Lab {
    let mut lab = Lab::with_setup(setup(nodes), 1);
    for words in orders.split("; ") {
        lab.act(order(1, words));
    }
    lab
}

pub(crate) fn manual(nodes: usize, orders: &str) -> Lab {
    cluster(nodes, &format!("set timers off; set sending off; {orders}"))
}

#[track_caller]
pub(crate) fn assert_refused(lab: &mut Lab, node: u8, words: &str, reason: &str) {
    let error = lab
        .run
        .act(order(node, words))
        .expect_err(words)
        .to_string();
    assert!(error.contains(reason), "{words}: {error}");
}

pub(crate) fn node(lab: &Lab, number: u8) -> &NodeFrame {
    &lab.run.frame().nodes[n(number).index()]
}

/// The last line that a client prints for a command.
pub(crate) fn say(lab: &mut Lab, node: u8, line: &str) -> String {
    let output = printed(&lab.type_line(n(node), line));
    output.lines().last().unwrap_or_default().to_owned()
}
