"""Command-line interface. Each command delegates to the module that does the work.

Importing the product takes seconds. Each command therefore imports only what it uses, and `--help`
and `--version` import none of it.
"""

from __future__ import annotations

import json
import os
import signal
import sys
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NoReturn

import click

from bot.config.errors import FatalError, SettingsError
from bot.config.sqlite_version import check_sqlite_version
from bot.lib.garbage import loading_code
from bot.lib.platform_support import prepare_process
from bot.lib.version import VERSION
from bot.runtime.failpoints import FAIL_POINTS

if TYPE_CHECKING:
    from bot.app.admin.restore import RestoreReport
    from bot.app.admin.smoke_test.findings import Finding
    from bot.config.settings import Settings
    from bot.framework.problems import Problem

TOTALS_TEMPLATE = (
    "Verified: {totals[rows]} rows, {totals[files]} files, journal head {totals[journal_head]:.16}"
)
BACKED_UP_TEMPLATE = "{path}\nSHA-256 {sha256}\n" + TOTALS_TEMPLATE
RESTORE_TEMPLATE = (
    'Backup of "{cluster_name}", {made_at:%d.%m.%Y %H:%M} UTC, {organisations} organisations.\n'
    f"{TOTALS_TEMPLATE}\n"
    "People to erase again: {erased_again}. Addresses to stop again: {stopped_again}. "
    "Open ballots to cancel: {cancelled_ballots}."
)
RESTORED_ADVICE = (
    "It is restored. Start the bot: it asks the organisers whether to send messages that were due."
)
DRY_RUN_ADVICE = (
    "Nothing was changed. A restore would set any present data aside and return to that moment."
)
ONLY_SENDING_NOTE = (
    "Not checked: receiving updates, and the bot's profile. To check them, stop the bot and leave "
    "out CHAT_ID; with a webhook, press the menu button in the test message instead."
)


class FilePath(click.Path):
    """A file argument, made absolute.

    The service's commands run as its user and in its folder, which the operator may not expect.
    """

    def convert(
        self,
        value: str | os.PathLike[str],
        param: click.Parameter | None,
        ctx: click.Context | None,
    ) -> Path:
        path = Path(value).absolute()
        try:
            with suppress(FileNotFoundError):
                path.stat()
        except OSError as error:
            self.fail(
                f"the user who runs this command cannot open {path} ({error.strerror}): "
                "use a path in the bot's data folder",
                param,
                ctx,
            )
        super().convert(path, param, ctx)
        return path


json_option = click.option("--json", "as_json", is_flag=True, help="Print JSON.")


def main(arguments: Sequence[str] | None = None) -> int:
    """Run a command and return its exit code: 0 success, 1 failure, 2 bad usage or settings."""
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # click turns both into Abort
    os.umask(0o077)  # files we create are accessible only to their owner
    prepare_process()
    try:
        return veche.main(arguments, standalone_mode=False) or 0
    except click.ClickException as usage_error:
        usage_error.show()
        return usage_error.exit_code
    except FatalError as error:
        click.echo(str(error), err=True)
        return error.exit_code
    except click.Abort:
        click.echo("Interrupted: the command did not finish. Run it again.", err=True)
        return 1


@click.group(
    invoke_without_command=True,
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
)
@click.version_option(VERSION, message="veche %(version)s")
@click.pass_context
def veche(context: click.Context) -> int:
    """Coordinate the participant organisations of a cluster.

    The default command is `run`. Settings come from the environment and .env, which `init` writes.
    """
    if context.invoked_subcommand:
        return 0
    return int(context.invoke(run))


def _parse_assignments(
    _context: click.Context, _option: click.Parameter, assignments: tuple[str, ...]
) -> dict[str, str]:
    """Turn the NAME=VALUE arguments of --set into a dictionary."""
    from bot.config.settings import allowed_env_names

    values = {}
    for assignment in assignments:
        name, separator, value = assignment.partition("=")
        if not separator or name not in allowed_env_names():
            # The message does not quote the argument, which may be a secret.
            raise click.BadParameter("allowed: NAME=VALUE, with the name of a setting")
        values[name] = value
    return values


