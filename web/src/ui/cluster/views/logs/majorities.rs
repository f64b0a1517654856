//! The line below the rows when the members change: what a candidate or the leader counts, with a meter for each majority.

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Tally;
use glassraft_run::NodeFrame;
use glassraft_world::{PeerProgress, Ruling};
use yew::prelude::*;

use crate::texts::{self, Phrase, phrase, whole_paper};
use crate::ui::shared::widgets::{MeterShape, px};

use super::super::text_width::text_em;
use super::layout::Layout;

/// The width of a box with a node's name, and the space after each part of the line, in em.
const BOX_EM: f64 = 2.3;
const SPACE_EM: f64 = 0.5;

/// The node that counts, the heading of its count, and the nodes that it has heard from.
fn count(layout: &Layout) -> Option<(&NodeFrame, Phrase, Vec<NodeId>)> {
    let frame = &layout.frame;
    let leader = layout.focus.leader.and_then(|node| frame.node(node));
    let candidates = frame
        .nodes
        .iter()
        .filter(|node| node.role() == Some(Role::Candidate));
    let latest = candidates.max_by_key(|node| (node.term, node.votes.len()));
    // A removed node may keep starting elections while the leader still has its majority, so a candidate is shown only if the leader has
    // nothing left to commit.
    let is_idle = |node: &NodeFrame| node.commit == node.last_index();
    if let Some(candidate) =
        latest.filter(|node| leader.is_none_or(|old| old.term < node.term && is_idle(old)))
    {
        return Some((
            candidate,
            whole_paper::votes_for(candidate.node),
            candidate.votes.clone(),
        ));
    }
    let own = leader?;
    let node = own.node;
    let index = own.last_index();
    // Counting replicas commits no entry of an earlier term, so a new leader shows its votes. A leader from a table has no votes.
    if own.term_at(index) != Some(own.term) {
        return (own.votes.len() > 1)
            .then(|| (&**own, whole_paper::votes_for(node), own.votes.clone()));
    }
    let holders = frame
        .progress_of(node)
        .iter()
        .filter(|peer| peer.match_index() >= index);
    Some((
        own,
        phrase!(whole_paper::CountsEntry, node, index),
        holders.map(PeerProgress::peer).collect(),
    ))
}

/// Like [`count`], for the step that has committed the joint configuration. The leader leaves that configuration at once, so
/// its two majorities would otherwise never be seen complete.
fn completed(layout: &Layout) -> Option<(&NodeFrame, Phrase, Vec<NodeId>)> {
    let step = layout.step.as_deref().filter(|step| {
        step.rulings.contains(&Ruling::JointCommitted)
            && step.changes.is_empty()
            && step.after.commit > step.before.commit
    })?;
    let node = step.node;
    let index = step.after.commit.min(step.before.last_index());
    let earlier = step
        .progress_before
        .iter()
        .filter(|peer| peer.match_index() >= index);
    let last = step.received().map_or(node, |reply| reply.packet.from);
    let holders = earlier.map(PeerProgress::peer).chain([last]);
    Some((
        &step.before,
        phrase!(whole_paper::CountsEntry, node, index),
        holders.collect(),
    ))
}

pub(super) fn draw(layout: &Layout) -> Option<Html> {
    let heights = &layout.heights;
    if layout.is_asking {
        return None;
    }
    let y = heights.majorities?;
    let (node, heading, counted) = completed(layout).or_else(|| count(layout))?;
    let old = &node.configuration.outgoing;
    let new = &node.configuration.voters;
    let groups = [old, new]
        .into_iter()
        .enumerate()
        .filter(|(_, group)| !group.is_empty());
    let meters: Vec<_> = groups
        .map(|(place, group)| {
            let tally = Tally::of(group, |voter| counted.contains(&voter));
            let said = if place == 0 || old.is_empty() {
                crate::words::views::side(tally, place == 0)
            } else {
                phrase!(texts::views::NewSide, voters = tally.count, of = tally.of).text()
            };
            (group, tally, said)
        })
        .collect();
    let title = heading.text();
    let font = (heights.small * 0.9).max(heights.least);
    let width = |text: &str| (text_em(text) + 2.0 * SPACE_EM) * font;
    let words = width(&title) + meters.iter().map(|(.., said)| width(said)).sum::<f64>();
    let boxes = ((old.len() + new.len()) as f64 * BOX_EM + 2.0 * SPACE_EM) * font;
    let has_boxes = words + boxes <= heights.size.width - 2.0 * heights.margin;
    let whole = if has_boxes { words + boxes } else { words };
    let left = layout
        .log_left
        .min(heights.size.width - heights.margin - whole)
        .max(heights.margin);
    let mut x = width(&title);
    let drawn = meters.into_iter().map(|(group, tally, said)| {
        let mut voters = group.clone();
        voters.sort_by_key(|voter| !counted.contains(voter));
        let names: Vec<String> = voters.iter().map(NodeId::to_string).collect();
        let shape = MeterShape { pitch: (BOX_EM * font, 1.7 * font), per_row: tally.of, font };
        let start = x;
        let indent = if has_boxes { shape.width() + SPACE_EM * font } else { 0.0 };
        x += indent + width(&said);
        html! {
            <g class={classes!("tally", (tally.count >= tally.majority()).then_some("yes"))}
                transform={format!("translate({start:.1} {:.1})", -0.85 * font)}>
                if has_boxes { <g aria-hidden="true">{ shape.draw(tally, &names) }</g> }
                <text class="start said" x={px(indent)} y={px(0.85 * font)} dy="0.36em">{ said }</text>
            </g>
        }
    });
    Some(html! {
        <g class="majorities" data-testid="majorities" font-size={px(font)} transform={format!("translate({left:.1} {y:.1})")}>
            <text class="start heading" dy="0.36em">{ title }</text>
            { for drawn }
        </g>
    })
}
