//! What the names in a script stand for. The nodes keep their parts for the whole script.
//!
//! | name | meaning |
//! |---|---|
//! | `leader`, `followers` | the leader, and the other working voters |
//! | `follower`, `second` | the last of those and the one before it, or else the leader |
//! | `others` | the working voters apart from `follower` |
//! | `minority` | the leader, and as many followers as the majority can spare |
//! | `most`, `quorum` | as many followers as make a majority, if there are so many, and the size of a majority |
//! | `outsider` | a node that is no member, or else `follower` |
//! | `write`, `key`, `value` | a line that writes a fresh value, its key, and the latest of these values |
//! | `client` | `etcdctl`, or the client of the paper's Raft |
//! | `latency`, `loss`, `delay` | the settings of the setup, and the time until the leader's messages have arrived |

use glassraft_base::NodeId;
use glassraft_console::{notation, prompt_node};
use glassraft_run::Run;
use glassraft_world::SystemKind;

use crate::automatic_writes::first_shelf;
use crate::fresh_values::fresh_values;

use super::voters::ConnectedVoters;
use super::writing::write_line;

pub(super) struct Cast {
    pub(super) leader: NodeId,
    names: Vec<(&'static str, String)>,
    /// The line that writes `{value}` next, and the one for later writes, when the key exists.
    write: String,
    rewrite: String,
    value: String,
    values: Box<dyn Iterator<Item = String>>,
}

impl Cast {
    pub(super) fn of(run: &Run) -> Self {
        let frame = run.frame();
        let setup = run.setup();
        let connected = ConnectedVoters::of(frame, setup);
        let system = setup.system;
        let leader = frame.leader().map_or(prompt_node(frame), |own| own.node);
        let without =
            |node| Vec::from_iter(connected.working.iter().copied().filter(|it| *it != node));
        let followers = without(leader);
        let from_end = |place| followers.iter().copied().nth_back(place).unwrap_or(leader);
        let (spare, most) =
            followers.split_at(followers.len().saturating_sub(connected.majority()));
        let key = first_shelf(run);
        let latency = setup.network.latency;
        let is_new = frame
            .node(leader)
            .is_none_or(|node| node.value(&key).is_none());
        // Lines for the paper's Raft begin with `kv`, because its client ends after one command when it is called by name.
        let (client, prefix) = match system {
            SystemKind::Raft => ("kv", "kv "),
            _ => ("etcdctl", ""),
        };
        let [write, rewrite] = [is_new, false]
            .map(|creates| format!("{prefix}{}", write_line(system, &key, "{value}", creates)));
        let flights = frame.in_flight.iter().filter(|it| it.packet.from == leader);
        let last_at = flights.filter_map(|it| it.arrives_at).max().unwrap_or(0);
        let shape = notation::shape(latency.shape);
        let names = vec![
            ("{leader}", leader.to_string()),
            ("{followers}", notation::nodes(&followers)),
            ("{follower}", from_end(0).to_string()),
            ("{second}", from_end(1).to_string()),
            ("{others}", notation::nodes(&without(from_end(0)))),
            ("{minority}", notation::nodes(&[&[leader], spare].concat())),
            ("{most}", notation::nodes(most)),
            ("{quorum}", connected.majority().to_string()),
            (
                "{outsider}",
                connected.outsider().unwrap_or(from_end(0)).to_string(),
            ),
            ("{key}", key),
            ("{client}", client.to_owned()),
            (
                "{latency}",
                format!("{} {shape}", notation::latency(latency)),
            ),
            ("{loss}", notation::share(setup.network.loss_ppm)),
            (
                "{delay}",
                notation::time(last_at.saturating_sub(run.now()) + 1_000),
            ),
        ];
        Self {
            leader,
            names,
            write,
            rewrite,
            value: String::new(),
            values: Box::new(fresh_values(run)),
        }
    }

    /// Replaces the names in a line.
    pub(super) fn fill(&mut self, line: &str) -> String {
        let unnamed = line.replace("{write}", &self.write);
        if line.contains("{write}") {
            self.write.clone_from(&self.rewrite);
            self.value = self.values.next().unwrap_or_default();
        }
        let written = unnamed.replace("{value}", &self.value);
        self.names
            .iter()
            .fold(written, |text, (name, meaning)| text.replace(name, meaning))
    }
}
