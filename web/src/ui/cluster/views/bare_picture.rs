//! The picture of the view alone: of a given size, and without controls.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_lessons::lesson::ViewKind;
use yew::prelude::*;

use crate::browser::Size;
use crate::session::{View, use_view};
use crate::ui::learn::experiment::ExperimentChart;

use super::class_vote::Voted;
use super::cluster::{ClusterPicture, KnownPicture, Layout, use_needs};
use super::display::DisplayKind;
use super::logs::LogsPicture;
use super::roles::RolesPicture;
use super::sequence::SequencePicture;

/// The picture of the run, or the chart that a lesson shows in its place.
pub(crate) fn picture_or_chart(view: &View, kind: DisplayKind, size: Size) -> Html {
    match view.lesson_chart() {
        Some(experiment) => html! { <ExperimentChart {experiment} {size} /> },
        None => html! { <BarePicture {kind} {size} /> },
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct BarePictureProps {
    pub(super) kind: DisplayKind,
    pub(super) size: Size,
}

#[component]
pub(super) fn BarePicture(props: &BarePictureProps) -> Html {
    let BarePictureProps { kind, size } = *props;
    let needs = use_needs();
    let layout = Layout::new(&needs, size, kind);
    let picture = use_view(|view| view.picture);
    let seen_by = use_view(View::seen_by);
    let voted = use_view(Voted::of);
    if let Some(figure) = voted {
        return figure.draw(size);
    }
    match picture {
        _ if seen_by.is_some() => html! { <KnownPicture {size} {kind} /> },
        ViewKind::Roles => html! { <RolesPicture {size} {kind} /> },
        ViewKind::Logs => html! { <LogsPicture {size} {kind} /> },
        ViewKind::Sequence => html! { <SequencePicture {size} {kind} /> },
        _ => html! {
            <ClusterPicture layout={Rc::new(layout)} glides=false shows_all=false on_point={Callback::noop()}
            on_entry={Callback::noop()} open_menu={Callback::noop()} />
        },
    }
}