@veche.command()
@click.option(
    "--set",
    "overrides",
    metavar="NAME=VALUE",
    multiple=True,
    callback=_parse_assignments,
    help="Save any setting; may be repeated. Pass secrets in the environment instead.",
)
@click.option("--no-input", is_flag=True, help="Ask nothing, as without a terminal.")
@click.option("--no-check", is_flag=True, help="Save the settings without trying them.")
@click.option("--start-anew", is_flag=True, help="If the database is lost, create an empty one.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON, and ask nothing.")
def init(
    *, overrides: dict[str, str], no_input: bool, no_check: bool, start_anew: bool, as_json: bool
) -> int:
    """Set up a cluster: write .env, create the database and print the first organiser's link.

    Asks for the token, the website's address, the mailbox and your own contact, and tries each
    answer. Run it again to change them; that is safe while the bot is running. Settings in the
    environment are saved too. Without a terminal, nothing is saved if a check fails.
    """
    from bot.cli.init import set_up_cluster

    check_sqlite_version()
    return set_up_cluster(
        overrides=overrides,
        no_input=no_input,
        no_check=no_check,
        start_anew=start_anew,
        as_json=as_json,
    )


@veche.command()
def run() -> int:
    """Start the bot, or the sandbox if neither BOT_TOKEN nor MAIL_URL is set."""
    _treat_signals_as_normal_stop()
    with loading_code():
        from bot.app.server import serve
        from bot.config.data_dir import exclusive_lock
        from bot.config.settings import check_sandbox_fallback_allowed

    settings = _cluster_settings()
    if not settings.has_channel:
        check_sandbox_fallback_allowed(settings)
        return _start_sandbox(settings, empty=False, fresh=False)
    settings.check_secret_key()
    if settings.uses_postgres:  # the lock is in the database instead
        return serve.run(settings)
    with exclusive_lock(settings.data_dir):
        return serve.run(settings)


@veche.command()
@click.option("--port", type=click.IntRange(1, 65535), help="HTTP port (default: HTTP_PORT).")
@click.option("--empty", is_flag=True, help="Use an empty cluster, kept apart from the demo.")
@click.option("--language", type=click.Choice(["ru", "en"]), help="Default: DEFAULT_LANGUAGE.")
@click.option("--fresh", is_flag=True, help="Delete earlier sandbox data in this language.")
@click.option("--keep", is_flag=True, hidden=True, help="Keep sandbox data (the default).")
@click.option("--unsafe-listen", default="", hidden=True, help="For the demo in compose.yml only.")
def sandbox(
    *,
    port: int | None,
    empty: bool,
    language: str | None,
    fresh: bool,
    keep: bool,
    unsafe_listen: str,
) -> int:
    """Try the bot in a browser with a fake Telegram; real data is never used."""
    _treat_signals_as_normal_stop()
    from bot.config.settings import read_settings

    if fresh and keep:
        raise click.UsageError("--fresh and --keep contradict each other")
    check_sqlite_version()
    settings = read_settings()
    if language:
        settings = settings.model_copy(update={"default_language": language})
    return _start_sandbox(settings, port=port, empty=empty, fresh=fresh, listen_host=unsafe_listen)


@veche.command()
@click.option("--fail-points", is_flag=True, help="List the names that FAIL_POINT takes.")
@json_option
def check(*, fail_points: bool, as_json: bool) -> int:
    """List the problems of settings, data, backups and channels; exit with 1 if there are any."""
    from bot.app.admin import checks
    from bot.config.settings import describe_missing_channel

    if fail_points:
        points = [{"name": name, "where": where} for name, where in FAIL_POINTS.items()]
        _print_rows(points, as_json=as_json, template="{name}: {where}")
        return 0
    settings = _existing_cluster_settings()
    for note in checks.list_advice(settings):
        click.echo(f"Note: {note}", err=True)
    problems = checks.check_cluster(settings)
    message = describe_missing_channel(settings)
    if message and not settings.uses_postgres:  # `run` would refuse to start
        problems.insert(0, checks.settings_problem(message))
    elif message and not problems:  # the bot may have settings that this console lacks
        click.echo(f"Note: Telegram and email were not checked: {message}", err=True)
    return _print_problems(problems, as_json=as_json)


