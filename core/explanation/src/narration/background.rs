//! What Kubernetes does for itself: it reads, watches and renews leases all the time. This would bury what a user does.

use glassraft_base::etcd_api::StreamResponse;
use glassraft_base::kubernetes::{self, Writer};
use glassraft_run::Frame;
use glassraft_world::{Event, EventKind, StreamEvent};

use super::Caption;

/// Whether an event belongs to the background. `frame` is the one before it, which still has what is deleted.
pub(super) fn is_background(event: &Event, caption: &Caption, frame: &Frame) -> bool {
    if !frame.has_kubernetes() {
        return false;
    }
    match &event.kind {
        EventKind::Requested {
            request,
            is_external,
            ..
        } => return frame.is_background_request(request, *is_external),
        EventKind::Responded { id, .. } => {
            let open = frame.requests.get(id);
            return open.is_some_and(|open| open.is_background);
        }
        EventKind::Stream {
            is_external: false, ..
        } => return false,
        _ => {}
    }
    match caption {
        Caption::Proposed { subject, .. }
        | Caption::Persisted { subject, .. }
        | Caption::Committed { subject, .. }
        | Caption::Applied { subject, .. } => frame.is_background(subject),
        Caption::Conflict { object, .. } => object.head.writer == Writer::Kubernetes,
        // Kubernetes has hundreds of watches, and they all end when their node stops.
        Caption::LeaseExpired { .. }
        | Caption::StreamEnded { .. }
        | Caption::StreamBroke { .. } => true,
        Caption::StartedWatch { key, .. } => kubernetes::is_own_key(key),
        Caption::ReceivedWatchEvents { .. } => reports_object(&event.kind),
        _ => false,
    }
}

fn reports_object(event: &EventKind) -> bool {
    let EventKind::Stream {
        event: StreamEvent::Received(response),
        ..
    } = event
    else {
        return false;
    };
    let StreamResponse::Watch(watch) = &**response else {
        return false;
    };
    let mut kvs = watch.events.iter().filter_map(|change| change.kv.as_ref());
    kvs.any(|kv| kubernetes::is_own_key(&kv.key))
}
