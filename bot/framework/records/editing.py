"""Creating, editing, deleting and cancelling a record of any declared type."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from hashlib import sha256
from typing import Any

from bot.framework.callbacks import Callback
from bot.framework.confirmation import Confirmation
from bot.framework.forms import engine, pickers
from bot.framework.forms.engine import HIDDEN_KEY, Answers, Draft, Form, Tell, Widget
from bot.framework.forms.questions import YES, switch, text_question
from bot.framework.forms.services import open_form_with_defaults, save_and_show_step
from bot.framework.policies import authorise_callback
from bot.framework.records import access, callbacks, copies, history, responses
from bot.framework.records.declaration import RecordType, type_of
from bot.framework.records.models import CORRECTION_WINDOW, Action, Record, Subject
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import Button, Heading, Screen, Text, screen
from bot.lib.parsing.text import reason_parser
from bot.lib.refusal import Refusal

MAX_REASON_CHARS = 500
TELL_KEY, REASON_KEY = "record_tell", "record_reason"
TELL_CHANGES_JOB = "notify of changes"


def edit_form(record_type: RecordType[Any]) -> Form:
    return Form(
        f"{record_type.name}_edit",
        (*record_type.editing.form.questions, switch(TELL_KEY, default=False)),
        is_edit=True,
        custom_title=Text.of("record-editing", kind=record_type.label),
        submit_label=Text("record-save"),
    )


def cancel_form(record_type: RecordType[Any]) -> Form:
    wording = record_type.removal.cancel_wording
    reason = text_question(REASON_KEY, reason_parser(MAX_REASON_CHARS), Widget.TEXTAREA)
    return Form(
        f"{record_type.name}_cancel",
        (replace(reason, prompt_key=lambda _answers: f"{wording}_reason"),),
        is_irreversible=True,
        custom_title=Text.of(f"{wording}-cancelling", kind=record_type.label),
        submit_label=Text(f"{wording}-cancel-yes"),
    )


def created(request: Request, record_type: RecordType[Any], record_id: int) -> Screen:
    """Journal a new record, send its notice to the audience, and return its card."""
    record = record_type.get(request, record_id)
    request.store.changes.add(Subject.of(record), Action.CREATED, request.actor.id, request.now)
    request.audit(f"{record_type.name} created", **{record_type.name: record_id})
    _share_files(request, record)
    copies.send_notice(request, record)
    return access.show_card(request, record)


def get_uncancelled(record_type: RecordType[Any], request: Request, record_id: int) -> Record:
    record: Record = record_type.get(request, record_id)
    if access.is_cancelled(request, record):
        raise Refusal("record-is-cancelled")
    return record


# Editing


def start_editing(request: Request, callback: callbacks.EditRecord) -> Screen:
    get_uncancelled(type_of(request, callback.subject), request, callback.record_id)
    form = request.app.forms[f"{callback.subject.type}_edit"].form
    return open_form_with_defaults(request, form, callback.record_id, step=callback.question_key)


def initial_answers(record_type: RecordType[Any], request: Request, record_id: int) -> Answers:
    """A required question without an answer is left out, so that it is asked once it applies."""
    record = record_type.get(request, record_id)
    current, questions = (
        record_type.list_editable(request, record),
        record_type.editing.form.questions,
    )
    if unknown_keys := current.keys() - {q.key for q in questions}:
        raise KeyError(
            f"`to_answers` of {record_type.name} gives {unknown_keys}; its form does not"
        )
    hidden = [q.key for q in questions if q.key not in current]
    if not copies.list_addressees(request, record):
        hidden.append(TELL_KEY)
    answers = {
        q.key: current[q.key]
        for q in questions
        if q.key in current and (current[q.key] or q.optional)
    }
    return answers | {HIDDEN_KEY: " ".join(hidden)}


def _changed_answers(form: Form, draft: Draft) -> dict[str, str]:
    answers = engine.answers_to_submit(form, draft.answers)
    return {
        key: value for key, value in answers.items() if value != draft.initial_answers.get(key, "")
    }


def ask_again(
    record_type: RecordType[Any], key: str, request: Request, draft: Draft, answer: str
) -> Screen | None:
    """If somebody else has changed this field too, show their value and quote the user's."""
    form = request.app.forms[draft.form].form
    changed = _changed_answers(form, draft)
    current = record_type.read_answers(request, record_type.get(request, draft.subject))
    if key not in changed or current.get(key) in {draft.initial_answers.get(key, ""), answer}:
        return None
    fresh = initial_answers(record_type, request, draft.subject)
    hidden = f"{draft.answers.get(HIDDEN_KEY, '')} {'' if key in current else key}"
    update = {key: fresh.get(key), HIDDEN_KEY: hidden}
    draft = replace(
        draft,
        answers=engine.merge(draft.answers, update),
        initial_answers=engine.merge(draft.initial_answers, update),
    )
    draft = (
        engine.jump_to_question(form, draft, key) if key in current else engine.advance(form, draft)
    )
    question = next(q for q in form.questions if q.key == key)
    yours = history.display(question, pickers.in_words(request, question, answer))
    refusal_key = "record-changed-meanwhile" if key in current else "record-fixed-meanwhile"
    refusal = Refusal(refusal_key, label=Text(f"label-{key}"), yours=yours)
    return save_and_show_step(request, draft, refusal=refusal)


