//! The first page of *Exam practice*, with a tile for each of its tools.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_practice::{Kind, Record, Topic};
use glassraft_world::orders::RuleChange::{CommitByCounting, ForgetVote, SkipLogCheck};
use yew::prelude::*;

use crate::model::Mistake;
use crate::session::{
    ChangeCommand, ExploreCommand, PracticeCommand, Store, TableCommand, use_exam, use_store,
    use_view,
};
use crate::texts::{self, exam, explore, phrase};
use crate::ui::exam::log_table::TableTile;
use crate::ui::exam::timing::FIRST_TIMING;
use crate::ui::shared::widgets::{Button, Hub, Tile, Weight};
use crate::words::rule_changes::{label, rule_of};
use crate::words::rules::{Rule, RuleWords as _};

#[component]
pub(crate) fn ExamPage() -> Html {
    let store = use_store();
    let table = use_exam(|exam| exam.table().cloned());
    let progress = use_view(|view| view.progress.clone());
    html! {
        <Hub name="exam" headline={exam::headline()}>
            { questions(&store, &progress.practice) }
            if let Some(draft) = table { <TableTile {draft} /> }
            { changes(&store) }
            <Tile title={exam::timing()} note={exam::timing_note()}>
                <Button test_id="open-timing" label={exam::open_timing()}
                    onclick={store.on_click(TableCommand::Time(FIRST_TIMING.to_owned()))} />
            </Tile>
            <Tile title={explore::title()} note={explore::note()}>
                <Button test_id="open-explore" label={explore::open()} onclick={store.on_click(ExploreCommand::Show(Rc::default()))} />
            </Tile>
        </Hub>
    }
}

fn changes(store: &Store) -> Html {
    let offer = |mistake: Mistake| {
        html! {
            <button type="button" class="list-row" data-testid={format!("change-{}", mistake.name())}
                onclick={store.on_click(ChangeCommand::Show(mistake))}>
                <span>if mistake == Mistake::FIRST { <s>{ rule_of(mistake).map(Rule::short_text) }</s> }{ label(mistake) }</span>
            </button>
        }
    };
    html! {
        <Tile title={texts::rule_changes::title()} note={exam::changes_note()}>
            <div>
                { offer(Mistake::FIRST) }
                { for [ForgetVote, CommitByCounting, SkipLogCheck].map(Mistake::Paper).map(offer) }
            </div>
            <Button test_id="all-changes" label={exam::all_changes()} onclick={store.on_click(ChangeCommand::ShowAll)} />
        </Tile>
    }
}

/// The area under which the student's record sums up a topic. Each area is named by the kind of question that a click on it asks.
fn area_of(topic: Topic) -> Kind {
    match topic {
        Topic::Configurations => Kind::Membership,
        Topic::Snapshots => Kind::Snapshot,
        Topic::Votes | Topic::UpToDate | Topic::Timing => Kind::RequestVote,
        Topic::FollowerCommit | Topic::Majority | Topic::EarlierTerms => Kind::Commit,
        _ => Kind::Repair,
    }
}

fn questions(store: &Store, record: &Record) -> Html {
    let ask = |kind| store.on_click(PracticeCommand::Next(kind));
    let area = |kind: Kind, name: &str| {
        let topics = Topic::ALL.iter().filter(|topic| area_of(**topic) == kind);
        let tallies = topics.map(|topic| record.tally(*topic));
        let right = tallies
            .clone()
            .map(|(right, _)| right)
            .fold(0, u32::saturating_add);
        let answers = tallies.map(|(_, all)| all).fold(0, u32::saturating_add);
        html! {
            <button type="button" class="list-row" data-testid={format!("area-{}", kind.key())} onclick={ask(Some(kind))}>
                { name }{ " " }
                <small>if answers > 0 { { phrase!(texts::quiz::Result, right, answers).text() } } else { { exam::not_tried() } }</small>
            </button>
        }
    };
    html! {
        <Tile title={exam::questions()} note={exam::questions_note()}>
            <div>
                { area(Kind::RequestVote, exam::votes()) }
                { area(Kind::Commit, exam::commits()) }
                { area(Kind::Repair, exam::logs()) }
                { area(Kind::Membership, &texts::told(&Topic::Configurations.name())) }
                { area(Kind::Snapshot, &texts::told(&Topic::Snapshots.name())) }
            </div>
            <Button weight={Weight::Primary} test_id="open-practice" label={exam::mixed()} onclick={ask(None)} />
        </Tile>
    }
}
