"""Checks that the files in deploy/ agree with the bot's settings and with each other."""

from __future__ import annotations

import re

import pytest

from bot.config.settings import allowed_env_names
from tests.support.paths import ROOT

DEPLOY = ROOT / "deploy"
COMPOSE_FILES = ["compose.yml", "compose.postgres.yml"]
VARIABLES_OF_OTHER_PROGRAMS = {
    "BASE_IMAGE",
    "PATH",
    "FORWARDED_ALLOW_IPS",
    "DOMAINS",
    "UPSTREAMS",
    "POSTGRES_PASSWORD",
}


def read(name: str) -> str:
    return (DEPLOY / name).read_text(encoding="utf-8")


def assigned_variables(name: str) -> set[str]:
    return set(re.findall(r"(?:^|\s)([A-Z][A-Z_]+)[:=]", read(name)))


@pytest.mark.parametrize("name", ["Dockerfile", *COMPOSE_FILES])
def test_only_existing_settings_are_set(name):
    """The bot ignores an unknown environment variable, so a misspelt one would go unnoticed."""
    settings = assigned_variables(name) - VARIABLES_OF_OTHER_PROGRAMS
    assert settings
    assert settings - set(allowed_env_names()) == set()


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_compose_file_sets_the_variables_of_the_caddyfile(name):
    variables = set(re.findall(r"\{\$(\w+)", read("Caddyfile")))
    assert variables
    assert variables <= assigned_variables(name)
