"""Sends a record's notice to its audience, and keeps the copies in step with the record.

`update_copies` compares every message about a record with what it should be now. That one
comparison corrects copies, takes out a removed file and recalls a deleted record.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from math import ceil

from bot.framework.forms.questions import list_participants
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind, Sound
from bot.framework.permissions import Permission
from bot.framework.records import recalls
from bot.framework.records.access import is_cancelled
from bot.framework.records.answered import ReadersAnswers
from bot.framework.records.declaration import marker_of, type_of
from bot.framework.records.models import Addressee, Audience, Copy, Record, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, JobContext, Notification, Request
from bot.framework.screen import Attachments, Button, Screen, Text, screen
from bot.lib.parsing.rich_text import fits_in_message
from bot.lib.parsing.text import MAX_MESSAGE_UTF16_UNITS

MAX_CAPTION_UTF16_UNITS = 1024
UPDATE_COPIES_JOB = "update copies"
"""The job that corrects a copy which went out of date while it was being sent.

The outbox schedules it when the attempt ends.
"""
TELL_NEWCOMERS_JOB = "tell newcomers"
UPDATE_POSTS_JOB = "update posts"
POST_DELAY_SECONDS = 2
"""How long UPDATE_POSTS_JOB may wait, so that several changes share one run."""
CATCH_UP_INTERVAL = timedelta(hours=1)
"""How soon after their first message of any kind a newly listed person gets earlier notices."""
MISSED_CORRECTION_TTL = timedelta(days=30)
"""How old a correction may be, and still go to an address that works again."""


def redraw_notice(request: Request, record: Record) -> Screen | None:
    """Return the notice with the reader's answer; None if the record's card takes its place."""
    messages = type_of(request, record).messages
    if messages.notice is None or messages.becomes_card(request, record):
        return None
    person_id = request.actor.id
    guest_ids = list_guest_ids(request, record)
    is_invited = person_id in list_invited_ids(request, record, guest_ids)
    notice = _build_notice(request, record, is_guest=person_id in guest_ids, is_invited=is_invited)
    return ReadersAnswers(request, record, is_redrawing=True).show(person_id, notice)


NOTICE = MessageKind("notice", is_bulk=True, redraw=redraw_notice, is_whole_card=True)
REPLACEMENT = MessageKind("notice replacement", is_bulk=True)
TEXT_REMOVAL = MessageKind("text removal", permission=Permission.PUBLIC, is_bulk=True)
"""Deletes a message or, once Telegram forbids that, replaces its text."""
FILE_REMOVAL = MessageKind("file removal", permission=Permission.PUBLIC, is_bulk=True)
CHANGED = MessageKind(
    "notice changed",
    before_send=lambda context, _person_id, subject: not is_cancelled(context, subject),
    is_bulk=True,
    keeps_old_values=True,
    redraw=redraw_notice,
    is_whole_card=True,
)
PART_WITHDRAWN_NAME = "part withdrawn"
"""The name of a correction that does not repeat the notice. Its feature declares the kind."""
RECALLED = MessageKind("notice recalled", permission=Permission.PUBLIC, is_bulk=True)
NEWS_POST = MessageKind("group news", is_bulk=True, keeps_old_values=True)
"""A post that says what was so on its day. It is never edited, and goes only with its record."""
SILENT_NEWS_POST = replace(NEWS_POST, name="silent group news", sound=Sound.NEVER)
COMBINED_NEWS = Subject("roadmap", 0)
"""The subject of a message about several records, which deleting one of them must not recall."""
_UNEDITED_KINDS = {NEWS_POST.name, SILENT_NEWS_POST.name}


def list_addressees(context: Context, record: Record) -> dict[int, Addressee]:
    """Return the people of a record's audience, by id."""
    if is_cancelled(context, record):
        return {}
    audience = type_of(context, record).messages.audience(context, record)
    addressees = context.store.copies.list_addressees(audience)
    return {addressee.person_id: addressee for addressee in addressees}


