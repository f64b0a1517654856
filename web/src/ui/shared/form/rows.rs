//! The fields of each form with their current values.

use glassraft_base::{NodeId, NodeOptions, etcd_api};
use glassraft_console::{notation, presets};
use glassraft_lessons::questions::timeouts_of;
use glassraft_raft::Settings;
use glassraft_run::{Frame, Machine, NodeState};
use glassraft_world::{DiskSetup, SystemKind, Workload};

use crate::model::{FormField, FormSubject};
use crate::session::View;

use super::timing;

/// A field with its values.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FormRow {
    pub(crate) field: FormField,
    /// The current value. Empty if the nodes or links differ, and for one-time actions.
    pub(crate) value: String,
    /// The value at the start of the run, or the default.
    pub(crate) default: String,
}

fn row(field: FormField, value: impl Into<String>, default: impl Into<String>) -> FormRow {
    FormRow {
        field,
        value: value.into(),
        default: default.into(),
    }
}

/// A field of a one-time action.
fn one_time(field: FormField, default: impl Into<String>) -> FormRow {
    row(field, String::new(), default)
}

/// The fields of a form; none if its subject no longer exists.
pub(super) fn rows(subject: FormSubject, view: &View) -> Vec<FormRow> {
    let frame = &view.frame;
    let machine = |node: NodeId| frame.node(node).map(|node| node.machine);
    match subject {
        FormSubject::Direction(from, to) => network(view, &[(from, to)]),
        FormSubject::Link(a, b) => network(view, &[(a, b), (b, a)]),
        FormSubject::AllLinks => {
            let mut rows = network(view, &pairs(frame));
            rows.retain(|row| {
                !matches!(
                    row.field,
                    FormField::Latency | FormField::Shape | FormField::Loss
                )
            });
            rows
        }
        FormSubject::Timing => [timeouts(view, None), delay_and_loss(view)].concat(),
        FormSubject::Disk(node) => {
            machine(node).map_or(Vec::new(), |machine| disk(machine, &view.setup.disk))
        }
        FormSubject::AllDisks => disks(view),
        FormSubject::Clock(node) => machine(node).map_or(Vec::new(), clock),
        FormSubject::ElectionTimeout(node) => timeouts(view, Some(node)),
        FormSubject::Options(node) => options(view, Some(node)),
        FormSubject::AllOptions => options(view, None),
        FormSubject::Variants => variants(frame.raft_settings()),
        FormSubject::MessageDelay(_) => {
            vec![one_time(
                FormField::Delay,
                notation::time(presets::DELAY_US),
            )]
        }
        FormSubject::Clients => {
            let mut rows = clients(&frame.workload);
            // In the paper's Raft, every read is linearizable.
            let is_paper = view.setup.system == SystemKind::Raft;
            rows.retain(|row| !is_paper || row.field != FormField::Serializable);
            rows
        }
        FormSubject::Partition => vec![one_time(FormField::Groups, halves(frame))],
        FormSubject::Membership => voters(frame),
        FormSubject::PeerUrls(node, _) => {
            let default = etcd_api::peer_url(node.number().into());
            vec![row(FormField::Address, frame.peer_urls(node), default)]
        }
    }
}

/// The sender and the receiver of every direction of every link.
pub(crate) fn pairs(frame: &Frame) -> Vec<(NodeId, NodeId)> {
    let nodes = || frame.nodes.iter().map(|node| node.node);
    let to_others = |from: NodeId| {
        nodes()
            .filter(move |to| *to != from)
            .map(move |to| (from, to))
    };
    nodes().flat_map(to_others).collect()
}

/// The common value; empty if the values differ.
fn common<T: PartialEq>(mut values: impl Iterator<Item = T>, text: impl Fn(T) -> String) -> String {
    let first = values.next();
    first
        .filter(|first| values.all(|value| value == *first))
        .map_or_else(String::new, text)
}

/// A setting that each link or node may override.
fn overridden<T: Copy + PartialEq>(
    field: FormField,
    overrides: impl Iterator<Item = Option<T>>,
    default: T,
    text: fn(T) -> String,
) -> FormRow {
    let values = overrides.map(|own| own.unwrap_or(default));
    row(field, common(values, text), text(default))
}

