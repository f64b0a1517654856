//! The random inputs.

use glassraft_run::{Branch, BranchId, RecordedAction, Recording, RunPosition, SavedBranch};
use glassraft_share::{Scenario, Session, link, scenario, session};
use glassraft_tests::forge;
use glassraft_tests::recordings::{self, Random};

/// The number of inputs that are derived from one recording.
const INPUTS_PER_RECORDING: u32 = 64;

/// Numbers at limits and boundaries.
const EXTREMES: [u64; 14] = [
    0,
    1,
    15,
    16,
    127,
    128,
    255,
    65_535,
    100_000,
    4_000_000,
    4_000_001,
    u32::MAX as u64,
    u64::MAX >> 1,
    u64::MAX,
];

/// Generates inputs from a seed.
#[derive(Debug)]
pub struct InputGenerator {
    random: Random,
    inputs_left: u32,
    link: String,
    /// The bytes in the link.
    content: Vec<u8>,
    /// The bytes in the link of the previous recording, for combinations.
    previous_content: Vec<u8>,
    scenario: String,
    session: String,
}

impl InputGenerator {
    /// A generator with this seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self {
            random: Random::new(seed),
            inputs_left: 0,
            link: String::new(),
            content: Vec::new(),
            previous_content: Vec::new(),
            scenario: String::new(),
            session: String::new(),
        }
    }

    /// The next input.
    pub fn next_input(&mut self) -> String {
        if self.inputs_left == 0 {
            self.inputs_left = INPUTS_PER_RECORDING;
            let actions = self.random.index(8);
            let mut recording = recordings::any(&mut self.random, actions);
            // A recording without actions and with the default setup has a short link, without
            // these bytes.
            recording.setup.network.loss_ppm += u32::from(recording.setup.network.loss_ppm == 0);
            self.use_recording(&recording);
        }
        self.inputs_left -= 1;
        let random = &mut self.random;
        match random.below(16) {
            0 => noise(random),
            1 => self.link.clone(),
            2 | 3 => corrupted(random, self.link.as_bytes()),
            4..=8 => {
                let mut bytes = self.content.clone();
                corrupt_content(random, &mut bytes, &self.previous_content);
                forge::seal_deflated(&stored(&bytes))
            }
            9 => {
                let mut deflated = stored(&self.content);
                corrupt(random, &mut deflated);
                forge::seal_deflated(&deflated)
            }
            10 => forge::seal_deflated(&stored(&random_numbers(random))),
            11 => corrupted(random, b"nodes=5&seed=42"),
            12..=14 => corrupt_json(random, &self.scenario),
            _ => corrupt_json(random, &self.session),
        }
    }

    fn use_recording(&mut self, recording: &Recording) {
        self.link = link::encode(recording).expect("the recording is within the limits");
        let content = forge::open(&self.link).expect("the link is valid");
        self.previous_content = std::mem::replace(&mut self.content, content);
        self.scenario.clear();
        let written = Scenario {
            title: Some("any".to_owned()),
            description: None,
            recording: recording.clone(),
        };
        scenario::write(&mut self.scenario, &written).expect("writing to a string cannot fail");
        self.session.clear();
        let mut saved = Session {
            created_by: "0".to_owned(),
            ..Session::of(recording.clone(), "any".to_owned())
        };
        // Two branches that start with a part of the actions.
        for (number, count) in [(2, recording.actions.len() / 2), (3, 1)] {
            let actions: Vec<RecordedAction> =
                recording.actions.iter().take(count).cloned().collect();
            let last = actions.last();
            let head = RunPosition {
                events: 0,
                step: last.map_or(0, |last| last.step),
                at: last.map_or(0, |last| last.at),
            };
            let branch = Branch {
                id: BranchId(number),
                name: format!("branch {number}"),
                parent: Some(BranchId(1)),
                fork_point: head,
                head,
            };
            saved
                .branches
                .branches
                .push(SavedBranch { branch, actions });
        }
        session::write(&mut self.session, &saved).expect("writing to a string cannot fail");
    }
}

/// A deflate stream with one stored block, which needs no compression.
fn stored(bytes: &[u8]) -> Vec<u8> {
    let len = u16::try_from(bytes.len()).unwrap_or(u16::MAX);
    let bytes = &bytes[..usize::from(len)];
    let low = len.to_le_bytes();
    let high = (!len).to_le_bytes();
    let mut block = vec![1, low[0], low[1], high[0], high[1]];
    block.extend_from_slice(bytes);
    block
}

