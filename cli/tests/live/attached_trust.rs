//! `glassraft live --attach` and the real etcdctl trust the same certificates.

use std::fs;
use std::process::Command;

use glassraft_tests::real_etcd::{RealEtcd, free_members};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, CustomExtension, DnType,
    ExtendedKeyUsagePurpose, IsCa, KeyPair, KeyUsagePurpose, date_time_ymd,
};

use super::attached::told;
use super::process::{Live, wait_until};

type Issued = CertifiedIssuer<'static, KeyPair>;

/// The member's chain from its root down, the place of the trusted certificate in it, and whether it is accepted. A place
/// beyond the end stands for a certificate like the first, but with another key.
const CASES: [(&[&str], usize, bool); 22] = [
    (&["ca"], 0, true),
    (&[""], 0, true),
    (&["ca", ""], 1, true),
    (&["ca last", ""], 0, true),
    (&["ca", "ca", ""], 0, true),
    (&["ca expired", "ca", ""], 1, true),
    (&["ca"], 1, false),
    (&["ca expired"], 0, false),
    (&["ca future"], 0, false),
    (&["ca misnamed"], 0, false),
    (&["ca nameless"], 0, false),
    (&["ca client"], 0, false),
    (&["ca critical"], 0, false),
    (&["ca", ""], 2, false),
    (&["ca", "misnamed"], 0, false),
    (&["", ""], 0, false),
    (&["ca expired", ""], 0, false),
    (&["ca client", ""], 0, false),
    (&["ca critical", ""], 0, false),
    (&["ca unsigning", ""], 0, false),
    (&["ca", "ca unsigning", ""], 0, false),
    (&["ca last", "ca", ""], 0, false),
];

/// A certificate with these traits, signed by the last of a chain, or else by itself.
fn issue(traits: &str, chain: &[Issued]) -> Issued {
    let host = if traits.contains("misnamed") {
        "etcd.test"
    } else {
        "127.0.0.1"
    };
    let mut it = CertificateParams::new([host.to_owned()]).expect("a valid name");
    it.distinguished_name.push(DnType::CommonName, host);
    it.distinguished_name
        .push(DnType::OrganizationName, chain.len().to_string());
    for word in traits.split_whitespace() {
        match word {
            "ca" => it.is_ca = IsCa::Ca(BasicConstraints::Unconstrained),
            "last" => it.is_ca = IsCa::Ca(BasicConstraints::Constrained(0)),
            "expired" => it.not_after = date_time_ymd(2001, 1, 1),
            "future" => it.not_before = date_time_ymd(3001, 1, 1),
            "nameless" => it.subject_alt_names.clear(),
            "client" => it.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth],
            "unsigning" => it.key_usages = vec![KeyUsagePurpose::DigitalSignature],
            "critical" => {
                it.custom_extensions =
                    vec![CustomExtension::from_oid_content(&[1, 2, 3, 4], vec![5, 0])];
                it.custom_extensions[0].set_criticality(true);
            }
            _ => assert_eq!(word, "misnamed"),
        }
    }
    let key = KeyPair::generate().expect("a key");
    match chain.last() {
        Some(issuer) => CertifiedIssuer::signed_by(it, key, issuer),
        None => CertifiedIssuer::self_signed(it, key),
    }
    .expect("a certificate")
}

/// etcdctl retries a refused certificate until its time is up, so it begins with little time.
fn etcdctl_accepts(url: &str, trusted: &str) -> bool {
    let (mut is_accepted, mut limit_ms) = (false, 0);
    wait_until("the verdict of etcdctl", || {
        limit_ms += 200;
        let output = Command::new("etcdctl")
            .args([
                "endpoint",
                "status",
                "--debug",
                "--endpoints",
                url,
                "--cacert",
                trusted,
            ])
            .args(["dial", "command"].map(|kind| format!("--{kind}-timeout={limit_ms}ms")))
            .output()
            .expect("etcdctl is installed");
        is_accepted = output.status.success();
        is_accepted || String::from_utf8_lossy(&output.stderr).contains("x509: ")
    });
    is_accepted
}

#[test]
fn a_certificate_is_accepted_exactly_if_etcdctl_accepts_it() {
    let folder = tempfile::tempdir().expect("a folder");
    let [trusted, served, key] =
        ["ca", "crt", "key"].map(|name| folder.path().join(name).display().to_string());
    let mut running = None;
    for (traits, place, is_accepted) in CASES {
        let mut chain = Vec::new();
        for each in traits {
            chain.push(issue(each, &chain));
        }
        for (file, text) in [
            (
                &trusted,
                chain.get(place).unwrap_or(&issue(traits[0], &[])).pem(),
            ),
            (&served, chain.iter().rev().map(Issued::pem).collect()),
            (&key, chain[chain.len() - 1].key().serialize_pem()),
        ] {
            fs::write(file, text).expect("the folder can be written");
        }
        // etcd reads its files again for each connection.
        let etcd = running.get_or_insert_with(|| {
            let members = free_members(1).expect("ports are free");
            RealEtcd::start_with(members, &["--cert-file", &served, "--key-file", &key])
                .expect("etcd is installed")
        });
        assert_eq!(
            etcdctl_accepts(&etcd.urls[0], &trusted),
            is_accepted,
            "{traits:?}"
        );
        let live = Live::start_process(&["--attach", &etcd.urls[0], "--cacert", &trusted]);
        let (report, _) = told(&live, "a verdict", |known, _| {
            known.members[0].status.is_some() || known.members[0].error.contains("certificate")
        });
        assert_eq!(
            report.members[0].status.is_some(),
            is_accepted,
            "{traits:?}: {report:?}"
        );
    }
}
