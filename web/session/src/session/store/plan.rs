//! Keeping the plan of a lecture across a reload, and opening it from a link.

use std::rc::Rc;

use glassraft_lessons::lecture::LectureSource;

use crate::browser;
use crate::model::{CommandError, PageView, Plan};
use crate::session::command::SessionCommand;
use crate::session::teach::lecture::{LectureCommand, PlanCommand};
use crate::session::view::View;
use crate::storage::{LECTURE_CLOCK_KEY, LECTURE_KEY};

use super::Store;

impl Store {
    /// Takes up the lecture that this tab had before a reload, and opens the one in the address.
    pub(super) fn resume_plan(&self) {
        let stored = || {
            let (source, place) =
                LectureSource::from_fragment(&browser::stored_in_tab(LECTURE_KEY)?)?.ok()?;
            let started_ms = browser::stored_in_tab(LECTURE_CLOCK_KEY)?.parse().ok();
            Some(Plan {
                started_ms,
                ..Plan::new(&source, place).ok()?
            })
        };
        if self.view().page != PageView::Embedded {
            self.change_lecture(|lecture| lecture.set_plan(stored()));
            self.adjust(|view| self.project(view));
        }
        if LectureSource::from_fragment(&browser::fragment()).is_some() {
            self.send(SessionCommand::OpenAddress);
        }
    }

    /// Opens the lecture that a fragment links to; `None` if the fragment is no such link.
    pub(super) fn open_linked_plan(
        &self,
        fragment: &str,
        view: &mut View,
    ) -> Option<Result<(), CommandError>> {
        let linked = LectureSource::from_fragment(fragment)?.map_err(CommandError::Line);
        Some(linked.and_then(|(source, place)| {
            let open = PlanCommand::OpenAt(Rc::new(source), place);
            self.execute_lecture(LectureCommand::Plan(open), view)
        }))
    }
}

/// Keeps the lecture, or that there is none, for the next page of this tab.
pub(super) fn remember_plan(plan: Option<&Plan>) {
    let place = plan.map(|it| it.place.add_to(&it.fragment));
    let clock = plan.and_then(|it| Some(it.started_ms?.to_string()));
    browser::store_in_tab(LECTURE_KEY, &place.unwrap_or_default());
    browser::store_in_tab(LECTURE_CLOCK_KEY, &clock.unwrap_or_default());
}
