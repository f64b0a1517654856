//! Clients that wait for an item of a list.

use crate::effects::Effects;
use crate::message::CommandLine;
use crate::reply::Reply;
use glassraft_base::{Change, RequestId};

use super::commands::Call;
use super::state::Server;

impl Server {
    /// Serves waiting clients, the longest-waiting first. What one of them moves to
    /// another list can be what the next one waits for.
    pub(super) fn serve_blocked(&mut self, now_ms: u64, effects: &mut Effects) {
        while self
            .sessions
            .values()
            .any(|session| session.blocked.is_some())
            && self.serve_first_blocked(now_ms, effects)
        {}
    }

    /// Serves the first waiting client whose list has an item. Returns whether there is one.
    fn serve_first_blocked(&mut self, now_ms: u64, effects: &mut Effects) -> bool {
        let sessions = self.sessions.iter();
        let mut blocked: Vec<(u64, RequestId, CommandLine)> = sessions
            .filter_map(|(id, session)| {
                let blocked = session.blocked.as_ref()?;
                Some((blocked.since, *id, CommandLine::clone(&blocked.command)))
            })
            .collect();
        blocked.sort_by_key(|(since, ..)| *since);
        for (_, id, command) in blocked {
            let mut call = Call {
                server: self,
                session: id,
                arguments: &command,
                now_ms,
                effects,
                may_wait: false,
            };
            if let Some(reply) = call.retry() {
                self.unblock(id, reply, effects);
                return true;
            }
        }
        false
    }

    /// Answers the clients whose timeout has passed.
    pub(super) fn end_blocked(&mut self, now_ms: u64, effects: &mut Effects) {
        let is_over = |until_ms: Option<u64>| until_ms.is_some_and(|until_ms| until_ms <= now_ms);
        let sessions = self.sessions.iter();
        let over: Vec<RequestId> = sessions
            .filter(|(_, session)| {
                let blocked = session.blocked.as_ref();
                blocked.is_some_and(|blocked| is_over(blocked.until_ms))
            })
            .map(|(id, _)| *id)
            .collect();
        for id in over {
            self.unblock(id, Reply::Nil, effects);
        }
    }

    /// Ends the commands of waiting clients with an error, because a replica cannot execute them.
    pub(super) fn refuse_blocked(&mut self, effects: &mut Effects) {
        let answers_wait = self.behaviour.has(Change::RedisFailoverStates);
        for (id, session) in &mut self.sessions {
            let awaited_item = session.blocked.take().is_some();
            let awaited_replicas = session.waiting.take().is_some();
            if awaited_item || awaited_replicas && answers_wait {
                let problem = "UNBLOCKED force unblock from blocking operation, instance state changed (master -> \
                     replica?)";
                effects.reply(*id, Reply::Error(problem.to_owned()));
            }
        }
    }

    fn unblock(&mut self, id: RequestId, reply: Reply, effects: &mut Effects) {
        if let Some(session) = self.sessions.get_mut(&id) {
            session.blocked = None;
            effects.reply(id, reply);
        }
    }
}
