//! The string literals of a Rust file, from its syntax tree and the trees of its views.
//!
//! A *text* is a literal that a user reads. Its position shows that: the tables below list the arguments, fields and
//! props that take one. In `t(if name == "on" { "Pause" } else { "Play" })`, both branches are texts, because they can
//! become the argument of `t`, and `"on"` is not.

use proc_macro2::{TokenStream, TokenTree};
use rstml::node::{Node, NodeAttribute, NodeBlock};
use syn::punctuated::Punctuated;
use syn::visit::{self, Visit};
use syn::{Attribute, Expr, Lit, LitStr, Member, Meta, Token};

use crate::sources::Literal;

/// The functions and variants whose first argument is a text, like the `--keyword` of `xgettext`.
const CALLS: [&str; 10] =
    ["t", "button", "button_of", "item", "because", "want", "Expected", "Bounds", "Unknown", "TooMany"];

/// The methods whose first argument is a text.
const METHODS: [&str; 4] = ["show_error", "button", "because", "want"];

/// The fields of structs that hold a text.
const FIELDS: [&str; 7] = ["title", "about", "means", "does", "rule", "instead", "why"];

/// The props of components that hold a text.
const PROPS: [&str; 3] = ["name", "title", "words"];

/// The modules in which every literal with a space or a capital initial is a text: a part of the folder, and the end of
/// the file's path.
const TEXT_MODULES: [(&str, &str); 4] = [
    ("picture/src/", "text.rs"),
    ("web/src/", "text.rs"),
    ("web/src/", "common.rs"),
    ("explain/src/narration/", ".rs"),
];

/// Returns the literals of a file in order, without those of its attributes and tests.
pub fn literals(path: &str, source: &str) -> syn::Result<Vec<Literal>> {
    let is_text_module = TEXT_MODULES.iter().any(|(folder, end)| path.contains(folder) && path.ends_with(end));
    let mut collector = Collector { is_text_module, in_text: false, found: Vec::new() };
    collector.visit_file(&syn::parse_file(source)?);
    Ok(collector.found)
}

struct Collector {
    is_text_module: bool,
    /// True inside an expression whose value a reader sees. Only `visit_as` changes it.
    in_text: bool,
    found: Vec<Literal>,
}

impl Collector {
    /// Sets `in_text` for the duration of `visit`.
    fn visit_as(&mut self, is_text: bool, visit: impl FnOnce(&mut Self)) {
        let outer = std::mem::replace(&mut self.in_text, is_text);
        visit(self);
        self.in_text = outer;
    }

    fn visit_arguments(&mut self, first_is_text: bool, arguments: &Punctuated<Expr, Token![,]>) {
        for (position, argument) in arguments.iter().enumerate() {
            self.visit_as(first_is_text && position == 0, |this| this.visit_expr(argument));
        }
    }

    fn visit_view(&mut self, nodes: &[Node]) {
        for node in nodes {
            match node {
                Node::Block(NodeBlock::ValidBlock(block)) => self.visit_block(block),
                Node::Fragment(fragment) => self.visit_view(&fragment.children),
                Node::Element(element) => {
                    self.visit_element_attributes(&element.name().to_string(), element.attributes());
                    self.visit_view(&element.children);
                }
                _ => {}
            }
        }
    }

    fn visit_element_attributes(&mut self, tag: &str, attributes: &[NodeAttribute]) {
        // A component has a capital initial, which can follow a path, as in `tabs::Tab`.
        let is_component = tag.rsplit(':').next().is_some_and(|name| name.starts_with(char::is_uppercase));
        for attribute in attributes {
            if let NodeAttribute::Attribute(attribute) = attribute
                && let Some(value) = attribute.value()
            {
                let is_text = is_component && PROPS.contains(&attribute.key.to_string().as_str());
                self.visit_as(is_text, |this| this.visit_expr(value));
            }
        }
    }

    /// Collects the literals of a macro with a syntax of its own.
    fn visit_tokens(&mut self, tokens: TokenStream) {
        for token in tokens {
            match token {
                TokenTree::Group(group) => match syn::parse2::<Expr>(group.stream()) {
                    Ok(expression) => self.visit_expr(&expression),
                    Err(_) => self.visit_tokens(group.stream()),
                },
                TokenTree::Literal(literal) => self.visit_lit(&Lit::new(literal)),
                TokenTree::Ident(_) | TokenTree::Punct(_) => {}
            }
        }
    }
}

