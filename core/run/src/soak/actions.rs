//! Chooses among faults, their ends, and requests of clients.

use rand::Rng as _;
use rand_pcg::Pcg32;

use crate::Run;
use glassraft_world::{Action, ProgramAction, SystemKind};

use super::faults::{random_fault, random_node, signal_clients};
use super::repairs::{
    release_messages, repair_clocks, repair_disks, repair_links, restart_nodes, resume_nodes,
};
use super::requests::{Probe, random_call, random_lease, random_watch};

/// What happens next, and the row of the report that counts it. Actions that end faults are frequent, so the cluster works
/// most of the time.
pub(super) fn random_actions(random: &mut Pcg32, run: &Run) -> (&'static str, Vec<Action>) {
    let system = run.setup().system;
    let frame = run.frame();
    let node = random_node(random, frame);
    match random.gen_range(0..100) {
        0..42 => random_fault(random, run),
        42..53 => ("restarts", restart_nodes(frame)),
        53..60 => {
            let with_read = |resume: Action| {
                let read = Probe::random(random, system).read(resume.node());
                [resume, read]
            };
            (
                "resumptions",
                resume_nodes(frame)
                    .into_iter()
                    .flat_map(with_read)
                    .collect(),
            )
        }
        60 => ("resumptions", signal_clients(frame, &ProgramAction::Resume)),
        61..66 => ("repaired networks", vec![Action::Heal]),
        66..69 => ("repaired networks", repair_links(frame)),
        69..71 => ("messages", release_messages(frame)),
        71..73 => ("disks", repair_disks(run)),
        73..75 => ("clocks", repair_clocks(frame)),
        75 if system == SystemKind::Etcd => ("watches", random_watch(random, frame, node)),
        76..79 if system == SystemKind::Etcd => ("leases", random_lease(random, frame, node)),
        _ => ("requests", vec![random_call(random, system, frame, node)]),
    }
}
