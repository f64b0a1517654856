//! How to reach a real cluster: the flags of etcdctl, and its variables (`etcdctl/ctlv3/command/global.go`).

use std::collections::BTreeMap;
use std::env;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use clap::{Arg, ArgMatches, ValueHint};
use glassraft_base::MAX_NODES;
use glassraft_console::parse_duration_us;

use crate::arguments::{boolean, in_order, option, repeatable, value};

use super::address::Address;

/// etcdctl's flags with a value. Each has a variable: `ETCDCTL_CACERT`.
pub(super) const FLAGS: [&str; 14] = [
    "endpoints",
    "cacert",
    "cert",
    "key",
    "user",
    "password",
    "auth-jwt-token",
    "command-timeout",
    "dial-timeout",
    "keepalive-time",
    "keepalive-timeout",
    "max-recv-bytes",
    "max-request-bytes",
    "write-out",
];

/// etcdctl's switches, which have variables, too.
pub(super) const SWITCHES: [&str; 4] = [
    SKIP_VERIFY,
    "insecure-transport",
    "insecure-discovery",
    "hex",
];
const SKIP_VERIFY: &str = "insecure-skip-tls-verify";

/// The default of every timeout, which is that of etcdctl's commands.
const TIMEOUT: Duration = Duration::from_secs(5);

/// The endpoint of etcdctl if it is given none.
const DEFAULT_ENDPOINT: &str = "127.0.0.1:2379";

/// The options for a real cluster, as they were typed.
#[derive(Debug, Default)]
pub(in crate::commands::live) struct AccessOptions {
    /// Whether `--attach` was given.
    pub(in crate::commands::live) is_attached: bool,
    values: BTreeMap<String, String>,
}

/// What is needed to ask the members. It is not `Debug`, because it has a password.
pub(super) struct Access {
    /// The endpoints. No two are equal, but several can lead to the same member.
    pub(super) addresses: Vec<Address>,
    /// The name and the password of the user.
    pub(super) user: Option<(String, String)>,
    values: BTreeMap<String, String>,
}

impl AccessOptions {
    pub(in crate::commands::live) fn arguments() -> [Arg; 25] {
        let file = |name| option(name, "FILE").value_hint(ValueHint::FilePath);
        [
            repeatable(option("attach", "URLS"))
                .num_args(0..=1)
                .allow_hyphen_values(false)
                .help(
                    "Show the real etcd cluster at these endpoints in the app. Faults cannot be injected into it. \
                     The options below configure the connection as they do for etcdctl, and so do etcdctl's \
                     environment variables, such as ETCDCTL_CACERT.",
                ),
            repeatable(option("endpoints", "URLS")).help(format!(
                "Connect to these endpoints, too. If there are none at all, the default is {DEFAULT_ENDPOINT}."
            )),
            file("cacert").help("Verify the members' certificates against the certificate authorities in FILE."),
            file("cert").help("Present this client certificate to the members."),
            file("key").help("Use this private key for --cert."),
            option("user", "NAME[:PASSWORD]").help("Authenticate as this user."),
            option("password", "PASSWORD").help("Use this password for --user."),
            option("auth-jwt-token", "TOKEN").help("Authenticate with this token instead of --user."),
            option("command-timeout", "TIME").help("Wait this long for a member's response. The default is 5s."),
            option("dial-timeout", "TIME").help("Wait this long for a connection. The default is 5s."),
            boolean(SKIP_VERIFY).help("Do not verify the members' certificates."),
            option("tls-server-name", "NAME")
                .help("Expect this name in the members' certificates, for example when you connect through a \
                       forwarded port."),
            boolean("cluster").help("Connect to every member, using the endpoints in the cluster's member list."),
            boolean("keys-only").help("Fetch only keys, because the values may contain secrets, \
                                       as they do in Kubernetes."),
            // The remaining flags of etcdctl are rarely needed, but occur in command lines that people paste.
            option("keepalive-time", "TIME").hide(true),
            option("keepalive-timeout", "TIME").hide(true),
            option("max-recv-bytes", "BYTES").hide(true),
            option("max-request-bytes", "BYTES").hide(true),
            option("write-out", "FORMAT").short('w').hide(true),
            option("discovery-srv", "DOMAIN").short('d').hide(true),
            option("discovery-srv-name", "NAME").hide(true),
            boolean("insecure-transport").hide(true),
            boolean("insecure-discovery").hide(true),
            boolean("hex").hide(true),
            boolean("debug").hide(true),
        ]
    }

