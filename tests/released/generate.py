"""Writes the modules of the test `released` for one release, from the JSON that rustdoc makes of the crate.

In a checkout of the release:

    RUSTC_BOOTSTRAP=1 cargo rustdoc --lib -- -Z unstable-options --output-format json --document-hidden-items
    python3 tests/released/generate.py target/doc/kraftbed.json tests/released/at_COMMIT

It leaves out the checks that the other `at_` folders beside the new one have. It also works for the tokio kit, whose
rustdoc needs `--cfg tokio_unstable`. It reads format 57 of that JSON, which Rust 1.95 writes.
"""

import json
import re
import sys
from collections import defaultdict, deque
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]

LINES_MAX = 590
# Modules that exist only in the documentation.
PAGES = {"upgrading"}
PRELUDE = {"Box", "Clone", "Copy", "Default", "Eq", "Fn", "FnMut", "FnOnce", "From", "Into", "IntoIterator", "Iterator"}
PRELUDE |= {"Option", "Ord", "PartialEq", "PartialOrd", "Send", "Sized", "String", "Sync", "Vec"}
# Traits that a program cannot name, or that every type has.
IGNORED_TRAITS = {"Drop", "Freeze", "StructuralPartialEq", "TrivialClone", "Unpin", "UnsafeUnpin"}
# The crates under which a program knows the types that these crates define.
FACADES = {"alloc": "std", "core": "std", "clap_builder": "clap", "rand_core": "rand", "serde_core": "serde"}


def tagged(value: Json) -> tuple[str, Any]:
    """The variant and the content of an enum, as serde writes it."""
    return next(iter(value.items()))


