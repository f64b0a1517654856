//! The sliders of an experiment, and the lines that a failover keeps.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_experiments::{Experiment, Kind, Knob, MAX_LINES, Preset, Start};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::session::{ExperimentCommand, use_store};
use crate::texts::{experiment, phrase};
use crate::ui::shared::widgets::{Button, Select, Weight, callback};
use crate::words::experiment::{knob_name, knob_value, line_name};

use super::table::swatch;

#[derive(PartialEq, Properties)]
pub(super) struct SettingsProps {
    pub(super) shown: Rc<Experiment>,
}

#[component]
pub(super) fn Settings(props: &SettingsProps) -> Html {
    let shown = &props.shown;
    let store = use_store();
    let kind = shown.kind();
    let count = shown.lines().len();
    // The sliders move the newest line, unless the user has chosen another.
    let chosen = use_state_eq(|| None::<usize>);
    let line = chosen.filter(|index| *index < count).unwrap_or(count - 1);
    let show = store.on(|changed: Experiment| ExperimentCommand::Show(changed.into()));
    let with_lines = |changed: Experiment| {
        callback(
            &(show.clone(), chosen.setter()),
            move |(send, choice), _: MouseEvent| {
                choice.set(None);
                send.emit(changed.clone());
            },
        )
    };
    let offer = |test_id: &'static str, label: &'static str, onclick: Callback<MouseEvent>| {
        html! { <Button {test_id} {label} weight={Weight::Link} {onclick} /> }
    };
    let preset = |half: Preset, label| offer(half.name(), label, with_lines(half.experiment()));
    let option = |index: usize| {
        let label = phrase!(
            experiment::Labelled,
            name = index + 1,
            value = line_name(shown, index)
        );
        (index.to_string(), label.text())
    };
    let kept = (show.clone(), Rc::clone(shown));
    let is_paper = shown.lines()[line].start == Start::Paper;
    let other_start = if is_paper {
        Start::Together
    } else {
        Start::Paper
    };
    let onchange = callback(&kept, move |(send, old), _| {
        send.emit(old.with_start(line, other_start));
    });
    let reseed = callback(&kept, |(send, old), _| {
        send.emit(old.with_seed(browser::random_seed()));
    });
    html! {
        <>
            <div class="line-choice">
                <h2 class={classes!((count > 1).then_some("unseen"))}>{ experiment::settings() }</h2>
                if count > 1 {
                    { swatch(line) }
                    <Select key={count} test_id="chosen-line" label={experiment::chosen_line()}
                        options={(0..count).map(option).collect::<Vec<_>>()}
                        selected={Some(line)} on_select={callback(&chosen, |choice, index| choice.set(Some(index)))} />
                    <Button test_id="remove-line" label={experiment::remove_line()} onclick={with_lines(shown.without_line(line))} />
                }
            </div>
            { for kind.knobs().iter().map(|knob| html! {
                <Slider key={knob.name()} shown={Rc::clone(shown)} {line} knob={*knob} show={show.clone()} />
            }) }
            if kind == Kind::Failover {
                <label class="ticked" title={experiment::paper_start_hint()}>
                    <input type="checkbox" data-testid="paper-start" checked={is_paper} {onchange} />{ experiment::paper_start() }
                </label>
                <button type="button" data-testid="keep-line" disabled={count == MAX_LINES}
                    onclick={with_lines(shown.with_line_added(line))}>
                    if count == MAX_LINES { { experiment::most_lines(MAX_LINES).text() } } else { { experiment::keep_line() } }
                </button>
            }
            <div class="experiment-offers">
                if kind == Kind::Failover {
                    { preset(Preset::Figure16Top, experiment::figure_top()) }
                    { preset(Preset::Figure16Bottom, experiment::figure_bottom()) }
                }
                { offer("other-sample", experiment::other_sample(), reseed) }
                { offer("reset-experiment", experiment::reset(), with_lines(Experiment::new(kind))) }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct SliderProps {
    shown: Rc<Experiment>,
    line: usize,
    knob: Knob,
    show: Callback<Experiment>,
}

#[component]
fn Slider(props: &SliderProps) -> Html {
    let shown = Rc::clone(&props.shown);
    let line = props.line;
    let knob = props.knob;
    let kind = shown.kind();
    let settings = shown.lines()[line];
    let stops = knob.stops(&settings);
    let value = knob_value(kind, knob, &settings);
    let position = stops.partition_point(|stop| *stop < knob.value(&settings));
    let last = stops.len().saturating_sub(1);
    let input = use_node_ref();
    // Yew would set the value before a new maximum, and the browser would cut it off at the old one.
    use_effect_with((input.clone(), position, last), |(drawn, at, _)| {
        if let Some(element) = drawn.cast::<HtmlInputElement>() {
            element.set_value(&at.to_string());
        }
    });
    let oninput = props.show.filter_reform(move |event: InputEvent| {
        let moved: usize = event
            .target_unchecked_into::<HtmlInputElement>()
            .value()
            .parse()
            .ok()?;
        Some(shown.with_knob(line, knob, *stops.get(moved)?))
    });
    html! {
        <label class="knob">
            { knob_name(kind, knob) }<b aria-hidden="true">{ &value }</b>
            <input type="range" ref={input} data-testid={format!("knob-{}", knob.name())} min="0" max={last.to_string()}
                disabled={last == 0}
                aria-valuetext={value.clone()} oninput={move |event| { oninput.emit(event); }} />
        </label>
    }
}
