"""The weekly task digest, open tasks in welcome messages, and commands by role."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from bot.home.menu import rules, views
from bot.home.menu.rules import (
    DIGEST_HORIZON,
    WEEKLY_DIGEST_JOB,
    is_weekly_digest_time,
    next_weekly_digest_at,
)
from bot.ui.feature import Task, TasksByIdProvider
from bot.ui.permissions import Role
from bot.ui.request import Context, JobContext, Recipient
from bot.ui.screen import Screen


def list_commands_for_roles(roles: frozenset[Role]) -> tuple[str, ...]:
    """Return the command names, without "/", for these roles in Telegram's menu order."""
    if Role.STRANGER in roles:
        return rules.STRANGER_COMMANDS
    member_roles, staff_roles = (
        {Role.REPRESENTATIVE, Role.OBSERVER},
        {Role.ORGANISER, Role.SECRETARY},
    )
    task_commands = (
        rules.TASK_COMMANDS if roles & {Role.APPLICANT, *staff_roles, *member_roles} else ()
    )
    organisation_commands = (
        rules.APPLICANT_COMMANDS if roles & {Role.APPLICANT, *member_roles} else ()
    )
    guest_commands = rules.GUEST_COMMANDS if Role.GUEST in roles else ()
    member_commands = (
        rules.MEMBER_COMMANDS if roles & {*staff_roles, *member_roles} else guest_commands
    )
    secretary_commands = rules.SECRETARY_COMMANDS if Role.SECRETARY in roles else ()
    staff_commands = rules.ORGANISER_COMMANDS if Role.ORGANISER in roles else secretary_commands
    return (
        *task_commands,
        *organisation_commands,
        *member_commands,
        *staff_commands,
        *rules.COMMON_COMMANDS,
    )


def send_weekly_digest(job: JobContext) -> None:
    """Send representatives and organisers their tasks due within 14 days or overdue.

    Schedules itself for the next Monday. A late run on another day sends nothing.
    """
    job.store.jobs.schedule(WEEKLY_DIGEST_JOB, "", next_weekly_digest_at(job.local_now))
    if not is_weekly_digest_time(job.local_now):
        return
    for person, tasks in _collect_digest_tasks(job):
        notice = views.weekly_digest_notice(views.sort_tasks(tasks), now=job.now)
        job.notify(person, notice, kind=WEEKLY_DIGEST_JOB, key=f"{job.today:%Y%m%d}")


def _collect_digest_tasks(context: Context) -> Iterator[tuple[Recipient, list[Task]]]:
    """Yield each person who has tasks due soon, their own or their organisations'."""
    people: dict[int, tuple[Recipient, list[Task]]] = {}
    for organisation in context.store.organisations.list_all():
        tasks = _list_tasks_due_soon(
            context, context.app.features.organisation_tasks, organisation.id
        )
        tasks = tasks if organisation.is_confirmed else []
        for person in context.store.organisations.list_representatives(organisation.id):
            _, collected = people.setdefault(person.person_id, (person, []))
            collected += [task for task in tasks if task not in collected]
    for organiser in context.store.organisers.list_all():
        people.setdefault(organiser.person_id, (organiser, []))
    for person_id, (_, tasks) in people.items():
        tasks.extend(_list_tasks_due_soon(context, context.app.features.person_tasks, person_id))
    yield from ((person, tasks) for person, tasks in people.values() if tasks)


def _list_tasks_due_soon(
    context: Context, providers: Iterable[TasksByIdProvider], owner_id: int
) -> list[Task]:
    """Return an organisation's or person's tasks due within DIGEST_HORIZON or overdue."""
    tasks = [task for provider in providers for task in provider(context, owner_id)]
    return [
        task
        for task in tasks
        if task.deadline is not None and task.deadline < context.now + DIGEST_HORIZON
    ]


def refresh_weekly_digest(context: Context, person_id: int, key: str) -> Screen | bool:
    """Rebuild a queued digest from the person's current tasks, just before sending.

    Returns False, dropping it, if no tasks are left or `key` (YYYYMMDD) is not today.
    """
    if key != f"{context.today:%Y%m%d}":
        return False
    tasks = next(
        (
            tasks
            for person, tasks in _collect_digest_tasks(context)
            if person.person_id == person_id
        ),
        [],
    )
    return views.weekly_digest_notice(views.sort_tasks(tasks), now=context.now) if tasks else False


def with_organisation_tasks(context: Context, organisation_id: int, base_screen: Screen) -> Screen:
    """Add an organisation's open tasks, if any, to a screen such as its welcome."""
    tasks = [
        task
        for provider in context.app.features.organisation_tasks
        for task in provider(context, organisation_id)
    ]
    return (
        views.with_tasks(base_screen, views.sort_tasks(tasks), now=context.now)
        if tasks
        else base_screen
    )
