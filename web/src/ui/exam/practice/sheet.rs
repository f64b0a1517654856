//! The form in which a teacher orders a sheet of questions.

use std::cell::Cell;
use std::ops::RangeInclusive;
use std::rc::Rc;

use glassraft_component::component;
use glassraft_practice::{Kind, MAX_QUESTIONS, MAX_VARIANTS, Sheet, Variant};
use gloo::utils::body;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::texts::{self, phrase, practice, told};
use crate::ui::shared::widgets::{Button, PtrEq, Weight};

use super::paper::sheets;

/// The most questions in all variants together. A browser lays out every page before it prints the first.
const MAX_PRINTED: usize = 2_000;

/// The form as it is typed.
#[derive(Clone, PartialEq)]
struct Form {
    seed: String,
    questions: String,
    variants: String,
    /// The chosen kinds of question, in the order of [`Kind::ALL`].
    kinds: Vec<Kind>,
    has_key: bool,
}

/// Changes the form, given the value of the input that the teacher has used.
type Edit = Box<dyn Fn(&mut Form, String)>;

/// What a valid form asks for.
#[derive(Clone, PartialEq)]
struct Order {
    sheet: Sheet,
    variants: u32,
    has_key: bool,
}

impl Form {
    fn order(&self) -> Result<Order, String> {
        let seed = whole(&self.seed, texts::header::seed(), 0..=u64::MAX)?;
        let questions = whole(&self.questions, practice::questions(), 1..=MAX_QUESTIONS)?;
        let variants = whole(&self.variants, practice::variants(), 1..=MAX_VARIANTS)?;
        if self.kinds.is_empty() {
            return Err(practice::no_kind().to_owned());
        }
        let sheet = Sheet::new(seed, &self.kinds, questions).map_err(|it| told(it.wording()))?;
        Ok(Order {
            sheet,
            variants,
            has_key: self.has_key,
        })
    }

    fn toggle(&mut self, toggled: Kind) {
        let all = Kind::ALL.iter().copied();
        self.kinds = all
            .filter(|kind| self.kinds.contains(kind) != (*kind == toggled))
            .collect();
    }
}

/// The number in the field with this label.
fn whole<T>(typed: &str, field: &str, range: RangeInclusive<T>) -> Result<T, String>
where
    T: std::str::FromStr + PartialOrd + ToString,
{
    let number = typed.trim().parse().ok().filter(|it| range.contains(it));
    let least = range.start().to_string();
    let most = range.end().to_string();
    number.ok_or_else(|| phrase!(practice::NotInRange, field, least, most).text())
}

impl Order {
    fn is_printable(&self) -> bool {
        usize::try_from(self.variants).is_ok_and(|it| it * self.sheet.questions() <= MAX_PRINTED)
    }

    /// The line that prints the same sheet as text.
    fn command(&self) -> String {
        let Self {
            sheet, variants, ..
        } = self;
        let seed = sheet.seed();
        let questions = sheet.questions();
        let mut line = format!(
            "glassraft practice --seed {seed} --questions {questions} --variants {variants}"
        );
        if sheet.kinds() != Kind::USUAL {
            let keys: Vec<_> = sheet.kinds().iter().map(|kind| kind.key()).collect();
            line = line + " --kinds " + &keys.join(",");
        }
        line + if self.has_key { "" } else { " --key without" }
    }
}

