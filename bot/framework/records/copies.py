"""Sends a record's notice to its audience, and keeps the copies in step with the record.

`update_copies` compares every message about a record with what it should be now. That one
comparison corrects copies, takes out a removed file and recalls a deleted record.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from math import ceil

from bot.framework.forms.questions import list_participants
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind
from bot.framework.records.access import is_cancelled
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Action, Addressee, Audience, Copy, Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, JobContext, Notification
from bot.framework.screen import Attachments, Screen, Text, screen
from bot.lib.parsing.rich_text import html_text_length
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS

MAX_CAPTION_UTF16_UNITS = 1024
UPDATE_COPIES_JOB = "update copies"
"""The outbox schedules it when it has finished with a copy that went out of date on its way."""
UPDATE_POSTS_JOB = "update posts"
POST_DELAY_SECONDS = 2
"""The changes within this time share one run of that job."""
MISSED_CORRECTION_TTL = timedelta(days=30)

NOTICE = MessageKind("notice", is_bulk=True)
REPLACEMENT = MessageKind("notice replacement", is_bulk=True)
TEXT_REMOVAL = MessageKind("text removal", is_bulk=True)
"""Deletes a message or, once Telegram forbids that, replaces its text."""
FILE_REMOVAL = MessageKind("file removal", is_bulk=True)
CHANGED = MessageKind(
    "notice changed",
    before_send=lambda context, _person_id, subject: not is_cancelled(context, subject),
    is_bulk=True,
    keeps_old_values=True,
)
RECALLED = MessageKind("notice recalled", is_bulk=True)


def list_addressees(context: Context, record: Record) -> dict[int, Addressee]:
    """Return the people of a record's audience, by id."""
    if is_cancelled(context, record):
        return {}
    audience = type_of(context, record).messages.audience(context, record)
    return {each.person_id: each for each in context.store.copies.list_addressees(audience)}


def all_participants(context: Context, _record: Record) -> Audience:
    """The `Messages.audience` of what is for everybody."""
    return Audience(list_participants(context))


def list_notices(context: Context, record: Record) -> list[Copy]:
    """Return the copies of a record's notice that have not been recalled, sent or not."""
    current = context.store.copies.list_current(Subject.of(record))
    return [copy for copy in current if copy.kind == NOTICE.name]


def send_notice(context: Context, record: Record, *, except_ids: Collection[int] = ()) -> None:
    """Queue a record's notice for its audience, except the user and the people in `except_ids`."""
    record_type = type_of(context, record)
    if record_type.messages.notice is None:
        return
    schedule_posts(context, record)
    send_at = context.app.calendar.next_sending_time(context.now)
    if record_type.messages.chooses_own_time:  # those whom an edit adds had no part in that choice
        first_at = min((copy.due_at for copy in list_notices(context, record)), default=context.now)
        send_at = follow_up_time(context, first_at)
    notice_for = cache(partial(_build_notice, context, record))
    key, guest_ids = context.app.new_ref(), list_guest_ids(context, record)
    context.notify_each(
        Notification(
            each,
            notice_for(is_guest=each.person_id in guest_ids),
            NOTICE,
            key,
            not_before=unless_too_late(context, record, send_at),
            about=record,
        )
        for each in list_addressees(context, record).values()
        if each.person_id != context.actor_id and each.person_id not in except_ids
    )


def send_notice_to_newcomers(
    context: Context, record: Record, *, except_ids: Collection[int] = ()
) -> set[int]:
    """Queue the notice for those who have no copy and did not write it; return who knew of it."""
    informed_ids = {copy.person_id for copy in list_notices(context, record)}
    changes = context.store.changes.list_for(Subject.of(record))
    informed_ids |= {change.author_id for change in changes if change.author_id}
    send_notice(context, record, except_ids={*informed_ids, *except_ids})
    return informed_ids


def catch_up(context: Context, record: Record) -> None:
    """Send an earlier notice to those listed since, once they have signed in or been written to.

    Listing alone sends nothing, so that there is time to mend a mistyped address.
    """
    organisation_ids = type_of(context, record).messages.audience(context, record).organisation_ids
    listed = context.store.copies.list_addressees(Audience(organisation_ids))
    contacted_ids = context.store.listings.list_contacted_ids(organisation_ids)
    waiting_ids = {each.person_id for each in listed} - contacted_ids
    send_notice_to_newcomers(context, record, except_ids=waiting_ids)