class Api:
    """The public items of the crate, and the Rust text of their types."""

    def __init__(self, document: Json, pinned: set[str]) -> None:
        self.homes = {found[1] for line in pinned if (found := re.search(r"\(it: &([\w:]+).* match it", line))}
        self.items: dict[int, Json] = {int(key): item for key, item in document["index"].items()}
        self.foreign: dict[int, list[str]] = {int(key): item["path"] for key, item in document["paths"].items()}
        self.paths: dict[int, list[str]] = defaultdict(list)
        self.exports: list[tuple[str, list[tuple[str, int]]]] = []
        self.crate: str = self.items[document["root"]]["name"]
        self.self_type = "Self"
        modules = deque([("", document["root"])])
        while modules:
            prefix, module = modules.popleft()
            names = sorted(set(self.names_in(module)))
            self.exports.append((prefix, names))
            for name, key in names:
                self.paths[key].append(prefix + name)
                if self.kind(key) == "module":
                    modules.append((f"{prefix}{name}::", key))

    def kind(self, key: int) -> str:
        return tagged(self.items[key]["inner"])[0] if key in self.items else "foreign"

    def names_in(self, module: int) -> Iterator[tuple[str, int]]:
        for key in self.items[module]["inner"]["module"]["items"]:
            kind, inner = tagged(self.items[key]["inner"])
            if kind == "use" and inner["is_glob"]:
                yield from self.names_in(inner["id"])
            elif kind == "use":
                yield inner["name"], inner["id"]
            elif kind != "impl" and self.items[key]["visibility"] == "public":
                yield self.items[key]["name"], key

    def home(self, key: int) -> str:
        """The path that an earlier release has pinned, or else that of the definition, or else the shortest one."""
        defined = "::".join(self.foreign.get(key, [""])[1:])
        return max(self.paths[key], key=lambda path: (path in self.homes, path == defined))

    def path(self, path: Json) -> str:
        return self.name(path["id"]) + self.arguments(path["args"])

    def name(self, key: int) -> str:
        if self.paths.get(key):
            return self.home(key)
        crate, *modules, name = self.foreign[key]
        crate = FACADES.get(crate, crate)
        if crate == self.crate:
            return "_"  # A program can hold a value of this type, but cannot name the type.
        if crate == "std":
            is_known = name in PRELUDE or modules == ["result"] or name == "Debug"
            depth = 2 if modules[0] in ("os", "sync") and name != "Mutex" else 1
            return name if is_known else "::".join([crate, *modules[:depth], name])
        if crate in ("kafka_protocol", "mio", "serde") and modules[0] in ("de", "event", "messages", "net", "protocol"):
            return "::".join([crate, *modules[: None if modules[0] == "messages" else 1], name])
        return f"tokio::task::{name}" if crate == "tokio" and "task" in modules else f"{crate}::{name}"

    def arguments(self, arguments: Json | None) -> str:
        if arguments is None:
            return ""
        kind, inner = tagged(arguments)
        if kind == "parenthesized":
            return f"({', '.join(map(self.type, inner['inputs']))}){self.output(inner['output'])}"
        parts = []
        for argument in inner["args"]:
            kind, value = tagged(argument)
            parts.append(self.type(value) if kind == "type" else value["expr"] if kind == "const" else value)
        parts += [f"{it['name']} = {self.type(it['binding']['equality']['type'])}" for it in inner["constraints"]]
        return f"<{', '.join(parts)}>" if parts else ""

    def output(self, output: Json | None) -> str:
        return f" -> {self.type(output)}" if output else ""

    def type(self, value: Json) -> str:
        kind, it = tagged(value)
        match kind:
            case "resolved_path":
                return self.path(it)
            case "primitive" | "generic":
                return {"never": "!", "Self": self.self_type}.get(it, str(it))
            case "borrowed_ref":
                target = self.type(it["type"])
                lifetime = f"{it['lifetime']} " if it["lifetime"] else ""
                has_sum = target.startswith(("dyn ", "impl ")) and " + " in target
                return f"&{lifetime}{'mut ' * it['is_mutable']}" + (f"({target})" if has_sum else target)
            case "tuple":
                return f"({', '.join(map(self.type, it))}{',' * (len(it) == 1)})"
            case "slice":
                return f"[{self.type(it)}]"
            case "array":
                return f"[{self.type(it['type'])}; {it['len']}]"
            case "impl_trait":
                return f"impl {self.bounds(it)}"
            case "dyn_trait":
                traits = [self.path(bound["trait"]) for bound in it["traits"]]
                return "dyn " + " + ".join(traits + [it["lifetime"]] * bool(it["lifetime"]))
            case "function_pointer":
                inputs = ", ".join(self.type(parameter) for _, parameter in it["sig"]["inputs"])
                return f"fn({inputs}){self.output(it['sig']['output'])}"
            case "qualified_path":
                return f"{self.type(it['self_type'])}::{it['name']}"
        raise ValueError(f"found a type of kind {kind}, which this script does not know")

    def bounds(self, bounds: list[Json]) -> str:
        parts = []
        for kind, it in map(tagged, bounds):
            if kind == "trait_bound":
                parts.append("?" * (it["modifier"] == "maybe") + self.path(it["trait"]))
            elif kind == "outlives":
                parts.append(it)
        return " + ".join(parts)

    def generics(self, *scopes: Json, extra: str = "") -> tuple[str, str]:
        """The parameters in angle brackets, and the `where` clause."""
        lifetimes, others, clauses = [extra] * bool(extra), [], []
        for scope in scopes:
            for parameter in scope["params"]:
                kind, it = tagged(parameter["kind"])
                if kind == "lifetime":
                    lifetimes.append(parameter["name"])
                elif kind == "const":
                    others.append(f"const {parameter['name']}: {self.type(it['type'])}")
                elif not it["is_synthetic"]:
                    others.append(parameter["name"] + (f": {self.bounds(it['bounds'])}" if it["bounds"] else ""))
            for predicate in scope["where_predicates"]:
                it = predicate["bound_predicate"]
                clauses.append(f"{self.type(it['type'])}: {self.bounds(it['bounds'])}")
        parameters = ", ".join(lifetimes + others)
        return f"<{parameters}>" if parameters else "", f" where {', '.join(clauses)}" if clauses else ""


def applied(path: str, generics: Json) -> str:
    """A generic type with its own parameters as arguments."""
    names = ", ".join(parameter["name"] for parameter in generics["params"])
    return f"{path}<{names}>" if names else path


