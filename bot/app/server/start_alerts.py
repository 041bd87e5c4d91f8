"""Tells the operator, once, of what a start has done to the data."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import structlog

from bot.app.admin.operator_messages import send_to_operator
from bot.app.admin.retired_texts import list_retired_texts
from bot.config.settings import Settings
from bot.framework.app_context import AppContext
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError

FIRST_RETRY_SECONDS = 30

log = structlog.get_logger("veche.alerts")


async def report_new_cluster(settings: Settings, app: AppContext, to: Address) -> None:
    """Say that this start has created an empty cluster.

    Every such start does so, since even a marker in `.env` can vanish with a container's disk.
    """
    translate = app.renderer.translator.for_language(app.default_language)
    body = translate("alert-new-cluster-text")
    await _send(settings, app, to, translate("alert-new-cluster"), body)


async def report_retired_texts(settings: Settings, app: AppContext, to: Address) -> None:
    """Name each file that an upgrade or a restore has saved, unless an earlier start did."""
    translate = app.renderer.translator.for_language(app.default_language)
    for path in list_retired_texts(settings):
        marker = path.with_name(f".{path.stem}.told")
        if marker.exists():
            continue
        body = translate("alert-retired-texts-text", file=str(path))
        await _send(settings, app, to, translate("alert-retired-texts"), body)
        with suppress(OSError):  # the next start then says it again
            marker.touch(mode=0o600)


async def _send(settings: Settings, app: AppContext, to: Address, subject: str, body: str) -> None:
    """Write to one contact, trying again less and less often until that succeeds."""
    language = app.default_language
    delay_seconds = FIRST_RETRY_SECONDS
    while True:
        try:
            await send_to_operator(
                settings, to, subject, body, cluster=app.cluster_name, language=language
            )
        except DeliveryError as error:
            log.warning("an alert was not sent", channel=to.channel, reason=str(error))
        else:
            return
        await asyncio.sleep(delay_seconds)
        delay_seconds *= 2