@veche.command(context_settings={"ignore_unknown_options": True})  # a group's id is negative
@click.argument("chat_id", required=False, type=int)
@json_option
def smoke_test(*, chat_id: int | None, as_json: bool) -> int:
    """Try the bot's calls to Telegram, and send an email to the cluster's own address.

    Stop the bot and leave out CHAT_ID: the test asks you to press Start, press a button and send a
    file. With CHAT_ID, which is your Telegram user id or a group's id, it only sends, and is safe
    beside a running bot or a webhook. It changes no cluster data. The JSON has no ids, names or
    token.
    """
    import asyncio

    from bot.app.admin.smoke_test.run import run_smoke_test
    from bot.app.admin.smoke_test.telegram_steps import LEFT_OUT
    from bot.config.logs import configure_logging

    settings = _cluster_settings()
    if not settings.has_channel:
        raise SettingsError("BOT_TOKEN: it is empty, and so is MAIL_URL; allowed: either or both")
    configure_logging(settings)
    prompt = partial(click.echo, err=True)
    findings = asyncio.run(run_smoke_test(settings, chat_id, prompt=prompt, is_anonymous=as_json))
    exit_code = _print_findings(findings, as_json=as_json)
    if not settings.has_bot_token:
        click.echo("Telegram was not checked: BOT_TOKEN is empty.", err=as_json)
    elif exit_code == 0:
        for methods, reason in LEFT_OUT.items():
            click.echo(f"Not checked: {methods}; {reason}.", err=as_json)
        if chat_id is not None:
            click.echo(ONLY_SENDING_NOTE, err=as_json)
    return exit_code


@veche.command()
@click.argument("file", required=False, type=FilePath())
@json_option
def backup(*, file: Path | None, as_json: bool) -> int:
    """Back up all data into one archive. Safe while the bot is running.

    Without FILE, the archive is saved next to the daily backups.
    """
    from bot.app.admin.backups import create_backup

    archive = create_backup(_existing_cluster_settings(), file)
    _print_rows([asdict(archive)], as_json=as_json, template=BACKED_UP_TEMPLATE)
    _warn_of_missing_files(archive.missing_files)
    return 0


@veche.command()
@click.argument("file", type=FilePath(exists=True, dir_okay=False))
@click.option("--dry-run", is_flag=True, help="Only report. Safe while the bot runs.")
@click.option("--force", is_flag=True, help="Accept the archive of another cluster.")
@json_option
def restore(*, file: Path, dry_run: bool, force: bool, as_json: bool) -> int:
    """Replace the database with the one in a backup archive. Stop the bot first.

    It counts the signed minutes, votes and other records that the archive lacks, and names newer
    archives. See that first with --dry-run.

    Later erasures are repeated from the file "erased" beside the archive. Messages that were due
    are held until an organiser decides in the chat whether to send them.
    """
    from bot.app.admin import checks
    from bot.app.admin.erasure_log import LOST_LOG_MARKER
    from bot.app.admin.restore import rehearse_restore, restore_backup
    from bot.app.admin.retired_texts import describe_retired_texts
    from bot.config.settings import describe_missing_channel

    settings = _cluster_settings()
    if dry_run:
        report, damage = rehearse_restore(settings, file, force=force)
        _print_restore(report, DRY_RUN_ADVICE, as_json=as_json)
        if not report.has_erasure_log:
            click.echo('Warning: the erasure log "erased" is not beside the archive.', err=True)
        for problem in damage:
            click.echo(f"The archive is damaged: {problem.describe()}", err=True)
        return 1 if damage else 0
    result = restore_backup(settings, file, force=force)
    advice = RESTORED_ADVICE
    if result.kept:
        advice += f"\nThe previous data are saved as {result.kept}"
    _print_restore(result, advice, as_json=as_json)
    _warn_of_missing_files(result.missing_files)
    for note in describe_retired_texts(settings):
        click.echo(f"Note: {note}", err=True)
    is_place_chosen = settings.uses_postgres or "data_dir" in settings.model_fields_set
    if not is_place_chosen and (message := describe_missing_channel(settings)):
        click.echo(f"Warning: the data are in {settings.data_dir.absolute()}; {message}", err=True)
    if not result.has_erasure_log:
        problem = checks.lost_log_problem(settings.data_dir / LOST_LOG_MARKER)
        click.echo(f"Warning: {problem.describe()}", err=True)
    return 0


