"""Creating, editing, deleting and cancelling a record of any declared type."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import datetime
from hashlib import sha256
from itertools import takewhile
from typing import Any

from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirmation
from bot.framework.forms import engine, pickers, text_keys
from bot.framework.forms.draft import (
    Answers,
    Control,
    Draft,
    FormState,
    merge,
)
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Tell, Widget
from bot.framework.forms.questions import MOVE_REASON, covering_text, text_question
from bot.framework.forms.services import open_form_with_defaults, save_and_show_step
from bot.framework.policies import authorise_callback
from bot.framework.records import access, call_list, callbacks, copies, history, responses
from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.corrections import build_correction, correction_key, undoing_key
from bot.framework.records.declaration import CancelText, RecordType, marker_of, type_of
from bot.framework.records.models import (
    CORRECTION_WINDOW,
    MAX_DAILY_CORRECTIONS,
    URGENT_PERIOD,
    Action,
    Change,
    Copy,
    Record,
    Subject,
)
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.rollback import rolled_back
from bot.framework.screen import Attachments, Button, Heading, Screen, Text, screen
from bot.lib.parsing.text import reason_parser
from bot.lib.refusal import Refusal

MAX_REASON_CHARS = 500
REASON_KEY = "record_reason"
"""The key of the question why a record is cancelled."""
TELL_CHANGES_JOB = "notify of changes"

CopyUpdater = Callable[[Context, Record], None]
"""`copies.update_copies` or, if many records are edited at once, `copies.schedule_update`."""


def edit_form(record_type: RecordType[Any]) -> Form:
    """Build the form that edits a record, from the questions of the one that creates it.

    The reason for a move stands under the date and what goes with it, such as the place.
    """
    questions = list(record_type.editing.form.questions)
    if record_type.editing.move_key:
        date = record_type.editing.form.questions_by_key[record_type.editing.move_key]
        position = questions.index(date) + 1
        with_date = takewhile(lambda each: each.tell is Tell.ALWAYS, questions[position:])
        position += len(list(with_date))
        questions.insert(position, replace(covering_text(MOVE_REASON), tell=Tell.ALWAYS))
    return Form(
        record_type.edit_form_name,
        tuple(questions),
        is_edit=True,
        is_sent_at_once=True,
        custom_title=Text.of("record-editing", kind=record_type.label),
        submit_label=Text("page-next" if record_type.messages.notice else "record-save"),
        related_pages=record_type.editing.related_pages,
        find_unusable_choices=record_type.editing.form.find_unusable_choices,
        read=record_type.editing.form.read,
        read_uses_store=record_type.editing.form.read_uses_store,
    )


def cancel_form(record_type: RecordType[Any]) -> Form:
    """Build the form that asks why a record is cancelled, in the wording of its type."""
    removal = record_type.removal
    reason = text_question(REASON_KEY, reason_parser(MAX_REASON_CHARS), Widget.TEXTAREA)
    reason = replace(reason, prompt_key=lambda _answers: f"{removal.cancel_wording}_reason")
    return Form(
        record_type.cancel_form_name,
        (reason,),
        is_irreversible=True,
        is_destructive=True,
        custom_title=Text.of(
            removal.cancel_text_key(CancelText.FORM_TITLE), kind=record_type.label
        ),
        submit_label=Text(removal.cancel_text_key(CancelText.SUBMIT_BUTTON)),
    )


def created(request: Request, record_type: RecordType[Any], record_id: int) -> Screen:
    """Do what `announce_created` does, and return the record's card."""
    return access.show_card(request, announce_created(request, record_type, record_id))


def announce_created(request: Request, record_type: RecordType[Any], record_id: int) -> Record:
    """Journal a new record, send its notice to the audience, and return it."""
    record: Record = record_type.get(request, record_id)
    request.store.changes.add(Subject.of(record), Action.CREATED, request.actor.id, request.now)
    request.audit(f"{record_type.name} created", **{record_type.name: record_id})
    _share_files(request, record)
    copies.send_notice(request, record)
    return record


