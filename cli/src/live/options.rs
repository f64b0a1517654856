//! The options of `glassraft live`.

use std::ffi::OsString;
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_core::share::run_log::Reader;
use glassraft_core::trace::Recording;
use glassraft_core::world::{Setup, SystemId};

use super::attached::AccessOptions;
use super::settings::Setting;
use super::tls::TlsOptions;
use crate::arguments::{
    option, parsed, path_operand, path_option, repeatable, subcommand, switch, value,
};
use crate::input;
use crate::programs::ProgramCommand;
use crate::token::random_token;

/// etcd's port for clients. The page has the port before it.
const DEFAULT_PORT: u16 = 2379;

/// The largest quota that a setup can have. Clients write much more here than people do in the page.
const DEFAULT_QUOTA_BYTES: u64 = 1 << 30;

const DEFAULT_NODES: u8 = 3;

const DEFAULT_SEED: u64 = 1;

const USAGE: &str = "\
glassraft live [OPTIONS]
       glassraft live FILE|LINK [OPTIONS]
       glassraft live --program COMMAND [OPTIONS]
       glassraft live --attach [URL,URL…] [OPTIONS]";

const DESCRIPTION: &str = "\
Runs a cluster in real time. Each node has an address for etcd clients: gRPC, and the JSON gateway of etcd 3.7. Another \
address serves the page, on which every browser sees the same cluster. Ctrl-C ends it.";

const PROGRAM_HELP: &str = "\
run your own program on each node, in place of etcd. It speaks the protocol of Maelstrom: lines of JSON. \
docs/your-own-nodes.md describes it";

const NOTES: &str = "\
The address that it prints with `act' contains the token. Its page may inject faults, all others only watch. A program \
injects them with a console line, which `glassraft exec --help' describes:

  curl -H 'Authorization: Bearer TOKEN' -d 'kill leader' http://127.0.0.1:2378/lab

The response has the output; the header X-Exit-Status has the exit status. With /lab?strict=yes, a line that fails is \
an HTTP error. /state.json says who leads, /link is the run so far as a link, and /run.json as a scenario file.";

pub(crate) fn command() -> Command {
    let summary = "serve a cluster in real time to etcd clients and browsers";
    subcommand("live", summary, DESCRIPTION)
        .override_usage(USAGE)
        .args([
            path_operand("start", "FILE|LINK")
                .help("continue a saved run: a scenario, a session or a link"),
            // Further words are refused, but the message depends on whether they belong to `--program`.
            repeatable(path_operand("surplus", "WORD")).hide(true),
            option("port", "P").value_parser(parsed::<u16>).help(format!(
                "port of the first node; the others follow, and the page has the port before it. The default is \
                 {DEFAULT_PORT}; 0 stands for any free ports"
            )),
            option("listen", "ADDRESS")
                .value_parser(parsed::<IpAddr>)
                .help("IP address to listen at; the default is 127.0.0.1. 0.0.0.0 lets a class connect"),
            option("token", "TOKEN")
                .value_parser(parse_token)
                .help("what a caller has to show to inject faults; the default is a random one"),
            path_option("record", "FILE")
                .help("write the run to FILE as it grows, and continue the run that is in it"),
            switch("exit-on-eof")
                .help("end when standard input ends, and so with the program that has opened it"),
        ])
        .next_help_heading("A new cluster")
        .arg(option("program", "COMMAND").help(PROGRAM_HELP))
        .args(Setting::arguments())
        .next_help_heading("TLS for clients")
        .args(TlsOptions::arguments())
        .next_help_heading("A real cluster")
        .args(AccessOptions::arguments())
        .next_help_heading(None)
        .after_help(NOTES)
}

fn parse_token(text: &str) -> anyhow::Result<String> {
    ensure!(!text.is_empty(), "it is empty");
    Ok(text.to_owned())
}

/// Reads the saved run that the command line names.
///
/// # Errors
/// It is invalid, or the word is a part of the command of `--program`.
pub(crate) fn read_start(matches: &ArgMatches) -> anyhow::Result<Option<Recording>> {
    let Some(word) = value::<OsString>(matches, "start") else {
        return Ok(None);
    };
    let place = |id| matches.index_of(id);
    ensure!(
        place("program").is_none() || place("start") < place("program"),
        "--program: put the whole command into quotes, with `{}'",
        word.display()
    );
    if let Some(surplus) = value::<OsString>(matches, "surplus") {
        bail!("unexpected argument {surplus:?}; `glassraft --help' shows the usage");
    }
    let (name, text) = input::read_file_or_link(&word)?;
    input::read_recording(&text).context(name).map(Some)
}

#[derive(Debug)]
pub(super) struct Options {
    pub(super) setup: Setup,
    pub(super) seed: u64,
    /// What `setup` and `seed` were made of: the last of each name.
    settings: Vec<Setting>,
    /// The port of the first node; 0 for any free ports.
    pub(super) port: u16,
    pub(super) listen: IpAddr,
    pub(super) tls: TlsOptions,
    /// The token that callers need to act on the cluster.
    pub(super) token: String,
    pub(super) record: Option<PathBuf>,
    /// Whether the process ends with its standard input.
    pub(super) exits_on_eof: bool,
    /// A saved run that the cluster continues.
    pub(super) start: Option<Recording>,
    /// The command line of the program on each node, which takes the place of etcd.
    pub(super) program: Option<String>,
    /// A real cluster, which takes the place of the simulated one.
    pub(super) access: AccessOptions,
}

