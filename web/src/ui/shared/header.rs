//! The header: the four destinations, what is open, and the menus.

use glassraft_component::component;
use glassraft_run::systems;
use glassraft_share::Start;
use glassraft_world::{MAX_NODES, SystemKind};
use icondata_lu::{LuMenu, LuPresentation, LuShare};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::model::{
    Destination, ManualPage, Notice, PageDialog, PageView, Screen, Shareable, Theme,
};
use crate::session::{
    ClassCommand, FollowedCluster, LearnCommand, LessonView, SessionCommand, Store, View,
    use_class, use_lecture, use_store, use_view,
};
use crate::texts::{self, Piece, Voice, phrase};
use crate::ui::cluster::actions::on_click;
use crate::ui::shared::search::{SearchButton, add_node};
use crate::ui::shared::widgets::{Button, Dropdown, Select, Weight, manual_link, phrase_html};
use crate::{browser, words};

use super::destinations::{Destinations, DestinationsInMenu, ToLearn};
use super::language::LanguageField;

#[derive(PartialEq, Properties)]
pub(crate) struct HeaderProps {
    pub(crate) on_dialog: Callback<PageDialog>,
}

#[component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let store = use_store();
    let (system, nodes) = use_view(|view| (view.start.system, view.cluster_size()));
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let screen = use_view(|view| view.screen.clone());
    let subject = use_view(Subject::of);
    let (cluster, is_real) =
        use_view(|view| (view.throttled.cluster.clone(), view.report().is_some()));
    let has_left_cluster = cluster.is_none() && browser::is_served_live();
    let back = if browser::is_saved_run() {
        texts::header::back_to_saved_run()
    } else {
        texts::header::back_to_live_cluster()
    };
    let has_lesson = use_view(|view| view.throttled.lesson.is_some()) && screen.shows_run();
    let has_lecture = use_lecture(|lecture, _| lecture.plan().is_some());
    let may_vote = use_class(|class, view| class.report().is_some() && view.question().is_none());
    let (voice, theme) = use_view(|view| (view.voice, view.theme));
    let opens = |dialog: PageDialog| props.on_dialog.reform(move |_: MouseEvent| dialog);

    let has_systems = matches!(screen, Screen::SideBySide(_));
    let buttons = html! {
        <>
            if !is_real && screen.shareable() != Shareable::Nothing {
                <Button test_id="share" title={texts::header::share_hint()} label={texts::header::share()}
                    icon={LuShare} weight={Weight::Quiet} onclick={opens(PageDialog::Share)} />
            }
            if !is_real && screen.can_be_presented() {
                <Button test_id="present" title={texts::header::present_hint()} label={texts::header::present()}
                    icon={LuPresentation} weight={Weight::Quiet}
                    onclick={store.on_click(SessionCommand::ShowPage(PageView::Presenting))} />
            }
            if may_vote && screen.has_votes() {
                <Button test_id="open-class" title={texts::class::open_hint()} label={texts::class::open()}
                    onclick={store.on_click(ClassCommand::Open)} />
            }
        </>
    };
    let leave = subject.clone().map(|open| {
        html! {
            <Button test_id={open.test_id} label={open.label} onclick={store.on_click(open.leave)}>
                <kbd>{ texts::keys::escape() }</kbd>
            </Button>
        }
    });
    let is_in_lesson = has_lesson && screen == Screen::Lesson;
    let is_plain = use_view(|view| {
        view.throttled
            .lesson
            .as_ref()
            .is_some_and(LessonView::is_plain)
    }) && is_in_lesson;
    let manual = use_view(manual_page);
    // On a phone, a run needs the room of the bar with the destinations, so they move into the header and its menu.
    let lacks_bar = browser::use_phone() && (screen.shows_run() || has_systems) && !is_real;
    let offers_learn = lacks_bar && subject.is_none() && cluster.is_none() && !has_lecture;
    // Where the header has no room for its usual buttons, they move into the menu.
    let is_folded =
        is_in_lesson || offers_learn || lacks_bar && matches!(screen, Screen::Example(_));
    html! {
        <header class={classes!("head", (subject.is_some() || cluster.is_some()).then_some("with-subtitle"))}>
            <h1><span class="logo" /><span class="name">{ texts::header::name() }</span></h1>
            if !is_real && !lacks_bar { <Destinations /> }
            <p class="subtitle">
                if let Some(subject) = &subject {
                    <strong>{ &subject.title }</strong>
                    if let Some(place) = &subject.place { <span class="step">{ " · " }{ place }</span> }
                } else if let Some(cluster) = &cluster {
                    <span data-testid="cluster" data-confirmed={cluster.confirmed.to_string()}>
                        { subtitle(cluster, nodes, has_kubernetes) }
                    </span>
                }
            </p>
            if !screen.shows_run() { { manual_link(manual) } }
            if offers_learn { <ToLearn /> }
            if !is_plain { <SearchButton /> }
            if has_lecture {
                <Button test_id="back-to-lecture" presses="0" title={texts::plan::back()} label={texts::plan::lecture()}>
                    <kbd>{ "0" }</kbd>
                </Button>
            }
            if has_left_cluster {
                <Button test_id="to-live-cluster" label={back} onclick={Callback::from(|_: MouseEvent| browser::reload())} />
            }
            if matches!(screen, Screen::OwnRun | Screen::Example(_)) && cluster.is_none() {
                <Dropdown test_id="run-menu" label={phrase!(texts::header::Run, system = system.name(), nodes).text()}
                    weight={Weight::Quiet}>
                    <RunMenu />
                </Dropdown>
            }
            if !is_folded { { buttons.clone() }{ leave.clone() } }
            <Dropdown test_id="app-menu" label={texts::header::menu()} icon={LuMenu} weight={Weight::Quiet}>
                if lacks_bar { <DestinationsInMenu omits_learn={offers_learn} /> }
                if is_folded { { buttons }{ leave } }
                if is_plain { <SearchButton /> }
                if has_lesson {
                    <Button test_id="lesson-tools" label={texts::panel::drawer()}
                        onclick={store.on_click(SessionCommand::ToggleDrawer)} />
                }
                <LanguageField test_id="language" focused="app-menu" />
                { themes(&store, theme) }
                if system == SystemKind::Etcd { { voices(&store, voice) } }
                if cluster.is_none() {
                    <Button test_id="sessions" title={texts::sessions::open_dialog_hint()} label={texts::sessions::open_dialog()}
                        onclick={opens(PageDialog::Sessions)} />
                }
                if !is_real { <Button test_id="help" label={texts::header::help()} onclick={opens(PageDialog::Help)} /> }
                { manual_link(manual) }
            </Dropdown>
        </header>
    }
}

