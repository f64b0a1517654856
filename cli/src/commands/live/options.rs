//! The options of `glassraft live`.

use std::ffi::OsString;
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_run::Recording;
use glassraft_share::run_log::Reader;
use glassraft_world::{MAX_NODES, Setup, SystemKind};

use super::attached::AccessOptions;
use super::settings::Setting;
use super::tls::TlsOptions;
use crate::arguments::{
    number, option, parsed, path_operand, path_option, repeatable, subcommand, switch, value,
};
use crate::programs::ProgramCommand;
use crate::token::random_token;
use crate::{built_in, input};

/// etcd's port for clients. The app has the port before it.
const DEFAULT_PORT: u16 = 2379;

/// The largest quota that a setup can have. Clients write much more here than people do in the app.
const DEFAULT_QUOTA_BYTES: u64 = 1 << 30;

const DEFAULT_NODES: u8 = 3;

const DEFAULT_SEED: u64 = 1;

const USAGE: &str = "\
glassraft live [OPTIONS]
       glassraft live FILE|LINK [OPTIONS]
       glassraft live --program COMMAND [OPTIONS]
       glassraft live --attach [URL,URL…] [OPTIONS]";

const DESCRIPTION: &str = "\
Runs a simulated cluster in real time. Each node has its own endpoint for etcd clients, which serves both gRPC and \
the JSON gateway of etcd 3.7. The app is served on a separate port, and every browser that opens it sees the same \
cluster. Press Ctrl-C to stop.";

const PROGRAM_HELP: &str = "\
Run your own program on every node instead of etcd. It must speak Maelstrom's protocol, with one JSON message per \
line. See `glassraft manual your-own-nodes'.";

const NOTES: &str = "\
The URL printed after `act' contains the access token. A browser that opens it can inject faults, whereas all others \
can only watch. A real cluster cannot be watched without the token. A script can inject faults by posting console commands (see `glassraft exec --help'):

  curl -H 'Authorization: Bearer TOKEN' -d 'kill leader' http://127.0.0.1:2378/lab

The response body contains the command's output, and the X-Exit-Status header contains its exit status. If you post \
to /lab?strict=yes, a failed command results in an HTTP error. /state.json reports the leader and the state of each \
node, /link returns the run so far as a link, and /run.json returns it as a scenario file.";

pub(crate) fn command() -> Command {
    let summary = "Run a cluster in real time for etcd clients and browsers";
    subcommand("live", summary, DESCRIPTION)
        .override_usage(USAGE)
        .args([
            path_operand("start", "FILE|LINK")
                .help("Continue the run that is saved in this scenario file, session file or link."),
            // Further words are refused, but the message depends on whether they belong to `--program`.
            repeatable(path_operand("surplus", "WORD")).hide(true),
            option("port", "P").visible_alias("node-port").value_parser(number::<u16>).help(format!(
                "Serve the first node on port P, the other nodes on the ports after it, and the app on the port \
                 before it. The default is {DEFAULT_PORT}. Use 0 to pick free ports automatically."
            )),
            option("app-port", "P")
                .value_parser(number::<u16>)
                .help("Serve the app on this port, instead of the one before the first node's."),
            option("listen", "ADDRESS")
                .value_parser(parsed::<IpAddr>)
                .help("Serve the app on this IP address. The default is 127.0.0.1; use 0.0.0.0 to let other machines \
                       watch. The nodes stay on the loopback interface."),
            option("node-listen", "ADDRESS")
                .value_parser(parsed::<IpAddr>)
                .help("Serve the nodes on this IP address, such as 0.0.0.0 for clients on other machines. As with a \
                       real etcd, any client of a node can change its data and members without the token."),
            option("token", "TOKEN")
                .value_parser(parse_token)
                .help("Require this access token for injecting faults, for reading the console, and for seeing a real cluster. By default, a random one is generated."),
            path_option("record", "FILE")
                .help("Record the run to FILE as it happens. If FILE already contains a run, continue it."),
            switch("exit-on-eof")
                .help("Exit when standard input is closed, so that the cluster stops with the program that started \
                       it."),
        ])
        .next_help_heading("Starting a new cluster")
        .arg(option("program", "COMMAND").help(PROGRAM_HELP))
        .args(Setting::arguments())
        .next_help_heading("Serving clients over TLS")
        .args(TlsOptions::arguments())
        .next_help_heading("Attaching to a real cluster")
        .args(AccessOptions::arguments())
        .next_help_heading(None)
        .after_help(NOTES)
}

fn parse_token(text: &str) -> anyhow::Result<String> {
    ensure!(!text.is_empty(), "the token must not be empty");
    Ok(text.to_owned())
}

/// Reads the saved run that the command line names.
///
/// # Errors
/// The saved run is invalid, or the word is a part of the command of `--program`.
pub(crate) fn read_start(matches: &ArgMatches) -> anyhow::Result<Option<Recording>> {
    let Some(word) = value::<OsString>(matches, "start") else {
        return Ok(None);
    };
    let place = |id| matches.index_of(id);
    ensure!(
        place("program").is_none() || place("start") < place("program"),
        "--program: put quotes around the whole command, including `{}'",
        word.display()
    );
    if let Some(surplus) = value::<OsString>(matches, "surplus") {
        bail!("unexpected argument {surplus:?}; `glassraft live --help' shows the usage");
    }
    let (name, text) =
        input::read_file_or_link(&word).map_err(|error| built_in::explain_no_run(&word, error))?;
    input::read_recording(&text).context(name).map(Some)
}

