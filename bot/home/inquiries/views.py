"""Inquiry screens for authors and for staff, and the options for a free message."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from bot.home import callbacks
from bot.home.inquiries.rules import Answer, Inquiry, Kind, Subject, Unaddressed
from bot.home.menu.views import menu_button, resume, unfinished
from bot.ui.callbacks import Callback
from bot.ui.feature import Task
from bot.ui.forms.engine import Draft
from bot.ui.pagination import numbered
from bot.ui.screen import PAGE_SIZE, Button, Screen, Tappable, Text, pages, screen

LONGEST_QUOTE = 300
LONGEST_LINE = 60


@dataclass(frozen=True)
class Matter:
    """The title of an inquiry's topic and the callback that opens it for staff."""

    named: Text
    opens: Callback


def ask_button(kind: Kind = Kind.NOTHING, subject_id: int = 0) -> Button:
    """Return the button that starts an inquiry, optionally about a given topic."""
    return Button(Text("questions-ask"), callbacks.Ask(kind, subject_id))


def subject_of(callbacks_: tuple[Callback, ...]) -> Subject:
    """Infer a message's topic from its buttons' `<kind>_id` fields and inquiry buttons.

    Returns the first kind for which they name exactly one id, or else the general topic.
    """
    named: dict[Kind, set[int]] = {}
    for callback in callbacks_:
        if isinstance(callback, callbacks.Ask) and callback.kind:
            named.setdefault(callback.kind, set()).add(callback.subject_id)
        for kind in Kind:
            if (id_ := getattr(callback, f"{kind}_id", None)) is not None:
                named.setdefault(kind, set()).add(id_)
    alone = (Subject(kind, *ids) for kind, ids in named.items() if len(ids) == 1)
    return next(alone, Subject())


def asked(
    inquiry: Inquiry, matter: Matter | None, served: Mapping[int, str] | None = None
) -> Screen:
    """Confirm to its author that an inquiry was sent.

    `organisation_choices` (names by id) become buttons for choosing on whose behalf it is. If
    empty, the receipt just names the organisation; if None, it does not mention one.
    """
    said = Text.of("questions-asked", number=str(inquiry.id))
    words = Text.of("questions-words", text=excerpt(inquiry.text))
    choices = (served or {}).items()
    which = [
        [Button(Text.of("as-is", text=n), callbacks.AskFor(inquiry.id, o))] for o, n in choices
    ]
    whose = Text.of("questions-for", names=inquiry.organisation)
    return screen(
        said,
        *_about(matter),
        words,
        *([] if served is None else [whose]),
        *([Text("questions-for-which")] if which else []),
        buttons=[*which, [written_button()], [menu_button()]],
    )


def written_button() -> Button:
    return Button(Text("questions-written"), callbacks.OpenWritten(0))


def with_own(asked_: Screen) -> Screen:
    return replace(asked_, buttons=(*asked_.buttons, (written_button(),)))


def written(found: Sequence[Inquiry], *, page: int) -> Screen:
    """List a page of the user's inquiries; an item beyond PAGE_SIZE signals a next page."""
    shown = found[:PAGE_SIZE]
    said, rows = numbered(
        [_own_line(each) for each in shown],
        [callbacks.OpenOwn(each.id) for each in shown],
        first=page * PAGE_SIZE + 1,
    )
    turn = pages(page, is_more=len(found) > PAGE_SIZE, to=callbacks.OpenWritten)
    listed = [Text("questions-list"), said] if shown else [Text("questions-none")]
    return screen(*listed, buttons=[*rows, turn, [menu_button()]])


def _own_line(inquiry: Inquiry) -> Text:
    start = " ".join(inquiry.text.split())
    start = start if len(start) <= LONGEST_LINE else f"{start[:LONGEST_LINE].rstrip()}…"
    given = {"number": str(inquiry.id), "day": inquiry.asked_at, "start": start}
    return Text.of("questions-own-line", **given, state=_state(inquiry))


def _state(inquiry: Inquiry) -> str:
    if inquiry.answers:
        return "answered"
    return "read" if inquiry.answered_at else "waits"


def own_card(inquiry: Inquiry, matter: Matter | None) -> Screen:
    """Show an inquiry and its answers to its author, without naming who answered."""
    number, at = str(inquiry.id), inquiry.asked_at
    state = _state(inquiry)
    return screen(
        Text.of("questions-own", number=number, at=at),
        *_about(matter),
        Text.of("questions-words", text=inquiry.text),
        *(
            Text.of("questions-own-answer", at=a.answered_at, answer=Tappable(a.text))
            for a in inquiry.answers
        ),
        *([] if inquiry.answers else [Text(f"questions-own-{state}")]),
        buttons=[[_again(inquiry)], [written_button()], [menu_button()]],
    )


def card(inquiry: Inquiry, matter: Matter | None) -> Screen:
    """Show staff an inquiry with its author, its answers and buttons to respond."""
    if inquiry.is_erased:
        erased = Text.of("questions-erased", number=str(inquiry.id))
        return screen(erased, buttons=[[menu_button()]])
    return screen(
        Text.of(
            "questions-card",
            number=str(inquiry.id),
            name=inquiry.name,
            organisation=inquiry.organisation or Text("questions-no-organisation"),
            at=inquiry.asked_at,
        ),
        *([Text("questions-by-letter")] if inquiry.by_letter.name else []),
        *_about(matter),
        *([Text.of("questions-quoted", text=inquiry.quoted)] if inquiry.quoted else []),
        Text.of("as-is", text=inquiry.text),
        *[_answer("questions-answer-line", inquiry, answer) for answer in inquiry.answers],
        *([Text("questions-needs-none")] if inquiry.answered_at and not inquiry.answers else []),
        buttons=[_acts(inquiry), _files(inquiry), _to(inquiry, matter), [menu_button()]],
    )


