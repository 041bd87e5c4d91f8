"""Checks that compose.yml and deploy/ agree with the bot's settings and with each other."""

from __future__ import annotations

import re

import pytest

from bot.config.settings import allowed_env_names
from tests.support.paths import ROOT

DEPLOY = ROOT / "deploy"
COMPOSE_FILES = ["../compose.yml", "compose.postgres.yml"]
VARIABLES_OF_OTHER_PROGRAMS = {
    "BASE_IMAGE",
    "PATH",
    "FORWARDED_ALLOW_IPS",
    "VECHE_START_COMMAND",
    "BOT_ADDRESS",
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
    variables = assigned_variables(name)
    assert variables
    assert variables - VARIABLES_OF_OTHER_PROGRAMS - set(allowed_env_names()) == set()


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_compose_file_sets_the_variables_of_the_caddyfile(name):
    variables = set(re.findall(r"\{\$(\w+)", read("Caddyfile")))
    assert variables
    assert variables <= assigned_variables(name)


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_every_container_rotates_its_log(name):
    text = read(name)
    assert re.search(r"&logging\n.*\n.*max-size.*max-file", text)
    assert text.count("logging: *logging") == len(re.findall(r"^ +image:", text, re.MULTILINE))


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_settings_and_data_are_in_volumes_that_the_bots_user_owns(name):
    """A new named volume takes its owner from the image; a folder of the host would be root's."""
    dockerfile = read("Dockerfile")
    owned = re.search(r"install -d -o veche -g veche -m 700 (.+)", dockerfile)[1].split()
    settings_dir = re.findall(r"WORKDIR (\S+)", dockerfile)[-1]
    data_dir = re.search(r"DATA_DIR=(\S+)", dockerfile)[1]
    assert owned == [settings_dir, data_dir]
    assert f"- settings:{settings_dir}\n" in read(name)
    assert f"- data:{data_dir}\n" in read(name)


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_env_file_cannot_move_the_data_or_the_port(name):
    assert {"DATA_DIR", "HTTP_HOST", "HTTP_PORT"} <= assigned_variables(name)


@pytest.mark.parametrize("name", COMPOSE_FILES)
def test_project_keeps_the_name_that_existing_volumes_have(name):
    assert "\nname: veche\n" in read(name)


def test_demo_is_published_on_loopback_and_shares_nothing_with_the_real_bot():
    text = read("../compose.yml")
    common = re.search(r"&bot\n(.+\n)+", text)[0]
    demo = re.search(r"  demo:\n(.+\n)+", text)[0]
    assert not re.search("env_file|volumes", common + demo)
    assert "profiles: [demo]" in demo
    assert "networks: [demo]" in demo
    assert re.findall(r'- "([^:]+):', demo) == ["127.0.0.1"]
    assert "--unsafe-listen" not in text.replace(demo, "")


@pytest.mark.parametrize("language", ["en", "ru"])
def test_guide_runs_commands_as_the_service_does(language):
    """Otherwise `init` would write settings that the service does not read."""
    unit = dict(re.findall(r"^(\w+)=(\S+)", read("veche.service"), re.MULTILINE))
    guide = (ROOT / "docs" / f"operators.{language}.md").read_text(encoding="utf-8")
    assert "sudo -u {User} env -C {WorkingDirectory} {ExecStart}'".format_map(unit) in guide
    assert "DATA_DIR=/var/lib/{StateDirectory}".format_map(unit) in guide


def test_template_differs_from_the_service_only_in_the_clusters_name():
    template = read("veche@.service").partition("[Unit]")[2]
    assert "WorkingDirectory=/etc/veche-%i\n" in template
    assert "StateDirectory=veche-%i\n" in template
    assert re.sub("[- ]%i", "", template) == read("veche.service").partition("[Unit]")[2]
