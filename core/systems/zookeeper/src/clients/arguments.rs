//! How `zkCli.sh` reads the arguments of its commands.
//!
//! Options stand anywhere, and several without a value can be one word: `create -se /a` is `create -s -e /a`.

use bytes::Bytes;

use crate::tree::{Path, validate};

use super::command_table::{COMMANDS, Known, list};

/// The name, the options and the other words of a line.
#[derive(Debug)]
pub(super) struct Arguments {
    known: Known,
    pub(super) name: &'static str,
    /// The options with their values.
    options: Vec<(&'static str, String)>,
    pub(super) words: Vec<String>,
}

/// Why a line is no command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Mistake {
    /// The program has no such command.
    Unknown(String),
    /// The program prints this text.
    Refused(String),
    /// The program breaks off, because it expects a number.
    Crash(String),
}

impl Mistake {
    /// What the program prints.
    pub(super) fn into_text(self) -> String {
        let (Self::Unknown(text) | Self::Refused(text) | Self::Crash(text)) = self;
        text
    }
}

impl From<String> for Mistake {
    fn from(text: String) -> Self {
        Self::Refused(text)
    }
}

impl Arguments {
    /// Reads a line.
    ///
    /// # Errors
    /// What the program says if it does not know the command, or what the simulation lacks.
    pub(super) fn parse(line: &[String]) -> Result<Self, Mistake> {
        let (name, rest) = line.split_first().ok_or_else(String::new)?;
        let known = COMMANDS
            .into_iter()
            .find(|known| known.name == name)
            .ok_or_else(|| {
                Mistake::Unknown(format!(
                    "{}Command not found: Command not found {name}",
                    list()
                ))
            })?;
        if known.lacks(None) {
            return Err(format!("{name} is not simulated").into());
        }
        let mut arguments = Self {
            known,
            name: known.name,
            options: Vec::new(),
            words: Vec::new(),
        };
        let mut unread = rest.iter();
        while let Some(word) = unread.next() {
            match word.strip_prefix('-').filter(|options| !options.is_empty()) {
                None => arguments.words.push(word.clone()),
                Some("-") => arguments.words.extend(unread.by_ref().cloned()),
                Some(options) => arguments.read_options(options, &mut unread)?,
            }
        }
        Ok(arguments)
    }

    /// Reads a word of options, and the value of the last one if it has one.
    fn read_options<'a>(
        &mut self,
        word: &str,
        rest: &mut impl Iterator<Item = &'a String>,
    ) -> Result<(), Mistake> {
        let mut left = word;
        while !left.is_empty() {
            let mut valued = self
                .known
                .valued
                .iter()
                .filter(|name| **name == word || name.len() == 1);
            let flags = &mut self.known.flags.iter();
            let (option, value) = if let Some(flag) = flags.find(|flag| left.starts_with(**flag)) {
                left = &left[flag.len()..];
                (*flag, String::new())
            } else if let Some(name) = valued.find(|name| left.starts_with(**name)) {
                let attached = std::mem::take(&mut left)[name.len()..].to_owned();
                let value = if attached.is_empty() {
                    rest.next().filter(|value| is_value(value)).cloned()
                } else {
                    Some(attached)
                };
                let missing = || {
                    let class = "org.apache.commons.cli.MissingArgumentException";
                    format!("{class}: Missing argument for option: {name}")
                };
                (*name, value.ok_or_else(missing)?)
            } else {
                let class = "org.apache.commons.cli.UnrecognizedOptionException";
                return Err(format!("{class}: Unrecognized option: -{word}").into());
            };
            if self.known.lacks(Some(option)) {
                return Err(format!("{} -{option} is not simulated", self.name).into());
            }
            self.options.push((option, value));
        }
        Ok(())
    }

    /// What the program prints if words are missing.
    pub(super) fn usage(&self) -> String {
        format!("{} {}", self.name, self.known.usage)
    }

    pub(super) fn has(&self, option: &str) -> bool {
        self.value(option).is_some()
    }

    pub(super) fn value(&self, option: &str) -> Option<&str> {
        let found = self.options.iter().find(|(name, _)| *name == option);
        found.map(|(_, value)| value.as_str())
    }

    /// The version that a write expects; `None` for any, which is also -1.
    pub(super) fn version(&self) -> Result<Option<u32>, Mistake> {
        let Some(text) = self.value("v") else {
            return Ok(None);
        };
        let version = number(text)?;
        // No node has a negative version.
        Ok((version != -1).then_some(version.cast_unsigned()))
    }

    /// A word that the command needs.
    pub(super) fn word(&self, index: usize) -> Result<&str, Mistake> {
        let word = self.words.get(index).map(String::as_str);
        Ok(word.ok_or_else(|| self.usage())?)
    }

    /// The path, which is the first word.
    pub(super) fn path(&self) -> Result<Path, Mistake> {
        let path = self.word(0)?;
        validate(path)?;
        Ok(path.into())
    }

    /// The path of a sequential node. It only has to be valid once the sequence number is appended.
    pub(super) fn sequential_path(&self) -> Result<Path, Mistake> {
        let path = self.word(0)?;
        validate(&format!("{path}1"))?;
        Ok(path.into())
    }

    /// The data behind the path.
    pub(super) fn data(&self) -> Option<Bytes> {
        let data = self.words.get(1);
        data.map(|data| Bytes::copy_from_slice(data.as_bytes()))
    }
}

/// Whether a word can be the value of an option: a negative number can, another option cannot.
fn is_value(word: &str) -> bool {
    !word.starts_with('-') || word.len() == 1 || word.parse::<f64>().is_ok()
}

/// Parses a number. An invalid one crashes the program with an uncaught `NumberFormatException`.
pub(super) fn number(text: &str) -> Result<i32, Mistake> {
    text.parse().map_err(|_| {
        let class = "java.lang.NumberFormatException";
        Mistake::Crash(format!(
            "Exception in thread \"main\" {class}: For input string: \"{text}\""
        ))
    })
}
