//! The view as HTML, for tests without a browser.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser::Size;
use crate::session::Store;

use super::bare_picture::BarePicture;
use super::caption::CaptionBar;
use super::display::{DisplayKind, drawn_size};

/// How and where a view is looked at.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Screen {
    pub(crate) name: &'static str,
    kind: DisplayKind,
    size: Size,
}

/// The views of a page on a laptop, of a projector of 1280 × 720, and of a phone of 390 × 844.
pub(crate) const SCREENS: [Screen; 3] = [
    screen("page", DisplayKind::Page, 1036.0, 536.0),
    screen("projector", DisplayKind::Projected, 1280.0, 528.0),
    screen("phone", DisplayKind::Page, 390.0, 444.0),
];

/// The views of a projector of 1280 × 720 above or beside a question and beside a vote, of the phones that vote, of a phone above a
/// question, and of a handout.
pub(crate) const SMALL_SCREENS: [Screen; 6] = [
    screen("question", DisplayKind::Projected, 1280.0, 275.0),
    screen("beside a question", DisplayKind::Projected, 872.0, 430.0),
    screen("vote", DisplayKind::Page, 390.0, 290.0),
    screen("voting phone", DisplayKind::Page, 390.0, 320.0),
    screen("question on a phone", DisplayKind::Page, 390.0, 174.0),
    screen("paper", DisplayKind::Page, 470.0, 236.0),
];

impl Screen {
    /// This screen with only so much room left for the picture.
    pub(crate) fn squeezed(self, width: f64, height: f64) -> Self {
        let size = drawn_size(Size { width, height });
        Self { size, ..self }
    }

    pub(crate) fn is_projected(self) -> bool {
        self.kind == DisplayKind::Projected
    }
}

const fn screen(name: &'static str, kind: DisplayKind, width: f64, height: f64) -> Screen {
    let size = Size { width, height };
    Screen { name, kind, size }
}

#[derive(PartialEq, Properties)]
struct StillProps {
    store: Store,
    screen: Screen,
}

#[component]
fn Still(props: &StillProps) -> Html {
    let Screen { kind, size, .. } = props.screen;
    html! {
        <ContextProvider<Store> context={props.store.clone()}>
            <CaptionBar /><BarePicture {kind} {size}  />
        </ContextProvider<Store>>
    }
}

/// What the store shows.
pub(crate) fn html(store: &Store, screen: Screen) -> String {
    let props = StillProps {
        store: store.clone(),
        screen,
    };
    let renderer = yew::LocalServerRenderer::<Still>::with_props(props).hydratable(false);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .build()
        .expect("a runtime without I/O can be made");
    tokio::task::LocalSet::new().block_on(&runtime, renderer.render())
}
