"""Screens and notices about sign-in methods and account linking."""

from __future__ import annotations

from collections.abc import Sequence

from bot.address import EMAIL, TELEGRAM
from bot.home.callbacks import OpenMenu
from bot.home.inquiries.views import ask_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.accounts.rules import preferred
from bot.people.privacy.rules import Identity
from bot.ui.i18n import Language
from bot.ui.screen import Button, Screen, Tappable, Text, screen


def doors(
    identities: Sequence[Identity],
    *,
    email: str,
    missing: Sequence[str],
    can_link_telegram: bool,
    is_on_pages: bool,
    pages: str,
    name: str,
) -> Screen:
    """List a person's sign-in methods, with buttons to add one or change the preferred one.

    `email` is the address that could become a sign-in method, or "". `name` is "" for people who
    may not change their own name.
    """
    chosen = preferred(identities)
    lines = [_line(each, is_chosen=each.channel == chosen) for each in identities]
    can_mail = EMAIL in missing and email
    offers = [Button(Text("door-allow-mail"), callbacks.AllowMail())] if can_mail else []
    link_label = Text("door-connect-telegram" if TELEGRAM in missing else "door-replace-telegram")
    connects = [Button(link_label, callbacks.MakeCode())] if can_link_telegram else []
    turns = [
        Button(Text(f"door-prefer-{each.channel}"), callbacks.Prefer(each.channel))
        for each in identities
        if each.verified_at and each.channel != chosen
    ]
    out = [Button(Text("door-log-out"), callbacks.LogOut())] if is_on_pages else []
    said = [Text.of("door-mail-possible", email=Tappable(email))] if can_mail else []
    where = [Text.of("door-pages", address=Tappable(pages))] if pages else []
    called = [Text.of("door-name", name=name)] if name else []
    rename = [Button(Text("door-say-name"), callbacks.SayName())] if name else []
    rows = [[each] for each in (*offers, *connects, *turns, *rename, *out, menu_button())]
    listed = Text.of("lines", lines=tuple(lines))
    return screen(Text("doors"), listed, *said, *where, *called, buttons=rows)


def _line(identity: Identity, *, is_chosen: bool) -> Text:
    known = "open" if identity.verified_at else "unused"
    state = "lost" if identity.unreachable_since else "chosen" if is_chosen else known
    shown = identity.address if identity.channel == EMAIL else ""
    return Text.of(
        f"door-{identity.channel}", address=Tappable(shown), state=Text(f"door-is-{state}")
    )


def known_by_mail(name: str, language: Language, *, has_chat: bool) -> Screen:
    """Tell a visitor that their email address is listed for `name`.

    They can register as a new person, deny being `name`, or request approval in Telegram if that
    channel is enabled.
    """
    other = Button(Text.of("entrance-not-me", name=name), callbacks.NotMe(language))
    anew = Button(Text("door-join-anew"), callbacks.ChooseLanguage(language, ""))
    if not has_chat:
        return screen(Text.of("door-known-by-page", name=name), buttons=[[anew], [other]])
    ask = Button(Text("door-ask-in-chat"), callbacks.AskInChat())
    return screen(Text.of("door-known", name=name), buttons=[[ask], [anew], [other]])


def asked_in_chat() -> Screen:
    """Tell an email visitor to approve the sign-in in Telegram and then continue."""
    return screen(
        Text("door-asked"), buttons=[[Button(Text("door-answered"), callbacks.ComeBack())]]
    )


def is_it_you(email: str) -> Screen:
    """Ask an account's owner whether to allow signing in with this email address."""
    yes, no = (
        Button(Text("door-yes"), callbacks.AllowMail()),
        Button(Text("door-no"), callbacks.NotMine()),
    )
    return screen(Text.of("door-is-it-you", email=Tappable(email)), buttons=[[yes, no]])


def mail_allowed(email: str, pages: str) -> Screen:
    where = {"email": Tappable(email), "address": Tappable(pages)}
    return screen(Text("door-mail-allowed", where), buttons=[[menu_button()]])


def code(link: str) -> Screen:
    """Show the link that connects a Telegram account to the user's account."""
    go = Button(Text("door-open-telegram"), url=link)
    return screen(Text("door-code"), buttons=[[go], [menu_button()]])


def is_it_also_you(address: str, code: str) -> Screen:
    """Ask whether the account at `address`, which created the link code, is also the user's."""
    yes, no = Button(Text("door-yes"), callbacks.Join(code)), Button(Text("door-no"), OpenMenu())
    return screen(Text.of("door-join", address=Tappable(address)), buttons=[[yes], [no]])


def joined(address: str) -> Screen:
    return screen(Text.of("door-joined", address=Tappable(address)), buttons=[[menu_button()]])


def telegram_connected(name: str) -> Screen:
    """Confirm that the Telegram account called `name` is now linked."""
    return screen(Text.of("door-telegram-connected", name=name), buttons=[[menu_button()]])


def telegram_replaced(name: str) -> Screen:
    """Tell the old Telegram account that the account called `name` has replaced it."""
    text = Text.of("door-telegram-replaced", name=name)
    return screen(text, buttons=[[ask_button()], [menu_button()]])


def recovery_cancelled_for_owner() -> Screen:
    """Tell an account's owner that the upgrade undid an unfinished recovery of it."""
    return screen(Text("recovery-cancelled-owner"), buttons=[[ask_button()], [menu_button()]])


def recovery_cancelled_for_claimant() -> Screen:
    """Tell the person who requested an account recovery that the upgrade undid it."""
    return screen(Text("recovery-cancelled-claimant"), buttons=[[ask_button()], [menu_button()]])


def recovery_cancelled_for_organisers(name: str) -> Screen:
    """Tell organisers that the upgrade undid the recovery of this person's account."""
    return screen(Text.of("recovery-cancelled-organisers", name=name), buttons=[[menu_button()]])