@veche.command()
@json_option
def organiser(*, as_json: bool) -> int:
    """Print a single-use link that makes whoever opens it an organiser.

    Use it to appoint the first organiser, or when no organiser can sign in. It is valid for three
    days. Safe while the bot is running.
    """
    from bot.app.admin.organiser_link import make_organiser_link

    template = (
        "To become an organiser, {instructions}\nValid once, until {valid_until:%d.%m.%Y %H:%M}."
    )
    link = make_organiser_link(_existing_cluster_settings())
    _print_rows([link], as_json=as_json, template=template)
    return 0


@veche.command("export")
@click.argument("name")
@click.argument("file", type=FilePath(dir_okay=False))
@json_option
def export(*, name: str, file: Path, as_json: bool) -> int:
    """Export a table, such as participants, to FILE: CSV if its name ends in .csv, else XLSX.

    Plug-ins add other tables and files. Give any unknown NAME to see all that the cluster has.
    """
    from bot.app.admin import exports

    available = exports.list_exports(_existing_cluster_settings())
    if name not in available:
        raise click.BadParameter(f"{name} is not one of {', '.join(available)}", param_hint="NAME")
    exported = available[name](file)
    row = {"path": file, exported.unit: exported.count}
    _print_rows([row], as_json=as_json, template=f"{{path}}: {exported.count} {exported.unit}")
    for title in exported.missing:
        click.echo(f"not included, because the data folder has no copy: {title}", err=True)
    return 1 if exported.missing else 0


@veche.group()
def journal() -> None:
    """Inspect the audit journal."""


@journal.command()
@json_option
def verify(*, as_json: bool) -> int:
    """Verify the journal's hash chain, and compare ballots and decisions with it."""
    from bot.app.admin import checks

    settings = _existing_cluster_settings()
    if problems := checks.verify_journal(settings):
        return _print_problems(problems, as_json=as_json)
    head = checks.read_database(settings, lambda store: store.journal.verify())
    row = {"entries": head.valid_entries, "head": head.head_hash}
    _print_rows([row], as_json=as_json, template="{entries} entries verified, head {head:.16}")
    return 0


@veche.group()
def ballot() -> None:
    """Export and recount the published files of ballots."""


@ballot.command("export")
@click.argument("number", type=click.IntRange(1, 10**9))
@click.argument("file", type=FilePath(dir_okay=False))
@json_option
def export_ballot(*, number: int, file: Path, as_json: bool) -> int:
    """Write the file of ballot NUMBER, which must have been counted."""
    from bot.app.admin.ballot_files import export_ballot_file

    row = {"path": file, "sha256": export_ballot_file(_existing_cluster_settings(), number, file)}
    _print_rows([row], as_json=as_json, template="{path}\nSHA-256 {sha256}")
    return 0


@ballot.command("verify")
@click.argument("file", type=FilePath(exists=True, dir_okay=False))
@json_option
def verify_ballot(*, file: Path, as_json: bool) -> int:
    """Recount a ballot's file and print its SHA-256. Needs no database or settings."""
    from bot.app.admin.ballot_files import RECOUNT_TEMPLATE, verify_ballot_file

    _print_rows([verify_ballot_file(file)], as_json=as_json, template=RECOUNT_TEMPLATE)
    return 0