def function(api: Api, label: str, callee: str, it: Json, *outer: Json) -> str:
    """A function with the same signature, which calls the released one."""
    inputs = [api.type(parameter) for _, parameter in it["sig"]["inputs"]]
    output, extra = api.output(it["sig"]["output"]), ""
    # Only `self` lends its lifetime to the result without a name.
    if inputs and it["sig"]["inputs"][0][0] == "self" and re.match(r"&(?!')", inputs[0]):
        extra, inputs[0] = "'s", "&'s " + inputs[0][1:]
        output = re.sub(r"&(?!')", "&'s ", output).replace("'_", "'s")
    parameters, clauses = api.generics(*outer, it["generics"], extra=extra)
    names = [chr(ord("a") + index) for index in range(len(inputs))]
    declared = ", ".join(f"{name}: {kind}" for name, kind in zip(names, inputs, strict=True))
    qualifier = "const " * it["header"]["is_const"] + "async " * it["header"]["is_async"]
    if not inputs:
        callee = applied(callee, it["generics"]).replace("<", "::<")
    call = f"{callee}({', '.join(names)})" + ".await" * it["header"]["is_async"]
    return f"{qualifier}fn {label}{parameters}({declared}){output}{clauses} {{ {call} }}"


def pattern(api: Api, path: str, shape: Json | str, attributes: list[Json | str]) -> tuple[str, str]:
    """A pattern that binds all public fields, and an expression that demands their types."""
    if isinstance(shape, str):
        return path, "()"
    kind, it = tagged(shape)
    keys = [key for key in (it if kind == "tuple" else it["fields"]) if key is not None]
    is_closed = len(keys) < len(it) if kind == "tuple" else it["has_stripped_fields"]
    is_closed = is_closed or "non_exhaustive" in attributes
    names = [api.items[key]["name"] for key in keys]
    bound = [f"f{name}" if kind == "tuple" else f"r#{name}" if name == "type" else name for name in names]
    fields = [f"{name}: f{name}" for name in names] if kind == "tuple" and is_closed else bound
    text = f"({', '.join(fields)})" if kind == "tuple" else ""
    if kind != "tuple" or is_closed:
        text = f" {{ {', '.join(fields + ['..'] * is_closed)} }}"
    types = [api.type(api.items[key]["inner"]["struct_field"]) for key in keys]
    demands = " ".join(f"let _: *const {kind} = {name};" for name, kind in zip(bound, types, strict=True))
    return path + text, f"{{ {demands} }}" if keys else "()"


def data_type(api: Api, key: int, label: str) -> Iterator[str]:
    """The fields or variants of a type, its traits and its methods."""
    path, (kind, it) = api.home(key), tagged(api.items[key]["inner"])
    api.self_type = applied(path, it["generics"])
    parameters, clauses = api.generics(it["generics"])
    if kind == "struct":
        arms = [pattern(api, path, it["kind"], api.items[key]["attrs"])]
    else:
        variants = [api.items[variant] for variant in it["variants"]]
        shapes = [(one["name"], one["inner"]["variant"]["kind"], one["attrs"]) for one in variants]
        arms = [pattern(api, f"{path}::{name}", shape, attributes) for name, shape, attributes in shapes]
        arms += [("_", "()")] * ("non_exhaustive" in api.items[key]["attrs"])
    body = ", ".join(f"{left} => {right}" for left, right in arms)
    yield f"fn {label}{parameters}(it: &{api.self_type}){clauses} {{ match it {{ {body} }} }}"
    traits: dict[tuple[str, str, str], list[str]] = defaultdict(list)
    for block in (api.items[block]["inner"]["impl"] for block in it["impls"]):
        if block["blanket_impl"] or block["is_negative"]:
            continue
        api.self_type = api.type(block["for"])
        if block["trait"] is None:
            yield from members(api, label, path, block)
        elif api.foreign[block["trait"]["id"]][-1] not in IGNORED_TRAITS:
            bound = re.sub(r"^From<&(?!')", "for<'f> From<&'f ", api.path(block["trait"]))
            if not re.search(r"(?<!')\b_\b", bound):
                traits[(*api.generics(block["generics"]), api.self_type)].append(bound)
    for index, ((parameters, clauses, subject), bounds) in enumerate(traits.items()):
        head = f"fn {label}_traits{index or ''}{parameters}(it: {subject})"
        yield f"{head} -> impl {' + '.join(sorted(bounds))}{clauses} {{ it }}"


