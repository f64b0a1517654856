//! The experiments in *Learn*.

use glassraft_experiments::{Experiment, Kind};
use yew::prelude::*;

use crate::session::{ExperimentCommand, Store};
use crate::texts::experiment;
use crate::ui::shared::widgets::{Button, Tile, Weight};
use crate::words::experiment::title;

pub(crate) fn experiments_tile(store: &Store) -> Html {
    let offer = |kind: Kind| {
        let onclick = store.on_click(ExperimentCommand::Show(Experiment::new(kind).into()));
        html! { <Button test_id={format!("experiment-{}", kind.name())} label={title(kind)} weight={Weight::Row} {onclick} /> }
    };
    html! { <Tile title={experiment::title()} note={experiment::note()}><div>{ for Kind::ALL.map(offer) }</div></Tile> }
}
