//! The faults of a run as a lesson, to repeat them on a student's program that has changed.
//!
//! Such a program never behaves the same way twice, so the lesson names nodes by their roles: where the leader crashed,
//! whichever node leads then crashes again. The lesson also waits for an election wherever the run had one.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::{Micros, NodeId, RequestId, Role};
use glassraft_console::notation;
use glassraft_maelstrom::{HostNote, RECOVERY_US, is_request, is_worker};
use glassraft_run::Run;
use glassraft_run::soak::{AWAIT_END, FINISH, FaultPlan, PlannedFault};
use glassraft_world::{
    Action, Event, EventId, EventKind, Exercise, LinkChange, MaelstromOptions, NodeEvent, Outcome,
    ProgramEvent, Setup, SystemKind, Workload,
};

use super::parse::MAX_STEPS;

/// Pauses between two lines are left out if they are shorter than this.
const MIN_PAUSE_US: Micros = 20_000;

/// Longer pauses without a fault are shortened to this, because a lesson has a limited time.
const MAX_CALM_US: Micros = 5_000_000;

/// The longest fault-free pause before a read of what other nodes were told. Such a read may be stale for ten seconds.
const MAX_CALM_BEFORE_READ_US: Micros = 12_000_000;

/// The prefix that retries a request which succeeded in the recorded run. It stops after 5 s, when a client would have given up.
const ASK_AGAIN: &str = "retry 5";

/// The faults of a run, and the requests that were typed, up to a time.
#[must_use]
pub fn recorded_faults(run: &Run, title: String, end: Micros) -> FaultPlan {
    let mut recorder = FaultRecorder::new(run.setup());
    let events = run.trace().since(EventId(0)).map(|(_, event)| event);
    for event in events.take_while(|event| event.at <= end) {
        recorder.observe(event);
    }
    recorder.plan(title, end)
}

/// Records the faults of a run event by event, and writes them as a lesson.
#[derive(Clone, Debug, Default)]
pub struct FaultRecorder {
    steps: Vec<PlannedFault>,
    /// The time of the last line.
    now: Micros,
    leader: Option<NodeId>,
    /// The leader before the present one.
    former: Option<NodeId>,
    /// When the leader was elected, if no line has waited for that.
    elected_at: Option<Micros>,
    /// The names of the nodes, and how many leaders had one.
    names: BTreeMap<NodeId, String>,
    named: u32,
    /// How often the followers got names.
    followers: u32,
    down: BTreeSet<NodeId>,
    /// The nodes whose programs have ended by themselves. Their crashes are not repeated.
    ended: BTreeSet<NodeId>,
    /// Whether the present leader has a name.
    is_named: bool,
    /// The faults that have not ended.
    open: BTreeSet<&'static str>,
    /// The last changes of links, in their order. One line can name all links with the same change.
    changed: Vec<(LinkChange, Vec<(NodeId, NodeId)>)>,
    changed_at: Micros,
    nodes: u8,
    /// The latency with which the run began, as it is typed.
    latency: Option<String>,
    /// The clients of the workload, whose requests are not repeated one by one.
    workers: BTreeSet<RequestId>,
    /// The typed request that has no answer yet, which is in the last line.
    asked: Option<(RequestId, Vec<String>)>,
    /// Whether a read of what other nodes were told may come next, so that the pause before it may last `MAX_CALM_BEFORE_READ_US`.
    reads_all: bool,
    has_exercise: bool,
}

