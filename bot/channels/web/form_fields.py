"""The question that is open: the field of a page takes its answer, with what was said before."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.refusal import Refusal
from bot.ui.forms.engine import Asked as Now
from bot.ui.forms.engine import Takes, place_in, question_at
from bot.ui.forms.services import open_draft, show_step
from bot.ui.forms.views import Back, Keep, Leave, Resume, Skip, present
from bot.ui.screen import screen

if TYPE_CHECKING:
    from bot.ui.forms.engine import Draft, Question
    from bot.ui.request import Request

STEPS = frozenset(callback.TAG for callback in (Back, Skip, Keep, Leave))
"""Buttons that move the form: they stand below the field, apart from the answers."""

_FILLS = {"name": "name", "position": "organization-title", "phone": "tel", "email": "email"}
"""What a browser may fill in by itself; these answers are one line."""

_PICKED = {
    "meeting_starts": "datetime-local",
    "meeting_reply_by": "datetime-local",
    "ballot_opens": "datetime-local",
    "ballot_closes": "datetime-local",
    "announcement_at": "datetime-local",
    "new_due": "date",
    "milestone_due": "date",
    "anchor": "date",
    "proxy_date": "date",
    "proxy_until": "date",
}
"""Questions for a day or a moment: a page has a calendar for them, beside words."""

_FILES = {Takes.FILE, Takes.MESSAGE, Takes.CARD}


@dataclass(frozen=True)
class Asked:
    """An open form: how its step reads, and the field for an answer where it takes one.

    `place` tells which step it is, `path` leads back to it, `version` is the one of its draft.
    `value` is the present answer, and `copied` the paragraph that gives it where there is no field;
    `fills` is what a browser knows to fill in, `picks` the kind of its calendar.
    `about` is the card of what it is about.
    """

    words: str
    place: str
    form: str
    path: str
    version: int
    is_field: bool = False
    takes: Takes = Takes.TEXT
    value: str = ""
    copied: str = ""
    fills: str = ""
    picks: str = ""
    takes_several: bool = False
    about: str = ""

    @property
    def takes_files(self) -> bool:
        return self.takes in _FILES

    @property
    def takes_words(self) -> bool:
        return self.takes is not Takes.FILE

    def is_shown_by(self, words: str) -> bool:
        """Tell whether a screen is this very question, whatever was said above it."""
        return bool(self.words) and words.endswith(self.words)


def told_about(request: Request) -> str:
    """Return the card of what the open form is about: a chat shows it above the question."""
    draft = open_draft(request)
    if draft is None or not draft.subject:
        return ""
    try:
        shown = request.app.forms[draft.form].refresh(request, draft.subject)
    except Refusal:
        return ""
    return request.rendered(shown, request.language).html


def find_asked(request: Request) -> Asked | None:
    """Return the question that waits for an answer, or None."""
    draft = open_draft(request)
    if draft is None:
        return None
    form = request.app.forms[draft.form].form
    question = question_at(form, draft) or (form.questions[0] if form.is_single else None)
    step = request.rendered(show_step(request, draft), request.language)
    say = request.app.renderer.texts.wording(request.language)
    number, total = place_in(form, draft)
    asked = Asked(
        step.html,
        "" if form.is_single else say("form-step", step=number, total=total),
        say(f"form-name-{draft.form}"),
        request.app.renderer.codec.encode(Resume(draft.subject, draft.form)),
        draft.version,
    )
    if question is None and any(q.waits and q.takes is Takes.FILE for q in form.questions):
        return replace(asked, is_field=True, takes=Takes.FILE, takes_several=True)
    if question is None or question.confirms or not _takes_words(request, question, draft):
        return asked
    value = _before(question, draft)
    copied = screen(present(question, draft.answers[question.key])) if value else None
    return replace(
        asked,
        is_field=True,
        takes=question.takes,
        value=value,
        copied=request.rendered(copied, request.language).html if copied else "",
        fills=_FILLS.get(question.key, ""),
        picks=_PICKED.get(form.name if form.is_single else question.key, ""),
        takes_several=question.joins is not None or question.waits,
    )


def _takes_words(request: Request, question: Question, draft: Draft) -> bool:
    """Tell whether anything but its buttons answers a question: else it says so of any word."""
    if not question.choices and not question.offers(draft.answers).answers:
        return True
    try:
        (question.reads or question.parse)("—", Now(draft.answers, request.local_now))
    except Refusal as refusal:
        return refusal.key != "form-choose-button"
    return True


def _before(question: Question, draft: Draft) -> str:
    """Return the answer that was given earlier, where it reads as it was written."""
    value = draft.answers.get(question.key, "")
    if value and question.takes is Takes.MESSAGE:
        return str(question.shown(value))
    is_plain = question.takes in {Takes.TEXT, Takes.CONTACT} and value not in question.choices
    return value if value and is_plain and question.shown(value) == value else ""
