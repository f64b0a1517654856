//! The console: a prompt for every node, and above it the output of commands.
//!
//! While it has the focus, a long output covers a part of the view.

mod prompt;
mod status;

use std::rc::Rc;

use glassraft_base::stdio::{OutputLine, StdStream};
use glassraft_component::component;
use glassraft_console::{ConsoleEntry, EntryId};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::model::SearchRequest;
use crate::session::{SessionCommand, use_store, use_view};
use crate::ui::shared::widgets::{Button, PtrEq};
use crate::words::{self, clipped};
use crate::{browser, texts};

use prompt::Prompt;
pub(crate) use status::{Status, WhyNothingMoves, has_status_outside_console};

/// The maximum length of an output line.
const MAX_LINE_CHARS: usize = 2_000;

/// The space above the first visible line, in CSS pixels.
const MARGIN_PX: i32 = 8;

/// The number of output lines for which the console has its usual height.
const FEW_LINES: usize = 1;

/// The newest command, as far as it decides how the output is shown.
#[derive(Clone, Copy, Default, PartialEq)]
struct Newest {
    id: Option<EntryId>,
    lines: usize,
    has_ended: bool,
}

impl Newest {
    fn of(entries: &[Rc<ConsoleEntry>]) -> Self {
        entries.last().map_or(Self::default(), |entry| Self {
            id: Some(entry.id),
            lines: entry.output.len(),
            has_ended: entry.exit.is_some(),
        })
    }
}

#[component]
pub(crate) fn Console() -> Html {
    let newest = use_view(|view| Newest::of(&view.entries));
    let is_shown = use_view(|view| view.drawer.is_some() || view.report().is_some());
    let output = use_node_ref();
    {
        let output = output.clone();
        use_effect_with((newest, is_shown), move |(newest, _)| {
            if let Some(element) = output.cast::<HtmlElement>() {
                browser::set_style(&output, "--lines", &newest.lines.to_string());
                show_newest(&element, newest.has_ended);
            }
        });
    }
    // An output that has had room for all its lines is scrolled to the top, and Firefox leaves it there when it shrinks.
    // Another width breaks the lines anew, which moves them, too.
    let shrinking = output.clone();
    let last_size = use_mut_ref(browser::Size::default);
    let size = browser::use_size(&output);
    use_effect_with(size, move |_| {
        let last = last_size.replace(size);
        if (last.height > size.height || (last.width - size.width).abs() >= 1.0)
            && let Some(element) = shrinking.cast::<HtmlElement>()
        {
            show_newest(&element, newest.has_ended);
        }
    });
    // A click focuses the prompt, unless the user selects text.
    let onclick = Callback::from(|_: MouseEvent| {
        if browser::is_selection_empty() {
            browser::focus_named(prompt::INPUT);
        }
    });
    // In a small window the console moves when it gets the focus, and a pressed button would miss its click.
    let onmousedown = Callback::from(|event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| matches!(target.closest("button"), Ok(Some(_)))) {
            event.prevent_default();
        }
    });
    let store = use_store();
    let question = use_view(|view| view.typed_question().map(SearchRequest::words));
    // The button is only hidden, because Yew would otherwise replace the prompt beside it, which has the focus.
    let offer = html! {
        <button type="button" class="console-search" data-testid="console-search" aria-haspopup="dialog" hidden={question.is_none()}
            onclick={store.on_click(SessionCommand::Search(question.clone()))}>{ texts::search::offer() }</button>
    };
    html! {
        <section class={classes!("console", (newest.lines > FEW_LINES).then_some("tall"))}
            aria-label={texts::console::label()}>
            <div class="output" data-testid="console-output" ref={output} {onclick} tabindex="0" role="log">
                <Entries />
            </div>
            <div class="prompt-line" {onmousedown}><Prompt />{ offer }if is_shown { <Status /> }</div>
        </section>
    }
}

/// Scrolls to the first line of the newest command, or to the last one while it still runs. A short
/// output is at the end, below earlier ones.
fn show_newest(output: &HtmlElement, has_ended: bool) {
    let newest = output
        .last_element_child()
        .and_then(|element| element.dyn_into::<HtmlElement>().ok());
    let first_line = newest.map_or(0, |element| element.offset_top() - MARGIN_PX);
    output.set_scroll_top(if has_ended {
        first_line
    } else {
        output.scroll_height()
    });
}

#[component]
fn Entries() -> Html {
    // `glassraft live` runs the commands also while the app is paused.
    let goes_on = use_view(|view| {
        let cluster = view.throttled.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.may_act)
    });
    let (entries, paused, reader, system) = use_view(|view| {
        let entries = PtrEq(Rc::clone(&view.entries));
        (entries, !view.playing, view.input_reader, view.setup.system)
    });
    let examples = words::systems::examples(system)
        .split_inclusive("·  ")
        .map(|example| html! { <span>{ example }</span> });
    html! {
        <>
            <p class="welcome" hidden={!entries.is_empty()}>{ for examples }</p>
            { for entries.iter().map(|entry| html! {
                <OneEntry key={entry.id.0} entry={PtrEq(Rc::clone(entry))} paused={paused && !goes_on && entry.exit.is_none()}
                    reads={reader == Some(entry.id)} />
            }) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct EntryProps {
    entry: PtrEq<ConsoleEntry>,
    paused: bool,
    /// Whether the command waits for a typed line.
    reads: bool,
}

#[component]
fn OneEntry(props: &EntryProps) -> Html {
    let EntryProps {
        entry,
        paused,
        reads,
    } = props;
    let store = use_store();
    let waiting = if *reads {
        texts::console::reading_input()
    } else if *paused {
        texts::console::paused()
    } else {
        texts::console::running()
    };
    let send = |command: SessionCommand| {
        let store = store.clone();
        Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            store.send(command.clone());
            // The click came from the keyboard, and the focused button disappears with the
            // command.
            if event.detail() == 0 {
                browser::focus_named(prompt::INPUT);
            }
        })
    };
    let id = entry.id;
    // Tests distinguish running commands from those that have ended.
    let name = if entry.exit.is_some() {
        "console-entry"
    } else {
        "console-running"
    };
    let exit = entry.exit.map(|code| code.to_string());
    let failed = entry
        .exit
        .filter(|code| *code != 0)
        .map(|code| texts::console::exit_status(code.to_string()).text());
    html! {
        <div class="command" data-testid={name} data-exit={exit} title={failed}>
            <div class="typed"><span class="prompt">{ format!("{}$", entry.node) }</span>{ " " }<span>{ &entry.line }</span></div>
            <>{ for entry.output.iter().map(line) }</>
            if entry.exit.is_none() {
                <div class="waiting">
                    { waiting }
                    if *reads {
                        <Button test_id="console-end" label={texts::console::end_input()}
                            onclick={send(SessionCommand::TypeInput(id, None))} title={texts::console::end_input_hint()} />
                    }
                    <Button test_id="console-stop" label={texts::console::stop()} onclick={send(SessionCommand::StopCommand(id))}
                        title={texts::console::stop_hint()} />
                </div>
            }
        </div>
    }
}

fn line(line: &OutputLine) -> Html {
    let class = match line.stream {
        StdStream::Stdout => "out",
        StdStream::Stderr => "err",
        StdStream::Stdin => "in",
    };
    html! { <div {class}>{ clipped(&line.text, MAX_LINE_CHARS) }</div> }
}
