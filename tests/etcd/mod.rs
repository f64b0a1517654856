//! Compares the API with recordings of a real etcd 3.7.4 (`recordings/`): its JSON, its errors and
//! its responses.

mod concurrency;
mod gateway;
mod golden;
mod masks;
