"""Static checks of the locale files, and of how the code refers to their messages.

A key is written out in full where it is used, so that a search finds it. To choose a message by a
value, use a table: either of `Text("key")`, or of bare keys under a name that ends in `_TEXT_KEYS`.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from functools import cache
from zoneinfo import available_timezones

from fluent.syntax import FluentParser, visitor
from fluent.syntax import ast as ftl

from bot.features.home.commands import describe_command
from bot.framework.feature import FormRoute
from bot.framework.forms import text_keys
from bot.framework.forms.draft import FormState
from bot.framework.i18n import zone_text_key
from bot.framework.menu import SECTION_LABELS
from bot.framework.records.declaration import CancelText
from storage.people.privacy import AUTHORED_TABLES, list_references
from tests.support.paths import ROOT, locale_files, parse_module, python_files, relative_path
from tests.support.plugins import ALL_FEATURES

VOCABULARY = re.compile(r"bot/(lib|plugins/\w+)/vocabulary\b")

DERIVED_PREFIXES = {
    "question-": "bot/framework/",
    "field-": "bot/framework/",
    "label-": "bot/framework/",
    "form-name-": "bot/framework/",
    "form-send-": "bot/framework/",
    "record-name-": "bot/framework/",
    "record-replaced-": "bot/framework/",
    "zone-": "bot/framework/",
    "command-": "bot/features/home/",
    "command-page-": "bot/channels/web/",
    "search-words-": "bot/plugins/",
    "data-table-": "bot/features/people/privacy/",
    "data-column-": "bot/features/people/privacy/",
    "table-": "bot/features/people/",
}
"""Keys that are named after a declaration, such as a question, and who may put them together."""

ALTERNATIVE_PROMPT_KEYS = {
    "question-minutes_remote_chair",
    "question-paper_rankings",
    "question-absentee_text",
    "question-ballot_motion",
    "question-ballot_people",
    "question-ballot_post",
    "question-ballot_question",
    "question-legal_resolution",
    "question-confirm_email",
}
"""What a `Question.prompt_key` selects only after certain answers, which this test cannot guess."""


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
    for path in sorted(locale_files(language)):
        for entry in FluentParser().parse(path.read_text(encoding="utf-8")).body:
            assert not isinstance(entry, ftl.Junk), f"{relative_path(path)}: {entry.content[:60]!r}"
            if isinstance(entry, ftl.Message):
                assert entry.id.name not in messages, f"{entry.id.name} is defined twice"
                messages[entry.id.name] = VariableCollector(entry).names
    return messages


def test_both_languages_have_the_same_message_keys():
    russian = locale_messages("ru").keys()
    english = locale_messages("en").keys()
    assert not english - russian, "These keys are missing from locales/ru."
    assert not russian - english, "These keys are missing from locales/en."


def test_messages_use_the_same_variables_in_both_languages():
    english = locale_messages("en")
    different = {key for key, names in locale_messages("ru").items() if names != english.get(key)}
    assert different == set()


def test_both_languages_have_the_same_files():
    russian, english = (
        {relative_path(path).replace(f"/{language}/", "/") for path in locale_files(language)}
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


def list_required_keys() -> set[str]:
    """Return the keys of the messages that the declarations cannot do without."""
    keys = set(ALTERNATIVE_PROMPT_KEYS)
    for form_route in ALL_FEATURES.forms:
        keys |= list_required_form_keys(form_route)
    for record_type in ALL_FEATURES.record_types.values():
        keys.add(record_type.label.key)
        if record_type.removal.cancel:
            keys.update(record_type.removal.cancel_text_key(text) for text in CancelText)
    for route in ALL_FEATURES.routes:
        if isinstance(route.trigger, str) and route.trigger != "start":  # it is in no menu
            keys.add(describe_command(route.trigger).key)
    keys.update(entry.label for entry in ALL_FEATURES.menu)
    keys.update(section.label for section in ALL_FEATURES.dashboard)
    keys.update(f"table-{name}" for name in ALL_FEATURES.exports)
    return keys


def list_required_form_keys(route: FormRoute) -> set[str]:
    form = route.form
    keys = {form.title.key}
    has_review = form.needs_review or route.needs_confirmation
    if has_review and not (form.submit_label or route.submit_label):
        keys.add(text_keys.submit_key(form))
    for question in form.questions:
        keys.add(text_keys.prompt_key(form, question, FormState()))
        keys.update(text_keys.choice_key(question, choice) for choice in question.choices)
        # A form of one step lists no answers, but a picker without options is named in a refusal.
        if not form.has_single_step or question.is_picker:
            keys.add(text_keys.label_key(question.key))
    return keys


def list_optional_keys() -> set[str]:
    """Return the keys that the code derives from a declaration, but can do without."""
    keys = set()
    for route in ALL_FEATURES.forms:
        if route.form.submit_label is None:  # a page has the button even if there is no review
            keys.add(text_keys.submit_key(route.form))
        for question in route.form.questions:
            keys.add(text_keys.field_key(route.form, question, FormState()))
    for record_type in ALL_FEATURES.record_types.values():
        keys.add(record_type.replaced_text.key)
    keys.update(f"record-name-{name}" for name in ALL_FEATURES.policies)  # for their own wording
    for command in ALL_FEATURES.routes:
        if command.command_place:
            keys.add(f"command-page-{command.trigger}")
    keys.update(zone_text_key(zone) for zone in available_timezones())
    return keys | list_synonym_keys() | list_data_export_keys()


def list_synonym_keys() -> set[str]:
    """Return the keys of synonyms for the menu's entries and the messages that the search names."""
    searched_keys = {entry.label for entry in ALL_FEATURES.menu}
    searched_keys |= {label.key for label in SECTION_LABELS.values()}
    searched_keys |= {route.found_as[0] for route in ALL_FEATURES.routes if route.found_as}
    for path, node in product_nodes():
        if path.startswith("bot/plugins/") and isinstance(node, ast.Constant):
            searched_keys.add(node.value)
    return {f"search-words-{key}" for key in searched_keys & locale_messages("ru").keys()}


def list_data_export_keys() -> set[str]:
    """Return the keys that `/mydata` looks up for the tables that name a person."""
    keys = {"data-table-journal", "data-table-others"}  # the sections that follow no foreign key
    keys |= {f"data-table-{table}" for table in AUTHORED_TABLES}
    for (table, _column), columns in list_references().items():
        keys.add(f"data-table-{table}")
        for column in columns:
            # The title of a meeting is printed as "meeting", in place of "meeting_id".
            keys.add(f"data-column-{column.removesuffix('_id')}")
    return keys


def test_every_declaration_has_its_messages():
    missing = sorted(list_required_keys() - locale_messages("ru").keys())
    assert not missing, "\n".join(missing)


def test_every_message_is_used():
    used = {node.value for _path, node in product_nodes() if isinstance(node, ast.Constant)}
    for template in ROOT.glob("bot/**/*.html"):
        used.update(re.findall(r'translate\("([a-z-]+)"', template.read_text(encoding="utf-8")))
    used |= list_required_keys() | list_optional_keys()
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
        if is_russian and not VOCABULARY.match(path):
            offenders.append(f"{path}:{node.lineno}")
    assert not offenders, "\n".join(offenders)
