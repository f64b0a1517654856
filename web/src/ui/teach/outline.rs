//! The outline of the open lecture, from which the lecturer can jump to any part, share the lecture or print it.

use glassraft_component::component;
use glassraft_lessons::lecture::{Content, Part};
use yew::prelude::*;

use crate::session::{
    ClassCommand, PlanCommand, SessionCommand, use_class, use_lecture, use_store,
};
use crate::ui::shared::video::LectureHandout;
use crate::ui::shared::widgets::{Button, CopyButton, DialogContentProps, phrase_html};
use crate::{browser, texts, words};

#[component]
pub(crate) fn Outline(props: &DialogContentProps) -> Html {
    let store = use_store();
    let shown = use_lecture(|lecture, _| lecture.plan().cloned());
    let may_vote = use_class(|class, _| class.can_open());
    let prints = use_state_eq(|| false);
    let Some(plan) = shown else {
        return html! {};
    };
    if *prints {
        return html! { <LectureHandout {plan} /> };
    }
    let close_and = |command: SessionCommand| {
        let send = store.on_click(command);
        props.on_done.reform(move |click| send.emit(click))
    };
    let translation = texts::lessons::lecture_translation(plan.built_in);
    let row = |(index, part): (usize, &Part)| {
        let start = (part.planned_s.start + 30) / 60;
        let is_slide = matches!(part.content, Content::Slide(_));
        html! {
            <li class={classes!((!is_slide).then_some("played"))}>
                <button type="button" class="list-row" data-testid={format!("part-{}", index + 1)}
                    aria-current={(index == plan.place.part).then_some("step")}
                    onclick={close_and(PlanCommand::GoTo(index).into())}>
                    <span class="starts">{ format!("{}:{:02}", start / 60, start % 60) }</span>
                    <span>{ phrase_html(&words::lecture_parts::title(&part.translated(&translation))) }</span>
                </button>
            </li>
        }
    };
    let link = browser::address_with(&plan.fragment);
    html! {
        <div class="lecture-outline">
            <div class="button-row">
                <Button test_id="lecture-handout" label={texts::handout::name()}
                    onclick={Callback::from(move |_: MouseEvent| prints.set(true))} />
                <CopyButton test_id="copy-lecture" label={texts::share::copy()} text={Callback::from(move |()| link.clone())} />
                if may_vote {
                    <Button test_id="lecture-class" label={texts::class::open()} onclick={close_and(ClassCommand::Open.into())} />
                }
                <Button test_id="end-lecture" label={texts::plan::end()} onclick={close_and(PlanCommand::End.into())} />
            </div>
            <ol>{ for plan.lecture.parts().iter().enumerate().map(row) }</ol>
        </div>
    }
}
