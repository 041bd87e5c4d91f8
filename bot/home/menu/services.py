"""On Mondays everybody who owes something hears of all of it at once."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bot.home.menu import views
from bot.home.menu.rules import AHEAD, WEEK, is_monday, next_monday
from bot.ui.feature import DeskRow, TasksByIdProvider
from bot.ui.request import Addressee, Due, Occasion
from bot.ui.screen import Screen


def begin_week(due: Due) -> None:
    """Tell everybody what they owe, and set the next Monday; a Monday that was missed is passed."""
    due.store.due_work.schedule(WEEK, "", next_monday(due.local_now))
    if not is_monday(due.local_now):
        return
    for person, rows in _owed(due):
        said = views.week(views.in_order(rows), now=due.now)
        due.tell(person, said, kind=WEEK, about=f"{due.today:%Y%m%d}")


def _owed(occasion: Occasion) -> Iterator[tuple[Addressee, list[DeskRow]]]:
    """Yield everybody who owes something soon, or acts for an organisation that does."""
    people: dict[int, tuple[Addressee, list[DeskRow]]] = {}
    for organisation in occasion.store.organisations.list_all():
        rows = _soon(occasion, occasion.house.features.organisation_tasks, organisation.id)
        rows = rows if organisation.is_confirmed else []
        for person in occasion.store.organisations.list_representatives(organisation.id):
            _, known = people.setdefault(person.person_id, (person, []))
            known += [row for row in rows if row not in known]
    for organiser in occasion.store.organisers.list_all():
        people.setdefault(organiser.person_id, (organiser, []))
    for person_id, (_, rows) in people.items():
        rows.extend(_soon(occasion, occasion.house.features.person_tasks, person_id))
    yield from ((person, rows) for person, rows in people.values() if rows)


def _soon(occasion: Occasion, sources: Iterable[TasksByIdProvider], whose: int) -> list[DeskRow]:
    """Return what is awaited of an organisation or a person within two weeks, or was before."""
    found = [row for source in sources for row in source(occasion, whose)]
    return [row for row in found if row.until is not None and row.until < occasion.now + AHEAD]


def say_week(occasion: Occasion, person_id: int, about: str) -> Screen | bool:
    """Say it in the words of now: what was done meanwhile is left out, another day has its own."""
    if about != f"{occasion.today:%Y%m%d}":
        return False
    rows = next((rows for person, rows in _owed(occasion) if person.person_id == person_id), [])
    return views.week(views.in_order(rows), now=occasion.now) if rows else False


def with_what_awaits(occasion: Occasion, organisation_id: int, shown: Screen) -> Screen:
    """End the welcome of an organisation with what was called before it came."""
    rows = [
        row
        for source in occasion.house.features.organisation_tasks
        for row in source(occasion, organisation_id)
    ]
    return views.with_rows(shown, views.in_order(rows), now=occasion.now) if rows else shown
