//! Opening and saving files.

use std::cell::RefCell;

use glassraft_base::stdio::decode_text;
use gloo::file::callbacks::{FileReader, read_as_bytes};
use gloo::file::{Blob, File};
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlAnchorElement, HtmlInputElement, Url};
use yew::prelude::*;

use crate::model::{FileError, MAX_FILE_MIB};

/// How long a file can be downloaded after the click, in ms.
const DOWNLOAD_MS: u32 = 40_000;

/// The name of a file, and its content.
pub type ReadFile<T> = (String, Result<T, FileError>);

/// Reads the file that the user chose in a file input. `reader` keeps the operation alive; the next one cancels it.
pub fn read_chosen_bytes(
    event: &Event,
    reader: &RefCell<Option<FileReader>>,
    done: Callback<ReadFile<Vec<u8>>>,
) {
    if let Some(file) = take_chosen(event) {
        *reader.borrow_mut() = read(&File::from(file), done);
    }
}

/// Reads the text of the file that the user chose in a file input. The browser's own function for texts is not used, because it silently
/// replaces what is not UTF-8.
pub fn read_chosen_text(
    event: &Event,
    reader: &RefCell<Option<FileReader>>,
    done: &Callback<ReadFile<String>>,
) {
    let decode = |bytes: Vec<u8>| decode_text(&bytes).map_err(FileError::NotText);
    read_chosen_bytes(
        event,
        reader,
        done.reform(move |(name, bytes): ReadFile<Vec<u8>>| (name, bytes.and_then(decode))),
    );
}

/// The file that the user dropped on the page.
pub fn dropped_file(event: &DragEvent) -> Option<web_sys::File> {
    event.data_transfer()?.files()?.get(0)
}

/// Reads a file unless it is too large.
pub async fn read_whole(file: &web_sys::Blob) -> Result<Vec<u8>, FileError> {
    if file.size() > (MAX_FILE_MIB << 20) as f64 {
        return Err(FileError::TooLarge);
    }
    let bytes = read_part(file, 0.0, file.size()).await;
    Ok(bytes.ok_or(FileError::Unreadable)?.to_vec())
}

/// The bytes between two places of a file, which may end earlier.
pub(super) async fn read_part(file: &web_sys::Blob, from: f64, to: f64) -> Option<Uint8Array> {
    let part = file.slice_with_f64_and_f64(from, to).ok()?;
    let buffer = JsFuture::from(part.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&buffer))
}

fn read(file: &File, done: Callback<ReadFile<Vec<u8>>>) -> Option<FileReader> {
    let name = file.name();
    if file.size() > MAX_FILE_MIB << 20 {
        done.emit((name, Err(FileError::TooLarge)));
        return None;
    }
    Some(read_as_bytes(file, move |bytes| {
        done.emit((name, bytes.or(Err(FileError::Unreadable))));
    }))
}

/// The chosen file. The input is cleared, so that the user can choose the same file again.
pub fn take_chosen(event: &Event) -> Option<web_sys::File> {
    let input = event.target_dyn_into::<HtmlInputElement>()?;
    let file = input.files()?.get(0)?;
    input.set_value("");
    Some(file)
}

/// Saves a file to the user's downloads.
pub fn download(name: &str, media_type: &str, content: &[u8]) {
    let blob = Blob::new_with_options(content, Some(media_type));
    let Ok(address) = Url::create_object_url_with_blob(blob.as_ref()) else {
        return;
    };
    let element = document().create_element("a").ok();
    if let Some(anchor) = element.and_then(|element| element.dyn_into().ok()) {
        let anchor: HtmlAnchorElement = anchor;
        anchor.set_href(&address);
        anchor.set_download(name);
        anchor.click();
    }
    // Some browsers begin to read the address only after the click.
    let release = move || {
        let _never_fails = Url::revoke_object_url(&address);
    };
    Timeout::new(DOWNLOAD_MS, release).forget();
}
