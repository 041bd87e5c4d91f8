"""PostgreSQL's driver is the extra `postgres`, so an installation may lack it."""

from __future__ import annotations

import shlex
import sys
from importlib import import_module

from bot.config.errors import SettingsError
from bot.config.settings import Settings
from bot.lib.vocabulary.installation import MISSING_POSTGRES_DRIVER

REQUIREMENT = "psycopg[binary]>=3.2,<4"
"""What the extra installs. Asking pip for this works in a clone too, where Veche is no package."""


def check_postgres_driver(settings: Settings) -> None:
    """Raise SettingsError if the settings name PostgreSQL and its driver cannot be loaded.

    The message gives, in English and in Russian, the command that installs the driver for the
    running interpreter.
    """
    if not settings.uses_postgres:
        return
    try:
        import_module("psycopg")  # also fails if it was installed without its binary part
    except ImportError:
        command = shlex.join([sys.executable, "-m", "pip", "install", REQUIREMENT])
        raise SettingsError(
            "DATABASE_URL: PostgreSQL's driver is not installed (the extra veche[postgres]). "
            f"Run: {command}\n{MISSING_POSTGRES_DRIVER}: {command}"
        ) from None
