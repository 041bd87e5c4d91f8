"""The requests, and their options, that an item can be filed as an answer to."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from bot.features.inbox import confidential
from bot.features.inbox.models import InboxItem
from bot.framework.acting import ActingFor
from bot.framework.records import responses
from bot.framework.records.declaration import type_of
from bot.framework.records.filing import Filing
from bot.framework.records.models import Subject
from bot.framework.request import Context
from bot.framework.screen import Options, Text

VOTING_TYPES = frozenset({"ballot", "absentee_vote"})
"""The types of record to which a reply is never filed, because typed words never cast a vote."""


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
    A reply to a confidential request has none: filed as a comment, other members would see it.
    """
    if item.subject_type in VOTING_TYPES or not item.message_count:
        return []
    if confidential.find_for_subject(context, item):
        return []
    organisations = []
    for organisation in context.store.organisations.list_participants_for_person(item.person_id):
        organisations.append(ActingFor(organisation.id, organisation.name, is_entered=True))
    if item.subject is not None:
        subject_choices = _choices_for(context, item, item.subject, organisations)
        if subject_choices:
            return subject_choices
    choices = []
    for subject in _list_sender_requests(context, item, organisations):
        choices += _choices_for(context, item, subject, organisations)
    return choices


def find_filing(context: Context, subject: Subject) -> tuple[Any, Filing[Any]] | None:
    """Return a record and the way to file under it; None if it is gone or takes nothing."""
    record_type = context.app.features.record_types.get(subject.type)
    if record_type is None or record_type.responding.filing is None:
        return None
    record = record_type.load(context, subject.id)
    if record is None:
        return None
    return record, record_type.responding.filing


def find_guest_options(context: Context, item: InboxItem) -> Options | None:
    """Return the buttons that enter the sender's answer as a guest of the item's subject."""
    if item.subject is None or not item.message_count:
        return None
    found = find_filing(context, item.subject)
    if found is None:
        return None
    record, filing = found
    return filing.guest_options(context, record, item.person_id, item.written_at)


def takes_answer_from_sender(context: Context, item: InboxItem) -> bool:
    """Return whether an item's subject is a request that its sender can still answer."""
    subjects = {Subject.of(choice.record) for choice in list_choices(context, item)}
    return item.subject in subjects or find_guest_options(context, item) is not None


def _list_sender_requests(
    context: Context, item: InboxItem, organisations: list[ActingFor]
) -> list[Subject]:
    """Return the requests that an item is filed under, or its sender owes or can answer anew."""
    subjects = [Subject.from_key(key) for key in item.filed_keys]
    for response in responses.list_owed_by(context, item.person_id):
        subjects.append(response.subject)
    organisation_ids = [organisation.organisation_id for organisation in organisations]
    for response in responses.list_given_by(context, organisation_ids):
        filing = type_of(context, response.subject).responding.filing
        if filing is not None and filing.restore is not None:
            subjects.append(response.subject)
    return list(dict.fromkeys(subjects))


def _choices_for(
    context: Context, item: InboxItem, subject: Subject, organisations: list[ActingFor]
) -> list[FilingChoice]:
    """Return the options of one request for each of the sender's organisations.

    An organisation is left out if it was not asked, or has itself answered since the item came.
    """
    found = find_filing(context, subject)
    if found is None:
        return []
    record, filing = found

    all_responses = responses.list_for(context, record)
    fileable_ids = set()
    for response in all_responses:
        if not response.is_own_after(item.written_at):
            fileable_ids.add(response.organisation_id)
    if all(response.answered_at for response in all_responses):
        # Once a request stops waiting, those who stayed silent have no response row.
        audience_ids = type_of(context, record).messages.audience(context, record).organisation_ids
        answered_ids = {response.organisation_id for response in all_responses}
        fileable_ids |= set(audience_ids) - answered_ids

    options = filing.options(context, record)
    choices = []
    for organisation in organisations:
        if organisation.organisation_id in fileable_ids:
            for option, label in options.items():
                choices.append(FilingChoice(record, organisation, option, label))
    return choices
