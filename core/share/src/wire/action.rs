//! Encoding and decoding actions.

use glassraft_base::etcd_api::{RestoreConfig, StreamRequest};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::text::stored_words;
use glassraft_world::{
    Action, ClockChange, DiskChange, EventId, LinkChange, MAX_WORDS, MaelstromOptions,
    ProgramAction, Workload,
};

use super::bytes::{put, take};
use super::format::{WireAction, WireAsked, WireInput};
use super::predictor::Predictor;
use super::texts::{TextReader, TextRef, TextWriter};
use super::{request, settings};

#[derive(Debug, Default)]
pub(super) struct ActionWriter {
    pub(super) bytes: Vec<u8>,
    pub(super) texts: TextWriter,
    events: Predictor,
}

impl ActionWriter {
    /// Writes an action that was taken after `step` steps.
    pub(super) fn write(&mut self, step: u64, action: &Action) {
        let wire = self.encode(step, action);
        put(&mut self.bytes, &wire);
        if let Action::WithToken { action, .. } | Action::External { action, .. } = action {
            self.write(step, action);
        }
    }

    fn encode(&mut self, step: u64, action: &Action) -> WireAction {
        match action {
            Action::Request {
                node,
                request,
                timeout_us,
            } => request::encode(*node, request, *timeout_us, &mut self.texts),
            Action::WithToken { token, .. } => {
                WireAction::WithToken(self.texts.add(&token.clone().into()))
            }
            Action::External {
                requires_leader, ..
            } => WireAction::External(*requires_leader),
            Action::CancelRequest { request } => WireAction::CancelRequest(request.0),
            Action::Crash { node } => WireAction::Crash(*node),
            Action::Restart { node } => WireAction::Restart(*node),
            Action::Pause { node } => WireAction::Pause(*node),
            Action::Resume { node } => WireAction::Resume(*node),
            Action::Disk { node, change } => match *change {
                DiskChange::Sync(range) => WireAction::DiskSync(*node, range),
                DiskChange::Full(full) => WireAction::DiskFull(*node, full),
                DiskChange::Lies(lies) => WireAction::DiskLies(*node, lies),
            },
            Action::Wipe { node } => WireAction::Wipe(*node),
            Action::Clock { node, change } => match *change {
                ClockChange::Rate(ppm) => WireAction::ClockRate(*node, ppm),
                ClockChange::Jump(span_us) => WireAction::ClockJump(*node, span_us),
            },
            Action::Link { from, to, change } => {
                let from = *from;
                let to = *to;
                match *change {
                    LinkChange::Cut(cut) => WireAction::LinkCut(from, to, cut),
                    LinkChange::Latency(latency) => WireAction::LinkLatency(from, to, latency),
                    LinkChange::Loss(ppm) => WireAction::LinkLoss(from, to, ppm),
                    LinkChange::Duplicate(ppm) => WireAction::LinkDuplicate(from, to, ppm),
                    LinkChange::Reorder(ppm) => WireAction::LinkReorder(from, to, ppm),
                    LinkChange::Bandwidth(bytes) => WireAction::LinkBandwidth(from, to, bytes),
                }
            }
            Action::Partition { groups } => WireAction::Partition(groups.clone()),
            Action::Heal => WireAction::Heal,
            Action::Message { sent, fault } => {
                WireAction::Message(*fault, self.events.encode(step, sent.0))
            }
            Action::Campaign { node } => WireAction::Campaign(*node),
            Action::ElectionTimeout { node, ticks } => WireAction::ElectionTimeout(*node, *ticks),
            Action::TransferLeader { node, to } => WireAction::TransferLeader(*node, *to),
            Action::Options { node, options } => {
                WireAction::Options(*node, settings::of_options(options))
            }
            Action::Join { node } => WireAction::Join(*node),
            Action::Reconfigure {
                node,
                voters,
                learners,
            } => WireAction::Reconfigure(*node, voters.clone(), learners.clone()),
            Action::Workload { workload } => of_workload(workload.clone()),
            Action::OpenStream { node, request } => {
                let message = self.texts.add(&request.encode().into());
                WireAction::OpenStream(*node, request.number(), message)
            }
            Action::SendOnStream { stream, request } => {
                let message = self.texts.add(&request.encode().into());
                WireAction::SendOnStream(stream.0, request.number(), message)
            }
            Action::CloseStream { stream } => WireAction::CloseStream(stream.0),
            Action::StartProgram { node, words } => {
                WireAction::StartProgram(*node, self.add_words(words))
            }
            Action::Order { .. }
            | Action::Reseed { .. }
            | Action::NewCluster { .. }
            | Action::TimeoutRange(_)
            | Action::Dial(_)
            | Action::Memo { .. } => {
                let words = stored_words::write(action).unwrap_or_default();
                WireAction::StartProgram(action.node(), self.add_words(&words))
            }
            Action::Program { program, input } => {
                let input = match input {
                    ProgramAction::Line(words) => WireInput::Line(self.add_words(words)),
                    ProgramAction::Interrupt => WireInput::Interrupt,
                    ProgramAction::Pause => WireInput::Pause,
                    ProgramAction::Resume => WireInput::Resume,
                    ProgramAction::Kill => WireInput::Kill,
                };
                WireAction::Program(program.0, input)
            }
            Action::Output {
                node,
                line,
                is_error,
            } => WireAction::Output(*node, self.texts.add(&line.clone().into()), *is_error),
            Action::Restore { node, config } => WireAction::Restore(
                *node,
                config.members.clone(),
                self.texts.add(&config.token.clone().into()),
                self.texts.add(&config.snapshot),
            ),
        }
    }
}

