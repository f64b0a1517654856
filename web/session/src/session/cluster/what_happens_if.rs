//! The questions of a class and changes of etcd's members, which take several actions with waits between them.

use glassraft_lessons::questions::{Arrangement, MembershipChange, WhatIf, is_awaited, offered};
use glassraft_world::{Action, SystemKind};

use crate::model::{CommandError, Notice, Undoable};
use crate::session::shared::work::Deferred;
use crate::session::state::Session;
use crate::{texts, words};

use super::undo_stack::Script;

impl Session {
    /// The questions that fit the shown moment. In a task, they would do the student's work.
    pub(crate) fn questions(&self) -> Vec<WhatIf> {
        let is_remote =
            self.playback.is_live() && self.follows() && !self.only_watches(self.branch());
        let lacks_programs = self.setup().system_kind() == SystemKind::Maelstrom && !is_remote;
        if lacks_programs || self.guidance().has_task() {
            return Vec::new();
        }
        let mut questions = offered(self.playback.frame(), self.setup());
        questions.retain(|question| !is_remote || question.is_portable());
        questions
    }

    /// The question whose later acts lie ahead.
    pub(crate) fn running_question(&self) -> Option<WhatIf> {
        match self.undo.script.as_ref()?.arrangement {
            Arrangement::Question(asked) if self.is_in_script() => Some(asked),
            _ => None,
        }
    }

    /// The question whose acts all lie behind, unless the user has acted since.
    pub(crate) fn answered_question(&self) -> Option<WhatIf> {
        let script = self.undo.script.as_ref()?;
        let run = self.run();
        let acted = run.action(run.action_count().checked_sub(1)?)?.1.events.end;
        let is_last = script.branch == self.branch()
            && (script.events.start..=script.events.end.min(self.playback.frame().events))
                .contains(&acted);
        match script.arrangement {
            Arrangement::Question(asked) if is_last => Some(asked),
            _ => None,
        }
    }

    /// Records all actions from the shown moment on, and shows the first interesting one. If that fails, nothing changes.
    pub(crate) fn arrange(&mut self, wanted: Arrangement) -> Result<(), CommandError> {
        self.finish_step();
        if self.remote_to_act_on().is_some() {
            let (node, lines) = wanted
                .lines(self.run())
                .map_err(CommandError::Arrangement)?;
            if let Arrangement::Members(MembershipChange::Add(added, _)) = wanted {
                self.newcomer = Some(added);
            }
            return self.submit(node, lines);
        }
        let (kind, name) = match wanted {
            // The header's *Add a node* asks this question in all systems but etcd.
            Arrangement::Members(_) | Arrangement::Question(WhatIf::AddNode) => {
                (Undoable::Members, texts::faults::members())
            }
            Arrangement::Question(asked) => (
                Undoable::Question,
                words::what_happens_if::label(asked, self.setup().system_kind()),
            ),
        };
        // A change of members that is under way ends first, because the next script relies on the new member.
        let mut actions = self.recording().actions.iter().map(|it| &it.action);
        let last = actions.rfind(|it| !matches!(it, Action::Link { .. }));
        if self.is_in_script() && matches!(last, Some(Action::Join { .. })) {
            self.show_newest();
        }
        self.begin_undo_step(Some(kind))?;
        self.work = None;
        if self.needs_branch() {
            self.fork(Deferred::Nothing)?;
            self.finish_opening()?;
            self.announce_branch(&[], name);
        }
        self.playback.drop_copy();
        let arranged = match wanted.play(self.branches.run_mut()) {
            Ok(arranged) => arranged,
            Err(obstacle) => {
                self.notice = None;
                self.abandon_undo_step()?;
                return Err(CommandError::Arrangement(obstacle));
            }
        };
        self.run_checks();
        self.undo.script = Some(Script {
            branch: self.branch(),
            events: arranged.shown.events..self.event_count(),
            arrangement: wanted,
        });
        if let Some(done) = arranged.preparation {
            self.notice = Some(Notice::Prepared(done));
        }
        self.stepping.begin(&mut self.playback);
        self.go_to(arranged.shown.events)
    }

    /// Starts the node that the user has added, as soon as etcd has accepted it.
    pub(crate) fn start_newcomer(&mut self) {
        let is_newest =
            self.playback.frame().events == self.event_count() && self.playback.is_live();
        let may_act = is_newest
            && !self.is_busy()
            && !self.stepping.is_gliding()
            && !self.guidance().is_scripted();
        let frame = self.branches.run().frame();
        let Some(node) = self
            .newcomer
            .take_if(|added| may_act && is_awaited(frame, *added))
        else {
            return;
        };
        let join = glassraft_console::joining(frame, node);
        if !self.act_remotely(&join)
            && !self.follows()
            && let Err(error) = self.act_now(join)
        {
            self.notice = Some(Notice::CommandFailed(error));
        }
    }
}