impl FaultRecorder {
    /// A recorder for a run that begins with this setup.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        let latency = setup.network.latency;
        let is_usual = latency == Setup::of_system(SystemKind::Maelstrom).network.latency;
        Self {
            nodes: setup.nodes,
            latency: (!is_usual).then(|| notation::latency(latency)),
            ..Self::default()
        }
    }

    /// The faults so far as a lesson that ends at this time.
    #[must_use]
    pub fn plan(mut self, title: String, end: Micros) -> FaultPlan {
        self.write_links();
        self.pause(end, self.open.is_empty());
        // What violated a property may take longer the next time.
        self.write("sleep 2".to_owned());
        let mut steps = self.steps;
        let preparation = match &mut steps[..] {
            // A lesson needs a step.
            [only] if only.name.is_empty() => {
                only.name = "No fault";
                Vec::new()
            }
            [first, ..] if first.name.is_empty() => steps.remove(0).lines,
            _ => Vec::new(),
        };
        // A lesson has a limited number of steps, so the earliest steps are merged.
        let surplus = steps.len().saturating_sub(MAX_STEPS);
        let joined: Vec<String> = steps
            .drain(1..=surplus)
            .flat_map(|step| step.lines)
            .collect();
        if let Some(first) = steps.first_mut() {
            first.lines.extend(joined);
        }
        FaultPlan {
            title,
            nodes: self.nodes,
            counts_from_zero: false,
            latency: self.latency,
            preparation,
            faults: steps,
        }
    }

    /// Records what an event means for a repetition.
    pub fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Node {
                node,
                event:
                    NodeEvent::Became {
                        role: Role::Leader, ..
                    },
            } => {
                self.former = self.leader.or(self.former);
                self.leader = Some(*node);
                self.is_named = false;
                self.elected_at = Some(event.at);
            }
            EventKind::Node {
                node,
                event: NodeEvent::Crashed(_),
            } => {
                self.down.insert(*node);
                if self.leader == Some(*node) {
                    self.leader = None;
                    self.former = Some(*node);
                }
            }
            EventKind::Node {
                node,
                event: NodeEvent::Started { .. },
            } => {
                self.nodes = self.nodes.max(node.number());
                self.down.remove(node);
            }
            EventKind::Acted { action, .. } => self.act(event.at, action),
            EventKind::Program {
                id,
                node,
                event: step,
            } => {
                self.follow_client(event.at, *id, *node, step);
            }
            _ => {}
        }
    }

    fn act(&mut self, at: Micros, action: &Action) {
        if let Action::Link { from, to, change } = action {
            return self.change_link(at, (*from, *to), *change);
        }
        if let Action::Output { node, line, .. } = action
            && let Some(HostNote::Ended(_)) = HostNote::read(line)
        {
            self.ended.insert(*node);
        }
        if let Action::Crash { node } | Action::Restart { node } = action
            && self.ended.contains(node)
        {
            if let Action::Restart { .. } = action {
                self.ended.remove(node);
            }
            return;
        }
        self.write_links();
        let (name, fault, ends) = match action {
            Action::Crash { .. } => ("A node crashes", "crash", false),
            Action::Restart { .. } => ("A node crashes", "crash", true),
            Action::Pause { .. } => ("A node stands still", "pause", false),
            Action::Resume { .. } => ("A node stands still", "pause", true),
            Action::Partition { .. } => ("Nodes are cut off", "partition", false),
            Action::Heal => ("Nodes are cut off", "partition", true),
            Action::Workload { .. } => ("", "", true),
            // What a program has printed, and faults of single messages, cannot be repeated.
            _ => return,
        };
        let is_calm = self.open.is_empty();
        if !ends {
            self.begin(name, fault);
        }
        self.pause(at, is_calm);
        if let Action::Workload { workload } = action {
            self.has_exercise = workload.exercise.is_some_and(Exercise::is_eventual);
            self.reads_all = self.has_exercise;
        }
        let line = match action {
            Action::Crash { node } => format!("kill {}", self.name(*node)),
            Action::Restart { node } => format!("restart {}", self.name(*node)),
            Action::Pause { node } => format!("pause {}", self.name(*node)),
            Action::Resume { node } => format!("resume {}", self.name(*node)),
            Action::Partition { groups } => self.partition(groups),
            Action::Workload { workload } if workload.clients == 0 => "clients off".to_owned(),
            Action::Workload { workload } if workload.maelstrom.is_final => {
                self.write(FINISH.to_owned());
                // The wait for the end takes the place of the time that follows.
                self.now += RECOVERY_US;
                AWAIT_END.to_owned()
            }
            Action::Workload { workload } => clients_line(workload),
            _ => "heal".to_owned(),
        };
        self.write(line);
        if ends {
            self.open.remove(fault);
        }
        if let Action::Heal = action {
            self.open.remove("link");
        }
    }

    /// Adds a link to those with the same change, unless it has changed in another way since.
    fn change_link(&mut self, at: Micros, link: (NodeId, NodeId), change: LinkChange) {
        if self.changed_at != at {
            self.write_links();
            self.changed_at = at;
        }
        let last = |is: &dyn Fn(&(LinkChange, Vec<_>)) -> bool| self.changed.iter().rposition(is);
        let before = last(&|(_, links)| links.contains(&link));
        let same = last(&|(known, _)| *known == change);
        match same.filter(|same| before < Some(*same)) {
            Some(same) => self.changed[same].1.push(link),
            None => self.changed.push((change, vec![link])),
        }
    }

    /// The console line for a partition. If the groups cover all nodes, the largest is written as `rest`, because its nodes
    /// have other names when another node leads.
    fn partition(&mut self, groups: &[Vec<NodeId>]) -> String {
        let named: BTreeSet<&NodeId> = groups.iter().flatten().collect();
        let largest = (0..groups.len()).max_by_key(|place| groups[*place].len());
        let rest = if named.len() == usize::from(self.nodes) {
            largest
        } else {
            None
        };
        let groups = groups.iter().enumerate().map(|(place, group)| {
            if rest == Some(place) {
                return "rest".to_owned();
            }
            let names = group.iter().map(|node| self.name(*node));
            names.collect::<Vec<_>>().join(" ")
        });
        format!("partition {}", groups.collect::<Vec<_>>().join(" | "))
    }

    /// Begins a step, unless another fault goes on.
    fn begin(&mut self, name: &'static str, fault: &'static str) {
        if self.open.is_empty() {
            let lines = Vec::new();
            self.steps.push(PlannedFault { name, lines });
        }
        self.open.insert(fault);
    }

    /// What the lesson calls a node: a name for its role or, without a known leader, the node's own name.
    fn name(&mut self, node: NodeId) -> String {
        if self.leader == Some(node) && !std::mem::replace(&mut self.is_named, true) {
            self.named += 1;
            let name = format!("leader-{}", self.named);
            self.write(format!("let {name} = {{leader}}"));
            self.names.insert(node, name);
        }
        if !self.names.contains_key(&node) {
            self.name_followers();
        }
        let known = self.names.get(&node);
        known.map_or(node.to_string(), |name| format!("{{{name}}}"))
    }

    /// Names all running followers, unless one of them has a name from the time in which it led.
    fn name_followers(&mut self) {
        let Some(leader) = self.leader else {
            return;
        };
        let nodes = NodeId::first(self.nodes);
        let is_up = |node: &NodeId| !self.down.contains(node) || self.ended.contains(node);
        let is_follower = |node: &NodeId| *node != leader && is_up(node);
        let followers: Vec<NodeId> = nodes.filter(is_follower).collect();
        if followers.is_empty() || followers.iter().any(|node| self.names.contains_key(node)) {
            return;
        }
        self.followers += 1;
        let set = self.followers;
        let names: Vec<String> = (1..=followers.len())
            .map(|place| format!("follower-{set}-{place}"))
            .collect();
        self.write(format!("let {} = {{followers}}", names.join(" ")));
        self.names.extend(followers.into_iter().zip(names));
    }

    /// Lets the time up to the next line pass. `is_calm` says that there was no fault meanwhile.
    fn pause(&mut self, at: Micros, is_calm: bool) {
        if let Some(elected_at) = self.elected_at.take() {
            // The election may be over when the line begins, so it does not wait for a change.
            let former = self
                .former
                .filter(|former| Some(*former) != self.leader)
                .and_then(|former| self.names.get(&former));
            let but = former.map_or(String::new(), |name| format!(" and not leader {{{name}}}"));
            self.write(format!("until leader{but} within 15s"));
            self.now = elected_at;
        }
        let us = at.saturating_sub(self.now);
        let longest = if self.reads_all {
            MAX_CALM_BEFORE_READ_US
        } else {
            MAX_CALM_US
        };
        let us = if is_calm { us.min(longest) } else { us };
        if us >= MIN_PAUSE_US {
            self.write(format!(
                "sleep {}.{:03}",
                us / 1_000_000,
                us / 1_000 % 1_000
            ));
        }
        self.now = at;
    }

    /// Writes the last changes of links.
    fn write_links(&mut self) {
        let changed = std::mem::take(&mut self.changed);
        let Some((last, _)) = changed.last() else {
            return;
        };
        let stays_cut = *last == LinkChange::Cut(true);
        let is_calm = self.open.is_empty();
        self.begin("The network changes", "link");
        self.pause(self.changed_at, is_calm);
        for (change, links) in changed {
            self.write_change(change, links);
        }
        if !stays_cut {
            self.open.remove("link");
        }
    }

    fn write_change(&mut self, change: LinkChange, links: Vec<(NodeId, NodeId)>) {
        let option = match change {
            LinkChange::Cut(_) => String::new(),
            LinkChange::Latency(latency) => {
                let shape = notation::shape(latency.shape);
                format!(" latency {} {shape}", notation::latency(latency))
            }
            LinkChange::Loss(ppm) => format!(" loss {}", notation::share(ppm)),
            LinkChange::Duplicate(ppm) => format!(" duplicate {}", notation::share(ppm)),
            LinkChange::Reorder(ppm) => format!(" reorder {}", notation::share(ppm)),
            LinkChange::Bandwidth(bytes) => format!(" bandwidth {}", notation::bandwidth(bytes)),
        };
        let command = match change {
            LinkChange::Cut(true) => "cut",
            LinkChange::Cut(false) => "heal",
            _ => "link",
        };
        let nodes = usize::from(self.nodes);
        if links.len() == nodes * nodes.saturating_sub(1) {
            self.write(format!("{command} all{option}"));
        } else {
            for (from, to) in links {
                let from = self.name(from);
                let to = self.name(to);
                self.write(format!("{command} {from} > {to}{option}"));
            }
        }
    }

    fn follow_client(&mut self, at: Micros, id: RequestId, node: NodeId, step: &ProgramEvent) {
        match step {
            // A client of the workload starts with its number.
            ProgramEvent::Started(words) if is_worker(words) => drop(self.workers.insert(id)),
            ProgramEvent::Typed(words)
                if !self.workers.contains(&id) && is_request(&words.join(" ")) =>
            {
                self.write_links();
                self.reads_all =
                    self.has_exercise || matches!(&words[..], [word] if word == "read");
                self.pause(at, self.open.is_empty());
                self.reads_all = self.has_exercise;
                let node = self.name(node);
                self.write(format!("{node}$ {}", words.join(" ")));
                self.asked = Some((id, words.to_vec()));
            }
            ProgramEvent::Printed(output) if output.outcome.is_some() => {
                let is_answer = |(asked, _): &mut (RequestId, _)| *asked == id;
                if let Some((_, words)) = self.asked.take_if(is_answer) {
                    // The lesson also waits for the answer, so the time until it came must not be added to the next pause.
                    self.now = at;
                    if output.outcome == Some(Outcome::Done) {
                        self.repeat_last_request(&words);
                    }
                }
            }
            _ => {}
        }
    }

    /// Makes the last request retry if it is refused. It was answered in this run, but a leader may need more time in the next.
    fn repeat_last_request(&mut self, words: &[String]) {
        if let Some(line) = self.last_line()
            && let Some((prompt, _)) = line.split_once("$ ")
        {
            let words: Vec<String> = words.iter().map(|word| shell_word(word)).collect();
            *line = format!("{prompt}$ {ASK_AGAIN} {}", words.join(" "));
        }
    }

    fn last_line(&mut self) -> Option<&mut String> {
        let mut steps = self.steps.iter_mut().rev();
        steps.find_map(|step| step.lines.last_mut())
    }

    fn write(&mut self, line: String) {
        if self.steps.is_empty() {
            let name = "";
            let lines = Vec::new();
            self.steps.push(PlannedFault { name, lines });
        }
        // The run did not wait for the answer to the request before.
        if self.asked.take().is_some()
            && let Some(last) = self.last_line()
        {
            last.push_str(" &");
        }
        if let Some(step) = self.steps.last_mut() {
            step.lines.push(line);
        }
    }
}

/// The console line that starts a workload.
#[must_use]
pub fn clients_line(workload: &Workload) -> String {
    let options = workload.maelstrom;
    let usual = MaelstromOptions::default();
    let properties = [
        Some(format!("clients {}", workload.clients)),
        workload
            .exercise
            .map(|exercise| format!("workload {}", exercise.name())),
        Some(format!(
            "keys {} reads {}%",
            workload.keys, workload.read_percent
        )),
        Some(format!("think {}", notation::span(workload.think))),
        Some(format!("timeout {}", notation::time(workload.timeout_us))),
        (options.topology != usual.topology)
            .then(|| format!("topology {}", options.topology.name())),
        (options.model != usual.model).then(|| format!("model {}", options.model.name())),
        (options.availability_ppm > 0)
            .then(|| format!("availability {}", notation::share(options.availability_ppm))),
        options.is_strict.then(|| "strict".to_owned()),
    ];
    properties
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" ")
}

/// A word as a shell reads it again.
fn shell_word(word: &str) -> String {
    let is_plain = |char: char| char.is_ascii_alphanumeric() || "-_./:=+,@%".contains(char);
    if !word.is_empty() && word.chars().all(is_plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', "'\\''"))
    }
}