impl Visit<'_> for Collector {
    fn visit_lit_str(&mut self, literal: &LitStr) {
        let value = literal.value();
        let is_prose = value.contains(' ') || value.starts_with(char::is_uppercase);
        let is_text = self.in_text || (self.is_text_module && is_prose);
        self.found.push(Literal { value, is_text });
    }

    // The literals in attributes and patterns are skipped.
    fn visit_attribute(&mut self, _: &Attribute) {}
    fn visit_pat(&mut self, _: &syn::Pat) {}

    fn visit_item_mod(&mut self, module: &syn::ItemMod) {
        if !module.attrs.iter().any(is_cfg_test) {
            visit::visit_item_mod(self, module);
        }
    }

    fn visit_expr(&mut self, expression: &Expr) {
        match expression {
            // A literal inside these can become their value, so they keep `in_text`.
            Expr::Lit(_) | Expr::If(_) | Expr::Match(_) | Expr::Block(_) | Expr::Paren(_) | Expr::Closure(_) => {
                visit::visit_expr(self, expression);
            }
            _ => self.visit_as(false, |this| visit::visit_expr(this, expression)),
        }
    }

    fn visit_expr_call(&mut self, call: &syn::ExprCall) {
        self.visit_expr(&call.func);
        let takes_text =
            matches!(&*call.func, Expr::Path(function) if CALLS.contains(&last_segment(&function.path).as_str()));
        self.visit_arguments(takes_text, &call.args);
    }

    fn visit_expr_method_call(&mut self, call: &syn::ExprMethodCall) {
        self.visit_expr(&call.receiver);
        // The message of a panic is for programmers.
        if call.method != "expect" {
            self.visit_arguments(METHODS.iter().any(|keyword| call.method == keyword), &call.args);
        }
    }

    fn visit_field_value(&mut self, field: &syn::FieldValue) {
        let is_text = matches!(&field.member, Member::Named(name) if FIELDS.iter().any(|keyword| name == keyword));
        self.visit_as(is_text, |this| this.visit_expr(&field.expr));
    }

    fn visit_macro(&mut self, call: &syn::Macro) {
        let name = last_segment(&call.path);
        self.visit_as(false, |this| {
            if name == "view"
                && let Ok(nodes) = rstml::parse2(call.tokens.clone())
            {
                this.visit_view(&nodes);
            } else if let Ok(arguments) = call.parse_body_with(Punctuated::parse_terminated) {
                this.visit_arguments(name == "text", &arguments);
            } else {
                this.visit_tokens(call.tokens.clone());
            }
        });
    }
}

fn last_segment(path: &syn::Path) -> String {
    path.segments.last().map(|segment| segment.ident.to_string()).unwrap_or_default()
}

fn is_cfg_test(attribute: &Attribute) -> bool {
    matches!(&attribute.meta, Meta::List(list) if list.path.is_ident("cfg") && list.tokens.to_string() == "test")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(path: &str, source: &str, expected: &[&str]) {
        let texts = literals(path, source).expect("Rust").into_iter().filter(|literal| literal.is_text);
        assert_eq!(texts.map(|literal| literal.value).collect::<Vec<_>>(), expected, "{source}");
    }

    #[test]
    fn texts_are_found_by_their_position_in_the_tree() {
        for (body, expected) in [
            (r#"t(if name == "on" { "Pause" } else { "Play" })"#, &["Pause", "Play"][..]),
            (r#"t(match key { "p" => "Play", _ => label("id") })"#, &["Play"]),
            ("text!(\"{a} says \\\n    \\\"no\\\".\", a = name(\"id\"))", &["{a} says \"no\"."]),
            (r#"vec![Row { id: "row", title: "Story" }]; page.show_error("Saved")"#, &["Story", "Saved"]),
            (r#"view! { <input name="seed" title=t("Seed") /><Tab id="a" name="Story" /> }"#, &["Seed", "Story"]),
            (r#"view! { <p>{move || view! { <b>{t("Crash")}</b> }}</p> }"#, &["Crash"]),
            ("// t(\"Comment\")\nformat!(\"{n} px\")", &[]),
        ] {
            check("web/src/ring/view.rs", &format!("fn f() {{ {body} }}"), expected);
        }
    }

    #[test]
    fn a_text_module_needs_no_keywords() {
        let source = r#"
            /// A doc comment.
            const VOTE: [&str; 3] = ["a vote", "Vote", "css-class"];
            fn f() { g().expect("never fails"); }
            #[cfg(test)] mod tests { const A: &str = "a test"; }"#;
        check("web/src/ring/text.rs", source, &["a vote", "Vote"]);
    }
}
