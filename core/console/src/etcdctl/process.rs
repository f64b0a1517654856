//! A running command of etcdctl or etcdutl.

use std::ops::ControlFlow::Break;

use crate::context::{CommandContext, Process};
use glassraft_base::Micros;
use glassraft_base::stdio::{CommandOutput, OutputLine};

use super::client::{Client, ClientEvent, ClientState};
use super::program::Program;

/// A program with its client.
#[derive(Debug)]
pub(super) struct ToolProcess {
    pub(super) program: Box<dyn Program>,
    pub(super) client: ClientState,
}

impl Process for ToolProcess {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        printed: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        while let Some(event) = self.client.next_event(context) {
            let mut client = Client {
                state: &mut self.client,
                context: context.with_input(None),
            };
            if let Break(exit) = self.program.next(event, &mut client) {
                self.client.close(context);
                let lines = std::mem::take(&mut self.client.printed);
                return Some(CommandOutput { lines, exit });
            }
        }
        printed.append(&mut self.client.printed);
        None
    }

    fn next_deadline(&self) -> Option<Micros> {
        let nested = self.client.nested.as_ref();
        let deadline = nested.and_then(|command| command.next_deadline());
        let leaderless = self.client.monitor.as_ref().and_then(|it| it.deadline);
        [deadline, leaderless, self.client.timer]
            .into_iter()
            .flatten()
            .min()
    }

    /// Whether the command ends if time passes. An open stream does not count, because it may never receive a response.
    fn ends_without_input(&self) -> bool {
        let nested = self.client.nested.as_ref();
        !self.client.reads_line
            && (self.client.has_open_requests()
                || self.client.timer.is_some()
                || nested.is_some_and(|command| command.ends_without_input()))
    }

    fn reads_input(&self) -> bool {
        self.client.reads_line
    }

    fn type_line(&mut self, line: Option<&str>) {
        self.client.stdin.push(line);
    }

    fn interrupt(&mut self) -> bool {
        let needs_cleanup = self.program.needs_cleanup();
        if needs_cleanup {
            self.client.pending.push_back(ClientEvent::Interrupted);
        }
        needs_cleanup
    }

    fn pause(&mut self, context: &mut CommandContext<'_>, pause: bool) {
        self.client.pause(context, pause);
    }

    fn close(&mut self, context: &mut CommandContext<'_>) {
        self.client.close(context);
    }
}
