"""Reading the blocks of a rich message."""

from __future__ import annotations

import pytest

from bot.channels.telegram.rich_messages import to_html


def item(label: str, *blocks: dict, **fields: object) -> dict:
    return {"label": label, "blocks": list(blocks), **fields}


def text(words: object) -> dict:
    return {"type": "paragraph", "text": words}


@pytest.mark.parametrize(
    ("block", "expected"),
    [
        ({"type": "heading", "text": "A & B", "size": 1}, "<b>A &amp; B</b>"),
        (
            text({"type": "url", "text": "a", "url": "https://a.org"}),
            '<a href="https://a.org">a</a>',
        ),
        (text({"type": "url", "text": "a", "url": "javascript:x()"}), "a"),
        (text(["a", {"type": "custom_emoji", "alternative_text": "🙂"}]), "a🙂"),
        (text("\ud83d<b>"), "?&lt;b&gt;"),
        ({"type": "mathematical_expression", "expression": "a<b"}, "a&lt;b"),
        ({"type": "blockquote", "blocks": [text("a")], "credit": "b"}, "a\nb"),
        ({"type": "expandable_blockquote", "text": "a", "credit": "b"}, "a\nb"),
        ({"type": "expandable_blockquote", "text": "a", "blocks": []}, "a"),
        ({"type": "expandable_blockquote", "text": "a", "blocks": [text("a")]}, "a"),
        ({"type": "expandable_blockquote", "blocks": [text("a"), text("a")]}, "a\na"),
        ({"type": "details", "summary": "a", "blocks": [text("a")]}, "a\na"),
        ({"type": "photo", "photo": [], "caption": {"text": "a", "credit": "b"}}, "a\nb"),
        ({"type": "map", "location": {"latitude": 1.5, "longitude": 2.5}}, "1.5, 2.5"),
        ({"type": "divider"}, ""),
        ({"type": ["odd"], "items": 3, "cells": [None, [None]], "text": None}, ""),
        (
            {"items": [item("iv", text("a"), {"items": [item("b)", text("c"), is_checked=True)]})]},
            "iv. a\n  b) ✓ c",
        ),
        ({"items": [item("", text("a"), value=7), item("", text("b"))]}, "7. a\n• b"),
        (
            {
                "cells": [
                    [{"text": "a", "rowspan": 2}, {"text": "b\nc", "colspan": 2}],
                    [{}, {"text": "d"}],
                ]
            },
            "a\tb c\t\n\t\td",
        ),
    ],
)
def test_block_is_read_as_formatted_text(block: dict, expected: str) -> None:
    assert to_html({"blocks": [block]}) == expected


def test_endless_nesting_is_cut_off() -> None:
    block = text("bottom")
    for _ in range(5000):
        block = {"blocks": [block], "text": "a"}
    assert "bottom" not in to_html(block)
