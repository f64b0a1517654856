//! The header: the run, and how it is shown.

use glassraft_core::share::RunStart;
use glassraft_core::systems;
use glassraft_core::world::{MAX_NODES, SystemKind};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::browser;
use crate::model::{Notice, PageDialog, PageView, TableMode, Theme, Voice};
use crate::session::{
    AssignmentCommand, FollowedCluster, LearnCommand, LectureCommand, PracticeCommand,
    SessionCommand, Store, TableCommand, View, use_store, use_view,
};
use crate::texts::{self, Piece, phrase};
use crate::ui::widgets::{Button, Dropdown, Select, phrase_html};
use crate::words;

use super::language::LanguageField;

#[derive(PartialEq, Properties)]
pub(crate) struct HeaderProps {
    pub(crate) on_dialog: Callback<PageDialog>,
}

#[component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let store = use_store();
    let (system, nodes) = use_view(|view| (view.start.system, view.nodes()));
    let has_kubernetes = use_view(|view| view.throttled.frame.has_kubernetes());
    let subject = use_view(Subject::of);
    let cluster = use_view(|view| view.throttled.cluster.clone());
    let is_real = cluster
        .as_ref()
        .is_some_and(|cluster| cluster.report.is_some());
    let has_left_cluster = cluster.is_none() && browser::is_served_live();
    let back = if browser::is_saved_run() {
        texts::header::back_to_saved_run()
    } else {
        texts::header::back_to_live_cluster()
    };
    let has_scene = use_view(|view| {
        view.throttled.scene.is_some() && view.question().is_none() && !view.is_covered()
    });
    let has_lecture = use_view(|view| view.talk.plan.is_some());
    // A student would take the link under *Share* for the one to hand in.
    let has_assignment = use_view(|view| view.assignment.is_some());
    let may_vote = use_view(|view| view.class.is_some());
    html! {
        <header class="head">
            <h1>{ home(&store, cluster.is_some() || has_left_cluster) }</h1>
            <p class="subtitle">
                if let Some(subject) = &subject {
                    <span class="where">{ subject.kind }{ " › " }</span><strong>{ &subject.title }</strong>
                    if let Some(place) = &subject.place { <span class="step">{ " · " }{ place }</span> }
                } else if let Some(cluster) = &cluster {
                    <span data-testid="cluster" data-confirmed={cluster.confirmed.to_string()}>{ subtitle(cluster, nodes, has_kubernetes) }</span>
                } else {
                    { words::systems::subtitle(system, nodes).text() }
                }
            </p>
            if has_lecture {
                <button type="button" data-testid="back-to-lecture" data-key-of="0" title={texts::plan::back()}>{ texts::plan::lecture() }<kbd>{ "0" }</kbd></button>
            }
            if has_left_cluster {
                <Button test_id="to-cluster" label={back} onclick={Callback::from(|_: MouseEvent| browser::reload())} />
            }
            if subject.is_none() {
                <Dropdown test_id="run-menu" label={phrase!(texts::header::Run, system = system.name(), nodes).text()}>
                    <RunMenu is_followed={cluster.is_some()} on_dialog={props.on_dialog.clone()} />
                </Dropdown>
            }
            if !is_real && !has_assignment {
                { buttons(&store, &props.on_dialog, subject.is_none()) }
            }
            if has_scene && may_vote {
                <Button test_id="open-class" title={texts::class::open_hint()} label={texts::class::open()} onclick={store.on_click(SessionCommand::OpenClass)} />
            }
            if let Some(Subject { leave, .. }) = subject {
                <button type="button" data-testid={leave.test_id} title={leave.hint}
                    onclick={store.on_click(leave.command)}>{ leave.label }<kbd>{ texts::keys::escape() }</kbd></button>
            }
        </header>
    }
}

/// The quiz, scene, task, table or practice that is open.
#[derive(Clone, PartialEq)]
struct Subject {
    kind: &'static str,
    title: String,
    /// How far it has come.
    place: Option<String>,
    leave: Leave,
}

/// The button that ends it.
#[derive(Clone, PartialEq)]
struct Leave {
    test_id: &'static str,
    label: &'static str,
    hint: Option<&'static str>,
    command: SessionCommand,
}

impl Subject {
    fn of(view: &View) -> Option<Self> {
        Self::of_assignment(view).or_else(|| Self::of_other(view))
    }

    /// An assignment, or one of its tasks.
    fn of_assignment(view: &View) -> Option<Self> {
        let (title, test_id, label, command) = match &view.assignment {
            Some(open) => (
                open.assignment.title.as_str(),
                "leave-assignment",
                texts::assignment::leave(),
                SessionCommand::Assignment(AssignmentCommand::Close),
            ),
            None if view.is_covered() => return None,
            None => (
                view.work_of_task()?.title(),
                "leave-task",
                texts::assignment::back(),
                SessionCommand::Learn(LearnCommand::LeaveTask),
            ),
        };
        Some(Self {
            kind: texts::assignment::assignments(),
            title: title.to_owned(),
            place: None,
            leave: Leave {
                test_id,
                label,
                hint: None,
                command,
            },
        })
    }

