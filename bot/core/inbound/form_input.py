"""Turns incoming texts, contacts and files into answers to the user's open form."""

from __future__ import annotations

import html
from dataclasses import replace
from datetime import datetime, timedelta

from bot.address import Address
from bot.core.inbound.events import Edited, Incoming, Mailed, SentFile, SharedContact, Typed
from bot.refusal import Refusal
from bot.ui.feature import FreeMessage
from bot.ui.forms import engine as forms
from bot.ui.forms.engine import Draft
from bot.ui.forms.multi_message import gathered
from bot.ui.forms.services import take_answer, take_navigation, take_part
from bot.ui.parsing.rich_text import RichText, words
from bot.ui.parsing.text import LONGEST_MESSAGE
from bot.ui.request import Request
from bot.ui.screen import Screen, Tappable, Text, screen
from storage.files import Sent

FILE_LIMIT = 20 * 1024 * 1024

_MOST = 1_000

SENT_TOGETHER = timedelta(seconds=2)
_MOST_PEOPLE = 1_000


def is_known_to(draft: Draft, said: object) -> bool:
    """Return whether the event edits a message that answered a question of this draft."""
    number = str(said.now.message_id) if isinstance(said, Edited) and said.now else ""
    return number in draft.messages


def answered_elsewhere(said: Typed | SentFile) -> Screen:
    """Say that the question was closed, as in another tab, and quote the unused answer."""
    typed = words(_written(said).html)
    back = [Text.of("form-answer-back", text=Tappable(typed))] if typed else []
    return screen(Text("form-answered-elsewhere"), *back)


def at_its_question(request: Request, said: object, form: forms.Form, draft: Draft) -> Draft:
    """Record which question a message answers; save and return the updated draft.

    An edited message moves the draft back to the question that it answered. Call this before
    validation: the link must survive a refusal, so that the user can fix the answer by editing it.
    """
    if isinstance(said, Edited) and said.now:
        draft = forms.jumped(form, draft, draft.messages[str(said.now.message_id)])
    elif isinstance(said, SentFile) and _question_for_files(form, draft):
        return draft
    elif isinstance(said, Typed | SentFile) and draft.step != forms.REVIEW:
        draft = replace(draft, messages={**draft.messages, str(said.message_id): draft.step})
    else:
        return draft
    request.store.drafts.keep(request.actor.id, draft, request.now)
    return draft


def unasked(said: object) -> FreeMessage | None:
    """Convert a text, file, email or edit for the features' hooks; None for other events."""
    now = said.now if isinstance(said, Edited) else said
    if isinstance(now, Mailed):
        written = RichText(html.escape(now.text, quote=False), " ".join(now.files))
        return FreeMessage(0, written, letter=(now.name, now.subject))
    if not isinstance(now, Typed | SentFile):
        return None
    message, is_edited = FreeMessage(now.message_id, _written(now)), isinstance(said, Edited)
    if isinstance(now, SentFile):
        return replace(message, album=now.album, file_name=now.name, is_edited=is_edited)
    loose = replace(message, speaker=now.speaker, is_sought=now.is_sought)
    return replace(loose, is_edited=is_edited)


def into_form(request: Request, said: object, form: forms.Form, draft: Draft) -> Screen:
    """Use a new or edited message as an answer to the form and return the next screen.

    A file sent during a text question goes to the form's attachment question, if it has one, and
    its caption answers the current question.

    Raises:
        Refusal: If the question does not accept this input.
    """
    said = said.now if isinstance(said, Edited) else said
    is_amid = draft.step != forms.REVIEW and _question_for_files(form, draft) is not None
    if isinstance(said, SentFile) and said.caption and is_amid:
        return _file_and_answer(request, said, form, draft)
    return _answer(request, said, form, draft)


def _answer(request: Request, said: object, form: forms.Form, draft: Draft) -> Screen:
    if isinstance(said, SentFile) and (waiting := _question_for_files(form, draft)):
        draft = forms.jumped(form, draft, waiting.key)
        request.store.drafts.keep(request.actor.id, draft, request.now)
    question = forms.question_at(form, draft)
    takes = question.takes if question else forms.Takes.TEXT
    if isinstance(said, Typed) and (moved := take_navigation(request, draft, said.text)):
        is_bare = takes is forms.Takes.CONTACT and not moved.keys
        return with_first_words_ahead(moved) if is_bare else moved
    if takes is forms.Takes.MESSAGE and isinstance(said, Typed | SentFile):
        return _message_into_form(request, said, question, draft)
    match said:
        case Typed(text=text) if takes is not forms.Takes.FILE:
            return take_answer(request, draft, text)
        case SharedContact(phone=phone, owner=owner) if takes is forms.Takes.CONTACT:
            if owner != request.actor.address:
                raise Refusal("form-contact-foreign")
            return take_answer(request, draft, f"+{phone.lstrip('+')}")
        case SharedContact(card=card) | SentFile(card=card) if card and takes is forms.Takes.CARD:
            return take_answer(request, draft, card)
        case SentFile() as file if question is not None and takes is forms.Takes.FILE:
            _check_file(file, question.kinds)
            _expect(request, file, owner=request.actor.id)
            return take_answer(request, draft, file.reference)
    raise Refusal(_expected(question))