def list_listed_ids(context: Context, organisation_ids: Collection[int]) -> set[int]:
    """Return the ids of the people who are listed for these organisations."""
    addressees = context.store.copies.list_addressees(Audience(organisation_ids))
    return {addressee.person_id for addressee in addressees}


def all_participants(context: Context, _record: Record) -> Audience:
    """Return all participants: the `Messages.audience` of a record that is for everybody."""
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
    notice_for = cache(partial(_build_notice, context, record))
    key = context.app.new_ref()
    guest_ids = list_guest_ids(context, record)
    invited_ids = list_invited_ids(context, record, guest_ids)
    notifications = []
    for person_id, addressee in list_addressees(context, record).items():
        if person_id == context.actor_id or person_id in except_ids:
            continue
        notice = notice_for(is_guest=person_id in guest_ids, is_invited=person_id in invited_ids)
        notifications.append(Notification(addressee, notice, NOTICE, key, about=record))
    context.notify_each(notifications)


def send_notice_to_newcomers(
    context: Context, record: Record, *, except_ids: Collection[int] = ()
) -> set[int]:
    """Queue the notice for those who have no copy and did not write it; return who knew of it."""
    informed_ids = {copy.person_id for copy in list_notices(context, record)}
    changes = context.store.changes.list_for(Subject.of(record))
    informed_ids |= {change.author_id for change in changes if change.author_id}
    send_notice(context, record, except_ids={*informed_ids, *except_ids})
    return informed_ids


def resend_expired_notices(context: Context, record: Record) -> None:
    """Queue the notice again for those whose copy became obsolete before it was sent."""
    notices = list_notices(context, record)
    missed_ids = {copy.person_id for copy in notices}
    missed_ids -= {copy.person_id for copy in notices if copy.state != "expired"}
    if missed_ids:
        other_ids = list_addressees(context, record).keys() - missed_ids
        send_notice(context, record, except_ids=other_ids)


def catch_up(context: Context, record: Record) -> datetime | None:
    """Recall a notice from those who have left its audience, and send it to those who have joined.

    A newcomer gets it only once they have signed in or been written to. Listing alone sends
    nothing, so that there is time to mend a mistyped address.

    Returns:
        When to look again whether such people have been written to; None if there are none.
    """
    if list_dropped_notices(context, record):
        update_copies(context, record)
    context.store.jobs.schedule(
        TELL_NEWCOMERS_JOB, Subject.of(record).key, context.now, is_automatic=context.is_automatic
    )
    if not list_uncontacted_ids(context, record):
        return None
    return context.now + CATCH_UP_INTERVAL


def list_uncontacted_ids(context: Context, record: Record) -> set[int]:
    """Return the people of a record's audience who have neither signed in nor been written to."""
    organisation_ids = type_of(context, record).messages.audience(context, record).organisation_ids
    listed_ids = list_listed_ids(context, organisation_ids)
    return listed_ids - context.store.listings.list_contacted_ids(organisation_ids)


def list_dropped_notices(context: Context, record: Record) -> list[Copy]:
    """Return the copies of a record's notice whose holders are no longer in its audience."""
    addressees = list_addressees(context, record)
    notices = list_notices(context, record)
    return [copy for copy in notices if not copy.is_group and copy.person_id not in addressees]


def reopen_address(context: Context, person_id: int, channel: str) -> None:
    """Mark an address as working, and send the corrections that its owner has missed."""
    if context.store.people.mark_reachable(person_id, channel=channel):
        context.store.outbox.retry_unreached(
            person_id,
            (CHANGED.name, PART_WITHDRAWN_NAME, RECALLED.name),
            since=context.now - MISSED_CORRECTION_TTL,
            now=context.now,
        )


def list_guest_ids(context: Context, record: Record) -> set[int]:
    """Return those who are only informed, or are listed for no organisation of the audience."""
    audience = type_of(context, record).messages.audience(context, record)
    guest_ids = set(audience.informed_ids)
    if audience.person_ids:
        listed_ids = list_listed_ids(context, audience.organisation_ids)
        guest_ids |= set(audience.person_ids) - listed_ids
    return guest_ids


