//! The page about a changed rule. Like the editor for a table, it covers the run, and so do the lessons that it opens.

use glassraft_core::console::prompt_node;
use glassraft_core::scene::Picture;
use glassraft_core::share::RunStart;
use glassraft_core::systems::raft::{Order, Setting};
use glassraft_core::task::TaskSource;
use glassraft_core::world::SystemKind;

use crate::browser;
use crate::model::{CommandError, Mistake, Screen, Tab};
use crate::session::command::{ChangeCommand, TableCommand};
use crate::session::view::View;
use crate::session::work::SceneOpening;
use crate::words::changes::{harm_lesson, harm_task, vote_lesson};

use super::Store;

impl Store {
    pub(super) fn change(
        &self,
        command: ChangeCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        match command {
            ChangeCommand::Show(mistake) => self.show_screen(Screen::Change(mistake), view),
            ChangeCommand::ShowAll => self.show_screen(Screen::Changes, view),
            ChangeCommand::Play(change) => {
                if let Some(lesson) = harm_lesson(change) {
                    self.open_lesson_as(
                        lesson,
                        Screen::ChangeLesson(change.into()),
                        SceneOpening::Start,
                        view,
                    )?;
                }
            }
            ChangeCommand::AskClass(change) => {
                self.open_lesson_as(
                    vote_lesson(change),
                    Screen::ChangeLesson(change.into()),
                    SceneOpening::Start,
                    view,
                )?;
                self.open_class_if_possible(view);
            }
            ChangeCommand::Find(change) => {
                if let Some(task) = harm_task(change) {
                    self.open_task(TaskSource::Text(task).into(), view)?;
                }
            }
            ChangeCommand::UseInTable(change) => {
                self.table(TableCommand::Vary(Setting::Break(change)), view)?;
                self.show_screen(Screen::Table, view);
            }
            ChangeCommand::Switch(mistake, is_on) => self.switch(mistake, is_on, view)?,
        }
        Ok(())
    }

    /// Lets the nodes of the run make a mistake, or those of a new run if they cannot.
    fn switch(&self, mistake: Mistake, is_on: bool, view: &mut View) -> Result<(), CommandError> {
        if !view.can_switch(mistake) {
            let start = RunStart::of_system(mistake.system());
            let seed = browser::random_seed();
            self.start_default_run(RunStart { seed, ..start }, view)?;
            view.picture_choice.choose(Some(Picture::Logs));
        }
        (view.screen, view.drawer) = (Screen::Run, view.drawer.and(Some(Tab::Console)));
        let mut session = self.0.session.borrow_mut();
        session.finish_opening()?;
        match mistake
            .in_paper()
            .filter(|_| view.setup.system_kind() == SystemKind::Raft)
        {
            Some(change) if is_on => session.act(vec![Order::Set(Setting::Break(change)).action()]),
            Some(change) => session.act(vec![Order::Set(Setting::Keep(change)).action()]),
            None => {
                // A member of etcd reads its options when it starts.
                let (verb, name) = (if is_on { "break" } else { "keep" }, mistake.name());
                let node = prompt_node(session.playback.frame());
                session.submit(
                    node,
                    format!("set all {verb} {name}\nkill all\nrestart all"),
                )
            }
        }
    }
}
