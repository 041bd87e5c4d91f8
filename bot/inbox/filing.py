"""Files an item as its sender's answer to a request, through `RecordType.filing`."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.inbox.models import InboxItem
from bot.ui.acting import ActingFor
from bot.ui.records import access, editing, responses
from bot.ui.records.declaration import type_of
from bot.ui.records.filing import Filing, Reply
from bot.ui.records.models import Record, Subject
from bot.ui.request import Context, Request
from bot.ui.screen import Text

VOTING_TYPES = frozenset({"ballot", "absentee_vote"})
"""Typed words never cast a vote, so a reply about these is not filed."""


@dataclass(frozen=True)
class FilingChoice:
    """One option of one request, for one of the sender's organisations."""

    record: Any
    organisation: ActingFor
    option: int
    label: Text

    @property
    def key(self) -> str:
        return f"{Subject.of(self.record).key}:{self.organisation.organisation_id}:{self.option}"


def list_choices(context: Context, item: InboxItem) -> list[FilingChoice]:
    """Return the answers to the item's subject or, if it takes none, to the sender's requests.

    Those are what the sender owes, and then what they have answered and can still change.
    """
    if item.subject_type in VOTING_TYPES or not item.message_count:
        return []
    organisations = [
        ActingFor(each.id, each.name, is_entered=True)
        for each in context.store.organisations.list_for_person(item.person_id)
        if each.is_participant
    ]
    if item.subject and (choices := _choices_for(context, item, item.subject, organisations)):
        return choices
    subjects = [Subject.from_key(item.filed_as)] if item.filed_as else []
    subjects += [each.subject for each in responses.list_owed_by(context, item.person_id)]
    for given in responses.list_given_by(context, [each.organisation_id for each in organisations]):
        filing = type_of(context, given.subject).filing
        subjects += [given.subject] if filing and filing.restore else []
    return [
        choice
        for subject in dict.fromkeys(subjects)
        for choice in _choices_for(context, item, subject, organisations)
    ]


def _choices_for(
    context: Context, item: InboxItem, subject: Subject, organisations: list[ActingFor]
) -> list[FilingChoice]:
    """Leave out the organisations that were not asked, or have answered by themselves since."""
    record_type = context.app.features.record_types.get(subject.type)
    if record_type is None or record_type.filing is None:
        return []
    record = record_type.load(context, subject.id)
    if record is None:
        return []
    given = responses.list_for(context, record)
    open_ids = {each.organisation_id for each in given if not each.is_own_after(item.written_at)}
    if all(each.answered_at for each in given):  # the silent ones may no longer be awaited
        audience_ids = record_type.audience(context, record).organisation_ids
        open_ids |= {*audience_ids} - {each.organisation_id for each in given}
    options = record_type.filing.options(context, record)
    return [
        FilingChoice(record, organisation, option, label)
        for organisation in organisations
        if organisation.organisation_id in open_ids
        for option, label in options.items()
    ]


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
