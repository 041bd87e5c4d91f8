"""The greeting and the consent request."""

from __future__ import annotations

from bot.address import TELEGRAM
from bot.people import callbacks
from bot.people.accounts.consent import CONSENT_VERSIONS
from bot.ui.app_context import AppContext
from bot.ui.i18n import Language
from bot.ui.screen import Button, Heading, Screen, Text, screen

INVALID_CODE = "-"
"""Replaces a malformed /start payload, so that it fits a button and is rejected as a wrong code."""


def greeting_screen(app_context: AppContext, channel: str, language: Language, code: str) -> Screen:
    """Greet a new visitor and ask for consent; the buttons carry the /start `code`."""
    consent = consent_screen(app_context, channel, language, code)
    if channel != TELEGRAM and TELEGRAM in app_context.channels:
        consent = consent.prepend(Text("start-has-telegram"))
    return consent.prepend(Heading(app_context.cluster_name), Text("start-greeting"))


def consent_screen(app_context: AppContext, channel: str, language: Language, code: str) -> Screen:
    """Show the consent's summary and collapsed text, with agree, decline and language buttons."""
    agree = Button(Text("consent-agree"), callbacks.GiveConsent(language, code))
    decline = Button(Text("consent-refuse"), callbacks.DeclineConsent(language, code))
    language_buttons = tuple(
        Button(Text(f"language-{option}"), callbacks.ShowConsent(option, code))
        for option in Language
        if option is not language
    )
    full_text = Text.of("consent-whole", text=consent_text(app_context, channel))
    paragraphs = (Text("consent-summary"), full_text)
    return Screen(paragraphs, (agree.as_primary(), decline, *language_buttons), language=language)


def consent_required_screen(app_context: AppContext) -> Screen:
    """Answer a message sent before consent, and give the operator's address.

    Consent is not requested again: only the earlier request's buttons hold the /start code.
    """
    operator = {"operator": app_context.operator_name, "address": app_context.operator_address}
    return screen(
        Text("start-before-writing"),
        Text("start-consent-above"),
        Text("start-write-to-operator", operator) if all(operator.values()) else None,
    )


def consent_text(app_context: AppContext, channel: str) -> Text:
    """Return the full consent text for one channel. Its hash is stored with the consent."""
    return Text.of(
        "consent-text",
        operator=app_context.operator_name,
        address=app_context.operator_address,
        cluster=app_context.cluster_name,
        version=CONSENT_VERSIONS[channel],
        channel=channel,
    )


def consent_declined_screen(language: Language, code: str) -> Screen:
    """Say that nothing was stored, and offer to read the consent again."""
    again = Button(Text("consent-read-again"), callbacks.ShowConsent(language, code))
    return Screen((Text("consent-refused"),), (again,), language=language)
