"""Lets an organiser send or discard the messages held after restoring a backup."""

from __future__ import annotations

from collections import Counter
from datetime import timedelta

from bot.features.home import callbacks
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import menu_button
from bot.framework.feature import Feature, Task
from bot.framework.messages import MessageKind
from bot.framework.permissions import Permission
from bot.framework.request import Context, JobContext, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Closing,
    Figure,
    Figures,
    Heading,
    Icon,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.refusal import Refusal

RESTORE_NOTICE_DELAY = timedelta(seconds=10)
"""How long the notice waits, so that overdue jobs run first and their messages are counted too."""

RESTORE_NOTICE_JOB = "notify of restore"
RESTORE_NOTICE = MessageKind("restore notice", permission=Permission.MANAGE)

_CONSEQUENCES = (
    Text("restored-ballots"),
    Text("restored-invitations"),
    Text("restored-people"),
    Text("restored-sign-in-methods"),
)

routes = Routes(Permission.MANAGE, marker=Marker.ERROR)


def notify_organisers_of_restore(job: JobContext) -> None:
    """Report a restored backup to organisers and ask what to do with the held messages.

    If none are held, no decision is needed and the hold ends at once.
    """
    notice = show_held_messages(job).marked(Marker.ERROR)
    job.notify_organisers(notice, kind=RESTORE_NOTICE, key=job.key)
    if not job.store.held_messages.count_by_subject_type():
        job.store.held_messages.release_all()


routes.job(RESTORE_NOTICE_JOB, notify_organisers_of_restore, Text("failed-job-tell-restore"))


@routes.page(callbacks.ShowHeldMessages)
def show_held_messages(context: Context) -> Screen:
    """Give the backup's date and offer to send or discard the held messages, if undecided."""
    repository = context.store.held_messages
    restored_at = repository.find_pending_restore_time()
    if restored_at is None:
        return screen(Text("restored-decided"), buttons=[menu_button()])
    blocks: list[Block] = [
        Heading(
            Text("restored"), summary=Text.of("restored-copy", copied=repository.get_backup_time())
        ),
        Table(_CONSEQUENCES, Row),
    ]
    counts = _count_by_record_type(context)
    if not counts:
        return screen(*blocks, Text("restored-nothing"), buttons=[menu_button()])
    figures = []
    for type_name, count in counts.most_common():
        if type_name is None:
            subject = Text("restored-other")
        else:
            subject = context.app.features.record_types[type_name].label
        figures.append(Figure(subject, count))
    blocks.append(Heading(Text.of("restored-pending", messages=counts.total())))
    blocks.append(Figures(figures))
    timestamp = int(restored_at.timestamp())
    send = Button(Text("restored-send"), callbacks.SendHeldMessages(timestamp))
    discard = Button(Text("restored-drop"), callbacks.DiscardHeldMessages(timestamp))
    buttons = [send, discard.as_destructive(), menu_button()]
    return screen(*blocks, Closing(Text("restored-choice")), buttons=buttons)


def _count_by_record_type(context: Context) -> Counter[str | None]:
    """Count the held messages by the type of record that they are about; the rest under None."""
    counts: Counter[str | None] = Counter()
    for type_name, count in context.store.held_messages.count_by_subject_type().items():
        if type_name in context.app.features.record_types:
            counts[type_name] += count
        else:
            counts[None] += count
    return counts


@routes.button(callbacks.SendHeldMessages, refresh=show_held_messages)
def send_held_messages(request: Request, restore_timestamp: int) -> Screen:
    """Release all messages held since the restore, and journal it; refuse if decided."""
    _check_decision_pending(request, restore_timestamp)
    count = request.store.held_messages.release_all()
    request.audit("restored messages sent", messages=count)
    return screen(Text.of("restored-sent", messages=count), buttons=[menu_button()])


@routes.button(callbacks.DiscardHeldMessages, refresh=show_held_messages)
def discard_held_messages(request: Request, restore_timestamp: int) -> Screen:
    """Cancel all messages held since the restore, and journal it; refuse if decided."""
    _check_decision_pending(request, restore_timestamp)
    count = request.store.held_messages.discard_all(request.now)
    request.audit("restored messages dropped", messages=count)
    return screen(Text.of("restored-dropped", messages=count), buttons=[menu_button()])


def _check_decision_pending(request: Request, restore_timestamp: int) -> None:
    """Refuse if someone has already decided or another backup was restored since."""
    restored_at = request.store.held_messages.find_pending_restore_time()
    if restored_at is None or int(restored_at.timestamp()) != restore_timestamp:
        raise Refusal("restored-decided")


@staff_only
def list_restore_tasks(request: Request) -> list[Task]:
    """Return an organiser's task of deciding on messages held after a restore, if any."""
    if not request.store.held_messages.find_pending_restore_time():
        return []
    button = Button(Text("task-restored-open"), callbacks.ShowHeldMessages())
    return [Task(None, Text("task-restored"), button, icon=Icon.ALERT)]


FEATURE = routes.feature(hooks=Feature(tasks=(list_restore_tasks,)))
