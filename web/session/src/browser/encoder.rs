//! The browser's encoder of video.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{JSON, Object, Promise, Reflect, Uint8Array};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlCanvasElement;

use crate::formats::{Chunk, EncodedVideo};
use crate::model::VideoFormat;

use super::canvas::Canvas;
use super::environment::sleep;

/// The longest time between two key frames, and between any two pictures, in ms. Players seek badly across long gaps.
const KEY_FRAME_MS: u32 = 10_000;
const LONGEST_MS: u32 = 400;

/// The maximum number of pictures that wait for the encoder.
const MAX_WAITING: u32 = 4;

/// The bit rate, in bits per second for each pixel. Little of the view moves, so the encoder usually needs far less.
const BITS_PER_PIXEL: u32 = 2;

// web-sys has these only behind a flag of the compiler.
#[wasm_bindgen]
extern "C" {
    type VideoEncoder;
    #[wasm_bindgen(constructor, catch)]
    fn new(callbacks: &Object) -> Result<VideoEncoder, JsValue>;
    #[wasm_bindgen(static_method_of = VideoEncoder, js_name = isConfigSupported, catch)]
    fn is_config_supported(config: &JsValue) -> Result<Promise, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn configure(this: &VideoEncoder, config: &JsValue) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch)]
    fn encode(this: &VideoEncoder, frame: &VideoFrame, options: &JsValue) -> Result<(), JsValue>;
    #[wasm_bindgen(method, getter, js_name = encodeQueueSize)]
    fn waiting(this: &VideoEncoder) -> u32;
    #[wasm_bindgen(method)]
    fn flush(this: &VideoEncoder) -> Promise;
    #[wasm_bindgen(method, catch)]
    fn close(this: &VideoEncoder) -> Result<(), JsValue>;

    type Audio;
    #[wasm_bindgen(constructor, catch)]
    fn new() -> Result<Audio, JsValue>;
    #[wasm_bindgen(method, js_name = canPlayType)]
    fn can_play_type(this: &Audio, media_type: &str);

    type VideoFrame;
    #[wasm_bindgen(constructor, catch)]
    fn new(canvas: &HtmlCanvasElement, options: &JsValue) -> Result<VideoFrame, JsValue>;
    #[wasm_bindgen(method)]
    fn close(this: &VideoFrame);

    type EncodedVideoChunk;
    #[wasm_bindgen(method, getter, js_name = "type")]
    fn kind(this: &EncodedVideoChunk) -> String;
    #[wasm_bindgen(method, getter, js_name = byteLength)]
    fn byte_length(this: &EncodedVideoChunk) -> usize;
    #[wasm_bindgen(method, getter)]
    fn timestamp(this: &EncodedVideoChunk) -> f64;
    #[wasm_bindgen(method, js_name = copyTo)]
    fn copy_to(this: &EncodedVideoChunk, bytes: &mut [u8]);
}

fn object(value: &Value) -> Result<JsValue, JsValue> {
    JSON::parse(&value.to_string())
}

fn config(format: VideoFormat, (width, height): (u16, u16)) -> Result<JsValue, JsValue> {
    object(&json!({
        // The baseline profile of H.264 plays everywhere, and keeps the pictures in their order.
        "codec": if format == VideoFormat::Mp4 { "avc1.42E028" } else { "vp09.00.40.08" },
        "avc": { "format": "annexb" },
        "width": width,
        "height": height,
        "framerate": 20,
        "bitrate": u32::from(width) * u32::from(height) * BITS_PER_PIXEL,
        "contentHint": "detail",
    }))
}

/// Whether the browser can write a video of this format and size.
pub async fn can_write(format: VideoFormat, size: (u16, u16)) -> bool {
    let ask = async || {
        // WebKit on Linux crashes at the next line unless a media element has started GStreamer.
        Audio::new()?.can_play_type("video/mp4");
        let answer = VideoEncoder::is_config_supported(&config(format, size)?)?;
        Reflect::get(&JsFuture::from(answer).await?, &"supported".into())
    };
    matches!(format, VideoFormat::Gif | VideoFormat::Pictures)
        || ask().await.is_ok_and(|supported| supported.is_truthy())
}

