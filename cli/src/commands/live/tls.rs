//! TLS for the clients of the nodes, with given certificates or with new ones.
//!
//! The options have the names and the effects of etcd's (`client/pkg/transport/listener.go`).

use std::ffi::OsString;
use std::fs;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use anyhow::{Context as _, bail, ensure};
use clap::{Arg, ArgMatches};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DistinguishedName, DnType,
    ExtendedKeyUsagePurpose, IsCa, KeyPair, KeyUsagePurpose,
};
use tempfile::TempDir;
use tokio_rustls::rustls::crypto::{CryptoProvider, ring};
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};
use tokio_rustls::{TlsAcceptor, rustls};

use crate::arguments::{boolean, parsed, path_option, switch, value};
use crate::input::Input;
use crate::programs::word;

/// The largest file with certificates or a key.
const MAX_PEM_BYTES: u64 = 8 << 20;

/// What a node offers by ALPN: gRPC, and JSON for clients that know only HTTP/1.
const PROTOCOLS: [&[u8]; 2] = [b"h2", b"http/1.1"];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct TlsOptions {
    /// `--tls`: make the certificates.
    pub(super) is_automatic: bool,
    pub(super) cert_file: Option<PathBuf>,
    pub(super) key_file: Option<PathBuf>,
    /// The file of the authorities, one of which must have signed a client's certificate.
    pub(super) trusted_ca_file: Option<PathBuf>,
    /// Whether clients have to show a certificate.
    pub(super) client_cert_auth: bool,
}

/// The server's side of TLS.
pub(super) struct Tls {
    pub(super) acceptor: TlsAcceptor,
    made: Option<MadeFiles>,
}

/// The files of `--tls`. They are deleted when this is dropped.
struct MadeFiles {
    folder: TempDir,
    has_client: bool,
}

impl TlsOptions {
    /// Whether the nodes speak TLS.
    pub(super) fn is_used(&self) -> bool {
        *self != Self::default()
    }

    pub(super) fn arguments() -> [Arg; 5] {
        [
            switch("tls").help(
                "Serve clients over TLS with generated certificates, and print the flags that etcdctl needs.",
            ),
            path_option("cert-file", "FILE").help("Serve clients over TLS with this certificate."),
            path_option("key-file", "FILE").help("Use this private key for --cert-file."),
            path_option("trusted-ca-file", "FILE").help(
                "Require client certificates signed by one of the certificate authorities in FILE.",
            ),
            boolean("client-cert-auth")
                .value_parser(parsed::<bool>)
                .help(
                    "Require client certificates, as in etcd. With --tls, a client certificate is generated too.",
                ),
        ]
    }

    pub(super) fn read(matches: &ArgMatches) -> Self {
        let file = |id| value::<OsString>(matches, id).map(PathBuf::from);
        Self {
            is_automatic: matches.get_flag("tls"),
            cert_file: file("cert-file"),
            key_file: file("key-file"),
            trusted_ca_file: file("trusted-ca-file"),
            client_cert_auth: value(matches, "client-cert-auth").unwrap_or(false),
        }
    }

    /// Checks that the options belong together.
    ///
    /// # Errors
    /// An option is missing, or there is one too many.
    pub(super) fn validate(&self) -> anyhow::Result<()> {
        let has_files = self.cert_file.is_some();
        ensure!(
            has_files == self.key_file.is_some(),
            "--cert-file and --key-file must be used together"
        );
        ensure!(
            !(self.is_automatic && has_files),
            "--tls generates a certificate, whereas --cert-file supplies your own; choose one of the two"
        );
        ensure!(
            self.is_automatic || has_files || !self.is_used(),
            "client certificates require TLS; add either --tls, or --cert-file and --key-file"
        );
        ensure!(
            !(self.client_cert_auth && has_files && self.trusted_ca_file.is_none()),
            "--client-cert-auth needs --trusted-ca-file, which lists the authorities that may sign client \
             certificates"
        );
        Ok(())
    }
}

impl Tls {
    /// Reads or makes the certificates; `None` without TLS. `listen` is the address of the nodes.
    ///
    /// # Errors
    /// A file cannot be read or written, or does not contain what it should.
    pub(super) fn new(options: &TlsOptions, listen: IpAddr) -> anyhow::Result<Option<Self>> {
        let trusted = options.trusted_ca_file.as_deref();
        if let (Some(certificate), Some(key)) = (&options.cert_file, &options.key_file) {
            return Ok(Some(Self {
                acceptor: acceptor(certificate, key, trusted)?,
                made: None,
            }));
        }
        if !options.is_automatic {
            return Ok(None);
        }
        let made = MadeFiles {
            folder: private_folder().context("cannot create a folder for the certificates")?,
            has_client: options.client_cert_auth && trusted.is_none(),
        };
        let folder = made.folder.path();
        make_files(folder, listen).with_context(|| folder.display().to_string())?;
        let own = folder.join("ca.crt");
        let trusted_or_own = trusted.or(made.has_client.then_some(&own));
        Ok(Some(Self {
            acceptor: acceptor(
                &folder.join("server.crt"),
                &folder.join("server.key"),
                trusted_or_own,
            )?,
            made: Some(made),
        }))
    }

    /// The flags with which `etcdctl` uses the new certificates; `None` if they were given.
    pub(super) fn etcdctl_flags(&self) -> Option<String> {
        let made = self.made.as_ref()?;
        let flag = |(name, file): (&str, &str)| {
            let path = made.folder.path().join(file);
            format!("--{name} {}", word(&path.to_string_lossy()))
        };
        let files = [
            ("cacert", "ca.crt"),
            ("cert", "client.crt"),
            ("key", "client.key"),
        ];
        let known = if made.has_client { 3 } else { 1 };
        Some(files.map(flag)[..known].join(" "))
    }
}

