"""Tells the operator that a start has created an empty cluster.

Every such start does so, since even a marker in `.env` can vanish with a container's disk.
"""

from __future__ import annotations

import asyncio

import structlog

from bot.app.admin.operator_messages import send_to_operator
from bot.config.settings import Settings
from bot.framework.app_context import AppContext
from bot.lib.address import Address
from bot.runtime.delivery.channel import DeliveryError

FIRST_RETRY_SECONDS = 30

log = structlog.get_logger("veche.alerts")


async def report_new_cluster(settings: Settings, app: AppContext, to: Address) -> None:
    """Write to one contact, trying again less and less often until that succeeds."""
    language = app.default_language
    translate = app.renderer.translator.for_language(language)
    subject = translate("alert-new-cluster")
    body = translate("alert-new-cluster-text")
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
