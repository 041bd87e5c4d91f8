"""Static checks of the locale files, and of how the code refers to their messages.

A key is written out in full where it is used, so that a search finds it. To choose a message by a
value, use a table: either of `Text("key")`, or of bare keys under a name that ends in `_TEXT_KEYS`.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from functools import cache

from fluent.syntax import FluentParser, visitor
from fluent.syntax import ast as ftl

from bot.app.registry import ALL_FEATURES
from tests.support.paths import ROOT, parse_module, python_files, relative_path

LOCALES = ROOT / "locales"
VOCABULARY = ROOT / "bot/lib/vocabulary"

DERIVED_PREFIXES = {
    "question-": "bot/framework/",
    "field-": "bot/framework/",
    "label-": "bot/framework/",
    "form-name-": "bot/framework/",
    "form-send-": "bot/framework/",
    "record-name-": "bot/framework/",
    "record-replaced-": "bot/framework/",
    "problem-": "bot/framework/",
    "zone-": "bot/framework/",
    "command-": "bot/features/home/",
    "search-words-": "bot/features/search/",
    "data-table-": "bot/features/people/privacy/",
    "data-column-": "bot/features/people/privacy/",
    "table-": "bot/features/people/spreadsheets/",
}
"""Keys that are named after a declaration, such as a question, and who may put them together."""


class VariableCollector(visitor.Visitor):
    """Collects the variables that a Fluent message uses."""

    def __init__(self, entry: ftl.EntryType) -> None:
        self.names: set[str] = set()
        self.visit(entry)

    def visit_VariableReference(self, node: ftl.VariableReference) -> None:  # noqa: N802
        self.names.add(node.id.name)


@cache
def locale_messages(language: str) -> dict[str, set[str]]:
    """Return message key -> variable names. Fails on syntax errors and duplicate keys."""
    messages: dict[str, set[str]] = {}
    for path in sorted((LOCALES / language).rglob("*.ftl")):
        for entry in FluentParser().parse(path.read_text(encoding="utf-8")).body:
            assert not isinstance(entry, ftl.Junk), f"{relative_path(path)}: {entry.content[:60]!r}"
            if isinstance(entry, ftl.Message):
                assert entry.id.name not in messages, f"{entry.id.name} is defined twice"
                messages[entry.id.name] = VariableCollector(entry).names
    return messages


def test_both_languages_have_the_same_message_keys():
    assert locale_messages("ru").keys() == locale_messages("en").keys()


def test_messages_use_the_same_variables_in_both_languages():
    english = locale_messages("en")
    different = {key for key, names in locale_messages("ru").items() if names != english.get(key)}
    assert different == set()


def test_both_languages_have_the_same_files():
    russian, english = (
        {path.relative_to(LOCALES / language) for path in (LOCALES / language).rglob("*.ftl")}
        for language in ("ru", "en")
    )
    assert russian == english


def product_nodes() -> Iterator[tuple[str, ast.AST]]:
    """Yield each syntax node of the product, with the path of its file."""
    for path in python_files("bot", "storage"):
        name = relative_path(path)
        for node in ast.walk(parse_module(path)):
            yield name, node


def find_key_prefix(node: ast.AST) -> str | None:
    """Return "rsvp-" for `f"rsvp-{answer}"`, and None for what does not put a key together."""
    if isinstance(node, ast.JoinedStr) and len(node.values) > 1:
        first = node.values[0]
    elif isinstance(node, ast.BinOp) and isinstance(node.op, ast.Add):
        first = node.left
    else:
        return None
    if not isinstance(first, ast.Constant) or not str(first.value).endswith("-"):
        return None
    if any(key.startswith(first.value) for key in locale_messages("ru")):
        return first.value
    return None


def test_keys_are_written_out():
    offenders = []
    for path, node in product_nodes():
        prefix = find_key_prefix(node)
        if prefix is None:
            continue
        if prefix not in DERIVED_PREFIXES or not path.startswith(DERIVED_PREFIXES[prefix]):
            offenders.append(f"{path}:{node.lineno}: {prefix}")
    assert not offenders, "\n".join(offenders)


def list_derived_keys() -> set[str]:
    """Return the keys that follow from declarations, and so appear nowhere in the code."""
    keys = {key for key in locale_messages("ru") if key.startswith(tuple(DERIVED_PREFIXES))}
    for route in ALL_FEATURES.forms:
        for question in route.form.questions:
            keys.update(f"{question.label_prefix}-{choice}" for choice in question.choices)
    endings = ("cancel", "cancelling", "cancel-sure", "cancel-yes", "cancelled", "cancelled-by")
    for record_type in ALL_FEATURES.record_types.values():
        keys.update(f"{record_type.removal.cancel_wording}-{ending}" for ending in endings)
    return keys


def test_every_message_is_used():
    used = {node.value for _path, node in product_nodes() if isinstance(node, ast.Constant)}
    for template in ROOT.glob("bot/**/*.html"):
        used.update(re.findall(r'translate\("([a-z-]+)"', template.read_text(encoding="utf-8")))
    used |= list_derived_keys()
    used |= {f"{key}-body" for key in used if isinstance(key, str)}  # the text under a heading
    unused = sorted(locale_messages("ru").keys() - used)
    assert not unused, "\n".join(unused)


def referenced_keys() -> Iterator[str]:
    """Yield the keys in calls of Text, Text.of and Refusal, and in `*_TEXT_KEYS` tables."""
    for _path, node in product_nodes():
        if isinstance(node, ast.Call) and node.args and callee_name(node) in {"Text", "Refusal"}:
            yield from keys_in_expression(node.args[0])
        elif is_key_table(node):
            yield from keys_in_expression(node.value)


def is_key_table(node: ast.AST) -> bool:
    match node:
        case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
            return name.endswith("_TEXT_KEYS")
    return False


def keys_in_expression(node: ast.expr) -> Iterator[str]:
    match node:
        case ast.Constant(value=str(key)):
            yield key
        case ast.IfExp():
            yield from keys_in_expression(node.body)
            yield from keys_in_expression(node.orelse)
        case ast.Dict(values=items) | ast.Tuple(elts=items) | ast.List(elts=items):
            for item in items:
                yield from keys_in_expression(item)


def callee_name(node: ast.Call) -> str:
    """Return "X" for the calls `X(...)` and `X.method(...)`, otherwise ""."""
    function = node.func.value if isinstance(node.func, ast.Attribute) else node.func
    return function.id if isinstance(function, ast.Name) else ""


def test_every_referenced_message_exists():
    assert set(referenced_keys()) - locale_messages("ru").keys() == set()


def test_russian_words_are_only_in_the_vocabulary():
    """Docstrings and comments may quote an example."""
    docstrings = {node.value for _path, node in product_nodes() if isinstance(node, ast.Expr)}
    offenders = []
    for path, node in product_nodes():
        if not isinstance(node, ast.Constant) or node in docstrings:
            continue
        is_russian = re.search("[а-яё]", str(node.value), re.IGNORECASE)
        if is_russian and not (ROOT / path).is_relative_to(VOCABULARY):
            offenders.append(f"{path}:{node.lineno}")
    assert not offenders, "\n".join(offenders)
