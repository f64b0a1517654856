//! The options of `curl`, read by its own rule: a word of short options ends with the first that has a value, and
//! the value is the rest of the word or the next one. So `-sXPUT` is `-s -X PUT`.

use crate::clients::input::Stop;

/// What an option means here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Meaning {
    Method,
    /// Data to send, which `@` takes from a file.
    Data,
    /// Data to send as it is.
    RawData,
    Url,
    Output,
    WriteOut,
    Include,
    Silent,
    ShowError,
    Verbose,
    Fail,
    /// An option with a value that makes no difference here.
    Ignored,
    /// An option without a value that makes no difference here.
    IgnoredFlag,
    Help,
    Version,
}

impl Meaning {
    fn has_value(self) -> bool {
        matches!(
            self,
            Self::Method
                | Self::Data
                | Self::RawData
                | Self::Url
                | Self::Output
                | Self::WriteOut
                | Self::Ignored
        )
    }
}

/// The short name, if there is one, and the long name of each option.
const OPTIONS: &[(Option<char>, &str, Meaning)] = &[
    (Some('X'), "request", Meaning::Method),
    (Some('d'), "data", Meaning::Data),
    (None, "data-ascii", Meaning::Data),
    (None, "data-binary", Meaning::Data),
    (None, "json", Meaning::Data),
    (None, "data-raw", Meaning::RawData),
    (None, "url", Meaning::Url),
    (Some('o'), "output", Meaning::Output),
    (Some('w'), "write-out", Meaning::WriteOut),
    (Some('i'), "include", Meaning::Include),
    (Some('s'), "silent", Meaning::Silent),
    (Some('S'), "show-error", Meaning::ShowError),
    (Some('v'), "verbose", Meaning::Verbose),
    (Some('f'), "fail", Meaning::Fail),
    (Some('h'), "help", Meaning::Help),
    (Some('V'), "version", Meaning::Version),
    (Some('H'), "header", Meaning::Ignored),
    (Some('A'), "user-agent", Meaning::Ignored),
    (Some('m'), "max-time", Meaning::Ignored),
    (Some('u'), "user", Meaning::Ignored),
    (None, "connect-timeout", Meaning::Ignored),
    (None, "retry", Meaning::Ignored),
    (Some('L'), "location", Meaning::IgnoredFlag),
    (Some('k'), "insecure", Meaning::IgnoredFlag),
    (Some('g'), "globoff", Meaning::IgnoredFlag),
    (Some('N'), "no-buffer", Meaning::IgnoredFlag),
    (Some('4'), "ipv4", Meaning::IgnoredFlag),
    (Some('#'), "progress-bar", Meaning::IgnoredFlag),
    (None, "compressed", Meaning::IgnoredFlag),
    (None, "http1.1", Meaning::IgnoredFlag),
    (None, "no-progress-meter", Meaning::IgnoredFlag),
];

/// The other options of the real program that Consul's documentation and tutorials use.
const LACKING: [&str; 10] = [
    "-F",
    "--form",
    "-G",
    "--get",
    "-I",
    "--head",
    "-O",
    "-T",
    "--upload-file",
    "--data-urlencode",
];

/// Where the user finds help.
const TRY: &str = "curl: try 'curl --help' or 'curl --manual' for more information";

/// The command line of a request.
#[derive(Clone, Debug, Default)]
pub(super) struct Options<'a> {
    pub(super) method: Option<&'a str>,
    pub(super) body: Option<String>,
    pub(super) url: &'a str,
    /// What to print after the response.
    pub(super) write_out: &'a str,
    pub(super) shows_headers: bool,
    pub(super) shows_connection: bool,
    pub(super) hides_errors: bool,
    pub(super) hides_body: bool,
    pub(super) fails: bool,
    /// What the program says before it does anything.
    pub(super) warning: String,
}

