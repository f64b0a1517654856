//! What views and queries remember between two calls, because finding it reads much of the trace.

use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_explanation::knowledge::NodeObserver;
use glassraft_explanation::outcome::{Outcomes, Standing};
use glassraft_explanation::sequence::{Chart, Recorder};
use glassraft_run::check::{Explanation, RunObserver, explain, to_explain};
use glassraft_run::{BranchId, Branches, EventFilter, Frame, KeyIndex, Run};
use glassraft_world::EventId;
use glassraft_world::promises::Promise;

use crate::session::cluster::captions::stop_and_story::Insight;
use crate::session::cluster::event_list::{EventList, EventListing};
use crate::session::cluster::time::playback::Playback;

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
    observer: RefCell<Option<Observed>>,
    insight: RefCell<Option<(BranchId, Rc<Insight>)>>,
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
        let branch = branches.active();
        let run = branches.run();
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

    /// Where things stand in a frame, whose events `outcomes` has read.
    pub(crate) fn standing(
        &self,
        run: &Run,
        outcomes: &Outcomes,
        frame: &Frame,
    ) -> Option<Standing> {
        outcomes.standing(run, frame, &mut self.keys.borrow_mut())
    }

    /// What explains the shown moment. During the animation of a step, it is still about the moment before.
    pub(crate) fn insight(
        &self,
        branches: &Branches,
        playback: &Playback,

        is_lesson: bool,
    ) -> Rc<Insight> {
        let branch = branches.active();
        let run = branches.run();
        let mut last = self.insight.borrow_mut();
        last.take_if(|(of, _)| *of != branch);
        let previous = last.take_if(|_| !playback.is_gliding());
        let (_, insight) = last.get_or_insert_with(|| {
            let stories = playback.stories(branches);
            let earlier = previous.as_ref().map(|(_, insight)| &**insight);
            let new = Insight::new(run, playback, &stories, earlier, is_lesson);
            (branch, Rc::new(new))
        });
        Rc::clone(insight)
    }
}
