//! Reorders the functions of a module so that it compresses better. What they do stays the same.
//!
//! Generic code is compiled into many functions that are nearly equal, but gzip finds a repetition only within 32 kB, and
//! wasm-bindgen sorts the functions by their size.

use std::cmp::Reverse;
use std::convert::Infallible;

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, Operator, Parser, Payload, TypeRef,
};

use crate::similar;

/// This many of the most often called functions come first, where their indices are short and alike.
const POPULAR: usize = 512;

pub(crate) fn for_gzip(module: &[u8]) -> Result<Vec<u8>> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(module) {
        match payload? {
            Payload::ImportSection(section) => {
                for import in section.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body),
            _ => {}
        }
    }
    let order = choose_order(imported, &bodies)?;
    let mut indices = Vec::from_iter(0..u32::try_from(imported + bodies.len())?);
    for (new, old) in order.iter().enumerate() {
        indices[imported + old] = u32::try_from(imported + new)?;
    }
    let mut reordered = Module::new();
    Reordering { order, indices }.parse_core_module(&mut reordered, Parser::new(0), module)?;
    Ok(reordered.finish())
}

fn choose_order(imported: usize, bodies: &[FunctionBody<'_>]) -> Result<Vec<usize>> {
    let mut calls = vec![0_usize; imported + bodies.len()];
    for body in bodies {
        for operator in body.get_operators_reader()? {
            if let Operator::Call { function_index } = operator? {
                calls[function_index as usize] += 1;
            }
        }
    }
    let mut order = Vec::from_iter(0..bodies.len());
    order.sort_by_key(|body| Reverse(calls[imported + body]));
    let rest = order.split_off(POPULAR.min(bodies.len()));
    let code = Vec::from_iter(rest.iter().map(|body| bodies[*body].as_bytes()));
    order.extend(similar::order(&code).into_iter().map(|at| rest[at]));
    Ok(order)
}

struct Reordering {
    /// The old positions of the module's own functions, in their new order.
    order: Vec<usize>,
    /// The new index for each old one. Imported functions come first, and keep theirs.
    indices: Vec<u32>,
}

impl Reencode for Reordering {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.indices[old as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for &old in &self.order {
            functions.function(types[old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(code, bodies[old].clone())?;
        }
        Ok(())
    }
}
