"""Generates `docs/framework.md`: the opening in `framework_reference.md.in`, then the docstrings.

In those, a name in backticks becomes a link: to its section, or else to its source file.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import griffe

from tests.support.paths import ROOT

CLASSES = (
    "bot.framework.routing.Routes",
    "bot.framework.request.Request",
    "bot.framework.screen_parts.message.Screen",
    "bot.framework.forms.form.Form",
    "bot.framework.records.declaration.RecordType",
    "bot.framework.feature.Feature",
)
OPENING = Path(__file__).with_suffix(".md.in")
INTERNAL_MEMBERS = {
    "Request": """
        is_automatic rehearsed member_changes last_action_at first_part_at first_tried_at readings
        has_masked_code confirmations download receipt_ids checked_acting renderer received_at
        actor_ref sender_id savepoint find_record keep_loaded render render_for_chat
    """,
    "Screen": """
        field_errors version task_count flat_blocks option_blocks block_buttons actions
        section_callbacks attached_files file for_chat for_page
    """,
    "Form": """
        questions_by_key defaults has_defaults needs_changes has_single_question has_single_step
        needs_review
    """,
    "RecordType": """
        remove_permission replaced_text edit_form_name cancel_form_name back_from read_answers
        build_notice list_editable
    """,
    "Feature": """
        routes forms record_types menu shortcuts dashboard jobs closing_jobs select_extensions
    """,
}
"""What the framework fills in or reads for itself. The page is for those who write a feature."""
FAMILIAR_TYPES = {"Request", "Context", "Screen", "Text", "Callback", "Permission"}
"""The page introduces and links these once, so its entries do not."""


def generate() -> str:
    """Return the page.

    Raises:
        KeyError: If a public member has no docstring, or a link's target does not exist.
    """
    package = griffe.load("bot", search_paths=[ROOT], docstring_parser="google")
    paragraphs = [OPENING.read_text("utf-8").strip()]
    for path in CLASSES:
        paragraphs += _describe_class(package.modules_collection[path])
    return "\n\n".join(paragraphs) + "\n"


def _describe_class(owner: griffe.Class) -> Iterator[str]:
    yield f"## {owner.name}"
    yield f"Defined in [`{owner.module.path}`]({_source_address(owner)})."
    yield from _describe_docstring(owner, owner)
    if "dataclass" not in owner.labels:
        yield from _describe_member(owner["__init__"], owner)
    internal = INTERNAL_MEMBERS.get(owner.name, "").split()
    members = [
        member
        for name, member in owner.all_members.items()
        if not name.startswith("_") and name not in internal
    ]
    for member in sorted(members, key=_fields_then_properties_then_methods):
        yield f"### {owner.name}.{member.name}"
        yield from _describe_member(member, owner)


def _fields_then_properties_then_methods(member: griffe.Object) -> tuple[bool, bool]:
    return member.is_function, "property" in member.labels


def _describe_member(member: griffe.Object, owner: griffe.Class) -> Iterator[str]:
    if member.is_function:
        declaration = _read_signature(member)
        yield f"```python\n{declaration}\n```"
    else:
        declaration = str(member.annotation)
        if "property" in member.labels:
            yield f"Property: `{declaration}`"
        elif member.value is None:
            yield f"Field: `{declaration}`"
        else:
            yield f"Field: `{declaration} = {member.value}`"
    yield from _describe_docstring(member, owner)

    notes = []
    if member.inherited:
        notes.append(f"Inherited from `{member.final_target.parent.name}`.")
    type_names = dict.fromkeys(re.findall(r"\b[A-Z][a-z]\w+", declaration))
    skipped = {owner.name, *FAMILIAR_TYPES}
    own_types = [f"`{name}`" for name in type_names if name not in skipped and _find(name, owner)]
    if own_types:
        notes.append(f"Types: {', '.join(own_types)}.")
    if notes:
        yield _link_names(" ".join(notes), owner)


def _read_signature(function: griffe.Function) -> str:
    """Return the lines above the body, as they are formatted in the source, without comments."""
    source = function.source
    [definition] = ast.parse(source).body
    lines = source.splitlines()[: definition.body[0].lineno - 1]
    return "\n".join(line.partition("  # ")[0] for line in lines).removesuffix(":")


def _describe_docstring(member: griffe.Object, owner: griffe.Class) -> Iterator[str]:
    if member.docstring is None:
        raise KeyError(f"Give {member.path} a docstring: docs/framework.md shows it")
    for section in member.docstring.parsed:
        match section.kind.value:
            case "text":
                yield _link_names(section.value, owner)
            case "parameters":
                yield "\n".join(
                    f"* `{parameter.name}`: {_one_line(parameter, owner)}"
                    for parameter in section.value
                )
            case "raises" | "returns" | "yields" as verb:
                for item in section.value:
                    yield f"{verb.capitalize()} `{item.annotation}`: {_one_line(item, owner)}"
            case _:
                raise KeyError(
                    f"{member.path}: use only the sections Args, Returns, Yields, Raises"
                )


def _one_line(item: griffe.DocstringElement, owner: griffe.Class) -> str:
    return _link_names(" ".join(item.description.split()), owner)


def _link_names(text: str, owner: griffe.Class) -> str:
    """Link classes, constants and dotted paths. Any other word may be a parameter's name."""

    def link(quoted: re.Match[str]) -> str:
        if target := _find(quoted[1], owner):
            return f"[{quoted[0]}]({_address(target)})"
        return quoted[0]

    return re.sub(r"`((?:[A-Z]|bot\.)[\w.]+)`", link, text)


def _find(name: str, owner: griffe.Class) -> griffe.Object | None:
    """Return what the name means in the owner's module; None if it is not defined in `bot`."""
    first_part = name.partition(".")[0]
    for path in CLASSES:  # a docstring may name these without importing them
        if path.endswith(f".{first_part}"):
            return owner.modules_collection[path.removesuffix(first_part) + name]
    if first_part == "bot":
        return owner.modules_collection[name]
    with suppress(KeyError, griffe.AliasResolutionError):
        target = owner.modules_collection[f"{owner.module.path}.{name}"]
        return owner.modules_collection[target.canonical_path]
    return None


def _address(target: griffe.Object) -> str:
    if target.path in CLASSES:
        return f"#{target.name}".lower()
    if target.parent.path in CLASSES:
        return f"#{target.parent.name}{target.name}".lower()
    return _source_address(target)


def _source_address(target: griffe.Object) -> str:
    """Name no line, or the page would go stale with every edit of that file."""
    return f"../{target.filepath.relative_to(ROOT).as_posix()}"
