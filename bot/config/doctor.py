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


def diagnose_environment(settings: Settings) -> list[Finding]:
    """Check the settings, SQLite version, data folder and disk, without changing anything."""
    findings = [
        Finding("settings", _describe_settings(settings)),
        _sqlite_finding(),
        _folder_finding(settings),
    ]
    if settings.data_dir.exists():
        findings += [_filesystem_finding(settings), _free_space_finding(settings)]
    if settings.has_bot_token or settings.has_email:
        findings.append(_operator_finding(settings))
    return findings


def _describe_settings(settings: Settings) -> str:
    if not settings.has_bot_token:
        return "valid; no BOT_TOKEN"
    return f"valid; Telegram by {'webhook' if settings.webhook_url else 'long polling'}"


def _sqlite_finding() -> Finding:
    if has_wal_reset_fix(sqlite3.sqlite_version_info[:3]):
        return Finding("sqlite", sqlite3.sqlite_version)
    return Finding(
        "sqlite",
        f"{sqlite3.sqlite_version} can damage a database to which two programs write at once "
        "(fixed in 3.51.3, 3.50.7 and 3.44.6): only the bot and its commands may write to it",
    )


def has_wal_reset_fix(version: tuple[int, int, int]) -> bool:
    """Return whether this SQLite version fixes the corruption by concurrent WAL writers."""
    fixed_patch = {(3, 44): 6, (3, 50): 7}.get((version[0], version[1]))
    return version >= (3, 51, 3) or (fixed_patch is not None and version[2] >= fixed_patch)


def _folder_finding(settings: Settings) -> Finding:
    folder = settings.data_dir
    if not folder.exists():
        return Finding("folder", f"{folder} will be created at the first start")
    if not os.access(folder, os.R_OK | os.W_OK | os.X_OK):
        message = f"{folder} is not writable: {data_dir.FOLDER_HINT}"
        return Finding("folder", message, is_well=False)
    if folder.stat().st_mode & 0o077:
        return Finding(
            "folder", f'other users can access {folder}: type "chmod 700 {folder}"', is_well=False
        )
    return Finding("folder", f"{folder} is private")


def _filesystem_finding(settings: Settings) -> Finding:
    filesystem = data_dir.filesystem_type(settings.data_dir) or "unknown"
    if filesystem in data_dir.NETWORK_FILESYSTEMS:
        message = f"{filesystem} is a network disk, which cannot hold the database"
        return Finding("disk", message, is_well=False)
    return Finding("disk", filesystem)


def _free_space_finding(settings: Settings) -> Finding:
    has_enough = data_dir.has_free_space(settings.data_dir)
    message = f"{'more' if has_enough else 'less'} than 200 MB are free"
    return Finding("room", message, is_well=has_enough)


def _operator_finding(settings: Settings) -> Finding:
    if settings.operator_name and settings.operator_address:
        return Finding("operator", "the operator of personal data is named")
    message = "nobody can register: set OPERATOR_NAME and OPERATOR_ADDRESS"
    return Finding("operator", message, is_well=False)
