//! The part of a chart that is drawn, and where its events lie.

use std::ops::Range;

use glassraft_explanation::sequence::{Chart, Content, Extent, Note, SLANT_EM, Scale};
use glassraft_world::SystemKind;

use crate::session::Store;
use crate::texts::Voice;
use crate::ui::cluster::entry_texts::key_lengths;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::lesson_focus::Named;
use crate::ui::cluster::views::messages_in_flight::moving;
use crate::words::KnownKeys;

use super::camera::{Camera, Moment};
use super::layout::Layout;
use super::named_values::{Mention, mentions};
use super::phases::Phases;

/// While the run plays, the drawing is renewed each time that the diagram has moved this far, in px.
const STRIDE_PX: f64 = 16.0;

/// The drawing counts from a multiple of this, in px.
const ORIGIN_PX: f64 = 2_048.0;

/// What is drawn of a chart. A drawing is renewed only if this changes.
#[derive(Clone, PartialEq)]
pub(super) struct Excerpt {
    /// The places that are certainly visible, in px from the beginning of the chart.
    pub(super) inner: Range<f64>,
    /// The places that may be visible, in px from the beginning of the chart.
    pub(super) outer: Range<f64>,
    /// The place from which the drawing counts. Browsers lose precision with large coordinates.
    pub(super) origin: f64,
    pub(super) scale: Scale,
    /// The number of events that may be drawn.
    pub(super) events: u64,
    /// The events of the step that is emphasised.
    pub(super) current: Option<Range<u64>>,
    /// The messages under way that the caption is about, and those that would distract from it, by the events that have sent them.
    pub(super) stressed: Vec<u64>,
    pub(super) aside: Vec<u64>,
    pub(super) phases: Phases,
    /// Whether no rule has been changed, so that a commit proves a majority.
    pub(super) keeps_rules: bool,
    /// Whether simulated clients keep the diagram moving too fast for the labels of messages and followers to be read.
    pub(super) is_hurried: bool,
    /// Whether the diagram ends in a long wait.
    pub(super) is_waiting: bool,
    /// The values that the text beside the diagram names.
    pub(super) mentions: Vec<Mention>,
    /// The lengths with which labels may show their keys.
    pub(super) key_lengths: &'static [usize],
    pub(super) known_keys: KnownKeys,
    pub(super) voice: Voice,
    pub(super) system: SystemKind,
}

impl Excerpt {
    /// The part of the chart that is drawn, if `left` is at the left edge.
    pub(super) fn new(
        chart: &Chart,
        camera: &Camera,
        (left, width): (f64, f64),
        end: Moment,
        store: &Store,
        named: &Named,
    ) -> Self {
        let view = &*store.view();
        let (least, most) = if view.playing {
            let start = (left / STRIDE_PX).floor() * STRIDE_PX;
            (start, start + STRIDE_PX)
        } else {
            (left, left)
        };
        // Steps follow each other too fast to be emphasised while the run plays, and after a long wait none is current.
        let shown = view.frame.events;
        let last = if view.playing || view.outcome().is_some() {
            None
        } else {
            chart.axis.last_of(shown)
        };
        let current = last.filter(|point| {
            chart.axis.after(point, view.now).1.is_none()
                && (point.at == view.now || view.phase().is_none())
                && view
                    .stop()
                    .is_none_or(|stop| point.last >= stop.events.start)
        });
        let flights = if view.playing {
            Vec::new()
        } else {
            moving(view, &store.clock(), false, |_| true)
        };
        let (aside, others): (Vec<_>, Vec<_>) =
            flights.into_iter().partition(|message| message.is_aside);
        // A step that stops between two events is about the messages that are under way.
        let stressed = others
            .iter()
            .filter(|message| current.is_none() && view.phase().is_some() && message.is_notable());
        Self {
            stressed: stressed.map(|message| message.sent.0).collect(),
            aside: aside.iter().map(|message| message.sent.0).collect(),
            phases: Phases::until(view, end.at),
            keeps_rules: view.frame.broken_rule_names(&view.setup.options).is_empty(),
            inner: most..least + width,
            outer: least..most + width,
            origin: (left / ORIGIN_PX).floor() * ORIGIN_PX,
            scale: camera.scale,
            events: chart.settled(end.events),
            current: current.map(|point| point.first..shown.min(point.last + 1)),
            is_hurried: view.playing && view.frame.workload.clients > 0,
            is_waiting: camera.waiting.is_some(),
            // The text is about one moment, so its values are not looked up while the run plays.
            mentions: if view.playing {
                Vec::new()
            } else {
                mentions(view, named, chart)
            },
            key_lengths: key_lengths(&view.frame),
            known_keys: KnownKeys::of(&view.frame),
            voice: view.voice,
            system: view.setup.system,
        }
    }
}

/// An excerpt with all that it takes to place its events.
pub(super) struct Sheet<'a> {
    pub(super) chart: &'a Chart,
    pub(super) layout: &'a Layout,
    pub(super) excerpt: &'a Excerpt,
    /// The events that may be visible.
    pub(super) events: Range<u64>,
    /// The places that are certainly visible, from the origin.
    pub(super) inner: Range<f64>,
}

impl<'a> Sheet<'a> {
    pub(super) fn px(&self, extent: Extent) -> f64 {
        self.excerpt.scale.of(extent) * self.layout.em - self.excerpt.origin
    }

    pub(super) fn fixed(&self, em: f64) -> f64 {
        em * self.excerpt.scale.fixed * self.layout.em
    }

    pub(super) fn x(&self, event: u64) -> f64 {
        self.px(self.chart.axis.x(event))
    }

    pub(super) fn is_current(&self, event: u64) -> bool {
        let current = self.excerpt.current.as_ref();
        current.is_some_and(|step| step.contains(&event))
    }

    /// The notes that may be visible and that no later one has replaced, the newest first.
    pub(super) fn notes(&self) -> impl Iterator<Item = (u64, &'a Note)> {
        let all = self.chart.notes(self.events.clone()).rev();
        all.filter(|(_, note)| note.until.is_none_or(|until| until >= self.excerpt.events))
    }

    /// The place of a note on its lane. That of a client is at its end of the arrow.
    pub(super) fn place_of(&self, event: u64, note: &Note) -> Option<Point> {
        let slant = match self
            .chart
            .arrow(event)
            .filter(|arrow| arrow.content == Content::Client)
        {
            Some(arrow) if arrow.to.is_client() => self.fixed(SLANT_EM),
            Some(_) => -self.fixed(SLANT_EM),
            None => 0.0,
        };
        Some(Point::new(
            self.x(event) + slant,
            self.layout.y(note.party)?,
        ))
    }
}
