//! A real cluster in the app: `glassraft live --attach`.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::{Command, Stdio};

use glassraft_run::{Catalogs, ClusterReport, read_report};
use glassraft_tests::real_etcd::{RealEtcd, free_members};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DistinguishedName, IsCa, KeyPair,
};
use tempfile::TempDir;

use crate::live::{Live, PROGRAM, wait_until};

#[test]
fn the_console_of_a_real_cluster_is_etcdctl() {
    let etcd = RealEtcd::start(1).expect("etcd is installed");
    let live = Live::start_attached(&etcd.urls);
    wait_until("a write", || {
        live.lab("etcdctl put /shelf/4 dune") == ("OK\n".to_owned(), 0)
    });
    let read = live.lab("etcdctl get --print-value-only /shelf/4");
    assert_eq!(read, ("dune\n".to_owned(), 0));
    let txn = live
        .lab("etcdctl txn <<'EOF'\nvalue(\"/shelf/4\") = \"dune\"\n\nput /shelf/4 emma\n\n\nEOF");
    assert_eq!(txn, ("SUCCESS\n\nOK\n".to_owned(), 0));
    // The console offers no faults, and no way into this machine.
    for (line, reason) in [
        ("kill n1", "a real cluster"),
        ("etcdctl lock a touch /tmp/x", "Run others in a terminal"),
        ("etcdctl watch a -- touch /tmp/x", "run it in a terminal"),
        (
            "etcdctl watch -i <<'E'\nwatch a -- touch /tmp/x\nE",
            "run it in a terminal",
        ),
        (
            "etcdctl --debug lock a touch /tmp/x",
            "Run others in a terminal",
        ),
        ("etcdctl get 'a", "unexpected EOF"),
        ("etcdctl --hex lock a", "Run others in a terminal"),
        (
            "etcdctl get a --endpoints 127.0.0.1:1",
            "only the attached endpoints",
        ),
        ("", "empty"),
    ] {
        let (output, exit) = live.lab(line);
        assert!(exit != 0 && output.contains(reason), "{line}: {output}");
    }
    let token = [("Authorization", "Bearer token-of-the-tests")];
    let refused = live.post("/lab?strict=yes", &token, "kill n1");
    assert_eq!(refused.status, 422);
    let run = live.get("/run.json");
    assert_eq!(run.status, 404, "{run:?}");
}

#[test]
fn a_real_cluster_takes_no_options_of_a_simulated_one() {
    for (options, reason) in [
        (
            &["--attach", "http://127.0.0.1:1", "--nodes", "5"][..],
            "--attach shows a real cluster",
        ),
        (
            &["--attach", "ftp://127.0.0.1:1"],
            "neither http:// nor https://",
        ),
        (
            &["--attach", "127.0.0.1:1", "--cert", "a"],
            "must be used together",
        ),
        (&["--attach", "127.0.0.1:65536"], "from 1 to 65535"),
        (&["--attach", "::1:1"], "[IPV6]:PORT"),
        (
            &["--attach=127.0.0.1:1", "--dial-timeout=5"],
            "not a duration",
        ),
        (
            &["--attach=127.0.0.1:1", "-d", "etcd.test"],
            "add --cluster",
        ),
        (&["--cacert", "a"], "can only be used with --attach"),
    ] {
        let output = Live::fail(options);
        assert!(output.contains(reason), "{output}");
    }
}

#[test]
fn a_cluster_that_does_not_answer_is_reported() {
    // This endpoint accepts connections, but never responds.
    let silent = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = silent.local_addr().expect("it has an address");
    let url = format!("http://{address}");
    let mut program = Command::new(PROGRAM)
        .args([
            "live",
            "--port",
            "0",
            "--attach",
            &url,
            "--command-timeout=100ms",
        ])
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let errors = program.stderr.take().expect("it has standard error");
    let mut line = String::new();
    let read = BufReader::new(errors).read_line(&mut line);
    program.kill().expect("the program runs");
    program.wait().expect("the program has ended");
    read.expect("a text");
    assert!(line.contains(&format!("{url} is not responding")), "{line}");
}

/// A real cluster of three members that wants certificates and a password.
struct Secured {
    etcd: RealEtcd,
    folder: TempDir,
}

