"""What every request can use and what stays the same while the process lives."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from zoneinfo import ZoneInfo

from bot.address import MINI_APP, TELEGRAM
from bot.ui.callbacks import Callback
from bot.ui.feature import Feature, FormRoute, Handler, MenuEntry, Route
from bot.ui.i18n import Language
from bot.ui.rendering import Renderer
from bot.ui.screen import Text


@dataclass
class BotIdentity:
    """The bot's name in its channel: learnt when it first answers, needed only for links."""

    username: str = ""
    link: str = ""


@dataclass(frozen=True)
class AppContext:
    """The cluster, its operator, the words, and what the features offer together.

    `disguise` turns an address into a hash that only this installation can make.
    `doors` are the channels by which people can be written to,
    `pages` the address of the members' pages.
    """

    cluster_name: str
    operator_name: str
    operator_address: str
    zone: ZoneInfo
    default_language: Language
    renderer: Renderer
    features: Feature
    """All features, merged into one."""
    home: Handler
    new_ref: Callable[[], str]
    hash_address: Callable[[str], str]
    identity: BotIdentity
    channels: tuple[str, ...] = (TELEGRAM,)
    public_url: str = ""

    @cached_property
    def routes(self) -> Mapping[str | type[Callback], Route]:
        """All routes, by command name or button type."""
        return {route.trigger: route for route in self.features.routes}

    @cached_property
    def forms(self) -> Mapping[str, FormRoute]:
        """All forms, by name."""
        return {route.form.name: route for route in self.features.forms}

    @property
    def address(self) -> str:
        """Where the cluster is found: its bot, or the members' pages where it has none."""
        return self.identity.link or self.public_url

    def link_with(self, code: str) -> str:
        """Return the address by which somebody comes and brings a code."""
        return f"{self.identity.link}?start={code}" if self.identity.link else self.page_with(code)

    def page_with(self, code: str) -> str:
        return f"{self.public_url}/c/start/{code}"

    @property
    def mini_app(self) -> str:
        """The address at which the members' pages open inside Telegram, or nothing."""
        return (
            f"{self.public_url}{MINI_APP}" if self.public_url and TELEGRAM in self.channels else ""
        )

    @property
    def entries(self) -> list[MenuEntry]:
        """The entries of the menu for which there is a door."""
        return [
            entry for entry in self.features.menu if not entry.door or entry.door in self.channels
        ]

    def find_entry(self, words: str, language: Language) -> MenuEntry | None:
        """Return the entry that somebody writes instead of pressing it: «собрание?»."""
        said, say = _without_ending(words), self.renderer.texts.plain
        labels = ((entry, say(Text(entry.label), language)) for entry in self.entries)
        return next((entry for entry, label in labels if _without_ending(label) == said), None)

    def plain(self, text: Text) -> str:
        """Say what is kept as a title or a question for everybody: in the cluster's language."""
        return self.renderer.texts.plain(text, self.default_language)


def _without_ending(words: str) -> str:
    return words.strip(" .!?").lower().rstrip("аеийоыяs")