#[derive(Debug)]
pub(super) struct Options {
    pub(super) setup: Setup,
    pub(super) seed: u64,
    /// The settings from which `setup` and `seed` were made: the last one of each name.
    settings: Vec<Setting>,
    /// The port of the first node; 0 for any free ports.
    pub(super) port: u16,
    /// The port of the app, unless that is the one before `port`.
    pub(super) app_port: Option<u16>,
    /// The address of the app.
    pub(super) listen: IpAddr,
    /// The address of the nodes.
    pub(super) node_listen: IpAddr,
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
        let loopback = IpAddr::from(Ipv4Addr::LOCALHOST);
        let listen = value(matches, "listen").unwrap_or(loopback);
        // Letting other machines watch must not let them act.
        let local = if listen.is_loopback() {
            listen
        } else {
            loopback
        };
        let mut options = Self {
            setup: Setup {
                nodes: DEFAULT_NODES,
                ..Setup::default()
            },
            seed: DEFAULT_SEED,
            settings: Setting::given(matches),
            port: value(matches, "port").unwrap_or(DEFAULT_PORT),
            app_port: value(matches, "app-port"),
            listen,
            node_listen: value(matches, "node-listen").unwrap_or(local),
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
            options.setup.system = SystemKind::Maelstrom;
        }
        options
            .setup
            .validate()
            .context("cannot start the cluster")?;
        if options.token.is_empty() {
            options.token = random_token()?;
        }
        Ok(options)
    }

    /// What each node runs, if that is a program.
    ///
    /// # Errors
    /// The current directory does not exist or cannot be read.
    pub(super) fn command(&self) -> anyhow::Result<Option<ProgramCommand>> {
        let typed = self.program.as_deref().map(ProgramCommand::typed);
        Ok(typed.transpose()?.map(|command| ProgramCommand {
            counts_from_zero: self.counts_from_zero(),
            ..command
        }))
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
            "--node-count can only be used with --program"
        );
        if let Some(start) = &self.start {
            ensure!(
                self.settings.is_empty() && self.program.is_none() && !self.access.is_attached,
                "a saved run has its own nodes and settings, so it cannot be combined with options such as --nodes, \
                 --program or --attach"
            );
            let system = start.setup.system;
            ensure!(
                system == SystemKind::Etcd,
                "the saved run simulates {}, but a live cluster can only continue a run of etcd",
                system.name()
            );
        }
        let is_simulated =
            !self.settings.is_empty() || self.program.is_some() || self.tls.is_used();
        ensure!(
            !self.access.is_attached || !(is_simulated || self.record.is_some()),
            "--attach shows a real cluster, so it cannot be combined with options for a simulated one, such as \
             --nodes or --record"
        );
        if self.program.is_some() {
            let mut settings = self.settings.iter();
            if let Some(setting) = settings.find(|setting| setting.is_of_etcd()) {
                bail!(
                    "--{} applies only to etcd, so it cannot be combined with --program",
                    setting.name()
                );
            }
            ensure!(
                !self.tls.is_used(),
                "--program cannot be combined with TLS options, because its nodes have no client endpoints"
            );
        }
        ensure!(
            self.port != 1,
            "--port cannot be 1, because the app uses the port before the first node's"
        );
        let has_node_ports = self.port != 0 && self.program.is_none() && !self.access.is_attached;
        let last = self.port.saturating_add(u16::from(MAX_NODES) - 1);
        ensure!(
            !has_node_ports
                || self
                    .app_port
                    .is_none_or(|port| !(self.port..=last).contains(&port)),
            "--app-port cannot be from {} to {last}, because these ports are kept for the nodes",
            self.port
        );
        let is_plain = |char: char| char.is_ascii_alphanumeric() || "-._~".contains(char);
        ensure!(
            self.token.chars().all(is_plain),
            "--token may contain only letters, digits and the characters -._~ because it becomes part of a URL"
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
            self.program.is_some() || run.setup().system == SystemKind::Etcd,
            "{file} contains a run of {}, which cannot be continued; to view it, run `glassraft open {file}'",
            run.setup().system.name()
        );
        let start = self.start.as_ref();
        ensure!(
            start.is_none_or(|start| (&start.setup, start.seed) == (run.setup(), run.seed())),
            "{file} contains a different run from the saved one that you named; record to another file"
        );
        for setting in &self.settings {
            let mut setup = run.setup().clone();
            let mut seed = run.seed();
            setting.apply(&mut setup, &mut seed)?;
            ensure!(
                (&setup, seed) == (run.setup(), run.seed()),
                "{file} contains a run that was started with a different --{}; omit the option or record to another \
                 file",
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

    #[test]
    fn the_nodes_stay_on_loopback_when_other_machines_may_watch() {
        let addresses = |line: &str| {
            let matches = command().get_matches_from(line.split(' '));
            let options = Options::read(&matches).expect("the options are valid");
            format!("{} {}", options.listen, options.node_listen)
        };
        assert_eq!(addresses("live --listen 0.0.0.0"), "0.0.0.0 127.0.0.1");
        assert_eq!(addresses("live --listen 192.0.2.7"), "192.0.2.7 127.0.0.1");
        assert_eq!(addresses("live --listen ::1"), "::1 ::1");
        assert_eq!(addresses("live --node-listen 0.0.0.0"), "127.0.0.1 0.0.0.0");
    }
}
