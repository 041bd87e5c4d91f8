"""The step of migration 0029 that SQL cannot do: it gives the road map's sent news one kind of key.

That key is "REF 7:1234 9:5678": for each line of the message, its item and a checksum of what the
line says. The queries fit only the schema that the migration finds, on either engine.
"""

from __future__ import annotations

import html
import json
import re
from dataclasses import dataclass
from datetime import date
from zlib import crc32

from storage.sql import RawConnection

BEFORE_VERSION = 29
_MAX_NAMES = 200
_UNKNOWN_LINE = "0:"
"""It names no item, so the line goes when the message is next redrawn, as a deleted item's does."""

_SELECT_NEWS = """
SELECT id, key FROM outbox WHERE kind IN ('roadmap news', 'milestones soon', 'staff roadmap news')
"""
_SELECT_ITEMS = "SELECT id, text, COALESCE(done_on, due), state, organisation_id FROM action_items"
_SELECT_OLD_TITLES = """
SELECT subject_id, old_value FROM changes
WHERE subject_type = 'action_item' AND field = 'action_text' AND old_value <> ''
"""
_SELECT_BODY = "SELECT body FROM outbox WHERE id = :id"
_SET_KEY = "UPDATE outbox SET key = :key WHERE id = :id"
# Messages of that kind keep their words and follow no item.
_STOP_FOLLOWING = "UPDATE outbox SET kind = 'action item withdrawn' WHERE id = :id"


@dataclass(frozen=True)
class _Item:
    facts: tuple[str, date, bool, int | None]
    """What a checksum covers: the title, the day, whether it is open, and the owner."""
    titles: set[str]
    """The letters of its present and earlier titles."""


def convert_news_keys(connection: RawConnection, version: int) -> None:
    """Convert the keys "REF CHECKSUM", "REF CHECKSUM 7 9" and "REF CHECKSUM 7:1234 9:5678"."""
    if version != BEFORE_VERSION:
        return
    items = _load_items(connection)
    for outbox_id, key in connection.execute(_SELECT_NEWS).fetchall():
        ref, checksum, *names = key.split()
        if not names:
            connection.execute(_STOP_FOLLOWING, {"id": outbox_id})
            continue
        if ":" not in names[0]:
            body = connection.execute(_SELECT_BODY, {"id": outbox_id}).fetchone()[0]
            names = _name_lines(list(map(int, names)), checksum, body, items)
        connection.execute(_SET_KEY, {"id": outbox_id, "key": " ".join([ref, *names])})


def _load_items(connection: RawConnection) -> dict[int, _Item]:
    items = {}
    for item_id, title, day, state, owner_id in connection.execute(_SELECT_ITEMS).fetchall():
        facts = (title, date.fromisoformat(day), state == "open", owner_id)
        items[item_id] = _Item(facts, {_letters(title)})
    for item_id, title in connection.execute(_SELECT_OLD_TITLES).fetchall():
        if item_id in items:
            items[item_id].titles.add(_letters(title))
    return items


def _name_lines(ids: list[int], checksum: str, body: str, items: dict[int, _Item]) -> list[str]:
    """Name the items of a key that has only their ids, which are in no order across its lists.

    An item whose line is in doubt follows the lines with no checksum, so it is shown as it is now.
    """
    present = {item_id: items[item_id] for item_id in ids if item_id in items}
    names = {item_id: f"{item_id}:" for item_id in ids}
    if _sum(*present.values()) == checksum:
        names |= {item_id: f"{item_id}:{_sum(item)[-4:]}" for item_id, item in present.items()}
    lists = _list_titles(body)
    if len(lists) <= 1:
        return list(names.values())

    titles = [title for titles in lists for title in titles][:_MAX_NAMES]
    lines = []
    for title in titles:
        bearers = [item_id for item_id, item in present.items() if title in item.titles]
        is_certain = len(bearers) == 1 and titles.count(title) == 1
        lines.append(names[bearers[0]] if is_certain else _UNKNOWN_LINE)
    return lines + [f"{item_id}:" for item_id in present if names[item_id] not in lines]


def _list_titles(body: str) -> list[list[str]]:
    """Return the letters of each line's title, list by list. An erased message has none."""
    blocks = json.loads(body)["blocks"] if body else []
    tables = [block["rows"] for block in blocks if block["kind"] == "table"]
    return [[_letters(html.unescape(row["cells"][0])) for row in rows] for rows in tables]


def _sum(*items: _Item) -> str:
    return str(crc32(repr([item.facts for item in items]).encode()))


def _letters(text: str) -> str:
    return re.sub(r"\W", "", text).casefold()
