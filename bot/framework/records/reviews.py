"""The reviews of an edit and of a cancellation, which quote the messages that will be sent."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from bot.framework.forms import engine, pickers, reading, views
from bot.framework.forms.callbacks import EditAnswer, ShowAnswers, SubmitForm, SubmitSilently
from bot.framework.forms.draft import Draft, FormState
from bot.framework.forms.question_types import InputKind, Question
from bot.framework.forms.questions import MOVE_REASON
from bot.framework.forms.rehearsal import (
    Rehearsal,
    commonest_notice,
    describe_recipients,
    rehearse,
    rehearse_consequences,
)
from bot.framework.forms.reviews import Review, list_notes, quote_card
from bot.framework.forms.text_keys import label_key
from bot.framework.records import editing, history
from bot.framework.records.declaration import CancelText, RecordType, TellingChoice
from bot.framework.records.models import Subject
from bot.framework.request import Notification, Request
from bot.framework.screen import Block, Button, ChatOnly, Closing, Screen, Text, lines, screen


def needs_review(record_type: RecordType[Any], request: Request, draft: Draft) -> bool:
    """Return whether an edit waits for a last press. Any other is saved with its last answer.

    It does if somebody would be told, if there is a warning, or if it came from a message or file.
    """
    if not draft.has_changes:
        return request.is_in_chat  # which lists the fields
    questions = _list_changed_questions(record_type, request, draft)
    return bool(
        reading.TEXTS_KEY in draft.answers
        or (request.is_in_chat and any(question.accepts_files for question in questions))
        or _list_warnings(record_type, request, draft)
        or _quote_messages(record_type, request, draft)
        or rehearse_consequences(request, request.app.forms[draft.form], draft)
    )


def review_edit(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    """Show each change once, in the recipients' message if it is there, and offer to save."""
    record = record_type.get(request, draft.subject)
    form = request.app.forms[draft.form].form
    changed = editing.find_changes(request, record, draft)
    messages = _quote_messages(record_type, request, draft)
    is_told_of_move = bool(messages) and record_type.editing.move_key in changed

    current = record_type.read_answers(request, record)
    old = pickers.answers_in_words(request, form, current, draft.subject)
    new = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    told_keys = {record_type.editing.move_key}
    if editing.has_readers(request, record):
        told_keys |= editing.list_keys_to_tell(request, record, draft)
    asked_before = {
        question.key for question in engine.applicable_questions(form, FormState(current))
    }
    changes = []
    for question in _list_changed_questions(record_type, request, draft):
        if messages and question.key in told_keys:
            continue
        if question.choices and question.key not in asked_before and not old[question.key]:
            # The edit itself raised this question, such as "The same person, or a successor?".
            label = Text(label_key(question.key))
            value = views.display_answer(question, new)
            changes.append(Text.of("form-line", label=label, value=value))
        else:
            changes.append(history.was_and_now(question, old[question.key], new[question.key]))

    choice = record_type.messages.offer_to_tell_more(request, record, changed)
    if messages and not (choice or _quote_messages(record_type, request, draft, is_silent=True)):
        choice = TellingChoice(Text("record-ask-to-tell"))
    submit = SubmitForm(draft.version, draft.subject, draft.form)
    if choice:
        question_text = choice.question
        silently = SubmitSilently(draft.version, draft.subject, draft.form)
        buttons = [
            Button(Text(choice.yes_key), submit, row=1),
            Button(Text(choice.no_key), silently, row=2),
        ]
    else:
        question_text = Text.of("record-edit-sure", title=record_type.title(record))
        label = Text("record-save-and-tell" if messages else "record-save")
        if is_told_of_move:
            question_text = Text.of("record-move-sure", type=record_type.name)
            label = Text("record-move-and-tell")
        save = Button(label, submit, row=1).as_primary()
        if not messages and _describe_dropped(record_type, request, draft):
            save = save.as_confirmation()
        buttons = [save]
    new_date = None
    if is_told_of_move:
        # The quoted card opens with the date, but may be taller than a phone's screen.
        question = form.questions_by_key[record_type.editing.move_key]
        new_date = Text.of("record-moves-to", date=views.display_answer(question, new))
        give_reason = Button(Text("move-give-reason"), EditAnswer(draft.version, MOVE_REASON))
        buttons.append(give_reason.in_row(3).chat_only())

    more = Button(Text("form-correct-rest"), ShowAnswers(draft.version))
    return screen(
        question_text,
        *changes,
        *messages,
        Closing(ChatOnly(new_date), *_list_warnings(record_type, request, draft)),
        buttons=[
            *buttons,
            more.as_fallback().chat_only(),
            views.leave_button(form, draft).chat_only(),
        ],
    )


