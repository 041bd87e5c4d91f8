"""The size of the projector's type."""

from __future__ import annotations

import pytest

from bot.channels.web.projector_size import choose_size_class
from bot.framework.rendered import RenderedBlock, RenderedScreen


@pytest.mark.parametrize(
    ("sentence_count", "size_class"), [(1, ""), (20, "long"), (30, "longer"), (60, "longest")]
)
def test_a_longer_motion_gets_smaller_type(sentence_count: int, size_class: str) -> None:
    motion = RenderedBlock(
        "callout", "Put to the vote", quote="To approve the plan of work. " * sentence_count
    )
    page = RenderedScreen("", blocks=(RenderedBlock("heading", "The plan"), motion))
    assert choose_size_class(page) == size_class
