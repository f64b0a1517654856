//! TLS, with the certificates of `--tls` and with given ones.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;

use etcd_client::{Certificate, Client, ConnectOptions, Member, TlsOptions};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use crate::live::Live;

/// The folder with the new certificates. The process deletes it when it ends, but these tests kill it.
struct Folder(PathBuf);

impl Folder {
    fn of(live: &Live) -> Self {
        let flags = live.etcdctl_flags();
        let authority = flags.iter().skip_while(|flag| *flag != "--cacert").nth(1);
        let folder = authority.and_then(|file| Path::new(file).parent());
        Self(folder.expect("the file has a folder").to_owned())
    }

    fn file(&self, name: &str) -> String {
        let file = self.0.join(name);
        file.to_str().expect("the path is UTF-8").to_owned()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _removed_already = fs::remove_dir_all(&self.0);
    }
}

/// Runs `etcdctl`. Returns whether it succeeded, and its output.
fn etcdctl(flags: &[String], arguments: &[&str]) -> (bool, String) {
    let output = Command::new("etcdctl")
        .args(flags)
        .args(arguments)
        .args(["--command-timeout", "2s"])
        .output()
        .expect("etcdctl is installed");
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    (
        output.status.success(),
        text + &String::from_utf8_lossy(&output.stderr),
    )
}

/// Gets a path from a node by HTTP/1.1.
#[allow(
    deprecated,
    reason = "the only provider in this build, without post-quantum algorithms"
)]
async fn get_by_http1(url: &str, authority: &str, path: &str) -> String {
    let mut trusted = RootCertStore::empty();
    let authority = CertificateDer::from_pem_file(authority).expect("a certificate");
    trusted.add(authority).expect("a valid certificate");
    let mut config = ClientConfig::builder()
        .with_root_certificates(trusted)
        .with_no_client_auth();
    config.alpn_protocols = vec![b"http/1.1".to_vec()];
    let stream = TcpStream::connect(url.trim_start_matches("https://")).await;
    let name = ServerName::try_from("localhost").expect("a name");
    let connector = TlsConnector::from(Arc::new(config));
    let mut stream = connector
        .connect(name, stream.expect("the node is up"))
        .await
        .expect("the certificate is valid");
    let request = format!("GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await.expect("sent");
    let mut response = String::new();
    stream.read_to_string(&mut response).await.expect("a text");
    response
}

#[tokio::test]
async fn clients_trust_the_new_certificates() {
    let live = Live::start(&["--nodes", "3", "--tls"]);
    let folder = Folder::of(&live);
    let printed = etcdctl(&live.etcdctl_flags(), &["put", "shelf", "dune"]);
    assert_eq!(printed, (true, "OK\n".to_owned()));

    let authority = fs::read(folder.file("ca.crt")).expect("the file is there");
    let tls = TlsOptions::new().ca_certificate(Certificate::from_pem(authority));
    let options = ConnectOptions::new().with_tls(tls);
    let mut client = Client::connect(live.urls(), Some(options))
        .await
        .expect("the addresses are valid");
    let read = client.get("shelf", None).await.expect("the cluster is up");
    assert_eq!(read.kvs()[0].value_str().expect("a text"), "dune");
    let list = client.member_list().await.expect("the cluster is up");
    let members = list.members().iter();
    let mut urls: Vec<_> = members.flat_map(Member::client_urls).collect();
    urls.sort();
    let mut expected = live.urls();
    expected.sort();
    assert_eq!(urls, expected.iter().collect::<Vec<_>>());

    let health = get_by_http1(&live.urls()[1], &folder.file("ca.crt"), "/health").await;
    assert!(health.starts_with("HTTP/1.1 200"), "{health}");
}

#[test]
fn clients_need_a_certificate_if_the_options_say_so() {
    let live = Live::start(&["--nodes", "1", "--tls", "--client-cert-auth"]);
    let folder = Folder::of(&live);
    let printed = etcdctl(&live.etcdctl_flags(), &["put", "shelf", "dune"]);
    assert_eq!(printed, (true, "OK\n".to_owned()));
    assert_certificate_is_needed(&live, &folder);

    // As in etcd, `--trusted-ca-file` alone also makes the nodes demand a client certificate.
    let file = |name| folder.file(name);
    let given = Live::start(&[
        "--nodes",
        "1",
        "--cert-file",
        &file("server.crt"),
        "--key-file",
        &file("server.key"),
        "--trusted-ca-file",
        &file("ca.crt"),
    ]);
    let mut flags = live.etcdctl_flags();
    flags.extend(["--endpoints".to_owned(), given.urls()[0].clone()]);
    let (has_succeeded, output) = etcdctl(&flags, &["put", "shelf", "dune"]);
    assert!(has_succeeded, "{output}");
    assert_certificate_is_needed(&given, &folder);
}

fn assert_certificate_is_needed(live: &Live, folder: &Folder) {
    let mut flags = ["--cacert", &folder.file("ca.crt"), "--endpoints"]
        .map(str::to_owned)
        .to_vec();
    flags.extend(live.urls());
    let (has_succeeded, output) = etcdctl(&flags, &["get", "shelf"]);
    assert!(!has_succeeded, "{output}");
}

#[test]
fn files_that_do_not_fit_are_named() {
    let live = Live::start(&["--nodes", "1", "--tls"]);
    let folder = Folder::of(&live);
    let file = |name| folder.file(name);
    let fail = |certificate: &str, key: &str, more: &[&str]| {
        let options = ["--cert-file", certificate, "--key-file", key];
        Live::fail(&[&options[..], more].concat())
    };
    let certificate = file("server.crt");
    let key = file("server.key");
    for (output, expected) in [
        (
            Live::fail(&["--cert-file", &certificate]),
            "must be used together".to_owned(),
        ),
        (
            fail(&file("none.crt"), &key, &[]),
            format!("{}: No such file", file("none.crt")),
        ),
        (
            fail(&key, &key, &[]),
            format!("{key}: the file contains no certificate"),
        ),
        (
            fail(&certificate, &certificate, &[]),
            format!("{certificate}: the file contains no private key"),
        ),
        (
            fail(&certificate, &file("client.key"), &[]),
            format!("the key in {} does not match", file("client.key")),
        ),
        (
            fail(&certificate, &key, &["--client-cert-auth"]),
            "--client-cert-auth needs --trusted-ca-file".to_owned(),
        ),
        (
            fail(&certificate, &key, &["--trusted-ca-file", &key]),
            format!("{key}: the file contains no certificate"),
        ),
        (
            fail(&certificate, &key, &["--tls"]),
            "choose one".to_owned(),
        ),
        (
            Live::fail(&["--trusted-ca-file", &certificate]),
            "add either --tls".to_owned(),
        ),
    ] {
        assert!(output.contains(&expected), "{expected}: {output}");
    }
}
