//! Sorts the functions of a module so that similar ones are neighbours.
//!
//! Generic code is compiled into many functions that are nearly identical, but gzip only finds repetitions within
//! 32 kB. Sorting them makes the download about a twelfth smaller without changing what any of them does.

use std::convert::Infallible;

use anyhow::Result;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionSectionReader, Parser, Payload, TypeRef};

/// Returns an equivalent module that compresses better. It must have no names for its functions, which would be out of order.
pub(crate) fn sort_functions(module: &[u8]) -> Result<Vec<u8>> {
    let mut sorted = Module::new();
    Order::of(module)?.parse_core_module(&mut sorted, Parser::new(0), module)?;
    Ok(sorted.finish())
}

struct Order {
    /// The old positions of the functions that the module defines, in their new order.
    positions: Vec<usize>,
    /// The new index of each function. Imported functions come first and keep theirs.
    indexes: Vec<u32>,
}

impl Order {
    fn of(module: &[u8]) -> Result<Self> {
        let mut imported = 0;
        let mut bodies = Vec::new();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
                _ => {}
            }
        }
        // Copies of one function tend to end alike, whereas they begin with their differing local variables.
        let mut positions = Vec::from_iter(0..bodies.len());
        positions.sort_by(|&a, &b| bodies[a].iter().rev().cmp(bodies[b].iter().rev()));
        let mut indexes = Vec::from_iter(0..u32::try_from(imported + bodies.len())?);
        for (new, old) in positions.iter().enumerate() {
            indexes[imported + old] = u32::try_from(imported + new)?;
        }
        Ok(Self { positions, indexes })
    }

    fn arrange<T: Clone>(
        &self,
        section: impl IntoIterator<Item = wasmparser::Result<T>>,
    ) -> wasmparser::Result<Vec<T>> {
        let items: Vec<T> = section.into_iter().collect::<Result<_, _>>()?;
        let arranged = self.positions.iter().map(|&old| items[old].clone());
        Ok(arranged.collect())
    }
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.indexes[old as usize])
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        for signature in self.arrange(section)? {
            functions.function(signature);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let mut bodies = self.arrange(section)?.into_iter();
        bodies.try_for_each(|body| self.parse_function_body(code, body))
    }
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{
        EntityType, ExportKind, ExportSection, Function, ImportSection, TypeSection,
    };

    use super::*;

    /// Builds a module with one import. Each function has a type and calls another function.
    fn module(functions: &[(u32, u32)], exported: u32) -> Vec<u8> {
        let mut types = TypeSection::new();
        let mut signatures = FunctionSection::new();
        let mut code = CodeSection::new();
        for &(signature, callee) in functions {
            types.ty().function([], []);
            signatures.function(signature);
            let mut body = Function::new([]);
            body.instructions().call(callee).end();
            code.function(&body);
        }
        let mut module = Module::new();
        module
            .section(&types)
            .section(ImportSection::new().import("page", "draw", EntityType::Function(0)))
            .section(&signatures)
            .section(ExportSection::new().export("main", ExportKind::Func, exported))
            .section(&code);
        module.finish()
    }

    #[test]
    fn types_calls_and_exports_follow_their_functions() -> Result<()> {
        let sorted = sort_functions(&module(&[(0, 3), (1, 0), (2, 2)], 1))?;
        wasmparser::validate(&sorted)?;
        assert_eq!(sorted, module(&[(1, 0), (2, 1), (0, 2)], 3));
        Ok(())
    }
}
