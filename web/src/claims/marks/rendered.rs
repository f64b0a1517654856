//! The view as HTML, with what it should show.

use std::cell::RefCell;
use std::collections::HashSet;

use glassraft_core::trace::{Frame, Run};
use scraper::{ElementRef, Html, Selector};

use crate::session::View;

/// The view, and which of its texts were checked.
pub(super) struct Rendered<'a> {
    html: &'a Html,
    pub(super) view: &'a View,
    pub(super) frame: &'a Frame,
    pub(super) run: &'a Run,
    /// The elements whose texts were checked.
    read: RefCell<HashSet<ego_tree::NodeId>>,
}

impl<'a> Rendered<'a> {
    pub(super) fn new(html: &'a Html, view: &'a View, run: &'a Run) -> Self {
        Self {
            html,
            view,
            frame: &view.frame,
            run,
            read: RefCell::default(),
        }
    }

    /// The elements that match a CSS selector. Their texts do not count as checked.
    pub(super) fn peek(&self, selector: &str) -> Vec<ElementRef<'a>> {
        let selector = Selector::parse(selector).expect("the selector is valid");
        self.html.select(&selector).collect()
    }

    /// The elements that match a CSS selector. The caller checks all of their texts.
    pub(super) fn read(&self, selector: &str) -> Vec<ElementRef<'a>> {
        let found = self.peek(selector);
        for element in &found {
            let inner = element.descendants().map(|inner| inner.id());
            self.read.borrow_mut().extend(inner);
        }
        found
    }

    /// A text that no check has read.
    pub(super) fn unread(&self) -> Option<String> {
        let read = self.read.borrow();
        let mut nodes = self.html.tree.nodes();
        nodes.find_map(|node| {
            let text = node.value().as_text()?;
            let is_read = read.contains(&node.id()) || text.trim().is_empty();
            (!is_read).then(|| text.to_string())
        })
    }
}
