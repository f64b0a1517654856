//! Requests.

use std::fmt;

use crate::address;
use glassraft_base::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Method {
    Get,
    Put,
    Delete,
}

/// The name in the errors of Go's HTTP client.
impl fmt::Display for Method {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Get => "Get",
            Self::Put => "Put",
            Self::Delete => "Delete",
        })
    }
}

/// A request to an agent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Request {
    pub method: Method,
    /// The path, such as `/v1/kv/city`.
    pub path: String,
    /// The parameters after the path. Those without a value have an empty one.
    pub parameters: Vec<(String, String)>,
    pub body: String,
}

impl Request {
    pub(crate) fn new(method: Method, path: impl Into<String>) -> Self {
        Self {
            method,
            path: path.into(),
            parameters: Vec::new(),
            body: String::new(),
        }
    }

    pub(crate) fn get(path: impl Into<String>) -> Self {
        Self::new(Method::Get, path)
    }

    pub(crate) fn put(path: impl Into<String>, body: impl Into<String>) -> Self {
        Self {
            body: body.into(),
            ..Self::new(Method::Put, path)
        }
    }

    /// Adds a parameter.
    pub(crate) fn with(mut self, name: &str, value: impl Into<String>) -> Self {
        self.parameters.push((name.to_owned(), value.into()));
        self
    }

    /// Adds a parameter without a value, if `is_wanted`.
    pub(crate) fn flag(self, name: &str, is_wanted: bool) -> Self {
        if is_wanted { self.with(name, "") } else { self }
    }

    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        let mut parameters = self.parameters.iter();
        let parameter = parameters.find(|(known, _)| known == name);
        parameter.map(|(_, value)| value.as_str())
    }

    /// The address, as errors show it.
    pub(crate) fn url(&self, node: NodeId) -> String {
        let mut url = format!("http://{}{}", address::http(node), self.path);
        for (place, (name, value)) in self.parameters.iter().enumerate() {
            url.push(if place == 0 { '?' } else { '&' });
            url += &format!("{name}={value}");
        }
        url
    }
}