def _start_sandbox(
    settings: Settings, *, empty: bool, fresh: bool, port: int | None = None, listen_host: str = ""
) -> int:
    with loading_code():
        from bot.config.data_dir import exclusive_lock
        from bot.config.logs import configure_logging
        from bot.config.settings import sandbox_settings
        from bot.sandbox.run import run_sandbox

    settings = sandbox_settings(settings, port=port, empty=empty)
    with exclusive_lock(settings.data_dir):
        configure_logging(settings)
        return run_sandbox(settings, empty=empty, fresh=fresh, listen_host=listen_host)


def _cluster_settings() -> Settings:
    from bot.config.postgres_driver import check_postgres_driver
    from bot.config.settings import read_settings

    check_sqlite_version()
    settings = read_settings()
    check_postgres_driver(settings)
    return settings


def _existing_cluster_settings() -> Settings:
    """Return the cluster's settings.

    Raises:
        SettingsError: If there is neither a channel nor a database, as in the wrong folder. The
            sandbox's data are used only when DATA_DIR names them.
    """
    from bot.config.settings import SANDBOX_DIR, demo_settings, describe_missing_channel

    settings = _cluster_settings()
    message = describe_missing_channel(settings)
    if settings.has_database or not message:
        return settings
    demo = demo_settings(settings.model_copy(update={"data_dir": settings.data_dir / SANDBOX_DIR}))
    if demo.database_path.exists():
        message += f". For the sandbox's data, put DATA_DIR={demo.data_dir} before the command"
    raise SettingsError(message)


def _print_findings(findings: Sequence[Finding], *, as_json: bool) -> int:
    """Print the findings of the smoke test, and return the exit code."""
    rows = []
    for finding in findings:
        mark = "ok" if finding.is_well else "WRONG"
        rows.append(asdict(finding) | {"mark": mark})
    _print_rows(rows, as_json=as_json, template="{mark:6} {name}: {words}")
    return 0 if all(finding.is_well for finding in findings) else 1


def _print_problems(problems: Sequence[Problem], *, as_json: bool) -> int:
    """Print the problems, and return the exit code: 1 if there are any."""
    rows = [problem.to_json() for problem in problems]
    if as_json:
        _print_rows(rows, as_json=True, template="")
    elif not rows:
        click.echo("No problems found.")
    else:
        for row in rows:
            since = f" (since {row['since']})" if row["since"] else ""
            click.echo(f"{row['code']}{since}: {row['text']}")
    return 1 if rows else 0


def _print_rows(rows: Sequence[Mapping[str, object]], *, as_json: bool, template: str) -> None:
    """Print the rows as a JSON list, or else fill in the template with each of them."""
    if as_json:
        click.echo(json.dumps(rows, ensure_ascii=False, indent=2, default=str))
        return
    for row in rows:
        click.echo(template.format_map(row))


def _print_restore(report: RestoreReport, advice: str, *, as_json: bool) -> None:
    """Print a restore's report, with what it loses and the archives that would lose less."""
    from bot.app.admin.restore_losses import describe_losses

    _print_rows([asdict(report)], as_json=as_json, template=RESTORE_TEMPLATE)
    if as_json:
        return
    click.echo(describe_losses(report.lost))
    for path in report.newer_archives:
        click.echo(f"A newer archive of this cluster: {path}")
    click.echo(advice)


def _warn_of_missing_files(count: int) -> None:
    from bot.app.admin import checks

    if count:
        click.echo(f"Warning: {checks.lost_files_problem(count).describe()}", err=True)


def _treat_signals_as_normal_stop() -> None:
    """Let SIGINT and SIGTERM end a server with exit code 0, even while it is starting."""
    signal.signal(signal.SIGINT, _exit_on_signal)
    signal.signal(signal.SIGTERM, _exit_on_signal)


def _exit_on_signal(_signal_number: int, _frame: object) -> NoReturn:
    """Exit at once: until the bot installs its own signal handler, there is nothing to save."""
    sys.exit(0)
