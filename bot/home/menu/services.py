"""The weekly task digest, open tasks in welcome messages, and commands by role."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bot.home.menu import views
from bot.home.menu.rules import AHEAD, WEEK, is_monday, next_monday
from bot.ui.feature import Task, TasksByIdProvider
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen


def begin_week(job: JobContext) -> None:
    """Send representatives and organisers their tasks due within 14 days or overdue.

    Schedules itself for the next Monday. A late run on another day sends nothing.
    """
    job.store.jobs.schedule(WEEK, "", next_monday(job.local_now))
    if not is_monday(job.local_now):
        return
    for person, rows in _owed(job):
        said = views.week(views.in_order(rows), now=job.now)
        job.notify(person, said, kind=WEEK, key=f"{job.today:%Y%m%d}")


def _owed(context: Context) -> Iterator[tuple[Recipient, list[Task]]]:
    """Yield each person who has tasks due soon, their own or their organisations'."""
    people: dict[int, tuple[Recipient, list[Task]]] = {}
    for organisation in context.store.organisations.list_all():
        rows = _soon(context, context.app.features.organisation_tasks, organisation.id)
        rows = rows if organisation.is_confirmed else []
        for person in context.store.organisations.list_representatives(organisation.id):
            _, known = people.setdefault(person.person_id, (person, []))
            known += [row for row in rows if row not in known]
    for organiser in context.store.organisers.list_all():
        people.setdefault(organiser.person_id, (organiser, []))
    for person_id, (_, rows) in people.items():
        rows.extend(_soon(context, context.app.features.person_tasks, person_id))
    yield from ((person, rows) for person, rows in people.values() if rows)


def _soon(context: Context, sources: Iterable[TasksByIdProvider], whose: int) -> list[Task]:
    """Return an organisation's or person's tasks due within DIGEST_HORIZON or overdue."""
    found = [row for source in sources for row in source(context, whose)]
    return [row for row in found if row.until is not None and row.until < context.now + AHEAD]


def say_week(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued digest from the person's current tasks, just before sending.

    Returns False, dropping it, if no tasks are left or `key` (YYYYMMDD) is not today.
    """
    if key != f"{context.today:%Y%m%d}":
        return False
    rows = next((rows for person, rows in _owed(context) if person.person_id == person_id), [])
    return views.week(views.in_order(rows), now=context.now) if rows else False


def with_what_awaits(context: Context, organisation_id: int, shown: Screen) -> Screen:
    """Add an organisation's open tasks, if any, to a screen such as its welcome."""
    rows = [
        row
        for source in context.app.features.organisation_tasks
        for row in source(context, organisation_id)
    ]
    return views.with_rows(shown, views.in_order(rows), now=context.now) if rows else shown
