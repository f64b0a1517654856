//! The paths of nodes.

/// The path of a node's parent. The root is its own parent.
pub(crate) fn parent(path: &str) -> &str {
    match path.rfind('/') {
        Some(0) | None => "/",
        Some(end) => &path[..end],
    }
}

/// The last part of a path.
pub(super) fn name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

/// Checks a path as the client does.
///
/// # Errors
/// What is wrong with it.
pub(crate) fn validate(path: &str) -> Result<(), String> {
    if !path.starts_with('/') {
        return Err("Path must start with / character".to_owned());
    }
    if path.len() > 1 && path.ends_with('/') {
        return Err("Path must not end with / character".to_owned());
    }
    if path == "/" {
        return Ok(());
    }
    let mut end = 0;
    for name in path.split('/').skip(1) {
        end += 1 + name.len();
        let (problem, place) = match name {
            "" => ("empty node name specified", end),
            "." | ".." => ("relative paths not allowed", end - 1),
            _ => continue,
        };
        return Err(format!(
            "Invalid path string \"{path}\" caused by {problem} @{place}"
        ));
    }
    Ok(())
}

/// The nodes that ZooKeeper itself has made. Clients cannot delete them.
pub(super) fn is_permanent(path: &str) -> bool {
    ["/", "/zookeeper", CONFIGURATION, "/zookeeper/quota"].contains(&path)
}

/// The node with the members of the ensemble. Clients can read it only.
pub(super) const CONFIGURATION: &str = "/zookeeper/config";
