"""The screens and buttons shared by all forms: question, review and saved draft."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated

from bot.refusal import Refusal
from bot.ui.callbacks import Callback
from bot.ui.forms import engine
from bot.ui.forms.engine import Draft, Form, Question, place_in
from bot.ui.forms.multi_message import gathered
from bot.ui.i18n import refused
from bot.ui.parsing.rich_text import RichText, words
from bot.ui.screen import Button, Key, Screen, Tappable, Text, in_rows, screen

LONGEST_ANSWER = 46
EXCERPT = 80


class Answer(Callback, tag="fa"):
    version: int
    value: Annotated[str, LONGEST_ANSWER]
    """A choice, a suggested correction, or "#<index>" of one of the question's suggestions."""


class Back(Callback, tag="fb"):
    version: int


class Skip(Callback, tag="fs"):
    """Skip an optional question or clear its answer."""

    version: int


class Keep(Callback, tag="fk"):
    """Continue without changing the existing answer."""

    version: int


class Leave(Callback, tag="fl"):
    """Close the form without submitting it."""

    version: int


class ChangeAnswer(Callback, tag="fc"):
    version: int
    question: Annotated[str, 24]


class ShowLines(Callback, tag="fi"):
    """Ask which answer to edit, in a long form or at a confirmation step."""

    version: int


class Send(Callback, tag="fd"):
    version: int
    subject: int
    form: Annotated[str, 20]


class Resume(Callback, tag="fr"):
    subject: int
    form: Annotated[str, 20]


class StartOver(Callback, tag="fo"):
    subject: int
    form: Annotated[str, 20]


class ThrowAway(Callback, tag="fx"):
    """Delete the draft and open an empty one."""

    subject: int
    form: Annotated[str, 20]


class AskToDelete(Callback, tag="fe"):
    subject: int
    form: Annotated[str, 20]


class Delete(Callback, tag="fz"):
    subject: int
    form: Annotated[str, 20]


class Complete(Callback, tag="fg"):
    """Use the collected messages as the answer."""

    version: int


class GatherAgain(Callback, tag="fn"):
    """Discard the collected messages and ask the question again."""

    version: int


def question_screen(
    form: Form, draft: Draft, question: Question, *, refusal: Refusal | None = None
) -> Screen:
    """Show a question with its current answer and buttons, and `refusal` above it.

    While a multi-message answer is being collected, show a summary of its parts instead.
    """
    if parts := gathered(draft):
        return _gathering_screen(draft, parts, refusal, needs_words=question.needs_words)
    said = [refused(refusal)] if refusal else []
    if not form.is_single:
        said.append(_place(form, draft))
    asks = question.asks(draft.answers) if question.asks else question.key
    said.append(Text(f"question-{form.name if asks == 'text' else asks}"))
    if draft.answers.get(question.key):
        said.append(present(question, draft.answers[question.key]))
    offer = question.offers(draft.answers)
    if offer.said:
        said.append(offer.said)
    if question.takes is engine.Takes.CONTACT:
        keys = _contact_keys(form, draft, question, refusal)
        return Screen(tuple(said), keys=keys, refused=refusal is not None)
    buttons = _question_buttons(form, draft, question, refusal)
    return Screen(tuple(said), tuple(tuple(row) for row in buttons), refused=refusal is not None)


def _gathering_screen(
    draft: Draft, parts: Sequence[RichText], refusal: Refusal | None, *, needs_words: bool
) -> Screen:
    said = [refused(refusal)] if refusal else []
    files = sum(bool(part.file) for part in parts)
    missing = "form-parts-no-text" if needs_words else "form-parts-may-have-text"
    text = Text("form-parts-text" if any(part.html for part in parts) else missing)
    again = Button(Text("form-start-over"), GatherAgain(draft.version))
    rows = (
        (Button(Text("form-complete"), Complete(draft.version)),),
        (again, Button(Text("form-cancel"), Leave(draft.version))),
    )
    counted = Text.of("form-parts", files=files, text=text)
    return Screen((*said, counted), rows, refused=refusal is not None)


def leave_button(form: Form, draft: Draft) -> Button:
    """Return the button that closes the form: "Cancel", or "Later" for a long form.

    An irreversible single-question form gets "Back": "Cancel" would be ambiguous where the form
    itself cancels something.
    """
    is_back = form.is_final and form.is_single
    label = "form-back" if is_back else "form-later" if form.takes_a_while else "form-cancel"
    return Button(Text(label), Leave(draft.version))


