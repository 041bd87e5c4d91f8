"""Merging features into one, and the consistency of their routes."""

from __future__ import annotations

from dataclasses import fields

import pytest

from bot.framework.feature import Feature, merge_features
from storage.plugin_tables import read_owners
from tests.support.plugins import ALL_FEATURES, needs_plugins


def test_merging_keeps_the_order_of_features():
    a, b, c = ALL_FEATURES.tasks[:3]
    remind, close, *_others = ALL_FEATURES.jobs.values()
    first = Feature(tasks=(c, a), jobs={"remind": remind})
    second = Feature(tasks=(b,), jobs={"close": close})

    merged = merge_features([first, Feature(), second])

    assert merged.tasks == (c, a, b)
    assert list(merged.jobs.items()) == [("remind", remind), ("close", close)]


@pytest.mark.parametrize("hook", ["routes", "forms", "record_types", "jobs"])
def test_a_duplicate_key_is_an_error(hook: str):
    feature = Feature(**{hook: getattr(ALL_FEATURES, hook)})

    with pytest.raises(ValueError, match=f"Duplicate keys in Feature.{hook}"):
        merge_features([feature, feature])


@needs_plugins(*set(read_owners().values()))  # some hooks serve only plug-ins
def test_every_hook_is_used_by_some_feature():
    assert [hook.name for hook in fields(Feature) if not getattr(ALL_FEATURES, hook.name)] == []