/// The name in the certificate of the members, beside their address.
const SERVER_NAME: &str = "etcd.test";

impl Secured {
    fn start() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let file = |name: &str| folder.path().join(name).display().to_string();
        let key = || KeyPair::generate().expect("a key");
        let mut authority = CertificateParams::default();
        authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        let issuer = CertifiedIssuer::self_signed(authority, key()).expect("an authority");
        let mut names = CertificateParams::new([SERVER_NAME, "127.0.0.1"].map(str::to_owned))
            .expect("valid names");
        names.distinguished_name = DistinguishedName::new();
        let own = key();
        let certificate = names.signed_by(&own, &issuer).expect("a certificate");
        for (name, text) in [
            ("ca", issuer.pem()),
            ("crt", certificate.pem()),
            ("key", own.serialize_pem()),
        ] {
            fs::write(file(name), text).expect("the folder can be written");
        }
        let flags = [
            "--cert-file",
            &file("crt"),
            "--key-file",
            &file("key"),
            "--trusted-ca-file",
            &file("ca"),
            "--client-cert-auth",
        ];
        let members = free_members(3).expect("ports are free");
        let etcd = RealEtcd::start_with(members, &flags).expect("etcd is installed");
        let cluster = Self { etcd, folder };
        // A repeated write could apply twice, and the tests count revisions.
        wait_until("a leader", || cluster.etcdctl("get /secret").is_some());
        for line in [
            "put /secret hunter2",
            "user add root:pw",
            "user grant-role root root",
            "auth enable",
        ] {
            cluster.etcdctl(line).expect(line);
        }
        cluster
    }

    fn tls_flags(&self) -> Vec<String> {
        let flags = [("cacert", "ca"), ("cert", "crt"), ("key", "key")];
        flags
            .map(|(flag, name)| format!("--{flag}={}", self.folder.path().join(name).display()))
            .into()
    }

    /// What a command prints, if it succeeds.
    fn etcdctl(&self, line: &str) -> Option<Vec<u8>> {
        let mut command = Command::new("etcdctl");
        command
            .args(self.tls_flags())
            .args(["--endpoints", &self.etcd.urls.join(",")])
            .args(line.split(' '));
        let output = command.output().expect("etcdctl is installed");
        output.status.success().then_some(output.stdout)
    }

    fn attach(&self, options: &[&str]) -> Live {
        let flags = self.tls_flags();
        let all = flags
            .iter()
            .map(String::as_str)
            .chain(options.iter().copied());
        Live::start_process(&all.collect::<Vec<_>>())
    }
}

/// What a tab of the app that is opened now is told, as soon as a condition holds for it.
pub(super) fn told(
    live: &Live,
    what: &str,
    holds: impl Fn(&ClusterReport, &Catalogs) -> bool,
) -> (ClusterReport, Catalogs) {
    let mut last = Default::default();
    wait_until(what, || {
        let (mut socket, _) = tungstenite::connect(live.stream()).expect("the process answers");
        let message = socket
            .read()
            .expect("a message")
            .into_text()
            .expect("a text");
        let line = |name| {
            message
                .lines()
                .find_map(|text| text.strip_prefix(name))
                .unwrap_or_default()
        };
        last = (
            read_report(line("members ")).expect("a report"),
            read_report(line("catalogs ")).expect("catalogs"),
        );
        holds(&last.0, &last.1)
    });
    last
}

fn values(catalogs: &Catalogs) -> Vec<&[u8]> {
    let lists = catalogs.members.iter().flat_map(|member| &member.keys);
    lists
        .flat_map(|keys| &keys.kvs)
        .map(|kv| &kv.value[..])
        .collect()
}

