//! Runs the program for the pictures that show phones, real clients or a student's nodes.

use crate::run::{check, command};
use crate::setup::Tools;
use anyhow::{Context as _, Result};
use glassraft_webdriver::Session;
use std::io::{BufRead as _, BufReader, Read};
use std::process::{Command, Stdio};

/// Connects 24 phones, of which 17 vote.
const PHONES: &str = "for (let number = 1; number <= 24; number++) {
    const socket = new WebSocket(`ws://${location.host}/vote?${number}`);
    socket.onmessage = ({ data }) => {
        const { open, ballot } = JSON.parse(data);
        if (open !== 0 || number > 17) return;
        socket.onmessage = () => {};
        socket.send(JSON.stringify({ ballot, vote: 0, answer: number % 3 }));
    };
}";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Server {
    Class,
    Etcd,
    OwnNodes,
}

impl Server {
    pub(super) fn of_picture(name: &str) -> Option<Self> {
        match name {
            "class" => Some(Self::Class),
            "live" => Some(Self::Etcd),
            "your-own-nodes" => Some(Self::OwnNodes),
            _ => None,
        }
    }

    /// Runs the program until `record`, which receives the app's address, has returned.
    pub(super) fn run(
        self,
        session: &Session,
        tools: &Tools,
        record: impl FnOnce(&str) -> Result<()>,
    ) -> Result<()> {
        let mut program = self.command();
        let mut process = program
            .stdout(Stdio::piped())
            .spawn()
            .with_context(|| format!("cannot start {program:?}"))?;
        let result =
            addresses(process.stdout.as_mut().expect("it is piped")).and_then(|(first, app)| {
                self.connect_clients(session, tools, &first)?;
                record(&app)
            });
        // The nodes in Python then end too, because their input is closed.
        process.kill()?;
        process.wait()?;
        result
    }

    fn command(self) -> Command {
        let mut program = Command::new(crate::target().join("debug/glassraft"));
        let live = ["live", "--nodes", "3", "--port", "0"];
        match self {
            Self::Class => program
                .args(["class", "the-leader-dies", "--no-open"])
                .args(["--listen", "127.0.0.1", "--app-port", "0"]),
            Self::Etcd => program.args(live),
            Self::OwnNodes => program
                .args(live)
                .args(["--program", "python3 node.py"])
                .current_dir(crate::root().join("docs/programs")),
        };
        program
    }

    fn connect_clients(self, session: &Session, tools: &Tools, address: &str) -> Result<()> {
        match self {
            Self::Class => {
                let first = session.open_window()?;
                // Any address of that server will do, and the phones' own page would count as one more.
                session.go(&format!("{address}picture/0"))?;
                session.run(PHONES, &[])?;
                session.switch(&first)
            }
            Self::Etcd => {
                let put = ["--endpoints", address, "put", "/shelf/4", "dune"];
                check(tools.on_path(command("etcdctl").args(put)))
            }
            Self::OwnNodes => Ok(()),
        }
    }
}

/// The first address that the program prints, which is for clients, and the app's.
fn addresses(output: impl Read) -> Result<(String, String)> {
    let url = |line: String| {
        line.split(' ')
            .find(|word| word.starts_with("http://"))
            .map(str::to_owned)
    };
    let mut lines = BufReader::new(output).lines().map_while(Result::ok);
    let first = lines.next().and_then(url);
    let app = lines.find(|line| line.starts_with("act ") || line.starts_with("Glassraft is at "));
    first
        .zip(app.and_then(url))
        .context("the program printed no addresses")
}
