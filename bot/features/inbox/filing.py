"""Files an item as its sender's answer to a request, through `Responding.filing`."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple

from bot.features.inbox.callbacks import ChoiceKey
from bot.features.inbox.choices import FilingChoice, find_filing
from bot.features.inbox.models import InboxItem
from bot.framework.records import access, editing, responses
from bot.framework.records.declaration import type_of
from bot.framework.records.filing import Filing, Reply
from bot.framework.records.models import Record, Subject
from bot.framework.request import Context, Request


def _filing_of(context: Context, record: Record) -> Filing[Any]:
    filing = type_of(context, record).responding.filing
    if filing is None:
        raise TypeError(f"Nothing can be filed in {Subject.of(record).type}")
    return filing


def _read_answer(context: Context, record: Record, organisation_id: int) -> dict[str, Any]:
    """Return an organisation's present answer to a request, in types that JSON keeps."""
    chosen = sorted(_filing_of(context, record).list_chosen(context, record, organisation_id))
    response = responses.find_response(context, record, organisation_id)
    if response is None or response.answered_at is None:
        return {"chosen": chosen}
    return {
        "chosen": chosen,
        "at": response.answered_at.isoformat(),
        "by": response.answered_by,
        "is_entered": response.is_entered,
    }


def list_replaced_answer(context: Context, choice: ChoiceKey) -> list[object]:
    """Return the answer that filing as this choice would replace, for the button's stamp."""
    found = re.fullmatch(r"(\w+):([0-9]{1,15}):([0-9]{1,15}):.+", choice)
    if found is None:
        return []
    subject = Subject(found[1], int(found[2]))
    organisation_id = int(found[3])

    def load() -> list[object]:
        target = find_filing(context, subject)
        if target is None:
            return []
        record, filing = target
        answer = _read_answer(
            context, filing.find_request(context, record) or record, organisation_id
        )
        return [answer] if "at" in answer else []

    return context.load_once(("filed answer", subject, organisation_id), load)


class _Undo(NamedTuple):
    """What a filing did. It is stored as a JSON list, so the fields must stay in this order."""

    asked: Sequence[Any]
    """The `Subject` of the request, which JSON turns into a list."""
    organisation_id: int
    copy: Sequence[Any] | None
    """The `Subject` of the comment or report that was made of the item, if any."""
    before: dict[str, Any]
    """The organisation's answer before the filing, as `_read_answer` returns it."""
    after: dict[str, Any]
    """Its answer after the filing."""


def file(request: Request, item: InboxItem, choice: FilingChoice) -> InboxItem:
    """File an item, in place of its earlier answer to the same request, and return it unsaved.

    Raises:
        Refusal: If the request does not take this answer.
    """
    filing = _filing_of(request, choice.record)
    organisation_id = choice.organisation.organisation_id
    asked = Subject.of(filing.find_request(request, choice.record) or choice.record)
    item = _take_back_where(request, item, lambda undo: Subject(*undo.asked) == asked)
    record = access.load(request, Subject.of(choice.record))  # taking back may have changed it
    before = _read_answer(request, access.load(request, asked), organisation_id)
    reply = Reply(item.html, tuple(item.files.split()), item.written_at)
    copy = filing.file(request, record, choice.organisation, reply, choice.option)
    after = _read_answer(request, access.load(request, asked), organisation_id)
    undo = _Undo(asked, organisation_id, copy, before, after)
    filings = json.loads(item.filings)
    filings[choice.key] = undo
    return replace(item, filings=json.dumps(filings))


def take_back(request: Request, item: InboxItem) -> InboxItem:
    """Undo all of an item's filings, and return the item unsaved."""
    return _take_back_where(request, item, lambda _undo: True)


def delete_copies(request: Request, item: InboxItem) -> None:
    """Undo the filings that made a comment or report of an item's words and files."""
    _take_back_where(request, item, lambda undo: undo.copy is not None)


def _take_back_where(
    request: Request, item: InboxItem, should_undo: Callable[[_Undo], bool]
) -> InboxItem:
    remaining = {}
    for key, fields in json.loads(item.filings).items():
        undo = _Undo(*fields)
        if should_undo(undo):
            _undo(request, undo)
        else:
            remaining[key] = undo
    return replace(item, filings=json.dumps(remaining))


def _undo(request: Request, undo: _Undo) -> None:
    """Delete a filing's copy and restore the earlier answer, unless it is too late for that."""
    record = _find(request, Subject(*undo.asked))
    is_restorable = record is not None and _is_restorable(request, record, undo)
    if undo.copy:
        copied = _find(request, Subject(*undo.copy))
        if copied is not None:
            editing.delete_record(request, copied)
        if not undo.before.get("at"):
            return  # there was no earlier answer, and deleting the copy has withdrawn the new one
    if record is not None and is_restorable:
        _restore(request, record, undo.organisation_id, undo.before)


def _is_restorable(request: Request, record: Record, undo: _Undo) -> bool:
    """Return whether the request is still open, and the filing's answer is still the latest."""
    if not _filing_of(request, record).options(request, record):
        return False
    if undo.before == undo.after:
        return False
    return undo.after == _read_answer(request, record, undo.organisation_id)


def _find(context: Context, subject: Subject) -> Record | None:
    if subject.type not in context.app.features.record_types:  # its plug-in is switched off
        return None
    return type_of(context, subject).load(context, subject.id)


def _restore(
    request: Request, record: Record, organisation_id: int, answer: dict[str, Any]
) -> None:
    """Put back an answer that `_read_answer` returned, or the lack of one."""
    responses.undo_entry(request, record, organisation_id, is_awaited="at" not in answer)
    if "at" in answer:
        at = datetime.fromisoformat(answer["at"])
        subject = Subject.of(record)
        request.store.responses.mark_answered(
            subject, organisation_id, answer["by"], at, is_entered=answer["is_entered"]
        )
    restore = _filing_of(request, record).restore
    response = responses.find_response(request, record, organisation_id)
    if restore and response:
        restore(request, record, response, answer["chosen"])
