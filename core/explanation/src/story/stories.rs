//! The stories of one run.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use glassraft_base::{NodeId, RequestId};
use glassraft_run::{Frame, Run, Trace};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Event, EventId, EventKind, Milestone, ProgramEvent, SystemKind};

use super::phases::Phases;
use super::read::Read;
use super::recorded_story::{RecordedStory, Story};
use super::recovery::Recovery;
use super::remaining_steps::is_called_off;
use super::stage::Stage;
use super::story_event::{StoryEvent, Topic};
use super::write::Write;
use super::{election, focus, milestones};
use crate::fact::{Fact, is_configuration};
use crate::outcome::Outcomes;
use crate::roles::Transitions;
use crate::stop::{Acknowledgement, ReadStep, beginning_with};
use crate::survival::Survival;

/// How many writes and how many reads are followed at once, and how many commands of client programs wait for their entries.
const MAX_OPEN: usize = 16;

/// How many stories that have ended are kept, and how many of the user's actions. The oldest are dropped.
const MAX_ENDED: usize = 1_024;

/// How many acknowledgements are kept. The oldest are dropped.
const MAX_ACKNOWLEDGEMENTS: usize = 4_096;

/// How many of the latest acknowledgements count as recent.
const MAX_RECENT: usize = 64;

/// Reads each event of a run once, and can then tell the story of any moment up to there.
#[derive(Clone, Debug)]
pub struct Stories {
    system: SystemKind,
    /// The state after the events that have been read.
    frame: Frame,
    writes: Vec<Write>,
    reads: Vec<Read>,
    /// The recoveries under way, at most one for each node.
    recoveries: Vec<Recovery>,
    /// The events of each of the user's actions.
    actions: VecDeque<Range<u64>>,
    election: Option<RecordedStory>,
    /// The stories that have ended, which a copy for looking ahead shares.
    ended: VecDeque<Rc<RecordedStory>>,
    /// The client programs whose commands are no plain writes, and have neither an entry nor a response.
    commands: VecDeque<RequestId>,
    acknowledgements: VecDeque<Acknowledgement>,
    survival: Survival,
    outcomes: Outcomes,
    transitions: Transitions,
    phases: Phases,
    /// The first event of the present step of the world.
    step: EventId,
    /// Whether a candidate without a quorum has had a line since the user's last action.
    has_told_minority: bool,
}

impl Stories {
    /// Begins at the oldest event that a run still has.
    #[must_use]
    pub fn new(run: &Run) -> Self {
        let oldest = run
            .frame_after(run.trace().dropped())
            .unwrap_or_else(|_| run.frame().clone());
        Self {
            system: run.setup().system,
            writes: Vec::new(),
            reads: Vec::new(),
            recoveries: Vec::new(),
            actions: VecDeque::new(),
            election: None,
            ended: VecDeque::new(),
            commands: VecDeque::new(),
            acknowledgements: VecDeque::new(),
            survival: Survival::new(run),
            outcomes: Outcomes::new(run, &oldest),
            phases: Phases::new(run.setup().system),
            step: EventId(oldest.events),
            frame: oldest,
            transitions: Transitions::default(),
            has_told_minority: false,
        }
    }

    /// Reads on until it has seen the first `events` events. It has to be the same run each time.
    pub fn read(&mut self, run: &Run, events: u64) {
        let trace = run.trace();
        if !(trace.dropped()..=trace.len()).contains(&self.frame.events) {
            *self = Self::new(run);
        }
        let unread = trace.since(EventId(self.frame.events));
        for (id, event) in unread.take_while(|(id, _)| id.0 < events) {
            let was_open = self.outcomes.is_open();
            self.observe(trace, event);
            if !was_open && self.outcomes.is_open() {
                self.phases.follow_outcome(id);
            }
            if trace
                .get(EventId(id.0 + 1))
                .is_none_or(Event::is_first_of_step)
            {
                self.end_step(trace);
            }
        }
    }

