"""The last screen of a form, and the list of answers behind its "Edit"."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from bot.framework.chat_layout.pages import MAX_ITEMS_PER_PAGE
from bot.framework.feature import FormRoute
from bot.framework.forms import callbacks, engine, pickers, text_keys, views
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Question, Widget
from bot.framework.forms.questions import YES
from bot.framework.forms.rehearsal import CardChooser, Outgoing, QuotedCard
from bot.framework.i18n import restore_links
from bot.framework.policies import form_object_ids
from bot.framework.request import Request
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Closing,
    Markup,
    NotInChat,
    Quoted,
    Row,
    Screen,
    Table,
    Text,
    Value,
    joined,
    lines,
    screen,
)
from bot.lib.parsing.text import shorten_line

FIRST_EDIT_ROW = 3
_MAX_LISTED_CHARS = 45
"""How much of an answer the list of answers shows."""


class Loss(NamedTuple):
    """The labels of the two answers to a review that takes something away."""

    agree: Text
    """Such as "Change status". Its button is red."""
    keep: Text


@dataclass(frozen=True)
class Review:
    """A form's own wording of its last screen, returned by the `preview` of `Routes.form`."""

    question: Text
    """Such as "Call the meeting?". It is set in bold."""
    summary: Value = None
    """Who gets the thing, and when."""
    cards: CardChooser | None = None
    """Chooses the recipients' cards to quote, with their answers: usually `commonest_notice`.

    A form that tells anybody of anything needs it. If there turns out to be no card, as in a
    cluster without participants, the review lists all the answers.
    """
    under_answers: Value = None
    """A line right under the cards' answers."""
    edits: Sequence[Mapping[str, Text]] = ()
    """Rows of a chat's buttons that ask a question again, each {question key: label}."""
    quoted_keys: Collection[str] = ()
    """The questions that the summary and the cards cover. Other answers are listed."""
    warnings: Sequence[Text] = ()
    """They stand last."""
    hint: Text | None = None
    """A chat's line under the quotation, such as how to add a page to a scan."""
    buttons: Callable[[Draft], Sequence[Button]] = lambda _draft: ()
    """Returns further buttons, in the row of "Send" unless they have their own.

    Row 2 is free, and the rows of `edits` are numbered from `FIRST_EDIT_ROW`.
    """
    loss: Loss | None = None
    """Replaces the blue button and "Cancel", if these answers take something away."""
    alternative: Callable[[Draft], Button] | None = None
    """Returns a button that is as likely as "Send". It stands above that, and neither is blue."""
    refused_key: str = ""
    """A question whose answer would be refused, as a warning says. Its button replaces "Send"."""
    paper: object = None
    """What is issued, if the cards only sum it up. The press rests on its `repr` too."""


def review_screen(
    form: Form,
    draft: Draft,
    in_words: Answers,
    preview: Review | Text,
    submit: Button,
    outgoing: Outgoing,
) -> Screen:
    """Show what submitting will do, and the answers as they were understood.

    Args:
        in_words: The answers with names in place of ids.
        preview: A text is the opening as it stands. That of a form with one question should quote
            the answer, which is not listed.
        outgoing: What the recipients will get.
    """
    if isinstance(preview, Review):
        review = preview
        question = Text.of("form-review-question", question=review.question)
    else:
        review = Review(preview)
        question = preview
    summary = lines(review.summary)
    if outgoing.group_posts:
        summary = Text.of("review-with-groups", summary=summary, groups=outgoing.group_posts[0])
    questions = engine.applicable_questions(form, draft.state)
    listed = [question for question in questions if _is_worth_listing(form, draft, question)]
    unquoted = [question for question in listed if question.key not in review.quoted_keys]

    body: list[Block]
    if cards := outgoing.cards:
        quoted = [block for card in cards for block in quote_card(card)]
        if review.under_answers:
            quoted[-1] = lines(_list_answers(cards[-1]), review.under_answers)
        body = [question, *quoted, summary, views.answer_facts(unquoted, in_words)]
    else:
        facts = views.answer_facts(listed if review.cards else unquoted, in_words)
        body = [lines(question, summary), ChatOnly(Quoted(facts))]
        if listed:
            body.append(NotInChat(facts))
    hint = review.hint or _find_hint(form)
    return screen(
        *body,
        Closing(ChatOnly(hint), *list_notes(questions, in_words), *review.warnings),
        buttons=_list_buttons(form, draft, review, submit),
    )


def review_late_answer(request: Request, route: FormRoute, draft: Draft) -> Review:
    """Word the review of a form that has one only because its answer came late.

    The question may be days old, so the review names the form and the record that it is about.
    """
    form = route.form
    titles: list[Value] = [Capitalised(form.title)]
    for name, record_id in form_object_ids(route, draft.subject).items():
        if record_type := request.app.features.record_types.get(name):
            titles.append(record_type.title(record_type.get(request, record_id)))
    first = form.questions[0]
    in_words = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    answer = Text.of("form-late-answer", answer=views.display_answer(first, in_words))
    summary = lines(joined(*titles), answer)
    return Review(Text("form-late-review"), summary=summary, quoted_keys=[first.key])


