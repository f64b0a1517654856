//! From a moment to its futures, into their examples, and back.

use glassraft_share::RunStart;
use glassraft_world::{Setup, SystemKind};

use crate::model::{CommandError, FuturesCommand};
use crate::session::state::Session;

fn send(session: &mut Session, command: FuturesCommand) -> Result<(), CommandError> {
    session.futures(command)?;
    session.drop_stale_futures();
    session.finish_undo_step();
    Ok(())
}

/// The moment lies between two events, and is either the newest or a past one.
#[test]
fn an_example_ends_as_counted_and_leads_back_to_the_count() -> Result<(), CommandError> {
    for (system, later_us) in [(SystemKind::Etcd, 0), (SystemKind::Raft, 5_000_000)] {
        let start = RunStart {
            system,
            nodes: 3,
            seed: 7,
        };
        let mut setup = Setup::of_system(system);
        setup.nodes = 3;
        let mut session = Session::fresh(start, setup).expect("the setup is valid");
        let leader = session.run().frame().leader().expect("it is prepared").node;
        session.toggle_node(leader)?;
        let at = session.end() + 700_000;
        session.branches.run_mut().advance(at + later_us);
        session.catch_up();
        session.seek(at)?;
        let offer = session
            .throttled_view()
            .futures
            .pop()
            .expect("no node leads");
        send(&mut session, offer)?;
        let forecast = session.forecast().expect("it was asked for");
        assert!(forecast.is_complete());
        for group in forecast.groups.iter().chain(&forecast.groups) {
            send(&mut session, FuturesCommand::Open(group.number))?;
            assert_eq!(session.forecast(), None);
            let end = session.run().frame();
            assert_eq!(
                end.leader().map(|it| (it.node, it.term)),
                group.example.leader
            );
            assert_eq!(end.at, session.end());
            send(&mut session, FuturesCommand::Return)?;
            assert_eq!(session.forecast().as_ref(), Some(&forecast));
        }
        assert_eq!(session.branches.list().count(), 3);
        session.go_to(0)?;
        session.drop_stale_futures();
        assert!(session.futures.moment().is_none());
    }
    Ok(())
}