def list_invited_ids(context: Context, record: Record, guest_ids: set[int]) -> set[int]:
    """Return those of `list_guest_ids` who answer for themselves."""
    if not guest_ids:
        return set()
    audience = type_of(context, record).messages.audience(context, record)
    return guest_ids.intersection(audience.invited_ids)


def fit_to_readers(context: Context, record: Record, message: Screen) -> Callable[[int], Screen]:
    """Return a function that gives the message with the buttons for the person with this id."""
    guest_ids = list_guest_ids(context, record)
    invited_ids = list_invited_ids(context, record, guest_ids)
    for_informed = for_guest(context, message)
    for_invited = for_guest(context, type_of(context, record).messages.for_invited(record, message))

    def fit(person_id: int) -> Screen:
        if person_id in invited_ids:
            return for_invited
        if person_id in guest_ids:
            return for_informed
        return message

    return fit


def for_guest(context: Context, message: Screen) -> Screen:
    """Return a message without the buttons that act for an organisation."""

    def is_for_guests(button: Button) -> bool:
        return not (button.callback and context.app.routes[type(button.callback)].list_acting)

    return message.keep_buttons(is_for_guests)


def _build_notice(
    context: Context,
    record: Record,
    *,
    is_guest: bool,
    is_invited: bool = False,
) -> Screen:
    """Build a record's notice with its files."""
    record_type = type_of(context, record)
    notice = record_type.build_notice(context, record)
    notice = notice.append(Attachments(" ".join(record_type.files(record))))
    notice = notice.marked(marker_of(context, record_type))
    if is_invited:
        notice = record_type.messages.for_invited(record, notice)
    if is_guest:
        return for_guest(context, notice)
    return notice


def list_posts(context: Context, record: Record) -> list[Copy]:
    """Return the messages about a record in group chats that have not been recalled."""
    return context.store.copies.list_current(Subject.of(record), only_groups=True)


def schedule_posts(context: Context, record: Record) -> None:
    """Arrange for the group chats to see a record's new state, if they see such records."""
    subject = Subject.of(record)
    if subject.type in context.app.features.group_posts and context.store.group_chats.list_all():
        # Rounding up gives changes that come close together the same time.
        timestamp = ceil(context.now.timestamp() / POST_DELAY_SECONDS) * POST_DELAY_SECONDS
        run_at = datetime.fromtimestamp(timestamp, UTC)
        context.store.jobs.schedule(
            UPDATE_POSTS_JOB, subject.key, run_at, is_automatic=context.is_automatic
        )


def update_posts(context: Context, record: Record) -> None:
    """Do what `update_copies` does, for the group chats alone."""
    posts = [post for post in list_posts(context, record) if post.kind not in _UNEDITED_KINDS]
    being_sent = _update(context, record, posts, partial(_build_post, context, record))
    if being_sent:
        later = context.now + timedelta(seconds=POST_DELAY_SECONDS)
        context.store.jobs.schedule(
            UPDATE_POSTS_JOB, Subject.of(record).key, later, is_automatic=context.is_automatic
        )


def recall_posts(
    context: Context, record: Record, chat_id: int, kind: MessageKind | None = None
) -> None:
    """Delete the posts about a record from one group chat: all, or those of one kind."""
    posts = [post for post in list_posts(context, record) if post.person_id == chat_id]
    if kind is not None:
        posts = [post for post in posts if post.kind == kind.name]
    _update(context, record, posts, lambda _post: None)


def post_new_date(context: Context, record: Record, changed_at: datetime) -> None:
    """Tell the group chats of a record's new date, since nobody notices an edited card."""
    group_posts = context.app.features.group_posts.get(Subject.of(record).type)
    if group_posts:
        group_posts.post_new_date(context, record, changed_at)


def _build_post(context: Context, record: Record, copy: Copy) -> Screen | None:
    build = context.app.features.group_posts[Subject.of(record).type].build
    return build(context, record, copy.person_id, copy.kind)