def save_edit(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    record = record_type.get(request, draft.subject)
    subject, current = Subject.of(record), record_type.read_answers(request, record)
    editable = record_type.list_editable(request, record)
    changed = {
        key: value
        for key, value in draft.answers.items()
        if key in editable and value not in {current[key], draft.initial_answers.get(key, "")}
    }
    if not changed:
        return access.show_card(request, record).prepend(Text("form-unchanged"))
    old_addressees = copies.list_addressees(request, record)
    if successor_id := record_type.editing.save(request, record, {**current, **changed}):
        successor = Subject(subject.type, successor_id)
        return access.show_card(request, successor).prepend(Text(f"record-replaced-{subject.type}"))

    is_told = False
    for question in (q for q in record_type.editing.form.questions if q.key in changed):
        is_wanted = question.tell is Tell.ON_REQUEST and draft.answers.get(TELL_KEY) == YES
        needs_notice = bool(old_addressees) and (question.tell is Tell.ALWAYS or is_wanted)
        is_told |= needs_notice
        request.store.changes.add(
            subject,
            Action.EDITED,
            request.actor.id,
            request.now,
            field=question.key,
            old_value=pickers.in_words(request, question, current[question.key]),
            new_value=pickers.in_words(request, question, changed[question.key]),
            needs_notice=needs_notice,
        )
    _audit(request, subject, Action.EDITED, changed)
    if is_told:
        request.store.jobs.schedule(TELL_CHANGES_JOB, subject.key, request.now + CORRECTION_WINDOW)

    saved = record_type.get(request, record.id)
    _share_files(request, saved)
    copies.update_copies(request, saved)
    copies.send_notice(request, saved, except_ids=old_addressees)
    status = Text("record-saved-to-tell" if is_told else "record-saved")
    if _delete_unlisted_files(request, record, saved) and old_addressees:
        shown = history.history_screen(request, subject)  # it shows the recall
    else:
        shown = access.show_card(request, saved)
    if is_told and (calls := responses.whom_to_call(request, saved)):
        return replace(shown.prepend(status, *calls), live=None)  # a refresh would drop them
    return shown.prepend(status)


def edit_record(request: Request, record: Record, answers: Answers) -> None:
    """Save checked answers as Edit would, for a change in a table's row. The caller authorises."""
    record_type = type_of(request, record)
    get_uncancelled(record_type, request, record.id)
    save_edit(
        record_type, request, Draft(record_type.editing.form.name, record.id, answers=answers)
    )


def _audit(request: Request, subject: Subject, action: Action, values: Answers) -> None:
    """The journal is never erased, so it gets the fields' names and only a hash of the values."""
    request.audit(
        f"{subject.type} {action}",
        **{subject.type: subject.id},
        fields=" ".join(values),
        sha256=sha256("\0".join(values.values()).encode()).hexdigest(),
    )


def _share_files(context: Context, record: Record) -> None:
    """From now on they are the record's, and outlast the erasure of whoever sent them."""
    for reference in type_of(context, record).files(record):
        context.store.files.mark_shared(reference)


def _delete_unlisted_files(context: Context, old: Record, new: Record | None) -> Collection[str]:
    files = type_of(context, old).files
    removed = set(files(old)) - set(files(new) if new else ())
    context.store.files.delete_unused(removed)
    return removed


def tell_changes(job: JobContext) -> None:
    """Send one "was / now" message for the edits that those who have a record must hear of."""
    subject = Subject.from_key(job.key)
    record_type = type_of(job, subject)
    changes, record = job.store.changes.take_to_tell(subject), record_type.load(job, subject.id)
    lines = history.describe_net_changes(job, record, changes) if record else ()
    if not (record and lines):
        return
    notices = copies.list_notices(job, record)
    sent_at = min((copy.due_at for copy in notices), default=changes[0].at)
    created_at = job.store.changes.list_for(subject)[-1].at
    skipped_ids = {  # they get or got only the corrected notice
        copy.person_id
        for copy in notices
        if not copy.may_have_arrived or created_at < changes[-1].at <= copy.due_at
    }
    vital_keys = {q.key for q in record_type.editing.form.questions if q.tell is Tell.ALWAYS}
    if any(change.field in vital_keys for change in changes):  # a resent notice does not mark them
        skipped_ids -= job.store.copies.list_replaced_ids(subject, since=changes[0].at)
    if len(author_ids := {change.author_id for change in changes}) == 1:
        skipped_ids.update(filter(None, author_ids))
    addressees = copies.list_addressees(job, record)
    if record_type.messages.notice:  # whoever has joined since needs the notice, not its correction
        skipped_ids |= addressees.keys() - copies.send_notice_to_newcomers(job, record)
    message = screen(
        Heading(Text.of("record-changed", title=record_type.title(record))),
        Text.of("lines", lines=lines),
        buttons=[Button(Text("record-open"), record_type.show(record.id))],
    )
    message = record_type.messages.amend_correction(job, record, changes, message)
    guest_ids, guest_message = copies.list_guest_ids(job, record), copies.for_guest(job, message)
    send_at = copies.unless_too_late(job, record, copies.follow_up_time(job, sent_at))
    job.notify_each(
        Notification(
            each,
            guest_message if each.person_id in guest_ids else message,
            copies.CHANGED,
            str(changes[-1].id),
            not_before=send_at,
            about=record,
        )
        for each in addressees.values()
        if each.person_id not in skipped_ids
    )


# Deleting and cancelling


def _get_removable(record_type: RecordType[Any], request: Request, record_id: int) -> Record:
    record = get_uncancelled(record_type, request, record_id)
    if record_type.removal.is_permanent(request, record):
        raise Refusal("record-is-permanent")
    return record


def warn_of_deletion(request: Request, callback: callbacks.RemoveRecord) -> Confirmation | None:
    """Return None for a record that can only be cancelled, whose form has its own review."""
    record_type = type_of(request, callback.subject)
    record = _get_removable(record_type, request, callback.record_id)
    if record_type.removal.is_relied_on(request, record):
        return None
    heading = Heading(Text.of("record-delete-sure", title=record_type.title(record)))
    lines = (*_describe_loss(request, record), *responses.whom_to_call(request, record))
    return Confirmation([heading, *lines], Text("record-delete-yes"))


def _describe_loss(request: Request, record: Record) -> tuple[Text, ...]:
    files = request.store.files.list_by_reference(type_of(request, record).files(record))
    names = ", ".join(file.name for file in files)
    has_notice = type_of(request, record).messages.notice is not None
    was_sent = has_notice and bool(request.store.copies.list_current(Subject.of(record)))
    return (
        *([Text.of("record-with-files", names=names)] if files else []),
        Text("record-will-be-recalled" if was_sent else "record-cannot-be-undone"),
    )


def remove(request: Request, callback: callbacks.RemoveRecord) -> Screen:
    """Delete a record and recall it or, if it has been relied on, ask for the reason to cancel."""
    subject = callback.subject
    record_type = type_of(request, subject)
    record = _get_removable(record_type, request, subject.id)
    if record_type.removal.is_relied_on(request, record):
        if record_type.removal.cancel is None:
            raise Refusal("record-is-relied-on")
        form = request.app.forms[f"{subject.type}_cancel"].form
        return open_form_with_defaults(request, form, subject.id)
    delete_record(request, record)
    if record_type.messages.notice:  # the history shows the recall
        return history.history_screen(request, subject).prepend(Text("record-deleted"))
    return _show_if_allowed(request, record_type.back_from(record)).prepend(Text("record-deleted"))


def delete_record(request: Request, record: Record) -> None:
    """Delete and recall a record. The caller has checked that it may be deleted."""
    subject, record_type = Subject.of(record), type_of(request, record)
    request.store.responses.delete_all(subject)
    record_type.removal.delete(request, record)
    request.store.changes.erase_values(subject)
    request.store.changes.add(subject, Action.DELETED, request.actor.id, request.now)
    request.audit(f"{subject.type} deleted", **{subject.type: subject.id})
    copies.update_copies(request, record)
    _delete_unlisted_files(request, record, None)


def _show_if_allowed(request: Request, callback: Callback) -> Screen:
    """Whoever has removed themselves may no longer be allowed to see it."""
    try:
        authorise_callback(request, callback)
    except Refusal:
        return screen()
    return request.app.routes[type(callback)].handler(request, callback)


def describe_cancellation(record_type: RecordType[Any], request: Request, draft: Draft) -> Text:
    record = record_type.get(request, draft.subject)
    lines = (
        Text.of(
            f"{record_type.removal.cancel_wording}-cancel-sure", title=record_type.title(record)
        ),
        Text.of("record-reason", reason=draft.answers[REASON_KEY]),
        *_describe_loss(request, record),
    )
    return Text.of("lines", lines=lines)


def submit_cancellation(record_type: RecordType[Any], request: Request, draft: Draft) -> Screen:
    record, reason = _get_removable(record_type, request, draft.subject), draft.answers[REASON_KEY]
    follow_up = cancel_record(request, record, reason)
    shown = history.history_screen(request, Subject.of(record))
    shown = shown.prepend(Text(f"{record_type.removal.cancel_wording}-cancelled"))
    return shown.prepend_buttons(follow_up.as_primary()) if follow_up else shown


def cancel_record(request: Request, record: Record, reason: str) -> Button | None:
    """Cancel and recall a record that may be cancelled; return what its type offers next."""
    subject, record_type = Subject.of(record), type_of(request, record)
    follow_up = (
        record_type.removal.cancel(request, record, reason) if record_type.removal.cancel else None
    )
    request.store.responses.keep_only(subject, ())
    request.store.changes.add(
        subject, Action.CANCELLED, request.actor.id, request.now, new_value=reason
    )
    _audit(request, subject, Action.CANCELLED, {"reason": reason})
    copies.update_copies(request, subject)
    _delete_unlisted_files(request, record, record_type.get(request, record.id))
    return follow_up
