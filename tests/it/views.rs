//! Rules for the views of the page. A bare word in `view!` compiles, and would stay English in every language.

use proc_macro2::{TokenStream, TokenTree};
use rstml::node::{Node, NodeAttribute, NodeBlock};
use syn::{Block, Expr, Lit, Stmt};

use crate::tidy::files;

/// The attributes that readers see or hear.
const READ: [&str; 8] = [
    "aria-label",
    "title",
    "placeholder",
    "aria-valuetext",
    "aria-description",
    "aria-roledescription",
    "label",
    "alt",
];

/// The names under which the page imports modules with texts.
fn is_text_module(name: &str) -> bool {
    ["texts", "common", "text"].contains(&name) || name.ends_with("_text")
}

/// The words in all views of a source that pass neither through `t` nor through `verbatim`.
fn bare_words(source: &str) -> Vec<String> {
    let mut found = Vec::new();
    in_tokens(source.parse().expect("Rust"), &mut found);
    found
}

fn in_tokens(tokens: TokenStream, found: &mut Vec<String>) {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    for (at, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else { continue };
        if matches!(&tokens[..at], [.., TokenTree::Ident(name), TokenTree::Punct(sign)] if name == "view" && sign.as_char() == '!')
        {
            in_nodes(&rstml::parse2(group.stream()).expect("a view"), found);
        }
        in_tokens(group.stream(), found);
    }
}

fn in_nodes(nodes: &[Node], found: &mut Vec<String>) {
    for node in nodes {
        match node {
            Node::Text(text) => in_literal(text.value_string(), found),
            Node::RawText(text) => in_literal(text.to_token_stream_string(), found),
            Node::Block(NodeBlock::ValidBlock(block)) => in_block(block, found),
            Node::Fragment(fragment) => in_nodes(&fragment.children, found),
            Node::Element(element) => {
                // A component translates the words in its props.
                let is_component =
                    element.name().to_string().rsplit(':').next().unwrap().starts_with(char::is_uppercase);
                for attribute in element.attributes().iter().filter(|_| !is_component) {
                    if let NodeAttribute::Attribute(attribute) = attribute
                        && READ.contains(&attribute.key.to_string().as_str())
                    {
                        attribute.value().into_iter().for_each(|value| in_value(value, found));
                    }
                }
                in_nodes(&element.children, found);
            }
            _ => {}
        }
    }
}

fn in_literal(text: String, found: &mut Vec<String>) {
    if text.contains(char::is_alphabetic) {
        found.push(text);
    }
}

fn in_block(block: &Block, found: &mut Vec<String>) {
    if let Some(Stmt::Expr(value, None)) = block.stmts.last() {
        in_value(value, found);
    } else if let Some(Stmt::Macro(last)) = block.stmts.last() {
        in_macro(&last.mac, found);
    }
}

fn in_macro(call: &syn::Macro, found: &mut Vec<String>) {
    if call.path.is_ident("format") || call.path.is_ident("text") {
        let template = call.tokens.clone().into_iter().next().unwrap().to_string();
        in_literal(
            template.split('{').flat_map(|part| part.rsplit('}').next()).collect::<String>().replace('"', ""),
            found,
        );
    }
}

/// Follows an expression to everything that can be its value.
fn in_value(value: &Expr, found: &mut Vec<String>) {
    let names = |path: &syn::Path| path.segments.iter().map(|part| part.ident.to_string()).collect::<Vec<_>>();
    match value {
        Expr::Lit(literal) => {
            if let Lit::Str(text) = &literal.lit {
                in_literal(text.value(), found);
            }
        }
        Expr::Path(path) => match &names(&path.path)[..] {
            [.., name] if !name.contains(char::is_lowercase) => found.push(name.clone()),
            [.., module, name] if is_text_module(module) => found.push(name.clone()),
            _ => {}
        },
        Expr::Call(call) => match &*call.func {
            Expr::Path(path) if ["Some", "from"].contains(&names(&path.path).last().unwrap().as_str()) => {
                call.args.iter().for_each(|value| in_value(value, found));
            }
            function => in_value(function, found),
        },
        Expr::MethodCall(call) => match call.method.to_string().as_str() {
            "to_owned" | "to_string" | "into" | "clone" | "into_any" | "unwrap_or_default" => {
                in_value(&call.receiver, found)
            }
            "then" | "then_some" | "map" | "with" | "with_some" | "map_or" | "unwrap_or" => {
                call.args.iter().for_each(|value| in_value(value, found));
            }
            _ => {}
        },
        Expr::Macro(call) => in_macro(&call.mac, found),
        Expr::Closure(closure) => in_value(&closure.body, found),
        Expr::Paren(inner) => in_value(&inner.expr, found),
        Expr::Index(item) => in_value(&item.expr, found),
        Expr::Block(block) => in_block(&block.block, found),
        Expr::Match(choice) => choice.arms.iter().for_each(|arm| in_value(&arm.body, found)),
        Expr::If(choice) => {
            in_block(&choice.then_branch, found);
            choice.else_branch.iter().for_each(|(_, value)| in_value(value, found));
        }
        _ => {}
    }
}

