"""The house that features live in: the cluster, its words, and what everybody can do."""

from __future__ import annotations

import hmac
import secrets
from functools import cache, partial
from typing import TYPE_CHECKING

from bot.core.truth import OF_THE_HOUSE
from bot.home.menu.handlers import commands_for, show_menu
from bot.people.onboarding.handlers import come_in
from bot.roster import FEATURES
from bot.ui.feature import Command, Feature, merge_features
from bot.ui.forms.handlers import ROUTES
from bot.ui.house import House, Identity
from bot.ui.presses import Codec
from bot.ui.rendering import Voice
from bot.ui.screen import Text
from bot.ui.texts import Language, Texts

if TYPE_CHECKING:
    from bot.config.settings import Settings
    from bot.ui.access import Role
    from bot.ui.request import Request
    from bot.ui.screen import Screen

_BUILT_IN = Feature(routes=ROUTES, before_send=OF_THE_HOUSE)
ALL_FEATURES = merge_features((_BUILT_IN, *FEATURES))


def build_house(settings: Settings) -> House:
    """Build what does not change while the process lives."""
    return House(
        cluster_name=settings.cluster_name,
        operator_name=settings.operator_name,
        operator_address=settings.operator_address,
        zone=settings.time_zone,
        default_language=Language(settings.default_language),
        voice=Voice(Texts(settings.time_zone), _codec()),
        features=ALL_FEATURES,
        home=show_home,
        new_ref=lambda: secrets.token_hex(8),
        disguise=partial(_keyed_hash, _key_of(settings)),
        identity=Identity(),
        doors=settings.doors,
        pages=settings.public_url,
    )


def _key_of(settings: Settings) -> str:
    """Return a secret that is not in the database."""
    return settings.bot_token.get_secret_value() or settings.mail_url.get_secret_value()


def _keyed_hash(key: str, address: str) -> str:
    """Return what nobody can turn back without the key, which is not in the database."""
    return hmac.new(key.encode(), address.encode(), "sha256").hexdigest()


@cache  # the sandbox builds its product twice
def _codec() -> Codec:
    routes = ALL_FEATURES.routes
    return Codec(route.trigger for route in routes if not isinstance(route.trigger, str))


def show_home(request: Request, _trigger: object) -> Screen:
    """Greet a stranger; show everybody else their menu."""
    if request.actor.person_id is None:
        return come_in(request, Command("start"))
    return show_menu(request, None)


def list_commands(
    house: House, roles: frozenset[Role], language: Language
) -> list[tuple[str, str]]:
    """Return the commands of a person's roles, each with what it does."""
    say = house.voice.texts.plain
    return [(name, say(Text(f"command-{name}"), language)) for name in commands_for(roles)]
