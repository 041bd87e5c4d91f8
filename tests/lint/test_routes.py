"""Routes are declared in one way, and a button that was sent keeps its meaning."""

from __future__ import annotations

import re

from bot.framework.callbacks import CallbackCodec
from tests.support.paths import ROOT
from tests.support.sent_buttons import BUTTON_TYPES, describe, load_sent_buttons


def test_only_routes_builds_the_routers_records() -> None:
    sources = {path: path.read_text(encoding="utf-8") for path in (ROOT / "bot").rglob("*.py")}
    builders = [
        path.relative_to(ROOT).as_posix()
        for path, source in sources.items()
        if re.search(r"\b(Form)?Route\(", source) and "starlette.routing" not in source
    ]
    assert builders == ["bot/framework/routing.py"]


def test_sent_button_means_what_it_meant_or_is_outdated() -> None:
    codec = CallbackCodec(BUTTON_TYPES)
    sent = load_sent_buttons()
    still_read = list(filter(codec.find, sent))
    assert still_read
    for data in still_read:
        assert describe(codec.decode(data)) == sent[data], "Give this button a tag never used yet."