#[test]
fn no_view_has_a_bare_word() {
    let in_file =
        |(path, source): (String, String)| bare_words(&source).into_iter().map(move |words| format!("{path}: {words}"));
    let found: Vec<String> = files("web/src", &[".rs"]).into_iter().flat_map(in_file).collect();
    assert!(found.is_empty(), "write t(…), or verbatim(…) for a name or code:\n{}", found.join("\n"));
}

#[test]
fn bare_words_are_found_in_each_form() {
    for (view, found) in [
        (r#"<p>"Crash" " · " {t("Heal")} {verbatim("raftlab")} {name}</p>"#, &["Crash"][..]),
        ("<p>Crash</p>", &["Crash"]),
        (r#"<b class="leader" title="Crash" aria-label=t("Heal") />"#, &["Crash"]),
        (r#"<b aria-label=move || if on() { texts::PLAY } else { "Pause" } />"#, &["PLAY", "Pause"]),
        (r#"<p>{move || format!("{n} votes")} {format!("{n}%")}</p>"#, &[" votes"]),
        ("<p>{texts::votes(n).to_string()} {t(texts::votes(n))}</p>", &["votes"]),
        (r#"<Card title="Crash">{on.then(|| view! { <i>"Heal"</i> })}</Card>"#, &["Heal"]),
    ] {
        assert_eq!(bare_words(&format!("fn f() {{ view! {{ {view} }} }}")), found, "{view}");
    }
}

/// The calls in a source that make a text from joined words, which no catalog has. The type `Say` cannot see these.
fn joined_texts(tokens: TokenStream, found: &mut Vec<String>) {
    let tokens: Vec<TokenTree> = tokens.into_iter().collect();
    for (at, token) in tokens.iter().enumerate() {
        let TokenTree::Group(group) = token else { continue };
        let makes_text = match &tokens[..at] {
            [.., TokenTree::Ident(kind), _, _, TokenTree::Ident(name)] if kind == "Text" => name == "from",
            [.., TokenTree::Ident(name)] => name == "authored",
            _ => false,
        };
        let is_joined = || match syn::parse2(group.stream()) {
            Ok(Expr::Macro(call)) => call.mac.path.is_ident("format"),
            Ok(Expr::MethodCall(call)) => call.method == "join" || call.method == "concat",
            _ => false,
        };
        if makes_text && is_joined() {
            found.push(group.to_string());
        }
        joined_texts(group.stream(), found);
    }
}

#[test]
fn no_joined_words_pass_for_a_text() {
    let joined = |source: &str| {
        let mut found = Vec::new();
        joined_texts(source.parse().expect("Rust"), &mut found);
        found
    };
    let example =
        r#"t(Text::from(format!("{a} b"))); authored(all.join(" ")); authored(title); Text::verbatim([a].concat())"#;
    assert_eq!(joined(example).len(), 2);
    for (path, source) in files("web/src", &[".rs"]) {
        assert_eq!(joined(&source), [""; 0], "{path}: write text!(…) or Text::sentences(…)");
    }
}

#[test]
fn only_the_painter_of_moving_parts_creates_an_element_by_its_name() {
    let creates = |(_, source): &(String, String)| {
        ["create_element", "createElement", "custom("].iter().any(|call| source.contains(call))
    };
    let paths: Vec<String> = files("web/src", &[".rs"]).into_iter().filter(creates).map(|(path, _)| path).collect();
    assert_eq!(paths, ["web/src/drawing/canvas.rs"]);
}

#[test]
fn the_state_of_the_page_is_in_its_context() {
    // The rest belongs to the browser or to the module: the frames, the storage, the language, and what a panic needs.
    let is_outside = |path: &str| {
        ["host/", "signal.rs", "dom/", "text/", "app/crash_screen.rs"]
            .iter()
            .any(|place| path.starts_with(&format!("web/src/{place}")))
    };
    let has_own = |(path, source): &(String, String)| source.contains("thread_local!") && !is_outside(path);
    let paths: Vec<String> = files("web/src", &[".rs"]).into_iter().filter(has_own).map(|(path, _)| path).collect();
    assert!(paths.is_empty(), "use `page.state()`: {paths:?}");
}

#[test]
fn no_style_makes_the_browser_search_the_page_for_each_new_element() {
    // With a state, an attribute or `*` in `:has()`, Chromium cannot tell which new elements matter. A seek adds many.
    let asks_too_much = |rest: &&str| rest.replace(":is(", "").split(')').next().unwrap().contains([':', '[', '*']);
    for (path, styles) in files("www", &[".css"]) {
        let found: Vec<&str> = styles.split(":has(").skip(1).filter(asks_too_much).map(|rest| &rest[..30]).collect();
        assert!(found.is_empty(), "{path}: give the element a class: {found:?}");
    }
}
