//! The Sequence view.

use yew::prelude::*;

use crate::browser::Size;
use crate::ui::widgets::px;

use super::measures::StageKind;

#[derive(PartialEq, Properties)]
pub(super) struct SequencePictureProps {
    pub(super) size: Size,
    pub(super) kind: StageKind,
}

#[component]
pub(super) fn SequencePicture(props: &SequencePictureProps) -> Html {
    html! { <svg width={px(props.size.width)} height={px(props.size.height)} /> }
}