fn network(view: &View, links: &[(NodeId, NodeId)]) -> Vec<FormRow> {
    let default = &view.setup.network;
    let overrides = &view.frame.links;
    let each = || links.iter().map(|(from, to)| overrides.get(*from, *to));
    let latencies = each().map(|link| link.latency);
    let shapes = each().map(|link| Some(link.latency?.shape));
    let loss = each().map(|link| link.loss_ppm);
    let copies = each().map(|link| link.duplicate_ppm);
    let reorder = each().map(|link| link.reorder_ppm);
    let rates = each().map(|link| link.bandwidth_bytes_per_s);
    let latency = default.latency;
    let rate = default.bandwidth_bytes_per_s;
    let shape = |shape| notation::shape(shape).to_owned();
    let share = notation::share;
    vec![
        overridden(FormField::Latency, latencies, latency, notation::latency),
        overridden(FormField::Shape, shapes, latency.shape, shape),
        overridden(FormField::Loss, loss, default.loss_ppm, share),
        overridden(FormField::Duplicate, copies, default.duplicate_ppm, share),
        overridden(FormField::Reorder, reorder, default.reorder_ppm, share),
        overridden(FormField::Bandwidth, rates, rate, notation::bandwidth),
    ]
}

fn timeouts(view: &View, only: Option<NodeId>) -> Vec<FormRow> {
    let frame = &view.frame;
    let setup = &view.setup;
    if !matches!(setup.system, SystemKind::Etcd | SystemKind::Raft) {
        return Vec::new();
    }
    let nodes = frame
        .nodes
        .iter()
        .filter(|own| only.is_none_or(|node| node == own.node));
    let ranges = nodes.map(|own| timeouts_of(frame, setup, own));
    let minimum = common(
        ranges.clone().map(|range| range.min_us),
        timing::milliseconds,
    );
    let default = timing::milliseconds(setup.options.election_timeout_us());
    vec![
        row(FormField::TimeoutMs, minimum, default),
        row(
            FormField::SpreadPercent,
            common(ranges.map(timing::spread), |text| text),
            "100",
        ),
    ]
}

fn delay_and_loss(view: &View) -> Vec<FormRow> {
    let default = &view.setup.network;
    let links = pairs(&view.frame);
    if links.is_empty() {
        return Vec::new();
    }
    let each = || {
        links
            .iter()
            .map(|(from, to)| view.frame.links.get(*from, *to))
    };
    let latencies = each().map(|link| link.latency);
    let loss = each().map(|link| link.loss_ppm);
    let mut rows = vec![
        overridden(FormField::DelayMs, latencies, default.latency, |it| {
            timing::span(it.min_us, it.max_us)
        }),
        overridden(
            FormField::LossPercent,
            loss,
            default.loss_ppm,
            timing::percent,
        ),
    ];
    rows.splice(
        1..1,
        network(view, &links)
            .into_iter()
            .filter(|row| row.field == FormField::Shape),
    );
    rows
}

fn disk(machine: Machine, default: &DiskSetup) -> Vec<FormRow> {
    let sync = std::iter::once(machine.sync_latency);
    let full = if machine.disk_full { "full" } else { "ok" };
    let lies = if machine.disk_lies { "lies" } else { "honest" };
    vec![
        overridden(FormField::Sync, sync, default.sync, notation::span),
        row(FormField::Full, full, "ok"),
        row(FormField::Lies, lies, "honest"),
    ]
}

fn disks(view: &View) -> Vec<FormRow> {
    let default = view.setup.disk.sync;
    let nodes = view.frame.nodes.iter();
    let syncs = nodes.map(|node| node.machine.sync_latency);
    vec![overridden(FormField::Sync, syncs, default, notation::span)]
}

fn clock(machine: Machine) -> Vec<FormRow> {
    vec![
        row(
            FormField::Rate,
            notation::rate(machine.clock_ppm),
            notation::rate(0),
        ),
        row(FormField::Jump, "", ""),
    ]
}

