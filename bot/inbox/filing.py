"""Files an item as its sender's answer to a request, through `RecordType.filing`."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import datetime
from typing import Any

from bot.inbox.choices import FilingChoice
from bot.inbox.models import InboxItem
from bot.ui.records import access, editing, responses
from bot.ui.records.declaration import type_of
from bot.ui.records.filing import Filing, Reply
from bot.ui.records.models import Record, Subject
from bot.ui.request import Context, Request


def _filing_of(context: Context, record: Record) -> Filing[Any]:
    filing = type_of(context, record).filing
    if filing is None:
        raise TypeError(f"Nothing can be filed in {Subject.of(record).type}")
    return filing


def _read_answer(context: Context, record: Record, organisation_id: int) -> dict[str, Any]:
    """Return an organisation's present answer to a request, in types that JSON keeps."""
    chosen = sorted(_filing_of(context, record).list_chosen(context, record, organisation_id))
    for each in responses.list_for(context, record):
        if each.organisation_id == organisation_id and each.answered_at:
            at, by = each.answered_at.isoformat(), each.answered_by
            return {"chosen": chosen, "at": at, "by": by, "is_entered": each.is_entered}
    return {"chosen": chosen}


def file(request: Request, item: InboxItem, choice: FilingChoice) -> InboxItem:
    """File an item in place of its earlier filing, and return it unsaved.

    Raises:
        Refusal: If the request does not take this answer.
    """
    item = take_back(request, item)
    record = access.load(request, Subject.of(choice.record))  # taking back may have changed it
    filing, organisation_id = _filing_of(request, record), choice.organisation.organisation_id
    asked = Subject.of(filing.find_request(request, record) or record)
    before = _read_answer(request, access.load(request, asked), organisation_id)
    reply = Reply(item.html, tuple(item.files.split()), item.written_at)
    copy = filing.file(request, record, choice.organisation, reply, choice.option)
    after = _read_answer(request, access.load(request, asked), organisation_id)
    undo = [asked, organisation_id, copy, before, after]
    return replace(item, filed_as=choice.key, filing_undo=json.dumps(undo))


def take_back(request: Request, item: InboxItem) -> InboxItem:
    """Undo an item's filing, if it has one, and return the item unsaved.

    A comment or report that was made of it is deleted. The organisation's earlier answer returns,
    unless somebody has answered since or the request takes no more answers.
    """
    if not item.filing_undo:
        return item
    asked, organisation_id, copy, before, after = json.loads(item.filing_undo)
    record = _find(request, Subject(*asked))
    is_restorable = (
        record is not None
        and _filing_of(request, record).options(request, record)
        and before != after == _read_answer(request, record, organisation_id)
    )
    if copy and (copied := _find(request, Subject(*copy))):
        editing.delete_record(request, copied)
    if record and is_restorable and (before.get("at") or not copy):
        _restore(request, record, organisation_id, before)
    return replace(item, filed_as="", filing_undo="")


def _find(context: Context, subject: Subject) -> Record | None:
    return type_of(context, subject).load(context, subject.id)


def _restore(
    request: Request, record: Record, organisation_id: int, answer: dict[str, Any]
) -> None:
    responses.undo_entry(request, record, organisation_id, is_awaited="at" not in answer)
    if "at" in answer:
        at, subject = datetime.fromisoformat(answer["at"]), Subject.of(record)
        request.store.responses.mark_answered(
            subject, organisation_id, answer["by"], at, is_entered=answer["is_entered"]
        )
    restore = _filing_of(request, record).restore
    for response in responses.list_for(request, record):
        if restore and response.organisation_id == organisation_id:
            restore(request, record, response, answer["chosen"])
