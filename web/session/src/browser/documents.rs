//! Opens what a class has handed in. `web/static/start.js` loads the module of `web/documents/` when it is first needed.

use glassraft_assignments::homework::{Content, Document};
use js_sys::Uint8Array;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

use super::environment::error_text;
use super::folders::ChosenFile;

/// The largest file, which is that of an archive in `common/documents/`.
const MAX_ARCHIVE_MIB: u32 = 256;

#[wasm_bindgen]
extern "C" {
    type Module;
    type Files;

    #[wasm_bindgen(catch, js_name = glassraftLoadDocuments)]
    pub(super) async fn load() -> Result<JsValue, JsValue>;

    #[wasm_bindgen(catch, method)]
    fn begin(this: &Module, encoding: Option<&str>, locale: &str) -> Result<Files, JsValue>;

    #[wasm_bindgen(catch, method)]
    fn add(this: &Files, path: &str, bytes: &Uint8Array) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    fn add_unreadable(this: &Files, path: &str, reason: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, method)]
    fn finish(this: &Files) -> Result<String, JsValue>;

    type Locale;

    #[wasm_bindgen(catch, constructor, js_namespace = Intl)]
    fn new(tag: &str) -> Result<Locale, JsValue>;

    #[wasm_bindgen(method)]
    fn maximize(this: &Locale) -> Locale;

    #[wasm_bindgen(method, getter, js_name = baseName)]
    fn base_name(this: &Locale) -> String;
}

/// The browser's language with its most likely region, such as `ja-Jpan-JP` for `ja`.
fn locale() -> String {
    let language = gloo::utils::window()
        .navigator()
        .language()
        .unwrap_or_default();
    Locale::new(&language).map_or(language, |known| known.maximize().base_name())
}

pub enum OpenError {
    /// The module could not be downloaded or started.
    NotLoaded,
    Refused(String),
}

/// Unpacks and decodes files. A single text in UTF-8 needs no download.
pub async fn open_documents(
    chosen: &[ChosenFile],
    encoding: Option<&str>,
) -> Result<Vec<Document>, OpenError> {
    if let [only] = chosen
        && let Ok(bytes) = read(only).await
        && let Ok(text) = String::from_utf8(bytes.to_vec())
        && !text.contains('\0')
    {
        return Ok(vec![Document::new(only.path.clone(), Content::Text(text))]);
    }
    let refused = |error: JsValue| OpenError::Refused(error_text(&error));
    let module = Module::from(load().await.map_err(|_| OpenError::NotLoaded)?);
    let files = module.begin(encoding, &locale()).map_err(refused)?;
    for file in chosen {
        let added = match read(file).await {
            Ok(bytes) => files.add(&file.path, &bytes),
            Err(reason) => files.add_unreadable(&file.path, &reason),
        };
        added.map_err(refused)?;
    }
    serde_json::from_str(&files.finish().map_err(refused)?)
        .map_err(|error| OpenError::Refused(error.to_string()))
}

/// The bytes of a single file, and what they decode to.
pub async fn open_with_bytes(file: File) -> Result<(Vec<u8>, Vec<Document>), OpenError> {
    let chosen = [ChosenFile {
        path: file.name(),
        file: Ok(Some(file)),
    }];
    let bytes = read(&chosen[0]).await.map_err(OpenError::Refused)?;
    Ok((bytes.to_vec(), open_documents(&chosen, None).await?))
}

async fn read(chosen: &ChosenFile) -> Result<Uint8Array, String> {
    let Some(file) = chosen.file.clone()? else {
        return Ok(Uint8Array::new_with_length(0));
    };
    if file.size() > f64::from(MAX_ARCHIVE_MIB << 20) {
        return Err(format!("it is larger than {MAX_ARCHIVE_MIB} MiB"));
    }
    let buffer = JsFuture::from(file.array_buffer())
        .await
        .map_err(|error| error_text(&error))?;
    Ok(Uint8Array::new(&buffer))
}