/// A video that is being encoded.
pub struct Encoder {
    browser: VideoEncoder,
    size: (u16, u16),
    /// The time of the next picture, and of the next key frame.
    at_ms: u32,
    next_key_ms: u32,
    chunks: Rc<RefCell<Vec<Chunk>>>,
    _on_chunk: Closure<dyn FnMut(EncodedVideoChunk, JsValue)>,
}

impl Encoder {
    pub fn new(format: VideoFormat, size: (u16, u16)) -> Result<Self, JsValue> {
        let chunks = Rc::<RefCell<Vec<Chunk>>>::default();
        let encoded = Rc::clone(&chunks);
        let mut record = None;
        let on_chunk = Closure::new(move |given, metadata| {
            let mut chunk = read(&given);
            record = description(&metadata).or(record.take());
            if format == VideoFormat::Mp4
                && let Some(known) = record.as_ref()
            {
                chunk.convert_to_annex_b(known);
            }
            encoded.borrow_mut().push(chunk);
        });
        let callbacks = Object::new();
        Reflect::set(&callbacks, &"output".into(), on_chunk.as_ref())?;
        // An error closes the encoder, so its next call fails.
        let on_error = Closure::once_into_js(drop::<JsValue>);
        Reflect::set(&callbacks, &"error".into(), &on_error)?;
        let browser = VideoEncoder::new(&callbacks)?;
        browser.configure(&config(format, size)?)?;
        Ok(Self {
            browser,
            size,
            at_ms: 0,
            next_key_ms: 0,
            chunks,
            _on_chunk: on_chunk,
        })
    }

    /// Adds a picture that is shown for `ms`.
    pub async fn add(&mut self, picture: &Canvas, ms: u32) -> Result<(), JsValue> {
        let end = self.at_ms + ms;
        while self.at_ms < end {
            while self.browser.waiting() >= MAX_WAITING {
                sleep(5).await;
            }
            let shown_ms = (end - self.at_ms).min(LONGEST_MS);
            let is_key = self.at_ms >= self.next_key_ms;
            if is_key {
                self.next_key_ms = self.at_ms + KEY_FRAME_MS;
            }
            let us = |time_ms: u32| u64::from(time_ms) * 1_000;
            let time = json!({ "timestamp": us(self.at_ms), "duration": us(shown_ms) });
            let frame = VideoFrame::new(&picture.element, &object(&time)?)?;
            let options = object(&json!({ "keyFrame": is_key }))?;
            let taken = self.browser.encode(&frame, &options);
            frame.close();
            taken?;
            self.at_ms += shown_ms;
        }
        Ok(())
    }

    pub async fn finish(self) -> Result<EncodedVideo, JsValue> {
        JsFuture::from(self.browser.flush()).await?;
        Ok(EncodedVideo {
            width: self.size.0,
            height: self.size.1,
            duration_ms: self.at_ms,
            chunks: self.chunks.take(),
        })
    }
}

impl Drop for Encoder {
    fn drop(&mut self) {
        let _closed_by_an_error = self.browser.close();
    }
}

/// What a decoder needs besides the chunks. WebKit on Linux provides it instead of following the option `annexb`.
fn description(metadata: &JsValue) -> Option<Vec<u8>> {
    let decoder = Reflect::get(metadata, &"decoderConfig".into()).ok()?;
    let bytes = Reflect::get(&decoder, &"description".into()).ok()?;
    bytes.is_object().then(|| Uint8Array::new(&bytes).to_vec())
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "it is the time that the picture was given"
)]
fn read(chunk: &EncodedVideoChunk) -> Chunk {
    let mut bytes = vec![0; chunk.byte_length()];
    chunk.copy_to(&mut bytes);
    Chunk {
        at_ms: (chunk.timestamp() / 1_000.0).round() as u32,
        is_key: chunk.kind() == "key",
        bytes,
    }
}
