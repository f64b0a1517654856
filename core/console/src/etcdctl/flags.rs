//! Flags, parsed as by the `pflag` package that etcdctl uses.

use std::collections::BTreeMap;
use std::fmt;

use crate::shell::variables::Variables;
use glassraft_base::Micros;
use glassraft_base::stdio::CommandOutput;

use super::exit::ERROR;
use super::go::strconv::{parse_bool, parse_int, quote};
use super::go::time::parse_duration_us;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Bool,
    Int,
    Uint,
    Text,
    Duration,
    /// A list of texts separated by commas. If the flag is repeated, its lists are joined.
    List,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Flag {
    pub(crate) name: &'static str,
    pub(crate) shorthand: Option<char>,
    pub(crate) kind: Kind,
    /// The default as the help prints it.
    pub(crate) default: &'static str,
    pub(crate) usage: &'static str,
}

impl Flag {
    pub(crate) const fn new(
        name: &'static str,
        kind: Kind,
        default: &'static str,
        usage: &'static str,
    ) -> Self {
        Self {
            name,
            shorthand: None,
            kind,
            default,
            usage,
        }
    }

    /// A boolean flag that is off by default.
    pub(crate) const fn boolean(name: &'static str, usage: &'static str) -> Self {
        Self::new(name, Kind::Bool, "false", usage)
    }

    pub(crate) const fn short(mut self, shorthand: char) -> Self {
        self.shorthand = Some(shorthand);
        self
    }

    /// The flag in an error message.
    fn spelled(&self) -> String {
        match self.shorthand {
            Some(short) => format!("-{short}, --{}", self.name),
            None => format!("--{}", self.name),
        }
    }

    fn check(&self, value: &str) -> Result<(), String> {
        match self.kind {
            Kind::Bool => parse_bool(value).map(drop),
            Kind::Int => parse_int(value, 0).map(drop),
            Kind::Uint => match parse_int(value, 0) {
                Ok(0..) => Ok(()),
                _ => {
                    let value = quote(value.as_bytes());
                    Err(format!(
                        "strconv.ParseUint: parsing {value}: invalid syntax"
                    ))
                }
            },
            Kind::Duration => parse_duration_us(value).map(drop),
            Kind::Text | Kind::List => Ok(()),
        }
    }
}

const WRITE_OUT: Flag = Flag::new(
    "write-out",
    Kind::Text,
    "simple",
    "set the output format (fields, json, protobuf, simple, table)",
)
.short('w');

/// The flags of every command of etcdutl (`etcdutl/ctl.go`).
#[rustfmt::skip] // One flag a line reads as the table that it is.
pub(crate) const ETCDUTL_FLAGS: &[Flag] = &[
    Flag::new("timeout", Kind::Duration, "10s", "time to wait to obtain a file lock on db file, 0 to block indefinitely"),
    WRITE_OUT,
];

/// The flags of every command of etcdctl (`etcdctl/ctlv3/ctl.go`).
#[rustfmt::skip] // One flag a line reads as the table that it is.
pub(crate) const ETCDCTL_FLAGS: &[Flag] = &[
    Flag::new("auth-jwt-token", Kind::Text, "", "JWT token used for authentication (if this option is used, --user and --password should not be set)"),
    Flag::new("cacert", Kind::Text, "", "verify certificates of TLS-enabled secure servers using this CA bundle"),
    Flag::new("cert", Kind::Text, "", "identify secure client using this TLS certificate file"),
    Flag::new("command-timeout", Kind::Duration, "5s", "timeout for short running command (excluding dial timeout)"),
    Flag::boolean("debug", "enable client-side debug logging"),
    Flag::new("dial-timeout", Kind::Duration, "2s", "dial timeout for client connections"),
    Flag::new("discovery-srv", Kind::Text, "", "domain name to query for SRV records describing cluster endpoints").short('d'),
    Flag::new("discovery-srv-name", Kind::Text, "", "service name to query when using DNS discovery"),
    Flag::new("endpoints", Kind::List, "127.0.0.1:2379", "gRPC endpoints"),
    Flag::boolean("hex", "print byte strings as hex encoded strings"),
    Flag::new("insecure-discovery", Kind::Bool, "true", "accept insecure SRV records describing cluster endpoints"),
    Flag::boolean("insecure-skip-tls-verify", "skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)"),
    Flag::new("insecure-transport", Kind::Bool, "true", "disable transport security for client connections"),
    Flag::new("keepalive-time", Kind::Duration, "2s", "keepalive time for client connections"),
    Flag::new("keepalive-timeout", Kind::Duration, "6s", "keepalive timeout for client connections"),
    Flag::new("key", Kind::Text, "", "identify secure client using this TLS key file"),
    Flag::new("max-recv-bytes", Kind::Int, "0", "client-side response receive limit in bytes (if 0, it defaults to \"math.MaxInt32\")"),
    Flag::new("max-request-bytes", Kind::Int, "0", "client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)"),
    Flag::new("password", Kind::Text, "", "password for authentication (if this option is used, --user option shouldn't include password)"),
    Flag::new("user", Kind::Text, "", "username[:password] for authentication (prompt if password is not supplied)"),
    WRITE_OUT,
];

