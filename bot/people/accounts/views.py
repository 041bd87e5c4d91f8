"""Screens and notices about sign-in methods and account linking."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.address import EMAIL, TELEGRAM, Address
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.accounts.rules import LINK_CODE_MINUTES, Identity, notification_channel
from bot.ui.screen import (
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def sign_in_methods_screen(
    identities: Sequence[Identity],
    *,
    linkable: Collection[str],
    removable: Collection[str],
    has_web_session: bool,
    site_url: str,
    name: str | None,
    can_change_name: bool,
) -> Screen:
    """List a person's sign-in methods, with buttons to add, replace, remove or prefer one.

    `linkable` and `removable` hold channels.
    """
    chosen = notification_channel(identities)
    lines = [_identity_line(item, is_chosen=item.channel == chosen) for item in identities]
    buttons = []
    for channel, link in ((EMAIL, callbacks.LinkEmail()), (TELEGRAM, callbacks.LinkTelegram())):
        verb = "replace" if any(item.channel == channel for item in identities) else "connect"
        if channel in linkable:
            buttons.append(Button(Text(f"login-{verb}-{channel}"), link))
        if channel in removable:
            remove = Button(Text(f"login-remove-{channel}"), callbacks.AskToUnlink(channel))
            buttons.append(remove.as_destructive())
    for identity in identities:
        if identity.channel != chosen:
            label = Text(f"login-prefer-{identity.channel}")
            buttons.append(Button(label, callbacks.SetPreferredChannel(identity.channel)))
    if can_change_name:
        buttons.append(Button(Text("login-edit-name"), callbacks.ChangeOwnName()))
    if has_web_session:
        buttons.append(Button(Text("login-log-out"), callbacks.SignOutEverywhere()))
    return screen(
        Heading(Text("login-methods")),
        Table(lines, Row),
        Facts({"login-pages": Linkified(site_url) if site_url else None, "login-name": name}),
        buttons=[*buttons, menu_button()],
        source=callbacks.ShowSignInMethods(),
    )


def _identity_line(identity: Identity, *, is_chosen: bool) -> Text:
    state = "lost" if identity.unreachable_since else "chosen" if is_chosen else "open"
    address = address_text(Address(identity.channel, identity.address))
    return Text.of("login-method", address=address, state=Text(f"login-is-{state}"))


def address_text(address: Address, name: str | None = None) -> Text:
    """Name a sign-in method. A Telegram name comes with the id, because anyone can copy it."""
    key = (
        "login-telegram-named"
        if name and address.channel == TELEGRAM
        else f"login-{address.channel}"
    )
    return Text.of(key, address=Linkified(address.value), name=name)


def account_button() -> Button:
    return Button(Text("menu-account"), callbacks.ShowSignInMethods())


def with_sign_in_reminder(
    card: Screen, identities: Sequence[Identity], listed_email: str
) -> Screen:
    """Add a note if the person signs in with another address than the one now on their card."""
    for identity in identities:
        if identity.channel == EMAIL and identity.address != listed_email.lower():
            note = Text.of("login-email-unchanged", email=Linkified(identity.address))
            return card.prepend(note).prepend_buttons(account_button())
    return card


def link_telegram_screen(email: str, bot_url: str) -> Screen:
    """Explain how to continue in Telegram. The link to the bot carries no code."""
    open_bot = Button(Text("login-open-telegram"), url=bot_url).as_primary()
    return notice_screen(
        "link-in-telegram", open_bot, email=Linkified(email), minutes=LINK_CODE_MINUTES
    )


def link_code_notice(requester: Text, email: str, code: str) -> Screen:
    """Give the code below a warning, so that it is not in the subject or the inbox preview."""
    warning = Text.of("link-code-warning", requester=requester, email=Linkified(email))
    code_text = Text.of("link-code", code=code, minutes=LINK_CODE_MINUTES)
    return screen(Heading(Text("link-requested")), warning, code_text)


def address_in_use_notice(requester: Text, email: str) -> Screen:
    """Tell the owner of an address why they got no code, and what to do if they wanted one."""
    text = Text.of("link-in-use", requester=requester, email=Linkified(email))
    return screen(Heading(Text("link-requested")), text, buttons=[account_button()])


def confirm_unlink_screen(address: Address) -> Screen:
    yes = Button(Text("unlink-yes"), callbacks.Unlink(address.channel))
    back = Button(Text("form-back"), callbacks.ShowSignInMethods()).as_back()
    heading = Heading(Text.of("unlink-sure", address=address_text(address)))
    return screen(heading, Text("unlink-sure-note"), buttons=[yes.as_destructive(), back])


def unlinked_notice(address: Address) -> Screen:
    return notice_screen("unlink-done", address=address_text(address))
