//! `glassraft live --attach` and the real etcdctl trust the same certificates.

use std::fs;
use std::process::Command;

use glassraft_tests::real_etcd::{RealEtcd, free_members};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, CustomExtension, DnType,
    ExtendedKeyUsagePurpose, GeneralSubtree, IsCa, KeyPair, KeyUsagePurpose, NameConstraints,
    SanType, date_time_ymd,
};

use super::attached::told;
use crate::live::{Live, wait_until};

type Issued = CertifiedIssuer<'static, KeyPair>;

/// The member's chain from its root down, the place of the trusted certificate in it, and whether it is accepted. A place
/// beyond the end stands for a certificate like the first, but with another key.
const CASES: &[(&[&str], usize, bool)] = &[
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
    (
        &["ca permits=etcd.test", "uri=spiffe://etcd.test/a"],
        0,
        true,
    ),
    (&["ca permits=etcd.test", "dns=other.test"], 0, false),
    (&["ca permits=etcd.test", "uri=urn:a"], 0, false),
    (&["ca permits=etcd.test", "mail=nobody"], 0, false),
    (&["ca permits-identifier"], 0, false),
    (&["ca permits-identifier", ""], 0, false),
    (
        &["uri=urn:%zz uri=a://u@[::1]:1/{b}?% uri=/a:b mail=nobody"],
        0,
        true,
    ),
    // etcd parses its own certificate, so it can serve a malformed one only further up its chain.
    (&["ca", "ca uri=a://b:port", ""], 0, false),
    (&["ca", "ca uri=a://b./", ""], 0, false),
    (&["ca", "ca uri=a://b/%zz", ""], 0, false),
    (&["ca", "ca uri=127.0.0.1:1", ""], 0, false),
    (&["ca", "ca permits=etcd..test", ""], 0, false),
    (&["ca", "ca repeated-policy", ""], 0, false),
    (&["ca", "ca relative-crl", ""], 0, false),
    (&["ca", "ca large-arc", ""], 0, false),
];

/// Critical name constraints with one permitted name.
fn permitting(name: GeneralSubtree) -> NameConstraints {
    NameConstraints {
        permitted_subtrees: vec![name],
        excluded_subtrees: Vec::new(),
    }
}

fn standard_extension(number: u64, der: &[u8]) -> Vec<CustomExtension> {
    vec![CustomExtension::from_oid_content(
        &[2, 5, 29, number],
        der.to_vec(),
    )]
}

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
        let (kind, value) = word.split_once('=').unwrap_or((word, ""));
        let name = value.try_into().expect("it is ASCII");
        match kind {
            "uri" => it.subject_alt_names.push(SanType::URI(name)),
            "dns" => it.subject_alt_names.push(SanType::DnsName(name)),
            "mail" => it.subject_alt_names.push(SanType::Rfc822Name(name)),
            "permits" => {
                it.name_constraints = Some(permitting(GeneralSubtree::DnsName(value.to_owned())));
            }
            "permits-identifier" => {
                it.custom_extensions =
                    standard_extension(30, b"\x30\x09\xa0\x07\x30\x05\x88\x03\x2a\x03\x04");
                it.custom_extensions[0].set_criticality(true);
            }
            "repeated-policy" => {
                it.custom_extensions =
                    standard_extension(32, b"\x30\x0a\x30\x03\x06\x01\x2a\x30\x03\x06\x01\x2a");
            }
            "relative-crl" => {
                it.custom_extensions = standard_extension(31, b"\x30\x06\x30\x04\xa0\x02\xa1\x00");
            }
            "large-arc" => {
                it.custom_extensions = vec![CustomExtension::from_oid_content(
                    &[1, 2, 3, 3_000_000_000],
                    vec![5, 0],
                )];
            }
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
    let mut is_accepted = false;
    let mut limit_ms = 0;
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
    for &(traits, place, is_accepted) in CASES {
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
