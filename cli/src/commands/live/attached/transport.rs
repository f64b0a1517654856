//! Connections to the members of a real cluster, with TLS or without.

use std::io;
use std::path::Path;
use std::sync::Arc;

use anyhow::{Context as _, ensure};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::client::{Resumption, WantsClientCert};
use tokio_rustls::rustls::pki_types::ServerName;
use tokio_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio_rustls::rustls::{ClientConfig, ConfigBuilder, Error, InconsistentKeys};
use x509_cert::der::Encode as _;

use crate::commands::live::tls::{key_error, provider, read_certificates, read_key};

use super::access::Access;
use super::address::{Address, Socket};
use super::trust::{Parsed, Trust};

/// A byte stream to a member, with or without TLS.
pub(super) trait Stream: AsyncRead + AsyncWrite + Send + Unpin {}

impl<T: AsyncRead + AsyncWrite + Send + Unpin> Stream for T {}

/// The way to one member.
#[derive(Clone)]
pub(super) struct Route {
    pub(super) address: Address,
    /// The TLS configuration, with the name that the member's certificate must have.
    tls: Option<(ClientConfig, ServerName<'static>)>,
}

/// Makes routes. It reads the files for TLS only when an address needs them, and only once, because they can be pipes.
#[derive(Default)]
pub(super) struct Routes(Option<ClientConfig>);

impl Routes {
    pub(super) fn to(&mut self, address: Address, access: &Access) -> anyhow::Result<Route> {
        if !address.has_tls {
            return Ok(Route { address, tls: None });
        }
        if self.0.is_none() {
            self.0 = Some(config(access)?);
        }
        let name = access
            .value("tls-server-name")
            .unwrap_or(address.server_name());
        let known =
            ServerName::try_from(name.trim_matches(['[', ']']).to_owned()).with_context(|| {
                format!("`{name}' is not a valid server name; choose one with --tls-server-name")
            })?;
        Ok(Route {
            address,
            tls: self.0.clone().zip(Some(known)),
        })
    }
}

impl Route {
    /// Connects to the member. `protocol` is the name to offer by ALPN.
    pub(super) async fn connect(self, protocol: &[u8]) -> io::Result<TokioIo<Box<dyn Stream>>> {
        let plain: Box<dyn Stream> = match self.address.socket {
            Socket::Tcp(host, port) => {
                let stream = TcpStream::connect((host, port)).await?;
                stream.set_nodelay(true)?;
                Box::new(stream)
            }
            #[cfg(unix)]
            Socket::Unix(path) => Box::new(tokio::net::UnixStream::connect(path).await?),
            #[cfg(not(unix))]
            Socket::Unix(_) => {
                return Err(io::Error::other(
                    "this system has no Unix sockets; use a TCP endpoint",
                ));
            }
        };
        let Some((mut config, name)) = self.tls else {
            return Ok(TokioIo::new(plain));
        };
        config.alpn_protocols = vec![protocol.to_vec()];
        let secured = TlsConnector::from(Arc::new(config))
            .connect(name, plain)
            .await?;
        Ok(TokioIo::new(Box::new(secured)))
    }

    /// Finds out whether TLS is the reason why the member has closed a connection. HTTP/2 hides that reason if it is
    /// writing at the time, so this repeats the handshake, and sends nothing after it.
    pub(super) async fn diagnose(mut self) -> Option<String> {
        let is_of_tls = |error: &io::Error| {
            let cause = error.get_ref().and_then(|inner| inner.downcast_ref());
            matches!(cause, Some(Error::AlertReceived(_)))
        };
        if self.tls.is_some() {
            let mut stream = self.connect(b"h2").await.ok()?.into_inner();
            return Some(stream.read_u8().await.err().filter(is_of_tls)?.to_string());
        }
        self.address.has_tls = true;
        let advice = format!(
            "the member requires TLS; connect to {}, and name its authority with --cacert",
            self.address
        );
        let anonymous = builder(Trust::Any).ok()?.with_no_client_auth();
        self.tls = Some((
            anonymous,
            self.address.server_name().to_owned().try_into().ok()?,
        ));
        self.connect(b"h2")
            .await
            .err()
            .as_ref()
            .is_none_or(is_of_tls)
            .then_some(advice)
    }
}

fn builder(trust: Trust) -> Result<ConfigBuilder<ClientConfig, WantsClientCert>, Error> {
    let versions =
        ClientConfig::builder_with_provider(provider()).with_safe_default_protocol_versions()?;
    Ok(versions
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(trust)))
}

fn config(access: &Access) -> anyhow::Result<ClientConfig> {
    let verifying = builder(trust(access)?)?;
    let mut config = match access.file("cert").zip(access.file("key")) {
        Some((certificate, key)) => {
            verifying.with_client_cert_resolver(Arc::new(identity(certificate, key)?))
        }
        None => verifying.with_no_client_auth(),
    };
    // A resumed session would skip the checks, although a certificate may have expired in the meantime.
    config.resumption = Resumption::disabled();
    Ok(config)
}

fn trust(access: &Access) -> anyhow::Result<Trust> {
    if access.skips_verification() {
        return Ok(Trust::Any);
    }
    if let Some(file) = access.file("cacert") {
        let all: Result<_, _> = read_certificates(file)?.iter().map(Parsed::new).collect();
        return all
            .map(Trust::Only)
            .with_context(|| file.display().to_string());
    }
    let installed = rustls_native_certs::load_native_certs().certs;
    let trusted: Vec<_> = installed.iter().flat_map(Parsed::new).collect();
    ensure!(
        !trusted.is_empty(),
        "this computer has no trusted certificate authorities; use --cacert to name the one that etcd uses"
    );
    Ok(Trust::Only(trusted))
}

/// The client's certificate with its key. rustls would refuse to compare them for X.509 version 1, which
/// `openssl x509 -req` writes and etcd accepts.
fn identity(certificate: &Path, key: &Path) -> anyhow::Result<SingleCertAndKey> {
    let chain = read_certificates(certificate)?;
    let signer = provider().key_provider.load_private_key(read_key(key)?).with_context(|| {
        format!("the key in {} cannot be used; it must be RSA with 2048 to 4096 bits, P-256, P-384 or Ed25519", key.display())
    })?;
    let own = Parsed::new(&chain[0]).with_context(|| certificate.display().to_string())?;
    let certified = own.fields.subject_public_key_info().to_der().ok();
    if signer.public_key().as_deref() != certified.as_deref() {
        return Err(key_error(
            InconsistentKeys::KeyMismatch.into(),
            certificate,
            key,
        ));
    }
    Ok(CertifiedKey::new(chain, signer).into())
}
