"""Settings and registered features shared by all requests for the life of the process."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property
from operator import attrgetter
from zoneinfo import ZoneInfo

from bot.framework.callbacks import Callback
from bot.framework.current_cluster import CurrentCluster
from bot.framework.feature import Feature, FormRoute, Handler, Route
from bot.framework.i18n import Language
from bot.framework.problems import Problem
from bot.framework.rendering import Renderer
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text
from bot.lib.address import TELEGRAM
from bot.lib.expiring_cache import ExpiringCache
from bot.lib.pace import Pace
from bot.lib.work_calendar import WorkCalendar


@dataclass
class BotIdentity:
    """The bot's Telegram username and link; empty until Telegram has reported them."""

    username: str = ""
    link: str = ""


@dataclass
class Availability:
    """Whether people can use the bot, as far as this process knows."""

    up_since: datetime | None = None
    """When the process started or, if later, its database last failed; None in console commands."""
    is_telegram_down: Callable[[], bool] = lambda: False
    list_problems: Callable[[], list[Problem]] = list
    """Returns what `/readyz` lists, without waiting for anything."""
    has_operator_contact: bool = False

    def is_email_down(self) -> bool:
        return any(problem.code == "email-down" for problem in self.list_problems())


@dataclass(frozen=True)
class AppContext:
    """Process-wide configuration and services, available to handlers as `request.app`."""

    cluster: CurrentCluster
    """The cluster's description, which organisers can change at any time.

    Read the properties below, such as `zone`, whenever you need them, and do not keep their values.
    """
    renderer: Renderer
    features: Feature
    """All features, merged into one."""
    show_home: Handler
    """The handler that shows the user's home screen."""
    menu: Callback
    """The source of the chat's menu."""
    find_nearest_page: Callable[[Request, str], Callback | None]
    """Returns the page for a command that the user does not have, if its name suggests one."""
    list_ways_out: Callable[[Request], tuple[Button, ...]]
    """Returns the buttons under an apology."""
    offer_tasks: Callable[[Request, Screen], Screen]
    """Turns the home screen into the answer to an outdated button, which offers "My tasks"."""
    new_ref: Callable[[], str]
    """Generates a random opaque reference, such as a person's in the journal."""
    hash_address: Callable[[str], str]
    """Hashes an address with a secret of this installation."""
    read_file_content: Callable[[str], bytes | None]
    """Returns a stored file by its SHA-256, or None if it is lost.

    It blocks, so call it only from a `LazyFile`, which is rendered outside the transaction.
    """
    list_file_digests: Callable[[], list[str]]
    """Returns the SHA-256 of every file that is still there, without reading any."""
    signing_key: Callable[[str], str]
    """Returns the installation's secret key, given the hash of the last restore's journal entry."""
    identity: BotIdentity
    mail_pace: Pace
    """The most emails that the provider takes from our mailbox."""
    channels: tuple[str, ...] = (TELEGRAM,)
    """The configured channels through which people can be notified."""
    plugins: tuple[str, ...] = ()
    """The names of the loaded plug-ins."""
    public_url: str = ""
    """The base URL of the web interface; "" if there is none."""
    sender_email: str | None = None
    """The bare address that our emails come from."""
    availability: Availability = field(default_factory=Availability)
    cache: ExpiringCache = field(default_factory=ExpiringCache)
    """For wording that is costly to build and may be a little late. Never decide anything by it."""
    unsaved_ballot_checks: set[int] = field(default_factory=set)
    """The ids of the ballots whose check found something new, until a worker has stored it."""

    @property
    def cluster_name(self) -> str:
        return self.cluster.get().name

    @property
    def operator_name(self) -> str:
        return self.cluster.get().operator_name

    @property
    def operator_address(self) -> str:
        return self.cluster.get().operator_address

    @property
    def default_language(self) -> Language:
        return Language(self.cluster.get().language)

    @property
    def zone(self) -> ZoneInfo:
        """The time zone. It reads a past moment in the zone that the cluster had then."""
        return self.cluster.get_zone()

    @property
    def calendar(self) -> WorkCalendar:
        return WorkCalendar(self.cluster.get().country, self.zone)

    @cached_property
    def routes(self) -> Mapping[str | type[Callback], Route]:
        """All routes, by command name or button type."""
        return {route.trigger: route for route in self.features.routes}

    @cached_property
    def query_route(self) -> Route | None:
        """The page that answers the box in the website's header. Without one there is no box."""
        return next(filter(attrgetter("query_box"), self.features.routes), None)

    @cached_property
    def forms(self) -> Mapping[str, FormRoute]:
        """All forms, by name."""
        return {route.form.name: route for route in self.features.forms}

    @property
    def entry_url(self) -> str:
        """The link to the Telegram bot, or to the web interface if there is no bot."""
        return self.identity.link or self.public_url

    def start_link(self, code: str) -> str:
        """Return a link that runs `/start <code>` in the bot, or on the web if there is no bot."""
        if self.identity.link:
            return f"{self.identity.link}?start={code}"
        return self.web_start_link(code)

    def web_start_link(self, code: str) -> str:
        """Return a link that runs `/start <code>` in the web interface."""
        return f"{self.public_url}/c/start/{code}"

    def in_default_language(self, text: Text) -> str:
        """Translate to plain text in the cluster's language, for titles stored for everybody."""
        return self.renderer.translator.to_plain_text(text, self.default_language)
