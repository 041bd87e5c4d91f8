"""Diagnostics of the settings, SQLite version, data folder and disk."""

from __future__ import annotations

import os
import sqlite3
from dataclasses import dataclass

from bot.config import data_dir
from bot.config.settings import Settings


@dataclass(frozen=True)
class Finding:
    """The result of one diagnostic check. Field names appear in `--json` output."""

    name: str
    words: str
    """The English message for the operator."""
    is_well: bool = True
    """False if the check failed."""


def examine_place(settings: Settings) -> list[Finding]:
    """Check the settings, SQLite version, data folder and disk, without changing anything."""
    findings = [Finding("settings", _mode(settings)), _sqlite(), _folder(settings)]
    if settings.data_dir.exists():
        findings += [_disk(settings), _room(settings)]
    if settings.is_real:
        findings.append(_operator(settings))
    return findings


def _mode(settings: Settings) -> str:
    if not settings.is_real:
        return "read; no BOT_TOKEN"
    return f"read; Telegram by {'webhook' if settings.webhook_url else 'long polling'}"


def _sqlite() -> Finding:
    if is_mended(sqlite3.sqlite_version_info[:3]):
        return Finding("sqlite", sqlite3.sqlite_version)
    return Finding(
        "sqlite",
        f"{sqlite3.sqlite_version} can damage a database to which two programs write at once "
        "(mended in 3.51.3, 3.50.7 and 3.44.6): let nothing but the bot and its commands write",
    )


def is_mended(version: tuple[int, int, int]) -> bool:
    """Return whether this SQLite version fixes the corruption by concurrent WAL writers."""
    first_mended = {(3, 44): 6, (3, 50): 7}.get((version[0], version[1]))
    return version >= (3, 51, 3) or (first_mended is not None and version[2] >= first_mended)


def _folder(settings: Settings) -> Finding:
    folder = settings.data_dir
    if not folder.exists():
        return Finding("folder", f"{folder} will be made at the first start")
    if not os.access(folder, os.R_OK | os.W_OK | os.X_OK):
        return Finding(
            "folder",
            f"{folder} cannot be written in: {data_dir.elsewhere()}",
            is_well=False,
        )
    if folder.stat().st_mode & 0o077:
        return Finding(
            "folder",
            f'others can look into {folder}: type "chmod 700 {folder}"',
            is_well=False,
        )
    return Finding("folder", f"{folder} is ours alone")


def _disk(settings: Settings) -> Finding:
    kind = data_dir.disk_kind(settings.data_dir) or "unknown"
    fit = kind not in data_dir.NETWORK_DISKS
    words = kind if fit else f"{kind} is a network disk, which cannot hold the database"
    return Finding("disk", words, is_well=fit)


def _room(settings: Settings) -> Finding:
    enough = data_dir.has_room(settings.data_dir)
    words = f"{'more' if enough else 'less'} than 200 MB are free"
    return Finding("room", words, is_well=enough)


def _operator(settings: Settings) -> Finding:
    if settings.operator_name and settings.operator_address:
        return Finding("operator", "the operator of personal data is named")
    words = "nobody can register: set OPERATOR_NAME and OPERATOR_ADDRESS"
    return Finding("operator", words, is_well=False)
