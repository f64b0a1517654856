//! What views and queries remember between two calls, because finding it reads much of the trace.

use std::cell::{RefCell, RefMut};
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_explanation::knowledge::NodeObserver;
use glassraft_explanation::outcome::{Outcomes, Standing};
use glassraft_explanation::sequence::{Chart, Recorder};
use glassraft_explanation::story::{Stories, Story};
use glassraft_run::check::{Explanation, RunObserver, explain, to_explain};
use glassraft_run::{BranchId, Branches, EventFilter, Frame, KeyIndex, Run};
use glassraft_world::EventId;
use glassraft_world::promises::Promise;

use crate::session::cluster::captions::stop_and_story::Insight;
use crate::session::cluster::event_list::EventList;
use crate::session::cluster::time::playback::Playback;
use crate::session::cluster::time::stepping_state::SteppingState;
use crate::session::view::EventListing;

/// An explanation, with the violation that it explains.
type Explained = ((BranchId, Promise, EventId), Rc<Explanation>);

/// What a node has seen of a branch.
type Observed = ((BranchId, NodeId), Rc<NodeObserver>);

/// Each cache notices by itself that another branch is active. Ids of branches are unique only within a run, so another
/// run needs new caches.
///
/// Queries have only a shared reference to the session, so the caches are cells. No borrow of a cell leaves this file, and
/// no method calls back while it holds one, so none can be borrowed twice.
#[derive(Default)]
pub(crate) struct Caches {
    event_list: RefCell<Option<EventList>>,
    explained: RefCell<Option<Explained>>,
    stories: RefCell<Option<(BranchId, Stories)>>,
    observer: RefCell<Option<Observed>>,
    insight: RefCell<Option<Rc<Insight>>>,
    /// The keys of the last frame whose catalogs were compared.
    keys: RefCell<KeyIndex>,
    /// The recorders of the sequence diagram: one without the heartbeats that change nothing, and one with them.
    charts: [RefCell<Option<Recorder>>; 2],
}

impl Caches {
    /// Lists the events of the active branch that pass a filter. The listing counts those among the first `visible`
    /// events, and finds the last one among the first `shown`.
    pub(crate) fn list_events(
        &self,
        branches: &Branches,
        filter: &EventFilter,
        has_heartbeats: bool,
        shown: u64,
        visible: u64,
    ) -> EventListing {
        let branch = branches.active();
        let mut cached = self.event_list.borrow_mut();
        cached.take_if(|list| !list.is_of(branch, filter, has_heartbeats));
        let list =
            cached.get_or_insert_with(|| EventList::new(branch, filter.clone(), has_heartbeats));
        list.update(branches.run().trace());
        list.listing(shown, visible)
    }

    /// A part of the events that were listed last.
    pub(crate) fn listed_events(&self, range: Range<usize>) -> Vec<EventId> {
        let list = self.event_list.borrow();
        list.as_ref()
            .map_or_else(Vec::new, |list| list.ids(range).collect())
    }

    /// The listed event `steps` after the last one among the first `shown` events, or before it if negative.
    pub(crate) fn listed_neighbour(&self, shown: u64, steps: isize) -> Option<EventId> {
        self.event_list.borrow().as_ref()?.neighbour(shown, steps)
    }

    /// The moments that explain a promise that is broken in the active branch.
    pub(crate) fn explanation(
        &self,
        branches: &Branches,
        observer: &RunObserver,
    ) -> Option<Rc<Explanation>> {
        let (promise, at) = to_explain(observer)?;
        let key = (branches.active(), promise, at);
        let mut explained = self.explained.borrow_mut();
        if let Some((known, explanation)) = &*explained
            && *known == key
        {
            return Some(Rc::clone(explanation));
        }
        let explanation = Rc::new(explain(branches.run(), observer)?);
        *explained = Some((key, Rc::clone(&explanation)));
        Some(explanation)
    }

    /// The sequence diagram of the active branch.
    pub(crate) fn chart(&self, branches: &Branches, shows_all: bool) -> Rc<Chart> {
        let (branch, run) = (branches.active(), branches.run());
        let mut cached = self.charts[usize::from(shows_all)].borrow_mut();
        cached.take_if(|recorder| !recorder.follows(branch, run.trace()));
        let recorder = cached.get_or_insert_with(|| Recorder::new(branch, run, shows_all));
        recorder.update(run.trace())
    }

    /// What a node has seen of the active branch. It is copied if the caller keeps it until the next call.
    pub(crate) fn observer(&self, branch: BranchId, run: &Run, node: NodeId) -> Rc<NodeObserver> {
        let mut cached = self.observer.borrow_mut();
        cached.take_if(|(of, _)| *of != (branch, node));
        let (_, observer) =
            cached.get_or_insert_with(|| ((branch, node), Rc::new(NodeObserver::new(run, node))));
        Rc::make_mut(observer).read(run);
        Rc::clone(observer)
    }

    /// A story of an earlier insight, as it stands after this many events.
    pub(crate) fn continued(&self, story: &Story, events: u64) -> Option<Story> {
        self.stories.borrow().as_ref()?.1.continued(story, events)
    }

    /// The stories of the active branch, which have seen at least its first `events` events.
    fn stories(&self, branch: BranchId, run: &Run, events: u64) -> RefMut<'_, Stories> {
        let mut cached = self.stories.borrow_mut();
        if cached.take_if(|(of, _)| *of != branch).is_some() {
            self.insight.take();
        }
        let mut stories = RefMut::map(cached, |slot| {
            &mut slot.get_or_insert_with(|| (branch, Stories::new(run))).1
        });
        stories.read(run, events);
        stories
    }

    /// The outcomes of a branch's stories, which have seen at least its first `events` events.
    pub(crate) fn outcomes(&mut self, branch: BranchId, run: &Run, events: u64) -> &Outcomes {
        self.read_stories(branch, run, events).outcomes()
    }

    /// Where things stand in a frame of the active branch.
    pub(crate) fn standing(&self, branches: &Branches, frame: &Frame) -> Option<Standing> {
        let stories = self.stories(branches.active(), branches.run(), frame.events);
        stories
            .outcomes()
            .standing(branches.run(), frame, &mut self.keys.borrow_mut())
    }

    /// The stories of the active branch, for a caller outside this file.
    pub(crate) fn read_stories(&mut self, branch: BranchId, run: &Run, events: u64) -> &Stories {
        drop(self.stories(branch, run, events));
        let (_, stories) = self
            .stories
            .get_mut()
            .as_ref()
            .expect("they were just read");
        stories
    }

    /// What explains the shown moment. During the animation of a step, it is still about the moment before.
    pub(crate) fn insight(
        &self,
        branches: &Branches,
        playback: &Playback,
        stepping: &SteppingState,
        is_lesson: bool,
    ) -> Rc<Insight> {
        let (branch, run) = (branches.active(), branches.run());
        let stories = self.stories(branch, run, playback.frame().events);
        let mut last = self.insight.borrow_mut();
        let previous = last.take_if(|_| !stepping.is_gliding());
        Rc::clone(last.get_or_insert_with(|| {
            Rc::new(Insight::new(
                run,
                playback,
                stepping.has_stepped(),
                &stories,
                previous.as_deref(),
                is_lesson,
            ))
        }))
    }
}
