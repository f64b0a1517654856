//! The request on a client's wire, and the answer that comes back. The simulation hands both over at once, so the label is drawn for as
//! long as the caption is about that moment.

use glassraft_base::NodeId;
use glassraft_explanation::stop::Highlight;
use glassraft_explanation::story::{Content, Stage};
use glassraft_run::{Asked, Told};
use yew::prelude::*;

use crate::session::View;
use crate::texts::flights;
use crate::ui::cluster::views::client::AtNode;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::message::{Look, Shape, request};
use crate::ui::shared::widgets::px;

use super::super::measures::Measures;

/// What travels between a client and its node.
#[derive(Clone, PartialEq)]
pub(super) enum ClientLabel {
    Request(String),
    /// The node has answered that the client should turn to this leader.
    Redirect(NodeId),
    Ok,
}

impl ClientLabel {
    pub(super) fn of(view: &View, client: &AtNode) -> Option<Self> {
        let stop = view.throttled.insight.subject.as_ref()?;
        let told = &stop.events;
        let phase = view.phase();
        if phase.is_none() && view.stop().is_none()
            || phase.is_some_and(|own| matches!(own.content, Content::News(_)))
        {
            return None;
        }
        for highlight in &stop.highlights {
            if let Highlight::Redirected(leader) | Highlight::Misdirected(leader) = highlight {
                return client.user.is_some().then_some(Self::Redirect(*leader));
            }
        }
        let last = view
            .frame
            .exchanges()
            .iter()
            .rfind(|own| own.node.index() == client.node)?;
        if last.told == Told::Waiting {
            let is_arriving = told.contains(&last.asked_in.0)
                && phase.is_none_or(|own| own.stage == Stage::Request);
            return is_arriving.then(|| Self::Request(request(&last.key, &last.asked)));
        }
        let is_answered = view
            .replies
            .iter()
            .any(|reply| reply.node == last.node && told.contains(&reply.event.0));
        (is_answered && last.told == Told::Ok && last.asked != Asked::Read).then_some(Self::Ok)
    }

    /// Draws the label beside the client, on a wire whose level part runs from `start` to `end_x`.
    pub(super) fn draw(&self, start: Point, end_x: f64, measures: &Measures) -> Html {
        let (look, text) = match self {
            Self::Request(text) => (Look::Request, text.clone()),
            Self::Redirect(leader) => (Look::Question, flights::redirect(*leader).text()),
            Self::Ok => (Look::Acknowledgement, "OK".to_owned()),
        };
        let is_reply = !matches!(self, Self::Request(_));
        let font = measures.message;
        let shape = Shape {
            heads_right: !is_reply,
            ..Shape::around(text.clone(), look, is_reply, font)
        };
        // The label stands beside the client, where the wires of the nodes leave it room.
        let x = (start.x + font).max(shape.width / 2.0 + 1.0).min(end_x);
        // On the highest wire, the label hangs below it, so that it stays in the picture.
        let y = start.y.max(shape.height / 2.0 + 1.0);
        html! {
            <g key={text} transform={format!("translate({} {})", px(x), px(y))} aria-hidden="true">
                <g class={classes!("client-label", look.class(), shape.is_reply.then_some("reply"))} data-testid="client-label">
                    { shape.draw() }
                </g>
            </g>
        }
    }
}
