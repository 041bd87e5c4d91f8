"""The `init` command."""

from __future__ import annotations

import asyncio
import json
import os
import secrets
import sys
from contextlib import suppress

import click

from bot.app.admin import setup
from bot.app.admin.checks import list_missing_safeguards
from bot.app.admin.database_errors import check_folder_is_unused
from bot.app.admin.engine import select_unchecked_engine
from bot.cli import questions
from bot.config.draft import ENV_FILE, SettingsDraft
from bot.config.errors import FatalError, SettingsError, program_name
from bot.config.logs import configure_logging
from bot.config.postgres_driver import check_postgres_driver
from bot.config.settings import Settings, read_settings
from bot.runtime.clock import make_clock


def set_up_cluster(
    *,
    overrides: dict[str, str],
    no_input: bool,
    no_check: bool,
    start_anew: bool,
    as_json: bool,
) -> int:
    """Run `init` with its options, and return the exit code."""
    can_ask = not (no_input or as_json) and _has_terminal()
    draft = SettingsDraft(overrides)
    # The checks report failures themselves, so the warnings of the mail client would repeat them.
    configure_logging(Settings.from_values({"log_level": "ERROR"}))
    try:
        _complete_and_save(draft, can_ask=can_ask, check=not no_check)
        settings = read_settings()
        is_new = _ensure_database(settings, can_ask=can_ask, start_anew=start_anew)
    except click.Abort:
        raise FatalError("\nStopped. Run `init` again to go on from the saved answers.") from None
    if is_new or not settings.cluster_created:
        draft["cluster_created"] = make_clock(settings.test_clock_file)().date().isoformat()
        draft.save()
    for note in list_missing_safeguards(settings):
        click.echo(f"Note: {note}", err=True)

    bot_link = ""
    if settings.has_bot_token and not no_check:
        with suppress(setup.CheckFailedError):  # the operator chose to keep the token
            bot_link = asyncio.run(setup.find_bot_link(settings))
    link = setup.invite_first_organiser(settings, bot_link)
    path = ENV_FILE.absolute()
    if as_json:
        row = {"settings": str(path), "created": is_new, "organiser_link": link}
        click.echo(json.dumps([row], ensure_ascii=False, indent=2))
        return 0
    click.echo(f"\nThe settings are in {path}. Keep a copy: backups do not include them.")
    start_command = os.environ.get("VECHE_START_COMMAND") or f"{program_name()} run"
    click.echo(
        "Start the bot, or restart it if it is running: "
        f'with systemctl if you have installed the service, otherwise with "{start_command}".'
    )
    if link:
        click.echo(f"Then, to become the first organiser, {link['instructions']}")
    return 0


def _has_terminal() -> bool:
    return bool(sys.stdin) and sys.stdin.isatty()


def _complete_and_save(draft: SettingsDraft, *, can_ask: bool, check: bool) -> None:
    if can_ask:
        questions.ask_all(draft, check=check)
    settings = draft.validate()
    check_postgres_driver(settings)
    if not settings.has_channel:
        raise SettingsError(f"{questions.NO_CHANNEL_MESSAGE}, in the environment or on a terminal")
    if check and not can_ask:
        questions.check_all(draft)
    if settings.uses_postgres and not draft["secret_key"]:
        draft["secret_key"] = secrets.token_hex(32)
        click.echo("A SECRET_KEY was generated. A standby process needs the same one.", err=True)
    draft.save()


def _ensure_database(settings: Settings, *, can_ask: bool, start_anew: bool) -> bool:
    """Create the database if it is missing, and return whether it was.

    Raises:
        FatalError: If the cluster had a database before, and the operator has not chosen to start
            anew.
    """
    engine = select_unchecked_engine(settings)
    if engine.exists():
        return False
    check_folder_is_unused(settings.model_copy(update={"cluster_created": None}), engine.name)
    if settings.cluster_created and not start_anew:
        loss = f"The cluster was set up by {settings.cluster_created}, but {engine.name} is missing"
        if not (can_ask and click.confirm(f"\n{loss}. Start anew with an empty cluster?")):
            raise FatalError(f"{loss}: run `restore FILE` with a backup, or `init --start-anew`")
    setup.create_database(settings)
    return True