def quote_card(card: QuotedCard) -> list[Block]:
    """Return the card for a chat and for a page, and last its answers and recipients."""
    text = Text.of("as-is", text=Markup(card.html))
    on_page = Callout("neutral", Text("review-card"), text=text)
    return [ChatOnly(Quoted(text)), NotInChat(on_page), lines(_list_answers(card), card.recipients)]


def _list_answers(card: QuotedCard) -> Text | None:
    if not card.answers:
        return None
    unbroken = [answer.replace(" ", "\N{NO-BREAK SPACE}") for answer in card.answers]
    return Text.of("review-answers", answers=joined(*unbroken))


def _list_buttons(form: Form, draft: Draft, review: Review, submit: Button) -> list[Button]:
    if review.refused_key:
        label = Text.of("form-mend", label=Text(text_keys.label_key(review.refused_key)))
        mend = Button(label, callbacks.EditAnswer(draft.version, review.refused_key))
        submit = mend.as_primary().chat_only()
    leave = views.leave_button(form, draft)
    if review.loss:
        submit = replace(submit, label=review.loss.agree).as_confirmation()
        leave = replace(leave, label=review.loss.keep)
    submit = submit.in_row(1)
    keyboard = []
    if review.alternative:
        keyboard.append(review.alternative(draft).in_row(1))
        submit = submit.demoted().in_row(2)
    keyboard.append(submit.in_row(0) if submit.is_confirmation else submit)  # beside the way out
    keyboard += _list_edit_buttons(form, draft, review)
    keyboard += [button.in_row(button.row or submit.row) for button in review.buttons(draft)]
    if not form.has_single_question:
        label = Text("form-correct-rest") if review.edits else Text("form-correct")
        edit = Button(label, callbacks.ShowAnswers(draft.version))
        keyboard.append(edit.as_fallback().chat_only())
    keyboard.append(leave.chat_only())
    return keyboard


def _list_edit_buttons(form: Form, draft: Draft, review: Review) -> list[Button]:
    """Return the named buttons of those questions that apply. A switch that is on is green."""
    questions = {each.key: each for each in engine.applicable_questions(form, draft.state)}
    buttons = []
    for row, labels in enumerate(review.edits, FIRST_EDIT_ROW):
        for key, label in labels.items():
            if key in questions:
                is_on = questions[key].widget is Widget.SWITCH and draft.answers.get(key) == YES
                edit = callbacks.EditAnswer(draft.version, key)
                buttons.append(Button(label, edit, is_chosen=is_on, row=row).chat_only())
    return buttons


def _is_worth_listing(form: Form, draft: Draft, question: Question) -> bool:
    """Leave out empty answers and untouched defaults, unless these are made from data."""
    answer = draft.answers.get(question.key)
    if form.has_single_question:
        return False
    return answer not in {None, "", question.default} or form.build_for is not None


def _find_hint(form: Form) -> Text | None:
    if form.has_single_question and not form.questions[0].is_picker:
        return Text("form-write-again")
    return None


def list_notes(questions: Sequence[Question], in_words: Answers) -> list[Text]:
    notes: list[Text] = []
    for question in questions:
        notes += question.notes(in_words)
    return notes


def answers_screen(request: Request, form: Form, draft: Draft) -> Screen:
    """List all the answers by number, each leading to its question.

    For an edit this may be the review too, so a changed answer that was cut is quoted in full.
    """
    in_words = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    translator = request.app.renderer.translator.for_chat(request.today)
    questions = list(engine.applicable_questions(form, draft.state))
    if len(questions) > MAX_ITEMS_PER_PAGE:
        questions.sort(key=_is_rarely_changed)

    rows = []
    cut_changes = []
    for question in questions:
        answer = draft.answers.get(question.key)
        displayed = views.display_answer(question, in_words)
        text = restore_links(translator.to_plain_text(displayed, request.language)).strip()
        line = shorten_line(text.replace("\n", " …\n").partition("\n")[0], _MAX_LISTED_CHARS)
        if line.split() != text.split() and answer != draft.initial_answers.get(question.key):
            cut_changes.append(question)
        title = Text.of("form-listed-answer", label=text_keys.label_of(question), value=line)
        row = Row(title, link=callbacks.EditAnswer(draft.version, question.key))
        if question.widget is Widget.SWITCH:
            row = replace(row, is_chosen=answer == YES)
        rows.append(row)

    listing = screen(Text("form-what-to-change"), Table(rows, lambda row: row))
    if not form.is_edit:
        return listing
    changes = Quoted(views.answer_facts(cut_changes, in_words))
    listing = listing.append_buttons(*form.related_pages(request, draft.subject))
    return listing.append(changes, *list_notes(questions, in_words))


def _is_rarely_changed(question: Question) -> bool:
    return question.is_review_only and question.widget is not Widget.SWITCH