#[component]
pub(crate) fn SheetMaker() -> Html {
    let form = use_state_eq(|| Form {
        seed: browser::random_seed().to_string(),
        questions: "6".to_owned(),
        variants: "1".to_owned(),
        kinds: Kind::USUAL.to_vec(),
        has_key: true,
    });
    // The order that is being printed, and how often the button has been pressed.
    let printed = use_state_eq(|| None::<(Order, u32)>);
    let change = |apply: Edit| {
        let form = form.clone();
        let printed = printed.setter();
        Callback::from(move |event: InputEvent| {
            let mut changed = (*form).clone();
            apply(
                &mut changed,
                event.target_unchecked_into::<HtmlInputElement>().value(),
            );
            form.set(changed);
            printed.set(None);
        })
    };
    let number = |test_id: &'static str,
                  label: &'static str,
                  value: &str,
                  set: fn(&mut Form, String)| {
        html! {
            <label class="field">
                <span>{ label }</span>
                <input type="text" inputmode="numeric" autocomplete="off" data-testid={test_id} value={value.to_owned()}
                    oninput={change(Box::new(set))} />
            </label>
        }
    };
    let kind = |kind: Kind| {
        html! {
            <label class="ticked">
                <input type="checkbox" data-testid={format!("sheet-{}", kind.key())} checked={form.kinds.contains(&kind)}
                    oninput={change(Box::new(move |it, _| it.toggle(kind)))} />{ told(&kind.name()) }
            </label>
        }
    };
    let order = form.order();
    let problem = match &order {
        Err(problem) => problem.clone(),
        Ok(valid) if !valid.is_printable() => practice::too_many(MAX_PRINTED).text(),
        Ok(_) => String::new(),
    };
    let pressed = printed.as_ref().map_or(0, |(_, times)| times + 1);
    let set_printed = printed.setter();
    let wanted = order.clone().ok();
    let onclick = Callback::from(move |_: MouseEvent| {
        set_printed.set(wanted.clone().map(|it| (it, pressed)));
    });
    html! {
        <div class="sheet-maker">
            { number("sheet-questions", practice::questions(), &form.questions, |it, typed| it.questions = typed) }
            { number("sheet-variants", practice::variants(), &form.variants, |it, typed| it.variants = typed) }
            { number("sheet-seed", texts::header::seed(), &form.seed, |it, typed| it.seed = typed) }
            <fieldset><legend>{ practice::kinds() }</legend><>{ for Kind::ALL.iter().copied().map(kind) }</></fieldset>
            <label class="ticked">
                <input type="checkbox" data-testid="sheet-key" checked={form.has_key}
                    oninput={change(Box::new(|it, _| it.has_key = !it.has_key))} />{ practice::with_key() }
            </label>
            <p class="problem" role="alert" data-testid="sheet-problem">{ &problem }</p>
            <Button test_id="print-sheet" label={texts::handout::print()} weight={Weight::Primary} is_disabled={!problem.is_empty()}
                {onclick} />
            if let Ok(valid) = &order {
                <p class="note">{ practice::same_sheet() }{ " " }<code data-testid="sheet-command">{ valid.command() }</code></p>
            }
            if let Some((order, times)) = (*printed).clone() { <Printer {order} {times} /> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct PrinterProps {
    order: Order,
    /// A counter whose every change opens the browser's print dialog again.
    times: u32,
}

/// Generates one variant at a time, so that the app keeps responding, and then prints them all.
#[component]
fn Printer(props: &PrinterProps) -> Html {
    let PrinterProps { order, times } = props;
    let current = use_state_eq(|| 1);
    let finished = use_state_eq(|| None::<PtrEq<Vec<Variant>>>);
    let set_current = current.setter();
    let set_finished = finished.setter();
    use_effect_with(order.clone(), move |wanted| {
        let wanted = wanted.clone();
        let is_dropped = Rc::new(Cell::new(false));
        let stops = Rc::clone(&is_dropped);
        spawn_local(async move {
            let mut variants = Vec::new();
            for number in 1..=wanted.variants {
                set_current.set(number);
                browser::next_task().await;
                if stops.get() {
                    return;
                }
                variants.push(wanted.sheet.variant(number));
            }
            set_finished.set(Some(PtrEq(Rc::new(variants))));
        });
        move || is_dropped.set(true)
    });
    use_effect_with((finished.is_some(), *times), |(is_ready, _)| {
        if *is_ready {
            browser::print();
        }
    });
    // The sheets go into the page's body, because a browser would print a dialog as it appears on the screen, on a single page.
    if let Some(variants) = &*finished {
        return create_portal(sheets(&variants.0, order.has_key), body().into());
    }
    let number = *current;
    let variants = order.variants;
    html! { <p role="status">{ phrase!(practice::Generating, number, variants).text() }</p> }
}
