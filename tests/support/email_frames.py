"""A frame for tests that render an email without a cluster."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from bot.channels.email.frame import Frame
from bot.framework.i18n import Language, Translator

FRAME = Frame(Translator(ZoneInfo("UTC")), Language.EN, "Optics cluster", footer=("Bye",))
