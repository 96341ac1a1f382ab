//! Puts mistakes into Rust files, each behind a switch, so that one build holds them all.
//!
//! `mutate FIRST FILE …` changes the files in place, and prints a line for each mistake: its number, from FIRST on, its class, and
//! where it is. The changed code calls the functions of `switch.rs`, as `crate::switch`. The code of planted bugs gets no
//! mistakes, because they would only switch these bugs on.
//!
//! | class | what happens instead |
//! |---|---|
//! | boundary | `<` is `<=`, `>` is `>=`, and the other way round |
//! | condition | an `if` takes the other branch |
//! | check | an `if` without `else`, or an arm of a `match` with a guard, is left out |
//! | operand | one operand of `&&` or `\|\|` is left out |
//! | limit | `.min(…)` or `.max(…)` is left out |
//! | one | `+ 1` or `- 1` is left out |
//! | statement | a call, an assignment to a field, or a `+=` is left out |

use std::{env, fs};

use proc_macro2::LineColumn;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{Arm, Attribute, BinOp, Expr, ExprBinary, ExprIf, ExprMethodCall, ImplItem, Item, ItemFn, Stmt, Type};

fn main() {
    let mut arguments = env::args().skip(1);
    let first = arguments.next().and_then(|first| first.parse().ok()).expect("the number of the first mistake");
    let mut number: usize = first;
    for path in arguments {
        let text = fs::read_to_string(&path).expect("a file");
        let file = syn::parse_file(&text).unwrap_or_else(|error| panic!("{path}: {error}"));
        let mut mutator = Mutator { path: &path, text: &text, lines: line_starts(&text), number, edits: Vec::new() };
        mutator.visit_file(&file);
        number = mutator.number;
        let mutated = mutator.apply();
        fs::write(&path, mutated).expect("a file that can be written");
    }
}

struct Mutator<'a> {
    path: &'a str,
    text: &'a str,
    /// The byte at which each line starts.
    lines: Vec<usize>,
    /// The next mistake.
    number: usize,
    edits: Vec<Edit>,
}

/// Text that replaces `from..to`. Of several at one place, what ends inner code comes first, and what begins outer code.
struct Edit {
    from: usize,
    to: usize,
    rank: isize,
    text: String,
}

impl Mutator<'_> {
    fn at(&self, place: LineColumn) -> usize {
        let line = self.lines[place.line - 1];
        self.text[line..].char_indices().nth(place.column).map_or(self.text.len(), |(offset, _)| line + offset)
    }

    fn range(&self, spanned: &impl Spanned) -> (usize, usize) {
        let span = spanned.span();
        (self.at(span.start()), self.at(span.end()))
    }

    fn code(&self, spanned: &impl Spanned) -> &str {
        let (from, to) = self.range(spanned);
        &self.text[from..to]
    }

    /// Whether this operand asks for a planted bug.
    fn is_plant(&self, operand: &Expr) -> bool {
        let code = self.code(operand);
        !matches!(operand, Expr::Binary(_) | Expr::Paren(_))
            && ["quirks", "plants", "Plant::"].iter().any(|word| code.contains(word))
    }

    /// Whether a condition holds only with a planted bug.
    fn needs_plant(&self, condition: &Expr) -> bool {
        match condition {
            Expr::Binary(binary) if matches!(binary.op, BinOp::And(_)) => {
                self.needs_plant(&binary.left) || self.needs_plant(&binary.right)
            }
            Expr::Paren(inner) => self.needs_plant(&inner.expr),
            Expr::Unary(_) => false,
            operand => self.is_plant(operand),
        }
    }

    /// Passes the value of a condition through a function of the switch.
    fn pass(&mut self, class: &str, function: &str, condition: &Expr) {
        if !has_let(condition) && !self.is_plant(condition) && !self.needs_plant(condition) {
            let number = self.count(class, condition);
            self.wrap(self.range(condition), format!("crate::switch::{function}({number}, "), ")");
        }
    }

    /// Makes a mistake of each operand of `&&` or `||`, unless it is a chain of the same operator itself.
    fn omit_operands(&mut self, binary: &ExprBinary, function: &str) {
        for operand in [&*binary.left, &*binary.right] {
            let is_chain = matches!(operand, Expr::Binary(inner) if self.code(&inner.op) == self.code(&binary.op));
            if !is_chain {
                self.pass("operand", function, operand);
            }
        }
    }

    fn move_boundary(&mut self, binary: &ExprBinary, function: &str) {
        let number = self.count("boundary", binary);
        let (from, to) = self.range(&binary.op);
        self.wrap(self.range(binary), format!("crate::switch::{function}({number}, &("), "))");
        self.edits.push(Edit { from, to, rank: 0, text: "), &(".to_owned() });
    }

    /// Counts a mistake, and tells the reader of it.
    fn count(&mut self, class: &str, what: &impl Spanned) -> usize {
        let words: Vec<&str> = self.code(what).split_whitespace().collect();
        let words: String = words.join(" ").chars().take(90).collect();
        println!("{}\t{class}\t{}:{}\t{words}", self.number, self.path, what.span().start().line);
        self.number += 1;
        self.number - 1
    }

    fn wrap(&mut self, (from, to): (usize, usize), before: String, after: &str) {
        let order = self.edits.len() as isize;
        self.edits.push(Edit { from, to: from, rank: order, text: before });
        self.edits.push(Edit { from: to, to, rank: isize::MIN / 2 - order, text: after.to_owned() });
    }

    fn apply(mut self) -> String {
        self.edits.sort_by_key(|edit| (edit.from, edit.rank));
        let (mut out, mut at) = (String::new(), 0);
        for Edit { from, to, text, .. } in self.edits {
            out += &self.text[at..from];
            out += &text;
            at = to;
        }
        out + &self.text[at..]
    }
}