def update_copies(context: Context, record: Record) -> None:
    """Bring all messages about a record or `Subject` up to date. It is safe to repeat.

    A notice or post is edited in place where Telegram can; with other files it is deleted and sent
    again. It is recalled if the record is gone or cancelled, or its holder has left the audience.
    Any other message goes with the record, its holder's notice, or a file that is no longer listed.
    """
    subject = Subject.of(record)
    current = type_of(context, subject).load(context, subject.id)
    all_copies = context.store.copies.list_current(subject)
    # A message that tells of a recall is never itself recalled.
    copies = [copy for copy in all_copies if copy.kind != RECALLED.name]
    if current is None:
        being_sent = _update(context, record, copies, lambda _copy: None)
    else:
        being_sent = _update_copies_of_existing(context, current, copies)
    context.store.copies.mark_outdated(subject, [copy.id for copy in being_sent])
    context.redraw_cards(subject, only_pages=True, keeps_marks=current is not None)
    if type_of(context, subject).responding.filing:
        context.store.cards.mark_stale_in_inbox(context.now)
    schedule_posts(context, subject)


def _update_copies_of_existing(
    context: Context, record: Record, copies: Sequence[Copy]
) -> list[Copy]:
    """Update the copies of a record that has not been deleted; return those being sent."""
    addressees = list_addressees(context, record)
    listed_files = set(type_of(context, record).files(record))
    guest_ids = list_guest_ids(context, record)
    invited_ids = list_invited_ids(context, record, guest_ids)
    notice_holder_ids = {copy.person_id for copy in copies if copy.kind == NOTICE.name}
    dropped_ids = notice_holder_ids - addressees.keys()
    notice_for = cache(partial(_build_notice, context, record))
    parse = cache(_parse)

    def may_need_change(copy: Copy) -> bool:
        if copy.kind in _UNEDITED_KINDS:
            return False
        if copy.is_group or copy.kind == NOTICE.name or copy.person_id in dropped_ids:
            return True
        return not listed_files.issuperset(parse(copy.body).files)

    def build(copy: Copy) -> Screen | None:
        if copy.is_group:
            return _build_post(context, record, copy)
        if copy.kind != NOTICE.name or copy.person_id not in addressees:
            return None
        return notice_for(
            is_guest=copy.person_id in guest_ids,
            is_invited=copy.person_id in invited_ids,
        )

    candidates = [copy for copy in copies if may_need_change(copy)]
    return _update(context, record, candidates, build, ReadersAnswers(context, record))


def _update(
    context: Context,
    record: Record,
    copies: Sequence[Copy],
    build: Callable[[Copy], Screen | None],
    answers: ReadersAnswers | None = None,
) -> list[Copy]:
    """Edit or resend copies to show what `build` gives, or recall them if that is None.

    A copy that is sent again shows its holder's `answers`; an answer alone changes none.
    Returns those that cannot be changed yet, because they are being sent.
    """
    subject = Subject.of(record)
    screens: dict[int, Screen] = {}
    for copy in copies:
        new_screen = build(copy)
        if new_screen is not None:
            screens[copy.id] = new_screen
    plan = _plan_update(context, copies, screens)
    if plan.to_resend and context.store.changes.list_to_tell(subject):
        # Added files wait for the correction, which updates the copies again.
        plan.to_resend = [
            copy
            for copy in plan.to_resend
            if not _lacks_files(copy, screens[copy.id].attached_files)
        ]
    if answers:
        for copy in plan.to_resend:
            screens[copy.id] = answers.show(copy.person_id, screens[copy.id])

    changing = [*plan.to_edit, *plan.to_resend, *plan.to_recall]
    context.store.copies.cancel_replacements(subject, changing, context.now)
    if holder_ids := [copy.person_id for copy in changing if not copy.is_group]:
        context.store.cards.mark_stale_for_people(subject, holder_ids, context.now)
    recalls.keep_emailed_titles(context, copies, plan.to_edit)
    context.store.copies.save_bodies(plan.to_edit)
    _remove(context, subject, plan.to_resend, Text("record-placeholder-replaced"))
    _remove(context, subject, plan.to_recall, Text("record-placeholder"))
    key = context.app.new_ref()
    _queue_edits(context, subject, plan.to_edit, screens=screens, key=key)
    _queue_again(context, subject, plan.to_resend, screens=screens, key=key)
    read_notices = [copy for copy in plan.to_recall if _needs_recall_message(context, copy)]
    tell_of_recall(context, record, read_notices)
    return plan.being_sent