/// A new folder that only the user can read.
fn private_folder() -> io::Result<TempDir> {
    let mut folder = tempfile::Builder::new();
    folder.prefix("glassraft-");
    #[cfg(unix)]
    folder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
    folder.tempdir()
}

/// Makes a certificate authority, which signs one certificate for the nodes and one for their clients. The key
/// of the authority is never written to a file, so it signs nothing else.
fn make_files(folder: &Path, listen: IpAddr) -> anyhow::Result<()> {
    let mut authority = named("Glassraft CA", &[])?;
    authority.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate()?)?;
    fs::write(folder.join("ca.crt"), authority.pem())?;

    let mut addresses = vec!["localhost".to_owned()];
    let mut ips = vec![
        Ipv4Addr::LOCALHOST.into(),
        Ipv6Addr::LOCALHOST.into(),
        listen,
    ];
    if listen.is_unspecified() {
        // Clients in the network use one of these.
        let interfaces = if_addrs::get_if_addrs().unwrap_or_default();
        ips.extend(interfaces.into_iter().map(|interface| interface.ip()));
    }
    ips.sort();
    ips.dedup();
    addresses.extend(ips.iter().map(ToString::to_string));
    for (name, hosts, purpose) in [
        ("server", addresses, ExtendedKeyUsagePurpose::ServerAuth),
        ("client", Vec::new(), ExtendedKeyUsagePurpose::ClientAuth),
    ] {
        let mut parameters = named(name, &hosts)?;
        parameters.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        parameters.extended_key_usages = vec![purpose];
        // RFC 5280 demands this extension, and Python refuses a certificate without it.
        parameters.use_authority_key_identifier_extension = true;
        let key = KeyPair::generate()?;
        let certificate = parameters.signed_by(&key, &authority)?;
        fs::write(folder.join(format!("{name}.crt")), certificate.pem())?;
        fs::write(folder.join(format!("{name}.key")), key.serialize_pem())?;
    }
    Ok(())
}

fn named(name: &str, addresses: &[String]) -> anyhow::Result<CertificateParams> {
    let mut certificate = CertificateParams::new(addresses)?;
    certificate.distinguished_name = DistinguishedName::new();
    certificate
        .distinguished_name
        .push(DnType::CommonName, name);
    Ok(certificate)
}

#[allow(
    deprecated,
    reason = "it lacks post-quantum algorithms, which a cluster for tests does not need; the other one is slow to build"
)]
pub(super) fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// Accepts connections with a certificate. With `trusted_ca`, clients need one, too.
fn acceptor(
    certificate: &Path,
    key: &Path,
    trusted_ca: Option<&Path>,
) -> anyhow::Result<TlsAcceptor> {
    let provider = provider();
    let versions = ServerConfig::builder_with_provider(Arc::clone(&provider))
        .with_safe_default_protocol_versions()?;
    let builder = match trusted_ca {
        None => versions.with_no_client_auth(),
        Some(file) => {
            let trusted = read_authorities(file)?;
            let verifier = WebPkiClientVerifier::builder_with_provider(Arc::new(trusted), provider);
            versions.with_client_cert_verifier(verifier.build()?)
        }
    };
    let mut config = builder
        .with_single_cert(read_certificates(certificate)?, read_key(key)?)
        .map_err(|error| key_error(error, certificate, key))?;
    config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).to_vec();
    Ok(TlsAcceptor::from(Arc::new(config)))
}

/// An error that says whether the certificate's file or the key's file is wrong.
pub(super) fn key_error(
    error: rustls::Error,
    certificate_file: &Path,
    key_file: &Path,
) -> anyhow::Error {
    let key = key_file.display();
    let certificate = certificate_file.display();
    let what = match error {
        rustls::Error::InconsistentKeys(_) => {
            format!("the key in {key} does not match the certificate in {certificate}")
        }
        rustls::Error::InvalidCertificate(_) => {
            format!("{certificate} cannot be used; it must be an X.509 version 3 certificate")
        }
        _ => format!("the key in {key} or the certificate in {certificate} cannot be used"),
    };
    anyhow::Error::new(error).context(what)
}

pub(super) fn read_key(file: &Path) -> anyhow::Result<PrivateKeyDer<'static>> {
    let key = PrivateKeyDer::from_pem_slice(&read(file)?).ok();
    key.with_context(|| {
        format!(
            "{}: the file contains no private key in PEM format",
            file.display()
        )
    })
}

fn read_authorities(file: &Path) -> anyhow::Result<RootCertStore> {
    let mut trusted = RootCertStore::empty();
    for authority in read_certificates(file)? {
        let added = trusted.add(authority);
        added.with_context(|| file.display().to_string())?;
    }
    Ok(trusted)
}

pub(super) fn read_certificates(file: &Path) -> anyhow::Result<Vec<CertificateDer<'static>>> {
    let bytes = read(file)?;
    let certificates = CertificateDer::pem_slice_iter(&bytes).collect::<Result<Vec<_>, _>>();
    match certificates {
        Ok(certificates) if !certificates.is_empty() => Ok(certificates),
        _ => bail!(
            "{}: the file contains no certificate in PEM format",
            file.display()
        ),
    }
}

fn read(file: &Path) -> anyhow::Result<Vec<u8>> {
    Input::open(file)?.bytes(MAX_PEM_BYTES)
}
