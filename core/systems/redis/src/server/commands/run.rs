//! What happens around each command: checks, transactions, and clients that watch its keys.

use bytes::Bytes;

use crate::reply::Reply;

use super::call::{Call, wrong_arity};
use super::table::{self, Command, Keys};

/// The commands that a transaction executes at once.
const NOT_QUEUED: [&str; 6] = ["multi", "exec", "discard", "watch", "quit", "reset"];

impl Call<'_> {
    /// Executes the command, or queues it in a transaction. The reply may come later.
    pub(in crate::server) fn run(&mut self) -> Option<Reply> {
        let checked = self.check();
        let session = self.server.sessions.entry(self.session).or_default();
        if let Some(transaction) = &mut session.transaction {
            match &checked {
                Err(_) => transaction.is_broken = true,
                Ok(command) if !NOT_QUEUED.contains(&command.name) => {
                    transaction.queue.push(self.arguments.into());
                    return Some(Reply::QUEUED);
                }
                Ok(_) => {}
            }
        }
        match checked {
            Ok(command) => self.execute(command),
            Err(error) => Some(error),
        }
    }

    fn execute(&mut self, command: &Command) -> Option<Reply> {
        let before = self.server.replication.offset;
        let reply = (command.run)(self).unwrap_or_else(Some);
        if self.server.replication.offset != before && command.is_write {
            let keys = self.keys(command);
            self.server.break_watches(keys.as_deref());
        }
        if let Some(session) = self.server.sessions.get_mut(&self.session) {
            session.written = self.server.replication.offset;
        }
        reply
    }

    /// The command, if it can be executed at all.
    fn check(&self) -> Result<&'static Command, Reply> {
        let name = self.name();
        if table::is_lacking(&name) {
            let name = name.to_uppercase();
            return Err(Reply::error(format!("the simulation has no {name}")));
        }
        let Some(command) = table::find(&name) else {
            return Err(Reply::unknown_command(self.arguments));
        };
        let (count, more) = command.arity;
        let found = self.arguments.len();
        if found < count || found > count && !more {
            return Err(wrong_arity(&name));
        }
        if command.is_write {
            self.check_write()?;
        }
        Ok(command)
    }

    fn check_write(&self) -> Result<(), Reply> {
        if self.server.is_replica() {
            let text = "READONLY You can't write against a read only replica.";
            return Err(Reply::Error(text.to_owned()));
        }
        let needed = self.server.config.number("min-replicas-to-write");
        if let Some(good) = self.server.good_replicas(self.now_ms)
            && (good as u64) < needed
        {
            let text = "NOREPLICAS Not enough good replicas to write.";
            return Err(Reply::Error(text.to_owned()));
        }
        Ok(())
    }

    /// Repeats a command of the primary on a replica. The stream has it already.
    pub(in crate::server) fn copy(&mut self) {
        let Some(command) = table::find(&self.name()) else {
            return;
        };
        if command.name == "publish" {
            let channel = &self.arguments[1];
            let message = &self.arguments[2];
            self.server.publish(channel, message, self.effects);
        } else if command.is_write {
            let _same_as_at_the_primary = (command.run)(self);
        }
    }

    /// Retries a blocked command. Returns the reply if it no longer has to wait.
    pub(in crate::server) fn retry(&mut self) -> Option<Reply> {
        let command = table::find(&self.name())?;
        // A key that holds something else now is ignored.
        self.execute(command)
            .filter(|reply| !matches!(reply, Reply::Nil | Reply::Error(_)))
    }

    /// The keys that the command may change; `None` for all keys.
    fn keys(&self, command: &Command) -> Option<Vec<Bytes>> {
        let arguments = &self.arguments[1..];
        Some(match command.keys {
            Keys::None => Vec::new(),
            Keys::First => arguments[..1].to_vec(),
            Keys::FirstTwo => arguments[..2].to_vec(),
            Keys::All => arguments.to_vec(),
            Keys::AllButLast => arguments[..arguments.len() - 1].to_vec(),
            Keys::EveryOther => arguments.iter().step_by(2).cloned().collect(),
            Keys::Everything => return None,
        })
    }
}
