//! The initial cluster of `snapshot restore` (`pkg/types/urlsmap.go`; `etcdserver/config.go`,
//! `VerifyBootstrap`).

use crate::etcdctl::command_line::ParsedCommand;
use crate::etcdctl::exit::ERROR;
use crate::machines::{Machines, NamedMember};
use glassraft_base::NodeId;
use glassraft_base::etcd_api::{CLUSTER_TOKEN, node_of_peer_url, parse_urls, peer_url};
use glassraft_base::stdio::CommandOutput;
use glassraft_world::MAX_NODES;

/// The name of a member, and one of its peer URLs.
type MemberUrl = (String, String);

/// The flags about the initial cluster.
#[derive(Debug)]
pub(crate) struct Bootstrap {
    /// The member whose data directory is created.
    pub(crate) name: String,
    /// The members' names with their peer URLs, sorted.
    members: Vec<MemberUrl>,
    /// The members in the order in which they were typed.
    named: Vec<NamedMember>,
    pub(crate) token: String,
}

impl Bootstrap {
    pub(crate) fn parse(command: &ParsedCommand<'_>) -> Result<Self, CommandOutput> {
        let flag = |name, default| command.flags.get(name).unwrap_or(default);
        let parse = || {
            let advertised = flag("initial-advertise-peer-urls", "http://localhost:2380");
            let advertised = parse_urls(advertised.split(','))?;
            let cluster = flag("initial-cluster", "default=http://localhost:2380");
            let mut members = parse_members(cluster)?;
            members.sort();
            let bootstrap = Self {
                name: flag("name", "default").to_owned(),
                members,
                named: named_members(cluster)?,
                token: flag("initial-cluster-token", CLUSTER_TOKEN).to_owned(),
            };
            bootstrap.verify(&advertised)?;
            Ok(bootstrap)
        };
        parse().map_err(|error: String| CommandOutput::failure(format!("Error: {error}"), ERROR))
    }

    fn verify(&self, advertised: &[String]) -> Result<(), String> {
        let name = &self.name;
        let own: Vec<String> = self
            .members
            .iter()
            .filter(|(other, _)| other == name)
            .map(|(_, url)| url.clone())
            .collect();
        if own.is_empty() {
            let what = "couldn't find local name";
            return Err(format!(
                "{what} \"{name}\" in the initial cluster configuration"
            ));
        }
        self.verify_advertised(advertised, &own)?;
        let mut urls: Vec<&String> = self.members.iter().map(|(_, url)| url).collect();
        urls.sort();
        if urls.windows(2).any(|pair| pair[0] == pair[1]) {
            let members = joined(&self.members);
            return Err(format!("initial cluster {members} has duplicate url"));
        }
        Ok(())
    }

    /// Checks that the member advertises the URLs that the initial cluster has for it
    /// (`advertiseMatchesCluster`). Host names are not resolved.
    fn verify_advertised(&self, advertised: &[String], own: &[String]) -> Result<(), String> {
        if advertised == own {
            return Ok(());
        }
        let why = match advertised.iter().zip(own).find(|(a, b)| a != b) {
            Some((a, b)) if advertised.len() == own.len() => {
                format!("resolved urls: {a:?} != {b:?}")
            }
            _ => format!("len({}) != len({})", list(advertised), list(own)),
        };
        let name = &self.name;
        let members = |urls: &[String], without: &[String]| {
            let urls = urls.iter().filter(|url| !without.contains(url));
            let members = urls.map(|url| (name.clone(), url.clone()));
            joined(&members.collect::<Vec<MemberUrl>>())
        };
        let urls = advertised.join(",");
        let missing = members(own, advertised);
        if !missing.is_empty() {
            return Err(format!(
                "--initial-cluster has {missing} but missing from \
                 --initial-advertise-peer-urls={urls} ({why})"
            ));
        }
        let all = members(advertised, &[]);
        let extra = advertised.iter().find(|url| !own.contains(url));
        Err(match extra {
            Some(extra) => format!(
                "--initial-advertise-peer-urls has {extra} but missing from \
                 --initial-cluster={all}"
            ),
            None => format!("failed to resolve {urls} to match --initial-cluster={all} ({why})"),
        })
    }

    /// The node of this member, and those of all members with their peer URLs, sorted.
    pub(crate) fn nodes(
        &self,
        machines: &mut Machines<'_>,
    ) -> Result<(NodeId, Vec<(NodeId, String)>), String> {
        let count = machines.nodes().len();
        for (name, url) in &self.members {
            if let Some(node) = node_of_peer_url(url).and_then(NodeId::from_raft)
                && (node.index() >= count || NodeId::parse(name).is_some_and(|named| named != node))
            {
                return Err(format!(
                    "{name}={url} is not a simulated node; the nodes range from n1={} to n{count}",
                    peer_url(1)
                ));
            }
        }
        let mut own = machines.here;
        let mut members = Vec::new();
        for (node, member) in machines.founders(&self.named)?.into_iter().zip(&self.named) {
            if member.name == self.name {
                own = node;
            }
            members.push((node, member.urls.clone()));
        }
        members.sort();
        Ok((own, members))
    }
}

/// A list as Go prints it: `["a" "b"]`.
fn list(texts: &[String]) -> String {
    let quoted: Vec<String> = texts.iter().map(|text| format!("{text:?}")).collect();
    format!("[{}]", quoted.join(" "))
}

/// `name=url,name=url`.
fn joined(members: &[MemberUrl]) -> String {
    let members = members.iter().map(|(name, url)| format!("{name}={url}"));
    members.collect::<Vec<String>>().join(",")
}

/// Parses `name=url,name=url`.
fn parse_members(cluster: &str) -> Result<Vec<MemberUrl>, String> {
    let mut members = Vec::new();
    for member in cluster.split(',').filter(|member| !member.is_empty()) {
        let (name, address) = member.split_once('=').unwrap_or((member, ""));
        let urls = parse_urls([address])?;
        members.extend(urls.into_iter().map(|url| (name.to_owned(), url)));
    }
    Ok(members)
}

/// The members of `--initial-cluster`, each with all of its URLs.
pub(crate) fn named_members(cluster: &str) -> Result<Vec<NamedMember>, String> {
    let mut members: Vec<NamedMember> = Vec::new();
    for (name, urls) in parse_members(cluster)? {
        match members.iter_mut().find(|member| member.name == name) {
            Some(member) => member.urls.extend([",", &urls]),
            None => members.push(NamedMember { name, urls }),
        }
        if members.len() > MAX_NODES.into() {
            return Err(format!("the simulation has at most {MAX_NODES} nodes"));
        }
    }
    Ok(members)
}
