//! The legend of the shown view.

use glassraft_lessons::scene::Picture;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{Piece, help};
use crate::ui::cluster::views::{
    marks_of_cluster, marks_of_logs, marks_of_message_shapes, marks_of_nodes, marks_of_sequence,
};
use crate::ui::shared::widgets::{manual_link, phrase_html};
use crate::words;
use crate::words::legend::{Group, Mark, Reading};

/// The terms that every view needs, although they have no shape.
const WITHOUT_SAMPLE: [Mark; 13] = [
    Mark::Etcd,
    Mark::Raft,
    Mark::Majority,
    Mark::Committed,
    Mark::Node,
    Mark::Term,
    Mark::OutsideRaft,
    Mark::Log,
    Mark::NoOp,
    Mark::Catalog,
    Mark::Key,
    Mark::Timeline,
    Mark::Election,
];

#[component]
pub(crate) fn Legend() -> Html {
    let (picture, system) = use_view(|view| (view.picture, view.setup.system_kind()));
    let samples = match picture {
        Picture::Sequence => marks_of_sequence(),
        Picture::Logs => [
            marks_of_nodes(),
            marks_of_message_shapes(system),
            marks_of_logs(),
        ]
        .concat(),
        Picture::Roles => [marks_of_nodes(), marks_of_message_shapes(system)].concat(),
        _ => [marks_of_nodes(), marks_of_cluster()].concat(),
    };
    let item = |mark: &Mark| {
        let shapes = Vec::from_iter(samples.iter().filter(|(of, _)| of == mark).map(|(_, shape)| {
            html! { <svg class="sample" viewBox="-18 -18 36 36" width="36" height="36" aria-hidden="true">{ shape.clone() }</svg> }
        }));
        let is_listed =
            mark.holds_in(system) && (!shapes.is_empty() || WITHOUT_SAMPLE.contains(mark));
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
            phrase_html(&Piece::Scene(label, lesson.name().to_owned()).into())
        }
        Reading::Manual(page) => manual_link(page),
    }
}
