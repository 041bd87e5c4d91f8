"""Tells people of a file that could not be fetched from Telegram, or sent there."""

from __future__ import annotations

from dataclasses import replace

from bot.framework.forms import engine
from bot.framework.forms.draft import Draft, merge
from bot.framework.forms.views import resume_draft_button
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.request import Context, Recipient
from bot.framework.screen import Screen, Text, screen
from bot.lib.address import Address
from storage.files import FileRecord, FileState

NOT_RECEIVED = MessageKind("file not received", permission=Permission.PUBLIC)
NOT_SENT = MessageKind("file not sent", permission=Permission.PUBLIC)


def report_not_received(context: Context, file: FileRecord, message_key: str) -> None:
    """Tell the sender why their file failed, and take it out of their unfinished forms.

    `message_key` is a locale message that takes the file's `name`.
    """
    if file.sender_id is None:
        return
    resume_button = None
    for draft in context.store.drafts.list_for_person(file.sender_id):
        if changed := _without_file(context, draft, file.reference):
            context.store.drafts.save(file.sender_id, changed, context.now, is_open=False)
            resume_button = resume_draft_button(draft)
    notice = screen(Text.of(message_key, name=file.name), buttons=[resume_button])
    notice = notice.titled_for_email(Text.of("email-title-file-not-saved", name=file.name))
    sender = context.store.people.get(file.sender_id)
    context.notify(sender, notice, kind=NOT_RECEIVED, key=context.app.new_ref())


def report_waiting_for_space(context: Context, file: FileRecord) -> None:
    """Tell the sender, once, that their file will be saved when the disk has room."""
    if file.sender_id is None:
        return
    notice = screen(Text.of("file-waits-for-space", name=file.name))
    notice = notice.titled_for_email(Text.of("email-title-file-not-saved", name=file.name))
    sender = context.store.people.get(file.sender_id)
    context.notify(sender, notice, kind=NOT_RECEIVED, key=f"no space:{file.id}")


def _without_file(context: Context, draft: Draft, reference: str) -> Draft | None:
    """Return the draft without a file, or None if it does not have that file.

    A question that takes a single file is then asked again.
    """
    if draft.form not in context.app.forms:
        return None
    form = context.app.forms[draft.form].form
    for question in form.questions:
        entries = draft.answers.get(question.key, "").split()
        if reference not in entries:
            continue
        remaining = [entry for entry in entries if entry != reference]
        if remaining or question.is_file_list:
            answers = {**draft.answers, question.key: " ".join(remaining)}
            return replace(draft, answers=answers, version=draft.version + 1)
        answers = merge(draft.answers, {question.key: None})
        return engine.advance(form, replace(draft, answers=answers))
    return None


def _not_sent_notice(text: Text) -> Screen:
    return screen(text).titled_for_email(Text("email-title-file-not-sent"))


def report_reply_not_sent(context: Context, to: Address) -> None:
    """Tell somebody that the file which they asked for will not come."""
    if person := context.store.people.find_by_address(to):
        notice = _not_sent_notice(Text("file-reply-not-sent"))
        context.notify(person, notice, kind=NOT_SENT, key=context.app.new_ref())


def report_not_sent(context: Context, to: Address, reference: str) -> None:
    """Tell a recipient that a message lacks its file, and once a day those who can replace it.

    Those are whoever sent the file and the organisers. A group has been told in the post itself.
    """
    store = context.store
    file = store.files.find(reference, channel="")  # its id on a channel is not needed
    if file is None:  # it has been deleted, and the message is being recalled
        return
    responsible: dict[int, Recipient] = {
        organiser.person_id: organiser for organiser in store.organisers.list_all()
    }
    if file.sender_id:
        responsible[file.sender_id] = store.people.get(file.sender_id)
    text = Text.of("file-not-sent", name=file.name)
    key = f"{file.id}:{context.now.date()}"
    if group := store.group_chats.find_by_telegram_id(int(to.value)):
        text = Text.of("file-not-posted", name=file.name, group=group.title)
        key = f"{key}:{group.id}"
    elif recipient := store.people.find_by_address(to):
        responsible.pop(recipient.person_id, None)
        notice = _not_sent_notice(Text.of("file-not-sent-to-you", name=file.name))
        context.notify(recipient, notice, kind=NOT_SENT, key=context.app.new_ref())
    if file.state == FileState.REJECTED:  # its sender was told why; sending it again is no use
        return
    context.notify_all(responsible.values(), _not_sent_notice(text), kind=NOT_SENT, key=key)
