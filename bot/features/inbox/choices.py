"""The requests, and their options, that an item can be filed as an answer to."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from bot.features.inbox.models import InboxItem
from bot.framework.acting import ActingFor
from bot.framework.records import responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Text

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
    subjects = [Subject.from_key(key) for key in item.filed_keys]
    subjects += [each.subject for each in responses.list_owed_by(context, item.person_id)]
    for given in responses.list_given_by(context, [each.organisation_id for each in organisations]):
        filing = type_of(context, given.subject).responding.filing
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
    if record_type is None or record_type.responding.filing is None:
        return []
    record = record_type.load(context, subject.id)
    if record is None:
        return []
    given = responses.list_for(context, record)
    open_ids = {each.organisation_id for each in given if not each.is_own_after(item.written_at)}
    if all(each.answered_at for each in given):  # the silent ones may no longer be awaited
        audience_ids = record_type.messages.audience(context, record).organisation_ids
        open_ids |= {*audience_ids} - {each.organisation_id for each in given}
    options = record_type.responding.filing.options(context, record)
    return [
        FilingChoice(record, organisation, option, label)
        for organisation in organisations
        if organisation.organisation_id in open_ids
        for option, label in options.items()
    ]
