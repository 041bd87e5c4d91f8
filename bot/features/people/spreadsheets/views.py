"""The screens of an import: reading, the preview and the result."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from bot.features.people import callbacks
from bot.features.people.spreadsheets.cells import CHOICES, excerpt
from bot.features.people.spreadsheets.models import Import, Note, ParsedList
from bot.features.people.spreadsheets.rules import AddressQuestion, OrganisationPlan, Plan
from bot.framework.phones import phone_text
from bot.framework.screen import Button, Facts, Heading, Row, Screen, Table, Text, TextInput, screen

_MAX_LISTED = 5
"""Names at one address, and columns that are left out."""


def import_button() -> Button:
    return Button(Text("import-start"), callbacks.ImportList())


def _discard_button(pending: Import) -> Button:
    return Button(Text("import-discard"), callbacks.DiscardImport(pending.id)).as_back()


def _layout_button(pending: Import) -> Button:
    return Button(Text("import-change-layout"), callbacks.ChangeImportLayout(pending.id))


def _more_lines(pending: Import) -> TextInput | None:
    return None if pending.file else TextInput(callbacks.ShowImport(pending.id))


def reading_screen(pending: Import) -> Screen:
    return screen(
        Heading(Text("import-reading")),
        Text("import-reading-details"),
        buttons=[
            Button(Text("import-show"), callbacks.ShowImport(pending.id)).as_primary(),
            _discard_button(pending),
        ],
        source=callbacks.ShowImport(pending.id),
    )


def unreadable_screen(pending: Import, parsed: ParsedList) -> Screen:
    return screen(
        Heading(Text("import-preview")),
        Text(f"import-unreadable-{parsed.fault}"),
        _describe_layout(parsed),
        buttons=[
            import_button().as_primary(),
            _layout_button(pending) if parsed.sheet else None,
            _discard_button(pending),
        ],
        source=callbacks.ShowImport(pending.id),
        text_input=_more_lines(pending),
    )


def preview_screen(pending: Import, parsed: ParsedList, plan: Plan) -> Screen:
    """Show how the list was read, and what importing it adds, completes and leaves out."""
    not_rows = [(row, Note("as-is", values={"cell": text})) for row, text in parsed.skipped]
    skipped = sorted([*plan.skipped, *not_rows], key=lambda pair: pair[0])
    counts = _count(plan) | {"unchanged": len(plan.unchanged), "skipped": len(skipped)}
    has_changes = bool(plan.new or plan.completed)
    confirm = Button(Text("import-confirm"), callbacks.ConfirmImport(pending.id, plan.fingerprint))
    with_notes = [each for each in plan.unchanged if each.notes]
    return screen(
        Heading(Text("import-preview")),
        Text("import-counts", counts),
        _describe_layout(parsed) if pending.file or parsed.header_row else None,
        Table(plan.questions, partial(_question_row, pending), caption=Text("import-shared")),
        Table(skipped, lambda pair: Row(_note_text(*pair)), caption=Text("import-skipped")),
        Table(with_notes, _organisation_row, caption=Text("import-unchanged")),
        Table(plan.completed, _organisation_row, caption=Text("import-completed")),
        Table(
            sorted(plan.new, key=lambda each: not each.notes),
            _organisation_row,
            caption=Text("import-new"),
        ),
        Text("import-what-follows" if has_changes else "import-nothing-new"),
        buttons=[
            confirm.as_primary() if has_changes else None,
            _layout_button(pending),
            _discard_button(pending),
        ],
        source=callbacks.ShowImport(pending.id),
        text_input=_more_lines(pending),
    )


def result_screen(plan: Plan, unwelcomed_count: int) -> Screen:
    not_joined = Button(Text("not-joined"), callbacks.ShowNotJoined())
    label = Text.of("welcome-everybody", count=unwelcomed_count)
    welcome = Button(label, callbacks.WelcomeEverybody())
    first, *others = [welcome, not_joined] if unwelcomed_count else [not_joined]
    directory = Button(Text("menu-participants"), callbacks.ShowDirectory()).as_back()
    buttons = [first.as_primary(), *others, directory]
    return screen(Text("import-done", _count(plan)), buttons=buttons)


def _count(plan: Plan) -> dict[str, int]:
    return {"new": len(plan.new), "people": plan.new_people_count, "completed": len(plan.completed)}


def _describe_layout(parsed: ParsedList) -> Facts:
    used = tuple(
        Text.of("import-column", title=column.title, meaning=heading(column.key))
        for column in parsed.columns
        if column.key
    )
    unused = [column.title for column in parsed.columns if not column.key]
    has_sheets = parsed.sheet and len(parsed.sheet_names) > 1
    return Facts(
        {
            "import-sheet": parsed.sheet_names[parsed.sheet - 1] if has_sheets else None,
            "import-columns": Text.of("import-column-lines", lines=used) if used else None,
            "import-unused": _enumerate(unused) or None,
        }
    )


def _enumerate(texts: list[str]) -> str:
    return "; ".join(texts[:_MAX_LISTED]) + ("; …" if texts[_MAX_LISTED:] else "")


def _question_row(pending: Import, question: AddressQuestion) -> Row:
    holder, name = question.holder, question.names[0]
    shared = "somebody-else" if holder.is_organiser else "shared"
    now, other = (shared, "one-person") if question.is_shared else ("one-person", shared)
    answer = callbacks.AnswerAboutAddress(pending.id, question.digest, int(not question.is_shared))
    is_taken_away = now == "shared" and holder.has_signed_in
    return Row(
        Text.of("import-shared-row", email=question.address, names=_enumerate([*question.names])),
        [
            Text.of(f"import-is-{now}", name=name),
            Text.of("import-is-taken-away", name=name) if is_taken_away else None,
        ],
        buttons=[Button(Text(f"import-make-{other}"), answer)],
    )


def _organisation_row(plan: OrganisationPlan) -> Row:
    organisation, lines = plan.organisation, list(_describe_changes(plan))
    title = Text.of(
        "import-organisation",
        name=organisation.name,
        inn=organisation.details.inn and Text.of("import-inn", inn=organisation.details.inn),
        status=None if plan.stored or organisation.votes else Text("sheet-status-observes"),
    )
    lines += [_note_text(row, note) for row, note in plan.notes]
    return Row(title, lines)


def _describe_changes(plan: OrganisationPlan) -> Iterator[Text]:
    for column in plan.filled:
        value = _value_text(column, getattr(plan.organisation.details, column))
        yield Text.of("import-filled", column=heading(column), value=value)
    for person in plan.people:
        details = person.details
        if person.listing is None:
            known = [details.name, details.position, details.email]
            yield Text.of(
                "import-person",
                details=", ".join(filter(None, known)) or Text("person-nameless"),
                phone=details.phone and phone_text(details.phone),
                role=_value_text("role", str(person.role)),
            )
        for column in person.filled:
            value = _value_text(column, getattr(details, column))
            name = person.listing and (person.listing.name or person.listing.email)
            yield Text.of("import-filled-person", column=heading(column), name=name, value=value)


def _note_text(row: int, note: Note) -> Text:
    values: dict[str, object] = {**note.values, "column": note.column and heading(note.column)}
    for key in ("value", "cell") if note.key == "kept" else ("value",):
        if key in note.values:
            values[key] = _value_text(note.column, note.values[key])
    return Text.of("import-row", row=row, text=Text(f"import-note-{note.key}", values))


def _value_text(column: str, value: str) -> Text:
    return cell_text(column, value if column in {"email", "name"} else excerpt(value))


def heading(column: str) -> Text:
    return Text(f"sheet-heading-{column}")


def cell_text(column: str, value: str) -> Text:
    """Format a stored value as a choice's label, a telephone number or plain text."""
    if label := CHOICES.get(column, {}).get(value):
        return Text(label)
    return phone_text(value) if column == "phone" else Text.of("as-is", text=value)
