//! The prompt.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_console::EntryId;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::session::{Session, SessionCommand, Store, use_store, use_view};
use crate::ui::shared::kept_state::{
    exchange, keep_unfinished, unfinished, use_kept, use_kept_state,
};
use crate::ui::shared::widgets::Select;
use crate::{browser, texts, words};

/// The name of the input for tests.
pub(crate) const INPUT: &str = "console-input";

/// The maximum number of lines that the input shows at once.
const MAX_ROWS: usize = 6;

/// The menu of nodes, and the input, where a pasted text keeps its lines. The value of the input is read when the user
/// presses Enter and not stored here, so that typing after pasting a very long line is fast.
#[component]
pub(super) fn Prompt() -> Html {
    let store = use_store();
    let (nodes, reader, system) =
        use_view(|view| (view.nodes(), view.input_reader, view.setup.system));
    let node = use_kept_state("console node", 1_u8);
    // The hints of a task assume its own prompt, which differs between variants.
    let assumed = use_view(|view| {
        view.throttled
            .task
            .as_ref()
            .map(|task| (view.runs, task.prepared.prompt()))
    });
    let followed = use_kept_state("console task", None);
    let choose = node.setter();
    use_effect_with(assumed, move |_| {
        if *followed != assumed
            && let Some((_, prompt)) = assumed
        {
            choose.set(prompt.number());
            followed.set(assumed);
        }
    });
    // A new run may have fewer nodes.
    let chosen = (*node).min(nodes);
    let input = use_input();
    let recalled = use_mut_ref(Recalled::default);
    let on_choose = {
        let set = node.setter();
        Callback::from(move |index: usize| {
            if let Some(number) = (1..=nodes).nth(index) {
                set.set(number);
            }
        })
    };
    let onkeydown = {
        let input = input.clone();
        let store = store.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(input) = input.cast::<HtmlTextAreaElement>() else {
                return;
            };
            let typing = Typing {
                store: &store,
                input: &input,
                node: chosen,
                reader,
            };
            if typing.press(&event, &mut recalled.borrow_mut()) {
                event.prevent_default();
            }
        })
    };
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(element) = event.target_dyn_into::<HtmlTextAreaElement>() {
            fit(&element);
            store.keep_console_line(&element.value());
        }
    });
    let names = (1..=nodes).map(|number| (number.to_string(), format!("n{number}$")));
    let index = usize::from(chosen).checked_sub(1);
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let is_real = use_view(|view| view.report().is_some());
    let placeholder = match reader {
        Some(_) => texts::console::reading_input(),
        None if is_real => texts::real_cluster::first_line(),
        None if has_kubernetes => texts::kubernetes::first_line(),
        None => words::systems::example(system),
    };
    html! {
        <>
            <Select test_id="console-node" label={texts::console::node()} options={names.collect::<Vec<_>>()} selected={index}
                on_select={on_choose} />
            <textarea ref={input} rows="1" wrap="off" data-testid="console-input" aria-label={texts::console::input()}
                placeholder={placeholder} autocomplete="off" autocapitalize="off"
                spellcheck="false" enterkeyhint="send" {onkeydown} {oninput} />
        </>
    }
}

/// The reference for the input. Each run keeps its unfinished line, also across a reload, another language or another screen.
#[hook]
fn use_input() -> NodeRef {
    const LINES: &str = "console lines";
    let input = use_node_ref();
    let kept = use_kept();
    let run = use_view(|view| view.run_key);
    let store = use_store();
    use_effect_with((input.clone(), run), move |(mounted, _)| {
        let Some(new) = mounted.cast::<HtmlTextAreaElement>() else {
            return;
        };
        if let Some((earlier_run, old)) = exchange(&kept, INPUT, (run, new.clone())) {
            keep_unfinished(&kept, LINES, earlier_run, old.value());
        }
        let line = unfinished(&kept, LINES, run).or_else(|| store.kept_console_line());
        new.set_value(&line.unwrap_or_default());
        fit(&new);
    });
    input
}