@dataclass
class _UpdatePlan:
    """The copies that are out of date, sorted by what is to be done with them."""

    to_edit: list[Copy] = field(default_factory=list)
    """Those that can be changed in place. They already have their new bodies."""
    to_resend: list[Copy] = field(default_factory=list)
    to_recall: list[Copy] = field(default_factory=list)
    being_sent: list[Copy] = field(default_factory=list)


def _plan_update(
    context: Context, copies: Sequence[Copy], screens: Mapping[int, Screen]
) -> _UpdatePlan:
    """Compare each copy with its screen in `screens`, by id. One without a screen is recalled."""
    # Most copies share a screen and a body, so each is rendered and compared only once.
    by_identity = {id(new_screen): new_screen for new_screen in screens.values()}
    parse = cache(_parse)
    can_edit = cache(_can_edit)

    @cache
    def render(identity: int, language: str, sender_id: int, *, is_resent: bool) -> str:
        message = by_identity[identity].amend_email(is_resent=is_resent)
        rendered = context.renderer.render_message(
            message, Language(language), today=context.today, sender_id=sender_id
        )
        return rendered.to_json()

    plan = _UpdatePlan()
    for copy in copies:
        body = ""
        if copy.id in screens:
            old = parse(copy.body)
            identity = id(screens[copy.id])
            body = render(identity, copy.language, old.sender_id, is_resent=old.is_resent)
        if body and parse(body) == parse(copy.body):  # stored JSON may have other fields
            continue
        if copy.is_being_sent:
            plan.being_sent.append(copy)
        elif not body:
            plan.to_recall.append(copy)
        elif not copy.may_have_arrived or (
            can_edit(copy.body, body, has_parts=bool(copy.part_ids)) and not copy.is_lost_post
        ):
            plan.to_edit.append(replace(copy, body=body))
        else:
            plan.to_resend.append(copy)
    return plan


def _queue_edits(
    context: Context,
    subject: Subject,
    copies: Sequence[Copy],
    *,
    screens: Mapping[int, Screen],
    key: str,
) -> None:
    """Queue an edit of each post that is already in its group."""
    edits = []
    for copy in copies:
        if copy.message_id and copy.is_group:
            edit = Notification(
                copy,
                screens[copy.id],
                REPLACEMENT,
                f"{key}:{copy.id}",
                about=subject,
                replaces_message_id=copy.message_id,
            )
            edits.append(edit)
    context.notify_each(edits)


def _queue_again(
    context: Context,
    subject: Subject,
    copies: Sequence[Copy],
    *,
    screens: Mapping[int, Screen],
    key: str,
) -> None:
    """Queue new messages in place of removed copies, after a warning if a file was taken out."""
    parse = cache(_parse)
    removed_files = {}
    new_messages = []
    resent = {}  # copies that shared a screen still do, so that it is rendered once
    for copy in copies:
        identity = id(screens[copy.id])
        if identity not in resent:
            resent[identity] = screens[copy.id].amend_email(is_resent=True)
        new_screen = resent[identity]
        old_files = set(parse(copy.body).files)
        new_files = set(new_screen.attached_files)
        # A strict subset: a file that was replaced with another needs no warning.
        if not copy.is_group and new_files < old_files:
            removed_files[copy.id] = old_files - new_files
        kind = MessageKind.DECLARED[copy.kind]
        new_messages.append(Notification(copy, new_screen, kind, key, about=subject))
    to_warn = [copy for copy in copies if copy.id in removed_files]
    warnings = recalls.build_file_recalls(context, subject, to_warn, removed_files)
    context.notify_each(
        Notification(copy, warnings[copy.id], RECALLED, str(copy.id), about=subject)
        for copy in to_warn
    )
    context.notify_each(new_messages)


def _lacks_files(copy: Copy, files: Collection[str]) -> bool:
    """Return whether files have been added since a copy was made, and none taken out."""
    return set(_parse(copy.body).files) < set(files)