    pub(in crate::commands::live) fn read(matches: &ArgMatches) -> Self {
        let arguments = Self::arguments();
        let flags = arguments.iter().map(|flag| flag.get_id().as_str());
        let mut values: BTreeMap<String, String> = flags
            .filter(|flag| *flag != "attach")
            .filter_map(|flag| Some((flag.to_owned(), value(matches, flag)?)))
            .collect();
        let given = in_order(matches, [("attach", ()), ("endpoints", ())]);
        let lists: Vec<String> = given.into_iter().map(|((), list)| list).collect();
        if !lists.is_empty() {
            values.insert("endpoints".to_owned(), lists.join(","));
        }
        Self {
            is_attached: matches.contains_id("attach"),
            values,
        }
    }

    /// Refuses these options for a simulated cluster.
    ///
    /// # Errors
    /// `--attach` is missing.
    pub(in crate::commands::live) fn validate(&self) -> anyhow::Result<()> {
        match self.values.keys().next() {
            Some(name) if !self.is_attached => {
                bail!("--{name} can only be used with --attach")
            }
            _ => Ok(()),
        }
    }

    /// Adds the variables of flags that are missing, and asks for a missing password.
    pub(super) fn complete(self) -> anyhow::Result<Access> {
        let mut values = self.values;
        for flag in FLAGS.into_iter().chain(SWITCHES) {
            if let Some(value) = env::var(variable(flag))
                .ok()
                .filter(|value| !value.is_empty())
            {
                values.entry(flag.to_owned()).or_insert(value);
            }
        }
        // Scripts pass an empty value for a credential that their cluster does not need.
        values.retain(|flag, text| {
            !text.is_empty() || !["user", "auth-jwt-token"].contains(&flag.as_str())
        });
        ensure!(
            values.contains_key("cert") == values.contains_key("key"),
            "--cert and --key must be used together"
        );
        let inherits_domain = env::var(variable("discovery-srv")).is_ok_and(|it| !it.is_empty());
        ensure!(
            !values.contains_key("discovery-srv")
                && (values.contains_key("endpoints") || !inherits_domain),
            "--discovery-srv is not supported; pass one of the endpoints that `etcdctl member list' prints to \
             --attach, and add --cluster"
        );
        let user = match (values.remove("user"), values.remove("password")) {
            (None, None) => None,
            (None, Some(_)) => bail!("--password needs --user"),
            (Some(name), Some(password)) => Some((name, password)),
            (Some(both), None) => Some(with_password(both)?),
        };
        let list = values
            .remove("endpoints")
            .unwrap_or_else(|| DEFAULT_ENDPOINT.to_owned());
        let mut access = Access {
            addresses: Vec::new(),
            user,
            values,
        };
        for switch in SWITCHES.into_iter().chain(["cluster", "keys-only"]) {
            let value = access.values.get(switch).map_or("false", String::as_str);
            ensure!(
                truth(value).is_some(),
                "--{switch}: `{value}' is neither true nor false"
            );
        }
        access.addresses = access.parse_list(&list).context("--attach")?;
        check_count(access.addresses.len())?;
        Ok(access)
    }
}

/// Refuses more members than the app can show.
pub(super) fn check_count(count: usize) -> anyhow::Result<()> {
    ensure!(
        count <= usize::from(MAX_NODES),
        "--attach: at most {MAX_NODES} members are supported, but there are {count}"
    );
    Ok(())
}

