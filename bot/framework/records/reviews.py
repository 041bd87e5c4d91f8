"""The reviews of an edit and of a cancellation, which quote the messages that will be sent."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import chain
from typing import Any

from bot.framework.forms import engine, pickers, text_keys, views
from bot.framework.forms.callbacks import ShowAnswers, SubmitForm, SubmitSilently
from bot.framework.forms.engine import Answers, Draft, InputKind, Question, Tell
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice, rehearse
from bot.framework.forms.reviews import Review, list_notes, quote_card
from bot.framework.records import copies, editing, history
from bot.framework.records.declaration import CancelText, RecordType, TellingChoice, type_of
from bot.framework.records.models import Record
from bot.framework.request import Notification, Request
from bot.framework.screen import Block, Button, Closing, Screen, Text, Value, joined, lines, screen
from bot.lib.parsing.rich_text import strip_html

MAX_NAMED_RECIPIENTS = 3


def review_edit(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    """Name the record, its old and new values and what follows, and ask whether to tell of it."""
    record = record_type.get(request, draft.subject)
    form = request.app.forms[draft.form].form
    current = record_type.read_answers(request, record)
    changed = editing.find_changes(request, record, draft)
    applicable = engine.applicable_questions(form, draft.answers)
    questions = [question for question in applicable if question.key in changed]
    old = pickers.answers_in_words(request, form, current, draft.subject)
    new = pickers.answers_in_words(request, form, draft.answers, draft.subject)

    in_any_case = []
    if record_type.messages.offer_to_tell_more(request, record, changed):
        in_any_case = _quote_messages(request, draft, is_silent=True)
    messages = [each for each in _quote_messages(request, draft) if each not in in_any_case]
    changes = [_describe_change(each, old, new, is_quoted=bool(messages)) for each in questions]
    prompt, buttons = _ask_whether_to_tell(
        request, record, draft, questions, changed, has_messages=bool(messages)
    )
    if prompt and messages:
        [telling] = (each for each in buttons if type(each.callback) is SubmitForm)
        messages.insert(0, [Text.of("record-if-told", button=telling.label)])
    warnings = record_type.editing.warn_of_edit(request, record, {**current, **changed})

    more = Button(Text("form-correct-rest"), ShowAnswers(draft.version))
    return screen(
        Text.of("record-edit-sure", title=record_type.title(record)),
        *changes,
        *chain(*in_any_case, *messages),
        Closing(*list_notes(applicable, new), *warnings, prompt),
        buttons=[
            *buttons,
            more.as_fallback().chat_only(),
            views.leave_button(form, draft).chat_only(),
        ],
    )


def _describe_change(question: Question, old: Answers, new: Answers, *, is_quoted: bool) -> Text:
    """Return the old and new value. A long text stands in full once: here, or in a message."""
    was: object = views.display_answer(question, old)
    will_be: object = views.display_answer(question, new)
    if question.input_kind is InputKind.FORMATTED:
        old_text = strip_html(old.get(question.key, ""))
        was, excerpt = history.differing_parts(old_text, strip_html(new[question.key]))
        if is_quoted:
            will_be = excerpt
    return Text.of("record-change", label=text_keys.label_of(question), old=was, new=will_be)


def _ask_whether_to_tell(
    request: Request,
    record: Record,
    draft: Draft,
    questions: Sequence[Question],
    changed: Answers,
    *,
    has_messages: bool,
) -> tuple[Text | None, list[Button]]:
    """Return the last question about the changes to these answers, and the buttons that save."""
    submit = SubmitForm(draft.version, draft.subject, draft.form)
    submit_silently = SubmitSilently(draft.version, draft.subject, draft.form)

    def ask(choice: TellingChoice) -> tuple[Text, list[Button]]:
        yes = Button(Text(choice.yes_key), submit)
        no = Button(Text(choice.no_key), submit_silently)
        if choice.is_no_first:
            return choice.question, [no.in_row(1), yes.in_row(2)]
        return choice.question, [yes.in_row(1), no.in_row(2)]

    record_type = type_of(request, record)
    messages = record_type.messages
    if offer := messages.offer_to_tell_more(request, record, changed):
        return ask(offer)
    told = [question for question in questions if question.tell is not Tell.NEVER]
    stays_over = editing.is_over(request, record) and not has_messages
    if not told or stays_over or not editing.has_readers(request, record):
        label = Text("record-save-and-tell") if has_messages else Text("record-save")
        return None, [Button(label, submit).as_primary().in_row(1)]
    file_keys = editing.list_file_keys(record_type)
    if any(each.tell is Tell.ALWAYS or each.key in file_keys for each in told):
        return None, [Button(Text("record-save-and-tell"), submit).as_primary().in_row(1)]
    key = "record-tell-of-notice" if messages.notice else "record-tell-of-card"
    return ask(TellingChoice(Text(key)))


def _quote_messages(
    request: Request, draft: Draft, *, is_silent: bool = False
) -> list[list[Block]]:
    """Return the blocks of each kind of message that saving would send: who gets it, and what."""
    captions = []

    def choose(rehearsal: Rehearsal) -> list[Screen]:
        screens = []
        for group in _group_new_messages(rehearsal):
            key = "record-correction-goes" if group[0].kind is copies.CHANGED else "record-goes"
            is_delayed = group[0].rehearsed_at != request.now
            caption = Text.of(key, count=len(group), delayed=int(is_delayed))
            captions.append(lines(caption, *_name_recipients(rehearsal.request, group)))
            screens += commonest_notice(replace(rehearsal, notifications=group))
        return screens

    outgoing = rehearse(request, request.app.forms[draft.form], draft, choose, is_silent=is_silent)
    messages: list[list[Block]] = []
    for caption, card in zip(captions, outgoing.cards, strict=False):
        messages.append([caption, *quote_card(card)])
    messages.extend([post] for post in outgoing.group_posts)
    return messages


def _name_recipients(request: Request, messages: Sequence[Notification]) -> list[Value]:
    """Name a few recipients with their organisations. Only staff may see everybody's people."""
    if len(messages) > MAX_NAMED_RECIPIENTS or not request.actor.is_organiser:
        return []
    names: list[Value] = []
    for message in messages:
        person = request.store.people.get(message.recipient.person_id)
        organisations = request.store.organisations.list_for_person(person.id)
        names.append(joined(person.name, *(each.name for each in organisations)))
    return names


