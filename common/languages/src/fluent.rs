//! The Fluent files with the texts of the app.

use std::collections::BTreeMap;

use anyhow::{Result, anyhow};
use fluent_syntax::ast::{
    Entry, Expression, InlineExpression, Message, Pattern, PatternElement, Resource,
};
use fluent_syntax::{parser, serializer};

/// The messages of a translated file whose comments are the messages of the English one.
pub(crate) fn fresh(translated: &str, english: &str) -> Result<String> {
    let originals = messages(english)?;
    let is_fresh = |message: &Message<&str>| {
        let lines = message.comment.iter().flat_map(|it| &it.content);
        let comment = lines.copied().collect::<Vec<_>>().join("\n");
        let original = originals.iter().find(|it| it.id == message.id);
        let quoted = messages(&comment).unwrap_or_default();
        original
            .zip(quoted.first())
            .is_some_and(|(now, then)| now.value == then.value)
    };
    let kept = messages(translated)?.into_iter().filter(is_fresh);
    let body = kept.map(|message| {
        Entry::Message(Message {
            comment: None,
            ..message
        })
    });
    Ok(serializer::serialize(&Resource {
        body: body.collect(),
    }))
}

/// The texts of a file by their ids, with `{name}` for an argument. Of variants, only the default one remains.
pub(crate) fn plain(source: &str) -> BTreeMap<String, String> {
    let all = messages(source).unwrap_or_default().into_iter();
    all.filter_map(|message| Some((message.id.name.to_owned(), plain_text(&message.value?))))
        .collect()
}

fn plain_text(pattern: &Pattern<&str>) -> String {
    let text = |element: &PatternElement<&str>| match element {
        PatternElement::TextElement { value } => (*value).to_owned(),
        PatternElement::Placeable { expression } => match expression {
            Expression::Inline(inline) => plain_inline(inline),
            Expression::Select { variants, .. } => {
                let default = variants.iter().filter(|variant| variant.default);
                default.map(|variant| plain_text(&variant.value)).collect()
            }
        },
    };
    pattern.elements.iter().map(text).collect()
}

fn plain_inline(inline: &InlineExpression<&str>) -> String {
    match inline {
        InlineExpression::VariableReference { id } => format!("{{{}}}", id.name),
        InlineExpression::StringLiteral { value } => (*value).to_owned(),
        InlineExpression::FunctionReference { arguments, .. } => {
            arguments.positional.iter().map(plain_inline).collect()
        }
        _ => String::new(),
    }
}

fn messages(source: &str) -> Result<Vec<Message<&str>>> {
    let resource = parser::parse(source).map_err(|(_, errors)| {
        let before = &source.as_bytes()[..errors[0].pos.start];
        let line = 1 + before.iter().filter(|byte| **byte == b'\n').count();
        anyhow!("line {line}: {}", errors[0])
    })?;
    let found = resource.body.into_iter().filter_map(|entry| match entry {
        Entry::Message(message) => Some(message),
        _ => None,
    });
    Ok(found.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const GERMAN: &str = "\
# voted = { $node } votes.
voted = { $node } stimmt ab.

# nodes = { $count ->
#     [one] 1 node
#    *[other] { $count } nodes
# }
nodes = { $count } Knoten

bare = Ohne Kommentar
";

    fn kept(english: &str) -> Vec<String> {
        plain(&fresh(GERMAN, english).unwrap())
            .into_values()
            .collect()
    }

    #[test]
    fn a_translation_counts_while_its_comment_is_the_english_message() {
        let english = "# Another comment.\nvoted = {$node} votes.\nbare = Without\n\
            nodes = { $count ->\n [one] 1 node\n *[other] { $count } nodes\n}\n";
        assert_eq!(kept(english), ["{count} Knoten", "{node} stimmt ab."]);
        assert_eq!(
            kept(&english.replace("votes", "refuses")),
            ["{count} Knoten"]
        );
        assert_eq!(
            kept(&english.replace("1 node", "a node")),
            ["{node} stimmt ab."]
        );
        assert!(kept("").is_empty());
    }

    #[test]
    fn a_mistake_of_syntax_is_named_with_its_line() {
        let error = fresh("a = b\n\nc = { $d ) }\n", "").unwrap_err();
        assert!(error.to_string().starts_with("line 3: "), "{error}");
    }
}
