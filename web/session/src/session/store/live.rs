//! The app when `glassraft live` serves it.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use crate::browser;
use crate::model::{Notice, PageView, Screen};
use crate::session::cluster::live::followed_cluster::{Remote, RemoteRequest};
use crate::session::command::SessionCommand;

use crate::storage::SessionStorage;

use super::Store;
use super::initial_state::{Opened, new_session};

impl Store {
    /// Whether the app follows the cluster of the process that serves it. An address with a run opens that
    /// run instead.
    pub fn is_live() -> bool {
        let address = browser::fragment();
        let (fragment, _) = PageView::split(&address);
        let is_revisited = browser::history_state().is_some() && Screen::is_cover(fragment);
        browser::is_served_live() && (fragment.is_empty() || is_revisited)
    }

    /// Connects to the process. `done` gets the store when the run has arrived.
    pub fn open_live(done: impl FnOnce(Self) + 'static) {
        let token = browser::live_token();
        let may_act = token.is_some() && !browser::is_saved_run();
        let refusal = if token.is_none() && browser::needs_token() {
            Notice::TokenMissing
        } else {
            Notice::Disconnected
        };
        let path = format!("live?token={}", token.unwrap_or_default());
        let opened = Rc::new(RefCell::new(None::<Self>));
        let done = RefCell::new(Some(done));
        let open = Rc::new({
            let opened = Rc::clone(&opened);
            move |session| {
                let store = Self::with_session(session, None, SessionStorage::default());
                *opened.borrow_mut() = Some(store.clone());
                if let Some(done) = done.take() {
                    done(store);
                }
            }
        });
        let on_text = {
            let opened = Rc::clone(&opened);
            let open = Rc::clone(&open);
            move |text: String| {
                let known = opened.borrow().clone();
                match known {
                    Some(store) => store.receive(&text),
                    None => open(followed_session(&text, may_act)),
                }
            }
        };
        let _open = browser::connect(&path, on_text, move || {
            let known = opened.borrow().clone();
            match known {
                Some(store) => store.send(SessionCommand::ShowNotice(Notice::Disconnected)),
                None => open(new_session(Some(refusal.clone()))),
            }
        });
    }

    fn receive(&self, text: &str) {
        let received = {
            let session = &mut *self.0.session.borrow_mut();
            session
                .remote
                .as_mut()
                .map_or(Ok(()), |remote| remote.receive(text, &mut session.player))
        };
        if let Err(error) = received {
            let notice = Notice::CommandFailed(error);
            self.send(SessionCommand::ShowNotice(notice));
        }
    }

    /// Sends what the user asks of the cluster.
    pub(super) fn send_remote_requests(&self) {
        let requests = self
            .0
            .session
            .borrow_mut()
            .remote
            .as_mut()
            .map(|remote| std::mem::take(&mut remote.outbox));
        for request in requests.into_iter().flatten() {
            let (path, content_type, body) = match request {
                RemoteRequest::Act(actions) => ("lab".to_owned(), "application/json", actions),
                RemoteRequest::Line(node, line) => {
                    (format!("lab?typed={node}"), "text/plain", line)
                }
                RemoteRequest::Stop(id) => {
                    (format!("lab?stop={}", id.0), "text/plain", String::new())
                }
            };
            let store = self.clone();
            spawn_local(async move {
                let token = browser::live_token().unwrap_or_default();
                let sent = browser::post_live(&path, &token, content_type, &body).await;
                if let Err(reason) = sent {
                    store.send(SessionCommand::ShowNotice(Notice::Refused(reason)));
                }
            });
        }
    }
}

/// The session that follows a cluster from its first message; a new one if the message is invalid.
fn followed_session(text: &str, may_act: bool) -> Opened {
    match Remote::follow(text, may_act) {
        Ok(followed) => Opened::new(followed, None, true, None),
        Err(error) => new_session(Some(Notice::CommandFailed(error))),
    }
}
