//! Running client programs: one runtime for those of all systems.
//!
//! It gives each program a number, and passes on what the user types and what its server sends. What reaches a paused
//! program waits. When the program continues, it first hears what its server has sent, and then reads what the user has
//! typed, because a program reads a line only after the reply to the last one.

use std::rc::Rc;

use crate::action_error::ensure;
use crate::environment::Environment;
use crate::queue::ScheduledEvent;
use crate::simulation::{ProgramHandler, System, World};
use crate::{ActionError, EventId, EventKind, Parts};
use glassraft_base::{NodeId, RequestId};

use super::programs::{Held, Typed};
use super::{Outcome, Output, ProgramAction, ProgramEvent, Workload};

/// The maximum number of programs that run at once.
const MAX_PROGRAMS: usize = 1_000;

/// The maximum number of messages from its server, and of typed lines, that wait for a paused program. A further message closes the
/// connection, and a further line is lost.
const MAX_HELD: usize = 1_000;

/// The exit status of a process that was killed: 128 and the number of the signal.
const KILLED: i32 = 137;

impl<S: System> World<S> {
    pub(crate) fn check_start_program(
        &self,
        node: NodeId,
        words: &[String],
    ) -> Result<(), ActionError> {
        self.member(node)?;
        let names = S::Program::NAMES;
        let is_known = words.first().is_some_and(|name| names.contains(&&**name));
        ensure(is_known, ActionError::NotSupported)?;
        let running = self.environment.programs.len();
        ensure(
            running < MAX_PROGRAMS,
            ActionError::TooManyPrograms(MAX_PROGRAMS),
        )
    }

    pub(crate) fn check_program(&self, id: RequestId) -> Result<(), ActionError> {
        let runs = self.environment.programs.get(id).is_some();
        ensure(runs, ActionError::NoSuchProgram(id))
    }

    pub(crate) fn start_program(&mut self, node: NodeId, words: Vec<String>) -> RequestId {
        let id = self.environment.programs.next_id();
        S::Program::start(self, id, node, words);
        id
    }

    pub(crate) fn on_program_input(&mut self, id: RequestId, input: ProgramAction) {
        let Some(program) = self.environment.programs.get_mut(id) else {
            return;
        };
        let node = program.node;
        match (input, &mut program.held) {
            (ProgramAction::Kill, _) => S::Program::end(self, id, KILLED),
            (ProgramAction::Pause, None) => {
                program.held = Some(Held::default());
                self.environment
                    .emit_program(id, node, ProgramEvent::Paused);
            }
            (ProgramAction::Resume, Some(_)) => self.resume_program(id),
            (ProgramAction::Pause, Some(_)) | (ProgramAction::Resume, None) => {}
            // A second Ctrl-C changes nothing, so a full queue grows by one at most.
            (ProgramAction::Interrupt, Some(held)) => {
                if held.typed.last() != Some(&Typed::Interrupt) {
                    held.typed.push(Typed::Interrupt);
                }
            }
            (ProgramAction::Interrupt, None) => S::Program::interrupt(self, id),
            (ProgramAction::Line(words), Some(held)) => {
                if held.typed.len() < MAX_HELD {
                    held.typed.push(Typed::Line(words));
                }
            }
            (ProgramAction::Line(words), None) => S::Program::read_line(self, id, words),
        }
    }

    fn resume_program(&mut self, id: RequestId) {
        let program = self.environment.programs.get_mut(id);
        let Some((node, held)) =
            program.and_then(|program| Some((program.node, program.held.take()?)))
        else {
            return;
        };
        self.environment
            .emit_program(id, node, ProgramEvent::Resumed);
        for heard in held.heard {
            S::Program::hear(&mut self.environment, id, heard);
        }
        for typed in held.typed {
            match typed {
                Typed::Line(words) => S::Program::read_line(self, id, words),
                Typed::Interrupt => S::Program::interrupt(self, id),
            }
        }
        S::Program::catch_up(self, id);
    }
}

impl<S: System> Environment<S> {
    /// Passes on what a program hears on its connection.
    pub fn tell_program(&mut self, id: RequestId, heard: S::Heard) {
        let paused = match self.programs.get_mut(id) {
            Some(program) => program.held.as_mut(),
            None => return,
        };
        let Some(held) = paused else {
            S::Program::hear(self, id, heard);
            return;
        };
        if held.heard.len() < MAX_HELD {
            held.heard.push(heard);
        } else if !std::mem::replace(&mut held.is_closed, true) {
            let last = S::Program::close(self, id);
            let program = self.programs.get_mut(id);
            if let Some(still_held) = program.and_then(|program| program.held.as_mut()) {
                still_held.heard.extend(last);
            }
        }
    }
}

impl<S: Parts> Environment<S> {
    /// Reports an event of a program at a node.
    pub fn emit_program(&mut self, id: RequestId, node: NodeId, event: ProgramEvent) {
        self.emit(EventKind::Program { id, node, event });
    }

    /// Reports what a program prints. An outcome ends a command.
    pub fn emit_output(&mut self, id: RequestId, node: NodeId, output: Output) {
        self.emit_program(id, node, ProgramEvent::Printed(Rc::new(output)));
    }

    /// Ends a program that cannot do its work.
    pub fn fail_program(&mut self, id: RequestId, node: NodeId, error: String) {
        self.emit_output(id, node, Output::response(error, Outcome::Refused));
        self.emit_program(id, node, ProgramEvent::Ended(1));
    }
}

impl<S: Parts> Environment<S> {
    /// Replaces the clients of the workload.
    pub(crate) fn start_workload(&mut self, workload: &Workload) {
        let action = self.cause.expect("an action is an event");
        for (client, think_us) in self.workload.start(workload, action) {
            self.schedule_after(think_us, ScheduledEvent::Think(client));
        }
    }

    /// Lets a client think until its next operation. Returns `false` for a client of a former workload.
    pub fn end_operation(&mut self, client: u32, ended: EventId) -> bool {
        let think_us = self.workload.on_request_end(client, ended);
        if let Some(think_us) = think_us {
            self.schedule_after(think_us, ScheduledEvent::Think(client));
        }
        think_us.is_some()
    }
}