impl ActionWriter {
    fn add_words(&mut self, words: &[String]) -> Vec<TextRef> {
        let words = words.iter();
        words
            .map(|word| self.texts.add(&word.clone().into()))
            .collect()
    }
}

#[derive(Debug)]
pub(super) struct ActionReader<'a> {
    /// The bytes after the last action.
    pub(super) rest: &'a [u8],
    pub(super) texts: TextReader,
    events: Predictor,
}

impl<'a> ActionReader<'a> {
    /// A reader of these bytes and texts.
    pub(super) fn new(rest: &'a [u8], texts: TextReader) -> Self {
        Self {
            rest,
            texts,
            events: Predictor::default(),
        }
    }

    /// Reads an action that was taken after `step` steps; `None` if it is invalid.
    pub(super) fn read(&mut self, step: u64) -> Option<Action> {
        let wire = take(&mut self.rest)?;
        let WireAction::External(requires_leader) = wire else {
            return self.read_with_token(step, wire);
        };
        let call = take(&mut self.rest)?;
        let action = self.read_with_token(step, call)?;
        action.is_call().then(|| Action::External {
            action: Box::new(action),
            requires_leader,
        })
    }

    fn read_with_token(&mut self, step: u64, wire: WireAction) -> Option<Action> {
        let WireAction::WithToken(token) = wire else {
            return self.decode(step, wire);
        };
        let token = self.texts.string(token)?;
        let call = take(&mut self.rest)?;
        let action = self.decode(step, call)?;
        action.is_plain_call().then(|| Action::WithToken {
            token,
            action: Box::new(action),
        })
    }