    fn of_other(view: &View) -> Option<Self> {
        let cover = match view.table_mode {
            TableMode::Editing => Some((texts::what_if::tab(), texts::what_if::title())),
            TableMode::Change(_) => Some((texts::views::rules(), texts::changes::title())),
            _ => None,
        };
        if let Some((kind, title)) = cover {
            return Some(Self {
                kind,
                title: title.to_owned(),
                place: None,
                leave: Leave {
                    test_id: "leave-table",
                    label: texts::what_if::leave(),
                    hint: None,
                    command: SessionCommand::Table(TableCommand::Close),
                },
            });
        }
        if view.open_exercise().is_some() {
            return Some(Self {
                kind: texts::panel::learn(),
                title: texts::practice::title().to_owned(),
                place: None,
                leave: Leave {
                    test_id: "leave-practice",
                    label: texts::practice::leave(),
                    hint: None,
                    command: SessionCommand::Practice(PracticeCommand::Close),
                },
            });
        }
        if let Some(task) = &view.throttled.task {
            return Some(Self {
                kind: texts::tasks::tasks(),
                title: task.prepared.title.to_string(),
                place: None,
                leave: Leave {
                    test_id: "leave-task",
                    label: texts::tasks::leave(),
                    hint: Some(texts::tasks::leave_hint()),
                    command: SessionCommand::Learn(LearnCommand::LeaveTask),
                },
            });
        }
        let scene = view.throttled.scene.as_ref()?;
        let title = scene.played.title.to_string();
        let leave = |label, hint| Leave {
            test_id: "leave-scene",
            label,
            hint,
            command: SessionCommand::LeaveScene,
        };
        let quiz = view.quiz.as_ref();
        if let Some((quiz, present)) = quiz.and_then(|quiz| Some((quiz, quiz.present?))) {
            return Some(Self {
                kind: words::learn::quiz(quiz.kind),
                title,
                place: Some(
                    phrase!(
                        texts::quiz::Number,
                        number = present + 1,
                        questions = quiz.questions.len()
                    )
                    .text(),
                ),
                leave: leave(texts::quiz::leave(), None),
            });
        }
        let step = scene.pauses[scene.current].step + 1;
        let (kind, leave) = if let TableMode::ChangeLesson(_) = view.table_mode {
            (texts::changes::title(), leave(texts::changes::back(), None))
        } else if view.table_mode.is_lesson() {
            (texts::what_if::tab(), leave(texts::what_if::back(), None))
        } else if view.has_practice_lesson() {
            (
                texts::practice::title(),
                leave(texts::practice::back(), None),
            )
        } else {
            (
                texts::header::scenes(),
                leave(texts::scenes::leave(), Some(texts::scenes::leave_hint())),
            )
        };
        Some(Self {
            kind,
            title,
            place: Some(
                phrase!(texts::header::Step, step, steps = scene.played.steps.len()).text(),
            ),
            leave,
        })
    }
}

/// The name of the page. A click starts a new run, unless a process serves the page with its cluster.
fn home(store: &Store, is_live: bool) -> Html {
    let name = html! {
        <><span class="logo" aria-hidden="true">{ "◈" }</span><span class="name">{ texts::header::name() }</span></>
    };
    if is_live {
        return name;
    }
    let onclick = store.on_click(SessionCommand::StartFresh);
    html! { <button type="button" class="home" data-testid="home" title={texts::header::new_run_hint()} {onclick}>{ name }</button> }
}

/// What the page follows.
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

