"""The one form that writes and edits an announcement, and its conversion to and from the record."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.features.announcements import rules
from bot.features.announcements.models import SEND_AT_KEY, Announcement
from bot.features.assembly.models import ASSEMBLY_ID
from bot.framework.forms import questions
from bot.framework.forms.draft import Answers, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Choices, Tell
from bot.framework.forms.questions import (
    NOW,
    YES,
    in_user_language,
    picked_ids,
    to_picked,
    yes_or_no,
)
from bot.framework.forms.subjects import pack_ids, unpack_ids
from bot.framework.request import Context
from bot.framework.screen import Text
from bot.lib.parsing.text import line_parser
from bot.lib.refusal import Refusal

MAX_TEXT_CHARS = 3800
"""The longest text: Telegram's 4096, less room for the footer and for the mark of a repeat."""

EVERYBODY = str(ASSEMBLY_ID)
"""The audience "All participants". An audience is stored as the id of a body."""
TICKED = "0"
"""The audience "Chosen organisations", which is the id of no body."""

# The keys of the questions. Each has the messages `question-<key>` and `label-<key>`.
TEXT = "announcement_text"
SUBJECT = "announcement_subject"
FILES = "announcement_files"
AUDIENCE = "announcement_audience"
ORGANISATIONS = "announcement_recipients"
SEND_AT = SEND_AT_KEY
ACKNOWLEDGE = "announcement_confirm"
GROUPS = "announcement_groups"


def list_groups(context: Context) -> dict[int, str]:
    """Return the titles of the group chats in which it can be posted, by id."""
    return {group.id: group.title for group in context.store.group_chats.list_connected()}


def _list_group_titles(context: Context) -> dict[int, str]:
    """Return the titles of all group chats by id, since an old answer may name a former one."""
    return {group.id: group.title for group in context.store.group_chats.list_all()}


def _list_audiences(context: Context, *, with_former: bool = False) -> dict[int, str]:
    """Return the names of the audiences by id: everybody, each body, and chosen organisations.

    Args:
        with_former: Include empty and dissolved bodies, which an old answer may still name.
    """
    audiences = {ASSEMBLY_ID: in_user_language(context, Text("announcement-audience-everybody"))}
    for body in context.store.bodies.list_all():
        is_active = bool(body.member_ids) and not body.cancel_reason
        if body.name and (is_active or with_former):
            audiences[body.id] = body.name
    audiences[int(TICKED)] = in_user_language(context, Text("announcement-audience-0"))
    return audiences


def _is_for_ticked_organisations(answers: Answers) -> bool:
    return answers.get(AUDIENCE) == TICKED


TEXT_QUESTION = questions.formatted_text(TEXT, limit=MAX_TEXT_CHARS)

SUBJECT_QUESTION = questions.optional_text(SUBJECT, line_parser(rules.MAX_SUBJECT_CHARS))

FILES_QUESTION = questions.files(FILES)

AUDIENCE_QUESTION = replace(
    questions.pick(
        AUDIENCE,
        options=_list_audiences,
        labels=partial(_list_audiences, with_former=True),
        tell=Tell.NEVER,
    ),
    default=EVERYBODY,
    # The choice tells a page which option reveals the next field.
    choices=Choices((TICKED,), label_prefix="announcement-audience"),
)

ORGANISATIONS_QUESTION = questions.pick_organisation(
    ORGANISATIONS,
    many=True,
    when=_is_for_ticked_organisations,
    tell=Tell.NEVER,
)

GROUPS_QUESTION = questions.pick(
    GROUPS,
    options=list_groups,
    labels=_list_group_titles,
    many=True,
    optional=True,
    tell=Tell.NEVER,
)

ANNOUNCEMENT_FORM = Form(
    "announcement",
    (
        TEXT_QUESTION,
        SUBJECT_QUESTION,
        FILES_QUESTION,
        AUDIENCE_QUESTION,
        ORGANISATIONS_QUESTION,
        questions.now_or_later(SEND_AT),
        questions.switch(ACKNOWLEDGE, default=False),
        GROUPS_QUESTION,
    ),
)


def separate_subject(draft_number: int, recipient: int = 0) -> int:
    """Return the subject of a draft that replaces no other. `draft_number` must not be 0."""
    return pack_ids(draft_number, recipient)


def split_added_text(state: FormState) -> tuple[str, str]:
    """Return the text as it was, and what a further message has added to it; "" if nothing."""
    added = state.control.added
    earlier = state[TEXT].removesuffix(f"\n\n{added}")
    if earlier == state[TEXT]:
        return earlier, ""
    return earlier, added


def initial_answers(context: Context, recipient: int) -> Answers:
    """Return the answers with which the form opens; for `recipient`, see `NewAnnouncement`.

    Raises:
        Refusal: If the recipient is not a participant.
    """
    answers = {}
    _draft_number, recipient = unpack_ids(recipient)
    if recipient:
        if recipient not in questions.list_participants(context):
            raise Refusal("button-expired")
        answers[AUDIENCE] = TICKED
        answers[ORGANISATIONS] = str(recipient)
    return answers


def to_answers(announcement: Announcement) -> Answers:
    """Return the answers with which the form opens to edit an announcement.

    The time is left out once the announcement is sent, so that it can no longer be changed.
    """
    if announcement.body_id is None:
        audience = TICKED
        ticked_organisations = to_picked(announcement.ticked_ids)
    else:
        audience = str(announcement.body_id)
        ticked_organisations = ""
    acknowledge = yes_or_no(announcement.asks_acknowledgement)

    answers = {
        TEXT: announcement.html,
        SUBJECT: announcement.subject,
        FILES: announcement.files,
        AUDIENCE: audience,
        ORGANISATIONS: ticked_organisations,
        ACKNOWLEDGE: acknowledge,
        GROUPS: to_picked(announcement.group_ids),
    }
    if not announcement.is_sent:
        answers[SEND_AT] = announcement.send_at.isoformat()
    return answers


def from_answers(answers: Answers, now: datetime) -> Announcement:
    """Return an unsaved announcement."""
    if answers[AUDIENCE] == TICKED:
        body_id = None
        ticked_ids = tuple(picked_ids(answers[ORGANISATIONS]))
    else:
        body_id = int(answers[AUDIENCE])
        ticked_ids = ()

    chosen_time = answers.get(SEND_AT, NOW)
    send_at = now if chosen_time == NOW else datetime.fromisoformat(chosen_time)

    return Announcement(
        id=0,
        subject=answers.get(SUBJECT, ""),
        html=answers[TEXT],
        send_at=send_at,
        is_sent=False,
        cancel_reason=None,
        files=answers[FILES],
        body_id=body_id,
        ticked_ids=ticked_ids,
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

    new = replace(new, is_sent=True, send_at=old.send_at, corrected_at=old.corrected_at)
    if new.asks_acknowledgement:
        new = replace(new, acknowledge_by=old.acknowledge_by)
    if new.subject != old.subject or new.html != old.html or new.files != old.files:
        new = replace(new, corrected_at=now)
    return new
