"""The status page for staff, and their notices of the problems that members can notice."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from bot.features.home import callbacks
from bot.features.home.views import menu_button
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
    Row,
    Screen,
    StatusTone,
    Table,
    Text,
    screen,
)
from bot.lib.address import Address
from bot.lib.version import VERSION

NOTICED_BY_MEMBERS = frozenset(
    {
        "telegram-down",
        "email-down",
        "mailbox-down",
        "messages-late",
        "messages-failed",
        "jobs-late",
        "jobs-failed",
        "ballot-altered",
        "files-lost",
        "database-unusable",
        "database-blocked",
        "cluster-down",
    }
)
"""The codes for which the text `status-effect` says what members notice."""

routes = Routes(Permission.MANAGE)


@routes.page(callbacks.ShowStatus, path="/status", setting=("status", 22))
def show_status(request: Request) -> Screen:
    availability = request.app.availability
    problems = availability.list_problems()
    blocks: list[Block] = [
        Heading(Text("status"), summary=Text.of("status-version", version=VERSION))
    ]
    if problems:
        blocks.append(Table(problems, _to_row))
    else:
        blocks.append(Callout("good", Text("status-well"), text=Text("status-well-hint")))
    if availability.has_operator_contact:
        blocks.append(Text("status-operator-told"))
    else:
        blocks.append(Text("status-no-contact"))
    return screen(*blocks, buttons=[menu_button()], source=callbacks.ShowStatus())


def _to_row(problem: Problem) -> Row:
    tone: StatusTone = "bad" if problem.code in NOTICED_BY_MEMBERS else "warning"
    since = Text.of("status-since", since=problem.since) if problem.since else None
    remedy = Text.of("status-for-operator", text=problem.text)
    return Row(_effect(problem.code), [since, remedy], lead=Icon.ALERT, tone=tone)


def _effect(code: str) -> Text:
    return Text.of("status-effect", code=code)


def problem_notice(code: str, since: datetime) -> Screen:
    """Return the notice to staff of a problem whose `code` is one of NOTICED_BY_MEMBERS."""
    return screen(
        Heading(_effect(code)),
        Text.of("status-since", since=since),
        Text.of("status-advice", code=code),
        buttons=[Button(Text("status"), callbacks.ShowStatus())],
    ).introduced_for_email(Text("email-problem"))


def recovery_notice(code: str, since: datetime) -> Screen:
    return screen(
        Heading(Text("status-over")), Text.of("status-was", effect=_effect(code), since=since)
    )


def notify_staff(
    context: Context, notice: Screen, key: str, notified_addresses: Collection[Address]
) -> None:
    """Queue a notice once per `key` for the organisers, except those who have it already."""
    notified_ids = set()
    for address in notified_addresses:
        person = context.store.people.find_by_address(address)
        if person is not None:
            notified_ids.add(person.id)
    organisers = context.store.organisers.list_all()
    recipients = [organiser for organiser in organisers if organiser.person_id not in notified_ids]
    context.notify_all(recipients, notice, kind=ERROR_NOTICE, key=key)


FEATURE = routes.feature()