def _group_new_messages(rehearsal: Rehearsal) -> list[list[Notification]]:
    """Return the messages to people by kind, without the edits and deletions of earlier ones.

    Nobody is listed twice for a kind: a rehearsal queues nothing, so its jobs may repeat a message.
    """
    by_kind: dict[tuple[str, bool], dict[int, Notification]] = defaultdict(dict)
    for notification in rehearsal.notifications:
        person_id = notification.recipient.person_id
        if not notification.replaces_message_id:
            kind = (notification.kind.name, notification.is_for_owner)
            by_kind[kind].setdefault(person_id, notification)
    return [list(by_person.values()) for by_person in by_kind.values()]


def _choose_cancellation_notice(rehearsal: Rehearsal) -> list[Screen]:
    largest = max(_group_new_messages(rehearsal), key=len, default=[])
    return commonest_notice(replace(rehearsal, notifications=largest))


def review_cancellation(record_type: RecordType[Any], request: Request, draft: Draft) -> Review:
    """Quote the notice of a cancellation, and say what will be lost."""
    record = record_type.get(request, draft.subject)
    question_key = record_type.removal.cancel_text_key(CancelText.WARNING)
    summary = editing.describe_loss(request, record)
    if not editing.has_readers(request, record):  # otherwise their notice has the reason
        summary.insert(0, Text.of("record-reason", reason=draft.answers[editing.REASON_KEY]))
    return Review(
        Text.of(question_key, title=record_type.title(record)),
        summary=lines(*summary),
        cards=_choose_cancellation_notice,
    )
