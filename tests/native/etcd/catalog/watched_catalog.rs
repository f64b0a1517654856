//! A catalog with a watch stream.

use glassraft_base::etcd_api::{
    Changes, ResponseHeader, WatchCancelRequest, WatchCreateRequest, WatchRequest,
    WatchRequestUnion, WatchResponse,
};
use glassraft_catalog::{Catalog, WatchStream};

use super::do_put;

#[derive(Default)]
pub(crate) struct WatchedCatalog {
    pub(crate) catalog: Catalog,
    pub(crate) stream: WatchStream,
    pub(crate) responses: Vec<WatchResponse>,
}

pub(crate) fn member() -> ResponseHeader {
    ResponseHeader {
        cluster_id: 1,
        member_id: 2,
        revision: 0,
        raft_term: 3,
    }
}

pub(crate) fn create(key: &str, range_end: &str) -> WatchCreateRequest {
    WatchCreateRequest {
        key: key.to_owned().into(),
        range_end: range_end.to_owned().into(),
        ..WatchCreateRequest::default()
    }
}

impl WatchedCatalog {
    pub(crate) fn send(&mut self, request: WatchRequestUnion) {
        let request = WatchRequest {
            request: Some(request),
        };
        let response = self.stream.request(&request, &self.catalog, &member());
        self.responses.extend(response);
    }

    pub(crate) fn create(&mut self, request: WatchCreateRequest) {
        self.send(WatchRequestUnion::Create(request));
    }

    pub(crate) fn cancel(&mut self, watch_id: i64) {
        self.send(WatchRequestUnion::Cancel(WatchCancelRequest { watch_id }));
    }

    pub(crate) fn apply(&mut self, change: impl FnOnce(&mut Catalog) -> Changes) {
        let changes = change(&mut self.catalog);
        let responses = &mut self.responses;
        let mut push = |response| responses.push(response);
        self.stream
            .notify(&changes, &self.catalog, &member(), &mut push);
    }

    pub(crate) fn put(&mut self, key: &str, value: &str) {
        self.apply(|catalog| do_put(catalog, key, value));
    }

    pub(crate) fn catch_up(&mut self) {
        let responses = &mut self.responses;
        let mut push = |response| responses.push(response);
        self.stream.catch_up(&self.catalog, &member(), &mut push);
    }
}
