"""Builds the card of a record, with the parts that all types share."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.framework.records import access, callbacks
from bot.framework.records.declaration import type_of
from bot.framework.records.files import file_table
from bot.framework.records.models import Record
from bot.framework.records.responses import as_text_button, with_progress
from bot.framework.request import Request
from bot.framework.screen import Block, Button, Heading, Screen, Text, Value, screen


def card(
    request: Request,
    record: Record,
    *blocks: Block | None,
    heading: Value = None,
    buttons: Sequence[Button | None] = (),
    has_file_table: bool = True,
    has_progress: bool = True,
    is_being_read: bool = False,
) -> Screen:
    """Return a card with these blocks and buttons, under the record's title or `heading`.

    It gets the record's files, the way back, and for those who may use them the progress of
    delivery, Edit, "Copy as text", History, and Delete or Cancel. While it shows progress it is a
    live card.

    Args:
        has_file_table: False if one of its sections lists the files instead.
        has_progress: False once delivery and responses no longer matter.
        is_being_read: Its file is still to be downloaded and read. For staff the card is then live.
    """
    record_type = type_of(request, record)
    source = record_type.show(record.id)
    own_part = screen(
        Heading(heading or record_type.title(record)),
        *blocks,
        file_table(request, record) if has_file_table else None,
        source=source,
    )
    result = with_progress(request, record, own_part) if has_progress else own_part
    is_editable = access.may_edit(request, record) and not access.is_cancelled(request, record)
    edit = Button(Text("record-edit"), callbacks.EditRecord.of(record))
    history = Button(Text("record-history"), callbacks.ShowHistory.of(record))
    remove_permission = record_type.remove_permission
    may_remove = is_editable and request.has_permission(remove_permission)
    may_remove = may_remove and not record_type.removal.is_permanent(request, record)
    is_relied_on = may_remove and record_type.removal.is_relied_on(request, record)
    remove = Button(
        Text(f"{record_type.removal.cancel_wording}-cancel" if is_relied_on else "record-delete"),
        callbacks.RemoveRecord.of(record),
    )
    has_call_list = bool(result.buttons)  # it offers "Copy as text", which leaves room for Cancel
    all_buttons = [
        edit if is_editable else None,
        *result.buttons,
        *buttons,
        None if has_call_list else as_text_button(request, record),
        history if access.may_see_history(request, record) else None,
        remove.as_destructive()
        if may_remove and (record_type.removal.cancel or not is_relied_on)
        else None,
        Button(Text("form-back"), record_type.back_from(record)).as_back(),
    ]
    is_live = result is not own_part or (is_being_read and request.actor.is_organiser)
    live = source if is_live else None
    return replace(result, buttons=tuple(filter(None, all_buttons)), live=live)
