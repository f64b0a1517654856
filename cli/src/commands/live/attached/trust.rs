//! Decides whether to trust a member's certificate, by the rules of Go's `crypto/x509`, which etcdctl follows.
//!
//! rustls verifies all signatures, chains and names, but differs from Go in three ways. Go accepts a certificate that is
//! itself among the trusted ones. It also checks an authority's dates and permissions, whereas rustls looks only at its
//! name and key. Finally, it refuses a certificate if the syntax of any part is wrong ([`certificate_syntax`]).

use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;

use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use tokio_rustls::rustls::crypto::{
    WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature,
};
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::server::ParsedCertificate;
use tokio_rustls::rustls::{
    CertificateError, DigitallySignedStruct, Error, OtherError, RootCertStore, SignatureScheme,
};
use x509_cert::der::oid::db::rfc5280;
use x509_cert::der::oid::{AssociatedOid, ObjectIdentifier};
use x509_cert::der::{Decode as _, DecodeOwned};
use x509_cert::ext::pkix::{
    BasicConstraints, ExtendedKeyUsage, KeyUsage, NameConstraints, SubjectAltName,
};
use x509_cert::{Certificate, TbsCertificate, Version};

use crate::commands::live::tls::provider;

use super::certificate_syntax;

/// The extensions that may be marked as critical.
const UNDERSTOOD: [ObjectIdentifier; 7] = [
    rfc5280::ID_CE_BASIC_CONSTRAINTS,
    rfc5280::ID_CE_CERTIFICATE_POLICIES,
    rfc5280::ID_CE_CRL_DISTRIBUTION_POINTS,
    rfc5280::ID_CE_EXT_KEY_USAGE,
    rfc5280::ID_CE_KEY_USAGE,
    rfc5280::ID_CE_NAME_CONSTRAINTS,
    rfc5280::ID_CE_SUBJECT_ALT_NAME,
];

/// The extended key usages that permit a server.
const FOR_SERVERS: [ObjectIdentifier; 2] =
    [rfc5280::ID_KP_SERVER_AUTH, rfc5280::ANY_EXTENDED_KEY_USAGE];

/// Which certificates are trusted.
#[derive(Debug)]
pub(super) enum Trust {
    /// The listed certificates, and those that they have signed.
    Only(Vec<Parsed>),
    /// Every certificate, without checking the signatures of the handshake: `--insecure-skip-tls-verify`.
    Any,
}

/// A certificate with its fields.
#[derive(Debug)]
pub(super) struct Parsed {
    der: CertificateDer<'static>,
    pub(super) fields: TbsCertificate,
}

impl Parsed {
    pub(super) fn new(der: &CertificateDer<'_>) -> Result<Self, Error> {
        let whole = Certificate::from_der(der).or(Err(CertificateError::BadEncoding))?;
        let parsed = Self {
            der: der.clone().into_owned(),
            fields: whole.tbs_certificate().clone(),
        };
        let serial = parsed.fields.serial_number().as_bytes();
        parsed.require(
            serial.first().is_some_and(|byte| *byte < 0x80),
            "has a negative serial number; reissue it",
        )?;
        let mut seen = BTreeSet::new();
        let is_sound = parsed
            .fields
            .extensions()
            .into_iter()
            .flatten()
            .all(|it| seen.insert(it.extn_id))
            && whole.signature_algorithm() == parsed.fields.signature();
        parsed.require(is_sound, "is malformed; reissue it")?;
        let names = parsed
            .fields
            .subject()
            .iter()
            .chain(parsed.fields.issuer().iter());
        parsed.require(
            names.into_iter().all(|part| {
                certificate_syntax::is_text(&part.value)
                    && certificate_syntax::has_small_arcs(part.oid.as_bytes())
            }),
            "has an unreadable subject or issuer; reissue it with names in UTF-8",
        )?;
        let extensions = parsed.fields.extensions().into_iter().flatten();
        let malformed =
            Vec::from_iter(extensions.filter_map(certificate_syntax::malformed)).join(" and ");
        parsed.require(
            malformed.is_empty(),
            &format!("has an invalid value for {malformed}; correct that and reissue it"),
        )?;
        Ok(parsed)
    }

    fn require(&self, condition: bool, otherwise: &str) -> Result<(), Error> {
        if condition {
            return Ok(());
        }
        let text = format!("the certificate `{}' {otherwise}", self.fields.subject());
        Err(Error::Other(OtherError(Arc::new(io::Error::other(text)))))
    }

    fn extension<T: DecodeOwned + AssociatedOid>(&self) -> Result<Option<T>, Error> {
        let found = self
            .fields
            .get_extension::<T>()
            .or(Err(CertificateError::BadEncoding))?;
        Ok(found.map(|(_, value)| value))
    }

