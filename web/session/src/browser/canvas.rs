//! SVG pictures as pixels.

use gloo::utils::document;
use js_sys::{Object, Promise, Reflect, Uint8Array, encode_uri_component};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

/// An address with the text of an SVG file in it.
pub fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml,{}", encode_uri_component(svg))
}

/// A canvas that is not part of the document.
pub struct Canvas {
    pub(super) element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
}

impl Canvas {
    pub fn new() -> Result<Self, JsValue> {
        let element: HtmlCanvasElement = document().create_element("canvas")?.dyn_into()?;
        // This option makes the browser draw on the CPU, which yields the same pixels each time.
        let options = Object::new();
        Reflect::set(&options, &"willReadFrequently".into(), &true.into())?;
        let offered = element.get_context_with_context_options("2d", &options)?;
        let context = offered.ok_or(JsValue::NULL)?.dyn_into()?;
        Ok(Self { element, context })
    }

    /// Draws an SVG file at the smallest multiple of its size that has `least_width` pixels, and resizes the canvas to fit.
    pub async fn draw(&self, svg: &str, least_width: u32) -> Result<(), JsValue> {
        let image = HtmlImageElement::new()?;
        image.set_src(&svg_address(svg));
        JsFuture::from(image.decode()).await?;
        let scale = least_width.div_ceil(image.natural_width().max(1));
        let width = image.natural_width() * scale;
        let height = image.natural_height() * scale;
        self.element.set_width(width);
        self.element.set_height(height);
        self.context
            .draw_image_with_html_image_element_and_dw_and_dh(
                &image,
                0.0,
                0.0,
                width.into(),
                height.into(),
            )
    }

    /// All pixels row by row, each as red, green, blue and opacity.
    pub fn pixels(&self) -> Result<Vec<u8>, JsValue> {
        let width = self.element.width().into();
        let height = self.element.height().into();
        let image = self.context.get_image_data(0.0, 0.0, width, height)?;
        Ok(image.data().0)
    }

    /// The content of a PNG file.
    pub async fn png(&self) -> Result<Vec<u8>, JsValue> {
        let written = Promise::new(&mut |resolve, reject| {
            if let Err(error) = self.element.to_blob(&resolve) {
                let _never_fails = reject.call1(&JsValue::NULL, &error);
            }
        });
        let file: Blob = JsFuture::from(written).await?.dyn_into()?;
        let content = JsFuture::from(file.array_buffer()).await?;
        Ok(Uint8Array::new(&content).to_vec())
    }
}
