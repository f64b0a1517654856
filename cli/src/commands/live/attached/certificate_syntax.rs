//! What Go's `crypto/x509` requires of the parts of a certificate that rustls does not read.
//!
//! Libraries for URIs follow RFC 3986 or the browsers, and Go's `net/url` differs from both, so its rules are spelt out here.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv6Addr};

use x509_cert::der::oid::db::rfc5280;
use x509_cert::der::{Any, Decode as _, Tag, Tagged as _};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::name::{DistributionPointName, GeneralName};
use x509_cert::ext::pkix::{
    AuthorityInfoAccessSyntax, AuthorityKeyIdentifier, BasicConstraints, CrlDistributionPoints,
    InhibitAnyPolicy, KeyUsage, NameConstraints, PolicyConstraints, PolicyMappings, SubjectAltName,
    SubjectKeyIdentifier,
};

/// The name of an extension, if Go cannot parse it.
pub(super) fn malformed(extension: &Extension) -> Option<&'static str> {
    let der = extension.extn_value.as_bytes();
    let is_optional = !extension.critical;
    let (name, is_sound) = match extension.extn_id {
        rfc5280::ID_CE_SUBJECT_ALT_NAME => (
            "subjectAltName",
            SubjectAltName::from_der(der).is_ok_and(|names| names.0.iter().all(is_name)),
        ),
        rfc5280::ID_CE_NAME_CONSTRAINTS => (
            "nameConstraints",
            NameConstraints::from_der(der)
                .is_ok_and(|all| bases(&all).next().is_some() && bases(&all).all(is_constraint)),
        ),
        rfc5280::ID_CE_BASIC_CONSTRAINTS => {
            ("basicConstraints", BasicConstraints::from_der(der).is_ok())
        }
        rfc5280::ID_CE_KEY_USAGE => ("keyUsage", KeyUsage::from_der(der).is_ok()),
        rfc5280::ID_CE_EXT_KEY_USAGE => (
            "extendedKeyUsage",
            Vec::<Any>::from_der(der).is_ok_and(|all| {
                all.iter()
                    .all(|usage| is_identifier(usage) && has_small_arcs(usage.value()))
            }),
        ),
        rfc5280::ID_CE_CRL_DISTRIBUTION_POINTS => ("crlDistributionPoints", are_full_names(der)),
        rfc5280::ID_CE_CERTIFICATE_POLICIES => ("certificatePolicies", are_distinct_policies(der)),
        rfc5280::ID_CE_POLICY_CONSTRAINTS => (
            "policyConstraints",
            PolicyConstraints::from_der(der).is_ok(),
        ),
        rfc5280::ID_CE_POLICY_MAPPINGS => ("policyMappings", PolicyMappings::from_der(der).is_ok()),
        rfc5280::ID_CE_INHIBIT_ANY_POLICY => {
            ("inhibitAnyPolicy", InhibitAnyPolicy::from_der(der).is_ok())
        }
        rfc5280::ID_CE_SUBJECT_KEY_IDENTIFIER => (
            "subjectKeyIdentifier",
            is_optional && SubjectKeyIdentifier::from_der(der).is_ok(),
        ),
        rfc5280::ID_CE_AUTHORITY_KEY_IDENTIFIER => (
            "authorityKeyIdentifier",
            is_optional && AuthorityKeyIdentifier::from_der(der).is_ok(),
        ),
        rfc5280::ID_PE_AUTHORITY_INFO_ACCESS => (
            "authorityInfoAccess",
            is_optional && AuthorityInfoAccessSyntax::from_der(der).is_ok(),
        ),
        other => ("identifier", has_small_arcs(other.as_bytes())),
    };
    (!is_sound).then_some(name)
}

/// Whether each number of an object identifier fits into 31 bits, as Go requires everywhere but in policies.
pub(super) fn has_small_arcs(identifier: &[u8]) -> bool {
    let mut arcs = identifier.split_inclusive(|byte| *byte < 0x80);
    arcs.all(|arc| arc.len() < 5 || arc.len() == 5 && arc[0] < 0x88)
}

/// Whether a part of a subject or an issuer is a string that Go can read.
pub(super) fn is_text(part: &Any) -> bool {
    let bytes = part.value();
    match part.tag() {
        Tag::TeletexString => true,
        Tag::Utf8String => str::from_utf8(bytes).is_ok(),
        Tag::Ia5String => bytes.is_ascii(),
        Tag::PrintableString => {
            str::from_utf8(bytes).is_ok_and(|text| consists_of(text, " &'()*+,-./:=?"))
        }
        Tag::NumericString => bytes.iter().all(|byte| matches!(byte, b'0'..=b'9' | b' ')),
        Tag::BmpString => bytes.chunks(2).all(|unit| {
            !matches!(
                unit,
                [_] | [0xd8..=0xdf, _] | [0xfd, 0xd0..=0xef] | [0xff, 0xfe..=0xff]
            )
        }),
        _ => false,
    }
}

/// The names that are permitted or excluded.
pub(super) fn bases(constraints: &NameConstraints) -> impl Iterator<Item = &GeneralName> {
    let lists = constraints
        .permitted_subtrees
        .iter()
        .chain(&constraints.excluded_subtrees);
    lists.flatten().map(|subtree| &subtree.base)
}

/// Whether Go knows this kind of name.
pub(super) fn is_usual(name: &GeneralName) -> bool {
    matches!(
        name,
        GeneralName::DnsName(_)
            | GeneralName::IpAddress(_)
            | GeneralName::Rfc822Name(_)
            | GeneralName::UniformResourceIdentifier(_)
    )
}