def get_uncancelled(record_type: RecordType[Any], request: Request, record_id: int) -> Record:
    """Return a record; raise Refusal if it has been deleted or cancelled."""
    record: Record = record_type.get(request, record_id)
    if access.is_cancelled(request, record):
        raise Refusal("record-is-cancelled")
    return record


# Editing


def start_editing(request: Request, callback: callbacks.EditRecord) -> Screen:
    record_type = type_of(request, callback.subject)
    record = get_uncancelled(record_type, request, callback.record_id)
    if not record_type.list_editable(request, record):
        raise Refusal("record-is-fixed")
    form = request.app.forms[record_type.edit_form_name].form
    return open_form_with_defaults(request, form, callback.record_id, step=callback.question_key)


def initial_answers(record_type: RecordType[Any], request: Request, record_id: int) -> FormState:
    """Return the answers with which the edit form opens, hiding what the user may not change.

    A required question without an answer is left out, so that it is asked once it applies.

    Raises:
        KeyError: If the record type gives an answer for which its form has no question.
    """
    record = record_type.get(request, record_id)
    editable = record_type.list_editable(request, record)
    questions = record_type.editing.form.questions
    unknown_keys = editable.keys() - record_type.editing.form.questions_by_key.keys()
    if unknown_keys:
        raise KeyError(
            f"`to_answers` of {record_type.name} gives {unknown_keys}; its form does not"
        )

    answers = {}
    hidden_keys = []
    for question in questions:
        if question.key not in editable:
            hidden_keys.append(question.key)
        elif editable[question.key] or question.optional:
            answers[question.key] = editable[question.key]
    if record_type.editing.move_key in hidden_keys:
        hidden_keys.append(MOVE_REASON)
    return FormState(answers).hiding(*hidden_keys)


def ask_again(
    record_type: RecordType[Any], key: str, request: Request, draft: Draft, answer: str
) -> Screen | None:
    """Check that nobody else has changed a field that the user is changing too.

    If somebody has, ask the question again with their value, and quote the user's `answer`. If the
    field can no longer be changed at all, say so and go on without it. None means no conflict.
    """
    form = request.app.forms[draft.form].form
    initial_answer = draft.initial_answers.get(key, "")
    submitted = engine.answers_to_submit(form, draft.state)
    record = record_type.get(request, draft.subject)
    current = record_type.list_editable(request, record)
    is_changed_by_user = key in submitted and submitted[key] != initial_answer
    is_saved_already = record_type.read_answers(request, record).get(key) == answer
    if not is_changed_by_user or is_saved_already or current.get(key) == initial_answer:
        return None

    is_still_editable = key in current
    fresh_answers = initial_answers(record_type, request, draft.subject)
    newly_hidden = [] if is_still_editable else [key]
    control = draft.control.hiding(*newly_hidden)
    updates = {key: fresh_answers.get(key)}
    draft = replace(
        draft,
        answers=merge(draft.answers, updates),
        initial_answers=merge(draft.initial_answers, updates),
        control=control,
        initial_control=draft.initial_control.hiding(*control.hidden),
    )

    question = form.questions_by_key[key]
    label = Text(text_keys.label_key(key))
    yours = history.display(question, pickers.in_words(request, question, answer))
    if is_still_editable:
        draft = engine.jump_to_question(form, draft, key)
        refusal = Refusal("record-changed-meanwhile", label=label, yours=yours)
    else:
        draft = engine.advance(form, draft)
        refusal = Refusal("record-fixed-meanwhile", label=label, yours=yours)
    return save_and_show_step(request, draft, refusal=refusal)


def find_changes(request: Request, record: Record, draft: Draft) -> Answers:
    """Return the answers that the user has changed, and that the record does not have already."""
    editable = type_of(request, record).list_editable(request, record)
    changed = {}
    for key, answer in draft.answers.items():
        if key in editable and answer not in {editable[key], draft.initial_answers.get(key, "")}:
            changed[key] = answer
    return changed


def has_readers(context: Context, record: Record) -> bool:
    """Return whether anybody but the user has the record, and so can be told of a correction."""
    return bool(copies.list_addressees(context, record).keys() - {context.actor_id})


