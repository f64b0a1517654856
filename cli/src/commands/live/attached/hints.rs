//! What to change when a member cannot be reached or refuses a call.

/// Parts of errors, and what helps.
const HINTS: &[(&str, &str)] = &[
    (
        "UnknownIssuer",
        "use --cacert to name the authority that signed the member's certificate",
    ),
    (
        "BadSignature",
        "the authority in --cacert probably belongs to another cluster, unless an RSA key has fewer than 2048 bits",
    ),
    (
        "not valid for name",
        "if you connect through a forwarded port, pass one of these names to --tls-server-name",
    ),
    (
        "CertificateRequired",
        "the member requires --cert and --key",
    ),
    (
        "BadCertificate",
        "the member requires --cert and --key, signed by an authority that it trusts",
    ),
    (
        "UnknownCA",
        "the member does not trust the authority that signed --cert",
    ),
    (
        "HandshakeFailure",
        "the member may require --cert and --key, or it may use a P-521 key, as --auto-tls does, in which case you \
         need --insecure-skip-tls-verify",
    ),
    ("user name is empty", "the member requires --user"),
    (
        "permission denied",
        "you may need a --user with the root role",
    ),
    (
        "tls handshake eof",
        "the member may not use TLS; try http://",
    ),
    ("corrupt message", "the member may not use TLS; try http://"),
    (
        "CertificateExpired",
        "the certificate in --cert has expired or is not valid yet",
    ),
    (
        "DecryptError",
        "the member does not trust the authority that signed --cert",
    ),
    (
        "invalid peer certificate",
        "if you trust the member's own certificate, add it to the file of --cacert",
    ),
    (
        "frame with invalid size",
        "this port does not speak gRPC; etcd usually serves clients on port 2379",
    ),
];

/// An error, followed by the first hint that applies to it.
pub(super) fn with_hint(error: &str) -> String {
    // rustls puts these words before the errors of a verifier.
    let text = error.trim_start_matches("other error: ");
    match HINTS.iter().find(|(part, _)| text.contains(part)) {
        Some((_, hint)) => format!("{text}; {hint}"),
        None => text.to_owned(),
    }
}