def _file_and_answer(request: Request, said: SentFile, form: forms.Form, draft: Draft) -> Screen:
    filed = _answer(request, replace(said, caption=""), form, draft)
    since = request.store.drafts.find_open(request.actor.id)
    if filed.refused or since is None:
        return filed
    return take_answer(request, forms.jumped(form, since, draft.step), words(said.caption))


def _question_for_files(form: forms.Form, draft: Draft) -> forms.Question | None:
    """Return the question that collects files sent during the review or a text question."""
    waiting = next((q for q in form.questions if q.waits and q.takes is forms.Takes.FILE), None)
    present = forms.question_at(form, draft)
    return waiting if present is None or present.takes is forms.Takes.TEXT else None


def with_first_words_ahead(shown: Screen) -> Screen:
    """Return the screen with a preceding message that removes the reply keyboard.

    Telegram cannot remove a keyboard in a message with inline buttons. The first paragraph becomes
    the extra message; if it is the only one, a note that the form is saved is used.
    """
    first, *others = shown.paragraphs
    if not others:
        return replace(shown, closing=Text("form-kept"))
    return replace(shown, closing=first, paragraphs=tuple(others))


def _message_into_form(
    request: Request, said: Typed | SentFile, question: forms.Question | None, draft: Draft
) -> Screen:
    """Use a formatted message as the whole answer, or as one part of it."""
    if isinstance(said, SentFile):
        _expect(request, said, owner=None)
    if gathered(draft) or _is_part(said, question):
        part = _written(said)
        return take_part(request, draft, part, message_id=said.message_id)
    return take_answer(request, draft, _written(said).kept())


def _expect(request: Request, file: SentFile, *, owner: int | None) -> None:
    sent = Sent(file.reference, file.name, file.size, request.now, owner)
    request.store.files.expect(sent)


def _is_part(said: Typed | SentFile, question: forms.Question | None) -> bool:
    may_gather = question is not None and question.joins is not None
    return isinstance(said, SentFile) and bool(said.album or (may_gather and not said.caption))


def _written(said: Typed | SentFile) -> RichText:
    return (
        RichText(said.html) if isinstance(said, Typed) else RichText(said.caption, said.reference)
    )


def _expected(question: forms.Question | None) -> str:
    """Return the locale key of the message that explains what input this step needs."""
    if question is None:
        return "form-review-takes-buttons"
    if question.takes is forms.Takes.FILE:
        return "form-expects-file" if question.optional else "form-expects-this-file"
    if question.takes is forms.Takes.MESSAGE:
        return "form-expects-parts" if question.joins else "form-expects-message"
    if question.takes is forms.Takes.CARD:
        return "form-expects-card"
    return "form-choose-button" if question.choices else "form-expects-text"


def _check_file(file: SentFile, kinds: tuple[str, ...]) -> None:
    if file.size > FILE_LIMIT:
        raise Refusal("form-file-too-large")
    if file.size == 0:
        raise Refusal("form-file-empty")
    if not file.name.lower().endswith(kinds):
        raise Refusal("form-file-kind", kinds=", ".join(kind[1:].upper() for kind in kinds))


class OpenForms:
    """Remembers whose current form question was shown only on the web page.

    The state is in memory: after a restart an open form accepts chat messages again.
    """

    def __init__(self) -> None:
        self._on_page: dict[int, int] = {}

    def find(self, request: Request, incoming: Incoming, *, is_new: bool) -> Draft | None:
        """Return the draft that an update applies to, or None.

        Web input names its draft by version. Anything else goes to the user's open draft, except
        that a chat text never answers a question shown only on the web: the user does not see it.
        """
        drafts, me, said = request.store.drafts, request.actor.id, incoming.said
        found = drafts.find_open(me)
        if not is_new or not isinstance(said, Typed | SentFile):
            return found
        if said.asked is not None:
            return drafts.find_by_version(me, said.asked) if said.asked else None
        is_elsewhere = found is not None and self._on_page.get(me) == found.version
        return None if is_elsewhere and isinstance(said, Typed) else found

    def note(self, request: Request, incoming: Incoming) -> None:
        """After an update, remember whether the open question was last shown on the web."""
        me = request.actor.id
        if not incoming.by_page and me not in self._on_page:
            return
        found = request.store.drafts.find_open(me)
        if found is None or (not incoming.by_page and found.changed_at == request.now):
            self._on_page.pop(me, None)
        elif incoming.by_page:
            self._on_page[me] = found.version
            while len(self._on_page) > _MOST:
                del self._on_page[next(iter(self._on_page))]


class CutMessages:
    """Recognises the later parts of a long text that Telegram split into several messages."""

    def __init__(self) -> None:
        self._cut: dict[Address, datetime] = {}

    def is_rest(self, incoming: Incoming) -> bool:
        """Return whether a text directly follows a maximum-length one from the same sender.

        Call it once for each update: it also remembers this message for the next call.
        """
        who, said = incoming.sender.address, incoming.said
        if not isinstance(said, Typed):
            return False
        began = self._cut.pop(who, None)
        if len(said.text.encode("utf-16-le")) // 2 >= LONGEST_MESSAGE:
            self._cut[who] = said.sent_at
        while len(self._cut) > _MOST_PEOPLE:
            del self._cut[next(iter(self._cut))]
        return began is not None and said.sent_at - began <= SENT_TOGETHER