    fn decode(&mut self, step: u64, wire: WireAction) -> Option<Action> {
        let disk = |node, change| Action::Disk { node, change };
        let clock = |node, change| Action::Clock { node, change };
        let link = |from, to, change| Action::Link { from, to, change };
        Some(match wire {
            WireAction::Put(..)
            | WireAction::Get(..)
            | WireAction::PutWith(..)
            | WireAction::Range(..)
            | WireAction::DeleteRange(..)
            | WireAction::Members(..)
            | WireAction::Call(..) => return request::decode(wire, &mut self.texts),
            WireAction::WithToken(_) | WireAction::External(_) => return None,
            WireAction::CancelRequest(request) => Action::CancelRequest {
                request: RequestId(request),
            },
            WireAction::Crash(node) => Action::Crash { node },
            WireAction::Restart(node) => Action::Restart { node },
            WireAction::Pause(node) => Action::Pause { node },
            WireAction::Resume(node) => Action::Resume { node },
            WireAction::DiskSync(node, range) => disk(node, DiskChange::Sync(range)),
            WireAction::DiskFull(node, full) => disk(node, DiskChange::Full(full)),
            WireAction::DiskLies(node, lies) => disk(node, DiskChange::Lies(lies)),
            WireAction::Wipe(node) => Action::Wipe { node },
            WireAction::ClockRate(node, ppm) => clock(node, ClockChange::Rate(ppm)),
            WireAction::ClockJump(node, span_us) => clock(node, ClockChange::Jump(span_us)),
            WireAction::LinkCut(from, to, cut) => link(from, to, LinkChange::Cut(cut)),
            WireAction::LinkLatency(from, to, latency) => {
                link(from, to, LinkChange::Latency(latency))
            }
            WireAction::LinkLoss(from, to, ppm) => link(from, to, LinkChange::Loss(ppm)),
            WireAction::LinkDuplicate(from, to, ppm) => link(from, to, LinkChange::Duplicate(ppm)),
            WireAction::LinkReorder(from, to, ppm) => link(from, to, LinkChange::Reorder(ppm)),
            WireAction::LinkBandwidth(from, to, bytes) => {
                link(from, to, LinkChange::Bandwidth(bytes))
            }
            WireAction::Partition(groups) => Action::Partition { groups },
            WireAction::Heal => Action::Heal,
            WireAction::Message(fault, difference) => Action::Message {
                sent: EventId(self.events.decode(step, difference)),
                fault,
            },
            WireAction::Campaign(node) => Action::Campaign { node },
            WireAction::ElectionTimeout(node, ticks) => Action::ElectionTimeout { node, ticks },
            WireAction::TransferLeader(node, to) => Action::TransferLeader { node, to },
            WireAction::Options(node, changed) => Action::Options {
                node,
                options: Box::new(settings::to_options(&changed).ok()?),
            },
            WireAction::Join(node) => Action::Join { node },
            WireAction::Reconfigure(node, voters, learners) => Action::Reconfigure {
                node,
                voters,
                learners,
            },
            WireAction::Workload(workload) => Action::Workload { workload },
            WireAction::LinKv(workload) => asking(&WireAsked::LinKv, workload),
            WireAction::Exercise(exercise, workload) => {
                asking(&WireAsked::Exercise(exercise), workload)
            }
            WireAction::Test(maelstrom, asked, workload) => asking(
                &asked,
                Workload {
                    maelstrom,
                    ..workload
                },
            ),
            WireAction::OpenStream(node, kind, message) => Action::OpenStream {
                node,
                request: StreamRequest::decode(kind, &self.texts.get(message)?)?,
            },
            WireAction::SendOnStream(stream, kind, message) => Action::SendOnStream {
                stream: RequestId(stream),
                request: StreamRequest::decode(kind, &self.texts.get(message)?)?,
            },
            WireAction::CloseStream(stream) => Action::CloseStream {
                stream: RequestId(stream),
            },
            WireAction::StartProgram(node, words) => stored_words::read(node, self.words(&words)?),
            WireAction::Program(program, input) => Action::Program {
                program: RequestId(program),
                input: self.input(input)?,
            },
            WireAction::Output(node, line, is_error) => Action::Output {
                node,
                line: self.texts.string(line)?,
                is_error,
            },
            WireAction::Restore(node, members, token, snapshot) => {
                self.restore(node, members, token, snapshot)?
            }
        })
    }

    fn restore(
        &mut self,
        node: NodeId,
        members: Vec<NodeId>,
        token: TextRef,
        snapshot: TextRef,
    ) -> Option<Action> {
        let config = Box::new(RestoreConfig {
            members,
            token: self.texts.string(token)?,
            snapshot: self.texts.get(snapshot)?,
        });
        Some(Action::Restore { node, config })
    }

    fn input(&mut self, input: WireInput) -> Option<ProgramAction> {
        Some(match input {
            WireInput::Line(words) => ProgramAction::Line(self.words(&words)?),
            WireInput::Interrupt => ProgramAction::Interrupt,
            WireInput::Pause => ProgramAction::Pause,
            WireInput::Resume => ProgramAction::Resume,
            WireInput::Kill => ProgramAction::Kill,
        })
    }

    /// The words of a command line. Many references to one long text would take much memory, so their
    /// size is limited.
    fn words(&mut self, words: &[TextRef]) -> Option<Vec<String>> {
        const MAX_BYTES: usize = 1 << 20;
        if words.len() > MAX_WORDS {
            return None;
        }
        let mut bytes = 0;
        let words = words.iter().map(|word| {
            let word = self.texts.string(*word)?;
            bytes += word.len();
            (bytes <= MAX_BYTES).then_some(word)
        });
        words.collect()
    }
}

fn of_workload(workload: Workload) -> WireAction {
    let asked = match workload.exercise {
        Some(exercise) => WireAsked::Exercise(exercise),
        None if workload.lin_kv => WireAsked::LinKv,
        None => WireAsked::Keys,
    };
    match asked {
        _ if workload.maelstrom != MaelstromOptions::default() => {
            WireAction::Test(workload.maelstrom, asked, workload)
        }
        WireAsked::Exercise(exercise) => WireAction::Exercise(exercise, workload),
        WireAsked::LinKv => WireAction::LinKv(workload),
        WireAsked::Keys => WireAction::Workload(workload),
    }
}

fn asking(asked: &WireAsked, mut workload: Workload) -> Action {
    match asked {
        WireAsked::Keys => {}
        WireAsked::LinKv => workload.lin_kv = true,
        WireAsked::Exercise(exercise) => workload.exercise = Some(*exercise),
    }
    Action::Workload { workload }
}
