"""Rendering a screen as an email."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from bot.channels.email.html_text import html_to_text
from bot.channels.email.rendering import render_email
from bot.features.home.callbacks import ShowMenu
from bot.framework.i18n import Language
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedRow, RenderedScreen
from bot.framework.screen import ButtonKind, Look
from tests.support.email_frames import FRAME
from tests.support.labels import en

ITEM = RenderedRow(("Budget", "", "Kim"), 1, "item:1", (RenderedButton("Vote", "vote:1"),))
NOTICE = RenderedScreen(
    "The chat's text",
    ((RenderedButton(en("page-more"), "more:1"),),),
    blocks=(
        RenderedBlock("text", "Saved."),
        RenderedBlock("heading", "R&amp;D meeting"),
        RenderedBlock("facts", rows=(RenderedRow(("Place", "Hall")),)),
        RenderedBlock("table", "Agenda", (ITEM,), ("Item", "Time", "Speaker"), is_numbered=True),
    ),
    actions=(
        RenderedButton("Ask", "ask"),
        RenderedButton("Join", "", "https://meet.example", ButtonKind.PRIMARY),
        RenderedButton(en("menu-button"), ShowMenu.TAG, kind=ButtonKind.BACK),
    ),
)
EMAIL = render_email(NOTICE, FRAME, to_url="https://x.example/p/{}".format)


def test_heading_is_the_subject() -> None:
    assert EMAIL.subject == "R&D meeting"


def test_text_has_every_block_and_action_but_no_chat_navigation() -> None:
    assert EMAIL.text.split("\n\n") == [
        "Optics cluster",
        "Service message\nR&D meeting",
        "Hello,",
        "Saved.",
        "Place: Hall",
        "Join: https://meet.example",
        "Ask: https://x.example/p/ask",
        "Agenda",
        "1. Budget (https://x.example/p/item:1)\n  Kim\n  Vote (https://x.example/p/vote:1)",
        "Kind regards,\nCluster secretariat",
        "Bye",
    ]


def test_only_the_primary_link_is_highlighted() -> None:
    assert re.findall(r'class="button"[^>]+><a [^>]+>(\w+)', EMAIL.html) == ["Join"]


def test_only_a_russian_email_greets_by_name() -> None:
    frame = replace(FRAME, reader_name="Орлов Глеб Фомич")
    assert frame.greeting == "Hello,"
    assert replace(frame, language=Language.RU).greeting == "Уважаемый Глеб Фомич!"


def test_names_and_typed_text_cannot_add_markup() -> None:
    attack = "<img src=x>"
    frame = replace(FRAME, letterhead=attack, sender_name=attack, footer=(attack,))
    button = RenderedButton(attack, "", f'https://x.example/">{attack}')
    message = RenderedScreen("", blocks=(RenderedBlock("text", attack),), actions=(button,))
    assert "<img" not in render_email(message, frame).html


def test_sign_button_stands_under_the_resolutions() -> None:
    clauses = RenderedBlock("table", rows=(RenderedRow(("Adopt it.",)),), look=Look.CLAUSES)
    sign = RenderedButton("Sign", "", "https://x.example", ButtonKind.PRIMARY)
    message = RenderedScreen("", blocks=(RenderedBlock("text", "Read."), clauses), actions=(sign,))
    text = render_email(message, FRAME).text
    assert text.index("Adopt it.") < text.index("Sign")


def test_bold_opening_of_a_message_without_a_heading_is_its_title() -> None:
    block = RenderedBlock("text", "<b>The vote has been cancelled.</b> Vote again.")
    email = render_email(RenderedScreen("", blocks=(block,)), FRAME)
    assert email.subject == "The vote has been cancelled"
    assert "The vote has been cancelled\n\nHello,\n\nVote again." in email.text


def render_typed(html: str) -> list[str]:
    """Return the plain text and the words of the HTML of an invitation with this covering text."""
    blocks = (RenderedBlock("heading", "Meeting"), RenderedBlock("text", html), NOTICE.blocks[2])
    email = render_email(RenderedScreen("", blocks=blocks), FRAME)
    return [email.text, html_to_text(email.html)]


@pytest.mark.parametrize(
    "greeting", ["Уважаемые коллеги!", "<b>Добрый день,</b>", "Dear Ms Kim,", "Здравствуйте."]
)
def test_typed_greeting_is_not_doubled(greeting: str) -> None:
    for text in render_typed(f"{greeting}\nPlease come."):
        assert "Hello," not in text


@pytest.mark.parametrize(
    "ending", ["\n\nС уважением,\nOlga", " Best regards, Olga", "\n<i>Regards\nOlga</i>"]
)
def test_typed_signature_replaces_the_usual_one_at_the_end(ending: str) -> None:
    for text in render_typed(f"Please come.{ending}"):
        assert "Cluster secretariat" not in text
        assert text.index("Please come.") < text.index("Hall") < text.index("Olga")


def test_courtesies_within_a_sentence_are_only_words() -> None:
    for text in render_typed("Коллеги из Томска приедут.\nС уважением относимся к их опыту."):
        assert "Hello," in text
        assert "Cluster secretariat" in text