fn byte(random: &mut Random) -> u8 {
    random.draw().to_le_bytes()[0]
}

fn noise(random: &mut Random) -> String {
    const PREFIXES: [&str; 6] = ["", "run=1.", "#", "{", "{\"glassraft\":1,", "run="];
    let bytes: Vec<u8> = (0..random.below(60)).map(|_| byte(random)).collect();
    let prefix = PREFIXES[random.index(PREFIXES.len())];
    format!("{prefix}{}", String::from_utf8_lossy(&bytes))
}

/// Random numbers in the encoding of links.
fn random_numbers(random: &mut Random) -> Vec<u8> {
    let mut bytes = forge::varint(1);
    for _ in 0..random.below(40) {
        let number = if random.chance(40) {
            EXTREMES[random.index(EXTREMES.len())]
        } else {
            random.magnitude(64)
        };
        bytes.extend(forge::varint(number));
    }
    bytes
}

fn corrupted(random: &mut Random, text: &[u8]) -> String {
    let mut bytes = text.to_vec();
    corrupt(random, &mut bytes);
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Changes, removes or repeats some bytes.
fn corrupt(random: &mut Random, bytes: &mut Vec<u8>) {
    for _ in 0..=random.below(3) {
        if bytes.is_empty() {
            bytes.push(byte(random));
        }
        let index = random.index(bytes.len());
        match random.below(6) {
            0 => bytes[index] = byte(random),
            1 => bytes[index] ^= 1 << random.below(8),
            2 => bytes.truncate(index),
            3 => drop(bytes.remove(index)),
            4 => bytes.insert(index, byte(random)),
            _ => {
                let end = (index + random.index(20)).min(bytes.len());
                let twice = bytes[index..end].to_vec();
                bytes.splice(index..index, twice);
            }
        }
    }
}

/// Like [`corrupt`], or inserts an extreme number, or appends the end of another link.
fn corrupt_content(random: &mut Random, bytes: &mut Vec<u8>, other: &[u8]) {
    match random.below(4) {
        0 if !other.is_empty() && !bytes.is_empty() => {
            bytes.truncate(random.index(bytes.len()));
            bytes.extend_from_slice(&other[random.index(other.len())..]);
        }
        1 | 2 if !bytes.is_empty() => {
            let index = random.index(bytes.len());
            let number = forge::varint(EXTREMES[random.index(EXTREMES.len())]);
            bytes.splice(index..=index, number);
        }
        _ => corrupt(random, bytes),
    }
}

/// Corrupts JSON: replaces a number by an extreme one or by another token, removes or repeats a
/// part, or changes bytes.
fn corrupt_json(random: &mut Random, text: &str) -> String {
    const TOKENS: [&str; 12] = [
        "null",
        "-1",
        "1e300",
        "\"\"",
        "[]",
        "{}",
        "[[",
        "true",
        "\"\\ud800\"",
        ",",
        "\"n9\":",
        "}",
    ];
    let mut text = text.to_owned();
    for _ in 0..=random.below(2) {
        let digits: Vec<usize> = text
            .char_indices()
            .filter(|(_, char)| char.is_ascii_digit())
            .map(|(index, _)| index)
            .collect();
        if digits.is_empty() {
            return text;
        }
        let index = digits[random.index(digits.len())];
        match random.below(5) {
            0 | 1 => {
                let end = text[index..]
                    .find(|char: char| !char.is_ascii_digit())
                    .map_or(text.len(), |len| index + len);
                let number = EXTREMES[random.index(EXTREMES.len())].to_string();
                text.replace_range(index..end, &number);
            }
            2 => text.replace_range(index..=index, TOKENS[random.index(TOKENS.len())]),
            3 => {
                let end = (index + random.index(80)).min(text.len());
                if let Some(part) = text.get(index..end) {
                    let part = if random.chance(50) {
                        part.repeat(2)
                    } else {
                        String::new()
                    };
                    text.replace_range(index..end, &part);
                }
            }
            _ => text = corrupted(random, text.as_bytes()),
        }
    }
    text
}