    /// The number of events that have been read.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.frame.events
    }

    /// Whether a further phase or an outcome is due after the events that have been read.
    pub(super) fn is_under_way(&self) -> bool {
        self.outcomes.is_unsettled() || self.phases.is_under_way(&self.frame)
    }

    /// The story to tell after the first `events` events.
    #[must_use]
    pub fn at(&self, events: u64) -> Option<Story> {
        self.around(events).0
    }

    /// The story to tell after the first `events` events, with the other recent stories.
    #[must_use]
    pub fn around(&self, events: u64) -> (Option<Story>, Vec<Story>) {
        let action = self.actions.iter().rfind(|action| action.start < events);
        focus::choose(
            self.system,
            self.recorded_stories(),
            action.cloned().unwrap_or_default(),
            events,
        )
    }

    /// Brings an earlier story up to date with the first `events` events.
    #[must_use]
    pub fn continued(&self, story: &Story, events: u64) -> Option<Story> {
        let begun = self
            .recorded_stories()
            .filter(|recorded_story| recorded_story.start == story.start);
        let mut told = begun.map(|recorded_story| recorded_story.story(self.system, events));
        told.find(|later| later.topic == story.topic)
    }

    /// The phases in which the stories are told.
    #[must_use]
    pub fn phases(&self) -> &Phases {
        &self.phases
    }

    /// The points of no return among the events that have been read.
    #[must_use]
    pub fn survival(&self) -> &Survival {
        &self.survival
    }

    /// What has come of the user's actions among the events that have been read.
    #[must_use]
    pub fn outcomes(&self) -> &Outcomes {
        &self.outcomes
    }

    /// The changes of role among the events that have been read.
    #[must_use]
    pub fn transitions(&self) -> &Transitions {
        &self.transitions
    }

    fn recorded_stories(&self) -> impl Iterator<Item = &RecordedStory> {
        let writes = self.writes.iter().map(|write| &write.recorded_story);
        let reads = self.reads.iter().map(|read| &read.recorded_story);
        let recoveries = self
            .recoveries
            .iter()
            .map(|recovery| &recovery.recorded_story);
        writes
            .chain(reads)
            .chain(recoveries)
            .chain(&self.election)
            .chain(self.ended.iter().map(Rc::as_ref))
    }

    /// The latest acknowledgements among the first `events` events, for [`acknowledged`](crate::stop::acknowledged).
    #[must_use]
    pub fn recent(&self, events: u64) -> Vec<Acknowledgement> {
        let all = &self.acknowledgements;
        let end = all.partition_point(|ack| ack.events.start < events);
        all.range(end.saturating_sub(MAX_RECENT)..end)
            .cloned()
            .collect()
    }

    fn observe(&mut self, trace: &Trace, event: &Event) {
        let acks = beginning_with(trace, event, &self.frame);
        let fact = Fact::of(self.system, event, &self.frame);
        let read_steps = ReadStep::beginning_with(trace, event, &self.frame);
        let is_by_user = self.note_action(event);
        self.has_told_minority &= !is_by_user;
        self.outcomes
            .prepare(trace, event, &fact, is_by_user, &self.frame);
        self.transitions.prepare(event, &fact, &self.frame);
        self.phases
            .prepare(trace, event, &fact, is_by_user, &self.frame);
        self.frame.apply(event);
        self.transitions.observe(event, &fact, &self.frame);
        self.outcomes.observe(trace, event, &fact, &self.frame);
        self.survival.observe(trace, event, &self.frame);
        if event.cause().is_some() && event.cause() == self.frame.loaded_at() {
            // These events only report the table of logs from which the run starts, so they belong to no story.
            return;
        }
        if let Some((node, story_event)) = election::story_event(trace, event, &fact, &self.frame) {
            self.add_to_election(node, story_event);
        }
        for write in &mut self.writes {
            for ack in &acks {
                write.count(ack, &self.frame);
            }
            write.observe(event, &fact, &self.frame);
        }
        for write in self
            .writes
            .extract_if(.., |write| write.has_ended(&self.frame))
        {
            push(&mut self.ended, Rc::new(write.recorded_story), MAX_ENDED);
        }
        self.tell_split_vote(event.node(), &fact);
        if is_by_user && self.reads.len() < MAX_OPEN {
            self.reads
                .extend(Read::new(event.node(), &fact, &self.frame));
        }
        for read in &mut self.reads {
            for step in &read_steps {
                let node = event.begins_raft_step().unwrap_or(event.node());
                read.take(step, [node, step.reader(event)], &self.frame);
            }
            for ack in &acks {
                read.count(ack, &self.frame);
            }
            read.observe(trace, event.node(), &fact, &self.frame);
        }
        for read in self.reads.extract_if(.., |read| read.has_ended) {
            push(&mut self.ended, Rc::new(read.recorded_story), MAX_ENDED);
        }
        for (node, milestone) in milestones::notable(event, &self.frame) {
            self.add_milestone(node, milestone);
        }
        self.follow_recoveries(trace, event, &fact);
        for ack in acks {
            push(&mut self.acknowledgements, ack, MAX_ACKNOWLEDGEMENTS);
        }
        self.find_writes(event, fact);
    }

    /// Hands the news of the step that has just ended to the phases.
    fn end_step(&mut self, trace: &Trace) {
        let first = std::mem::replace(&mut self.step, EventId(self.frame.events));
        let stories = (self.ended.iter().rev().take(MAX_OPEN).map(Rc::as_ref))
            .chain(
                self.recoveries
                    .iter()
                    .map(|recovery| &recovery.recorded_story),
            )
            .chain(self.reads.iter().map(|read| &read.recorded_story))
            .chain(self.writes.iter().map(|write| &write.recorded_story))
            .chain(&self.election);
        let news = Vec::from_iter(stories.flat_map(|story| story.news(first)));
        let is_by_user = self
            .actions
            .back()
            .is_some_and(|action| action.start == first.0);
        self.phases
            .end_step(trace, &news, is_by_user.then_some(first), &self.frame);
    }

    /// Returns whether the next event belongs to an action of the user.
    fn note_action(&mut self, event: &Event) -> bool {
        let id = self.frame.events;
        if event.is_first_of_step() {
            if !focus::is_by_user(event) {
                return false;
            }
            push(&mut self.actions, id..id, MAX_ENDED);
        }
        let Some(action) = self.actions.back_mut().filter(|action| action.end == id) else {
            return false;
        };
        action.end += 1;
        true
    }

    fn tell_split_vote(&mut self, node: NodeId, fact: &Fact<'_>) {
        let Some(story_event) = election::split(self.system, fact, &self.frame) else {
            return;
        };
        let writes = self
            .writes
            .iter_mut()
            .filter(|write| write.awaits_election());
        for recorded_story in writes
            .map(|write| &mut write.recorded_story)
            .chain(&mut self.election)
        {
            if !recorded_story.has(&story_event) {
                recorded_story.add(&self.frame, node, story_event.clone());
            }
        }
    }

    fn follow_recoveries(&mut self, trace: &Trace, event: &Event, fact: &Fact<'_>) {
        let node = event.node();
        let mut is_repair =
            event.message().is_some() && self.writes.iter().any(|write| write.is_doomed_at(node));
        // The story of a lost write tells how a running node overwrites it.
        let is_told = self.recoveries.iter().any(|recovery| recovery.node == node) || is_repair;
        if self.system != SystemKind::Maelstrom
            && !is_told
            && let Some(recovery) = Recovery::new(event, fact, &self.frame)
        {
            self.recoveries.push(recovery);
            is_repair = true;
        }
        if is_repair {
            for write in &mut self.writes {
                write.recorded_story.is_retired |= write.recorded_story.has(&StoryEvent::Learned);
            }
        }
        for recovery in &mut self.recoveries {
            recovery.observe(trace, event, fact, &self.frame);
        }
        for recovery in self
            .recoveries
            .extract_if(.., |recovery| recovery.has_ended)
        {
            push(&mut self.ended, Rc::new(recovery.recorded_story), MAX_ENDED);
        }
    }

    /// Adds a milestone to the election that is under way or has followed the user's last action, or else to a recovery.
    fn add_milestone(&mut self, node: NodeId, milestone: Milestone) {
        if milestones::begins_election(node, milestone, &self.frame)
            && self.election.as_ref().is_none_or(RecordedStory::is_decided)
        {
            self.begin_election();
        }
        let acted = self.actions.back().map_or(0, |action| action.start);
        let concerned = milestones::concerned(node, milestone);
        let election = self.election.as_mut().filter(|story| {
            !story.is_decided() && self.frame.followed_leader().is_none()
                || story.last_news(u64::MAX) >= Some(EventId(acted))
        });
        let is_recovering = self
            .recoveries
            .iter()
            .any(|recovery| recovery.node == concerned);
        if acted > 0
            && election.is_none()
            && !is_recovering
            && Stage::of_milestone(milestone) == Stage::Repair
        {
            self.recoveries.push(Recovery::of_running(
                &self.frame.nodes[concerned.index()],
                &self.frame,
            ));
        }
        let recovery = self
            .recoveries
            .iter_mut()
            .find(|recovery| recovery.node == concerned);
        if let Some(story) = election
            .or(recovery.map(|own| &mut own.recorded_story))
            .filter(|story| !story.has(&StoryEvent::Reached(milestone)))
        {
            story.add(&self.frame, node, StoryEvent::Reached(milestone));
        }
    }

    fn begin_election(&mut self) {
        if let Some(earlier) = self
            .election
            .replace(RecordedStory::new(Topic::Election, &self.frame))
        {
            push(&mut self.ended, Rc::new(earlier), MAX_ENDED);
        }
    }

    fn add_to_election(&mut self, node: NodeId, story_event: StoryEvent) {
        if self.system.has_raft_log()
            && self.frame.changed_rules().is_empty()
            && election::is_hopeless(node, &story_event, &self.frame)
            && std::mem::replace(&mut self.has_told_minority, true)
        {
            return;
        }
        let last = self
            .election
            .as_ref()
            .and_then(|story| story.story_events().last());
        if story_event == StoryEvent::TimedOut && last != Some(&StoryEvent::Crashed) {
            return;
        }
        if election::begins(&story_event, self.election.as_ref()) {
            self.begin_election();
        }
        if let Some(recorded_story) = &mut self.election {
            recorded_story.add(&self.frame, node, story_event);
        }
        let is_over = |recorded_story: &mut RecordedStory| {
            !recorded_story.is_decided()
                && is_called_off(&recorded_story.story(self.system, u64::MAX).lines)
        };
        if let Some(recorded_story) = self.election.take_if(is_over) {
            push(&mut self.ended, Rc::new(recorded_story), MAX_ENDED);
        }
    }

    fn find_writes(&mut self, event: &Event, fact: Fact<'_>) {
        match (fact, &event.kind) {
            (
                Fact::Asked {
                    client, subject, ..
                },
                _,
            ) => {
                self.commands.retain(|of| *of != client);
                self.request(subject, client, event.node());
            }
            (Fact::Answered { client, .. }, _) => self.commands.retain(|of| *of != client),
            (
                _,
                EventKind::Program {
                    id,
                    event: ProgramEvent::Typed(_),
                    ..
                },
            ) => push(&mut self.commands, *id, MAX_OPEN),
            (
                Fact::Appended {
                    entries,
                    leads: true,
                    ..
                },
                _,
            ) => {
                for entry in entries {
                    self.append(entry, event.node());
                }
            }
            _ => {}
        }
    }

    fn request(&mut self, subject: Subject, client: RequestId, node: NodeId) {
        let is_change = subject == Subject::Members;
        if let Some(mut write) = Write::new(self.system, subject, is_change, node, &self.frame) {
            write.client = Some(client);
            write.sender = Some(client);
            write
                .recorded_story
                .add(&self.frame, node, StoryEvent::Asked);
            self.follow(write);
        }
    }

    fn append(&mut self, entry: &LogEntry, leader: NodeId) {
        let subject = Subject::of_entry(entry);
        let asking = self
            .writes
            .iter_mut()
            .filter(|write| write.asks_for(entry, &subject));
        if let Some(write) = asking.min_by_key(|write| write.client.is_none()) {
            return write.append(entry, leader, &self.frame);
        }
        let mut client = None;
        if subject.written_key().is_some() {
            client = entry.client().filter(|own| self.commands.contains(own));
            self.commands.retain(|waiting| Some(*waiting) != client);
        }
        if client.is_none()
            && let Some(first) = self
                .writes
                .iter_mut()
                .find(|write| write.is_retried_by(entry, &subject))
        {
            if first.is_held_by(leader) {
                return first.recorded_story.add(
                    &self.frame,
                    leader,
                    StoryEvent::Retried(entry.index()),
                );
            }
            client = first.client.take();
        }
        if let Some(mut write) = Write::new(
            self.system,
            subject,
            is_configuration(entry),
            leader,
            &self.frame,
        ) {
            write.client = client;
            write.append(entry, leader, &self.frame);
            self.follow(write);
        }
    }

    /// Begins to follow a write. If there are too many, the oldest is given up, preferably among those that have been committed.
    fn follow(&mut self, write: Write) {
        if self.writes.len() == MAX_OPEN {
            let decided = self
                .writes
                .iter()
                .position(|old| old.recorded_story.is_decided());
            let dropped = self.writes.remove(decided.unwrap_or(0));
            push(&mut self.ended, Rc::new(dropped.recorded_story), MAX_ENDED);
        }
        self.writes.push(write);
    }
}

fn push<T>(queue: &mut VecDeque<T>, item: T, limit: usize) {
    if queue.len() == limit {
        queue.pop_front();
    }
    queue.push_back(item);
}
