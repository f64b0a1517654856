//! Keeps the app working while the browser translates the page.
//!
//! A browser translates by replacing, merging and reordering the children of elements. Yew does not notice, so it would go on
//! changing texts that are no longer shown, and panic when it inserts something in front of one.
//!
//! We therefore observe the page whenever Yew is not drawing, and remember the original children of each element that changes. Just
//! before Yew touches the children of such an element, they are put back, and the browser then translates the new sentence as a
//! whole. All other elements keep their translation.

use std::cell::{Cell, OnceCell};

use gloo::utils::{body, window};
use js_sys::{Array, Function, Map, Object, Proxy, Reflect, WeakMap};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MutationObserver, MutationObserverInit, MutationRecord, Node, NodeList};

/// The members of `Node` through which Yew changes children and texts, each with the field of its descriptor that holds the function.
const CHANGING_MEMBERS: [(&str, &str); 3] = [
    ("insertBefore", "value"),
    ("removeChild", "value"),
    ("nodeValue", "set"),
];

thread_local! {
    static GUARD: OnceCell<Guard> = const { OnceCell::new() };
}

/// Starts to watch for a translation of the page.
pub fn survive_page_translation() {
    let on_records = Closure::<dyn Fn(Array)>::new(|records| with_guard(|it| it.note(&records)));
    let Ok(observer) = MutationObserver::new(on_records.into_js_value().unchecked_ref()) else {
        return;
    };
    let end_drawing = Closure::<dyn Fn()>::new(|| with_guard(Guard::observe));
    let guard = Guard {
        observer,
        end_drawing: end_drawing.into_js_value().unchecked_into(),
        is_drawing: Cell::new(false),
        is_intercepting: Cell::new(false),
        originals: Originals::default(),
    };
    GUARD.with(|place| place.get_or_init(|| guard).observe());
}

/// Attributes all changes of the page to Yew, until the microtask in which it draws has ended.
pub(super) fn begin_drawing() {
    with_guard(|guard| {
        if !guard.is_drawing.get() {
            guard.note(&guard.observer.take_records());
            guard.observer.disconnect();
            guard.is_drawing.set(true);
            window().queue_microtask(&guard.end_drawing);
        }
    });
}

/// Does nothing where there is no page, as in native tests.
fn with_guard(action: impl FnOnce(&Guard)) {
    GUARD.with(|place| place.get().map(action));
}

/// Tells the browser's changes from Yew's.
struct Guard {
    observer: MutationObserver,
    end_drawing: Function,
    is_drawing: Cell<bool>,
    /// Whether Yew's changes pass through [`Originals::restore_around`]. A page that is never translated is spared that.
    is_intercepting: Cell<bool>,
    originals: Originals,
}

impl Guard {
    fn observe(&self) {
        self.is_drawing.set(false);
        let options = MutationObserverInit::new();
        options.set_subtree(true);
        options.set_child_list(true);
        options.set_character_data_old_value(true);
        let _never_fails = self.observer.observe_with_options(&body(), &options);
    }

    fn note(&self, records: &Array) {
        // The body has no text of its own, and shares its children with the start screen and the browser's own bars.
        let changes: Vec<MutationRecord> = records
            .iter()
            .map(MutationRecord::unchecked_from_js)
            .filter(|record| record.target() != Some(body().into()))
            .collect();
        if changes.is_empty() {
            return;
        }
        self.originals.remember(&changes);
        if !self.is_intercepting.replace(true) {
            for (member, field) in CHANGING_MEMBERS {
                let _never_fails = intercept(member, field);
            }
        }
    }
}

/// Lets a member of `Node` restore the original nodes first, if Yew calls it.
fn intercept(member: &str, field: &str) -> Result<(), JsValue> {
    type Call = dyn Fn(Function, Node, Array) -> Result<JsValue, JsValue>;
    let apply = Closure::<Call>::new(|original: Function, node: Node, arguments: Array| {
        with_guard(|guard| {
            if guard.is_drawing.get() {
                guard.originals.restore_around(&node);
            }
        });
        original.apply(&node, &arguments)
    });
    let handler = Object::new();
    Reflect::set(&handler, &"apply".into(), &apply.into_js_value())?;
    let class = Reflect::get(&window(), &"Node".into())?;
    let prototype: Object = Reflect::get(&class, &"prototype".into())?.unchecked_into();
    let descriptor = Object::get_own_property_descriptor(&prototype, &member.into());
    let original = Reflect::get(&descriptor, &field.into())?;
    Reflect::set(&descriptor, &field.into(), &Proxy::new(&original, &handler))?;
    Object::define_property(&prototype, &member.into(), descriptor.unchecked_ref());
    Ok(())
}

