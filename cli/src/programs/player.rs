//! Plays a lesson in real time, with a program on each node.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, sync_channel};
use std::time::{Duration, Instant};

use anyhow::ensure;
use glassraft_base::{Micros, NodeId};
use glassraft_lessons::lesson::{Lesson, LessonError, LessonPlayer};
use glassraft_run::NodeState;
use glassraft_world::promises::{Evidence, Verdict};
use glassraft_world::{Action, ActionError, EventId, LinkChange, Setup};

use super::load::Load;
use super::symptoms::Symptoms;
use super::{Heard, Processes, ProgramCommand, Programs, Said};

/// How many lines of the programs wait for the player. Then the programs wait, too.
const MAX_WAITING: usize = 256;

/// The longest time between two looks at the clock.
const MAX_PAUSE: Duration = Duration::from_millis(10);

/// How long the player advances the run, or listens to the programs, before its caller can check limits and Ctrl-C.
const MAX_TURN: Duration = Duration::from_millis(50);

/// How long the lesson waits for answers to `init`.
pub(super) const START_LIMIT_US: Micros = 30_000_000;

/// A program that has ended by itself.
#[derive(Clone, Debug)]
pub(crate) struct End {
    /// The time since the start of the run.
    pub(crate) at: Micros,
    /// The last lines that the program wrote to standard error.
    pub(super) lines: Vec<(NodeId, String)>,
    /// The exit status of the program, in words.
    pub(super) status: String,
    pub(super) has_answered_init: bool,
}

impl End {
    /// The last lines of standard error, as they are shown.
    pub(crate) fn last_lines(&self) -> Vec<String> {
        with_nodes(&self.lines)
    }
}

/// A lesson, its run, and the programs on the nodes.
pub(crate) struct ProgramPlayer {
    pub(crate) player: LessonPlayer,
    pub(super) programs: Programs,
    heard: Receiver<Heard>,
    started: Instant,
    /// The nodes that have not answered `init`. The lesson begins when there is none, because a busy machine takes some
    /// time to start them.
    pub(super) unanswered: BTreeSet<NodeId>,
    /// How many programs have ended without answering `init`.
    never_started: usize,
    /// When the last program answered `init`, so that the lesson began.
    pub(super) began_at: Option<Micros>,
    /// The type of the first answer to `init` that was not `init_ok`.
    pub(super) wrong_start: Option<String>,
    ended: Option<End>,
    pub(super) symptoms: Symptoms,
    pub(super) load: Load,
    /// Whether the last round has left work undone.
    is_behind: bool,
    /// Why the run has refused to record what a program did.
    pub(super) refusal: Option<ActionError>,
    /// How many events of the run have been passed on to the programs.
    told: u64,
}

impl ProgramPlayer {
    /// Starts a program on each node, in a new folder.
    ///
    /// # Errors
    /// The lesson's settings are impossible, or there can be no folder.
    pub(crate) fn new(
        lesson: Lesson,
        command: &ProgramCommand,
        processes: Processes,
    ) -> anyhow::Result<Self> {
        let command = ProgramCommand {
            counts_from_zero: lesson.counts_from_zero,
            ..command.clone()
        };
        let (sender, heard) = sync_channel(MAX_WAITING);
        let listener = Arc::new(move |message| sender.send(message).is_ok());
        let player = LessonPlayer::new(lesson)?;
        let nodes = player.run().frame().nodes.iter();
        Ok(Self {
            unanswered: nodes.map(|node| node.node).collect(),
            never_started: 0,
            programs: Programs::new(command, player.run().setup(), listener, processes)?,
            player,
            began_at: None,
            wrong_start: None,
            symptoms: Symptoms::default(),
            load: Load::default(),
            is_behind: false,
            refusal: None,
            heard,
            started: Instant::now(),
            ended: None,
            told: 0,
        })
    }

    /// Lets a moment pass. Returns whether the lesson has ended.
    ///
    /// # Errors
    /// A condition does not hold, a command fails, or a name is not defined.
    pub(crate) fn advance(&mut self) -> Result<bool, LessonError> {
        let now = self.elapsed_us();
        let begins = self.unanswered.is_empty() && self.began_at.is_none();
        // The effort of starting the programs must not excuse what they do afterwards, so it gets its own sample.
        if self.load.observe(now, self.is_behind) || begins {
            self.load
                .sample(now, &self.programs.processes, &self.programs.numbers());
        }
        if begins {
            self.began_at = Some(now);
        }
        let turn_ends = Instant::now() + MAX_TURN;
        let result = if self.began_at.is_some() {
            self.player.advance_to(now, || Instant::now() >= turn_ends)
        } else {
            self.player.wait(now);
            Ok(false)
        };
        self.is_behind = self.player.run().now() < now;
        self.tell_events();
        self.listen(now);
        result
    }

    /// The real time since the start, which the run follows.
    pub(super) fn elapsed_us(&self) -> Micros {
        Micros::try_from(self.started.elapsed().as_micros()).unwrap_or(Micros::MAX)
    }

    fn tell_events(&mut self) {
        for (id, event) in self.player.run().trace().since(EventId(self.told)) {
            self.told = id.0 + 1;
            self.programs.observe(event);
            self.symptoms.observe(event);
        }
    }

