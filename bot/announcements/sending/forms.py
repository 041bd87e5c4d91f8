"""The form that asks for the date and time at which to send an announcement."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from bot.ui.forms.engine import Asked, Form, Question
from bot.ui.parsing.datetimes import moment


def _moment(text: str, asked: Asked) -> str:
    zone = ZoneInfo(str(asked.now.tzinfo))  # narrows the type: `now` always has a ZoneInfo
    return moment(text, asked.now, zone).isoformat()


SEND_AT = Form(
    "announcement_time",
    (Question("announcement_at", _moment, shown=datetime.fromisoformat),),
)