/// The flag `--help` of every command.
pub(crate) const HELP: Flag = Flag::boolean("help", "").short('h');

/// An error in the words of pflag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FlagError {
    Unknown(String),
    UnknownShorthand(char, String),
    NeedsArgument(String),
    BadSyntax(String),
    Invalid {
        value: String,
        flag: String,
        why: String,
    },
}

impl fmt::Display for FlagError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown(name) => write!(f, "unknown flag: --{name}"),
            Self::UnknownShorthand(short, word) => {
                write!(f, "unknown shorthand flag: {short:?} in -{word}")
            }
            Self::NeedsArgument(flag) => write!(f, "flag needs an argument: {flag}"),
            Self::BadSyntax(word) => write!(f, "bad flag syntax: {word}"),
            Self::Invalid { value, flag, why } => {
                let value = quote(value.as_bytes());
                write!(f, "invalid argument {value} for {flag:?} flag: {why}")
            }
        }
    }
}

/// The flags and arguments of a line.
#[derive(Clone, Debug, Default)]
pub(crate) struct FlagSet {
    /// The values of the given flags by name. Each has passed `Flag::check`.
    values: BTreeMap<&'static str, String>,
    pub(crate) arguments: Vec<String>,
}

impl FlagSet {
    /// Parses the words after a command. Flags and arguments can be mixed.
    pub(crate) fn parse(known: &[&'static Flag], words: &[String]) -> Result<Self, FlagError> {
        let mut parsed = Self::default();
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if word == "--" {
                parsed.arguments.extend(words.cloned());
                break;
            }
            if let Some(long) = word.strip_prefix("--") {
                parsed.parse_long(known, word, long, &mut words)?;
            } else if let Some(short) = word.strip_prefix('-').filter(|rest| !rest.is_empty()) {
                parsed.parse_short(known, short, &mut words)?;
            } else {
                parsed.arguments.push(word.clone());
            }
        }
        Ok(parsed)
    }

    fn parse_long<'a>(
        &mut self,
        known: &[&'static Flag],
        word: &str,
        long: &str,
        words: &mut impl Iterator<Item = &'a String>,
    ) -> Result<(), FlagError> {
        if long.starts_with(['-', '=']) {
            return Err(FlagError::BadSyntax(word.to_owned()));
        }
        let (name, value) = match long.split_once('=') {
            Some((name, value)) => (name, Some(value.to_owned())),
            None => (long, None),
        };
        let flag = known
            .iter()
            .find(|flag| flag.name == name)
            .ok_or_else(|| FlagError::Unknown(name.to_owned()))?;
        let value = match value {
            Some(value) => value,
            None if flag.kind == Kind::Bool => "true".to_owned(),
            None => {
                let missing = || FlagError::NeedsArgument(word.to_owned());
                words.next().cloned().ok_or_else(missing)?
            }
        };
        self.set(flag, value)
    }