/// The page of the manual about what is on the screen.
fn manual_page(view: &View) -> ManualPage {
    let run = &view.throttled;
    let system = view.setup.system;
    match ManualPage::of_screen(&view.screen) {
        Some(page) => page,
        None if view.report().is_some() => ManualPage::RealClusters,
        None if view.work_of_task().is_some() => ManualPage::Homework,
        None if view.screen.destination() == Destination::Learn => ManualPage::Learning,
        None if run.frame.has_kubernetes() => ManualPage::Kubernetes,
        None if run.cluster.is_some() && system == SystemKind::Etcd => ManualPage::Live,
        None => ManualPage::of_system(system),
    }
}

/// The quiz, lesson, task, table or practice that is open.
#[derive(Clone, PartialEq)]
struct Subject {
    title: String,
    /// How far the user has come in the subject.
    place: Option<String>,
    /// The test id of the button that ends the subject.
    test_id: &'static str,
    label: &'static str,
    leave: SessionCommand,
}

impl Subject {
    fn of(view: &View) -> Option<Self> {
        let (title, test_id) = match &view.screen {
            Screen::Example(_) => (texts::header::example().to_owned(), "leave-example"),
            screen if screen.shows_run() => {
                return Self::of_task(view).or_else(|| Self::of_lesson(view));
            }
            Screen::Table => (texts::log_table::title().to_owned(), "leave-table"),
            Screen::Change(_) | Screen::Changes => {
                (texts::rule_changes::title().to_owned(), "leave-table")
            }
            Screen::Timing(_) => (texts::exam::timing().to_owned(), "leave-timing"),
            Screen::Experiment(_) => (texts::experiment::title().to_owned(), "leave-experiment"),
            Screen::Trace => (texts::trace::title().to_owned(), "leave-trace"),
            Screen::Explore(_) => (texts::explore::title().to_owned(), "leave-explore"),
            Screen::Practice(_) => (texts::practice::title().to_owned(), "leave-practice"),
            Screen::Assignment(open) => (open.assignment.title.clone(), "leave-assignment"),
            Screen::SideBySide(source) => (words::course::lesson_title(source), "close-systems"),
            _ => return None,
        };
        Some(Self {
            title,
            place: None,
            test_id,
            label: texts::common::close(),
            leave: SessionCommand::Close,
        })
    }

