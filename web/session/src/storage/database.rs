//! The database: one store of summaries and one of texts, both by session id. Each write
//! changes both in one transaction.

use std::cell::RefCell;
use std::cmp::Reverse;
use std::rc::Rc;

use idb::{Database as Connection, DatabaseEvent as _, Factory, ObjectStoreParams};
use idb::{Transaction, TransactionMode, TransactionResult};
use serde::Serialize as _;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::JsValue;

use crate::model::{SessionList, SessionSummary, StorageError};

const NAME: &str = "glassraft";
const VERSION: u32 = 1;

/// The name of the store of summaries, which were once called cards.
const SUMMARIES: &str = "cards";
const TEXTS: &str = "texts";

/// A connection, which is replaced when the browser has closed it. Safari does so for tabs in the background.
pub(super) struct Database(RefCell<Rc<Connection>>);

impl Database {
    /// Opens the database, and creates it if necessary.
    pub(super) async fn open() -> Result<Self, StorageError> {
        let connection = connect().await?;
        Ok(Self(RefCell::new(Rc::new(connection))))
    }

    /// Runs an operation on the connection. Browsers have no common error for a closed connection, so after any of
    /// their errors the operation runs once more on a new one.
    async fn with_connection<T>(
        &self,
        operation: impl AsyncFn(&Connection) -> Result<T, Failure>,
    ) -> Result<T, StorageError> {
        let connection = Rc::clone(&self.0.borrow());
        let result = operation(&connection).await.map_err(|failure| failure.0);
        if !matches!(result, Err(StorageError::Browser(_) | StorageError::Full)) {
            return result;
        }
        let Ok(opened) = connect().await else {
            return result;
        };
        connection.close();
        let opened = Rc::new(opened);
        self.0.replace(Rc::clone(&opened));
        operation(&opened).await.map_err(|failure| failure.0)
    }

    /// All summaries, newest first.
    pub(super) async fn summaries(&self) -> Result<SessionList, StorageError> {
        let read = async |connection: &Connection| {
            let transaction = connection.transaction(&[SUMMARIES], TransactionMode::ReadOnly)?;
            let request = transaction.object_store(SUMMARIES)?.get_all(None, None)?;
            Ok(request.await?)
        };
        let values = self.with_connection(read).await?;
        let total = values.len();
        let summaries = values.into_iter().map(serde_wasm_bindgen::from_value);
        let mut sessions: Vec<SessionSummary> = summaries.filter_map(Result::ok).collect();
        sessions.sort_by_key(|summary| Reverse(summary.saved_at));
        Ok(SessionList {
            damaged: total - sessions.len(),
            sessions,
        })
    }

    pub(super) async fn text(&self, id: &str) -> Result<String, StorageError> {
        let read = async |connection: &Connection| {
            let transaction = connection.transaction(&[TEXTS], TransactionMode::ReadOnly)?;
            let request = transaction.object_store(TEXTS)?.get(JsValue::from(id))?;
            Ok(request.await?)
        };
        let value = self
            .with_connection(read)
            .await?
            .ok_or(StorageError::NotFound)?;
        value.as_string().ok_or(StorageError::NotText)
    }

    /// Writes a session, over the one with the same id. All requests are made before the first
    /// `await`, so that they are carried out even if the user leaves the page.
    pub(super) async fn put(
        &self,
        summary: &SessionSummary,
        text: &str,
    ) -> Result<(), StorageError> {
        let id = JsValue::from(&summary.id);
        let summary = summary
            .serialize(&Serializer::json_compatible())
            .map_err(|error| StorageError::Browser(error.to_string()))?;
        let values = [(SUMMARIES, summary), (TEXTS, text.into())];
        let write = async |connection: &Connection| {
            let transaction = begin_write(connection)?;
            for (store, value) in &values {
                let _request = transaction.object_store(store)?.put(value, Some(&id))?;
            }
            commit(transaction).await
        };
        self.with_connection(write).await
    }

    pub(super) async fn delete(&self, ids: &[String]) -> Result<(), StorageError> {
        let write = async |connection: &Connection| {
            let transaction = begin_write(connection)?;
            for id in ids.iter().map(JsValue::from) {
                for store in [SUMMARIES, TEXTS] {
                    let _request = transaction.object_store(store)?.delete(id.clone())?;
                }
            }
            commit(transaction).await
        };
        self.with_connection(write).await
    }
}

async fn connect() -> Result<Connection, StorageError> {
    let factory = Factory::new().map_err(|_| StorageError::Unavailable)?;
    let mut request = factory
        .open(NAME, Some(VERSION))
        .map_err(|_| StorageError::Unavailable)?;
    request.on_upgrade_needed(|event| {
        let Ok(connection) = event.database() else {
            return;
        };
        for store in [SUMMARIES, TEXTS] {
            // If this fails, every later use of the store fails, too.
            let _reported_later = connection.create_object_store(store, ObjectStoreParams::new());
        }
    });
    request.await.map_err(|_| StorageError::Unavailable)
}

fn begin_write(connection: &Connection) -> Result<Transaction, Failure> {
    let stores = [SUMMARIES, TEXTS];
    Ok(connection.transaction(&stores, TransactionMode::ReadWrite)?)
}

/// Commits a transaction that writes.
async fn commit(transaction: Transaction) -> Result<(), Failure> {
    match transaction.commit()?.await? {
        TransactionResult::Committed => Ok(()),
        // A transaction that aborts without an error has exceeded the quota.
        TransactionResult::Aborted => Err(Failure(StorageError::Full)),
    }
}

/// Why an operation has failed. Unlike [`StorageError`], it knows the errors of the browser's database.
struct Failure(StorageError);

impl From<idb::Error> for Failure {
    fn from(error: idb::Error) -> Self {
        Self(match error {
            idb::Error::DomException(exception) if exception.name() == "QuotaExceededError" => {
                StorageError::Full
            }
            idb::Error::DomException(exception) => StorageError::Browser(exception.message()),
            error => StorageError::Browser(error.to_string()),
        })
    }
}
