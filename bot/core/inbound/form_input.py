"""What answers the open form: a text, a contact, a file, or a part of a longer answer."""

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
    """Tell whether a message that was changed has answered a question of this draft."""
    number = str(said.now.message_id) if isinstance(said, Edited) and said.now else ""
    return number in draft.messages


def answered_elsewhere(said: Typed | SentFile) -> Screen:
    """Give an answer back whose question was closed meanwhile, as on another page."""
    typed = words(_written(said).html)
    back = [Text.of("form-answer-back", text=Tappable(typed))] if typed else []
    return screen(Text("form-answered-elsewhere"), *back)


def at_its_question(request: Request, said: object, form: forms.Form, draft: Draft) -> Draft:
    """Note which question a message is meant for; one that was changed opens its question again.

    It is kept also when the answer is refused: people then correct the message itself.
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
    """Return a message that answers no open question, as features are asked about it."""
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
    """Take what was said, or what an earlier message says now, as the answer."""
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
    """Take a file that came unasked, and its caption as the answer to the present question."""
    filed = _answer(request, replace(said, caption=""), form, draft)
    since = request.store.drafts.find_open(request.actor.id)
    if filed.refused or since is None:
        return filed
    return take_answer(request, forms.jumped(form, since, draft.step), words(said.caption))


def _question_for_files(form: forms.Form, draft: Draft) -> forms.Question | None:
    """Return the question that waits for files, where they may come unasked.

    That is during the review, and wherever the present question takes words: it is asked again.
    """
    waiting = next((q for q in form.questions if q.waits and q.takes is forms.Takes.FILE), None)
    present = forms.question_at(form, draft)
    return waiting if present is None or present.takes is forms.Takes.TEXT else None


def with_first_words_ahead(shown: Screen) -> Screen:
    """Send the first paragraph alone: a reply keyboard goes with a message that has no buttons."""
    first, *others = shown.paragraphs
    if not others:
        return replace(shown, closing=Text("form-kept"))
    return replace(shown, closing=first, paragraphs=tuple(others))


def _message_into_form(
    request: Request, said: Typed | SentFile, question: forms.Question | None, draft: Draft
) -> Screen:
    """Take a message as the answer, or as a part of it."""
    if isinstance(said, SentFile):
        _expect(request, said, owner=None)
    if gathered(draft) or _is_part(said, question):
        part = _written(said)
        return take_part(request, draft, part, message_id=said.message_id)
    return take_answer(request, draft, _written(said).kept())


def _expect(request: Request, file: SentFile, *, owner: int | None) -> None:
    """Let the bot keep the file itself; one that a person sent for themselves is their own."""
    sent = Sent(file.reference, file.name, file.size, request.now, owner)
    request.store.files.expect(sent)


def _is_part(said: Typed | SentFile, question: forms.Question | None) -> bool:
    """Tell whether more messages belong to it: it is of an album, or a file without a caption."""
    may_gather = question is not None and question.joins is not None
    return isinstance(said, SentFile) and bool(said.album or (may_gather and not said.caption))


def _written(said: Typed | SentFile) -> RichText:
    return (
        RichText(said.html) if isinstance(said, Typed) else RichText(said.caption, said.reference)
    )


def _expected(question: forms.Question | None) -> str:
    """Return the sentence that says what would answer this step."""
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
    """Remembers in memory whose open question stands on a page alone."""

    def __init__(self) -> None:
        """Begin with none: after a restart an open form takes what its person writes."""
        self._on_page: dict[int, int] = {}

    def find(self, request: Request, incoming: Incoming, *, is_new: bool) -> Draft | None:
        """Return the form that something is said to.

        A page tells in which question's field a text stood. What is typed in a chat answers no
        question that was asked on a page: whoever writes there does not see it.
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
        """Note where the open question was asked last."""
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
    """Remembers, in memory alone, the people who have just sent a message of the full length."""

    def __init__(self) -> None:
        """Remember nobody yet."""
        self._cut: dict[Address, datetime] = {}

    def is_rest(self, incoming: Incoming) -> bool:
        """Tell whether this is the second part of a message that was too long."""
        who, said = incoming.sender.address, incoming.said
        if not isinstance(said, Typed):
            return False
        began = self._cut.pop(who, None)
        if len(said.text.encode("utf-16-le")) // 2 >= LONGEST_MESSAGE:
            self._cut[who] = said.sent_at
        while len(self._cut) > _MOST_PEOPLE:
            del self._cut[next(iter(self._cut))]
        return began is not None and said.sent_at - began <= SENT_TOGETHER
