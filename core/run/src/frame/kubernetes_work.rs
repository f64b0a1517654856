//! What Kubernetes does for itself in a cluster that also holds the objects of users.

use glassraft_base::etcd_api::Request;
use glassraft_base::kubernetes::{self, Head, Writer};
use glassraft_world::raft_log::Subject;

use super::Frame;

impl Frame {
    /// Whether a subject is part of the work that Kubernetes constantly does for itself. In a cluster without Kubernetes, keys that
    /// look like its own belong to a user, as in the lesson about Kubernetes.
    #[must_use]
    pub fn is_background(&self, subject: &Subject) -> bool {
        self.has_kubernetes()
            && match subject {
                Subject::Delete(key) => self
                    .object(key)
                    .is_some_and(|head| head.writer == Writer::Kubernetes),
                subject => subject.is_routine_of_kubernetes(),
            }
    }

    /// Whether Kubernetes sends a request for itself. A request that a user types in the app is not external, so it never counts.
    pub fn is_background_request(&self, request: &Request, is_external: bool) -> bool {
        is_external && self.has_kubernetes() && self.is_background(&Subject::of_request(request))
    }

    /// Whether a subject writes or deletes an object that another object owns. Controllers do that on a user's behalf, for example with
    /// the pods of a deployment.
    #[must_use]
    pub fn is_about_owned_object(&self, subject: &Subject) -> bool {
        match subject {
            Subject::Object(object) => object.head.is_owned,
            Subject::Delete(key) => self.object(key).is_some_and(|head| head.is_owned),
            _ => false,
        }
    }

    /// The head of the object that a key holds. If all catalogs have deleted the key, the object is looked up in the logs.
    fn object(&self, key: &[u8]) -> Option<Head> {
        if !kubernetes::is_own_key(key) {
            return None;
        }
        let mut held = self.nodes.iter().filter_map(|node| node.held(key));
        if let Some(value) = held.next() {
            return Head::read(key, &value);
        }
        let logs = self.nodes.iter().flat_map(|node| node.newest_entries());
        let mut written = logs.filter_map(|entry| match Subject::of_entry(entry) {
            Subject::Object(object) if object.key == key => Some(object.head),
            _ => None,
        });
        written.next()
    }
}
