"""Builds the card of a record, with the parts that all types share."""

from __future__ import annotations

from collections.abc import Sequence

from bot.framework import dates, sending_time
from bot.framework.records import access, callbacks
from bot.framework.records.copy_as_text import as_text_button
from bot.framework.records.declaration import CancelText, type_of
from bot.framework.records.editing import TELL_CHANGES_JOB, has_anybody_to_tell
from bot.framework.records.files import file_table
from bot.framework.records.models import Record, Subject
from bot.framework.records.progress_bars import with_progress
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Block,
    Button,
    ButtonKind,
    Group,
    Heading,
    Screen,
    Text,
    screen,
)


def card(  # noqa: PLR0913 - each is an independent option
    request: Request,
    record: Record,
    *blocks: Block | None,
    heading: Heading | None = None,
    buttons: Sequence[Button | None] = (),
    has_file_table: bool = True,
    has_progress: bool = True,
    has_own_turnout: bool = False,
    edit_row: int = 0,
    is_pending: bool = False,
) -> Screen:
    """Return a card with these blocks and buttons, under the record's title or `heading`.

    It gets the record's files, the way back, and for those who may use them the progress of
    delivery, Edit, "Copy as text", History, and Delete or Cancel. While it shows progress it is a
    live card.

    Args:
        has_file_table: False if one of its sections lists the files instead.
        has_progress: False once delivery and responses no longer matter.
        has_own_turnout: The blocks say how many have answered, so a chat adds only the delivery.
        edit_row: The `Button.row` of Edit, which follows the `buttons` of that row. "Who has not
            answered" is the blue button, unless one of `buttons` is.
        is_pending: People know of it and it is still to come or open, so that "Move" and "Cancel"
            are in view. A chat then has Edit beside them, in place of its `edit_row`.
    """
    record_type = type_of(request, record)
    source = record_type.show(record.id)
    content = screen(heading or Heading(record_type.title(record)), *blocks)
    if has_file_table:
        content = content.append(Aside(file_table(request, record)))
    live = None
    is_editable = access.may_edit(request, record) and not access.is_cancelled(request, record)
    tell_at = sending_time.find_for_job(request, TELL_CHANGES_JOB, Subject.of(record).key)
    if has_progress:
        content_with_progress = with_progress(
            request,
            record,
            content,
            has_own_turnout=has_own_turnout,
            is_correction_waiting=tell_at is not None,
        )
        if content_with_progress is not content:
            content = content_with_progress
            live = source

    all_buttons = [*buttons, *content.buttons]  # that of the call list, if there is one
    if is_editable and tell_at and has_anybody_to_tell(request, record):
        told = Text.of("record-changes-told-at", time=dates.clock_time(request, tell_at))
        content = content.append(Group(told))
    if is_editable and not _is_fixed(request, record):
        edit = Button(
            Text("record-edit"),
            callbacks.EditRecord.of(record),
            long_job=record_type.editing.long_job,
        )
        if edit_row:
            in_chat = edit.as_common() if is_pending else edit.in_row(edit_row)
            all_buttons.append(in_chat.chat_only())
            edit = edit.not_in_chat()
        all_buttons.insert(0, edit)
        if is_pending and record_type.editing.move_key:
            move = callbacks.EditRecord.at(record, record_type.editing.move_key)
            label = Text.of("record-move", type=record_type.name)
            all_buttons.append(Button(label, move).as_common())
    all_buttons.append(as_text_button(request, record))
    if access.may_see_history(request, record):
        history = Button(Text("record-history"), callbacks.ShowHistory.of(record))
        all_buttons.append(history.as_rare())
    if is_editable:
        all_buttons += _remove_buttons(request, record, is_pending=is_pending)
    all_buttons.append(Button(Text("form-back"), record_type.back_from(record)).as_back())

    return screen(*content.blocks, buttons=all_buttons, source=source, live=live)


def _is_fixed(request: Request, record: Record) -> bool:
    """Return whether no field is left to edit, as in a closed anonymous poll."""
    list_editable = type_of(request, record).editing.editable
    return list_editable is not None and not list_editable(request, record)


def _remove_buttons(request: Request, record: Record, *, is_pending: bool) -> list[Button]:
    """Offer "Cancel" once the record has been sent, and "Delete" until it is relied on."""
    record_type = type_of(request, record)
    removal = record_type.removal
    may_remove = request.has_permission(record_type.remove_permission)
    if not may_remove or removal.is_permanent(request, record):
        return []
    label = Text(removal.cancel_text_key(CancelText.BUTTON))
    kind = ButtonKind.COMMON if is_pending else ButtonKind.DESTRUCTIVE
    remove = callbacks.RemoveRecord.of(record)
    if removal.is_relied_on(request, record):
        return [Button(label, remove, kind=kind)] if removal.cancel else []
    buttons = [Button(Text("record-delete"), remove).as_destructive()]
    if is_pending or (removal.cancel and _is_sent(request, record)):
        buttons.insert(0, Button(label, callbacks.CancelRecord.of(record), kind=kind))
    return buttons


def _is_sent(request: Request, record: Record) -> bool:
    messages = type_of(request, record).messages
    return bool(messages.notice and messages.audience(request, record).organisation_ids)