def _files(inquiry: Inquiry) -> list[Button]:
    many = len(inquiry.by_letter.files.split())
    take = Button(Text.of("questions-files", count=many), callbacks.TakeFiles(inquiry.id))
    return [take] if many else []


def files(inquiry: Inquiry) -> Screen:
    """Return a screen that carries the files attached to an emailed inquiry."""
    said = Text.of("questions-files-of", number=str(inquiry.id))
    back = Button(Text("questions-open"), callbacks.OpenInquiry(inquiry.id))
    return Screen((said,), ((back,),), document=inquiry.by_letter.files)


def _about(matter: Matter | None) -> list[Text]:
    return [Text.of("questions-about", subject=matter.named)] if matter else []


def _acts(inquiry: Inquiry) -> list[Button]:
    if inquiry.answers:
        return [Button(Text("questions-supplement"), callbacks.Supplement(inquiry.id))]
    answer = Button(Text("questions-answer"), callbacks.AnswerInquiry(inquiry.id))
    is_new = inquiry.answered_at is None
    return [
        answer,
        *([Button(Text("questions-read"), callbacks.NoteRead(inquiry.id))] if is_new else []),
    ]


def _to(inquiry: Inquiry, matter: Matter | None) -> list[Button]:
    if matter is None:
        return []
    return [Button(Text(f"questions-to-{inquiry.subject.kind}"), matter.opens)]


def answered(inquiry: Inquiry, answer: Answer, matter: Matter | None) -> Screen:
    """Return the notice that gives the author an answer, without naming who wrote it."""
    said = Text.of("questions-answered", number=str(inquiry.id), answer=Tappable(answer.text))
    return screen(said, *_about(matter), _reminded(inquiry), buttons=[[_again(inquiry)]])


def read(inquiry: Inquiry) -> Screen:
    """Return the notice to the author that staff have read the inquiry."""
    said = Text.of("questions-was-read", number=str(inquiry.id))
    return screen(said, _reminded(inquiry), buttons=[[_again(inquiry)]])


def _reminded(inquiry: Inquiry) -> Text:
    return Text.of("questions-you-wrote", text=excerpt(inquiry.text))


def _again(inquiry: Inquiry) -> Button:
    subject = inquiry.subject
    return Button(Text("questions-ask-again"), callbacks.Ask(subject.kind, subject.id))


def answered_by_colleague(inquiry: Inquiry, answer: Answer) -> Screen:
    """Return the notice to other staff of who answered an inquiry, and how."""
    told = _answer("questions-answered-by", inquiry, answer)
    return screen(
        told, buttons=[[Button(Text("questions-open"), callbacks.OpenInquiry(inquiry.id))]]
    )


def unanswered(inquiry: Inquiry) -> Task:
    whose = inquiry.organisation or inquiry.name
    text = Text.of("questions-waits", number=str(inquiry.id), name=whose)
    label = Text.of("questions-waits-open", number=str(inquiry.id))
    return Task(None, text, Button(label, callbacks.OpenInquiry(inquiry.id)))


def _answer(key: str, inquiry: Inquiry, answer: Answer) -> Text:
    given = {"name": answer.name, "at": answer.answered_at, "answer": Tappable(answer.text)}
    return Text.of(key, number=str(inquiry.id), **given)


def excerpt(text: str) -> str:
    """Cut text longer than MAX_QUOTE_CHARS and append an ellipsis."""
    return text if len(text) <= LONGEST_QUOTE else f"{text[:LONGEST_QUOTE].rstrip()}…"


def own(written: Mapping[str, object]) -> Text:
    """Format a `{text, asked_at, answer}` row for `/mydata`."""
    answer = written["answer"] or Text("kept-unanswered")
    return Text("kept-question", {**written, "answer": answer})


def offer(
    unaddressed: Unaddressed,
    draft: Draft | None,
    others: Sequence[Screen] = (),
    *,
    may_announce: bool,
    is_read: bool,
) -> Screen:
    """Quote a free message and offer to announce it, send it to staff or resume `draft`.

    `suggestions` from other features come first. Sending is offered only if `has_readers`.
    """
    key = "unasked-offer" if may_announce else "questions-offer"
    label = "unasked-to-colleagues" if may_announce else "questions-pass-on"
    announce = (
        [Button(Text("unasked-announce"), callbacks.Announce(unaddressed.id))]
        if may_announce
        else []
    )
    pass_on = [Button(Text(label), callbacks.PassOn(unaddressed.id))] if is_read else []
    is_joined = is_read and len(unaddressed.messages) > 1
    last = (
        [Button(Text("unasked-only-last"), callbacks.PassOnLast(unaddressed.id))]
        if is_joined
        else []
    )
    return screen(
        *(paragraph for other in others for paragraph in other.paragraphs),
        Text.of(key, text=excerpt(unaddressed.text)),
        *unfinished(draft),
        buttons=[
            *(row for other in others for row in other.buttons),
            announce,
            pass_on,
            last,
            *resume(draft),
            [menu_button()],
        ],
    )


def stands(form: str, shown: Screen) -> Screen:
    """Prepend a warning that editing a message does not change the submitted form."""
    said = Text.of("unasked-stands", form=Text(f"form-name-{form}"))
    return replace(shown, paragraphs=(said, *shown.paragraphs))


def write_again(subject: Subject) -> Screen:
    """Return a screen with only buttons: a new inquiry on the topic, and the menu."""
    again = Button(Text("questions-ask-again"), callbacks.Ask(subject.kind, subject.id))
    return screen(buttons=[[again], [menu_button()]])