def members(api: Api, label: str, path: str, block: Json) -> Iterator[str]:
    for item in (api.items[key] for key in block["items"]):
        kind, it = tagged(item["inner"])
        if item["visibility"] != "public":
            continue
        if kind == "assoc_const":
            parameters, _ = api.generics(block["generics"])
            value = api.type(it["type"]).replace("&str", "&'static str")
            yield f"const fn {label}_{item['name']}{parameters}() -> {value} {{ {path}::{item['name']} }}"
        else:
            yield function(api, f"{label}_{item['name']}", f"{path}::{item['name']}", it, block["generics"])


def trait(api: Api, key: int, label: str) -> Iterator[str]:
    """Two implementations of a trait: one with its required items only, and one with all of them."""
    path, it = api.home(key), api.items[key]["inner"]["trait"]
    api.self_type = "Self"
    parameters, _ = api.generics(it["generics"])
    for suffix in ("required", "all"):
        items = []
        for item in (api.items[member] for member in it["items"]):
            kind, member = tagged(item["inner"])
            if kind == "assoc_type":
                items.append(f"type {item['name']} = ();")
            elif suffix == "all" or not member["has_body"]:
                declared = member["sig"]["inputs"]
                inputs = [f"{'self' if name == 'self' else '_'}: {api.type(of)}" for name, of in declared]
                own, clauses = api.generics(member["generics"])
                head = f"fn {item['name']}{own}({', '.join(inputs)}){api.output(member['sig']['output'])}{clauses}"
                items.append(head + (" { async { loop {} } }" if "-> impl std::future" in head else " { loop {} }"))
        name = f"{label}_{suffix}"
        block = f"impl{parameters} {applied(path, it['generics'])} for {name} {{ {' '.join(items)} }}"
        yield f"#[derive(Debug)] struct {name};\n{block}"
    if it["is_dyn_compatible"] and all(api.kind(member) != "assoc_type" for member in it["items"]):
        yield f"fn {label}_dyn{parameters}(_: &dyn {applied(path, it['generics'])}) {{}}"


def checks(api: Api, path: str, key: int) -> Iterator[str]:
    """The lines that compile only while the path names this item, and the item is as released."""
    kind, label = api.kind(key), path.replace("::", "_")
    it = api.items[key]["inner"][kind] if key in api.items else {}
    if kind == "module":
        yield f"use {api.crate}::{path}::{{self as _}};"
    elif kind == "function":
        yield function(api, label, path if "::" in path else f"{api.crate}::{path}", it)
    elif kind == "constant":
        yield f"const _: {api.type(it['type'])} = {path};"
    elif kind == "type_alias" or kind in ("struct", "enum") and path != api.home(key):
        same = api.type(it["type"]) if kind == "type_alias" else applied(api.home(key), it["generics"])
        parameters, clauses = api.generics(it["generics"])
        yield f"fn {label}{parameters}(it: {applied(path, it['generics'])}) -> {same}{clauses} {{ it }}"
    elif kind in ("struct", "enum"):
        yield from data_type(api, key, label)
    elif kind == "trait" and path == api.home(key):
        yield from trait(api, key, label)
    else:
        yield f"use {api.crate}::{path} as _;"


def main(document: Path, folder: Path) -> None:
    earlier = (file for file in folder.parent.glob("at_*/*.rs") if file.parent != folder)
    pinned = {line for file in earlier for line in file.read_text(encoding="utf-8").splitlines()}
    api = Api(json.loads(document.read_text(encoding="utf-8")), pinned)
    lines: dict[str, list[str]] = defaultdict(list)
    for prefix, names in sorted(api.exports):
        for name, key in names:
            path = prefix + name
            module = path.split("::")[0] if prefix or api.kind(key) == "module" else "root"
            for check in map(str.splitlines, checks(api, path, key)):
                if path not in PAGES and not pinned.issuperset(check):
                    lines[module] += check
    files = {}
    for module, all_lines in lines.items():
        subject = api.crate if module == "root" else f"{api.crate}::{module}"
        for index, first in enumerate(range(0, len(all_lines), LINES_MAX)):
            head = [f"//! `{subject}` as released. Generated; never edit it.", "", "use crate::*;", ""]
            files[f"{module}_{index + 1}" if index else module] = head + all_lines[first : first + LINES_MAX]
    head = [f"//! The API of commit {folder.name.removeprefix('at_')}. Generated; never edit it.", ""]
    files["mod"] = head + [f"mod {name};" for name in sorted(files)]
    folder.mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / f"{name}.rs").write_text("\n".join(text) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
