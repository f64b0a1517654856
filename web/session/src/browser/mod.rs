//! The browser's functions, each behind one small function.
//!
//! A browser may refuse many of them, for example in a sandboxed frame. Each function then
//! has a sensible result, so that callers need not handle errors.

mod animation;
mod canvas;
mod detached_rendering;
mod documents;
mod dom;
mod encoder;
mod environment;
mod failure;
mod file;
mod focus;
mod folders;
mod language;
mod layout;
mod live;
mod mirror;
mod modal;
mod page_translation;
mod picture;
mod rendering;
mod repeated_input;
mod search;
mod second_window;
mod size;
mod start_button;
mod trace;
mod undo_key;

pub use animation::{Animation, Keyframe};
pub use canvas::{Canvas, svg_address};
pub use detached_rendering::{draw_at_once, xml};
pub use documents::{OpenError, open_documents, open_with_bytes};
pub use dom::{
    blur, bring_into_view, clicked_key, focus_in_place, focus_named, focus_named_in_place,
    focus_named_once_drawn, is_in_sight, is_selection_empty, move_focus, press, release_focus,
    scroll_to_named_once_drawn, scroll_to_top, set_style, show_what_opens, use_root_attribute,
    value_of_named,
};
pub use encoder::{Encoder, can_write};
pub use environment::{
    address_with, copy, epoch_ms, error_text, format_date, fragment, go_back, has_manual, is_file,
    is_hidden, is_touch_screen, keep_storage, leave_for, next_task, now_ms, open_tab,
    prefers_reduced_motion, print, public_address, random, random_seed, reload, sleep, store,
    store_in_tab, stored, stored_in_tab, take_usual_address, today, with_own_language,
};
pub use failure::show_failures;
pub use file::{
    ReadFile, download, dropped_file, read_chosen_bytes, read_chosen_text, read_whole, take_chosen,
};
pub use focus::{follow_focus, take_lost_focus};
pub use folders::{ChosenFile, dropped_files, take_chosen_files};
pub use language::{choose_language, languages, set_language};
pub use layout::{is_desk, use_desk, use_phone};
pub use live::{
    Connection, from_json, get_live, is_saved_run, is_served_live, live_program, live_token,
    needs_token, post_live,
};
pub use mirror::Mirror;
pub use modal::{is_closed_by_user, use_modal};
pub use page_translation::survive_page_translation;
pub use picture::{download_png, svg_file};
pub use rendering::hand_to_yew;
pub use repeated_input::ignore_repeated_input;
pub use search::{has_command_key, index_file, is_search_key};
pub use second_window::{SecondWindow, has_one_screen};
pub use size::{Size, shrink_further, shrink_to_fit, use_size};
pub use start_button::is_start_button;
pub use trace::{TraceError, TraceViewer, holds_trace};
pub use undo_key::undo_key;

pub(crate) use dom::set_root_attribute;
pub(crate) use environment::{
    first_budget, history_state, is_out_of_sight, ms_until, prefers_dark, repeat_in_history,
    set_fragment, whole_fragment,
};
pub(crate) use failure::has_failed;
pub(crate) use language::{language_file, wanted_language};
pub(crate) use live::{connect, get_live_file, is_served_for_class, text_of};
