"""Checks that the generated references match the code, and that the guides quote it correctly."""

from __future__ import annotations

import re

import pytest

from bot.config.settings import allowed_env_names
from tests.support import references
from tests.support.paths import ROOT

OTHER_UPPER_CASE_NAMES = {
    "COMPOSE_FILE",
    "VECHE_IMAGE",
    "DEMO_PORT",
    "CONSENT_VERSION",
    "CONTAINER_DATA",
    "FORWARDED_ALLOW_IPS",
}


def test_references_are_up_to_date():
    stale = [
        path.name
        for path, content in references.generate().items()
        if path.read_text(encoding="utf-8") != content
    ]
    assert stale == [], "run `make docs`"


@pytest.mark.parametrize("language", ["en", "ru"])
@pytest.mark.parametrize("guide", ["operators", "scaling"])
def test_operators_guides_name_only_existing_settings(guide, language):
    text = (ROOT / "docs" / f"{guide}.{language}.md").read_text(encoding="utf-8")
    named = set(re.findall(r"`([A-Z]+(?:_[A-Z]+)+)[`=]", text))
    assert named - {*allowed_env_names(), *OTHER_UPPER_CASE_NAMES} == set()
