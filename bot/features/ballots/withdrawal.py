"""Tells the roll that a running absentee vote has lost one of its questions.

Correcting the notice is not enough: nobody notices an edit in a chat, and an email stays as it was.
"""

from __future__ import annotations

from dataclasses import replace

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import Ballot, Meeting, MeetingStage
from bot.features.assembly.operations.absentee import shorten
from bot.features.ballots import question_heading
from bot.framework import dates
from bot.framework.messages import SentMessage
from bot.framework.records import access, copies
from bot.framework.request import Context, Request
from bot.framework.screen import Button, Heading, Marker, Screen, Text, lines, screen


def _restate(request: Request, card: SentMessage) -> Screen:
    """Build the message again, so that it quotes no question that was deleted or reworded since."""
    vote = access.load(request, card.subject)
    ballot = request.store.ballots.find(int(card.key.removeprefix("withdrawn ")))
    explanation = Text("absentee-question-deleted")
    if ballot:
        explanation = _describe(ballot, ballot.cancel_reason)
    return _build_message(request, vote, explanation)


WITHDRAWN = replace(
    copies.CHANGED,
    name=copies.PART_WITHDRAWN_NAME,
    redraw=None,
    restate=_restate,
    is_whole_card=False,
)


def list_told_ids(context: Context, vote: Meeting) -> set[int]:
    """Return those who may have read the notice of a vote that is running, except the user."""
    if not vote.is_remote or vote.stage(context.now) is not MeetingStage.RUNNING:
        return set()
    person_ids = set()
    for notice in copies.list_notices(context, vote):
        if notice.may_have_arrived or notice.is_being_sent:
            person_ids.add(notice.person_id)
    return person_ids - {context.actor_id}


def tell(context: Context, vote: Meeting, ballot: Ballot, reason: str | None) -> None:
    """Say that `ballot` was cancelled for this reason or, if there is none, deleted."""
    addressees = copies.list_addressees(context, vote)
    told_ids = list_told_ids(context, vote)
    context.notify_all(
        [addressee for addressee in addressees.values() if addressee.person_id in told_ids],
        _build_message(context, vote, _describe(ballot, reason)),
        kind=WITHDRAWN,
        key=f"withdrawn {ballot.id}",
        about=vote,
    )


def _describe(ballot: Ballot, reason: str | None) -> Text:
    """Name a cancelled question. A deleted one is not quoted: its words may be the mistake."""
    if reason is None:
        return Text("absentee-question-deleted")
    words = show_wording(ballot, shorten)
    return Text.of("absentee-question-cancelled", question=words, reason=reason)


def _build_message(context: Context, vote: Meeting, explanation: Text) -> Screen:
    standing = []
    for number, ballot in enumerate(context.store.ballots.list_for_meeting(vote.id), 1):
        if not ballot.cancel_reason:
            words = show_wording(ballot, shorten)
            standing.append(Text.of("absentee-numbered", number=number, question=words))
    day = dates.short_day(context, dates.local_day(context, vote.ends_at))
    title = Text.of("absentee-withdrawal-title", day=day)
    heading = Heading(
        title,
        eyebrow=Text("record-name-absentee_vote"),
        meta=[question_heading.deadline_meta(context, vote)],
    )
    message = screen(
        heading,
        explanation,
        Text.of("absentee-questions-left", count=len(standing)),
        lines(*standing),
        Text("absentee-other-votes-stand"),
        buttons=[Button(Text("ballot-to-card"), callbacks.ShowAbsenteeVote(vote.id))],
    )
    return message.amend_email(subject=title).marked(Marker.BALLOT)
