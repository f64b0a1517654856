//! The view for a projector: the sentence, the stage, a thin timeline, and the keys; or what a class votes on.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::window;
use yew::prelude::*;

use crate::model::{PageDialog, PageView};
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts;
use crate::ui::class::{Vote, is_voting};
use crate::ui::playback::ThinTimeline;
use crate::ui::scenes::SceneQuestion;
use crate::ui::stage::{Stage, StageKind};
use crate::ui::widgets::use_lost_focus;

/// How long the keys stay after the pointer has moved while the run plays, in ms.
const KEYS_SHOWN_MS: u32 = 3_000;

#[derive(PartialEq, Properties)]
pub(crate) struct PresentingProps {
    pub(crate) on_dialog: Callback<PageDialog>,
}

#[component]
pub(crate) fn Presenting(props: &PresentingProps) -> Html {
    let store = use_store();
    let (scene, is_blank) = use_view(|view| (view.throttled.scene.clone(), view.blank));
    let leave = store.on_click(SessionCommand::ShowPage(PageView::Full));
    let class = use_view(|view| view.class.clone()).filter(|class| class.address.is_some());
    let vote = scene
        .clone()
        .zip(class)
        .filter(|(scene, class)| is_voting(scene, class))
        .map(|(scene, class)| html! { <Vote {scene} {class} /> });
    let main = use_lost_focus();
    let is_voting_now = vote.is_some();
    let content = vote.unwrap_or_else(|| {
        html! {
            <>
                <Stage kind={StageKind::Projected} />
                if let Some(scene) = scene { <SceneQuestion {scene} /> }
                <ThinTimeline />
                <Keys on_dialog={props.on_dialog.clone()} />
            </>
        }
    });
    html! {
        <main class={classes!("presenting", is_voting_now.then_some("voting"))} ref={main}>
            <h1 class="unseen">{ texts::header::name() }</h1>
            { content }
            <button type="button" class="leave" data-testid="stop-presenting" title={texts::header::stop_presenting()}
                aria-label={texts::header::stop_presenting()} onclick={leave}>{ "✕" }</button>
            if is_blank { <div class="blank" data-testid="blank" onclick={store.on_click(SessionCommand::ToggleBlank)} /> }
        </main>
    }
}

/// What the keys do: at every pause, and for a while after the pointer has moved or an unknown key.
#[component]
fn Keys(props: &PresentingProps) -> Html {
    let store = use_store();
    let (playing, has_scene, nodes) = use_view(|view| {
        let has_scene = view.throttled.scene.is_some();
        (view.playing, has_scene, view.frame.nodes.len())
    });
    let is_asked = use_state_eq(|| false);
    let timer = use_mut_ref(|| None::<Timeout>);
    {
        let set = is_asked.setter();
        use_effect_with((), move |()| {
            let ask = move || {
                set.set(true);
                let set = set.clone();
                *timer.borrow_mut() = Some(Timeout::new(KEYS_SHOWN_MS, move || set.set(false)));
            };
            let on_key = ask.clone();
            let listeners = [
                EventListener::new(&window(), "pointermove", move |_| ask()),
                // The page takes the keys that it knows.
                EventListener::new(&window(), "keydown", move |event| {
                    if !event.default_prevented() {
                        on_key();
                    }
                }),
            ];
            move || drop(listeners)
        });
    }
    if playing && !*is_asked {
        return html! { <div class="key-line" /> };
    }
    let key = |names: &[&str], what: &'static str| {
        let names = names.iter().map(|name| match *name {
            "–" => html! { { "–" } },
            name => html! { <kbd>{ name }</kbd> },
        });
        html! { <span>{ for names }{ what }</span> }
    };
    let last = nodes.min(9).to_string();
    let toggle = if has_scene {
        SessionCommand::NextPause
    } else {
        SessionCommand::TogglePlay
    };
    let help = props.on_dialog.reform(|_: MouseEvent| PageDialog::Help);
    html! {
        <div class="key-line" data-testid="keys">
            <button type="button" class="primary" onclick={store.on_click(toggle)}><kbd>{ texts::quick_actions::space_key() }</kbd>{ texts::quick_actions::resume() }</button>
            { key(&["←", "→"], if has_scene { texts::quick_actions::step_keys() } else { texts::quick_actions::step() }) }
            { key(&["W"], texts::quick_actions::write_key()) }
            if nodes > 1 { { key(&["1", "–", &last], texts::quick_actions::crash_keys()) } }
            if nodes > 1 { { key(&["C"], texts::quick_actions::cut_key()) } }
            <button type="button" class="plain" onclick={help}><kbd>{ "?" }</kbd>{ texts::quick_actions::more() }</button>
        </div>
    }
}
