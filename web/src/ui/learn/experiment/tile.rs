//! The experiments in *Learn*.

use glassraft_experiments::{Experiment, Kind};
use yew::prelude::*;

use crate::session::{ExperimentCommand, Store};
use crate::texts::experiment;
use crate::ui::shared::widgets::Tile;
use crate::words::experiment::title;

pub(crate) fn experiments_tile(store: &Store) -> Html {
    let offer = |kind: Kind| {
        let onclick = store.on_click(ExperimentCommand::Show(Experiment::new(kind).into()));
        html! { <button type="button" class="area" data-testid={format!("experiment-{}", kind.name())} {onclick}>{ title(kind) }</button> }
    };
    html! { <Tile title={experiment::title()} note={experiment::note()}>{ for Kind::ALL.map(offer) }</Tile> }
}