def reopen_address(context: Context, person_id: int, channel: str) -> None:
    """Mark an address as working, and send the corrections that its owner has missed."""
    if context.store.people.mark_reachable(person_id, channel=channel):
        context.store.outbox.retry_unreached(
            person_id,
            (CHANGED.name, RECALLED.name),
            since=context.now - MISSED_CORRECTION_TTL,
            now=context.now,
        )


def unless_too_late(context: Context, record: Record, send_at: datetime) -> datetime:
    """Return `send_at`, or now if the record's audience needs to know before that."""
    needed_by = type_of(context, record).messages.needed_by(record)
    return context.now if needed_by and context.now < needed_by < send_at else send_at


def list_guest_ids(context: Context, record: Record) -> set[int]:
    """Return those who are only informed, or are listed for no organisation of the audience."""
    audience = type_of(context, record).messages.audience(context, record)
    if not audience.person_ids:
        return {*audience.informed_ids}
    listed = context.store.copies.list_addressees(Audience(audience.organisation_ids))
    return {*audience.person_ids} - {each.person_id for each in listed} | {*audience.informed_ids}


def for_guest(context: Context, message: Screen) -> Screen:
    """Return a message without the buttons that act for an organisation."""
    routes = context.app.routes
    buttons = (
        button
        for button in message.buttons
        if not (button.callback and routes[type(button.callback)].list_acting)
    )
    return replace(message, buttons=tuple(buttons))


def _list_answered_ids(context: Context, subject: Subject) -> set[int]:
    """Return the people whose organisations have all answered."""
    responses = context.store.responses.list_for(subject)

    def people(*, has_answered: bool) -> set[int]:
        ids = [each.organisation_id for each in responses if bool(each.answered_at) == has_answered]
        return {each.person_id for each in context.store.copies.list_addressees(Audience(ids))}

    return people(has_answered=True) - people(has_answered=False)


def _build_notice(
    context: Context, record: Record, *, is_guest: bool, is_answered: bool = False
) -> Screen:
    """Once it is answered, its primary button is ticked."""
    record_type = type_of(context, record)
    notice = (
        record_type.messages.notice(context, record) if record_type.messages.notice else screen()
    )
    notice = notice.append(Attachments(" ".join(record_type.files(record))))
    if is_answered and (primary := notice.primary_button):
        others = (button for button in notice.buttons if button != primary)
        notice = replace(notice, buttons=(primary.as_option(is_chosen=True), *others))
    return for_guest(context, notice) if is_guest else notice


def follow_up_time(context: Context, sent_at: datetime) -> datetime:
    """Return when to correct what was sent: at once if that was within these quiet hours."""
    calendar = context.app.calendar
    is_same_quiet_period = sent_at <= context.now < calendar.next_sending_time(sent_at)
    return context.now if is_same_quiet_period else calendar.next_sending_time(context.now)


def list_posts(context: Context, record: Record) -> list[Copy]:
    """Return the messages about a record in group chats that have not been recalled."""
    return context.store.copies.list_current(Subject.of(record), only_groups=True)


def schedule_posts(context: Context, record: Record) -> None:
    """Arrange for the group chats to see a record's new state, if they see such records."""
    subject = Subject.of(record)
    if subject.type in context.app.features.group_posts and context.store.group_chats.list_all():
        due = ceil(context.now.timestamp() / POST_DELAY_SECONDS) * POST_DELAY_SECONDS
        context.store.jobs.schedule(UPDATE_POSTS_JOB, subject.key, datetime.fromtimestamp(due, UTC))


def update_posts(context: Context, record: Record) -> None:
    """Do what `update_copies` does, for the group chats alone."""
    posts = list_posts(context, record)
    if _update(context, record, posts, partial(_build_post, context, record)):
        later = context.now + timedelta(seconds=POST_DELAY_SECONDS)
        context.store.jobs.schedule(UPDATE_POSTS_JOB, Subject.of(record).key, later)


def recall_posts(context: Context, record: Record, chat_id: int) -> None:
    posts = [post for post in list_posts(context, record) if post.person_id == chat_id]
    _update(context, record, posts, lambda _post: None)