/// Whether Go can compare a name with constraints. It tries to even if they concern only other kinds of names.
pub(super) fn is_comparable(name: &GeneralName) -> bool {
    match name {
        GeneralName::DnsName(domain) => is_domain(domain.as_str()),
        GeneralName::Rfc822Name(address) => is_mailbox(address.as_str()),
        GeneralName::UniformResourceIdentifier(uri) => host_of(uri.as_str()).is_some_and(|host| {
            !host.is_empty() && is_domain(host) && host.parse::<IpAddr>().is_err()
        }),
        _ => true,
    }
}

/// Whether a value is an object identifier. Those of private policies and usages can be too long for `ObjectIdentifier`.
fn is_identifier(value: &Any) -> bool {
    let mut numbers = value.value().split_inclusive(|byte| *byte < 0x80);
    value.tag() == Tag::ObjectIdentifier
        && value.value().last().is_some_and(|byte| *byte < 0x80)
        && numbers.all(|number| number[0] != 0x80)
}

fn are_distinct_policies(der: &[u8]) -> bool {
    Vec::<Vec<Any>>::from_der(der).is_ok_and(|policies| {
        let mut seen = BTreeSet::new();
        policies.iter().all(|policy| {
            policy
                .first()
                .is_some_and(|id| is_identifier(id) && seen.insert(id.value()))
        })
    })
}

fn are_full_names(der: &[u8]) -> bool {
    CrlDistributionPoints::from_der(der).is_ok_and(|points| {
        let mut names = points.0.iter().flat_map(|point| &point.distribution_point);
        names.all(|name| matches!(name, DistributionPointName::FullName(_)))
    })
}

fn is_name(name: &GeneralName) -> bool {
    match name {
        GeneralName::IpAddress(address) => [4, 16].contains(&address.as_bytes().len()),
        GeneralName::UniformResourceIdentifier(uri) => host_of(uri.as_str()).is_some(),
        _ => true,
    }
}

fn is_constraint(name: &GeneralName) -> bool {
    let is_suffix = |text: &str| text != "." && is_domain(text.strip_prefix('.').unwrap_or(text));
    match name {
        GeneralName::Rfc822Name(text) if text.as_str().contains('@') => is_mailbox(text.as_str()),
        GeneralName::DnsName(text) | GeneralName::Rfc822Name(text) => is_suffix(text.as_str()),
        GeneralName::UniformResourceIdentifier(text) => {
            is_suffix(text.as_str()) && text.as_str().parse::<IpAddr>().is_err()
        }
        GeneralName::IpAddress(network) => {
            let bytes = network.as_bytes();
            let mask = bytes[bytes.len() / 2..].iter().rev();
            let bits = mask.flat_map(|byte| (0..8).map(move |bit| (byte >> bit) & 1));
            [8, 32].contains(&bytes.len()) && bits.is_sorted()
        }
        _ => true,
    }
}

/// Whether a text has only letters, digits and these marks.
fn consists_of(text: &str, marks: &str) -> bool {
    text.chars()
        .all(|it| it.is_ascii_alphanumeric() || marks.contains(it))
}

fn is_domain(text: &str) -> bool {
    text.is_empty()
        || text.bytes().all(|byte| byte.is_ascii_graphic()) && !text.split('.').any(str::is_empty)
}

fn is_mailbox(text: &str) -> bool {
    text.split_once('@').is_some_and(|(user, domain)| {
        let is_word = |word: &str| !word.is_empty() && consists_of(word, "!#$%&'*+-/=?^_`{|}~");
        user.split('.').all(is_word)
            && !domain.is_empty()
            && !domain.contains('@')
            && is_domain(domain)
    })
}

fn has_valid_escapes(text: &str) -> bool {
    text.split('%')
        .skip(1)
        .all(|rest| rest.bytes().take_while(u8::is_ascii_hexdigit).count() >= 2)
}

/// The host of a URI, which is empty if it has none. `None` if the URI is malformed.
fn host_of(uri: &str) -> Option<&str> {
    let (resource, fragment) = uri.split_once('#').unwrap_or((uri, ""));
    if resource.contains(char::is_control) || !has_valid_escapes(fragment) {
        return None;
    }
    let mut rest = resource.split('?').next()?;
    if let Some((scheme, after)) = rest
        .split_once(':')
        .filter(|(start, _)| !start.contains('/'))
    {
        if !scheme.starts_with(char::is_alphabetic) || !consists_of(scheme, "+-.") {
            return None;
        }
        // Go does not look into a URI without a path, such as a URN.
        rest = if after.starts_with('/') { after } else { "" };
    }
    let authority = rest.strip_prefix("//").unwrap_or("").split('/').next()?;
    let (user, address) = authority.rsplit_once('@').unwrap_or(("", authority));
    let host = address
        .trim_end_matches(char::is_numeric)
        .strip_suffix(':')
        .unwrap_or(address);
    if !has_valid_escapes(rest) || !consists_of(user, "!$%&'()*+,-.:;=@_~") || !is_domain(address) {
        return None;
    }
    match host.strip_prefix('[') {
        Some(literal) => literal
            .strip_suffix(']')
            .filter(|inner| inner.parse::<Ipv6Addr>().is_ok()),
        None => consists_of(host, "!\"$&'()*+,-.;<=>]_~").then_some(host),
    }
}
