"""Screens of the settings, help and language choice."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.home import callbacks
from bot.features.home.commands import describe_command
from bot.framework.app_context import AppContext
from bot.framework.feature import MenuEntry
from bot.framework.forms.draft import Draft
from bot.framework.forms.views import delete_draft_button, resume_draft_button
from bot.framework.i18n import LANGUAGE_LABELS, Language
from bot.framework.request import Request
from bot.framework.screen import (
    Aside,
    Button,
    Callout,
    Capitalised,
    Folded,
    Heading,
    Icon,
    Options,
    Row,
    Screen,
    Table,
    Text,
    screen,
)


def settings_screen(entries: Sequence[MenuEntry]) -> Screen:
    settings = [entry for entry in entries if entry.is_setting]
    return screen(
        Heading(Text("menu-preferences")),
        Table(settings, lambda entry: Row(Text(entry.label), link=entry.callback)),
        buttons=[menu_button()],
        source=callbacks.ShowSettingsMenu(),
    )


def draft_callout(request: Request, draft: Draft) -> Callout:
    """Name an unfinished form, with the buttons to resume or delete it."""
    buttons = [resume_draft_button(draft).as_primary(), delete_draft_button(draft).as_destructive()]
    form_title = Capitalised(request.app.forms[draft.form].form.title)
    return Callout("neutral", Text("task-draft"), text=form_title, buttons=buttons)


def chat_help_screen(commands: Sequence[str], parts: Screen, write_button: Button | None) -> Screen:
    """Return the chat's help, with a description of each of the given commands."""

    def to_row(name: str) -> Row:
        return Row(Text.of("help-line", command=name, does=describe_command(name)))

    return screen(
        Heading(Text("help-title")),
        *parts.blocks,
        Text("help"),
        Text("help-not-advice"),
        Folded(Table(commands, to_row, caption=Text("help-commands"))),
        buttons=[*parts.buttons, write_button, menu_button()],
        source=callbacks.ShowHelp(),
    )


def website_help_screen(app: AppContext, write_button: Button | None = None) -> Screen:
    """Return the website's help, which visitors can read too."""
    topics = [
        Row(Text("help-sign-in"), [Text("help-sign-in-text")], lead=Icon.LOCK),
        Row(Text("help-tasks"), [Text("help-tasks-text")], lead=Icon.HOME),
        Row(Text("help-meetings"), [Text("help-meetings-text")], lead=Icon.CALENDAR),
        Row(Text("help-voting"), [Text("help-voting-text")], lead=Icon.VOTE),
    ]
    if app.query_route and app.query_route.query_box:
        topics.append(app.query_route.query_box.help_topic)
    topics.append(Row(Text("help-drafts"), [Text("help-drafts-text")], lead=Icon.FILE))
    buttons = []
    if write_button:
        buttons.append(write_button)
    return screen(
        Heading(Text("help-title"), summary=Text("help-summary")),
        Table(topics, lambda row: row),
        Aside(
            Callout("neutral", Text("help-ask"), text=Text("help-ask-text"), buttons=buttons),
            Text("help-not-advice"),
        ),
        source=callbacks.ShowHelp(),
    )


def languages_screen(current: Language) -> Screen:
    buttons = []
    for language in Language:
        switch = callbacks.SwitchLanguage(language)
        buttons.append(Button(LANGUAGE_LABELS[language], switch, is_chosen=language is current))
    return screen(
        Heading(Text("menu-language")),
        Options(Text("start-choose"), buttons),
        buttons=[back_to_settings_button()],
        source=callbacks.ShowLanguages(),
    )


def person_name(name: str | None) -> str | Text:
    """Return a name or, if it was never given or is erased, what stands in for it."""
    return name or Text("person-nameless")


def menu_button() -> Button:
    return Button(Text("menu-button"), callbacks.ShowMenu()).as_back()


def back_to_settings_button() -> Button:
    return Button(Text("form-back"), callbacks.ShowSettingsMenu()).as_back()