    /// Parses a group of shorthands: `-w json`, `-wjson`, `-w=json`, each maybe after boolean
    /// flags.
    fn parse_short<'a>(
        &mut self,
        known: &[&'static Flag],
        group: &str,
        words: &mut impl Iterator<Item = &'a String>,
    ) -> Result<(), FlagError> {
        for (index, short) in group.char_indices() {
            let rest = &group[index + short.len_utf8()..];
            let flag = known
                .iter()
                .find(|flag| flag.shorthand == Some(short))
                .ok_or_else(|| FlagError::UnknownShorthand(short, group.to_owned()))?;
            if let Some(value) = rest.strip_prefix('=') {
                return self.set(flag, value.to_owned());
            }
            if flag.kind == Kind::Bool {
                self.set(flag, "true".to_owned())?;
                continue;
            }
            let value = match rest {
                "" => words.next().cloned(),
                rest => Some(rest.to_owned()),
            };
            let missing = || FlagError::NeedsArgument(format!("{short:?} in -{group}"));
            return self.set(flag, value.ok_or_else(missing)?);
        }
        Ok(())
    }

    fn set(&mut self, flag: &'static Flag, value: String) -> Result<(), FlagError> {
        flag.check(&value).map_err(|why| FlagError::Invalid {
            value: value.clone(),
            flag: flag.spelled(),
            why,
        })?;
        match self.values.get_mut(flag.name) {
            Some(list) if flag.kind == Kind::List && !list.is_empty() => {
                if !value.is_empty() {
                    list.extend([",", &value]);
                }
            }
            _ => _ = self.values.insert(flag.name, value),
        }
        Ok(())
    }

    /// Sets the global flags that the environment has, such as `ETCDCTL_ENDPOINTS`. Like etcdctl, it ignores invalid
    /// values, and refuses a flag that is in the line as well.
    pub(crate) fn read_environment(&mut self, variables: &Variables) -> Result<(), CommandOutput> {
        for flag in ETCDCTL_FLAGS {
            let name = flag.name.to_uppercase().replace('-', "_");
            let name = format!("ETCDCTL_{name}");
            let Some(value) = variables.exported(&name).filter(|value| !value.is_empty()) else {
                continue;
            };
            if self.get(flag.name).is_some() {
                let message = format!(
                    "pkg/flags: conflicting environment variable {name:?} is shadowed by corresponding command-line flag (either unset environment variable or disable flag)"
                );
                return Err(CommandOutput::failure(message, ERROR));
            }
            let _ignored_if_invalid = self.set(flag, value.to_owned());
        }
        Ok(())
    }

    /// The value of a flag that was given.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.values.get(name).map(String::as_str)
    }

    /// The value of a text flag whose default is empty.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.get(name).unwrap_or_default()
    }

    /// The value of a boolean flag that is off by default.
    pub(crate) fn is_set(&self, name: &str) -> bool {
        self.is_set_or(name, false)
    }

    pub(crate) fn is_set_or(&self, name: &str, default: bool) -> bool {
        let value = self.get(name).and_then(|value| parse_bool(value).ok());
        value.unwrap_or(default)
    }

    /// The value of an integer flag whose default is 0.
    pub(crate) fn int(&self, name: &str) -> i64 {
        self.int_or(name, 0)
    }

    pub(crate) fn int_or(&self, name: &str, default: i64) -> i64 {
        let value = self.get(name).and_then(|value| parse_int(value, 0).ok());
        value.unwrap_or(default)
    }

    /// The value of a flag for a duration, if it was given.
    pub(crate) fn duration_us(&self, name: &str) -> Option<Micros> {
        Some(parse_duration_us(self.get(name)?).unwrap_or_default())
    }

    pub(crate) fn command_timeout_us(&self) -> Micros {
        let value = self.get("command-timeout").unwrap_or("5s");
        parse_duration_us(value).unwrap_or_default()
    }
}

/// How many words a flag takes: 2 if its value is a word of its own. Like cobra's `stripFlags`,
/// it assumes so for unknown flags.
pub(crate) fn word_count(known: &[&'static Flag], word: &str) -> usize {
    let is_alone = match word.strip_prefix("--") {
        Some(long) => !long.contains('='),
        None => word.chars().count() == 2,
    };
    let flag = match word.strip_prefix("--") {
        Some(name) => known.iter().find(|flag| flag.name == name),
        None => known.iter().find(|flag| {
            let short = word.chars().nth(1);
            flag.shorthand.is_some() && flag.shorthand == short
        }),
    };
    let is_bool = flag.is_some_and(|flag| flag.kind == Kind::Bool);
    let is_flag = word.len() > 1 && word.starts_with('-');
    if is_flag && is_alone && !is_bool {
        2
    } else {
        1
    }
}
