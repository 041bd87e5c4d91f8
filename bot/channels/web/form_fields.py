"""Chooses the HTML input for the current step of a user's open form."""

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
"""Buttons shown below the input, separately from the answer choices."""

_FILLS = {"name": "name", "position": "organization-title", "phone": "tel", "email": "email"}
"""HTML autocomplete tokens by question key. These questions get a one-line input."""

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
"""HTML input types by question key, or by form name for single-question forms."""

_FILES = {Takes.FILE, Takes.MESSAGE, Takes.CARD}


@dataclass(frozen=True)
class Asked:
    """The current step of an open form, prepared for the page template."""

    words: str
    """The step's text as it appears in a chat."""
    place: str
    """Localised "Step N of M"; empty for a single-question form."""
    form: str
    path: str
    """Callback data that reopens this step."""
    version: int
    is_field: bool = False
    """False if the step is answered only with buttons."""
    takes: Takes = Takes.TEXT
    value: str = ""
    """The earlier answer with which to prefill the input."""
    copied: str = ""
    """The paragraph of `html` that quotes `value`; the page omits it."""
    fills: str = ""
    picks: str = ""
    """HTML input type of a date picker; empty for none."""
    takes_several: bool = False
    about: str = ""
    """The card of the meeting, ballot or other object that the form concerns."""

    @property
    def takes_files(self) -> bool:
        return self.takes in _FILES

    @property
    def takes_words(self) -> bool:
        return self.takes is not Takes.FILE

    def is_shown_by(self, words: str) -> bool:
        """Return whether the screen ends with this step's text."""
        return bool(self.words) and words.endswith(self.words)


def told_about(request: Request) -> str:
    """Return the HTML card of the object that the user's open form concerns.

    Returns "" if there is no open form, it has no subject, or showing the subject is refused.
    """
    draft = open_draft(request)
    if draft is None or not draft.subject:
        return ""
    try:
        shown = request.app.forms[draft.form].refresh(request, draft.subject)
    except Refusal:
        return ""
    return request.rendered(shown, request.language).html


def find_asked(request: Request) -> Asked | None:
    """Return the current step of the user's open form, or None if no form is open."""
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
    """Probe the parser: a buttons-only question refuses any text with a specific key."""
    if not question.choices and not question.offers(draft.answers).answers:
        return True
    try:
        (question.reads or question.parse)("—", Now(draft.answers, request.local_now))
    except Refusal as refusal:
        return refusal.key != "form-choose-button"
    return True


def _before(question: Question, draft: Draft) -> str:
    """Return the earlier answer if it can be edited as text, otherwise ""."""
    value = draft.answers.get(question.key, "")
    if value and question.takes is Takes.MESSAGE:
        return str(question.shown(value))
    is_plain = question.takes in {Takes.TEXT, Takes.CONTACT} and value not in question.choices
    return value if value and is_plain and question.shown(value) == value else ""