def answer_lines(form: Form, answers: Mapping[str, str]) -> tuple[Text, ...]:
    """Return a "label: value" line for each question listed in the review."""
    return tuple(line_of(q, answers.get(q.key, "")) for q in engine.told(form, answers))


def waiting_screen(form: Form, draft: Draft) -> Screen:
    """Describe a draft that the user left, with buttons to resume, restart or delete it."""
    step, total = place_in(form, draft)
    text = Text.of("form-waiting", form=Text(f"form-name-{form.name}"), step=step, total=total)
    since = Text.of("form-waiting-since", at=draft.changed_at)
    buttons = [[resume_button(draft)], [_start_over_button(draft)], [delete_button(draft)]]
    return screen(text, *_content(gathered(draft)), since, buttons=buttons)


def _content(parts: Sequence[RichText]) -> list[Text]:
    if not parts:
        return []
    written = " ".join(words(" ".join(part.html for part in parts)).split())
    start = written if len(written) <= EXCERPT else f"{written[:EXCERPT].rstrip()}…"
    text = Text.of("form-waiting-text", start=start) if start else Text("form-parts-no-text")
    files = sum(bool(part.file) for part in parts)
    return [Text.of("form-waiting-parts", files=files, text=text)]


def sure_to_start_over(draft: Draft) -> Screen:
    """Ask whether to discard the draft's answers and start the form again."""
    yes = Button(Text("form-yes-start-over"), ThrowAway(draft.subject, draft.form))
    return screen(Text("form-start-over-sure"), buttons=[[yes], [resume_button(draft)]])


def sure_to_delete(draft: Draft) -> Screen:
    asked = Text.of("form-delete-sure", form=Text(f"form-name-{draft.form}"))
    yes = Button(Text("form-yes-delete"), Delete(draft.subject, draft.form))
    return screen(asked, buttons=[[yes], [resume_button(draft)]])


def delete_button(draft: Draft) -> Button:
    return Button(Text("form-delete"), AskToDelete(draft.subject, draft.form))


def resume_button(draft: Draft) -> Button:
    return Button(Text("form-resume"), Resume(draft.subject, draft.form))


def _start_over_button(draft: Draft) -> Button:
    return Button(Text("form-start-over"), StartOver(draft.subject, draft.form))


def line_of(question: Question, value: str) -> Text:
    """Return "label: value" for an answer, or "label: not given" if it is empty."""
    label = Text(f"label-{question.key}")
    if not value:
        return Text.of("form-line-empty", label=label)
    return Text.of("form-line", label=label, value=question.shown(value))


def present(question: Question, value: str) -> Text:
    """Return the "Now: …" paragraph of a question; free text is formatted for tap-to-copy."""
    if value in question.choices:
        return Text.of("form-now", value=Text(f"{question.labels}-{value}"))
    shown = question.shown(value)
    if not isinstance(shown, str):
        return Text.of("form-now", value=shown)
    is_message = question.takes is engine.Takes.MESSAGE
    key = "form-now-written" if is_message else "form-now-typed"
    return Text.of(key, value=Tappable(shown))


def _place(form: Form, draft: Draft) -> Text:
    step, total = place_in(form, draft)
    return Text.of("form-step", step=step, total=total)