fn options(view: &View, node: Option<NodeId>) -> Vec<FormRow> {
    let default = &view.setup.options;
    let nodes = view.frame.nodes.iter();
    let set: Vec<&NodeOptions> = nodes
        .filter(|of| node.is_none_or(|node| node == of.node))
        .map(|of| of.next_options.as_deref().unwrap_or(default))
        .collect();
    let of = |field: FormField, value: fn(&NodeOptions) -> String| {
        let values = set.iter().map(|options| value(options));
        row(field, common(values, |text| text), value(default))
    };
    vec![
        of(FormField::PreVote, |options| switch(options.pre_vote)),
        of(FormField::CheckQuorum, |options| {
            switch(options.check_quorum)
        }),
        of(FormField::ReadMode, |options| {
            notation::read_mode(options.read_mode).to_owned()
        }),
        of(FormField::SnapshotEntries, |options| {
            options.snapshot_entries.to_string()
        }),
        of(FormField::CatchUpEntries, |options| {
            options.catch_up_entries.to_string()
        }),
        of(FormField::MaxMessageSize, |options| {
            notation::size(options.max_size_per_message_bytes)
        }),
        of(FormField::MaxInflight, |options| {
            options.max_inflight_messages.to_string()
        }),
        of(FormField::Quota, |options| {
            notation::size(options.quota_bytes)
        }),
        of(FormField::Tick, |options| notation::time(options.tick_us)),
    ]
}

fn switch(on: bool) -> String {
    if on { "on" } else { "off" }.to_owned()
}

fn variants(now: Settings) -> Vec<FormRow> {
    let of = |field: FormField, value: fn(Settings) -> String| {
        row(field, value(now), value(Settings::default()))
    };
    vec![
        of(FormField::NoOp, |settings| switch(settings.no_op())),
        of(FormField::FastBackUp, |settings| {
            switch(settings.fast_back_up())
        }),
        of(FormField::MaxEntries, |settings| {
            let count = settings.max_entries();
            count.map_or_else(|| "unlimited".to_owned(), |count| count.to_string())
        }),
        of(FormField::Snapshots, |settings| {
            settings
                .snapshot_entries()
                .map_or_else(|| switch(false), |count| count.to_string())
        }),
        of(FormField::Queries, |settings| {
            if settings.read_index() {
                "read-index"
            } else {
                "log"
            }
            .to_owned()
        }),
        of(FormField::Manual, |settings| {
            let parts = [settings.timers(), settings.sending()];
            common(parts.into_iter(), |is_automatic| switch(!is_automatic))
        }),
    ]
}

fn clients(now: &Workload) -> Vec<FormRow> {
    let default = Workload::default();
    let of =
        |field: FormField, value: fn(&Workload) -> String| row(field, value(now), value(&default));
    vec![
        of(FormField::Clients, |workload| workload.clients.to_string()),
        of(FormField::Keys, |workload| workload.keys.to_string()),
        of(FormField::Reads, |workload| {
            format!("{}%", workload.read_percent)
        }),
        of(FormField::Serializable, |workload| {
            format!("{}%", workload.serializable_percent)
        }),
        of(FormField::Think, |workload| notation::span(workload.think)),
        of(FormField::Timeout, |workload| {
            notation::time(workload.timeout_us)
        }),
    ]
}

/// Two halves of the cluster, as a default.
fn halves(frame: &Frame) -> String {
    let nodes: Vec<NodeId> = frame
        .nodes
        .iter()
        .filter(|node| node.state != NodeState::Removed)
        .map(|node| node.node)
        .collect();
    let (one, other) = nodes.split_at(nodes.len() / 2);
    notation::groups(&[one.to_vec(), other.to_vec()])
}

fn voters(frame: &Frame) -> Vec<FormRow> {
    let known = frame.leader().or(frame.nodes.first());
    known.map_or(Vec::new(), |node| {
        let voters = notation::nodes(&node.configuration.voters);
        let learners = notation::nodes(&node.configuration.learners);
        let mut rows = vec![row(FormField::Voters, voters.clone(), voters)];
        if !node.has_paper_raft() {
            rows.push(row(FormField::Learners, learners.clone(), learners));
        }
        rows
    })
}
