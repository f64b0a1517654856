//! The help dialog: keys and legend.

use glassraft_component::component;
use yew::prelude::*;

use crate::model::ManualPage;
use crate::texts::{self, keys};
use crate::ui::cluster::legend::Legend;
use crate::ui::shared::search::search_key;
use crate::ui::shared::widgets::{Dialog, DialogSize, phrase_html};

use super::language::LanguageField;

#[derive(PartialEq, Properties)]
pub(crate) struct HelpProps {
    pub(crate) open: bool,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn Help(props: &HelpProps) -> Html {
    html! {
        <Dialog open={props.open} on_close={props.on_close.clone()} title={texts::help::title()} test_id="help-dialog"
            size={DialogSize::Wide}
            manual={ManualPage::Keys}>
            if props.open {
                <div class="columns">
                    <Legend />
                    <div>
                        { keys() }
                        <div class="languages">
                            <LanguageField test_id="help-language" focused="help-language" />
                            <p class="note" data-testid="translations">{ phrase_html(&texts::help::translations()) }</p>
                        </div>
                    </div>
                </div>
                <p class="note">{ texts::help::about() }</p>
            }
        </Dialog>
    }
}

fn keys() -> Html {
    let all: [(&[&'static str], &'static str); 32] = [
        (&[keys::space()], texts::help::play_or_press()),
        (&["→", keys::page_down()], texts::help::step_forward()),
        (&["←", keys::page_up()], texts::help::step_back()),
        (&["⇧", "←", "→"], texts::help::small_steps()),
        (&[">"], texts::outcomes::skip()),
        (&["Y"], texts::why::help()),
        (&[keys::home(), keys::end()], texts::help::go_to_ends()),
        (
            &[texts::undo::undo_key(), texts::undo::redo_key()],
            texts::undo::help(),
        ),
        (&["."], texts::help::darken()),
        (&[","], texts::views::next()),
        (&["A", "…", "D"], texts::help::answer()),
        (&["W", "C"], texts::help::write_or_cut()),
        (&["E"], texts::quick_actions::step_through()),
        (&["L", "R", "B"], texts::help::crash_or_restart_presenting()),
        (&["T", "I"], texts::help::type_or_ask()),
        (&["M", "↑", "↓"], texts::catalog::help()),
        (&["P"], texts::help::pause_leader()),
        (&["K"], texts::knowledge::key()),
        (&["N", "Z"], texts::help::start_anew()),
        (&["S"], texts::help::speaker()),
        (&["F", "X"], texts::help::stop_presenting()),
        (&["O", "0"], texts::plan::keys()),
        (&["+", "−"], texts::help::change_speed()),
        (&["1", "…", "9"], texts::help::crash_or_restart()),
        (&[keys::shift_enter(), "↓"], texts::help::open_menu()),
        (&["a", "…", "z"], texts::help::type_command()),
        (&["/", "`"], texts::help::focus_console()),
        (&[keys::tab(), "↑"], texts::help::complete()),
        (
            &[keys::control_c(), keys::control_d()],
            texts::help::stop_command(),
        ),
        (&[keys::escape()], texts::help::close()),
        (&[search_key()], texts::search::title()),
        (&["?"], texts::help::show_help()),
    ];
    let row = |(keys, what): (&[&'static str], &'static str)| {
        let keys = keys.iter().map(|&key| html! { <kbd {key}>{ key }</kbd> });
        html! { <div key={what}><dt>{ for keys }</dt><dd>{ what }</dd></div> }
    };
    html! {
        <section>
            <h3>{ texts::help::keys() }</h3>
            <dl class="keys-list">{ for all.into_iter().map(row) }</dl>
        </section>
    }
}