def _build_post(context: Context, record: Record, copy: Copy) -> Screen | None:
    build = context.app.features.group_posts[Subject.of(record).type]
    return build(context, record, copy.person_id, copy.kind)


def update_copies(context: Context, record: Record) -> None:
    """Bring all messages about a record or `Subject` up to date. It is safe to repeat.

    A notice or post is edited in place where Telegram can; with other files it is deleted and sent
    again. It is recalled if the record is gone or cancelled, or its holder has left the audience.
    Any other message goes with the record, its holder's notice, or a file that is no longer listed.
    """
    subject = Subject.of(record)
    record_type = type_of(context, subject)
    current = record_type.load(context, subject.id)
    addressees = list_addressees(context, current) if current else {}
    listed_files = set(record_type.files(current)) if current else set()
    notice_for = cache(partial(_build_notice, context, current or subject))
    answered_ids = _list_answered_ids(context, subject)
    guest_ids = list_guest_ids(context, current) if current else set()
    all_copies = context.store.copies.list_current(subject)
    dropped_ids = {c.person_id for c in all_copies if c.kind == NOTICE.name} - addressees.keys()
    parse = cache(_parse)

    def stays(copy: Copy) -> bool:
        if copy.is_group or copy.kind in {NOTICE.name, RECALLED.name}:
            return copy.kind == RECALLED.name
        is_allowed = current is not None and copy.person_id not in dropped_ids
        return is_allowed and listed_files >= set(parse(copy.body).files)

    def build(copy: Copy) -> Screen | None:
        if copy.is_group:
            return _build_post(context, current, copy) if current else None
        if copy.kind != NOTICE.name or copy.person_id not in addressees:
            return None
        is_guest, is_answered = copy.person_id in guest_ids, copy.person_id in answered_ids
        return notice_for(is_guest=is_guest, is_answered=is_answered)

    changeable = [copy for copy in all_copies if not stays(copy)]
    on_their_way = _update(context, current or record, changeable, build)
    context.store.copies.mark_outdated(subject, [copy.id for copy in on_their_way])
    schedule_posts(context, subject)


def _update(
    context: Context, record: Record, copies: Sequence[Copy], build: Callable[[Copy], Screen | None]
) -> list[Copy]:
    """Edit or resend copies to show what `build` gives, or recall them if that is None.

    Returns those that cannot be changed yet, because they are being sent.
    """
    subject, repository = Subject.of(record), context.store.copies
    screens = {copy.id: shown for copy in copies if (shown := build(copy))}
    by_identity = {id(shown): shown for shown in screens.values()}  # most copies share a screen

    @cache
    def render(identity: int, language: str) -> str:
        return context.app.renderer.render(by_identity[identity], Language(language)).to_json()

    parse, can_edit = cache(_parse), cache(_can_edit)
    on_their_way: list[Copy] = []
    edited: list[Copy] = []
    resent: list[Copy] = []
    recalled: list[Copy] = []
    for copy in copies:
        body = render(id(screens[copy.id]), copy.language) if copy.id in screens else ""
        if body and body == copy.body:
            continue
        if copy.state == "sending":
            on_their_way.append(copy)
        elif not body:
            recalled.append(copy)
        elif not copy.may_have_arrived or (can_edit(copy.body, body) and not copy.is_lost_post):
            edited.append(replace(copy, body=body))
        else:
            resent.append(copy)

    repository.cancel_replacements(subject, [*edited, *resent, *recalled], context.now)
    repository.save_bodies(edited)
    _remove(context, subject, resent, Text("record-placeholder-replaced"))
    _remove(context, subject, recalled, Text("record-placeholder"))
    key = context.app.new_ref()
    context.notify_each(
        Notification(
            copy,
            screens[copy.id],
            REPLACEMENT,
            f"{key}:{copy.id}",
            about=subject,
            replaces_message_id=copy.message_id,
        )
        for copy in edited
        if copy.message_id
    )
    context.notify_each(  # a file that was replaced needs no warning
        Notification(
            copy,
            screen(Text.of("record-file-recalled", at=copy.due_at)),
            RECALLED,
            str(copy.id),
            about=subject,
        )
        for copy in resent
        if not copy.is_group and _list_files(screens[copy.id]) < set(parse(copy.body).files)
    )
    context.notify_each(  # even in quiet hours, or the notice would be missing until morning
        Notification(copy, screens[copy.id], MessageKind.DECLARED[copy.kind], key, about=subject)
        for copy in resent
    )
    _tell_of_recall(context, record, recalled)
    return on_their_way


