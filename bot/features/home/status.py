"""The status page for staff, and their notices of the problems that members can notice."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING

from bot.features.home import callbacks, failed_jobs
from bot.features.home.my_tasks import staff_only
from bot.features.home.views import back_to_settings_button
from bot.framework.feature import PRIORITY_AT_RISK, Feature, Task
from bot.framework.messages import ERROR_NOTICE
from bot.framework.permissions import Permission
from bot.framework.problems import Problem
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Block,
    Button,
    Callout,
    Heading,
    Icon,
    Marker,
    Row,
    Screen,
    ShortTime,
    StatusTone,
    Table,
    Text,
    screen,
)
from bot.lib.address import TELEGRAM, Address
from bot.lib.refusal import Refusal
from bot.lib.version import VERSION

if TYPE_CHECKING:
    from storage.jobs import Job

NOTICED_BY_MEMBERS = frozenset(
    {
        "telegram-down",
        "email-down",
        "mailbox-down",
        "messages-late",
        "messages-failed",
        "downloads-late",
        "jobs-late",
        "jobs-failed",
        "closing-failed",
        "ballot-altered",
        "files-lost",
        "database-unusable",
        "database-blocked",
        "cluster-down",
    }
)
"""The codes for which the text `status-effect` says what members notice."""

ALL_JOBS = 0
MAX_RETRIED_IN_CHAT = 2
"""A chat pages a list by its buttons, and these jobs have none. The problem has their count."""

routes = Routes(Permission.MANAGE)


@routes.page(callbacks.ShowStatus, path="/status", setting=("status", 22))
def show_status(request: Request) -> Screen:
    availability = request.app.availability
    closing = request.store.jobs.list_retried(request.app.features.closing_jobs)
    given_up = request.store.jobs.list_failed()
    problems = availability.list_problems()
    if not given_up:  # the list of problems is up to a second old
        problems = [problem for problem in problems if problem.code != "jobs-failed"]

    blocks: list[Block] = [
        Heading(Text("status"), summary=Text.of("status-version", version=VERSION))
    ]
    if problems:
        blocks.append(Table(problems, _problem_row))
    if closing or given_up:
        to_row = partial(_job_row, request, closing)
        table = Table([*closing, *given_up], to_row, caption=Text("status-jobs"))
        in_chat = replace(table, items=[*closing[:MAX_RETRIED_IN_CHAT], *given_up])
        blocks.append(replace(table, in_chat=in_chat))
    elif not problems:
        blocks.append(Callout("good", Text("status-well"), text=Text("status-well-hint")))
    if availability.has_operator_contact:
        blocks.append(Text("status-operator-told"))
    else:
        blocks.append(Text("status-no-contact"))

    buttons = []
    if len(given_up) > 1:
        run_all = Button(Text("status-run-all-again"), callbacks.RunJobAgain(ALL_JOBS))
        buttons.append(run_all.as_primary())
    buttons.append(back_to_settings_button())
    return screen(*blocks, buttons=buttons, source=callbacks.ShowStatus())


@routes.button(callbacks.RunJobAgain, refresh=show_status)
def run_job_again(request: Request, job: int) -> Screen:
    """Hand one or all of the jobs that were given up back to the scheduler, and journal it."""
    jobs = request.store.jobs
    chosen = [failed for failed in jobs.list_failed() if job in (ALL_JOBS, failed.id)]
    if not chosen:
        raise Refusal("status-job-not-failed")
    for failed in chosen:
        jobs.resume(failed, request.now)
        request.audit("job run again", kind=failed.kind, key=failed.key)
    return show_status(request).prepend(Text("status-jobs-resumed"))


def _job_row(context: Context, closing: Collection[Job], job: Job) -> Row:
    title = failed_jobs.describe(context, job.kind, job.key)
    due = Text.of("status-job-due", at=ShortTime(job.due_at, context.now))
    if job in closing:
        return Row(title, [due, Text("status-job-retried")], lead=Icon.CLOCK, tone="warning")
    button = Button(Text("status-run-again"), callbacks.RunJobAgain(job.id))
    return Row(title, [due], buttons=[button], lead=Icon.CLOCK, tone="warning")


def _problem_row(problem: Problem) -> Row:
    tone: StatusTone = "bad" if problem.code in NOTICED_BY_MEMBERS else "warning"
    since = Text.of("status-since", since=problem.since) if problem.since else None
    remedy = Text.of("status-for-operator", text=problem.text)
    return Row(_effect(problem.code), [since, remedy], lead=Icon.ALERT, tone=tone)


def _effect(code: str) -> Text:
    return Text.of("status-effect", code=code)


def problem_notice(code: str, since: datetime) -> Screen:
    """Return the notice to staff of a problem whose `code` is one of NOTICED_BY_MEMBERS."""
    notice = screen(
        Heading(_effect(code)),
        Text.of("status-since", since=since),
        Text.of("status-advice", code=code),
        buttons=[Button(Text("status"), callbacks.ShowStatus())],
    )
    return notice.marked(Marker.ERROR).introduced_for_email(Text("email-problem"))


def recovery_notice(code: str, since: datetime) -> Screen:
    return screen(
        Heading(Text("status-over")), Text.of("status-was", effect=_effect(code), since=since)
    )


def notify_staff(
    context: Context,
    notice: Screen,
    key: str,
    notified_addresses: Collection[Address],
    *,
    needs_chat: bool,
) -> None:
    """Queue a notice once per `key` for the organisers, except those who have it already.

    With `needs_chat`, those whom Telegram cannot reach are left out too.
    """
    notified_ids = set()
    for address in notified_addresses:
        person = context.store.people.find_by_address(address)
        if person is not None:
            notified_ids.add(person.id)
    organisers = context.store.organisers.list_all()
    recipients = [organiser for organiser in organisers if organiser.person_id not in notified_ids]
    if needs_chat:
        is_reachable = context.store.people.is_reachable
        recipients = [each for each in recipients if is_reachable(each.person_id, [TELEGRAM])]
    context.notify_all(recipients, notice, kind=ERROR_NOTICE, key=key)


@staff_only
def list_outage_tasks(request: Request) -> list[Task]:
    """Return a task while email is down, since an organiser with only email gets no notice."""
    if not request.app.availability.is_email_down():
        return []
    task = Task(
        None,
        _effect("email-down"),
        Button(Text("status"), callbacks.ShowStatus()),
        priority=PRIORITY_AT_RISK,
        detail=Text.of("status-advice", code="email-down"),
        icon=Icon.ALERT,
        is_optional=True,  # an emailed weekly note would arrive only after the outage
    )
    return [task]


FEATURE = routes.feature(hooks=Feature(tasks=(list_outage_tasks,)))
