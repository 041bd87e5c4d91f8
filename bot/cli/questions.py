"""The questions of `init`, and the check that follows each answer."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Sequence
from contextlib import suppress
from dataclasses import dataclass
from email.utils import parseaddr
from urllib.parse import quote, unquote

import click

from bot.app.admin import setup
from bot.config.draft import SettingsDraft
from bot.config.errors import SettingsError
from bot.config.settings import Settings, secret_field_names
from bot.lib.mailboxes import with_ascii_domain

REMOVE_ANSWER = "-"
"""The answer that removes a value, since an empty one keeps it."""
TLS_PORTS = {"smtp": 465, "imap": 993}
MAIL_SETTINGS = ("mail_url", "mail_from", "mail_pace", "mailbox_url")
NO_CHANNEL_MESSAGE = (
    "BOT_TOKEN: it is empty, and so is MAIL_URL, so nobody could sign in; allowed: either or both"
)


@dataclass(frozen=True)
class Step:
    """A group of questions whose answers are checked together."""

    names: tuple[str, ...]
    """The settings that it asks for. If the first is empty, there is nothing to check."""
    ask: Callable[[SettingsDraft], None]
    check: Callable[[Settings], Coroutine[None, None, str]]
    """Tries the answers, and returns a line for the operator or raises CheckFailedError."""


def ask_all(draft: SettingsDraft, *, check: bool) -> None:
    """Ask on the terminal until the settings are valid, saving them after each step."""
    click.echo(f'Enter keeps the value in brackets, and "{REMOVE_ANSWER}" removes it.')
    _repair_other_settings(draft)
    while True:
        for step in STEPS:
            _ask_until_accepted(draft, step, check=check)
            draft.save()
        if draft["bot_token"] or draft["mail_url"]:
            return
        _show_problem(NO_CHANNEL_MESSAGE)


def check_all(draft: SettingsDraft) -> None:
    """Check every value that is set; raise the first CheckFailedError or SettingsError."""
    for step in STEPS:
        _check(draft, step)


def _ask_until_accepted(draft: SettingsDraft, step: Step, *, check: bool) -> None:
    step.ask(draft)
    while True:
        try:
            _validate_up_to(draft, step)
            if check:
                _check(draft, step)
        except SettingsError as error:
            _show_problem(str(error))
        except setup.CheckFailedError as error:
            _show_problem(str(error))
            if isinstance(error, setup.TelegramUnreachableError) and _ask_for_proxy(draft):
                continue
            if click.confirm("Keep it anyway?"):
                return
        else:
            return
        step.ask(draft)


def _validate_up_to(draft: SettingsDraft, step: Step) -> Settings:
    """Return the settings without those of the later steps, which have not been asked yet."""
    later_steps = STEPS[STEPS.index(step) + 1 :]
    return draft.validate(without=_list_setting_names(later_steps))


def _list_setting_names(steps: Sequence[Step]) -> list[str]:
    names: list[str] = []
    for step in steps:
        names += step.names
    return names


def _check(draft: SettingsDraft, step: Step) -> None:
    if draft[step.names[0]]:
        settings = _validate_up_to(draft, step)
        report = asyncio.run(step.check(settings))
        click.echo(report, err=True)


def _repair_other_settings(draft: SettingsDraft) -> None:
    """Ask for each wrong setting that no step asks for."""
    while True:
        try:
            draft.validate(without=_list_setting_names(STEPS))
        except SettingsError as error:
            problem = str(error).splitlines()[0]
            name = problem.partition(":")[0].lower()
            _show_problem(problem)
            draft[name] = _prompt(name.upper(), "", is_secret=name in secret_field_names())
        else:
            return


def _ask_for_token(draft: SettingsDraft) -> None:
    click.echo("\nTelegram. @BotFather gives the token after /newbot. Leave it empty for no bot.")
    draft["bot_token"] = _prompt("Token", draft["bot_token"], is_secret=True)


def _ask_for_proxy(draft: SettingsDraft) -> bool:
    """Ask for a proxy until its address is valid, and return whether it was changed."""
    before = draft["proxy_url"]
    while True:
        label = "Proxy, as socks5://user:password@host:port or http://host:port"
        draft["proxy_url"] = _prompt(label, before, is_secret=True)
        try:
            _validate_up_to(draft, STEPS[0])
        except SettingsError as error:
            _show_problem(str(error))
        else:
            return draft["proxy_url"] != before


def _ask_for_public_url(draft: SettingsDraft) -> None:
    click.echo("\nThe website. Leave the address empty for no website and no email.")
    while True:
        address = _prompt("Address, such as cluster.example.org", draft["public_url"])
        if address:
            break
        if not draft["mail_url"] or click.confirm("Email needs the website. Remove email too?"):
            for name in ("public_url", *MAIL_SETTINGS):
                draft[name] = ""
            return
    draft["public_url"] = address if "://" in address else f"https://{address}"


def _ask_for_smtp(draft: SettingsDraft) -> None:
    if not draft["public_url"]:
        return
    click.echo("\nEmail. The bot needs a mailbox of its own, and often an app password for it.")
    draft["mail_from"] = _prompt("Sender's address; empty for no email", draft["mail_from"])
    if draft["mail_from"]:
        _name, address = parseaddr(draft["mail_from"])
        with suppress(UnicodeError):  # the check of the whole step explains it
            address = with_ascii_domain(address)  # providers want a user's name in Punycode
        domain = address.rpartition("@")[2]
        url = draft["mail_url"] or f"smtps://{quote(address, safe='')}@smtp.{domain}"
        draft["mail_url"] = _ask_for_login("smtp", url, login_url=url)
    else:
        draft["mail_url"] = ""
    if not draft["mail_url"]:
        for name in MAIL_SETTINGS:
            draft[name] = ""


def _ask_for_pace(draft: SettingsDraft) -> None:
    if draft["mail_url"]:
        click.echo("\nHow many emails does your provider let this mailbox send? Its help says so.")
        default = draft["mail_pace"] or str(Settings.model_fields["mail_pace"].default)
        draft["mail_pace"] = _prompt("Limit, such as 50/15min, 100/hour or 500/day", default)


async def _describe_pace(settings: Settings) -> str:
    return f"The bot will send no more than {settings.mail_pace}."


def _ask_for_imap(draft: SettingsDraft) -> None:
    if draft["mail_url"]:
        click.echo("\nWith IMAP the bot reads replies and bounces. Leave the server empty to skip.")
        url = draft["mailbox_url"]
        draft["mailbox_url"] = _ask_for_login("imap", url, login_url=url or draft["mail_url"])


def _ask_for_login(protocol: str, url: str, *, login_url: str) -> str:
    """Return the URL of a mail server, or "" for none.

    Args:
        protocol: "smtp" or "imap".
        url: Supplies the default server.
        login_url: Supplies the default user and password.
    """
    scheme, _, rest = url.partition("://")
    known_server = rest.rpartition("@")[2].rstrip("/")
    server = _prompt(f"{protocol.upper()} server, as host or host:port", known_server)
    if not server:
        return ""
    if "://" in server:
        scheme, _, server = server.partition("://")
    elif server != known_server or scheme not in {protocol, f"{protocol}s"}:
        is_tls = ":" not in server or server.endswith(f":{TLS_PORTS[protocol]}")
        scheme = f"{protocol}s" if is_tls else protocol
    credentials = login_url.partition("://")[2].rpartition("@")[0]
    user, _, password = credentials.partition(":")
    user = _prompt("User", unquote(user))
    if not user:
        return f"{scheme}://{server}"
    password = _prompt("Password", unquote(password), is_secret=True)
    return f"{scheme}://{quote(user, safe='')}:{quote(password, safe='')}@{server}"


def _ask_for_contact(draft: SettingsDraft) -> None:
    if not (draft["bot_token"] or draft["mail_url"]):
        return
    click.echo("\nYour own contact, to which the bot reports problems. Best is one of each kind.")
    if draft["bot_token"]:
        click.echo('To learn your Telegram id, press Start in the bot and answer "?".')
    label = "Email addresses and Telegram ids, separated by commas"
    while (answer := _prompt(label, draft["operator_contact"])) == "?":
        _show_telegram_ids(draft.validate(without=["operator_contact"]))
    draft["operator_contact"] = answer


def _show_telegram_ids(settings: Settings) -> None:
    if settings.cluster_created or settings.database_path.exists():  # the bot may be running
        click.echo("Send /mydata to the running bot: the file has your id.")
        return
    try:
        people = asyncio.run(setup.list_waiting_people(settings))
    except setup.CheckFailedError as error:
        _show_problem(str(error))
    else:
        lines = [f"{user_id}: {name!r}" for user_id, name in people.items()]
        click.echo("\n".join(lines) or "Nobody has pressed Start yet.")


def _prompt(label: str, default: str, *, is_secret: bool = False) -> str:
    if is_secret:
        label += " (not shown)"
        if default:
            label += " [as before]"
    answer: str = click.prompt(
        label, default, hide_input=is_secret, show_default=bool(default) and not is_secret
    )
    answer = answer.strip()
    return "" if answer == REMOVE_ANSWER else answer


def _show_problem(text: str) -> None:
    click.secho(text, fg="red", err=True)


STEPS = (
    Step(("bot_token",), _ask_for_token, setup.try_token),
    Step(("public_url",), _ask_for_public_url, setup.try_public_url),
    Step(("mail_url", "mail_from"), _ask_for_smtp, setup.try_mail_servers),
    Step(("mail_pace",), _ask_for_pace, _describe_pace),
    Step(("mailbox_url",), _ask_for_imap, setup.try_mail_servers),
    Step(("operator_contact",), _ask_for_contact, setup.try_contact),
)
