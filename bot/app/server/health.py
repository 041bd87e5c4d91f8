"""The running bot's list of problems, and the endpoints /healthz, /readyz and /metrics."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace

from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, generate_latest
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot.app.admin.checks import find_folder_problems
from bot.app.composition import App
from bot.channels.email.smtp import SmtpClient
from bot.framework.problems import Problem, without_repeats
from bot.framework.screen import Text
from bot.lib.address import TELEGRAM
from bot.runtime.delivery.outbox import OutboxWorker
from storage.database import Database

ProblemSource = Callable[[], list[Problem]]
"""Returns a cluster's current problems without waiting for anything."""

STARTING = Problem(Text("problem-cluster-starting"), stops_service=True)
STANDBY = Problem(Text("problem-standby"), stops_service=True)


def cluster_down(detail: str) -> Problem:
    return Problem(Text.of("problem-cluster-down", detail=detail), stops_service=True)


def list_problems(app: App) -> list[Problem]:
    """Return the current problems of a cluster that this process serves.

    Nothing here waits for the database, which may be stuck: what needs it is found by workers,
    with the same functions as in the `check` command.
    """
    problems = [
        *find_database_blockage(app.database, app.update_receiver.storage_problem),
        *find_folder_problems(app.settings),
        *_list_channel_problems(app),
    ]
    for worker in app.workers:
        if not isinstance(worker, OutboxWorker):  # those belong to their channels
            problems += worker.list_problems()
    return without_repeats(problems)


def find_database_blockage(database: Database, write_error: str = "") -> list[Problem]:
    """Return the database's own problems or, if it has none, that of a failed write."""
    details = database.readiness_problems()
    if not details and write_error:
        details = [write_error]
    return [
        Problem(Text.of("problem-database-blocked", detail=detail), stops_service=True)
        for detail in details
    ]


def _list_channel_problems(app: App) -> list[Problem]:
    """Return the problems of the channels, which stop the service only if all have one."""
    by_channel = []
    if TELEGRAM in app.context.channels:
        errors = app.update_receiver.readiness_problems()
        by_channel.append(_check_telegram(errors, app.telegram_outbox))
    if app.email_outbox:
        by_channel.append(_check_email(app.smtp_client, app.email_outbox))
    are_all_failing = all(by_channel)
    problems = []
    for channel_problems in by_channel:
        for problem in channel_problems:
            problems.append(replace(problem, stops_service=are_all_failing))
    return problems


def _check_email(smtp: SmtpClient | None, outbox: OutboxWorker) -> list[Problem]:
    """Return the mail server's outage and the problems of the outbox."""
    if smtp and (outage := smtp.find_outage()):
        return [outage.problem, *outbox.list_problems()]
    return outbox.list_problems()


def _check_telegram(errors: list[str], outbox: OutboxWorker) -> list[Problem]:
    """Return Telegram's outage and the problems of its outbox."""
    distinct_errors = dict.fromkeys([*errors, *outbox.readiness_problems()])
    detail = "; ".join(distinct_errors)
    problems = []
    if detail:
        text = Text.of("problem-telegram-down", detail=detail)
        problems.append(Problem(text, since=outbox.failing_since))
    problems += outbox.list_problems()
    return problems


def can_serve(problems: Iterable[Problem]) -> bool:
    return not any(problem.stops_service for problem in problems)


def health_routes(*, find_problems: ProblemSource, metrics: CollectorRegistry) -> list[Route]:
    """Return the routes `/healthz`, `/readyz` and `/metrics` (Prometheus format).

    `/healthz` always answers 200. `/readyz` answers with a list of `Problem.to_json` in English:
    status 503 if one of the problems stops the service, otherwise 200.
    """

    async def healthz(_: Request) -> Response:
        return PlainTextResponse("ok\n")

    async def readyz(_: Request) -> Response:
        problems = find_problems()
        rows = [problem.to_json() for problem in problems]
        status_code = 200 if can_serve(problems) else 503
        return JSONResponse(rows, status_code)

    async def export_metrics(_: Request) -> Response:
        return Response(generate_latest(metrics), media_type=CONTENT_TYPE_LATEST)

    return [Route("/healthz", healthz), Route("/readyz", readyz), Route("/metrics", export_metrics)]