    fn of_task(view: &View) -> Option<Self> {
        let task = view.throttled.task.as_ref()?;
        let (title, label) = match view.work_of_task() {
            Some(work) => (work.title().to_owned(), texts::assignment::back()),
            None => (task.prepared.title.to_string(), texts::tasks::leave()),
        };
        Some(Self {
            title,
            place: None,
            test_id: "leave-task",
            label,
            leave: LearnCommand::LeaveTask.into(),
        })
    }

    fn of_lesson(view: &View) -> Option<Self> {
        let lesson = view.throttled.lesson.as_ref()?;
        let step = lesson.pauses[lesson.current].step + 1;
        let asked = view
            .quiz
            .as_ref()
            .and_then(|quiz| Some((quiz.present? + 1, quiz.questions.len())));
        let place = match asked {
            Some((number, questions)) => phrase!(texts::quiz::Number, number, questions),
            None => phrase!(texts::header::Step, step, steps = lesson.played.steps.len()),
        };
        let label = match view.screen {
            Screen::ExploreLesson(_) => texts::explore::back(),
            Screen::ChangeLesson(_) => texts::rule_changes::back(),
            Screen::TableExample | Screen::TableVote => texts::log_table::back(),
            Screen::Practice(_) => texts::practice::back(),
            _ if asked.is_some() => texts::quiz::leave(),
            _ => texts::lesson_texts::leave(),
        };
        Some(Self {
            title: lesson.played.title.to_string(),
            place: Some(place.text()),
            test_id: "leave-lesson",
            label,
            leave: SessionCommand::LeaveLesson,
        })
    }
}

/// What the app follows.
fn subtitle(cluster: &FollowedCluster, nodes: u8, has_kubernetes: bool) -> Html {
    let text = match cluster {
        FollowedCluster {
            report: Some(_), ..
        } => texts::header::real_cluster(),
        FollowedCluster {
            is_behind: true, ..
        } => texts::header::catching_up(),
        _ if browser::is_saved_run() => texts::header::saved_run(),
        FollowedCluster { may_act: false, .. } => texts::header::watched_cluster(),
        _ if has_kubernetes => texts::header::kubernetes_cluster(),
        _ => match browser::live_program() {
            Some(program) => {
                return phrase_html(&phrase!(
                    texts::header::Program,
                    program = Piece::Code(program),
                    nodes
                ));
            }
            None => texts::header::live_cluster(),
        },
    };
    text.into()
}

/// The one place for starting over: with another system, size or seed, or with the same.
#[component]
fn RunMenu() -> Html {
    let store = use_store();
    let (start, has_former) = use_view(|view| (next_start(view), view.has_former));
    let cannot_grow = use_view(|view| add_node(view).err());
    html! {
        <>
            if !browser::is_served_live() { <div class="systems">{ system_choices(&store, start.system) }</div> }
            // Without its programs, a run cannot be restarted.
            if start.system != SystemKind::Maelstrom {
                { nodes(&store, start) }
                <Button test_id="add-node" label={texts::header::add_node()} is_disabled={cannot_grow.is_some()}
                    title={cannot_grow.map(words::search::unavailable)} onclick={on_click(&store, |view| add_node(view).ok())} />
                { seed(&store, start.seed) }
            }
            <Button test_id="run-before" label={texts::header::run_before()} title={texts::header::run_before_hint()}
                is_disabled={!has_former} onclick={store.on_click(SessionCommand::SwapRuns)} />
        </>
    }
}

