"""On Mondays everybody who owes something hears of all of it at once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bot.home.menu import views
from bot.home.menu.rules import AHEAD, WEEK, is_monday, next_monday
from bot.ui.feature import Task, TasksByIdProvider
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen


def begin_week(job: JobContext) -> None:
    """Tell everybody what they owe, and set the next Monday; a Monday that was missed is passed."""
    job.store.jobs.schedule(WEEK, "", next_monday(job.local_now))
    if not is_monday(job.local_now):
        return
    for person, rows in _owed(job):
        said = views.week(views.in_order(rows), now=job.now)
        job.notify(person, said, kind=WEEK, key=f"{job.today:%Y%m%d}")


def _owed(context: Context) -> Iterator[tuple[Recipient, list[Task]]]:
    """Yield everybody who owes something soon, or acts for an organisation that does."""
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
    """Return what is awaited of an organisation or a person within two weeks, or was before."""
    found = [row for source in sources for row in source(context, whose)]
    return [row for row in found if row.until is not None and row.until < context.now + AHEAD]


def say_week(context: Context, person_id: int, key: str) -> Screen | bool:
    """Say it in the words of now: what was done meanwhile is left out, another day has its own."""
    if key != f"{context.today:%Y%m%d}":
        return False
    rows = next((rows for person, rows in _owed(context) if person.person_id == person_id), [])
    return views.week(views.in_order(rows), now=context.now) if rows else False


def with_what_awaits(context: Context, organisation_id: int, shown: Screen) -> Screen:
    """End the welcome of an organisation with what was called before it came."""
    rows = [
        row
        for source in context.app.features.organisation_tasks
        for row in source(context, organisation_id)
    ]
    return views.with_rows(shown, views.in_order(rows), now=context.now) if rows else shown