    /// Checks what every certificate of a chain must satisfy.
    fn check(&self, now: UnixTime) -> Result<(), Error> {
        let from = self.fields.validity().not_before;
        let to = self.fields.validity().not_after;
        self.require(
            from.to_unix_duration().as_secs() <= now.as_secs(),
            &format!("is not valid until {from}; check this computer's clock"),
        )?;
        self.require(
            now.as_secs() < to.to_unix_duration().as_secs(),
            &format!("expired at {to}; renew it"),
        )?;
        for extension in self.fields.extensions().into_iter().flatten() {
            let id = extension.extn_id;
            // Go enforces policy constraints even if they are not marked as critical.
            let is_binding = extension.critical || id == rfc5280::ID_CE_POLICY_CONSTRAINTS;
            self.require(
                !is_binding || UNDERSTOOD.contains(&id),
                &format!("has the unsupported extension {id}; reissue it without that"),
            )?;
        }
        self.require(
            self.has_usual_constraints()?,
            "constrains an unsupported kind of name; reissue it without that constraint",
        )?;
        if let Ok(Some((true, names))) = self.fields.get_extension::<SubjectAltName>() {
            self.require(
                names.0.iter().any(certificate_syntax::is_usual),
                "has only unsupported names in a critical subjectAltName; reissue it without that",
            )?;
        }
        let usages = self.extension::<ExtendedKeyUsage>()?;
        self.require(
            usages.is_none_or(|all| all.0.iter().any(|usage| FOR_SERVERS.contains(usage))),
            "is not meant for servers; reissue it with the extended key usage serverAuth",
        )
    }

    /// Whether critical constraints concern only the usual kinds of names. Go refuses any other, whereas rustls ignores it.
    fn has_usual_constraints(&self) -> Result<bool, Error> {
        let found = self
            .fields
            .get_extension::<NameConstraints>()
            .or(Err(CertificateError::BadEncoding))?;
        let Some((true, names)) = found else {
            return Ok(true);
        };
        Ok(certificate_syntax::bases(&names).all(certificate_syntax::is_usual))
    }

    /// Checks a certificate below an authority that constrains names.
    fn check_constrained(&self) -> Result<(), Error> {
        let names = self.extension::<SubjectAltName>()?;
        self.require(
            names.is_none_or(|all| all.0.iter().all(certificate_syntax::is_comparable)),
            "has a name that its authority's constraints cannot be applied to; reissue it with a valid domain in each DNS name, e-mail address and URI",
        )
    }

    /// Checks a certificate that signs others. Returns how many further authorities may follow it.
    fn check_authority(&self, now: UnixTime) -> Result<usize, Error> {
        self.check(now)?;
        let constraints = self.extension::<BasicConstraints>()?;
        let is_authority = constraints
            .as_ref()
            .map_or(self.fields.version() != Version::V3, |it| it.ca);
        let may_sign = self
            .extension::<KeyUsage>()?
            .is_none_or(|usage| usage.key_cert_sign());
        self.require(is_authority && may_sign, "may not sign others; --cacert needs an authority with CA:TRUE and keyCertSign, or the member's own certificate")?;
        Ok(constraints
            .and_then(|it| it.path_len_constraint)
            .map_or(usize::MAX, usize::from))
    }
}

fn algorithms() -> WebPkiSupportedAlgorithms {
    provider().signature_verification_algorithms
}

/// Looks for a chain from a member's certificate, through the others that it has sent, to a trusted one.
fn verify_chain(
    own: &Parsed,
    sent: &[Parsed],
    trusted: &[Parsed],
    now: UnixTime,
) -> Result<(), Error> {
    let leaf = ParsedCertificate::try_from(&own.der)?;
    let unfit = sent.iter().find_map(|it| it.check_authority(now).err());
    let verify = |root: &Parsed| {
        for authority in sent.iter().chain([root]) {
            if authority.extension::<NameConstraints>()?.is_some() {
                let others = sent
                    .iter()
                    .filter(|it| it.der != authority.der && it.der != root.der);
                others
                    .chain([own])
                    .try_for_each(Parsed::check_constrained)?;
            }
        }
        let fit = sent
            .iter()
            .filter(|it| it.der != root.der && it.check_authority(now).is_ok());
        let between = Vec::from_iter(
            fit.take(root.check_authority(now)?)
                .map(|it| it.der.clone()),
        );
        let mut store = RootCertStore::empty();
        store.add(root.der.clone())?;
        verify_server_cert_signed_by_trust_anchor(&leaf, &store, &between, now, algorithms().all)
            .map_err(|error| unfit.clone().unwrap_or(error))
    };
    let is_named = |root: &&Parsed| {
        sent.iter()
            .chain([own])
            .any(|it| it.fields.issuer() == root.fields.subject())
    };
    let results = trusted.iter().filter(is_named).map(verify);
    results
        .reduce(Result::or)
        .unwrap_or(Err(CertificateError::UnknownIssuer.into()))
}

impl ServerCertVerifier for Trust {
    fn verify_server_cert(
        &self,
        first: &CertificateDer<'_>,
        others: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        if let Self::Only(trusted) = self {
            let own = Parsed::new(first)?;
            let sent = others
                .iter()
                .map(Parsed::new)
                .collect::<Result<Vec<_>, _>>()?;
            own.check(now)?;
            own.require(
                own.extension::<SubjectAltName>()?.is_some(),
                "names no host; reissue it with a subjectAltName",
            )?;
            if trusted.iter().all(|known| known.der != own.der) {
                verify_chain(&own, &sent, trusted, now)?;
            }
            verify_server_name(&ParsedCertificate::try_from(first)?, name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match self {
            Self::Only(_) => verify_tls12_signature(message, certificate, signed, &algorithms()),
            Self::Any => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match self {
            Self::Only(_) => verify_tls13_signature(message, certificate, signed, &algorithms()),
            Self::Any => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        let mut schemes = algorithms().supported_schemes();
        if matches!(self, Self::Any) {
            // etcd's `--auto-tls` makes such keys, which ring cannot check.
            schemes.push(SignatureScheme::ECDSA_NISTP521_SHA512);
        }
        schemes
    }
}
