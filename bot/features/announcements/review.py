"""What the author of an announcement checks before it goes, or before its text is corrected."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import partial

from bot.features.announcements import callbacks, forms, rules, services, views
from bot.features.announcements.models import Announcement
from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.framework import sending_time
from bot.framework.email_links import subject_of
from bot.framework.forms.callbacks import LeaveForm, SubmitForm, SubmitSilently
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.pickers import in_words
from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.rehearsal import Rehearsal
from bot.framework.forms.reviews import Review
from bot.framework.forms.services import prepare_draft
from bot.framework.records import access
from bot.framework.records.declaration import type_of
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Marker,
    Markup,
    Quoted,
    Screen,
    Text,
    by_channel,
    screen,
)
from bot.lib.refusal import require_target

_EDITS = (
    {
        forms.TEXT: Text("label-announcement_text"),
        forms.AUDIENCE: Text("label-announcement_audience"),
        forms.SEND_AT: Text("label-announcement_send_at"),
    },
    {
        forms.FILES: Text("label-announcement_files"),
        forms.GROUPS: Text("label-announcement_groups"),
    },
    {forms.ACKNOWLEDGE: Text("label-announcement_confirm")},
    {forms.ORGANISATIONS: Text("label-announcement_recipients")},
)
_QUOTED_KEYS = (
    forms.TEXT,
    forms.SUBJECT,
    forms.AUDIENCE,
    forms.SEND_AT,
    forms.ACKNOWLEDGE,
    forms.GROUPS,
)


def describe_sending(request: Request, draft: Draft) -> Review:
    """Quote the notice, say who gets it and when, and name those that it will not reach."""
    announcement = forms.from_answers(draft.answers, request.now)
    recipient_ids = services.list_recipient_ids(request, announcement)
    audience = in_words(request, forms.AUDIENCE_QUESTION, draft.answers[forms.AUDIENCE])
    name = Text.of("announcement-to", name=audience)
    review = Review(
        Text("announcement-send-question"),
        summary=describe_audience(request, name, len(recipient_ids), announcement.send_at),
        cards=partial(_quote_notice, announcement.html),
        edits=_EDITS,
        quoted_keys=_QUOTED_KEYS,
        warnings=warn_of_unreached(request, recipient_ids),
    )
    earlier, added = forms.split_added_text(draft.state)
    if added and request.is_in_chat:
        review = _show_both_texts(review, earlier, added)
    return review


def _quote_notice(html: str, rehearsal: Rehearsal) -> list[Screen]:
    """Return the notice of the rehearsed announcement with this text."""
    request = rehearsal.request
    announcement: Announcement = access.load(
        request, subject_of(require_target(rehearsal.reply.source))
    )
    notice = views.notice(request, replace(announcement, html=html))
    return [notice.marked(Marker.ANNOUNCEMENT)]


def _show_both_texts(review: Review, earlier: str, added: str) -> Review:
    """Set a further message apart, since it may be meant as a correction."""
    unquoted = re.sub("</?blockquote[^>]*>", "", added)  # quotations do not nest
    keep_label = Text("announcement-keep-new-text")
    return replace(
        review,
        question=Text("announcement-two-texts-question"),
        cards=partial(_quote_notice, earlier),
        under_answers=Text.of("announcement-added-text", text=Markup(unquoted)),
        alternative=lambda draft: Button(keep_label, callbacks.KeepNewText(draft.version)),
    )


def label_submit_button(request: Request, state: FormState) -> Text:
    _earlier, added = forms.split_added_text(state)
    in_chat = Text("announcement-send-together") if added else Text("send-now")
    at_once = by_channel(chat=in_chat, elsewhere=Text("form-send-announcement"))
    send_at = forms.from_answers(state, request.now).send_at
    return sending_time.label_button(request, send_at, at_once)


def offer_correction(request: Request, announcement: Announcement, html: str) -> Screen | None:
    """Ask whether to give a sent announcement the text to which its author has edited her message.

    The buttons submit its ordinary edit.
    """
    if not announcement.is_sent:
        return None
    html = forms.TEXT_QUESTION.parse(html, ParseContext({}, request.local_now))
    form_name = type_of(request, announcement).edit_form_name
    draft = prepare_draft(request, form_name, announcement.id, {forms.TEXT: html})
    submission = (draft.version, draft.subject, draft.form)

    heading, text = views.text_blocks(replace(announcement, html=html))
    old_line = rules.find_changed_line(announcement.html, other_html=html)
    return screen(
        Text("announcement-went-unedited"),
        Quoted(None if heading.is_excerpt else heading, text),
        Text.of("announcement-line-was", line=old_line) if old_line else None,
        buttons=[
            Button(Text("record-save-and-tell"), SubmitForm(*submission), row=1),
            Button(Text("record-save-silently"), SubmitSilently(*submission), row=2),
            Button(Text("announcement-leave-as-is"), LeaveForm(draft.version), row=3),
        ],
    ).marked(Marker.ERROR)