    /// Records what the programs have printed, but only for one turn, because they may never stop.
    fn listen(&mut self, now: Micros) {
        let mut next = self.heard.recv_timeout(self.pause(now)).ok();
        let turn_ends = Instant::now() + MAX_TURN;
        while let Some(heard) = next {
            self.hear(heard);
            if Instant::now() >= turn_ends {
                self.is_behind = true;
                return;
            }
            next = self.heard.try_recv().ok();
        }
    }

    /// Ends the programs.
    pub(crate) fn into_lesson(self) -> LessonPlayer {
        self.player
    }

    /// Leaves out the rest of the present step, ends all faults, and starts the clients again.
    pub(crate) fn skip_step(&mut self) {
        self.player.skip_step();
        let ends = self
            .player
            .run()
            .frame()
            .nodes
            .iter()
            .filter_map(|node| match node.state {
                NodeState::Down => Some(Action::Restart { node: node.node }),
                NodeState::Paused(_) => Some(Action::Resume { node: node.node }),
                NodeState::Up(_) | NodeState::Removed => None,
            });
        let mut actions: Vec<Action> = ends.chain([Action::Heal]).collect();
        let Setup { nodes, network, .. } = self.player.run().setup();
        let usual = [
            LinkChange::Latency(network.latency),
            LinkChange::Loss(network.loss_ppm),
            LinkChange::Duplicate(network.duplicate_ppm),
            LinkChange::Reorder(network.reorder_ppm),
            LinkChange::Bandwidth(network.bandwidth_bytes_per_s),
        ];
        for (from, to) in NodeId::first(*nodes).flat_map(|from| {
            let others = NodeId::first(*nodes).filter(move |to| *to != from);
            others.map(move |to| (from, to))
        }) {
            actions.extend(usual.map(|change| Action::Link { from, to, change }));
        }
        // The step may have stopped the clients.
        let mut recorded = self.player.run().recording().actions.iter();
        let clients = recorded.find(|taken| matches!(taken.action, Action::Workload { .. }));
        actions.extend(clients.map(|taken| taken.action.clone()));
        for action in actions {
            self.act(action);
        }
    }

    /// The first program that ended by itself. It has a mistake, whatever the others do.
    pub(crate) fn ended(&self) -> Option<&End> {
        // Until all have answered or ended, it is not known whether the command works at all.
        self.ended
            .as_ref()
            .filter(|end| end.has_answered_init || self.unanswered.is_empty())
    }

    /// The first broken promise with its evidence.
    pub(crate) fn evidence(&self) -> Option<Evidence> {
        let observer = self.player.observer();
        let (promise, _) = observer.first_violation()?;
        match observer.verdict(promise) {
            Verdict::Violated { evidence, .. } => {
                Some(Evidence::from(promise.name()).with_details(evidence.clone()))
            }
            Verdict::Held => None,
        }
    }

    /// Makes sure that the programs can run.
    ///
    /// # Errors
    /// Every program has ended without an answer to `init`.
    pub(crate) fn check_start(&self) -> anyhow::Result<()> {
        ensure!(
            self.never_started < self.player.run().frame().nodes.len(),
            "all programs have ended:\n{}",
            self.last_lines().join("\n")
        );
        Ok(())
    }

    /// The hints, and the last lines that the programs have written to standard error.
    pub(crate) fn last_lines(&self) -> Vec<String> {
        with_nodes(&self.symptoms.last_lines(None))
    }

    /// The time until the run has something to do.
    fn pause(&self, now: Micros) -> Duration {
        let next = self.player.run().next_at().unwrap_or(Micros::MAX);
        Duration::from_micros(next.saturating_sub(now)).min(MAX_PAUSE)
    }

    fn hear(&mut self, heard: Heard) {
        let node = heard.node;
        if matches!(
            heard.said,
            Said::Line {
                is_error: false,
                ..
            }
        ) {
            self.load.count_message(heard.process);
        }
        let ending = match &heard.said {
            Said::Ended(status) => Some(status.clone()),
            Said::Line { .. } => None,
        };
        if self.unanswered.contains(&node)
            && let Some(kind) = heard.answer_to_init()
        {
            if kind == "init_ok" {
                self.unanswered.remove(&node);
            } else {
                self.wrong_start.get_or_insert(kind);
            }
        }
        // There are no actions for a process that the lesson has ended.
        let actions = self.programs.actions(heard);
        let is_current = !actions.is_empty();
        for action in actions {
            if self.symptoms.admit(&action) {
                self.act(action);
            }
        }
        if !is_current {
            return;
        }
        let Some(status) = ending else {
            return;
        };
        let has_answered_init = !self.unanswered.remove(&node);
        self.never_started += usize::from(!has_answered_init);
        self.tell_events();
        self.ended.get_or_insert_with(|| End {
            at: self.player.run().now(),
            lines: self.symptoms.last_lines(Some(node)),
            status,
            has_answered_init,
        });
    }

    fn act(&mut self, action: Action) {
        match self.player.act(action) {
            // The node may have crashed since then.
            Ok(()) | Err(ActionError::Down(_) | ActionError::AlreadyDown(_)) => {}
            Err(error) => self.refusal = Some(error),
        }
    }
}

/// Puts the name of its node before each line of standard error.
fn with_nodes(lines: &[(NodeId, String)]) -> Vec<String> {
    lines
        .iter()
        .map(|(node, line)| format!("{node}: {line}"))
        .collect()
}
