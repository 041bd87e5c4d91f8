"""The invitations, polls and ballots for whose answer a sender could mistake her message.

They follow from who she is, never from her words (product rule 6), and say nothing of her choice.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from bot.features.inbox.choices import VOTING_TYPES
from bot.framework.dates import local_day
from bot.framework.forms.questions import in_user_language
from bot.framework.records import responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Record, Subject
from bot.framework.request import Context
from bot.framework.screen import Button, Closing, Screen, Text, describe_rest, lines, screen
from bot.lib.parsing.text import shorten

MAX_SHOWN = 3
_MAX_TITLE_CHARS = 80


@dataclass(frozen=True)
class OpenRequest:
    record: Record
    ends_at: datetime
    """When it takes no more answers."""
    is_answered: bool

    @property
    def is_ballot(self) -> bool:
        return Subject.of(self.record).type in VOTING_TYPES


def list_open_to(context: Context, person_id: int) -> list[OpenRequest]:
    """Return what a person's organisations can still answer, or answer anew; the nearest first."""
    store = context.store
    ids = [each.id for each in store.organisations.list_participants_for_person(person_id)]
    if not ids:
        return []
    given = {response.subject for response in responses.list_given_by(context, ids)}
    owed = {response.subject for response in responses.list_owed_by(context, person_id)}

    ends: list[tuple[Record, datetime | None]] = []
    ends += [(meeting, meeting.starts_at) for meeting in store.meetings.list_unclosed()]
    ends += [(poll, poll.closes_at) for poll in store.polls.list_open(context.now)]
    ends += [(vote, vote.ends_at) for vote in store.absentee_votes.list_running()]
    found = _list_hall_ballots(context, ids)
    for record, ends_at in ends:
        subject = Subject.of(record)
        if ends_at and ends_at > context.now and (subject in given or subject in owed):
            found.append(OpenRequest(record, ends_at, is_answered=subject in given))
    return sorted(found, key=lambda each: each.ends_at)


def _list_hall_ballots(context: Context, organisation_ids: Collection[int]) -> list[OpenRequest]:
    found = []
    for meeting in context.store.meetings.list_running(context.now):
        for ballot in context.store.ballots.list_for_meeting(meeting.id):
            if not ballot.is_open_electronically:
                continue
            box = context.store.votes.load_part(ballot.id, organisation_ids)
            if box.roll:
                found.append(OpenRequest(ballot, context.now, is_answered=bool(box.votes)))
    return found


def _name(context: Context, request: OpenRequest) -> str:
    title = type_of(context, request.record).title(request.record)
    return shorten(in_user_language(context, Text.of("as-is", text=title)), _MAX_TITLE_CHARS)


def _describe(context: Context, request: OpenRequest) -> Text:
    key = "inbox-quoted-title"
    if request.is_answered:
        key = "inbox-vote-stands" if request.is_ballot else "inbox-answer-stands"
    return Text.of(key, title=_name(context, request))


def remind_sender(context: Context, person_id: int) -> Screen:
    """Say that words change no answer, and lead to the nearest requests; nothing if there are none.

    A vote that stands is named also if its ballot is a later one.
    """
    requests = list_open_to(context, person_id)
    if not requests:
        return screen()
    notes = [Text("inbox-words-change-nothing")]
    buttons = []
    for number, each in enumerate(requests[:MAX_SHOWN], 1):
        subject = Subject.of(each.record)
        day = local_day(context, each.ends_at)
        label = Text.of("inbox-open-request", number=number, type=subject.type, day=day)
        buttons.append(Button(label, type_of(context, subject).show(subject.id)).in_row(number))
        notes.append(Text.of("inbox-numbered", number=number, text=_describe(context, each)))
    later_votes = [each for each in requests[MAX_SHOWN:] if each.is_ballot and each.is_answered]
    notes += [_describe(context, each) for each in later_votes[:MAX_SHOWN]]
    return screen(Closing(lines(*notes)), buttons=buttons)


def name_open_ballots(context: Context, person_id: int) -> Text | None:
    """Tell staff which ballots are open to a sender, but not whether or how she has voted."""
    titles = []
    for each in list_open_to(context, person_id):
        if each.is_ballot:
            titles.append(Text.of("inbox-quoted-title", title=_name(context, each)))
    if not titles:
        return None
    rest = describe_rest("pending-more", len(titles), shown=MAX_SHOWN)
    return lines(Text("inbox-open-ballots"), *titles[:MAX_SHOWN], rest)
