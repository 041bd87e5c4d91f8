"""A benchmark notices the fallbacks in the bot's log."""

from __future__ import annotations

import pytest

from tests.bench.fallbacks import FALLBACK_EVENTS, check_no_fallback
from tests.support.paths import ROOT


def test_only_a_fallback_fails_a_benchmark() -> None:
    log = "[info] backup created\n"
    check_no_fallback(log)
    with pytest.raises(AssertionError, match="invalid date"):
        check_no_fallback(f"{log}[info] message simplified reason='invalid date specified'")


def test_the_bot_still_logs_each_fallback_in_these_words() -> None:
    source = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "bot").rglob("*.py"))
    assert [event for event in FALLBACK_EVENTS if f'{event}"' not in source] == []