/// The systems. A choice starts its first run.
fn system_choices(store: &Store, chosen: SystemKind) -> Html {
    let choice = |system: SystemKind| {
        let onclick = store.on_click(SessionCommand::StartRun(Start::of_system(system)));
        html! {
            <button type="button" class="choice" data-testid={format!("system-{}", system.id())}
                aria-pressed={(system == chosen).to_string()}
                {onclick}><strong>{ words::systems::name(system) }</strong><span>{ words::systems::about(system) }</span></button>
        }
    };
    systems::all().map(choice).collect()
}

/// The start of a run like this one. Nodes can have joined or left it.
fn next_start(view: &View) -> Start {
    Start {
        nodes: view.cluster_size(),
        ..view.start
    }
}

/// A labelled list, in which each option has a value, a text and a command.
fn field(
    store: &Store,
    test_id: &'static str,
    label: &'static str,
    chosen: &str,
    all: impl IntoIterator<Item = (impl Into<String>, impl Into<String>, SessionCommand)>,
) -> Html {
    let (options, commands): (Vec<(String, String)>, Vec<_>) = all
        .into_iter()
        .map(|(value, text, command)| ((value.into(), text.into()), command))
        .unzip();
    let selected = options.iter().position(|(value, _)| value == chosen);
    let on_select = store.on(move |index: usize| commands[index].clone());
    html! { <label class="field"><span>{ label }</span><Select {test_id} {options} {selected} {on_select} /></label> }
}

fn nodes(store: &Store, start: Start) -> Html {
    let command = |nodes| SessionCommand::StartRun(Start { nodes, ..start });
    let all = (1..=MAX_NODES).map(|nodes| (nodes.to_string(), nodes.to_string(), command(nodes)));
    let chosen = start.nodes.to_string();
    // After a choice with the pointer, the menu closes, because it would cover the notice about the new run.
    let onchange = |_| {
        if matches!(
            gloo::utils::document().query_selector(".dropdown-panel:hover"),
            Ok(Some(_))
        ) {
            browser::blur();
        }
    };
    html! { <div {onchange}>{ field(store, "nodes", texts::header::nodes(), &chosen, all) }</div> }
}

fn seed(store: &Store, seed: u64) -> Html {
    let onchange = {
        let store = store.clone();
        Callback::from(move |event: Event| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                begin_typed(&store, &input);
            }
        })
    };
    let again = store.on_click(SessionCommand::RestartRun);
    let fresh = store.on_click(SessionCommand::StartFresh);
    html! {
        <>
            <label class="field" title={texts::header::seed_hint()}>
                <span>{ texts::header::seed() }</span>
                <input type="text" inputmode="numeric" data-testid="seed" autocomplete="off"
                    value={seed.to_string()} {onchange} />
            </label>
            <div class="field-buttons">
                <Button test_id="new-run" title={texts::header::new_run_hint()} label={texts::header::new_run()} onclick={fresh} />
                <Button test_id="restart" title={texts::header::restart_hint()} label={texts::header::restart()} onclick={again} />
            </div>
        </>
    }
}

/// Starts the run of the typed seed. For an invalid seed shows a notice, and restores the input.
fn begin_typed(store: &Store, input: &HtmlInputElement) {
    let start = next_start(&store.view());
    match Start::parse_seed(&input.value()) {
        Ok(seed) => store.send(SessionCommand::StartRun(Start { seed, ..start })),
        Err(error) => {
            input.set_value(&start.seed.to_string());
            store.send(SessionCommand::ShowNotice(Notice::BadSeed(error)));
        }
    }
}

fn voices(store: &Store, shown: Voice) -> Html {
    let all = Voice::ALL.map(|voice| {
        let label = match voice {
            Voice::Technical => texts::header::technical_voice(),
            Voice::Library => texts::header::library_voice(),
        };
        (voice.name(), label, SessionCommand::SetVoice(voice))
    });
    field(store, "voice", texts::header::voice(), shown.name(), all)
}

fn themes(store: &Store, shown: Theme) -> Html {
    let all = Theme::ALL.map(|theme| {
        let label = match theme {
            Theme::Auto => texts::header::auto_theme(),
            Theme::Light => texts::header::light_theme(),
            Theme::Dark => texts::header::dark_theme(),
        };
        (theme.name(), label, SessionCommand::SetTheme(theme))
    });
    field(store, "theme", texts::header::theme(), shown.name(), all)
}