/// Gives the input as many rows as its text has lines.
fn fit(input: &HtmlTextAreaElement) {
    let lines = input.value().matches('\n').take(MAX_ROWS - 1).count() + 1;
    let lines = u32::try_from(lines).unwrap_or(1);
    if input.rows() != lines {
        input.set_rows(lines);
    }
}

/// The line of the history that the input shows.
#[derive(Default)]
struct Recalled {
    /// The line's place in the history, counted from the end; 0 is the new line.
    back: usize,
    /// What was typed of the new line.
    draft: String,
}

struct Typing<'a> {
    store: &'a Store,
    input: &'a HtmlTextAreaElement,
    node: u8,
    /// The command that reads the line, if any.
    reader: Option<EntryId>,
}

impl Typing<'_> {
    /// Handles a key. Returns `false` to leave it to the browser.
    fn press(&self, event: &KeyboardEvent, recalled: &mut Recalled) -> bool {
        // Among several lines, these keys move the cursor.
        let is_moving = ["ArrowUp", "ArrowDown"].contains(&event.key().as_str());
        if is_moving && self.input.rows() > 1 && recalled.back == 0 {
            return false;
        }
        match event.key().as_str() {
            "Enter" if !event.is_composing() && !event.shift_key() => self.submit(recalled),
            "c" if event.ctrl_key() && browser::is_selection_empty() => return self.stop(),
            "d" if event.ctrl_key() && self.input.value().is_empty() => return self.end(),
            "ArrowUp" => self.recall(recalled, 1),
            "ArrowDown" => self.recall(recalled, -1),
            "Tab" if !event.shift_key() => return self.complete(),
            _ => return false,
        }
        true
    }

    fn submit(&self, recalled: &mut Recalled) {
        let line = self.input.value();
        *recalled = Recalled::default();
        if let Some(reader) = self.reader {
            // The command may expect an empty line.
            self.show("");
            self.store
                .send(SessionCommand::TypeInput(reader, Some(line)));
            return;
        }
        if line.trim().is_empty() {
            return;
        }
        self.show("");
        if let Some(node) = NodeId::new(self.node) {
            self.store.send(SessionCommand::SubmitLine(node, line));
        }
    }

    /// Interrupts the newest running command. Returns `false` if there is none.
    fn stop(&self) -> bool {
        let view = self.store.view();
        let mut running = view.entries.iter().rev();
        let Some(entry) = running.find(|entry| entry.exit.is_none() && entry.job.is_none()) else {
            return false;
        };
        self.store.send(SessionCommand::StopCommand(entry.id));
        true
    }

    /// Ends the input of the command that reads. Returns `false` if there is none.
    fn end(&self) -> bool {
        if let Some(reader) = self.reader {
            self.store.send(SessionCommand::TypeInput(reader, None));
        }
        self.reader.is_some()
    }

    fn recall(&self, recalled: &mut Recalled, steps: isize) {
        let history = self.store.query(Session::history);
        let before = recalled.back;
        recalled.back = before.saturating_add_signed(steps).min(history.len());
        if recalled.back == before {
            return;
        }
        if before == 0 {
            recalled.draft = self.input.value();
        }
        let line = history.get(history.len() - recalled.back);
        self.show(line.unwrap_or(&recalled.draft));
    }

    fn show(&self, text: &str) {
        self.input.set_value(text);
        fit(self.input);
        self.store.keep_console_line(text);
    }

    /// Completes the line. With an empty line the Tab key moves the focus as usual, so that
    /// keyboard users can leave the console.
    fn complete(&self) -> bool {
        let line = self.input.value();
        if line.is_empty() {
            return false;
        }
        if let Some(completed) = self.store.query(|session| session.complete(&line)) {
            self.show(&completed);
        }
        true
    }
}
