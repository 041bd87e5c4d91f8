"""Screens of the menu, help and language choice."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.home import callbacks
from bot.features.home.commands import describe_command
from bot.framework.feature import MenuEntry, MenuSection
from bot.framework.forms.engine import Draft
from bot.framework.forms.views import delete_draft_button, resume_draft_button
from bot.framework.i18n import LANGUAGE_LABELS, Language
from bot.framework.menu import SECTION_LABELS, group_tabs
from bot.framework.request import Request
from bot.framework.screen import (
    Button,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def menu_buttons(entries: list[MenuEntry]) -> list[Button]:
    """Return a button for each section, then the other entries. The first one is primary."""
    buttons = []
    for section, tabs in group_tabs(entries).items():
        if section is MenuSection.HOME:  # the menu itself is the chat's start page
            buttons.append(_entry_button(tabs[0]))
        else:
            buttons.append(Button(SECTION_LABELS[section], tabs[0].callback))
    for entry in entries:
        if entry.section or entry.is_setting:
            continue
        if entry.position < 0:
            buttons.insert(0, _entry_button(entry))
        else:
            buttons.append(_entry_button(entry))
    first, *others = buttons
    return [first.as_primary(), *others]


def _entry_button(entry: MenuEntry) -> Button:
    button = Button(Text(entry.label), entry.callback)
    return button.as_fallback() if entry.is_pinned else button


def settings_screen(entries: Sequence[MenuEntry]) -> Screen:
    settings = [entry for entry in entries if entry.is_setting]
    return screen(
        Heading(Text("menu-preferences")),
        Table(settings, lambda entry: Row(Text(entry.label), link=entry.callback)),
        buttons=[menu_button()],
        source=callbacks.ShowSettingsMenu(),
    )


def with_unfinished_form(request: Request, base: Screen, draft: Draft | None) -> Screen:
    """Add a line that names the unfinished form, if any, and buttons to resume or delete it."""
    if draft is None:
        return base
    line = Text.of("menu-unfinished", form=request.app.forms[draft.form].form.title)
    return base.append(line).append_buttons(
        resume_draft_button(draft).as_option(), delete_draft_button(draft).as_destructive()
    )


def help_screen(commands: Sequence[str], write_button: Button | None) -> Screen:
    """Return the help text with a description of each of the given commands."""

    def to_row(name: str) -> Row:
        return Row(Text.of("help-line", command=name, does=describe_command(name)))

    return screen(
        Heading(Text("help-title")),
        Text("help"),
        Table(commands, to_row),
        buttons=[write_button, menu_button()],
        source=callbacks.ShowHelp(),
    )


def languages_screen() -> Screen:
    buttons = [
        Button(LANGUAGE_LABELS[language], callbacks.SwitchLanguage(language)).as_option()
        for language in Language
    ]
    return screen(
        Heading(Text("start-choose")),
        buttons=[*buttons, menu_button()],
        source=callbacks.ShowLanguages(),
    )


def menu_button() -> Button:
    return Button(Text("menu-button"), callbacks.ShowMenu()).as_back()
