"""The calendar of a cluster with default settings."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from bot.lib.work_calendar import WorkCalendar

CALENDAR = WorkCalendar("RU", ZoneInfo("Asia/Novosibirsk"))
