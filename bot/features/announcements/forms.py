"""The one form that writes and edits an announcement, and its conversion to and from the record."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from bot.features.announcements.models import Announcement
from bot.features.assembly.models import ASSEMBLY_ID
from bot.framework.forms import questions
from bot.framework.forms.engine import Answers, Form, Tell
from bot.framework.forms.questions import NO, NOW, YES, in_user_language, picked_ids, to_picked
from bot.framework.request import Context
from bot.framework.screen import Text

MAX_TEXT_CHARS = 3800
"""Telegram's 4096, less room for the lines below the text and for the mark of a repeat."""

EVERYBODY, TICKED = str(ASSEMBLY_ID), "0"
"""The audience is the id of a body, or TICKED."""
TEXT = "announcement_text"
FILES = "announcement_files"
AUDIENCE = "announcement_audience"
ORGANISATIONS = "announcement_recipients"
SEND_AT = "announcement_send_at"
ACKNOWLEDGE = "announcement_confirm"
GROUPS = "announcement_groups"


def list_groups(context: Context) -> dict[int, str]:
    return {group.id: group.title for group in context.store.group_chats.list_connected()}


def _list_group_titles(context: Context) -> dict[int, str]:
    return {group.id: group.title for group in context.store.group_chats.list_all()}


def _list_audiences(context: Context, *, with_former: bool = False) -> dict[int, str]:
    bodies = context.store.bodies.list_all()
    return {
        ASSEMBLY_ID: in_user_language(context, Text("announcement-audience-everybody")),
        **{
            body.id: body.name
            for body in bodies
            if body.name and (with_former or (body.member_ids and not body.cancel_reason))
        },
        int(TICKED): in_user_language(context, Text(f"announcement-audience-{TICKED}")),
    }


TEXT_QUESTION = questions.formatted_text(TEXT, limit=MAX_TEXT_CHARS)

ANNOUNCEMENT_FORM = Form(
    "announcement",
    (
        TEXT_QUESTION,
        questions.files(FILES),
        replace(
            questions.pick(
                AUDIENCE,
                options=_list_audiences,
                labels=partial(_list_audiences, with_former=True),
                tell=Tell.NEVER,
            ),
            default=EVERYBODY,
            choices=(TICKED,),  # so that a page knows which option reveals the next field
            label_prefix="announcement-audience",
        ),
        questions.pick_organisation(
            ORGANISATIONS,
            many=True,
            when=lambda answers: answers.get(AUDIENCE) == TICKED,
            tell=Tell.NEVER,
        ),
        questions.now_or_later(SEND_AT),
        questions.switch(ACKNOWLEDGE, default=False),
        questions.pick(
            GROUPS,
            options=list_groups,
            labels=_list_group_titles,
            many=True,
            optional=True,
            tell=Tell.NEVER,
        ),
    ),
)


def default_time(context: Context) -> Answers:
    """Propose the end of quiet hours while they last. "Now" ignores them."""
    send_at = context.app.calendar.next_sending_time(context.now)
    return {} if send_at == context.now else {SEND_AT: send_at.astimezone(UTC).isoformat()}


def to_answers(announcement: Announcement) -> Answers:
    """The time of sending is left out once it has happened."""
    body_id = announcement.body_id
    answers = {
        TEXT: announcement.html,
        FILES: announcement.files,
        AUDIENCE: str(body_id or TICKED),
        ORGANISATIONS: "" if body_id else to_picked(announcement.organisation_ids),
        ACKNOWLEDGE: YES if announcement.asks_acknowledgement else NO,
        GROUPS: to_picked(announcement.group_ids),
    }
    return (
        answers if announcement.is_sent else answers | {SEND_AT: announcement.send_at.isoformat()}
    )


def from_answers(answers: Answers, now: datetime) -> Announcement:
    """Return an unsaved announcement. If it is for a body, it has no organisations yet."""
    body_id, send_at = int(answers[AUDIENCE]) or None, answers.get(SEND_AT, NOW)
    return Announcement(
        id=0,
        html=answers[TEXT],
        send_at=now if send_at == NOW else datetime.fromisoformat(send_at),
        is_sent=False,
        cancel_reason=None,
        files=answers[FILES],
        body_id=body_id,
        organisation_ids=() if body_id else tuple(picked_ids(answers[ORGANISATIONS])),
        group_ids=tuple(picked_ids(answers.get(GROUPS, ""))),
        asks_acknowledgement=answers[ACKNOWLEDGE] == YES,
        acknowledge_by=None,
        corrected_at=None,
    )


def apply_answers(old: Announcement, answers: Answers, now: datetime) -> Announcement:
    """Return an edited announcement, which keeps what happened when it was sent."""
    new = replace(from_answers(answers, now), id=old.id)
    if not old.is_sent:
        return new
    keeps_roll = new.body_id and new.body_id == old.body_id
    is_corrected = (new.html, new.files) != (old.html, old.files)
    return replace(
        new,
        is_sent=True,
        send_at=old.send_at,
        organisation_ids=old.organisation_ids if keeps_roll else new.organisation_ids,
        acknowledge_by=old.acknowledge_by if new.asks_acknowledgement else None,
        corrected_at=now if is_corrected else old.corrected_at,
    )
