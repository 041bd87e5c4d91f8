"""Causes the kinds of email of this plug-in that the demo has not sent."""

from __future__ import annotations

from types import SimpleNamespace

from bot.framework.records.models import Subject
from bot.framework.request import Request
from bot.plugins.spreadsheet_import import services as spreadsheets
from bot.plugins.spreadsheet_import import views as spreadsheet_views
from tests.support.email_samples import queue_message


def _read_list(request: Request) -> None:
    """Queue what replaces the stored message, which says "Reading", when it is sent."""
    notice = spreadsheet_views.read_screen(SimpleNamespace(id=1))
    queue_message(request, notice, spreadsheets.LIST_READ, Subject("import", 1))


STEPS = [_read_list]

WITHOUT_REVIEW = {"list read": "It goes to the uploader."}