#[test]
fn a_cluster_with_tls_and_users_is_followed_while_its_leader_dies() {
    let mut cluster = Secured::start();
    let live = cluster.attach(&[
        "--attach",
        &cluster.etcd.urls[0],
        "--cluster",
        "--user",
        "root:pw",
    ]);
    let (first, _) = told(&live, "keys and metrics of all", |report, catalogs| {
        values(catalogs) == [b"hunter2"; 3]
            && report.members.iter().all(|member| member.metrics.is_some())
    });
    assert!(
        first
            .members
            .iter()
            .all(|member| member.quota_bytes() == Some(2 << 30)),
        "{first:?}"
    );
    assert_eq!(
        live.lab("./etcdctl get /secret"),
        ("/secret\nhunter2\n".to_owned(), 0)
    );

    let flags = format!(
        "--endpoints {} --user=root:pw {}",
        cluster.etcd.urls[1],
        cluster.tls_flags().join(" ")
    );
    assert_eq!(
        live.lab(&format!("etcdctl {flags} get /secret --print-value-only")),
        ("hunter2\n".to_owned(), 0)
    );

    let (debugged, exit) = live.lab("etcdctl endpoint status --debug");
    assert!(exit != 0 && !debugged.contains("=pw"), "{debugged}");

    let (id, term) = first.named_leader().expect("it has a leader");
    let place = first.node_of(id).expect("the leader is asked").index();
    cluster.etcd.kill(place).expect("it runs");
    told(&live, "another leader", |report, _| {
        let is_new = report
            .named_leader()
            .is_some_and(|(other, later)| other != id && later > term);
        is_new && report.saw_election && report.members[place].silent_s > 0
    });

    // The restarted member has forgotten its auth token.
    cluster.etcd.restart(place).expect("it starts");
    let (last, _) = told(&live, "its return", |report, _| {
        report
            .members
            .iter()
            .all(|member| report.lag(member) == Some(0))
    });
    assert!(
        last.members
            .iter()
            .all(|member| member.revision() == Some(2)),
        "it has written: {last:?}"
    );
}

#[test]
fn a_port_forward_leads_to_one_member_and_values_can_be_hidden() {
    let cluster = Secured::start();
    // As behind a port-forward, the certificate lacks this name.
    let forwarded = cluster.etcd.urls[0].replace("https://127.0.0.1", "localhost");
    let options = ["--attach", &forwarded, "--user", "root", "--password", "pw"];
    told(&cluster.attach(&options), "a hint", |report, _| {
        report.members[0].error.contains("--tls-server-name")
    });

    let live = cluster.attach(
        &[
            &options[..],
            &["--tls-server-name", SERVER_NAME, "--keys-only"],
        ]
        .concat(),
    );
    let (report, catalogs) = told(&live, "the other members", |known, keys| {
        known.members.len() == 3 && !values(keys).is_empty()
    });
    assert_eq!(values(&catalogs), [b""]);
    assert_eq!(
        report
            .members
            .iter()
            .filter(|member| member.is_asked())
            .count(),
        1
    );
    assert!(report.frame(&catalogs).leader().is_some(), "{report:?}");
    let (output, exit) = live.lab("etcdctl get /secret");
    assert!(exit != 0 && output.contains("--keys-only"), "{output}");
}

#[test]
fn what_is_missing_for_a_secured_cluster_is_named() {
    let cluster = Secured::start();
    let url = cluster.etcd.urls[0].as_str();
    let flags = cluster.tls_flags();
    for (options, hint) in [
        (&["--attach", url, &flags[0]][..], "--cert and --key"),
        (&["--attach", &url.replace("https://", "")], "requires TLS"),
        (
            &[
                "--attach",
                url,
                "--insecure-skip-tls-verify",
                &flags[1],
                &flags[2],
            ],
            "--user",
        ),
    ] {
        told(&Live::start_process(options), hint, |report, catalogs| {
            let of_keys = catalogs.members.iter().map(|member| &member.error);
            of_keys
                .chain([&report.members[0].error])
                .any(|error| error.contains(hint))
        });
    }
    let variables = flags.iter().filter_map(|flag| flag[2..].split_once('='));
    let output = Command::new(PROGRAM)
        .args(["live", "--port", "0", "--attach"])
        .envs(variables.map(|(name, file)| (format!("ETCDCTL_{}", name.to_uppercase()), file)))
        .envs([("ETCDCTL_ENDPOINTS", url), ("ETCDCTL_USER", "root:wrong")])
        .output()
        .expect("the program starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(
        errors.contains("--user: etcdserver: authentication failed"),
        "{errors}"
    );
}