def remove_incomplete(context: Context, record: Record, notices: Sequence[Copy]) -> set[int]:
    """Remove those of the notices that lack added files, and return who now needs a new one."""
    files = type_of(context, record).files(record)
    incomplete = [copy for copy in notices if _lacks_files(copy, files) and not copy.is_being_sent]
    _remove(context, Subject.of(record), incomplete, Text("record-placeholder-replaced"))
    return {copy.person_id for copy in incomplete}


def _parse(body: str) -> RenderedScreen:
    if not body:  # it is past its retention period
        return RenderedScreen("")
    return RenderedScreen.from_json(body)


def _can_edit(old_body: str, new_body: str, *, has_parts: bool) -> bool:
    """Return whether one chat message can be turned into the other. Only its text can change."""
    if not old_body:
        return True
    old = _parse(old_body)
    new = _parse(new_body)
    is_caption = (
        len(old.files) == 1 and not has_parts and fits_in_message(old.html, MAX_CAPTION_UTF16_UNITS)
    )
    limit = MAX_CAPTION_UTF16_UNITS if is_caption else MAX_MESSAGE_UTF16_UNITS
    return old.files == new.files and fits_in_message(old.html) and fits_in_message(new.html, limit)


def remove_corrections(context: Context, subject: Subject) -> None:
    """Take back the messages that quote a record's earlier values, such as "was / now"."""
    kinds = {name for name, kind in MessageKind.DECLARED.items() if kind.keeps_old_values}
    copies = context.store.copies.list_current(subject)
    corrections = [copy for copy in copies if copy.kind in kinds and not copy.is_being_sent]
    _remove(context, subject, corrections, Text("record-placeholder"))
    # A notice that they had shrunk comes back, and another record's news may name this one, as
    # that of a reached milestone names the next.
    context.store.cards.mark_stale_of_type(subject.type, context.now)
    context.redraw_cards(COMBINED_NEWS)
    context.store.copies.erase_emailed_titles(subject)


def _remove(context: Context, subject: Subject, copies: Sequence[Copy], placeholder: Text) -> None:
    """Cancel what is unsent, erase the stored texts, and queue the deletion of chat messages.

    `placeholder` replaces the text of a message that is too old to delete.
    """
    context.store.copies.mark_recalled([copy.id for copy in copies], context.now)
    context.store.cards.delete_by_outbox_ids([copy.id for copy in copies])
    parse = cache(_parse)

    def removal(copy: Copy, message_id: int, kind: MessageKind, fallback: Screen) -> Notification:
        return Notification(
            copy,
            fallback,
            kind,
            str(message_id),
            about=subject,
            replaces_message_id=message_id,
            is_deletion=True,
        )

    removals = []
    for copy in copies:
        for part_id in copy.part_ids:
            removals.append(removal(copy, part_id, FILE_REMOVAL, screen()))
        if copy.message_id:
            has_file = not copy.part_ids and bool(parse(copy.body).files)
            kind = FILE_REMOVAL if has_file else TEXT_REMOVAL
            removals.append(removal(copy, copy.message_id, kind, screen(placeholder)))
    context.notify_each(removals)


def tell_of_recall(context: Context, record: Record, notices: Sequence[Copy]) -> None:
    """Tell the holders of these notices that they are recalled.

    `record` is only a `Subject` if it was deleted in an earlier transaction.
    """
    messages = recalls.build_recalls(context, record, notices)
    context.notify_each(
        Notification(copy, messages[copy.id], RECALLED, str(copy.id), about=record)
        for copy in notices
    )


def _needs_recall_message(context: Context, copy: Copy) -> bool:
    may_be_told = copy.has_access and copy.person_id != context.actor_id
    return copy.kind == NOTICE.name and copy.may_have_arrived and may_be_told


def schedule_update(context: Context, record: Record) -> None:
    """Leave `update_copies` to a job, which has a transaction of its own."""
    context.store.jobs.schedule(UPDATE_COPIES_JOB, Subject.of(record).key, context.now)


def update_outdated_copies(job: JobContext) -> None:
    update_copies(job, Subject.from_key(job.key))