/// The nodes as Yew has left them, for the elements that have been translated since. The maps are weak, so they forget what Yew removes.
#[derive(Default)]
struct Originals {
    /// For an element, an array of its children.
    children: WeakMap,
    /// For a node that has been moved or removed, its parent.
    parents: WeakMap,
    /// For a text node that has been changed, its text.
    texts: WeakMap,
}

impl Originals {
    /// Works out the state before some changes. What is known from earlier changes stays.
    fn remember(&self, changes: &[MutationRecord]) {
        let children = Map::new();
        for change in changes.iter().rev() {
            let element = change.target().and_then(|target| element_of(&target));
            let Some(element) = element else {
                continue;
            };
            if !children.has(&element) {
                children.set(&element, &Array::from(&element.child_nodes()));
            }
            children.set(
                &element,
                &before(change, &children.get(&element).unchecked_into()),
            );
        }
        children.for_each(&mut |list, element| {
            set_once(&self.children, element.unchecked_ref(), &list);
        });
        for change in changes {
            let Some(target) = change.target() else {
                continue;
            };
            for removed in nodes(&change.removed_nodes()) {
                set_once(&self.parents, &removed, &target);
            }
            if let Some(text) = change.old_value() {
                set_once(&self.texts, &target, &text.into());
            }
        }
    }

    /// Restores the children that a change of this node concerns. If the browser has replaced their element by a copy, it restores the
    /// ancestors as well, until the element is on the page again.
    fn restore_around(&self, node: &Node) {
        let mut next = if is_text(node) {
            self.parent(node)
        } else {
            Some(node.clone())
        };
        while let Some(element) = next {
            self.restore(&element);
            if element.is_connected() {
                return;
            }
            next = self.parent(&element);
        }
    }

    fn parent(&self, node: &Node) -> Option<Node> {
        let original = self.parents.get(node).dyn_into().ok();
        original.or_else(|| node.parent_node())
    }

    fn restore(&self, element: &Node) {
        let Some(list) = take(&self.children, element) else {
            return;
        };
        let originals: Array = list.unchecked_into();
        for child in nodes(&element.child_nodes()) {
            if !originals.includes(&child, 0) {
                let _never_fails = element.remove_child(&child);
            }
        }
        let mut next = None;
        for child in originals.iter().rev().map(Node::unchecked_from_js) {
            self.parents.delete(&child);
            // A child that is already in its place is not moved, because it would lose the focus.
            if child.parent_node().as_ref() != Some(element) || child.next_sibling() != next {
                let _never_fails = element.insert_before(&child, next.as_ref());
            }
            if let Some(text) = take(&self.texts, &child) {
                child.set_node_value(text.as_string().as_deref());
            }
            next = Some(child);
        }
    }
}

/// The children of an element before a change, from those after it.
fn before(change: &MutationRecord, after: &Array) -> Array {
    let added = Array::from(&change.added_nodes());
    let kept = after.filter(&mut |child, _, _| !added.includes(&child, 0));
    let place = change
        .previous_sibling()
        .map_or(0, |previous| kept.index_of(&previous, 0) + 1)
        .unsigned_abs();
    kept.slice(0, place)
        .concat(&Array::from(&change.removed_nodes()))
        .concat(&kept.slice(place, kept.length()))
}

/// An element itself, or the element that contains a text.
fn element_of(node: &Node) -> Option<Node> {
    if is_text(node) {
        node.parent_node()
    } else {
        Some(node.clone())
    }
}

fn is_text(node: &Node) -> bool {
    node.node_type() == Node::TEXT_NODE
}

/// The nodes that a list has now, even if it is live.
fn nodes(list: &NodeList) -> Vec<Node> {
    Array::from(list)
        .iter()
        .map(Node::unchecked_from_js)
        .collect()
}

fn set_once(map: &WeakMap, key: &Object, value: &JsValue) {
    if !map.has(key) {
        map.set(key, value);
    }
}

fn take(map: &WeakMap, key: &Object) -> Option<JsValue> {
    let value = map.get(key);
    map.delete(key).then_some(value)
}
