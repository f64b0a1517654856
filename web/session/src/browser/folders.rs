//! Lists the files that the user has chosen or dropped, including those within folders.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::JsCast as _;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileList, HtmlInputElement};

use super::environment::error_text;

/// The maximum number of dropped files and folders, as in `common/documents/`.
const MAX_LISTED: usize = 50_000;

// Browsers disagree about the names of these classes, so only their methods are declared.
#[wasm_bindgen]
extern "C" {
    type DroppedItem;
    type Entry;
    type FolderReader;

    #[wasm_bindgen(method, js_name = webkitGetAsEntry)]
    fn entry(this: &DroppedItem) -> Option<Entry>;

    #[wasm_bindgen(method, getter = fullPath)]
    fn path(this: &Entry) -> String;

    #[wasm_bindgen(method, getter = isDirectory)]
    fn is_folder(this: &Entry) -> bool;

    #[wasm_bindgen(method)]
    fn file(this: &Entry, done: &Function, failed: &Function);

    #[wasm_bindgen(method, js_name = createReader)]
    fn reader(this: &Entry) -> FolderReader;

    #[wasm_bindgen(method, js_name = readEntries)]
    fn next_batch(this: &FolderReader, done: &Function, failed: &Function);
}

pub struct ChosenFile {
    /// The path, which begins with the name of what the user chose. A folder's path ends with `/`.
    pub path: String,
    /// The file, or the reason why it cannot be read; `None` for a folder.
    pub(super) file: Result<Option<File>, String>,
}

/// The files of an input, which is cleared so that the user can choose the same ones again.
pub fn take_chosen_files(input: &HtmlInputElement) -> Vec<ChosenFile> {
    let chosen = input.files().as_ref().map(listed).unwrap_or_default();
    input.set_value("");
    chosen
}

fn listed(files: &FileList) -> Vec<ChosenFile> {
    let chosen = (0..files.length())
        .filter_map(|index| files.get(index))
        .map(|file| {
            let inner = Reflect::get(&file, &"webkitRelativePath".into())
                .ok()
                .and_then(|path| path.as_string());
            ChosenFile {
                path: inner
                    .filter(|path| !path.is_empty())
                    .unwrap_or_else(|| file.name()),
                file: Ok(Some(file)),
            }
        });
    sorted(chosen.collect())
}

fn sorted(mut files: Vec<ChosenFile>) -> Vec<ChosenFile> {
    files.sort_by(|one, other| one.path.split('/').cmp(other.path.split('/')));
    files
}

/// The dropped files. This must be called during the event, although the result can be awaited later.
pub fn dropped_files(data: &DataTransfer) -> impl Future<Output = Vec<ChosenFile>> + use<> {
    let plain = data.files().as_ref().map(listed).unwrap_or_default();
    let items = Reflect::get(data, &"items".into())
        .map(|list| Array::from(&list))
        .unwrap_or_default();
    let mut waiting: Vec<Entry> = items
        .iter()
        .filter_map(|item| DroppedItem::from(item).entry())
        .collect();
    async move {
        if !waiting.iter().any(Entry::is_folder) {
            return plain;
        }
        let mut found = Vec::new();
        while let Some(entry) = waiting.pop() {
            let mut path = entry.path().trim_start_matches('/').to_owned();
            let file = visit(&entry, &mut waiting)
                .await
                .map_err(|error| error_text(&error));
            path.extend(matches!(file, Ok(None)).then_some('/'));
            if found.len() == MAX_LISTED {
                return vec![ChosenFile {
                    path: String::new(),
                    file: Err(format!("there are more than {MAX_LISTED} files")),
                }];
            }
            found.push(ChosenFile { path, file });
        }
        sorted(found)
    }
}

/// Returns a file, or adds the content of a folder to `waiting`.
async fn visit(entry: &Entry, waiting: &mut Vec<Entry>) -> Result<Option<File>, JsValue> {
    if !entry.is_folder() {
        let file: JsValue =
            JsFuture::from(Promise::new(&mut |done, failed| entry.file(&done, &failed))).await?;
        return Ok(Some(file.unchecked_into()));
    }
    let reader = entry.reader();
    loop {
        let read = Promise::new(&mut |done, failed| reader.next_batch(&done, &failed));
        let batch = Array::from(&JsFuture::from(read).await?);
        if batch.length() == 0 {
            return Ok(None);
        }
        waiting.extend(batch.iter().map(Entry::from));
    }
}