def _list_news_keys(request: Request, draft: Draft, old: Record, saved: Record) -> set[str]:
    """Return the questions whose change readers are told of. Once it is over, only added files."""
    record_type = type_of(request, saved)
    keys = set()
    if not (is_over(request, old) and is_over(request, saved)):
        keys = list_keys_to_tell(request, old, draft)
    if set(record_type.files(old)) < set(record_type.files(saved)):
        keys |= list_file_keys(record_type)
    return keys


def is_over(context: Context, record: Record) -> bool:
    """Return whether a record's `Messages.useful_until` has come."""
    useful_until = type_of(context, record).messages.useful_until(record)
    return useful_until is not None and useful_until <= context.now


def save_edit(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    """Save the answers that the user changed, record them, and correct the copies that were sent.

    Recipients are told, unless `Control.is_silent` is set and the changed questions allow that.
    Returns the record's card or, if a file was taken out of a sent record, its history.
    """
    draw_reply = _save_changes(record_type, request, draft, copies.update_copies)
    return draw_reply()


def _save_changes(
    record_type: RecordType[Any], request: Request, draft: Draft, update_copies: CopyUpdater
) -> Callable[[], Screen]:
    """Do the work of `save_edit`, and return the function that draws its reply."""
    record = record_type.get(request, draft.subject)
    subject = Subject.of(record)
    current = record_type.read_answers(request, record)
    changed = find_changes(request, record, draft)
    if not changed:
        return lambda: access.show_card(request, record).prepend(Text("form-unchanged"))

    request.use_daily_quota("edit", f"{subject.key}:{request.actor.id}", MAX_DAILY_CORRECTIONS)
    old_addressees = copies.list_addressees(request, record)
    was_read = has_readers(request, record)
    old_times = _list_times(request, record)
    successor_id = record_type.editing.save(request, record, {**current, **changed})
    if successor_id:
        successor = Subject(subject.type, successor_id)
        return lambda: access.show_card(request, successor).prepend(record_type.replaced_text)

    saved = record_type.get(request, record.id)
    keys_to_tell: set[str] = set()
    if was_read:
        keys_to_tell = _list_news_keys(request, draft, record, saved) & changed.keys()
    _add_to_history(request, subject, old=current, changed=changed, keys_to_tell=keys_to_tell)
    if reason := draft.answers.get(MOVE_REASON):
        request.store.changes.add(
            subject,
            Action.EDITED,
            request.actor.id,
            request.now,
            field=MOVE_REASON,
            new_value=reason,
            needs_notice=bool(keys_to_tell),
        )
    record_type.messages.tell_more(request, record, changed, draft)
    _audit(request, subject, Action.EDITED, changed)
    if keys_to_tell:
        _schedule_correction(request, saved, old_times)

    _share_files(request, saved)
    update_copies(request, saved)
    copies.send_notice(request, saved, except_ids=old_addressees)
    removed_files = _delete_unlisted_files(request, record, saved)

    def draw_reply() -> Screen:
        if removed_files and old_addressees:
            response = history.history_screen(request, subject)  # it shows the recall
        else:
            response = access.show_card(request, saved)
        if keys_to_tell:
            response = _with_whom_to_call(request, saved, response)
        return response.prepend(Text("record-saved"))

    return draw_reply


def _list_times(context: Context, record: Record) -> set[datetime]:
    """Return the times that a record announces or, if it names only a day, when answers are due."""
    record_type = type_of(context, record)
    answers = record_type.read_answers(context, record)
    times = set()
    for question in record_type.editing.form.questions:
        answer = answers.get(question.key)
        if answer and question.widget is Widget.DATETIME and question.tell is Tell.ALWAYS:
            times.add(datetime.fromisoformat(answer))
    return times or {response.due_at for response in responses.list_for(context, record)}


def _schedule_correction(context: Context, record: Record, old_times: set[datetime]) -> None:
    """Wait for further edits, unless the old or new start or deadline is near."""
    tell_at = context.now + CORRECTION_WINDOW
    times = old_times | _list_times(context, record)
    if any(abs(at - context.now) <= URGENT_PERIOD for at in times):
        tell_at = context.now
    context.store.jobs.schedule(TELL_CHANGES_JOB, Subject.of(record).key, tell_at)


def _with_whom_to_call(request: Request, saved: Record, response: Screen) -> Screen:
    """List, above a response, those whom no message about the record will reach."""
    calls = call_list.whom_to_call(request, saved)
    if calls:
        response = replace(response.prepend(*calls), live=None)  # a refresh would drop them
    return response


def list_keys_to_tell(request: Request, record: Record, draft: Draft) -> set[str]:
    """Return the keys of the questions whose change, in this edit, a correction would name."""
    record_type = type_of(request, record)
    is_requested = not draft.control.is_silent or _is_move_for_audience(request, record, draft)
    keys = set(record_type.editing.always_told(request, record))
    for question in record_type.editing.form.questions:
        if question.tell is Tell.ALWAYS or (question.tell is Tell.ON_REQUEST and is_requested):
            keys.add(question.key)
    return keys - list_file_keys(record_type)


def _is_move_for_audience(request: Request, record: Record, draft: Draft) -> bool:
    """Return whether the editor is asked only who else hears of a move, as in "Tell its owner".

    The audience then gets all that the review shows, whichever she answers.
    """
    record_type = type_of(request, record)
    changed = find_changes(request, record, draft)
    choice = record_type.messages.offer_to_tell_more(request, record, changed)
    return choice is not None and record_type.editing.move_key in changed


def list_file_keys(record_type: RecordType[Any]) -> set[str]:
    """Return the questions whose change sends the notice again: Telegram cannot edit its files."""
    if record_type.messages.notice is None:
        return set()
    return {each.key for each in record_type.editing.form.questions if each.accepts_files}


def _add_to_history(
    request: Request,
    subject: Subject,
    *,
    old: Answers,
    changed: Answers,
    keys_to_tell: Collection[str],
) -> None:
    """Add an entry for each changed answer, in the order of the form."""
    for question in type_of(request, subject).editing.form.questions:
        if question.key in changed:
            request.store.changes.add(
                subject,
                Action.EDITED,
                request.actor.id,
                request.now,
                field=question.key,
                old_value=pickers.in_words(request, question, old[question.key]),
                new_value=pickers.in_words(request, question, changed[question.key]),
                needs_notice=question.key in keys_to_tell,
            )


def edit_record(
    request: Request,
    record: Record,
    answers: Answers,
    update_copies: CopyUpdater = copies.update_copies,
) -> None:
    """Save checked answers as "Correct it without telling" would. The caller authorises."""
    record_type = type_of(request, record)
    get_uncancelled(record_type, request, record.id)
    draft = Draft(
        record_type.editing.form.name, record.id, answers=answers, control=Control(is_silent=True)
    )
    _save_changes(record_type, request, draft, update_copies)


def _audit(request: Request, subject: Subject, action: Action, values: Answers) -> None:
    """Journal a change with the fields' names and a hash of the values: it is never erased."""
    request.audit(
        f"{subject.type} {action}",
        **{subject.type: subject.id},
        fields=" ".join(values),
        sha256=sha256("\0".join(values.values()).encode()).hexdigest(),
    )


def _share_files(context: Context, record: Record) -> None:
    """Mark a record's files as shared, so that they outlast the erasure of whoever sent them."""
    for reference in type_of(context, record).files(record):
        context.store.files.mark_shared(reference)


def _delete_unlisted_files(context: Context, old: Record, new: Record | None) -> Collection[str]:
    """Delete the files that the record no longer lists, and return their references."""
    record_type = type_of(context, old)
    removed = set(record_type.files(old))
    if new is not None:
        removed -= set(record_type.files(new))
    context.store.files.delete_unused(removed)
    return removed


def tell_changes(job: JobContext) -> None:
    """Send one "was / now" message for the edits that those who have a record must hear of.

    If files were added too, it carries the files and takes the notice's place. If that is the only
    change, the notice itself is sent again.
    """
    subject = Subject.from_key(job.key)
    record_type = type_of(job, subject)
    changes = job.store.changes.take_to_tell(subject)
    try:
        record = record_type.load(job, subject.id)
    except Refusal:  # it has been merged into another since
        return
    if record is None or not changes:
        return
    if job.has_failed and is_over(job, record):
        return
    file_keys = list_file_keys(record_type)
    besides_files = [change for change in changes if change.field not in file_keys]
    if history.describe_net_changes(job, record, besides_files):
        _send_correction(job, record, changes)
        return
    if besides_files:
        _tell_of_undoing(job, record, besides_files)
    copies.update_copies(job.on_behalf_of(changes[-1].author_id), record)


def _send_correction(job: JobContext, record: Record, changes: Sequence[Change]) -> None:
    subject = Subject.of(record)
    record_type = type_of(job, record)
    date_changes = [change for change in changes if change.field == record_type.editing.move_key]
    if history.describe_net_changes(job, record, date_changes):
        copies.post_new_date(job, record, date_changes[-1].at)

    notices = copies.list_notices(job, record)
    skipped_ids = _list_already_informed(job, subject, changes, notices)
    addressees = copies.list_addressees(job, record)
    if record_type.messages.notice:  # whoever has joined since needs the notice, not its correction
        earlier_ids = copies.send_notice_to_newcomers(job, record)
        skipped_ids |= addressees.keys() - earlier_ids

    unseen = _list_unseen_changes(job, subject, changes, notices)
    messages = _build_corrections(job, record, changes, parts=set(unseen.values()))
    skipped_ids |= {person_id for person_id, part in unseen.items() if part not in messages}
    answers = ReadersAnswers(job, record)
    told_ids = addressees.keys() - skipped_ids
    their_notices = [copy for copy in notices if copy.person_id in told_ids]
    replaced_ids = copies.remove_incomplete(job, record, their_notices)
    as_editor = job.on_behalf_of(changes[-1].author_id)
    if list_file_keys(record_type) & {change.field for change in changes}:
        copies.update_copies(as_editor, record)

    files = Attachments(" ".join(record_type.files(record)))
    notifications = []
    for person_id in sorted(told_ids):
        their_changes = unseen.get(person_id, tuple(changes))
        correction = answers.show(person_id, messages[their_changes](person_id))
        key = correction_key(their_changes)
        kind = copies.CHANGED
        if person_id in replaced_ids:
            correction = correction.append(files)
            kind = copies.NOTICE
        notifications.append(
            Notification(addressees[person_id], correction, kind, key, about=record)
        )
    as_editor.notify_each(notifications)


def _list_unseen_changes(
    context: Context, subject: Subject, changes: Sequence[Change], notices: Sequence[Copy]
) -> dict[int, tuple[Change, ...]]:
    """Return {person id: the later changes} for whoever joined the audience amid these changes.

    The earlier ones, with their old values and their reason, were not sent to that person.
    """
    created_at = context.store.changes.list_for(subject)[-1].at
    earlier_holder_ids = context.store.copies.list_replaced_ids(subject, since=changes[0].at)
    unseen = {}
    for copy in notices:
        has_joined = created_at < copy.due_at and changes[0].at <= copy.due_at
        if has_joined and copy.person_id not in earlier_holder_ids:
            unseen[copy.person_id] = tuple(each for each in changes if each.at > copy.due_at)
    return unseen


def _build_corrections(
    context: Context,
    record: Record,
    changes: Sequence[Change],
    *,
    parts: Collection[tuple[Change, ...]],
) -> dict[tuple[Change, ...], Callable[[int], Screen]]:
    """Return the message about all the changes, and about each part of them that has any news.

    Only the first may do what it announces, such as dropping the answers to an old date.
    """
    lines = history.describe_net_changes(context, record, changes)
    messages = {tuple(changes): build_correction(context, record, changes, lines=lines)}
    for part in parts:
        if lines := history.describe_net_changes(context, record, part):
            with rolled_back(context):
                messages[part] = build_correction(context, record, part, lines=lines)
    return {part: copies.fit_to_readers(context, record, each) for part, each in messages.items()}


def _tell_of_undoing(context: Context, record: Record, changes: Sequence[Change]) -> None:
    """Correct those who were written to, as by a reminder, while a mistaken edit stood."""
    misled = []
    for copy in context.store.copies.list_current(Subject.of(record)):
        if changes[0].at < copy.due_at <= changes[-1].at:
            misled.append(copy)
    since = min((copy.due_at for copy in misled), default=changes[0].at)
    later_changes = [change for change in changes if change.at >= since]
    lines = history.describe_net_changes(context, record, later_changes)
    if not lines:
        return
    # No changes are passed on: for everybody else there were none, so their answers stand.
    message = build_correction(context, record, (), lines=lines)
    message_for = copies.fit_to_readers(context, record, message)
    addressees = copies.list_addressees(context, record)
    key = undoing_key(later_changes)
    answers = ReadersAnswers(context, record)
    notifications = []
    for copy in misled:
        if copy.person_id in addressees:
            correction = answers.show(copy.person_id, message_for(copy.person_id))
            notifications.append(Notification(copy, correction, copies.CHANGED, key, about=record))
    context.notify_each(notifications)


def has_anybody_to_tell(context: Context, record: Record) -> bool:
    """Return whether the waiting edits will make a message. A newer notice may have told all."""
    subject = Subject.of(record)
    changes = context.store.changes.list_to_tell(subject)
    if not changes:
        return False
    notices = copies.list_notices(context, record)
    informed_ids = _list_already_informed(context, subject, changes, notices)
    return bool(copies.list_addressees(context, record).keys() - informed_ids)


def _list_already_informed(
    context: Context, subject: Subject, changes: Sequence[Change], notices: Sequence[Copy]
) -> set[int]:
    """Return the people who need no message about these changes, which are oldest first.

    Those are whoever gets or got only the corrected notice, and the author of all the changes.
    """
    created_at = context.store.changes.list_for(subject)[-1].at
    person_ids = set()
    for copy in notices:
        is_sent_after_changes = created_at < changes[-1].at <= copy.due_at
        if not copy.may_have_arrived or is_sent_after_changes:
            person_ids.add(copy.person_id)
    for notification in context.rehearsed or ():  # a review queues no notice, so it has no copy
        is_about_it = notification.about is not None and Subject.of(notification.about) == subject
        if notification.kind is copies.NOTICE and is_about_it:
            person_ids.add(notification.recipient.person_id)

    questions = type_of(context, subject).editing.form.questions
    always_told_keys = {question.key for question in questions if question.tell is Tell.ALWAYS}
    if any(change.field in always_told_keys for change in changes):
        # A notice that was deleted and sent again does not point out a new date or place.
        person_ids -= context.store.copies.list_replaced_ids(subject, since=changes[0].at)

    author_id = changes[0].author_id
    if author_id is not None and all(change.author_id == author_id for change in changes):
        person_ids.add(author_id)
    return person_ids


# Deleting and cancelling


def _get_removable(record_type: RecordType[Any], request: Request, record_id: int) -> Record:
    record = get_uncancelled(record_type, request, record_id)
    if record_type.removal.is_permanent(request, record):
        raise Refusal("record-is-permanent")
    return record


def warn_of_deletion(request: Request, callback: callbacks.RemoveRecord) -> Confirmation | None:
    """Return the confirmation that precedes a deletion.

    A record that can only be cancelled gets None, because the form for the reason has its own
    review.
    """
    record_type = type_of(request, callback.subject)
    record = _get_removable(record_type, request, callback.record_id)
    if record_type.removal.is_relied_on(request, record):
        return None
    kind = record_type.removal.kind(record) or record_type.name
    heading = Heading(Text.of("record-delete-sure", type=kind), summary=record_type.title(record))
    own_loss = record_type.removal.describe_loss(request, record)
    lines = (*describe_loss(request, record), *call_list.whom_to_call(request, record))
    return Confirmation(
        [heading, own_loss, *lines],
        Text("record-delete-yes"),
        no=Text("confirm-keep"),
        marker=marker_of(request, record_type),
    )


def describe_loss(request: Request, record: Record) -> list[Text]:
    """Say which files go with a record, and whether its messages will be recalled."""
    record_type = type_of(request, record)
    lines = []
    files = request.store.files.list_by_reference(record_type.files(record))
    if files:
        lines.append(Text.of("record-with-files", names=", ".join(file.name for file in files)))
    if record_type.messages.notice and request.store.copies.list_current(Subject.of(record)):
        lines.append(Text("record-will-be-recalled"))
    else:
        lines.append(Text("record-cannot-be-undone"))
    return lines


def remove(request: Request, callback: callbacks.RemoveRecord) -> Screen:
    """Delete a record and recall it or, if it has been relied on, ask for the reason to cancel."""
    subject = callback.subject
    record_type = type_of(request, subject)
    record = _get_removable(record_type, request, subject.id)
    if record_type.removal.is_relied_on(request, record):
        return start_cancelling(request, callback)
    delete_record(request, record)
    if record_type.messages.notice:  # the history shows the recall
        return history.history_screen(request, subject).prepend(Text("record-deleted"))
    return _show_if_allowed(request, record_type.back_from(record)).prepend(Text("record-deleted"))


def start_cancelling(request: Request, callback: callbacks.RecordCallback) -> Screen:
    """Ask why a record is cancelled."""
    record_type = type_of(request, callback.subject)
    record = _get_removable(record_type, request, callback.record_id)
    if record_type.removal.cancel is None:
        raise Refusal("record-is-relied-on")
    form = request.app.forms[record_type.cancel_form_name].form
    return open_form_with_defaults(request, form, record.id)


def delete_record(request: Request, record: Record) -> None:
    """Delete and recall a record. The caller has checked that it may be deleted."""
    subject = Subject.of(record)
    record_type = type_of(request, record)
    request.store.responses.delete_all(subject)
    record_type.removal.delete(request, record)
    request.store.changes.erase_values(subject)
    request.store.changes.add(subject, Action.DELETED, request.actor.id, request.now)
    request.audit(f"{subject.type} deleted", **{subject.type: subject.id})
    copies.update_copies(request, record)
    _delete_unlisted_files(request, record, None)


def _show_if_allowed(request: Request, callback: Callback) -> Screen:
    """Show a page, or nothing if the user may not see it, as after removing themselves."""
    try:
        authorise_callback(request, callback)
    except Refusal:
        return screen()
    return request.app.routes[type(callback)].handler(request, callback)


def submit_cancellation(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    """Cancel a record and show its card, with those whom the news will not reach."""
    record = _get_removable(record_type, request, draft.subject)
    follow_up = cancel_record(request, record, draft.answers[REASON_KEY])
    receipt = Text(record_type.removal.cancel_text_key(CancelText.RECEIPT))
    card = _show_if_allowed(request, record_type.show(record.id))
    response = _with_whom_to_call(request, record, card).prepend(receipt)
    is_recalled = record_type.messages.cancellation_notice is None
    if is_recalled and request.store.copies.list_holders(Subject.of(record)):
        holders = Button(Text("record-show-recall"), callbacks.ShowHistory.of(record))
        response = response.prepend_buttons(holders.in_row(1))
    if follow_up:
        return response.prepend_buttons(follow_up.as_primary())
    return response


def cancel_record(request: Request, record: Record, reason: str) -> Button | None:
    """Cancel and recall a record that may be cancelled; return what its type offers next."""
    cancel = type_of(request, record).removal.cancel
    follow_up = cancel(request, record, reason) if cancel else None
    finish_cancelling(request, record, reason)
    return follow_up


def finish_cancelling(request: Request, record: Record, reason: str) -> None:
    """Journal and recall a record that its feature has just cancelled."""
    subject = Subject.of(record)
    request.store.responses.keep_only(subject, ())
    request.store.changes.add(
        subject, Action.CANCELLED, request.actor.id, request.now, new_value=reason
    )
    _audit(request, subject, Action.CANCELLED, {"reason": reason})
    copies.update_copies(request, subject)
    _delete_unlisted_files(request, record, type_of(request, record).get(request, record.id))
