//! ZooKeeper.

use std::rc::Rc;

use glassraft_base::Role;
use glassraft_run::NodeFrame;
use glassraft_world::EventKind;
use glassraft_zookeeper::ZooKeeperContents;

use crate::claims::claim::Claim;
use crate::claims::moment::is_majority;
use crate::claims::named;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        // A new leader commits what it has of older epochs, once a majority has copied it.
        says: &["log/committed(entry, node)"],
        holds: |moment, args| {
            let node = moment.node(args.node(1));
            let new = moment.was(node.node).commit + 1..=node.commit;
            let mut entries = new.filter_map(|index| node.entry(index));
            entries.any(|entry| {
                named::is_entry(args.text(0), entry)
                    && is_majority(&node.configuration, |other| {
                        moment.is_on_disk(other, entry.index(), entry.term())
                    })
            })
        },
    },
    Claim {
        says: &[
            "log/truncated(node, entry)",
            "systems/truncated(node, entry) system!=redis",
        ],
        holds: |moment, args| {
            let was = moment.was(args.node(0));
            let is = moment.node(args.node(0));
            // The leader has just sent a message.
            let trace = moment.run.trace();
            let cause = trace.get(trace.trigger(moment.id));
            let leader = match cause.map(|event| &event.kind) {
                Some(EventKind::Delivered { packet, .. }) => moment.node(packet.from),
                _ => return false,
            };
            let mut old = was.newest_entries();
            old.any(|entry| {
                let is_in = |node: &NodeFrame| node.entry(entry.index()) == Some(entry);
                named::is_entry(args.text(1), entry) && !is_in(is) && !is_in(leader)
            })
        },
    },
    Claim {
        says: &["systems/elected(node, term) system=zookeeper"],
        holds: |moment, args| {
            let leader = moment.node(args.node(0));
            let epoch = args.number(1);
            let has_epoch = |node: &&Rc<NodeFrame>| {
                node.contents
                    .as_ref()
                    .and_then(|contents| contents.get::<ZooKeeperContents>())
                    .is_some_and(|contents| contents.epoch >= epoch)
            };
            let nodes = &moment.after.nodes;
            leader.role() == Some(Role::Leader)
                && leader.term == epoch
                && 2 * nodes.iter().filter(has_epoch).count() > nodes.len()
        },
    },
];
