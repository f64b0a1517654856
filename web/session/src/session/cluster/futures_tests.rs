//! From a moment to its futures, into their examples, and back.

use glassraft_world::{Setup, SystemKind};

use crate::model::{CommandError, FuturesCommand};
use crate::session::state::Session;
use crate::session::throttled_view::throttled_view;

use super::first_run::fresh;

fn send(session: &mut Session, command: FuturesCommand) -> Result<(), CommandError> {
    session
        .futures
        .execute(command, &mut session.player, &mut session.undo)?;
    session.futures.drop_if_stale(&session.player);
    session.undo.finish_step(&session.player);
    Ok(())
}

/// The moment lies between two events, and is either the newest or a past one.
#[test]
fn an_example_ends_as_counted_and_leads_back_to_the_count() -> Result<(), CommandError> {
    for (system, later_us) in [(SystemKind::Etcd, 0), (SystemKind::Raft, 5_000_000)] {
        let mut setup = Setup::of_system(system);
        setup.nodes = 3;
        let mut session = Session::from(fresh(setup, 7).expect("the setup is valid"));
        let leader = session.run().frame().leader().expect("it is prepared").node;
        session.toggle_node(leader)?;
        let at = session.end() + 700_000;
        session.player.branches.run_mut().advance(at + later_us);
        session.player.catch_up();
        session.player.seek(at)?;
        let offer = throttled_view(&session)
            .futures
            .pop()
            .expect("no node leads");
        send(&mut session, offer)?;
        let forecast = session
            .futures
            .forecast(&session.player)
            .expect("it was asked for");
        assert!(forecast.is_complete());
        for group in forecast.groups.iter().chain(&forecast.groups) {
            send(&mut session, FuturesCommand::Open(group.number))?;
            assert_eq!(session.futures.forecast(&session.player), None);
            let end = session.run().frame();
            assert_eq!(
                end.leader().map(|it| (it.node, it.term)),
                group.example.leader
            );
            assert_eq!(end.at, session.end());
            send(&mut session, FuturesCommand::Return)?;
            assert_eq!(
                session.futures.forecast(&session.player).as_ref(),
                Some(&forecast)
            );
        }
        assert_eq!(session.player.branches.list().count(), 3);
        session.player.go_to(0)?;
        session.futures.drop_if_stale(&session.player);
        assert!(session.futures.moment().is_none());
    }
    Ok(())
}
