"""The head of the papers that the secretariat sends in the cluster's name."""

from __future__ import annotations

from bot.framework.app_context import AppContext
from bot.lib.reports.paper import Letterhead


def cluster_letterhead(app: AppContext) -> Letterhead:
    return Letterhead(
        app.cluster_name, app.operator_name, app.operator_address, app.sender_email or ""
    )
