//! Carrying out what the exam tools ask for.

use std::rc::Rc;

use glassraft_console::prompt_node;
use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_lessons::task::TaskSource;
use glassraft_run::Run;
use glassraft_share::{Position, Start, link};
use glassraft_world::SystemKind;
use glassraft_world::orders::{Order, Setting};

use crate::browser;
use crate::model::{CommandError, Mistake, PageView, Tab};
use crate::session::cluster::player::Player;
use crate::session::exam::{ExamCommand, ExamContext, ExamEffect};
use crate::session::learn::coursework::Coursework;
use crate::session::teach::class::ClassCommand;
use crate::session::view::View;

use super::Store;
use super::progress::record;

impl Store {
    pub(super) fn execute_exam(
        &self,
        command: ExamCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let effects = self.change_exam(|exam| exam.execute(command, &context(view)))?;
        self.carry_out(effects, view)
    }

    /// Opens the table or the practice that an address names, and returns whether it names one.
    pub(super) fn open_linked_exam(&self, address: &str, view: &mut View) -> bool {
        let opened = self.change_exam(|exam| {
            exam.open_address(address, &link::fragment_of(address), &context(view))
        });
        opened.is_some_and(|effects| self.carry_out(effects, view).is_ok())
    }

    fn carry_out(&self, effects: Vec<ExamEffect>, view: &mut View) -> Result<(), CommandError> {
        for effect in effects {
            match effect {
                ExamEffect::Show(screen) => self.show_screen(screen, view),
                ExamEffect::Update(screen) => view.screen = screen,
                ExamEffect::OpenLesson(lesson, screen, opening) => {
                    self.show_coursework(
                        Coursework::open_lesson(LessonSource::Text(lesson), opening)?,
                        screen,
                        view,
                    );
                }
                ExamEffect::OpenTask(task) => {
                    self.open_task(TaskSource::Text(task).into(), view)?;
                }
                ExamEffect::OpenClass if self.class().can_open() => {
                    self.execute_class(ClassCommand::Open, view)?;
                }
                ExamEffect::OpenClass if self.class().opened().is_some() => {
                    view.page = PageView::Presenting;
                }
                ExamEffect::OpenClass => {}
                ExamEffect::StartPaused(run, picture) => self.start_paused(&run, picture, view)?,
                ExamEffect::Switch(mistake, is_on) => self.switch(mistake, is_on, view)?,
                ExamEffect::Ask(prompt) => view.prompt = Some(Rc::new(prompt)),
                ExamEffect::SetNotice(notice) => view.notice = notice.map(Rc::new),
                ExamEffect::Record(advance) => record(&advance, view),
            }
        }
        Ok(())
    }

    fn start_paused(
        &self,
        run: &Run,
        picture: ViewKind,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let loaded = Position {
            events: run.trace().len(),
            at: run.now(),
        };
        self.show_example(
            Player::open(run.recording().clone(), Some(loaded), false)?,
            view,
        );
        view.view_choice.choose(Some(picture));
        view.playing = false;
        view.drawer = view.drawer.and(Some(Tab::Console));
        Ok(())
    }

    /// Lets the nodes of the run make a mistake, or those of a new run if they cannot.
    fn switch(&self, mistake: Mistake, is_on: bool, view: &mut View) -> Result<(), CommandError> {
        if !view.can_switch(mistake) {
            let start = Start::of_system(mistake.system());
            let seed = browser::random_seed();
            self.start_default_run(Start { seed, ..start }, view)?;
            view.view_choice.choose(Some(ViewKind::Logs));
        }
        self.uncover_run(view);
        view.drawer = view.drawer.and(Some(Tab::Console));
        let mut session = self.0.session.borrow_mut();
        session.finish_opening()?;
        match mistake
            .in_paper()
            .filter(|_| view.setup.system == SystemKind::Raft)
        {
            Some(change) if is_on => session.act(vec![Order::Set(Setting::Break(change)).action()]),
            Some(change) => session.act(vec![Order::Set(Setting::Keep(change)).action()]),
            None => {
                // A member of etcd reads its options when it starts.
                let verb = if is_on { "break" } else { "keep" };
                let name = mistake.name();
                let node = prompt_node(session.player.playback.frame());
                session.submit(
                    node,
                    format!("set all {verb} {name}\nkill all\nrestart all"),
                )
            }
        }
    }
}

fn context(view: &View) -> ExamContext<'_> {
    ExamContext {
        screen: &view.screen,
        page: view.page,
        progress: &view.progress,
        system: view.setup.system,
        frame: &view.frame,
        random: browser::random(),
    }
}