/// The name of the environment variable for a flag.
pub(super) fn variable(flag: &str) -> String {
    format!("ETCDCTL_{}", flag.to_uppercase().replace('-', "_"))
}

/// Parses a Boolean value as Go does.
fn truth(value: &str) -> Option<bool> {
    match &*value.to_lowercase() {
        "1" | "t" | "true" => Some(true),
        "0" | "f" | "false" => Some(false),
        _ => None,
    }
}

/// Splits `NAME:PASSWORD`, or asks for the password.
fn with_password(user: String) -> anyhow::Result<(String, String)> {
    if let Some((name, password)) = user.split_once(':') {
        return Ok((name.to_owned(), password.to_owned()));
    }
    let typed = rpassword::prompt_password("Password: ");
    Ok((
        user,
        typed.context(
            "--user: cannot prompt for the password without a terminal; set ETCDCTL_PASSWORD instead",
        )?,
    ))
}

impl Access {
    /// Reads endpoints that are separated by commas. One without a scheme has TLS if an option is about TLS.
    pub(super) fn parse_list(&self, list: &str) -> anyhow::Result<Vec<Address>> {
        let prefers_tls = ["cacert", "cert", "tls-server-name"]
            .iter()
            .any(|flag| self.values.contains_key(*flag))
            || self.skips_verification()
            || self.value("insecure-transport").and_then(truth) == Some(false);
        let mut addresses = Vec::new();
        let mut errors = Vec::new();
        let typed = list.split(',').map(|url| url.trim().trim_matches('"'));
        for url in typed.filter(|url| !url.is_empty()) {
            match Address::parse(url, prefers_tls) {
                Ok(address) if addresses.contains(&address) => {}
                Ok(address) => addresses.push(address),
                Err(error) => errors.push(error.to_string()),
            }
        }
        ensure!(errors.is_empty(), errors.join("; "));
        ensure!(!addresses.is_empty(), "the list of endpoints is empty");
        Ok(addresses)
    }

    pub(super) fn value(&self, flag: &str) -> Option<&str> {
        self.values.get(flag).map(String::as_str)
    }

    /// The value of a flag such as `--command-timeout`. Zero stands for the default.
    pub(super) fn time(&self, flag: &str) -> anyhow::Result<Duration> {
        let text = self.value(flag).unwrap_or("0s");
        match parse_duration_us(text) {
            Ok(0) => Ok(TIMEOUT),
            Ok(us) => Ok(Duration::from_micros(us)),
            Err(_) => bail!("--{flag}: `{text}' is not a duration such as 5s or 1m30s"),
        }
    }

    /// The file of `--cacert`, `--cert` or `--key`.
    pub(super) fn file(&self, flag: &str) -> Option<&Path> {
        self.values.get(flag).map(Path::new)
    }

    pub(super) fn skips_verification(&self) -> bool {
        self.is_on(SKIP_VERIFY)
    }

    /// Whether all members are asked, at the addresses in their list.
    pub(super) fn finds_members(&self) -> bool {
        self.is_on("cluster")
    }

    pub(super) fn hides_values(&self) -> bool {
        self.is_on("keys-only")
    }

    fn is_on(&self, switch: &str) -> bool {
        self.values.get(switch).and_then(|value| truth(value)) == Some(true)
    }

    /// The flags that give etcdctl the same access, apart from the endpoints.
    pub(super) fn flags(&self) -> BTreeMap<&'static str, String> {
        let known = FLAGS.into_iter().chain(SWITCHES);
        let given = known.filter_map(|flag| Some((flag, self.values.get(flag)?.clone())));
        let user = self
            .user
            .iter()
            .cloned()
            .flat_map(|(name, password)| [("user", name), ("password", password)]);
        given.chain(user).collect()
    }
}
