//! The execution of commands.

use bytes::Bytes;

use crate::effects::Effects;
use glassraft_base::{Change, RequestId};

use super::commands::Call;
use super::state::Server;

impl Server {
    /// Executes a command of a client.
    pub(crate) fn execute(
        &mut self,
        session: RequestId,
        command: &[Bytes],
        now_ms: u64,
        effects: &mut Effects,
    ) {
        self.sessions.entry(session).or_default();
        self.expire_keys(now_ms, effects);
        let mut call = Call {
            server: self,
            session,
            arguments: command,
            now_ms,
            effects,
            may_wait: true,
        };
        if let Some(reply) = call.run() {
            effects.reply(session, reply);
        }
        self.serve_blocked(now_ms, effects);
        self.flush_stream(effects);
        if self.behaviour.has(Change::RedisCopiesBeforeAnswer) {
            // Redis serves the socket with the newest output first, so its replicas come before the client.
            effects.answer_last();
        }
    }

    /// Repeats a command of the primary.
    pub(super) fn copy_command(&mut self, command: &[Bytes], now_ms: u64, effects: &mut Effects) {
        let mut call = Call {
            server: self,
            session: RequestId(0),
            arguments: command,
            now_ms,
            effects,
            may_wait: false,
        };
        call.copy();
    }
}
