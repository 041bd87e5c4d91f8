"""The consent request, the account page, and the messages about codes, addresses and sessions."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.features.home.views import menu_button
from bot.features.people import callbacks
from bot.features.people.accounts import rules
from bot.features.people.accounts.rules import Identity
from bot.features.people.listings.views import describe_unconfirmed
from bot.framework.app_context import AppContext
from bot.framework.callbacks import Callback, LongJob
from bot.framework.i18n import LANGUAGE_LABELS, Language
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    ButtonKind,
    Callout,
    ChatOnly,
    Closing,
    Facts,
    Group,
    Heading,
    Icon,
    Linkified,
    NotInChat,
    Row,
    Screen,
    Table,
    Text,
    TextInput,
    Value,
    by_channel,
    screen,
)
from bot.lib.address import EMAIL, TELEGRAM, Address

_REMOVE_ADDRESS_LABELS = {
    EMAIL: Text("account-remove-email"),
    TELEGRAM: Text("account-remove-telegram"),
}


def consent_screen(app: AppContext, language: Language, code: str) -> Screen:
    """Greet a newcomer and ask for consent. The buttons carry the /start `code`."""
    agree = Button(Text("consent-agree"), callbacks.GiveConsent(language, code))
    decline = Button(Text("consent-refuse"), callbacks.DeclineConsent(language, code))
    other_languages = (
        Button(LANGUAGE_LABELS[option], callbacks.ShowConsent(option, code))
        for option in Language
        if option is not language
    )
    blocks = (
        Heading(app.cluster_name, summary=Text("start-greeting")),
        Group(Text("consent-summary"), Text.of("consent-whole", text=consent_text(app))),
        Closing(Text("consent-prompt")),
    )
    return Screen(blocks, (agree.as_primary(), decline, *other_languages), language=language)


def consent_text(app: AppContext) -> Text:
    """Return the full text, whose hash is stored with each consent."""
    return Text.of(
        "consent-text",
        operator=app.operator_name or Text("consent-operator-unnamed"),
        address=app.operator_address or Text("consent-address-unnamed"),
        cluster=app.cluster_name,
        version=rules.CONSENT_VERSION,
        remains=Text("data-what-remains"),
    )


def consent_required_screen(app: AppContext) -> Screen:
    """Answer a message sent before consent, and give the operator's address.

    Consent is not requested again: only the earlier request's buttons hold the /start code.
    """
    blocks = [Text("start-before-writing"), Text("start-consent-above")]
    if app.cluster.get().is_described:
        blocks.append(
            Text.of(
                "start-write-to-operator", operator=app.operator_name, address=app.operator_address
            )
        )
    return screen(*blocks)


def not_open_screen() -> Screen:
    return screen(Text("start-not-open"))


def consent_declined_screen(language: Language, code: str) -> Screen:
    again = Button(Text("consent-read-again"), callbacks.ShowConsent(language, code))
    return Screen((Text("consent-refused"),), (again,), language=language)


def account_screen(
    name: str | None,
    identities: Sequence[Identity],
    *,
    unconfirmed_email: str | None,
    channels: Collection[str],
    removable: Collection[str],
    has_sessions: bool,
    bot_url: str,
) -> Screen:
    """Show a person's name and addresses. `channels` are those configured in the cluster."""
    addresses = {identity.channel: _identity_value(identity) for identity in identities}
    email_key = "account-change-email" if EMAIL in addresses else "account-add-email"
    if unconfirmed_email:
        addresses[EMAIL] = describe_unconfirmed(unconfirmed_email)
        email_key = "account-confirm-email"
    heading = Heading(Text("menu-account"))
    name_label = Text("account-give-name")
    if name:
        heading = Heading(name, eyebrow=Text("menu-account"), lead=Avatar(name))
        name_label = Text("account-edit-name")

    def list_remove_buttons(channel: str) -> list[Button]:
        if channel not in removable:
            return []
        remove = Button(_REMOVE_ADDRESS_LABELS[channel], callbacks.RemoveAddress(channel))
        return [remove.as_destructive()]

    email_buttons = list_remove_buttons(EMAIL)
    telegram_buttons = list_remove_buttons(TELEGRAM)
    if EMAIL in channels:
        email_buttons.insert(0, Button(Text(email_key), callbacks.AddEmail()))
        if bot_url and TELEGRAM not in addresses:
            telegram_buttons.append(Button(Text("account-add-telegram"), url=bot_url))

    rows = []
    if EMAIL in addresses or email_buttons:
        email = addresses.get(EMAIL, Text("account-email-missing"))
        rows.append(Row(Text("account-email"), [email], buttons=email_buttons, lead=Icon.MAIL))
    if TELEGRAM in addresses or telegram_buttons:
        account = addresses.get(TELEGRAM, Text("account-telegram-missing"))
        title = Text("account-telegram")
        rows.append(Row(title, [account], buttons=telegram_buttons, lead=Icon.PHONE))
    blocks: list[Block] = [
        heading,
        NotInChat(Table(rows, lambda row: row, caption=Text("account-addresses"))),
        ChatOnly(Facts([(row.title, row.details[0]) for row in rows])),
    ]

    my_data = Button(Text("mydata-open"), callbacks.ShowMyData())
    aside: list[Block] = [Heading(Text("mydata"), link=my_data), Text("account-my-data")]
    if has_sessions:
        sign_out = Button(Text("account-sign-out"), callbacks.SignOutEverywhere())
        aside += [Heading(Text("account-website"), link=sign_out), Text("account-website-body")]
    buttons = [
        *map(Button.chat_only, email_buttons + telegram_buttons),
        Button(name_label, callbacks.EditOwnName()),
        Button(Text("mydata-erase"), callbacks.AskToEraseMyData()).as_destructive(),
        menu_button(),
    ]
    return screen(*blocks, Aside(*aside), buttons=buttons, source=callbacks.ShowAccount())


