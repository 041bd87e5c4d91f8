"""Time zones and countries as the options of pickers, with their names from CLDR."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, date, datetime, time
from functools import cache, lru_cache
from zlib import crc32
from zoneinfo import ZoneInfo, available_timezones

from babel import Locale
from babel.core import get_global
from babel.dates import get_timezone_location
from holidays import list_supported_countries

from bot.framework.i18n import Language, format_utc_offset
from bot.framework.request import Context
from bot.lib.refusal import Refusal


def option_id(code: str) -> int:
    """Return the id of a zone or a country. Unlike a position, it outlasts a library's update."""
    return crc32(code.encode())


def list_zones(context: Context) -> dict[int, str]:
    """Return {id: label}: the present zone, those of the cluster's country, then the others."""
    cluster = context.app.cluster.get()
    countries = _zone_countries()
    labels = {
        key: _zone_label(key, _language(context), context.today)
        for key in (*countries, cluster.time_zone)
    }

    def position(key: str) -> tuple[bool, bool, str]:
        return key != cluster.time_zone, countries.get(key) != cluster.country, labels[key]

    return {option_id(key): labels[key] for key in sorted(labels, key=position)}


def list_countries(context: Context) -> dict[int, str]:
    """Return {id: name} of the countries whose holidays are known, the present one first."""
    present_code = context.app.cluster.get().country
    names = Locale(_language(context)).territories
    labels = {code: names.get(code, code) for code in (*_country_codes(), present_code)}
    codes = sorted(labels, key=lambda code: (code != present_code, labels[code]))
    return {option_id(code): labels[code] for code in codes}


def get_zone(context: Context, zone_id: int) -> ZoneInfo:
    """Return the zone with this id; raise Refusal for an id that `list_zones` does not have."""
    return ZoneInfo(_get_code((*_zone_countries(), context.app.zone.key), zone_id))


def get_country(country_id: int) -> str:
    """Return an ISO 3166-1 code; raise Refusal for an unknown id."""
    return _get_code(_country_codes(), country_id)


def find_country_of_zone(context: Context, zone_id: int) -> str:
    """Return a zone's country or, if it has none with known holidays, the cluster's present one."""
    country = _zone_countries().get(get_zone(context, zone_id).key, "")
    if country in _country_codes():
        return country
    return context.app.cluster.get().country


def _get_code(codes: Iterable[str], wanted_id: int) -> str:
    for code in codes:
        if option_id(code) == wanted_id:
            return code
    raise Refusal("pick-gone")


def _language(context: Context) -> Language:
    """Return the user's language, or the cluster's if the context has no user."""
    return getattr(context, "language", context.app.default_language)


@cache
def _country_codes() -> list[str]:
    return list(list_supported_countries(include_aliases=False))


@cache
def _zone_countries() -> dict[str, str]:
    """Return {zone: its country's code}, without aliases and zones that are only an offset."""
    available = available_timezones()
    countries = {}
    for country, keys in get_global("territory_zones").items():
        for key in keys:
            if key in available and country.isalpha():
                countries[key] = country
    return countries


@lru_cache(maxsize=1024)
def _zone_label(key: str, language: Language, day: date) -> str:
    """Return the city, country and offset of a zone, any of which can be typed to find it.

    In Russian the English name of the city is added: «Алматы (Almaty), Казахстан, UTC+5».
    """
    zone = ZoneInfo(key)
    city = get_timezone_location(zone, locale=language, return_city=True)
    english_city = get_timezone_location(zone, locale=Language.EN, return_city=True)
    country = Locale(language).territories.get(_zone_countries().get(key))
    offset = format_utc_offset(datetime.combine(day, time(), UTC).astimezone(zone))
    if not country:
        return f"{key}, {offset}"
    if city == english_city:
        return f"{city}, {country}, {offset}"
    return f"{city} ({english_city}), {country}, {offset}"