/// The buttons for a simulated run.
fn buttons(store: &Store, on_dialog: &Callback<PageDialog>, has_help: bool) -> Html {
    let opens = |dialog: PageDialog| on_dialog.reform(move |_: MouseEvent| dialog);
    html! {
        <>
            <Button test_id="share" title={texts::header::share_hint()} label={texts::header::share()} onclick={opens(PageDialog::Share)} />
            <Button test_id="present" title={texts::header::present_hint()} label={texts::header::present()} onclick={store.on_click(SessionCommand::ShowPage(PageView::Presenting))} />
            if has_help {
                <button type="button" class="help-button" data-testid="help" title={texts::header::help()}
                    aria-label={texts::header::help()} onclick={opens(PageDialog::Help)}>{ "?" }</button>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct RunMenuProps {
    /// Whether the page follows a cluster of another process.
    is_followed: bool,
    on_dialog: Callback<PageDialog>,
}

/// The menu of the run: its system, its size and its seed, and how the page looks.
#[component]
fn RunMenu(props: &RunMenuProps) -> Html {
    let store = use_store();
    let (start, voice, theme) = use_view(|view| (next_start(view), view.voice, view.theme));
    let has_former = use_view(|view| view.has_former);
    let open_sessions = props.on_dialog.reform(|_: MouseEvent| PageDialog::Sessions);
    html! {
        <>
            if !props.is_followed {
                if !browser::is_served_live() { <div class="systems">{ system_choices(&store, start.system) }</div> }
                // Without its programs, a run cannot begin anew.
                if start.system != SystemKind::Maelstrom {
                    { nodes(&store, start) }
                    { seed(&store, start.seed) }
                }
                if has_former {
                    <Button test_id="run-before" title={texts::header::run_before_hint()} label={texts::header::run_before()}
                        onclick={store.on_click(SessionCommand::Lecture(LectureCommand::SwapRuns))} />
                }
                <Button test_id="sessions" title={texts::sessions::open_dialog_hint()} label={texts::sessions::open_dialog()} onclick={open_sessions} />
            }
            if start.system == SystemKind::Etcd { { voices(&store, voice) } }
            { themes(&store, theme) }
            <LanguageField test_id="language" focused="run-menu" />
        </>
    }
}

/// The systems. A choice starts its first run.
fn system_choices(store: &Store, chosen: SystemKind) -> Html {
    let choice = |system: SystemKind| {
        let onclick = store.on_click(SessionCommand::StartRun(RunStart::of_system(system)));
        html! {
            <button type="button" class="choice" data-testid={format!("system-{}", system.id())} aria-pressed={(system == chosen).to_string()}
                {onclick}><strong>{ words::systems::name(system) }</strong><span>{ words::systems::about(system) }</span></button>
        }
    };
    systems::all().map(choice).collect()
}

/// The start of a run like this one. Nodes can have joined or left it.
fn next_start(view: &View) -> RunStart {
    RunStart {
        nodes: view.nodes(),
        ..view.start
    }
}

fn nodes(store: &Store, start: RunStart) -> Html {
    let store = store.clone();
    let all = (1..=MAX_NODES).map(|nodes| (nodes.to_string(), nodes.to_string()));
    let on_choose = Callback::from(move |index: usize| {
        if let Some(nodes) = (1..=MAX_NODES).nth(index) {
            store.send(SessionCommand::StartRun(RunStart {
                nodes,
                ..store.view().start
            }));
        }
    });
    let chosen = usize::from(start.nodes).checked_sub(1);
    html! {
        <label class="field">
            <span>{ texts::header::nodes() }</span>
            <Select test_id="nodes" options={all.collect::<Vec<_>>()} selected={chosen} on_select={on_choose} />
        </label>
    }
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
    match RunStart::parse_seed(&input.value()) {
        Ok(seed) => store.send(SessionCommand::StartRun(RunStart { seed, ..start })),
        Err(error) => {
            input.set_value(&start.seed.to_string());
            store.send(SessionCommand::ShowNotice(Notice::BadSeed(error)));
        }
    }
}

fn voices(store: &Store, shown: Voice) -> Html {
    let store = store.clone();
    let name = |voice: Voice| {
        let label = match voice {
            Voice::Technical => texts::header::technical_voice(),
            Voice::Library => texts::header::library_voice(),
        };
        (voice.name().to_owned(), label.to_owned())
    };
    let on_choose = Callback::from(move |index: usize| {
        if let Some(voice) = Voice::ALL.get(index) {
            store.send(SessionCommand::SetVoice(*voice));
        }
    });
    let chosen = Voice::ALL.iter().position(|voice| *voice == shown);
    html! {
        <label class="field">
            <span>{ texts::header::voice() }</span>
            <Select test_id="voice" options={Voice::ALL.map(name).to_vec()} selected={chosen} on_select={on_choose} />
        </label>
    }
}

fn themes(store: &Store, shown: Theme) -> Html {
    let store = store.clone();
    let name = |theme: Theme| {
        let label = match theme {
            Theme::Auto => texts::header::auto_theme(),
            Theme::Light => texts::header::light_theme(),
            Theme::Dark => texts::header::dark_theme(),
        };
        (theme.name().to_owned(), label.to_owned())
    };
    let on_choose = Callback::from(move |index: usize| {
        if let Some(theme) = Theme::ALL.get(index) {
            store.send(SessionCommand::SetTheme(*theme));
        }
    });
    let chosen = Theme::ALL.iter().position(|theme| *theme == shown);
    html! {
        <label class="field">
            <span>{ texts::header::theme() }</span>
            <Select test_id="theme" options={Theme::ALL.map(name).to_vec()} selected={chosen} on_select={on_choose} />
        </label>
    }
}