impl Options {
    /// Reads the options, and fills in the defaults.
    ///
    /// # Errors
    /// An option is invalid, or does not go with another.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let mut options = Self {
            setup: Setup {
                nodes: DEFAULT_NODES,
                ..Setup::default()
            },
            seed: DEFAULT_SEED,
            settings: Setting::given(matches),
            port: value(matches, "port").unwrap_or(DEFAULT_PORT),
            listen: value(matches, "listen").unwrap_or(Ipv4Addr::LOCALHOST.into()),
            tls: TlsOptions::read(matches),
            token: value(matches, "token").unwrap_or_default(),
            record: value::<OsString>(matches, "record").map(PathBuf::from),
            exits_on_eof: matches.get_flag("exit-on-eof"),
            start: read_start(matches)?,
            program: value(matches, "program"),
            access: AccessOptions::read(matches),
        };
        options.check_combination()?;
        match &options.start {
            Some(start) => options.setup = start.setup.clone(),
            None => {
                if options.program.is_none() {
                    options.setup.options.quota_bytes = DEFAULT_QUOTA_BYTES;
                }
                for setting in &options.settings {
                    setting.apply(&mut options.setup, &mut options.seed)?;
                }
            }
        }
        if options.program.is_some() {
            options.setup.system = SystemId::Maelstrom;
        }
        options
            .setup
            .validate()
            .context("the cluster cannot start")?;
        if options.token.is_empty() {
            options.token = random_token()?;
        }
        Ok(options)
    }

    /// What each node runs, if that is a program.
    pub(super) fn command(&self) -> Option<ProgramCommand> {
        let counts_from_zero = self.counts_from_zero();
        let line = self.program.clone()?;
        Some(ProgramCommand {
            line,
            folder: None,
            counts_from_zero,
        })
    }

    fn counts_from_zero(&self) -> bool {
        self.settings.iter().any(Setting::counts_from_zero)
    }

    /// Refuses options that would have no effect beside others, and invalid ones.
    fn check_combination(&self) -> anyhow::Result<()> {
        self.tls.validate()?;
        self.access.validate()?;
        ensure!(
            self.program.is_some() || !self.counts_from_zero(),
            "--node-count is for a program: --program is missing"
        );
        if let Some(start) = &self.start {
            ensure!(
                self.settings.is_empty() && self.program.is_none() && !self.access.is_attached,
                "a saved run has its own nodes and settings: it takes no other options for them"
            );
            let system = start.setup.system;
            ensure!(
                system == SystemId::Etcd,
                "the saved run is one of {}; a live cluster serves clients of etcd",
                system.name()
            );
        }
        let is_simulated =
            !self.settings.is_empty() || self.program.is_some() || self.tls.is_used();
        ensure!(
            !self.access.is_attached || !(is_simulated || self.record.is_some()),
            "--attach shows a real cluster: it takes no options for a simulated one, such as --nodes or --record"
        );
        if self.program.is_some() {
            let mut settings = self.settings.iter();
            if let Some(setting) = settings.find(|setting| setting.is_of_etcd()) {
                bail!("--program: --{} is an option of etcd", setting.name());
            }
            ensure!(
                !self.tls.is_used(),
                "--program: the nodes have no addresses for clients, so there is no TLS"
            );
        }
        ensure!(
            self.port != 1,
            "--port 1: the page needs the port before that of the first node"
        );
        let is_plain = |char: char| char.is_ascii_alphanumeric() || "-._~".contains(char);
        ensure!(
            self.token.chars().all(is_plain),
            "--token: only letters, digits and -._~ are possible, because it is a part of an address"
        );
        Ok(())
    }

    /// Refuses options that contradict the run which `--record` continues. `log` is the text of its file.
    ///
    /// # Errors
    /// The run began with other options.
    pub(super) fn check_continued(&self, log: &str) -> anyhow::Result<()> {
        let file = self.record.as_deref().unwrap_or(Path::new("")).display();
        let run = Reader::new(log.lines().next().unwrap_or_default())?;
        ensure!(
            self.program.is_some() || run.setup().system == SystemId::Etcd,
            "{file} has a run of {}, which cannot be continued: `glassraft open {file}' shows it",
            run.setup().system.name()
        );
        let start = self.start.as_ref();
        ensure!(
            start.is_none_or(|start| (&start.setup, start.seed) == (run.setup(), run.seed())),
            "{file} continues another run than the saved one: record to another file"
        );
        for setting in &self.settings {
            let (mut setup, mut seed) = (run.setup().clone(), run.seed());
            setting.apply(&mut setup, &mut seed)?;
            ensure!(
                (&setup, seed) == (run.setup(), run.seed()),
                "{file} continues a run that began with another --{}: leave the option out, or record to another file",
                setting.name()
            );
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn by_default_three_nodes_listen_on_loopback_from_the_port_of_etcd() {
        let options =
            Options::read(&command().get_matches_from(["live"])).expect("no option is needed");
        assert_eq!(options.setup.nodes, 3);
        assert_eq!(
            (options.listen, options.port),
            (IpAddr::from([127, 0, 0, 1]), 2379)
        );
    }
}
