//! Brings the app to the screen.

use anyhow::Result;
use glassraft_hosting::{Folder, Server, local};

use crate::app::App;

/// Builds the app if its sources have changed, serves it in the background, and prints its address.
pub fn launch(app: &App, port: Option<u16>, opens: bool, tell: impl Fn(&str)) -> Result<()> {
    // A port that is taken should not cost the minutes of a first build.
    let listener = local::listen(port)?;
    app.update(tell)?;
    let folder = Folder::new(app.folder());
    let server = Server::start(listener, move |request| folder.answer(request))?;
    let url = format!("http://{}/", server.address());
    println!("{}", local::announcement(&url));
    if opens {
        local::open_browser(&url);
    }
    Ok(())
}
