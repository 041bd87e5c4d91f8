"""Command-line interface. Each command delegates to the module that does the work."""

from __future__ import annotations

import asyncio
import json
import os
import secrets
import signal
import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from bot.config.errors import FatalError
from bot.config.settings import Settings, check_may_play, read_settings, sandboxed
from bot.config.validators import read_person

if TYPE_CHECKING:
    from bot.address import Address
    from bot.config.doctor import Finding

RESTORED = """The copy of {made_at:%d.%m.%Y %H:%M} is in place; the database of before: {kept}
Start the bot. It asks the organisers whether messages that were due are to be sent."""

ANSWERS = ("replies", "votes", "decisions", "deliveries")
TABLES = ("participants", "representatives", "tasks", "roadmap", *ANSWERS)

as_json = click.option("--json", "as_json", is_flag=True, help="Print JSON, for machines.")
person = click.argument("who", type=read_person, metavar="TELEGRAM_ID|EMAIL")


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a command and return its exit code: 0 success, 1 failure, 2 bad usage or settings."""
    signal.signal(signal.SIGTERM, _leave)
    os.umask(0o077)  # files we create are accessible only to their owner
    try:
        return veche.main(arguments, standalone_mode=False) or 0
    except click.ClickException as mistake:
        mistake.show()
        return mistake.exit_code
    except FatalError as halt:
        click.echo(str(halt), err=True)
        return halt.exit_code
    except click.Abort:
        return 0


@click.group(
    invoke_without_command=True,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
)
@click.pass_context
def veche(context: click.Context) -> int:
    """Coordinate the participant organisations of a cluster.

    The default command is `run`. Settings come from the environment and .env (see .env.example).
    """
    return 0 if context.invoked_subcommand else int(context.invoke(run))


@veche.command()
def run() -> int:
    """Start the bot, or the sandbox if neither BOT_TOKEN nor MAIL_URL is set."""
    settings = read_settings()
    if settings.is_real or settings.has_letters:
        from bot import serve

        return _started(settings, serve.run)
    check_may_play(settings)
    return _play(settings, empty=False, fresh=False)


@veche.command()
@click.option("--port", type=click.IntRange(1, 65535), help="Port of the page (else HTTP_PORT).")
@click.option("--empty", is_flag=True, help="Begin without the demo cluster.")
@click.option("--fresh", is_flag=True, help="Forget what was played before.")
@click.option("--keep", is_flag=True, hidden=True, help="What is always done without --fresh.")
def sandbox(*, port: int | None, empty: bool, fresh: bool, keep: bool) -> int:
    """Try the bot in a browser with a fake Telegram; real data is never used."""
    if fresh and keep:
        raise click.UsageError("--fresh and --keep contradict each other")
    return _play(read_settings(), port=port, empty=empty, fresh=fresh)


@veche.command()
@click.option("--fail-points", is_flag=True, help="List the names that FAIL_POINT takes.")
@as_json
def check(*, fail_points: bool, as_json: bool) -> int:
    """Check the environment, database, Telegram and email; exit with 1 on any problem."""
    if fail_points:
        from bot.core.failpoints import FAIL_POINTS

        points = [{"name": name, "where": where} for name, where in FAIL_POINTS.items()]
        _print(points, as_json=as_json, line="{name}: {where}")
        return 0
    settings = _in_use(read_settings())
    from bot.admin import checks
    from bot.admin.checks import try_mail
    from bot.config import doctor

    findings = [*doctor.examine_place(settings), *checks.examine_database(settings)]
    findings += asyncio.run(checks.ask_telegram(settings))
    findings += asyncio.run(try_mail(settings))
    return _report(findings, as_json=as_json)


@veche.command()
@click.argument("file", required=False, type=click.Path(path_type=Path))
@as_json
def backup(*, file: Path | None, as_json: bool) -> int:
    """Back up all data into one archive. Safe while the bot is running.

    Without FILE, the archive is saved next to the daily backups.
    """
    from bot.admin.backups import make_copy

    archive = make_copy(read_settings(), file)
    _print([asdict(archive)], as_json=as_json, line="{path}\nSHA-256 {sha256}")
    return 0


@veche.command()
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@as_json
def restore(*, file: Path, as_json: bool) -> int:
    """Replace the database with the one in a backup archive. Stop the bot first.

    Messages that were due are held until an organiser decides in the chat whether to send them.
    """
    from bot.admin.restore import restore as bring_back

    done = bring_back(read_settings(), file)
    _print([asdict(done)], as_json=as_json, line=RESTORED)
    return 0


@veche.group()
def organisers() -> None:
    """Manage the organisers of the cluster."""


@organisers.command("add")
@person
def add_organiser(who: Address) -> int:
    """Appoint an organiser by Telegram user id or email address."""
    from bot.admin.commands import change

    done = change(_in_use(read_settings()), "organisers add", who)
    since = f"now: {done['name']}" if done["name"] else "as soon as they come in and agree"
    click.echo(f"{who.value} is an organiser {since}.")
    return 0


@organisers.command("remove")
@person
def remove_organiser(who: Address) -> int:
    """Revoke the organiser role. The last organiser cannot be removed."""
    from bot.admin.commands import change

    change(_in_use(read_settings()), "organisers remove", who)
    click.echo(f"{who.value} is not an organiser any more.")
    return 0


@organisers.command("list")
@as_json
def show_organisers(*, as_json: bool) -> int:
    """List the organisers."""
    from bot.admin.checks import list_organisers

    rows = list_organisers(_in_use(read_settings()))
    _print(rows, as_json=as_json, line="{who}  {name}  since {since}")
    return 0


@organisers.command("code")
@as_json
def new_organiser_code(*, as_json: bool) -> int:
    """Print a one-time code with which the first organiser signs up."""
    from bot.admin.commands import change

    code = change(_in_use(read_settings()), "organisers code")
    _print([code], as_json=as_json, line="{code}  (until {valid_until}, once; {link})")
    return 0


@veche.group("import")
def import_() -> None:
    """Import data from spreadsheets."""


@import_.command("participants")
@click.argument("file", type=click.Path(path_type=Path, exists=True, dir_okay=False))
@click.option("--dry-run", is_flag=True, help="Only say what would change.")
@click.option("--update", is_flag=True, help="Also change the cards that differ from the file.")
@as_json
def import_participants(*, file: Path, dry_run: bool, update: bool, as_json: bool) -> int:
    """Import participants from XLSX or CSV. If any row is invalid, nothing is imported."""
    from bot.admin import commands, import_export
    from bot.admin.progress_bar import shown

    settings = _in_use(read_settings())
    with shown("Reading", parts=1) as progress:
        listing = import_export.read_list(settings, file, progress.part())
    done = import_export.compare if dry_run else partial(commands.load_list, renews=update)
    line = import_export.WOULD_LOAD if dry_run else import_export.LOADED
    _print([done(settings, listing)], as_json=as_json, line=line)
    return 0


@veche.command("export")
@click.argument("table", type=click.Choice(TABLES))
@click.argument("file", type=click.Path(path_type=Path, dir_okay=False))
def export(*, table: str, file: Path) -> int:
    """Export a table to FILE: CSV if its name ends in .csv, otherwise XLSX."""
    from bot.admin.import_export import write_table

    rows = write_table(_in_use(read_settings()), table, file)
    click.echo(f"{file}: {rows} rows")
    return 0


@veche.group()
def journal() -> None:
    """Inspect the audit journal."""


@journal.command()
@as_json
def verify(*, as_json: bool) -> int:
    """Verify the journal's hash chain to detect tampering."""
    from bot.admin.checks import verify_journal

    return _report(verify_journal(_in_use(read_settings())), as_json=as_json)