def _identity_value(identity: Identity) -> Value:
    value: Value = Linkified(identity.address)
    if identity.channel == TELEGRAM:
        value = Text.of("account-telegram-id", id=value)
    if identity.unreachable_since:
        value = Text.of("account-unreachable", address=value)
    return value


def address_text(address: Address, name: str = "") -> Text:
    """Name an address. A Telegram name comes with the id, because anyone can copy a name."""
    if address.channel == TELEGRAM:
        key = "address-telegram-named" if name else "address-telegram"
        return Text.of(key, id=address.value, name=name)
    return Text.of("as-is", text=Linkified(address.value))


def code_screen(email: str, *, is_on_web: bool) -> Screen:
    """Ask for the code that was sent to `email`."""
    buttons = []
    if is_on_web:
        buttons.append(Button(Text("code-confirm"), callbacks.EnterCode()).as_primary())
    buttons += [new_code_button(), menu_button()]
    sent = Text.of("code-sent", email=Linkified(email), minutes=rules.CODE_MINUTES)
    return screen(
        Heading(Text("code-title"), summary=by_channel(elsewhere=sent)),
        ChatOnly(sent),
        Text("code-other-way"),
        buttons=buttons,
        source=callbacks.EnterCode(),
        text_input=TextInput(callbacks.EnterCode(), Text("code-field")),
    )


def new_code_button() -> Button:
    return Button(Text("code-ask-again"), callbacks.AddEmail())


def code_email(cluster_name: str, code: str, purpose: Text) -> Screen:
    """Give a code. It stays out of the subject, which others may see."""
    message = screen(
        Heading(Text("email-title-code"), eyebrow=Text("menu-account")),
        Text("email-code-opening"),
        Callout("neutral", None, text=Text.of("code-email-code", code=code)),
        purpose,
        Text.of("code-email-warning", minutes=rules.CODE_MINUTES),
    )
    return message.amend_email(subject=Text.of("code-email-subject", cluster=cluster_name))


def long_job_screen(
    job: LongJob, form_name: str, url: str, action: Callback, origin: Screen
) -> Screen:
    """Offer a job on the website. `origin` is where it was begun, or its own first screen."""
    buttons = [
        Button(Text("long-job-open"), url=url).as_primary(),
        Button(Text("long-job-continue"), action),
    ]
    if origin.source in {None, action}:
        buttons += [button for button in origin.buttons if button.kind is ButtonKind.BACK]
    else:
        buttons.append(Button(Text("form-back"), origin.source).as_back())
    about = {"job": job.value, "type": form_name}
    return screen(
        Heading(Text("long-job", about), summary=Text("long-job-why", about)),
        Closing(Text.of("website-link", minutes=rules.WEBSITE_LINK_MINUTES)),
        buttons=buttons,
    )


def website_link_screen(url: str) -> Screen:
    return screen(
        Text.of("website-link", minutes=rules.WEBSITE_LINK_MINUTES),
        buttons=[Button(Text("website-link-open"), url=url).as_primary(), menu_button()],
    )


def new_session_notice(address: Address) -> Screen:
    return _notice(
        Text("notice-new-session"),
        Text.of("notice-new-session-body", address=address_text(address)),
    )


def address_added_notice(email: Address, requester: Text) -> Screen:
    body = Text.of("notice-address-added-body", email=address_text(email), requester=requester)
    return _notice(Text("notice-address-added"), body)


def address_removed_notice(address: Address) -> Screen:
    body = Text.of("notice-address-removed-body", address=address_text(address))
    notice = screen(Heading(Text("notice-address-removed")), body)
    return notice.introduced_for_email(kind=Text("menu-account"))


def _notice(title: Text, body: Text) -> Screen:
    account = Button(Text("menu-account"), callbacks.ShowAccount())
    notice = screen(Heading(title), body, buttons=[account])
    return notice.introduced_for_email(kind=Text("menu-account"))
