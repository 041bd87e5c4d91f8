"""The documents are short and true: commands, folders, links, pictures, words on buttons."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import click
import pytest

from bot.cli import veche
from bot.home.menu import rules as commands
from bot.registry import FEATURES
from tests.support.paths import ROOT

DOCS = ROOT / "docs"
DOCUMENTS = [*ROOT.glob("*.md"), *DOCS.glob("*.md")]


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def sentences(language: str) -> str:
    return "\n".join(read(path) for path in (ROOT / "locales" / language).rglob("*.ftl"))


def test_the_readme_is_short_and_names_every_make_command():
    readme = read(ROOT / "README.md")
    typed = ["make run", "make test", "make check", "make bench"]
    assert [command for command in typed if command not in readme] == []
    assert readme.count("\n") <= 130


# Commands


def test_every_command_of_the_chat_is_documented_and_in_the_menu_in_words():
    documented = read(DOCS / "commands.md")
    triggers = [route.trigger for feature in FEATURES for route in feature.routes]
    routed = {trigger for trigger in triggers if isinstance(trigger, str)}
    own, theirs = (
        (*commands.TASK_COMMANDS, *commands.APPLICANT_COMMANDS),
        commands.ORGANISER_COMMANDS,
    )
    in_menu = {*commands.COMMON_COMMANDS, *own, *commands.MEMBER_COMMANDS, *theirs}
    assert routed == {"start"} | in_menu
    assert {name for name in routed if f"`/{name}`" not in documented} == set()
    assert {name for name in in_menu if f"\ncommand-{name} = " not in sentences("ru")} == set()


def test_every_command_of_the_console_is_documented():
    documented = read(DOCS / "commands.md")
    assert [name for name in console(veche) if f"`{name}" not in documented] == []


def console(group: click.Group, before: str = "") -> Iterator[str]:
    for name, command in group.commands.items():
        if isinstance(command, click.Group):
            yield from console(command, f"{before}{name} ")
        else:
            yield f"{before}{name}"


# Places


def test_every_file_that_the_architecture_names_is_there():
    told = read(DOCS / "architecture.md")
    named = set(re.findall(r"`((?:bot|storage|tests)/[\w/]+\.py)`", told))
    example = {place for place in named if "meetings/topics" in place}
    assert {place for place in named - example if not (ROOT / place).exists()} == set()


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.name)
def test_every_link_leads_somewhere(document):
    for place, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", read(document)):
        target = document.parent / place if place else document
        assert target.exists(), place
        assert not anchor or anchor in anchors(read(target)), anchor


def anchors(text: str) -> set[str]:
    """Return what headings are called in a link, as GitHub makes it."""
    heads = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", head.lower()).replace(" ", "-") for head in heads}


# What people read


def test_every_picture_is_shown_in_a_document_and_is_there():
    shown = {name for path in DOCUMENTS for name in re.findall(r"pictures/([\w.-]+)\)", read(path))}
    assert shown == {path.name for path in (DOCS / "pictures").iterdir()}


@pytest.mark.parametrize("guide", ["guide", "members", "operators"])
def test_a_guide_has_the_same_parts_and_pictures_in_both_languages(guide):
    russian, english = (parts(read(DOCS / f"{guide}.{language}.md")) for language in ("ru", "en"))
    assert russian == english != []


def parts(text: str) -> list[str]:
    """Return the marks of headings, steps and pictures in their order."""
    return re.findall(r"^#+ |^\d+\. |!\[", text, re.MULTILINE)


@pytest.mark.parametrize(("language", "quoted"), [("ru", "«([^»]+)»"), ("en", '"([^"]+)"')])
def test_members_are_told_the_words_that_stand_on_buttons(language, quoted):
    words = re.findall(quoted, read(DOCS / f"members.{language}.md"))
    assert [word for word in words if f" = {word}" not in sentences(language)] == []
    assert words