def _list_changed_questions(
    record_type: RecordType[Any], request: Request, draft: Draft
) -> list[Question]:
    changed = editing.find_changes(request, record_type.get(request, draft.subject), draft)
    applicable = engine.applicable_questions(record_type.editing.form, draft.state)
    return [question for question in applicable if question.key in changed]


def _list_warnings(record_type: RecordType[Any], request: Request, draft: Draft) -> list[Text]:
    """Return the notes on the changed answers, and what the edit will erase or take away."""
    record = record_type.get(request, draft.subject)
    form = request.app.forms[draft.form].form
    in_words = pickers.answers_in_words(request, form, draft.answers, draft.subject)
    notes = list_notes(_list_changed_questions(record_type, request, draft), in_words)
    changed = editing.find_changes(request, record, draft)
    answers = {**record_type.read_answers(request, record), **changed}
    dropped = _describe_dropped(record_type, request, draft)
    return [*notes, *dropped, *record_type.editing.warn_of_edit(request, record, answers)]


def _describe_dropped(record_type: RecordType[Any], request: Request, draft: Draft) -> list[Text]:
    """Return the warning that quotes the other answers and the files which an edit drops, if any.

    For example, turning off "Power of attorney" drops its number, its dates and its scan. An answer
    that is only its question's default is no loss.
    """
    record = record_type.get(request, draft.subject)
    old = FormState(record_type.read_answers(request, record))
    new = old.updated(editing.find_changes(request, record, draft))
    dropped = []
    for question in record_type.editing.form.questions:
        answer = old.get(question.key, "")
        if answer in {"", question.default} or not question.when(old):
            continue
        if not question.when(new):
            lost = answer
        elif question.input_kind is InputKind.FILE:
            kept = new[question.key].split()
            lost = " ".join(reference for reference in answer.split() if reference not in kept)
        else:
            continue
        if lost:
            in_words = pickers.in_words(request, question, lost, draft.subject)
            dropped.append(views.answer_line(question, in_words))
    if not dropped:
        return []
    return [Text.of("record-edit-drops", answers=lines(*dropped))]


def _quote_messages(
    record_type: RecordType[Any], request: Request, draft: Draft, *, is_silent: bool = False
) -> list[Block]:
    """Quote the commonest message of each kind that saving would send, and say who gets it when."""
    captions = []

    def is_about_another(notification: Notification) -> bool:
        """Recognise the news of another record, which a job that gathers news sends too."""
        if notification.about is None:
            return False
        about = Subject.of(notification.about)
        return about.type == record_type.name and about.id != draft.subject

    def choose(rehearsal: Rehearsal) -> list[Screen]:
        screens = []
        own = [each for each in rehearsal.notifications if not is_about_another(each)]
        for group in _group_new_messages(own):
            captions.append(describe_recipients(request, group))
            screens += commonest_notice(replace(rehearsal, notifications=group))
        return screens

    outgoing = rehearse(request, request.app.forms[draft.form], draft, choose, is_silent=is_silent)
    blocks: list[Block] = []
    for caption, card in zip(captions, outgoing.cards, strict=False):
        blocks += [*quote_card(card), caption]
    return [*blocks, *outgoing.group_posts]


def _group_new_messages(notifications: Sequence[Notification]) -> list[list[Notification]]:
    """Return the messages to people by kind, without the edits and deletions of earlier ones.

    Nobody is listed twice for a kind: a rehearsal queues nothing, so its jobs may repeat a message.
    """
    by_kind: dict[str, dict[int, Notification]] = defaultdict(dict)
    for notification in notifications:
        person_id = notification.recipient.person_id
        if not notification.replaces_message_id:
            by_kind[notification.kind.name].setdefault(person_id, notification)
    return [list(by_person.values()) for by_person in by_kind.values()]


def _choose_cancellation_notice(rehearsal: Rehearsal) -> list[Screen]:
    largest = max(_group_new_messages(rehearsal.notifications), key=len, default=[])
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
