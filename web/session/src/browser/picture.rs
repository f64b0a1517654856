//! Drawings of the page as picture files.
//!
//! On the page, style rules give a drawing its colours and fonts. A file has no such rules, so each
//! element gets what they amount to as attributes, which all programs for SVG understand.

use gloo::utils::{document, window};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{CssStyleDeclaration, Element, XmlSerializer};

use super::canvas::Canvas;
use super::file::download;

const SVG: &str = "http://www.w3.org/2000/svg";

/// Properties that an element inherits from its parent.
const INHERITED: [&str; 13] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "visibility",
];

/// Other properties, with their defaults.
const OWN: [(&str, &str); 2] = [("opacity", "1"), ("text-decoration-line", "none")];

/// The drawing that a CSS selector finds on the page, as the text of an SVG file. The elements that
/// match `controls` are left out, and a layer that lies over the drawing becomes a part of it.
pub fn svg_file(
    selector: &str,
    controls: &str,
    language: &str,
    title: &str,
    description: &str,
) -> Option<String> {
    let drawing = document().query_selector(selector).ok()??;
    let file = styled_copy(&drawing, controls).ok()?;
    if let Some(layer) = layer_over(&drawing) {
        let copy = styled_copy(&layer, controls).ok()?;
        file.append_child(&copy).ok()?;
    }
    let ground = background(&drawing).ok()?;
    file.prepend_with_node_1(&ground).ok()?;
    // Chinese and Japanese draw some of the same characters differently.
    file.set_attribute("lang", language).ok()?;
    for (name, text) in [("desc", description), ("title", title)] {
        let element = document().create_element_ns(Some(SVG), name).ok()?;
        element.set_text_content(Some(text));
        file.prepend_with_node_1(&element).ok()?;
    }
    XmlSerializer::new().ok()?.serialize_to_string(&file).ok()
}

fn layer_over(drawing: &Element) -> Option<Element> {
    let picture = drawing.closest(".picture").ok()??;
    picture.query_selector(":scope > .layer").ok()?
}

fn styled_copy(drawing: &Element, controls: &str) -> Result<Element, JsValue> {
    let file: Element = drawing.clone_node_with_deep(true)?.unchecked_into();
    // Both lists have the same elements in the same order.
    let shown = descendants(drawing)?;
    let copies = descendants(&file)?;
    copy_style(drawing, &file, None)?;
    for (element, copy) in shown.iter().zip(&copies) {
        copy_style(element, copy, element.parent_element().as_ref())?;
    }
    for (element, copy) in shown.iter().zip(&copies) {
        if element.matches(controls)? {
            copy.remove();
        } else {
            finish(&style_of(element)?, copy)?;
        }
    }
    Ok(file)
}

fn background(drawing: &Element) -> Result<Element, JsValue> {
    let background = document().create_element_ns(Some(SVG), "rect")?;
    background.set_attribute("width", "100%")?;
    background.set_attribute("height", "100%")?;
    background.set_attribute("fill", &background_of(drawing)?)?;
    Ok(background)
}

fn descendants(element: &Element) -> Result<Vec<Element>, JsValue> {
    let found = element.query_selector_all("*")?;
    let nodes = (0..found.length()).filter_map(|index| found.get(index));
    Ok(nodes.map(JsCast::unchecked_into).collect())
}

fn style_of(element: &Element) -> Result<CssStyleDeclaration, JsValue> {
    let style = window().get_computed_style(element)?;
    style.ok_or_else(|| JsValue::from("the element has no style"))
}

/// Replaces the attributes that only the page uses by those that style rules amount to.
fn copy_style(element: &Element, copy: &Element, parent: Option<&Element>) -> Result<(), JsValue> {
    for name in copy.get_attribute_names() {
        let name = name.as_string().unwrap_or_default();
        let is_for_page = ["class", "role", "tabindex"].contains(&name.as_str());
        if is_for_page || name.starts_with("data-") || name.starts_with("aria-") {
            copy.remove_attribute(&name)?;
        }
    }
    let style = style_of(element)?;
    let above = parent.map(style_of).transpose()?;
    for property in INHERITED {
        let value = style.get_property_value(property)?;
        let inherited = above
            .as_ref()
            .map(|above| above.get_property_value(property));
        if inherited.transpose()?.as_ref() == Some(&value) {
            copy.remove_attribute(property)?;
        } else {
            copy.set_attribute(property, &portable(&value))?;
        }
    }
    for (property, default) in OWN {
        let value = style.get_property_value(property)?;
        if value != default {
            copy.set_attribute(property.trim_end_matches("-line"), &value)?;
        }
    }
    Ok(())
}

/// A value in a notation that older programs also understand.
fn portable(value: &str) -> String {
    match value {
        "rgba(0, 0, 0, 0)" => "none".to_owned(),
        reference if reference.starts_with("url(") => reference.replace('"', ""),
        value => value.replace("px", ""),
    }
}

/// Removes tooltips and what is not visible, and draws the outlines of letters below them.
fn finish(style: &CssStyleDeclaration, copy: &Element) -> Result<(), JsValue> {
    let is_hidden = style.get_property_value("display")? == "none"
        || style.get_property_value("opacity")? == "0";
    if is_hidden || copy.tag_name() == "title" {
        copy.remove();
    } else if copy.tag_name() == "text"
        && style
            .get_property_value("paint-order")?
            .starts_with("stroke")
    {
        // Few programs know `paint-order`, so the outline is an element of its own.
        let outline = copy.clone_node_with_deep(true)?;
        copy.set_attribute("stroke", "none")?;
        copy.before_with_node_1(&outline)?;
    }
    Ok(())
}

/// The colour behind an element.
fn background_of(element: &Element) -> Result<String, JsValue> {
    let colour = portable(&style_of(element)?.get_property_value("background-color")?);
    match element.parent_element() {
        Some(parent) if colour == "none" => background_of(&parent),
        _ => Ok(colour),
    }
}

/// Saves an SVG file as a PNG file that is at least `least_width` pixels wide to the user's downloads.
pub fn download_png(name: &'static str, svg: String, least_width: u32) {
    spawn_local(async move {
        if let Ok(file) = png(&svg, least_width).await {
            download(name, "image/png", &file);
        }
    });
}

async fn png(svg: &str, least_width: u32) -> Result<Vec<u8>, JsValue> {
    let canvas = Canvas::new()?;
    canvas.draw(svg, least_width).await?;
    canvas.png().await
}
