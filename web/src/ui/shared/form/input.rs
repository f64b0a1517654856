//! The input of a form as commands of the console.

use glassraft_base::NodeId;
use glassraft_console::notation;
use glassraft_run::Frame;
use glassraft_world::orders::Order;
use glassraft_world::{Action, ActionError, DiskChange, LinkChange, Setup, SystemKind};

use crate::model::{FormField, FormSubject, InputError};
use crate::session::{SessionCommand, Store};

use super::rows::FormRow;
use super::timing;

/// The values of a form, and the fields that are to be set.
pub(super) struct FormInput<'a> {
    subject: FormSubject,
    values: Vec<(FormField, &'a str)>,
    changed: Vec<FormField>,
}

/// A field with an invalid value.
pub(super) type FieldProblem = (FormField, InputError);

impl<'a> FormInput<'a> {
    /// Takes the shown value of each row. Unchanged fields are only set again if `all` is true.
    pub(super) fn new(
        subject: FormSubject,
        rows: &'a [FormRow],
        shown: impl Fn(&'a FormRow) -> &'a str,
        all: bool,
    ) -> Self {
        let is_wanted = |row: &&'a FormRow| all || shown(row) != row.value;
        Self {
            subject,
            changed: rows.iter().filter(is_wanted).map(|row| row.field).collect(),
            values: rows.iter().map(|row| (row.field, shown(row))).collect(),
        }
    }

    /// Whether no field is to be set.
    pub(super) fn is_empty(&self) -> bool {
        self.changed.is_empty()
    }

    fn value(&self, field: FormField) -> &str {
        let mut values = self.values.iter();
        let value = values.find(|(of, _)| *of == field);
        value.map_or("", |(_, value)| value.trim())
    }

    fn wants(&self, field: FormField) -> bool {
        self.changed.contains(&field)
    }

    /// The command that applies the form.
    ///
    /// # Errors
    /// The first field with an invalid value.
    pub(super) fn command(&self, store: &Store) -> Result<SessionCommand, FieldProblem> {
        let system = store.view().setup.system;
        Ok(match self.subject {
            FormSubject::PeerUrls(_, node) => {
                SessionCommand::SubmitLine(node, self.address(store)?)
            }
            FormSubject::Membership if system == SystemKind::Raft => {
                let action = self.joint_change(&store.view().frame);
                SessionCommand::Act(vec![
                    action.ok_or((FormField::Voters, InputError::Invalid))?,
                ])
            }
            subject if subject.is_timing() => SessionCommand::Act(self.timing(store)?),
            _ => SessionCommand::Act(self.actions(store)?),
        })
    }

    /// The setup of a new run with the values of the form.
    ///
    /// # Errors
    /// The first field with an invalid value.
    pub(super) fn setup(&self, store: &Store) -> Result<Setup, FieldProblem> {
        let mut setup = (*store.view().setup).clone();
        for action in self.actions(store)? {
            apply_to_setup(&mut setup, action);
        }
        setup.validate().map_err(|error| {
            let field = FormField::of_setting(error.field).or(self.changed.first().copied());
            (
                field.unwrap_or(FormField::Latency),
                InputError::OutOfBounds(error.allowed),
            )
        })?;
        Ok(setup)
    }

    fn actions(&self, store: &Store) -> Result<Vec<Action>, FieldProblem> {
        let parse = |line: &str| store.query(|session| session.parse_actions(line));
        for field in &self.changed {
            if !is_one_word(*field, self.value(*field)) || parse(&self.probe(*field)).is_none() {
                return Err((*field, InputError::Invalid));
            }
        }
        let mut all = Vec::new();
        for (field, line) in self.lines() {
            let actions = parse(&line).ok_or((field, InputError::Invalid))?;
            for action in &actions {
                if let Some(ActionError::OutOfBounds { what, allowed }) =
                    store.query(|session| session.run().check(action).err())
                {
                    let field = FormField::of_setting(what).unwrap_or(field);
                    return Err((field, InputError::OutOfBounds(allowed)));
                }
            }
            all.extend(actions);
        }
        Ok(all)
    }

    fn read<T>(
        &self,
        field: FormField,
        read: impl Fn(&str) -> Option<T>,
    ) -> Result<T, FieldProblem> {
        read(self.value(field)).ok_or((field, InputError::Invalid))
    }

    fn timing(&self, store: &Store) -> Result<Vec<Action>, FieldProblem> {
        let mut lines = Vec::new();
        if self.wants(FormField::LossPercent) {
            let ppm = self.read(FormField::LossPercent, timing::read_loss_ppm)?;
            lines.push(format!("link all loss {}", notation::share(ppm)));
        }
        if self.wants(FormField::DelayMs) || self.wants(FormField::Shape) {
            let delay = notation::span(self.read(FormField::DelayMs, timing::read_delay)?);
            lines.push(format!(
                "link all latency {delay} {}",
                self.value(FormField::Shape)
            ));
        }
        if self.wants(FormField::TimeoutMs) || self.wants(FormField::SpreadPercent) {
            let min_us = self.read(FormField::TimeoutMs, timing::read_timeout_us)?;
            let max_us = self
                .read(FormField::SpreadPercent, |text| {
                    timing::read_spread(text, min_us)
                })?
                .max_us;
            let view = store.view();
            let is_default = max_us == 2 * min_us
                && view.frame.nodes.iter().all(|own| {
                    own.next_options
                        .as_deref()
                        .unwrap_or(&view.setup.options)
                        .election_timeout_us()
                        == min_us
                });
            lines.push(if is_default {
                format!("{} default", self.prefix())
            } else {
                format!("{} {min_us}us..{max_us}us", self.prefix())
            });
        }
        let parse = |line: &String| store.query(|session| session.parse_actions(line));
        Ok(lines.iter().filter_map(parse).flatten().collect())
    }

    /// The start of the console's command for the subject of the form.
    fn prefix(&self) -> String {
        match self.subject {
            FormSubject::Direction(from, to) => format!("link {from} > {to}"),
            FormSubject::Link(a, b) => format!("link {a} {b}"),
            FormSubject::AllLinks => "link all".to_owned(),
            FormSubject::Timing => "election-timeout all".to_owned(),
            FormSubject::Disk(node) => format!("disk {node}"),
            FormSubject::AllDisks => "disk all".to_owned(),
            FormSubject::Clock(node) => format!("clock {node}"),
            FormSubject::ElectionTimeout(node) => format!("election-timeout {node}"),
            FormSubject::Options(node) => format!("set {node}"),
            FormSubject::AllOptions => "set all".to_owned(),
            FormSubject::Variants => "set".to_owned(),
            FormSubject::MessageDelay(sent) => format!("message {} delay", sent.0),
            FormSubject::Clients => "clients".to_owned(),
            FormSubject::Partition => "partition".to_owned(),
            FormSubject::Membership => "reconfigure".to_owned(),
            FormSubject::PeerUrls(node, _) => format!("member update {node}"),
        }
    }

    /// A line that sets one field, to check whether the console understands the value.
    fn probe(&self, field: FormField) -> String {
        let prefix = self.prefix();
        let value = self.value(field);
        let name = field.name();
        match field {
            FormField::Shape => format!("{prefix} latency 1ms {value}"),
            FormField::Full
            | FormField::Lies
            | FormField::Delay
            | FormField::Groups
            | FormField::Voters => format!("{prefix} {value}"),
            FormField::Jump if value.is_empty() => format!("{prefix} rate 0%"),
            FormField::Clients => format!("clients {value}"),
            FormField::Keys
            | FormField::Reads
            | FormField::Serializable
            | FormField::Think
            | FormField::Timeout => {
                format!("clients 1 {name} {value}")
            }
            FormField::Learners if value.is_empty() => format!("{prefix} all"),
            FormField::Learners => format!("{prefix} all learners {value}"),
            _ => format!("{prefix} {name} {value}"),
        }
    }

    /// The lines that set the changed fields, each with the field that shows its error.
    fn lines(&self) -> Vec<(FormField, String)> {
        let prefix = self.prefix();
        let Some(first) = self.changed.first().copied() else {
            return Vec::new();
        };
        match self.subject {
            FormSubject::Options(_) | FormSubject::AllOptions => {
                vec![(first, self.with_settings(prefix, &self.changed))]
            }
            FormSubject::Clients => {
                let fields = self.values.iter().map(|(field, _)| *field);
                let others = Vec::from_iter(fields.filter(|field| *field != FormField::Clients));
                let start = format!("{prefix} {}", self.value(FormField::Clients));
                vec![(first, self.with_settings(start, &others))]
            }
            FormSubject::Membership => {
                let learners = match self.value(FormField::Learners) {
                    "" => String::new(),
                    learners => format!(" learners {learners}"),
                };
                let voters = self.value(FormField::Voters);
                vec![(first, format!("{prefix} {voters}{learners}"))]
            }
            _ => self.one_by_one(),
        }
    }

    fn with_settings(&self, start: String, fields: &[FormField]) -> String {
        fields.iter().fold(start, |line, field| {
            format!("{line} {} {}", field.name(), self.value(*field))
        })
    }

    fn one_by_one(&self) -> Vec<(FormField, String)> {
        let prefix = self.prefix();
        let wants_latency = self.wants(FormField::Latency) || self.wants(FormField::Shape);
        let latency = wants_latency.then(|| {
            let times = self.value(FormField::Latency);
            let shape = self.value(FormField::Shape);
            (
                FormField::Latency,
                format!("{prefix} latency {times} {shape}"),
            )
        });
        let is_other = |field: &&FormField| {
            let is_empty = **field == FormField::Jump && self.value(FormField::Jump).is_empty();
            !matches!(field, FormField::Latency | FormField::Shape) && !is_empty
        };
        let others = self
            .changed
            .iter()
            .filter(is_other)
            .map(|field| (*field, self.probe(*field)));
        latency.into_iter().chain(others).collect()
    }

    /// The order that starts joint consensus in the paper's Raft; `None` without a leader, or unless nodes are named.
    fn joint_change(&self, frame: &Frame) -> Option<Action> {
        let names = self
            .value(FormField::Voters)
            .split([' ', ','])
            .filter(|name| !name.is_empty());
        let nodes = names.map(|name| {
            let node = NodeId::new(name.trim_start_matches('n').parse().ok()?)?;
            frame.node(node).map(|_| node)
        });
        let mut voters = nodes
            .collect::<Option<Vec<_>>>()
            .filter(|all| !all.is_empty())?;
        voters.sort();
        voters.dedup();
        Some(Order::Reconfigure(voters).at(frame.leader()?.node))
    }

    /// The line for new peer URLs. The cluster checks them; this only checks the syntax.
    fn address(&self, store: &Store) -> Result<String, FieldProblem> {
        let urls = self.value(FormField::Address);
        let is_plain = |c: char| c.is_ascii_alphanumeric() || ":/.,-_".contains(c);
        let urls = if urls.chars().all(is_plain) {
            urls.to_owned()
        } else {
            quoted(urls)
        };
        let line = format!("{} {urls}", self.prefix());
        if store.query(|session| session.is_valid_line(&line)) {
            Ok(line)
        } else {
            Err((FormField::Address, InputError::Invalid))
        }
    }
}

/// Quotes a text as one word for the console.
fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// Whether a value cannot be mistaken for another part of the line.
fn is_one_word(field: FormField, value: &str) -> bool {
    let is_inside = |c: char| c.is_alphanumeric() || "+-.%/".contains(c);
    let is_between = |c: char| field.is_list() && " ,|".contains(c);
    value.chars().all(|c| is_inside(c) || is_between(c))
}

/// Applies an action to the setup of a new run.
fn apply_to_setup(setup: &mut Setup, action: Action) {
    let network = &mut setup.network;
    match action {
        Action::Link { change, .. } => match change {
            LinkChange::Cut(_) => {}
            LinkChange::Latency(latency) => network.latency = latency,
            LinkChange::Loss(ppm) => network.loss_ppm = ppm,
            LinkChange::Duplicate(ppm) => network.duplicate_ppm = ppm,
            LinkChange::Reorder(ppm) => network.reorder_ppm = ppm,
            LinkChange::Bandwidth(bytes) => network.bandwidth_bytes_per_s = bytes,
        },
        Action::Disk {
            change: DiskChange::Sync(sync),
            ..
        } => setup.disk.sync = sync,
        Action::Options { options, .. } => setup.options = *options,
        _ => {}
    }
}
