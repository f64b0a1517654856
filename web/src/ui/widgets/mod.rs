//! Elements and hooks that several panels use.

mod button;
mod column_headers;
mod copy_button;
mod density;
mod dialog;
mod dropdown;
mod event_link;
mod file_button;
mod key;
mod lost_focus;
mod meter;
mod phrase;
mod ptr_eq;
mod px;
mod qr_code;
mod section;
mod select;
mod visible_rows;

pub(crate) use button::Button;
pub(crate) use column_headers::column_headers;
pub(crate) use copy_button::CopyButton;
pub(crate) use density::density_class;
pub(crate) use dialog::{Dialog, DialogContentProps};
pub(crate) use dropdown::Dropdown;
pub(crate) use event_link::event_link;
pub(crate) use file_button::{FileButton, OnFile};
pub(crate) use key::{key_button, key_hint};
pub(crate) use lost_focus::use_lost_focus;
pub(crate) use meter::{Meter, Pip, meter, meter_width, pips};
pub(crate) use phrase::phrase_html;
pub(crate) use ptr_eq::PtrEq;
pub(crate) use px::px;
pub(crate) use qr_code::{QrCode, fits_qr_code};
pub(crate) use section::Section;
pub(crate) use select::Select;
pub(crate) use visible_rows::{VisibleRows, use_rows, use_rows_with};
