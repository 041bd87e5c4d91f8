"""Rendering a screen as an email."""

from __future__ import annotations

import re

from bot.channels.email.rendering import render_email
from bot.features.home.callbacks import ShowMenu
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedRow, RenderedScreen
from bot.framework.screen import ButtonKind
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
        RenderedBlock("table", "Agenda", (ITEM,), ("Item", "Time", "Speaker"), 1, is_numbered=True),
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
        "Notice\nR&D meeting",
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
