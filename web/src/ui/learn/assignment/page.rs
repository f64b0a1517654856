//! The layout of an assignment.

use std::rc::Rc;

use glassraft_assignments::Work;
use glassraft_component::component;
use yew::prelude::*;

use crate::model::{Author, OpenAssignment};
use crate::session::{AssignmentCommand, Store, use_store, use_view};
use crate::texts::assignment as texts;
use crate::ui::learn::lessons::paragraphs;
use crate::ui::shared::widgets::{Button, CopyButton, use_lost_focus};
use crate::{browser, words};

use super::hand_in::hand_in;
use super::name::NameForm;
use super::part::PartProps;
use super::question::QuestionPart;
use super::task::TaskPart;

#[derive(PartialEq, Properties)]
pub(crate) struct AssignmentPageProps {
    pub(crate) open: OpenAssignment,
}

#[component]
pub(crate) fn AssignmentPage(props: &AssignmentPageProps) -> Html {
    browser::use_root_attribute("data-document", true);
    let store = use_store();
    let place = use_lost_focus();
    let OpenAssignment { assignment, author } = &props.open;
    let progress = use_view(|view| Rc::clone(&view.progress));
    let shown = match author {
        Author::Unknown => None,
        Author::User(student) => progress
            .work_of(&assignment.title, student)
            .cloned()
            .map(Rc::new),
        Author::Linked(work) => Some(Rc::clone(work)),
    };
    let is_own = !matches!(author, Author::Linked(_));
    let card = |work: &Rc<Work>, index: usize| {
        let part = PartProps {
            assignment: Rc::clone(assignment),
            work: Rc::clone(work),
            index,
            is_own,
        };
        let key = part.variant();
        match part.part().task() {
            Some(_) => html! { <TaskPart {key} ..part /> },
            None => html! { <QuestionPart {key} ..part /> },
        }
    };
    let public = Rc::clone(assignment);
    let class_link = Callback::from(move |()| browser::address_with(&public.to_fragment()));
    html! {
        <main class="assignment" data-testid="assignment">
            <section class="card" ref={place} tabindex="-1" data-testid="panel">
                <header><h2>{ &assignment.title }</h2><span>{ words::course::worth(assignment.points()) }</span></header>
                { paragraphs(&assignment.intro) }
                if let Some(work) = &shown {
                    { byline(&store, work, is_own) }
                    if is_own {
                        <p data-testid="keep-link">{ texts::keep_link() }</p>
                    }
                } else {
                    <NameForm assignment={Rc::clone(assignment)} />
                }
            </section>
            if let Some(work) = &shown {
                <>{ for (0..assignment.parts.len()).map(|index| card(work, index)) }</>
                if is_own { { hand_in(assignment, work) } }
            } else {
                <div class="action">
                    <p>{ if browser::public_address().is_some() { texts::for_teachers() } else { texts::only_local() } }</p>
                    <CopyButton test_id="copy-assignment" label={texts::copy_for_class()} text={class_link} />
                </div>
            }
        </main>
    }
}

fn byline(store: &Store, work: &Rc<Work>, is_own: bool) -> Html {
    let resume = store
        .on_click(AssignmentCommand::Resume(Rc::clone(work)))
        .reform(|event: MouseEvent| {
            browser::keep_storage();
            event
        });
    html! {
        <div class="action">
            if is_own {
                <p data-testid="student">{ texts::made_for(work.student()).text() }</p>
                <Button test_id="change-student" label={texts::change()} onclick={store.on_click(AssignmentCommand::ChangeStudent)} />
            } else {
                <p data-testid="student">{ texts::linked(work.student()).text() }</p>
                <Button test_id="resume-work" label={texts::resume()}
                    onclick={resume} />
            }
        </div>
    }
}
