"""The quick `replace` gives what the standard one gives."""

from __future__ import annotations

import dataclasses

import pytest

from bot.framework.rendered import RenderedScreen
from bot.lib.plain_dataclasses import replace


def test_copy_equals_the_standard_one_and_leaves_the_original_alone():
    original = RenderedScreen("before", alert="kept")

    copy = replace(original, page=2, html="after")

    expected = dataclasses.replace(original, page=2, html="after")
    assert copy == expected
    assert copy.to_json() == expected.to_json()
    assert original == RenderedScreen("before", alert="kept")


def test_unknown_field_is_refused():
    with pytest.raises(TypeError, match="htm"):
        replace(RenderedScreen(""), htm="after")
