//! The line and the form, and below them the answer with its diagram and its steps.

use std::rc::Rc;

use glassraft_base::Wording;
use glassraft_component::component;
use glassraft_lessons::timing::{Names, Outcome, ParsedTiming, Step, Timing, ms};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{Store, TableCommand, use_store};
use crate::texts::{exam, log_table, told};
use crate::ui::shared::widgets::{Button, Dropdown, Hub, Weight, readings};

use super::diagram::diagram;
use super::fields::fields;

/// The question with which the page opens.
pub(crate) const FIRST_TIMING: &str = "timeouts 160 190 240; delay 15";

/// The maximum number of steps that are drawn and listed.
const MAX_STEPS: usize = 60;

/// The field grows with a pasted table up to this many lines, and then scrolls.
const MAX_LINES: usize = 6;

enum Reply {
    Answer(Outcome, Names),
    Choice(Vec<String>),
}

#[derive(PartialEq, Properties)]
pub(crate) struct TimingProps {
    pub(crate) text: Rc<str>,
}

#[component]
pub(crate) fn TimingPage(props: &TimingProps) -> Html {
    let store = use_store();
    let line = use_node_ref();
    let room = use_size(&line).width;
    // While the line cannot be read, the form keeps the last one that could.
    let last = use_mut_ref(|| None::<Timing>);
    let reply = use_memo(Rc::clone(&props.text), |text| match Timing::read(text)? {
        ParsedTiming::Clear(read, names) => {
            Outcome::of(last.borrow_mut().insert(*read)).map(|found| Reply::Answer(found, names))
        }
        ParsedTiming::Ambiguous(all) => Ok(Reply::Choice(all)),
    });
    let timing = last.borrow().clone();
    let oninput = store.on(|event: InputEvent| {
        TableCommand::Time(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let answer = match &*reply {
        Ok(Reply::Answer(found, names)) => {
            // After a crash, the question is who leads next.
            let has_crashed = found.reigns.first().is_some_and(|first| first.has_crashed);
            let sentences = found.sentences();
            let (head, rest) = sentences.split_at(1 + usize::from(has_crashed));
            html! { <><p class="table-headline">{ names.apply(&paragraph(head)) }</p><p>{ names.apply(&paragraph(rest)) }</p></> }
        }
        Ok(Reply::Choice(all)) => readings(all, false, &store.on(TableCommand::Time)),
        Err(reason) => html! { <p class="problem">{ told(reason) }</p> },
    };
    let rows = props.text.split('\n').take(MAX_LINES).count();
    html! {
        <Hub name="timing" headline={exam::timing()}>
            <div class="table-text" ref={line}>
                <textarea class="growing" data-testid="timing-text"
                    rows={rows.to_string()} value={props.text.to_string()}
                    placeholder={FIRST_TIMING} aria-label={exam::timing_note()}
                    aria-invalid={reply.is_err().to_string()} spellcheck="false" autocomplete="off" autocapitalize="off" {oninput} />
                <Dropdown test_id="timing-examples" label={log_table::examples()}>{ examples(&store) }</Dropdown>
            </div>
            { timing.as_ref().map(|read| fields(&store, read)) }
            <div role="status" data-testid="timing-answer">{ answer }</div>
            if let (Ok(Reply::Answer(found, names)), Some(read)) = (&*reply, timing) { { course(&store, &read, found, names, room) } }
        </Hub>
    }
}

fn paragraph(sentences: &[Wording]) -> String {
    sentences.iter().map(told).collect::<Vec<_>>().join(" ")
}

fn examples(store: &Store) -> Html {
    let all = [
        (
            exam::timing_far(),
            "timeouts 150 170 300; delay 10; n1-n2 50; n1-n3 50",
        ),
        (
            exam::timing_split(),
            "timeouts 150 160 300; n1 then 280; n2 then 190; n3 down; delay 20",
        ),
        (
            log_table::example_longest(),
            "logs 111 12 12; timeouts 150 200 250; delay 10",
        ),
        (exam::timing_slow(), "timeouts 150 200 250; delay 140"),
        (
            exam::timing_deaf(),
            "timeouts 150 200 250; delay 10; n1 leads; n2>n1 cut; n3>n1 cut",
        ),
        (
            exam::timing_crash(),
            "n1 leads; n1 crashes at 20; n2 150, n3 160; delay 5; n1-n2 40",
        ),
    ];
    let example = |(number, (name, line)): (usize, (&str, &str))| {
        html! {
            <button type="button" class="choice" data-testid={format!("timing-example-{number}")}
                onclick={store.on_click(TableCommand::Time(line.to_owned()))}>
                <strong>{ name }</strong><code>{ line }</code>
            </button>
        }
    };
    (1..).zip(all).map(example).collect()
}

fn course(store: &Store, timing: &Timing, outcome: &Outcome, names: &Names, room: f64) -> Html {
    let (shown, rest) = outcome.steps.split_at(outcome.steps.len().min(MAX_STEPS));
    let item = |step: &Step| html! { <li><b>{ ms(step.at_us) + " ms " }</b>{ names.apply(&told(&step.wording())) }</li> };
    html! {
        <>
            { diagram(timing, outcome, rest.first().map_or(u64::MAX, |step| step.event), room) }
            <ol data-testid="timing-steps">{ for shown.iter().map(item) }</ol>
            <div class="table-actions">
                <Button weight={Weight::Primary} test_id="play-timing" label={log_table::play()}
                    onclick={store.on_click(TableCommand::StartTimed(timing.clone()))} />
                <p>if !rest.is_empty() { { exam::timing_shortened() }{ " " } }{ paragraph(&timing.assumptions()) }</p>
            </div>
        </>
    }
}
