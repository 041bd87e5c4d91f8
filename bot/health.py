"""The endpoints /healthz, /readyz and /metrics, and the reasons for not being ready."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping

from prometheus_client import CONTENT_TYPE_LATEST, CollectorRegistry, generate_latest
from starlette.requests import Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from bot.address import TELEGRAM
from bot.app import App
from bot.config import data_dir

ReadinessCheck = Callable[[], list[str]]
"""Returns the reasons why the bot is not ready; an empty list means ready."""


def health_routes(*, readiness_check: ReadinessCheck, metrics: CollectorRegistry) -> list[Route]:
    """Return the routes `/healthz`, `/readyz` and `/metrics` (Prometheus format).

    `/healthz` always answers 200. `/readyz` answers with the JSON list of problems from
    `readiness_check`: status 200 if it is empty, otherwise 503.
    """

    async def healthz(_: Request) -> Response:
        return PlainTextResponse("ok\n")

    async def readyz(_: Request) -> Response:
        problems = readiness_check()
        return JSONResponse(problems, status_code=503 if problems else 200)

    async def export_metrics(_: Request) -> Response:
        return Response(generate_latest(metrics), media_type=CONTENT_TYPE_LATEST)

    return [Route("/healthz", healthz), Route("/readyz", readyz), Route("/metrics", export_metrics)]


def clusters_readiness_route(checks: Mapping[str, ReadinessCheck]) -> Route:
    """Return the `/readyz` of many clusters, which lists problems as "<cluster>: <problem>".

    The status is 200 while any cluster is ready, so that one failing cluster does not take the
    process out of a load balancer. `?cluster=NAME` asks about that cluster alone.
    """

    async def readyz(request: Request) -> Response:
        names = request.query_params.getlist("cluster") or checks
        found = {name: checks[name]() if name in checks else ["no such cluster"] for name in names}
        lines = [f"{name}: {problem}" for name, problems in found.items() for problem in problems]
        return JSONResponse(lines, status_code=503 if all(found.values()) else 200)

    return Route("/readyz", readyz)


def readiness_problems(app: App) -> list[str]:
    """Return the problems for /readyz to report; an empty list means ready.

    A refusal by the mail server counts only when email is the only channel. Nothing here waits
    for the database, which may be stuck.
    """
    problems = [*app.alarms, *app.database.readiness_problems()]
    for worker in app.workers:
        problems += worker.health_problems()
    if TELEGRAM in app.context.channels:
        problems += app.update_receiver.readiness_problems()
        problems += app.telegram_outbox.readiness_problems()
    elif app.email_outbox:
        problems += app.email_outbox.readiness_problems()
        if app.smtp_client:
            problems += app.smtp_client.readiness_problems()
    if not os.access(app.settings.data_dir, os.W_OK):
        problems.append("the data folder is missing or not writable")
    elif not data_dir.has_free_space(app.settings.data_dir):
        problems.append("the disk is nearly full")
    return problems
