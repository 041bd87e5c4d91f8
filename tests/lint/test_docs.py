"""Checks that the commands, paths, links, pictures and labels in the docs exist."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from bot.features.home.commands import list_commands_for_roles
from bot.framework.permissions import Role
from docs.site.build import list_navigation, page_name
from tests.support.paths import ROOT, locale_files
from tests.support.plugins import ALL_FEATURES

DOCS = ROOT / "docs"
DOCUMENTS = [*ROOT.glob("*.md"), *DOCS.rglob("*.md")]
RECIPES = sorted(DOCS.glob("contributing/*.md"))
# Named without the language, such as "organisers/polls".
TASK_PAGES = sorted({page_name(path) for path in DOCS.glob("organisers/*.md")})


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def locale_source(language: str) -> str:
    return "\n".join(read(path) for path in locale_files(language))


def test_readme_lists_the_main_make_commands():
    readme = read(ROOT / "README.md")
    make_commands = ["make run", "make test", "make check", "make bench"]
    assert [command for command in make_commands if command not in readme] == []


@pytest.mark.parametrize("name", ["README.md", "README.ru.md"])
def test_readme_is_short(name):
    assert len(read(ROOT / name).splitlines()) <= 130


def test_contributing_is_short_and_links_to_every_recipe():
    guide = read(ROOT / "CONTRIBUTING.md")
    assert len(guide.split()) <= 600
    assert RECIPES
    assert [path for path in RECIPES if f"](docs/contributing/{path.name})" not in guide] == []


# Commands


def test_every_chat_command_is_documented_and_in_the_menu():
    documented = read(DOCS / "commands.md")
    triggers = [route.trigger for route in ALL_FEATURES.routes]
    routed = {trigger for trigger in triggers if isinstance(trigger, str)}
    in_menu = {
        name for role in Role for name in list_commands_for_roles(ALL_FEATURES, frozenset({role}))
    }
    assert routed == {"start"} | in_menu
    assert {name for name in routed if f"`/{name}`" not in documented} == set()
    assert {name for name in in_menu if f"\ncommand-{name} = " not in locale_source("ru")} == set()


# Paths and links


def test_files_named_in_the_architecture_doc_exist():
    text = read(DOCS / "architecture.md")
    mentioned = set(re.findall(r"`((?:bot|storage|tests|locales)/[\w/.]+)`", text))
    assert mentioned
    assert {path for path in mentioned if not (ROOT / path).exists()} == set()


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: path.name)
def test_relative_links_resolve(document):
    for path, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", read(document)):
        target = document.parent / path if path else document
        assert target.exists(), path
        assert not anchor or anchor in heading_anchors(read(target)), anchor


def heading_anchors(text: str) -> set[str]:
    """Return the anchors that GitHub generates for the Markdown headings."""
    headings = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


# User guides


@pytest.mark.parametrize("language", ["ru", "en"])
def test_members_guide_is_short_and_has_pictures(language):
    guide = read(DOCS / f"members.{language}.md")
    assert len(guide.split()) <= 600
    assert "](pictures/" in guide


def test_no_picture_is_missing_or_unused():
    referenced = {
        name for path in DOCUMENTS for name in re.findall(r"pictures/([\w.-]+)\)", read(path))
    }
    assert referenced == {path.name for path in (DOCS / "pictures").iterdir()}


@pytest.mark.parametrize("language", ["ru", "en"])
def test_organisers_guide_links_to_every_task_page(language):
    guide = read(DOCS / f"organisers.{language}.md")
    assert TASK_PAGES
    assert [page for page in TASK_PAGES if f"]({page}.{language}.md)" not in guide] == []


@pytest.mark.parametrize(
    "guide", ["members", "organisers", "operators", "limits", "first-hour", *TASK_PAGES]
)
def test_guide_has_the_same_outline_in_both_languages(guide):
    russian, english = (outline(read(DOCS / f"{guide}.{language}.md")) for language in ("ru", "en"))
    assert russian == english != []


def outline(text: str) -> list[str]:
    """Return the markers of headings, numbered steps and pictures, in order."""
    return re.findall(r"^#+ |^\d+\. |!\[", text, re.MULTILINE)


@pytest.mark.parametrize("guide", ["members", "organisers", "first-hour", *TASK_PAGES])
@pytest.mark.parametrize(("language", "quote_pattern"), [("ru", "«([^»]+)»"), ("en", '"([^"]+)"')])
def test_guide_quotes_existing_button_labels(guide, language, quote_pattern):
    """These guides quote only labels; what the reader types is in backticks."""
    text = " ".join(read(DOCS / f"{guide}.{language}.md").split())
    quoted = set(re.findall(quote_pattern, text))
    assert quoted
    assert quoted - labels(language) == set()


def labels(language: str) -> set[str]:
    """Return the first lines of messages and their variants, cut before any count or name."""
    lines = re.findall(r"^(?:[\w-]+ =| +\*?\[\w+\]) (.+)$", locale_source(language), re.MULTILINE)
    return {line.partition("{")[0].rstrip(" (:·") for line in lines}


# The site


@pytest.mark.parametrize("language", ["ru", "en"])
def test_navigation_of_the_site_lists_every_document(language):
    assert list_navigation(language) == {page_name(document) for document in DOCUMENTS}


# Guarantees


def test_guarantees_name_the_same_existing_tests_in_both_languages():
    english, russian = (
        re.findall(r"\[`(test_\w+)`\]\((?:\.\./)?(tests/[\w/]+\.py)\)", read(ROOT / name))
        for name in ("SECURITY.md", "docs/security.ru.md")
    )
    assert english == russian != []
    assert [name for name, path in english if f"def {name}(" not in read(ROOT / path)] == []