impl<'a> Options<'a> {
    /// Reads the words after `curl`. `input` is what the program reads for `-d @-`.
    pub(super) fn parse(words: &'a [String], input: Option<&str>) -> Result<Self, Stop> {
        let mut options = Self::default();
        let mut is_silent = false;
        let mut shows_errors = false;
        let mut words = words.iter().map(String::as_str);
        while let Some(word) = words.next() {
            let mut left = match word.strip_prefix('-') {
                None | Some("") => {
                    options.set_url(word)?;
                    continue;
                }
                Some(left) => left,
            };
            while !left.is_empty() {
                let (meaning, rest) = find(left).ok_or_else(|| unknown(word, left))?;
                left = if meaning.has_value() { "" } else { rest };
                let value = if !meaning.has_value() {
                    ""
                } else if rest.is_empty() {
                    words.next().ok_or_else(|| {
                        Stop::new(format!("curl: option {word}: requires parameter\n{TRY}"), 2)
                    })?
                } else {
                    rest
                };
                match meaning {
                    Meaning::Method => options.method = Some(value),
                    Meaning::Data => options.add_data(value, input)?,
                    Meaning::RawData => options.add_text(value),
                    Meaning::Url => options.set_url(value)?,
                    Meaning::Output => options.hides_body = writes_nowhere(value)?,
                    Meaning::WriteOut => options.write_out = value,
                    Meaning::Include => options.shows_headers = true,
                    Meaning::Silent => is_silent = true,
                    Meaning::ShowError => shows_errors = true,
                    Meaning::Verbose => options.shows_connection = true,
                    Meaning::Fail => options.fails = true,
                    Meaning::Ignored | Meaning::IgnoredFlag => {}
                    Meaning::Help => return Err(Stop::new(usage(), 0)),
                    Meaning::Version => return Err(Stop::new("curl 7.88.1".to_owned(), 0)),
                }
            }
        }
        options.hides_errors = is_silent && !shows_errors;
        match options.url {
            "" => Err(Stop::new(format!("curl: no URL specified!\n{TRY}"), 2)),
            _ => Ok(options),
        }
    }

    fn set_url(&mut self, url: &'a str) -> Result<(), Stop> {
        if !self.url.is_empty() {
            let problem = "the simulation's curl takes one URL";
            return Err(Stop::new(problem.to_owned(), 2));
        }
        self.url = url;
        Ok(())
    }

    fn add_data(&mut self, value: &str, input: Option<&str>) -> Result<(), Stop> {
        match (value.strip_prefix('@'), input) {
            (None, _) => self.add_text(value),
            (Some("-"), None) => return Err(Stop::NeedsInput),
            (Some("-"), Some(input)) => self.add_text(input),
            (Some(file), _) => {
                self.warning = format!(
                    "Warning: Couldn't read data from file \"{file}\", this makes an empty POST."
                );
                self.add_text("");
            }
        }
        Ok(())
    }

    fn add_text(&mut self, text: &str) {
        self.body = Some(match self.body.take() {
            Some(body) => format!("{body}&{text}"),
            None => text.to_owned(),
        });
    }
}

/// The meaning of the first option in a word without its dash, and what follows it.
fn find(word: &str) -> Option<(Meaning, &str)> {
    if let Some(name) = word.strip_prefix('-') {
        let found = OPTIONS.iter().find(|(_, long, _)| *long == name);
        return found.map(|(.., meaning)| (*meaning, ""));
    }
    let mut letters = word.chars();
    let letter = letters.next()?;
    let found = OPTIONS.iter().find(|(short, ..)| *short == Some(letter));
    found.map(|(.., meaning)| (*meaning, letters.as_str()))
}

fn unknown(word: &str, left: &str) -> Stop {
    let letter: String = left.chars().take(1).collect();
    let option = if word.starts_with("--") {
        word.to_owned()
    } else {
        format!("-{letter}")
    };
    if LACKING.contains(&&*option) {
        Stop::new(format!("the simulation's curl has no {option}"), 2)
    } else {
        Stop::new(format!("curl: option {word}: is unknown\n{TRY}"), 2)
    }
}

/// Whether an output file swallows the response. There are no other files.
fn writes_nowhere(file: &str) -> Result<bool, Stop> {
    match file {
        "-" => Ok(false),
        "/dev/null" => Ok(true),
        _ => {
            let problem = "the simulation has no files: curl can write to - and to /dev/null";
            Err(Stop::new(problem.to_owned(), 23))
        }
    }
}

/// The text of `curl --help`: the options that make a difference here.
fn usage() -> String {
    let mut text = "Usage: curl [options...] <url>".to_owned();
    for (short, long, meaning) in OPTIONS {
        if matches!(meaning, Meaning::Ignored | Meaning::IgnoredFlag) {
            continue;
        }
        let short = short.map_or("   ".to_owned(), |short| format!("-{short},"));
        let value = if meaning.has_value() { " <value>" } else { "" };
        text += &format!("\n {short} --{long}{value}");
    }
    text
}
