//! The same lines take a real etcd and the console through a restore, a new member and a forced cluster.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use glassraft_console::BlockingConsole;
use glassraft_tests::real_etcd::{Member, free_members};
use glassraft_world::Setup;

use crate::live::wait_until;

/// The console, and real programs in a folder of their own.
struct Both {
    console: BlockingConsole,
    folder: PathBuf,
    servers: BTreeMap<String, Child>,
}

impl Drop for Both {
    fn drop(&mut self) {
        for server in self.servers.values_mut() {
            // Both fail only if the process has exited already.
            let _ = server.kill();
            let _ = server.wait();
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

impl Both {
    fn real(&self, line: &str) -> Command {
        let mut words = line.split_whitespace();
        let mut command = Command::new(words.next().expect("a program"));
        command.args(words).current_dir(&self.folder);
        command
    }

    /// Whether a line succeeds, and what it prints: first in reality, then in the console.
    fn run(&mut self, line: &str) -> [(bool, String); 2] {
        let real = self.real(line).output().expect("etcd is installed");
        let bytes = [real.stdout, real.stderr].concat();
        [
            (
                real.status.success(),
                String::from_utf8_lossy(&bytes).into_owned(),
            ),
            self.simulate(line),
        ]
    }

    fn simulate(&mut self, line: &str) -> (bool, String) {
        let (text, exit) = self
            .console
            .run_line_with_status(line)
            .expect("the line is complete");
        (
            exit == 0,
            text.split_once('\n')
                .expect("the line is echoed")
                .1
                .to_owned(),
        )
    }

    fn expect(&mut self, line: &str, succeeds: bool, part: &str) {
        for (has_succeeded, text) in self.run(line) {
            assert!(
                has_succeeded == succeeds && text.contains(part),
                "{line}\n{text}"
            );
        }
    }

    /// `etcdctl` sends its deadline along with the request, so a real server may report it before the client does.
    /// In the console, the client always comes first.
    fn expect_timeout(&mut self, line: &str) {
        const BY_CLIENT: &str = "Error: context deadline exceeded";
        const BY_SERVER: [&str; 2] = [
            "Error: etcdserver: request timed out",
            "Error: etcdserver: request timed out, possibly due to connection lost",
        ];
        let [real, simulated] = self.run(line).map(|(has_succeeded, text)| {
            assert!(!has_succeeded, "{line}\n{text}");
            text
        });
        let prints = |text: &str, error: &str| text.lines().any(|it| it == error);
        assert!(prints(&simulated, BY_CLIENT), "{line}\n{simulated}");
        assert!(
            prints(&real, BY_CLIENT) || BY_SERVER.iter().any(|error| prints(&real, error)),
            "{line}\n{real}"
        );
    }

    fn start(&mut self, member: &Member, flags: &str) {
        let line = etcd(member, flags);
        let server = self
            .real(&line)
            .stderr(Stdio::null())
            .spawn()
            .expect("etcd is installed");
        self.servers.insert(member.name.clone(), server);
        let (has_started, text) = self.simulate(&line);
        assert!(has_started, "{line}\n{text}");
    }

    fn stop(&mut self, member: &Member) {
        let mut server = self.servers.remove(&member.name).expect("it runs");
        server.kill().and_then(|()| server.wait()).expect("it ends");
        assert!(self.simulate(&format!("docker stop {}", member.name)).0);
    }

    fn wait_for(&self, member: &Member) {
        let health = etcdctl(
            member,
            "endpoint health --dial-timeout 200ms --command-timeout 200ms",
        );
        wait_until("etcd serves clients", || {
            self.real(&health)
                .output()
                .is_ok_and(|it| it.status.success())
        });
    }

    /// The lines of the output that name one of these fields, sorted.
    fn fields(&mut self, member: &Member, command: &str, names: &[&str]) -> [Vec<String>; 2] {
        self.run(&etcdctl(member, &format!("{command} -w fields")))
            .map(|(_, text)| {
                let named = text.lines().filter(|line| {
                    names
                        .iter()
                        .any(|name| line.starts_with(&format!("\"{name}\"")))
                });
                let mut lines: Vec<String> = named.map(str::to_owned).collect();
                assert!(!lines.is_empty(), "{text}");
                lines.sort();
                lines
            })
    }

    fn compare(&mut self, member: &Member) {
        self.wait_for(member);
        let [real, simulated] = self.fields(
            member,
            "get colour",
            &["Revision", "ModRevision", "Version", "Value"],
        );
        assert_eq!(simulated, real);
        let [real_members, members] = self.fields(
            member,
            "member list",
            &["Name", "PeerURL", "ClientURL", "IsLearner"],
        );
        assert_eq!(members, real_members);
    }
}

fn etcd(member: &Member, flags: &str) -> String {
    let name = &member.name;
    let client = member.client_url();
    let peer = member.peer_url();
    format!(
        "etcd --name {name} --listen-client-urls {client} --advertise-client-urls {client} --listen-peer-urls {peer} \
             --initial-advertise-peer-urls {peer} --heartbeat-interval 50 --election-timeout 500 {flags}"
    )
}

fn etcdctl(member: &Member, command: &str) -> String {
    format!("etcdctl --endpoints {} {command}", member.client_url())
}

#[test]
fn the_life_of_a_cluster_has_the_outcomes_of_a_real_one() {
    let mut members = free_members(2).expect("there are free ports");
    members[0].name = "oak".to_owned();
    members[1].name = "elm".to_owned();
    let oak = &members[0];
    let elm = &members[1];
    let mut both = Both {
        console: BlockingConsole::new(
            Setup {
                nodes: 1,
                ..Setup::default()
            },
            7,
        )
        .expect("the setup is valid"),
        folder: std::env::temp_dir().join(format!("glassraft-life-{}", oak.client)),
        servers: BTreeMap::new(),
    };
    fs::create_dir_all(&both.folder).expect("the folder is new");
    let alone = format!("--initial-cluster oak={}", oak.peer_url());
    let pair = format!("{alone},elm={}", elm.peer_url());
    both.start(oak, &alone);
    both.compare(oak);
    for command in ["put colour green", "snapshot save a.db", "put colour red"] {
        both.expect(&etcdctl(oak, command), true, "");
    }

    for member in &members {
        let name = &member.name;
        let peer = member.peer_url();
        let restore = format!(
            "etcdutl snapshot restore a.db --name {name} --data-dir {name}.new {pair} \
             --initial-advertise-peer-urls {peer} --bump-revision 100 --mark-compacted"
        );
        both.expect(&restore, true, "");
        both.expect(&restore, false, "not empty");
    }
    both.compare(oak);
    both.stop(oak);
    both.start(oak, "--data-dir oak.new");
    both.start(elm, "--data-dir elm.new");
    both.wait_for(elm);
    both.compare(oak);

    // A snapshot makes etcd write its database, so the kill cannot come before it has stored the commit.
    both.expect(&etcdctl(oak, "put colour blue"), true, "OK");
    both.expect(&etcdctl(oak, "snapshot save b.db"), true, "saved");
    let ids = both.fields(oak, "get colour", &["ClusterID", "MemberID"]);
    both.stop(elm);
    both.expect_timeout(&etcdctl(oak, "put colour grey --command-timeout 200ms"));
    both.stop(oak);
    both.start(oak, "--data-dir oak.new --force-new-cluster");
    both.compare(oak);
    assert_eq!(
        both.fields(oak, "get colour", &["ClusterID", "MemberID"]),
        ids
    );

    let joining = format!("--data-dir elm.new {pair} --initial-cluster-state existing");
    both.expect("rm -rf elm.new", true, "");
    both.expect(&etcd(elm, &joining), false, "member count is unequal");
    both.expect(
        &etcdctl(
            oak,
            &format!("member add elm --peer-urls {}", elm.peer_url()),
        ),
        true,
        "ETCD_NAME=\"elm\"",
    );
    both.start(elm, &joining);
    both.compare(elm);

    both.stop(elm);
    both.stop(oak);
    both.start(oak, "--data-dir oak.etcd");
    both.wait_for(oak);
    both.expect(&etcdctl(oak, "get colour"), true, "red");
    both.stop(oak);
    both.start(oak, &format!("--data-dir empty {alone}"));
    both.compare(oak);
}