def _question_buttons(
    form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> list[list[Button]]:
    rows = [_suggestion(draft, refusal.suggestion)] if refusal and refusal.suggestion else []
    rows += [[Button(label, Answer(draft.version, id_))] for id_, label in offered(question, draft)]
    rows += [list(row) for row in in_rows([_choice(draft, question, c) for c in question.choices])]
    return [row for row in [*rows, *_navigation(form, draft, question)] if row]


def offered(question: Question, draft: Draft) -> list[tuple[str, Text]]:
    """Return (id, label) for each of the question's suggested answers; ids are "#0", "#1", …."""
    answers = question.offers(draft.answers).answers
    return [(f"#{number}", label) for number, (label, _) in enumerate(answers)]


def _suggestion(draft: Draft, value: str) -> list[Button]:
    if len(value.encode()) > LONGEST_ANSWER:
        return []
    return [Button(Text.of("form-take", value=value), Answer(draft.version, value))]


def _choice(draft: Draft, question: Question, choice: str) -> Button:
    return Button(Text(f"{question.labels}-{choice}"), Answer(draft.version, choice))


def _navigation(form: Form, draft: Draft, question: Question) -> list[list[Button]]:
    """Return the navigation rows; an existing answer can be left or deleted, but not skipped."""
    skip = [Button(_without(draft), Skip(draft.version))] if question.optional else []
    if _corrects(draft) and form.is_single:
        return [[Button(Text("form-keep"), Leave(draft.version)), *skip]]
    is_complete, leave = engine.is_complete(form, draft), leave_button(form, draft)
    is_first = question.key == form.questions[0].key and not is_complete
    back = [] if is_first else [Button(Text("form-back"), Back(draft.version))]
    if not _corrects(draft):
        return [[*back, *skip, leave]]
    keep = Button(Text("form-keep"), Keep(draft.version))
    return [[keep, *skip], [leave] if is_complete else [*back, leave]]


def _corrects(draft: Draft) -> bool:
    return bool(draft.answers.get(draft.step))


def _without(draft: Draft) -> Text:
    return Text("form-remove" if _corrects(draft) else "form-skip")


def _contact_keys(
    form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> tuple[tuple[Key, ...], ...]:
    """Return the reply keyboard. A key sends its label, so a suggestion is the bare value."""
    meant = refusal.suggestion if refusal else None
    keep = (Key(Text("form-keep")),) if _corrects(draft) else ()
    skip = (Key(_without(draft)),) if question.optional else ()
    return (
        *(((Key(Text.of("as-is", text=question.shown(meant))),),) if meant else ()),
        *((Key(label),) for _, label in offered(question, draft)),
        (Key(Text("form-share-contact"), contact=True),),
        *([(*keep, *skip)] if keep else []),
        (Key(Text("form-back")), *(() if keep else skip), Key(leave_button(form, draft).label)),
    )


def review_screen(
    form: Form, draft: Draft, warning: Text | None, *, refusal: Refusal | None = None
) -> Screen:
    """Show all answers before submission, with buttons to submit, edit and leave.

    `warning` replaces the default heading. A single-question form lists no answers: the warning
    should quote the answer, and the user changes it by sending a new one.
    """
    said = [refused(refusal)] if refusal else []
    send = Button(Text(f"form-send-{form.name}"), Send(draft.version, draft.subject, form.name))
    head, leave = warning or Text("form-review"), leave_button(form, draft)
    if form.is_single:
        return screen(*said, head, Text("form-write-again"), buttons=[[send], [leave]])
    lines = Text.of("lines", lines=answer_lines(form, draft.answers))
    if form.takes_a_while:
        return screen(*said, head, lines, buttons=[[send], [_correct(draft), leave]])
    changes = in_rows(_changes(engine.told(form, draft.answers), draft))
    return screen(*said, head, lines, Text("form-change-line"), buttons=[[send], *changes, [leave]])


def confirmation(
    form: Form, draft: Draft, question: Question, *, refusal: Refusal | None = None
) -> Screen:
    """Show the answers extracted from one text (`question.confirms`) and ask if they are right."""
    said = [refused(refusal)] if refusal else []
    lines = tuple(line_of(q, draft.answers[q.key]) for q in _confirmed(form, draft, question))
    beside = question.offers(draft.answers).said
    right = [
        Button(Text(f"{question.labels}-{choice}"), Answer(draft.version, choice))
        for choice in question.choices
    ]
    return screen(
        *(*said, Text(f"question-{question.key}")),
        Text.of("lines", lines=(*lines, *([beside] if beside else []))),
        buttons=[right, [_correct(draft), leave_button(form, draft)]],
    )


def lines_to_change(form: Form, draft: Draft) -> Screen:
    """Ask which answer of the current review or confirmation step to edit, one button each."""
    question = engine.question_at(form, draft)
    shown = known = engine.told(form, draft.answers)
    if question:
        beside = tuple(q for q in known if q.key in question.beside)
        shown = _confirmed(form, draft, question) + beside
    back = Button(Text("form-back"), Resume(draft.subject, form.name))
    return screen(Text("form-which-line"), buttons=[*in_rows(_changes(shown, draft)), [back]])


def _confirmed(form: Form, draft: Draft, question: Question) -> tuple[Question, ...]:
    known = engine.told(form, draft.answers)
    return tuple(q for q in known if q.key in question.confirms and draft.answers.get(q.key))


def _correct(draft: Draft) -> Button:
    return Button(Text("form-correct"), ShowLines(draft.version))


def _changes(questions: tuple[Question, ...], draft: Draft) -> list[Button]:
    return [Button(Text(f"label-{q.key}"), ChangeAnswer(draft.version, q.key)) for q in questions]