impl<'ast> Visit<'ast> for Mutator<'_> {
    fn visit_item(&mut self, item: &'ast Item) {
        let attributes = match item {
            Item::Mod(module) => &module.attrs,
            Item::Fn(function) => &function.attrs,
            // Their code runs when the program is built.
            Item::Const(_) | Item::Static(_) | Item::Macro(_) => return,
            _ => &Vec::new(),
        };
        if !attributes.iter().any(is_for_tests) {
            visit::visit_item(self, item);
        }
    }

    fn visit_item_fn(&mut self, function: &'ast ItemFn) {
        if function.sig.constness.is_none() {
            visit::visit_item_fn(self, function);
        }
    }

    fn visit_impl_item(&mut self, item: &'ast ImplItem) {
        // A method `measure` belongs to the judge.
        let is_code = |name: &syn::Ident| name != "fmt" && name != "measure";
        if matches!(item, ImplItem::Fn(function) if function.sig.constness.is_none() && is_code(&function.sig.ident)) {
            visit::visit_impl_item(self, item);
        }
    }

    // The length of an array is calculated when the program is built.
    fn visit_type(&mut self, _: &'ast Type) {}

    fn visit_expr(&mut self, expression: &'ast Expr) {
        let is_planted = matches!(expression, Expr::Binary(_)) && self.needs_plant(expression);
        if !is_planted && !matches!(expression, Expr::Repeat(_)) {
            visit::visit_expr(self, expression);
        }
    }

    fn visit_expr_if(&mut self, expression: &'ast ExprIf) {
        if self.needs_plant(&expression.cond) {
            return expression.else_branch.iter().for_each(|(_, other)| self.visit_expr(other));
        }
        self.pass("condition", "inverted", &expression.cond);
        if expression.else_branch.is_none() {
            self.pass("check", "or_false", &expression.cond);
        }
        visit::visit_expr_if(self, expression);
    }

    fn visit_arm(&mut self, arm: &'ast Arm) {
        match &arm.guard {
            Some((_, guard)) if self.needs_plant(guard) => return,
            Some((_, guard)) => self.pass("check", "or_false", guard),
            None => {}
        }
        visit::visit_arm(self, arm);
    }

    fn visit_expr_binary(&mut self, binary: &'ast ExprBinary) {
        match binary.op {
            BinOp::Lt(_) => self.move_boundary(binary, "is_less"),
            BinOp::Le(_) => self.move_boundary(binary, "is_at_most"),
            BinOp::Gt(_) => self.move_boundary(binary, "is_more"),
            BinOp::Ge(_) => self.move_boundary(binary, "is_at_least"),
            BinOp::And(_) => self.omit_operands(binary, "or_true"),
            BinOp::Or(_) => self.omit_operands(binary, "or_false"),
            BinOp::Add(_) | BinOp::Sub(_) if self.code(&binary.right) == "1" => {
                let number = self.count("one", binary);
                let before = format!("(if crate::switch::is_mutated({number}) {{ 0 }} else {{ ");
                self.wrap(self.range(&binary.right), before, " })");
            }
            _ => {}
        }
        visit::visit_expr_binary(self, binary);
    }

    fn visit_expr_method_call(&mut self, call: &'ast ExprMethodCall) {
        if call.args.len() == 1 && (call.method == "min" || call.method == "max") {
            let number = self.count("limit", call);
            self.wrap(self.range(call), format!("crate::switch::{}({number}, ", call.method), "");
            let (from, to) = (self.range(&call.dot_token).0, self.at(call.paren_token.span.open().end()));
            self.edits.push(Edit { from, to, rank: 0, text: ", ".to_owned() });
        }
        visit::visit_expr_method_call(self, call);
    }

    fn visit_stmt(&mut self, statement: &'ast Stmt) {
        let is_omitted = match statement {
            Stmt::Expr(Expr::Call(_) | Expr::MethodCall(_) | Expr::Try(_), Some(_)) => true,
            Stmt::Expr(Expr::Assign(assign), Some(_)) => matches!(*assign.left, Expr::Field(_)),
            Stmt::Expr(Expr::Binary(_), Some(_)) => true,
            _ => false,
        };
        if is_omitted {
            let number = self.count("statement", statement);
            let range = self.range(statement);
            self.wrap(range, format!("if !crate::switch::is_mutated({number}) {{ "), " }");
        }
        visit::visit_stmt(self, statement);
    }
}

fn is_for_tests(attribute: &Attribute) -> bool {
    attribute.path().is_ident("cfg") || attribute.path().is_ident("test")
}

/// Whether a condition binds names, which its branch may need.
fn has_let(condition: &Expr) -> bool {
    match condition {
        Expr::Let(_) => true,
        Expr::Binary(binary) => has_let(&binary.left) || has_let(&binary.right),
        _ => false,
    }
}

fn line_starts(text: &str) -> Vec<usize> {
    std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect()
}
