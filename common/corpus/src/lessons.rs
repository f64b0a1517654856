//! The lessons with their pauses, and the tasks.

use std::collections::BTreeMap;

use anyhow::Result;
use glassraft_languages::{ENGLISH, Language};
use glassraft_search::{Entry, Kind};

use crate::blocks::{Block, blocks, plain};
use crate::sources;

/// What stands for a fact, such as the name of the leader.
const GAP: &str = "…";

pub(crate) fn entries(language: &Language) -> Result<Vec<Entry>> {
    let mut found = Vec::new();
    for name in sources::names("scenes")? {
        found.extend(
            File::read(&format!("scenes/{name}"), language)?
                .lesson(&name)
                .into_iter()
                .flatten(),
        );
    }
    for name in sources::names("tasks")? {
        let file = File::read(&format!("tasks/{name}"), language)?;
        found.extend(file.opening(Kind::Task, format!("#task={name}")));
    }
    Ok(found)
}

struct File {
    blocks: Vec<Block>,
    /// The translations of the file's texts, or `None` in English.
    translations: Option<BTreeMap<String, String>>,
}

impl File {
    fn read(path: &str, language: &Language) -> Result<Self> {
        let texts = language.po_files.get(path).into_iter().flatten();
        let pairs = texts.map(|(english, own)| (plain(english), plain(own)));
        Ok(Self {
            blocks: blocks(&sources::read(&format!("docs/{path}.md"))?),
            translations: (language.tag != ENGLISH).then(|| pairs.collect()),
        })
    }

    fn translated(&self, english: &str) -> Option<String> {
        match &self.translations {
            Some(texts) => texts.get(&plain(english)).cloned(),
            None => Some(plain(english)),
        }
    }

    fn setting(&self, name: &str) -> Option<&str> {
        let Block::Settings(settings) = self.blocks.first()? else {
            return None;
        };
        settings
            .lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    }

    /// The title and what precedes the first heading. Nothing else is read of a task, so no hint or solution can leak.
    fn opening(&self, kind: Kind, address: String) -> Option<Entry> {
        let title = self.translated(self.setting("title")?)?;
        let mut entry = Entry {
            kind,
            names: vec![title.clone()],
            title,
            address,
            ..Entry::default()
        };
        for block in self
            .blocks
            .iter()
            .take_while(|block| !matches!(block, Block::Step(_)))
        {
            self.add(block, &mut entry);
        }
        entry.line = entry.paragraphs.first()?.clone();
        Some(entry)
    }

    /// The whole lesson, and then each pause.
    fn lesson(&self, name: &str) -> Option<Vec<Entry>> {
        let mut whole = self.opening(Kind::Lesson, format!("#scene={name}"))?;
        let takeaway = self
            .setting("remember")
            .and_then(|text| self.translated(text));
        whole.paragraphs.extend(takeaway.clone());
        let line = takeaway.unwrap_or_else(|| whole.line.clone());
        // A lesson on several systems is one table, whose columns have no addresses.
        let has_pauses = self
            .setting("system")
            .is_none_or(|systems| !systems.contains(','));
        let mut pauses = Vec::new();
        let mut place = None;
        for block in self
            .blocks
            .iter()
            .skip_while(|block| !matches!(block, Block::Step(_)))
        {
            if let Block::Step(heading) = block {
                place = self.translated(heading).filter(|text| !text.contains('{'));
            }
            if has_pauses && matches!(block, Block::Step(_) | Block::RightAnswer) {
                pauses.push(Entry {
                    title: whole.title.clone(),
                    place: place.clone().unwrap_or_default(),
                    line: line.clone(),
                    address: format!("{}&pause={}", whole.address, pauses.len() + 1),
                    ..Entry::default()
                });
            }
            self.add(block, pauses.last_mut().unwrap_or(&mut whole));
        }
        pauses.insert(0, whole);
        Some(pauses)
    }

    /// Adds a block to an entry. The answers to a question are left out, because most of them are wrong.
    fn add(&self, block: &Block, entry: &mut Entry) {
        match block {
            Block::Step(text) | Block::Paragraph(text) => entry
                .paragraphs
                .extend(self.translated(text).as_deref().map(without_facts)),
            Block::Question(asked) => entry.questions.extend(self.translated(asked)),
            _ => {}
        }
    }
}

/// Replaces each `{name}`, whose value only a run can tell.
fn without_facts(text: &str) -> String {
    Vec::from_iter(text.split(['{', '}']).step_by(2)).join(GAP)
}