def _started(settings: Settings, work: Callable[[Settings], int]) -> int:
    """Lock the data folder, set up logging and run `work`."""
    from bot.config import data_dir
    from bot.config.logs import open_log

    with data_dir.opened(settings.data_dir):
        settings = _with_webhook_secret(settings)
        open_log(settings)
        return work(settings)


def _play(settings: Settings, *, empty: bool, fresh: bool, port: int | None = None) -> int:
    from bot.config import data_dir
    from bot.sandbox.run import run as run_sandbox

    def work(settings: Settings) -> int:
        if fresh:
            data_dir.clear(settings.data_dir)
        return run_sandbox(settings, empty=empty)

    return _started(sandboxed(settings, port=port), work)


def _with_webhook_secret(settings: Settings) -> Settings:
    if not settings.webhook_url or settings.webhook_secret.get_secret_value():
        return settings
    from pydantic import SecretStr

    from bot.config.data_dir import kept_secret

    path = settings.data_dir / "webhook_secret"
    secret = kept_secret(path, make=lambda: secrets.token_urlsafe(32))
    return settings.model_copy(update={"webhook_secret": SecretStr(secret)})


def _in_use(settings: Settings) -> Settings:
    """Switch to the sandbox settings if there is no configured channel and no real database."""
    real = settings.is_real or settings.has_letters or settings.database_path.exists()
    return settings if real else sandboxed(settings)


def _report(findings: Sequence[Finding], *, as_json: bool) -> int:
    rows = [asdict(one) | {"mark": "ok" if one.is_well else "WRONG"} for one in findings]
    _print(rows, as_json=as_json, line="{mark:6} {name}: {words}")
    return 0 if all(one.is_well for one in findings) else 1


def _print(rows: Sequence[Mapping[str, object]], *, as_json: bool, line: str) -> None:
    if as_json:
        click.echo(json.dumps(rows, ensure_ascii=False, indent=2, default=str))
        return
    for row in rows:
        click.echo(line.format_map(row))


def _leave(_number: int, _frame: object) -> NoReturn:
    """Exit at once: until the bot installs its own signal handler, there is nothing to save."""
    sys.exit(0)