def _list_files(shown: Screen) -> set[str]:
    attached = (block for block in shown.blocks if isinstance(block, Attachments))
    return {reference for block in attached for reference in block.references.split()}


def _parse(body: str) -> RenderedScreen:
    return RenderedScreen.from_json(body) if body else RenderedScreen("")


def _can_edit(old_body: str, new_body: str) -> bool:
    """Return whether one chat message can be turned into the other. Only its text can change."""
    old, new = _parse(old_body), _parse(new_body)
    old_length, new_length = html_text_length(old.html), html_text_length(new.html)
    is_caption = len(old.files) == 1 and old_length <= MAX_CAPTION_UTF16_UNITS
    limit = MAX_CAPTION_UTF16_UNITS if is_caption else MAX_MESSAGE_UTF16_UNITS
    return not old_body or (old.files == new.files and max(old_length, new_length) <= limit)


def remove_corrections(context: Context, subject: Subject) -> None:
    """Take back the messages that quote a record's earlier values, such as "was / now"."""
    kinds = {name for name, kind in MessageKind.DECLARED.items() if kind.keeps_old_values}
    copies = context.store.copies.list_current(subject)
    corrections = [copy for copy in copies if copy.kind in kinds and copy.state != "sending"]
    _remove(context, subject, corrections, Text("record-placeholder"))


def _remove(context: Context, subject: Subject, copies: Sequence[Copy], placeholder: Text) -> None:
    """Cancel what is unsent, erase the stored texts, and queue the deletion of chat messages.

    `placeholder` replaces the text of a message that is too old to delete.
    """
    context.store.copies.mark_recalled([copy.id for copy in copies], context.now)
    parse = cache(_parse)
    removals = []
    for copy in copies:
        messages = [(part_id, FILE_REMOVAL, screen()) for part_id in copy.part_ids]
        if copy.message_id:
            has_file = not copy.part_ids and bool(parse(copy.body).files)
            messages.append(
                (copy.message_id, FILE_REMOVAL if has_file else TEXT_REMOVAL, screen(placeholder))
            )
        removals += [
            Notification(
                copy,
                text,
                kind,
                str(message_id),
                about=subject,
                replaces_message_id=message_id,
                is_deletion=True,
            )
            for message_id, kind, text in messages
        ]
    context.notify_each(removals)


def _tell_of_recall(context: Context, record: Record, copies: Sequence[Copy]) -> None:
    """Tell those who may have read the notice. It is not quoted: it may have been the mistake.

    `record` is only a `Subject` if it was deleted in an earlier transaction.
    """
    record_type, subject = type_of(context, record), Subject.of(record)
    cancellation = context.store.changes.find(subject, Action.CANCELLED)
    reason = Text.of("record-reason", reason=cancellation.new_value) if cancellation else None
    is_loaded = not isinstance(record, Subject)

    @cache
    def build(sent_at: datetime) -> tuple[Screen, datetime]:
        send_at = follow_up_time(context, sent_at)
        if is_loaded and cancellation and record_type.messages.cancellation_notice:
            notice = record_type.messages.cancellation_notice(record)
        elif is_loaded and record_type.messages.recall_notice:
            notice = record_type.messages.recall_notice(context, record)
        else:
            text = Text.of("record-recalled", kind=record_type.label, at=sent_at)
            return screen(text, reason), send_at
        return notice, unless_too_late(context, record, send_at)

    notifications = []
    for copy in copies:
        is_told = copy.has_access and copy.person_id != context.actor_id
        if copy.kind == NOTICE.name and copy.may_have_arrived and is_told:
            notice, send_at = build(copy.due_at)
            notifications.append(
                Notification(
                    copy, notice, RECALLED, str(copy.id), not_before=send_at, about=subject
                )
            )
    context.notify_each(notifications)


def update_outdated_copies(job: JobContext) -> None:
    update_copies(job, Subject.from_key(job.key))
