//! The legend of the shown view.

use glassraft_component::component;
use glassraft_lessons::lesson::ViewKind;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{Piece, help};
use crate::ui::cluster::views::{
    marks_of_cluster, marks_of_logs, marks_of_messages, marks_of_nodes, marks_of_sequence,
};
use crate::ui::shared::widgets::{manual_link, phrase_html};
use crate::words;
use crate::words::legend::{Group, Mark, Reading};

/// The marks that the legend of a view lists without a sample.
fn without_sample(picture: ViewKind) -> Vec<Mark> {
    use Mark as M;

    let terms = [
        M::Etcd,
        M::Raft,
        M::Majority,
        M::Committed,
        M::Node,
        M::Term,
        M::Log,
        M::NoOp,
        M::Catalog,
        M::Key,
    ];
    let around = [
        M::OutsideRaft,
        M::Timeline,
        M::Election,
        M::Milestone,
        M::Views,
    ];
    let own: &[Mark] = match picture {
        ViewKind::Sequence => &[M::Lane, M::Phase, M::Value, M::Timer],
        ViewKind::Logs => &[M::Index, M::Variables, M::NodeMenu],
        ViewKind::Roles => &[M::Station, M::Transition, M::Timer, M::Partition],
        _ => &[
            M::Index,
            M::RefusedVote,
            M::Faulty,
            M::NodeMenu,
            M::Partition,
            M::Lease,
            M::ProgramNode,
            M::Service,
            M::Neighbours,
            M::ProgramMessage,
            M::Stray,
            M::ProgramEnd,
        ],
    };
    [&terms[..], &around, own].concat()
}

/// The samples of the shapes in a view.
fn samples(picture: ViewKind) -> Vec<(Mark, Html)> {
    match picture {
        ViewKind::Sequence => [marks_of_nodes(), marks_of_messages(), marks_of_sequence()].concat(),
        ViewKind::Logs => [marks_of_nodes(), marks_of_messages(), marks_of_logs()].concat(),
        ViewKind::Roles => marks_of_nodes(),
        _ => [marks_of_nodes(), marks_of_messages(), marks_of_cluster()].concat(),
    }
}

#[component]
pub(crate) fn Legend() -> Html {
    let (picture, system) = use_view(|view| (view.picture, view.setup.system));
    let samples = samples(picture);
    let without_sample = without_sample(picture);
    let item = |mark: &Mark| {
        let shapes = Vec::from_iter(samples.iter().filter(|(of, _)| of == mark).map(|(_, shape)| {
            html! { <svg class="sample" viewBox="-18 -18 36 36" width="36" height="36" aria-hidden="true">{ shape.clone() }</svg> }
        }));
        let is_listed =
            mark.holds_in(system) && (!shapes.is_empty() || without_sample.contains(mark));
        is_listed.then(|| html! {
            <div><dt>{ for shapes }{ mark.name() }</dt><dd>{ mark.about(system) }{ " " }{ reading_link(*mark) }</dd></div>
        })
    };
    let sections = Group::listed().into_iter().filter_map(|(group, heading)| {
        let items = Vec::from_iter(
            Mark::ALL
                .iter()
                .filter(|mark| mark.group() == group)
                .filter_map(item),
        );
        (!items.is_empty())
            .then(|| html! { <section><h3>{ heading }</h3><dl>{ for items }</dl></section> })
    });
    html! { <div class="mark-list" data-testid="legend">{ for sections }</div> }
}

/// The link to the lesson that teaches a mark, or else to its place in the manual.
pub(super) fn reading_link(mark: Mark) -> Html {
    match mark.reading() {
        Reading::Lesson(lesson) => {
            let label = help::lesson(words::lessons::title(lesson)).text();
            phrase_html(&Piece::Lesson(label, lesson.name().to_owned()).into())
        }
        Reading::Manual(page) => manual_link(page),
    }
}

#[cfg(all(test, not(target_family = "wasm")))]
mod tests {
    use super::*;
    use crate::ui::cluster::legend::elements::SELECTORS;

    #[test]
    fn every_explanation_is_in_a_legend_and_can_be_reached_from_the_picture_or_a_text() {
        let pictures = [
            ViewKind::Cluster,
            ViewKind::Logs,
            ViewKind::Sequence,
            ViewKind::Roles,
        ];
        let is_listed = |mark: &Mark| {
            pictures.into_iter().any(|picture| {
                let drawn = samples(picture);
                without_sample(picture).contains(mark) || drawn.iter().any(|(of, _)| of == mark)
            })
        };
        let texts = include_str!("../../../../texts/en/legend.ftl");
        for mark in Mark::ALL {
            assert!(
                is_listed(mark) || mark.group() == Group::Controls,
                "{mark:?} is in no legend"
            );
            let has_shape = SELECTORS.iter().any(|(of, _)| of == mark);
            let has_word = texts.contains(&format!("\n{}-forms =", mark.id()));
            assert!(has_shape || has_word, "nothing leads to {mark:?}");
        }
    }
}
