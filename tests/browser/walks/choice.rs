//! Chooses the next action of a walk.

use std::collections::BTreeMap;

use anyhow::Result;
use glassraft_webdriver::View;
use rand::seq::SliceRandom as _;
use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg64;
use serde_json::json;

use crate::page::Page;
use crate::pointer::{Point, Pointer};

use super::action::{Action, Target, TargetKind};

/// The keys that move through time or through the page, which people press far more often than others.
const FREQUENT_KEYS: [&str; 16] = [
    "ArrowRight",
    "ArrowRight",
    "ArrowLeft",
    "ArrowDown",
    "ArrowUp",
    " ",
    "Enter",
    "Escape",
    "Tab",
    "Shift+Tab",
    "PageDown",
    "PageUp",
    "Home",
    "End",
    "Control+z",
    "Control+y",
];

const CHARACTERS: &str = "abcdefghijklmnopqrstuvwxyz0123456789,.>+-/?";

/// What people type, whether or not it suits the field.
const TEXTS: [&str; 28] = [
    "",
    " ",
    "x",
    "3",
    "0",
    "-1",
    "1.5",
    "99999999999999999999",
    "/shelf/4",
    "n2",
    "why does the leader lead",
    "Bücher 本 📚",
    "<b>\"it's\"</b> & \\",
    "a very long text that goes on well beyond the width of any field and of any card in the picture",
    "1 1 2\n1 1\n1 3",
    "help",
    "etcdctl put k v",
    "etcdctl watch --prefix /",
    "etcdctl member remove n1",
    "redis-cli set k v",
    "kill leader",
    "kill all",
    "restart all",
    "partition n1 n2 | rest",
    "heal",
    "link all loss 30%",
    "sleep 5",
    "why leader",
];

/// Texts that go wrong wherever a program splits, quotes, expands, shortens or mirrors what it was given.
const AWKWARD_TEXTS: [&str; 14] = [
    "Moby Dick",
    "  two  spaces  ",
    "it's",
    "\"half a quote",
    "a=b",
    "=",
    "$HOME $(x) `y`",
    "-x",
    "--prefix",
    "back\\slash; a|b & c#d %20",
    "🇧🇷🇧🇷 👨\u{200d}👩\u{200d}👧",
    "שלום עולם",
    "مفتاح 12 (قيمة)",
    concat!(
        "a_single_word_that_no_line_can_break_and_that_is_wider_than_any_field_or_card_or_caption_on_a_laptop_or_on_a_phone_",
        "and_that_goes_on_beyond_the_two_hundred_characters_of_a_name_and_beyond_the_255_characters_that_fit_in_one_byte_",
        "until_it_finally_comes_to_an_end",
    ),
];

/// The sizes to which a window changes: a phone on its side, a tablet, a small laptop and a projector.
const SIZES: [(u32, u32); 5] = [
    (390, 664),
    (844, 390),
    (768, 1024),
    (1024, 600),
    (1920, 1080),
];

/// What the last action has opened.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Opened {
    Nothing,
    WithoutFields,
    WithFields,
}

pub(super) struct Chooser {
    random: Pcg64,
    device: View,
    pointer: Pointer,
    /// The present size of the window.
    size: (u32, u32),
    /// How often each target has been picked. The walk prefers the others, or it would rarely get past the header.
    visits: BTreeMap<String, u32>,
}

impl Chooser {
    pub(super) fn new(seed: usize, device: View, has_touch: bool) -> Self {
        Self {
            random: Pcg64::seed_from_u64(seed as u64 * 2 + u64::from(has_touch)),
            device,
            pointer: if has_touch {
                Pointer::Finger
            } else {
                Pointer::Mouse
            },
            size: (device.width, device.height),
            visits: BTreeMap::new(),
        }
    }

    /// What has just been opened is often filled in or closed at once.
    pub(super) fn next(&mut self, page: &Page, opened: Opened) -> Result<Action> {
        if opened == Opened::WithFields && self.random.gen_ratio(1, 3) {
            return Ok(self.fill_in());
        }
        if opened != Opened::Nothing && self.random.gen_ratio(1, 4) {
            return Ok(Action::CloseAll);
        }
        Ok(match self.random.gen_range(0..100) {
            0..62 => self.use_target(page)?,
            62..72 => Action::Press(self.one_of(&FREQUENT_KEYS)),
            72..80 => {
                let place = self.random.gen_range(0..CHARACTERS.len());
                Action::Press(&CHARACTERS[place..=place])
            }
            80..88 => Action::Wait(self.random.gen_range(2..40)),
            88..91 => Action::CloseAll,
            91..93 => Action::Scroll(self.point(), self.random.gen_range(-600..600)),
            93..95 => self.resize(),
            95..97 => Action::Back,
            97 => Action::Forward,
            98 => Action::Reload,
            _ => Action::Restart,
        })
    }

    fn use_target(&mut self, page: &Page) -> Result<Action> {
        let arguments = [json!(self.random.r#gen::<u32>()), json!(self.visits)];
        let picked = page
            .session()
            .run("return walk.pick(...arguments)", &arguments)?;
        let target: Target = serde_json::from_value(picked)?;
        *self.visits.entry(target.name.clone()).or_default() += 1;
        let pointer = self.pointer;
        Ok(match target.kind {
            TargetKind::List => Action::Choose(target, self.random.gen_range(0..100)),
            TargetKind::Field if self.random.gen_ratio(1, 3) => self.fill_in(),
            TargetKind::Field => {
                let text = if self.random.gen_ratio(1, 3) {
                    self.one_of(&AWKWARD_TEXTS)
                } else {
                    self.one_of(&TEXTS)
                };
                Action::Type(
                    pointer,
                    target,
                    text,
                    self.one_of(&["Enter", "Enter", "Tab"]),
                )
            }
            TargetKind::Other => match self.random.gen_range(0..10) {
                0 => Action::DoubleClick(pointer, target),
                1 => Action::Drag(pointer, target, self.point()),
                _ => Action::Click(pointer, target),
            },
        })
    }

    fn fill_in(&mut self) -> Action {
        Action::FillIn(std::array::from_fn(|_| self.one_of(&AWKWARD_TEXTS)))
    }

    /// Every second change returns to the size of the device.
    fn resize(&mut self) -> Action {
        let usual = (self.device.width, self.device.height);
        self.size = if self.size == usual {
            self.one_of(&SIZES)
        } else {
            usual
        };
        Action::Resize(self.size.0, self.size.1)
    }

    fn point(&mut self) -> Point {
        Point {
            x: self.random.gen_range(0..self.size.0).into(),
            y: self.random.gen_range(0..self.size.1).into(),
        }
    }

    fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        *all.choose(&mut self.random).expect("the list is not empty")
    }
}
