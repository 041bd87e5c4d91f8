"""CLUSTER_CREATED, the marker that tells a lost database from a first start."""

from __future__ import annotations

import os
from contextlib import suppress
from datetime import date

from bot.config.draft import ENV_FILE
from bot.config.env_file import read_filled_values

CHANNEL_VARIABLES = ("BOT_TOKEN", "BOT_TOKEN_FILE", "MAIL_URL", "MAIL_URL_FILE")


def write_marker(today: date) -> None:
    """Add the marker to `.env`, if that exists, lacks it and is writable.

    Appending keeps the file's owner and links, and works on a file mounted into a container.
    """
    if "cluster_created" in read_filled_values(ENV_FILE):
        return
    with suppress(OSError), ENV_FILE.open("r+b") as file:
        newline = "\r\n" if b"\r\n" in file.read() else "\n"
        file.write(f"{newline}CLUSTER_CREATED={today}{newline}".encode())


def is_marker_kept() -> bool:
    """Return whether the marker lasts as long as the settings that let the bot start.

    A token in the environment outlives a disk that held both the data and `.env`.
    """
    if os.environ.get("CLUSTER_CREATED"):
        return True
    if any(os.environ.get(name) for name in CHANNEL_VARIABLES):
        return False
    return "cluster_created" in read_filled_values(ENV_FILE)
