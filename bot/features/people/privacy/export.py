"""The file of `/mydata`, made from whatever tables of the schema name the person.

A row that is about the person, or holds their own words, is printed. One in which they only acted
on something or somebody else is counted. A column is printed only if the message
`data-column-<name>` gives it a label, so a new secret cannot appear by default.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Mapping
from typing import Any

from bot.framework.i18n import Translator, restore_links
from bot.framework.request import Request
from bot.framework.screen import Text, TextFile, Value
from bot.lib.parsing.rich_text import strip_html
from bot.lib.reports.html_page import PageSection, render_html_page
from storage.people.privacy import list_references
from storage.sql import from_micros

_OWN_ROW_COLUMNS = {"id", "person_id", "author_id", "owner_id"}
_COUNTED_TABLES = {"activity", "changes", "drafts", "outbox"}
"""Their rows mean nothing in print, or may hold other people's data."""
_HIDDEN = {("listings", "name")}
"""Typed by a member, who may have meant somebody else."""
_VALUE_PREFIXES = {
    "choice": "ballot-choice-",
    "language": "language-",
    "role": "listing-role-",
}
"""Column -> the prefix of the messages that put its stored values into words."""


def build_export(request: Request) -> TextFile:
    """Return an HTML page with the data of the user and of the accounts joined to theirs."""
    privacy, texts = request.store.privacy, request.app.renderer.translator
    accounts = privacy.list_accounts(request.actor.id)
    ids = [account.id for account in accounts]
    paragraphs: dict[str, list[Text]] = {}
    counts: Counter[str] = Counter()
    for table, column in list_references():
        if column not in _OWN_ROW_COLUMNS or table in _COUNTED_TABLES:
            counts[table] += privacy.count_rows(table, column, ids)
            continue
        for row in privacy.list_rows(table, column, ids):
            if lines := _describe(texts, table, row):
                paragraphs.setdefault(table, []).append(Text.of("lines", lines=lines))
            else:
                counts[table] += 1
    counts["journal"] = sum(privacy.count_journal_entries(account.ref) for account in accounts)
    paragraphs["others"] = [
        Text.of("data-line", label=_table_title(texts, table), value=count)
        for table, count in counts.items()
        if count
    ]

    language = request.language
    sections = [
        PageSection(
            texts.to_plain_text(_table_title(texts, table), language),
            tuple(restore_links(texts.to_html(each, language)) for each in section),
        )
        for table, section in paragraphs.items()
    ]
    title = texts.to_plain_text(Text("data-title"), language)
    return TextFile("my-data.html", render_html_page(title, sections, language=language))


def _table_title(texts: Translator, table: str) -> Text:
    return Text.of(texts.choose_key(f"data-table-{table}", "as-is"), text=table)


def _describe(texts: Translator, table: str, row: Mapping[str, Any]) -> tuple[Text, ...]:
    if row.get("is_unverified"):  # a forger may have written it
        return ()
    return tuple(
        Text.of("data-line", label=Text(label), value=_in_words(texts, column, value))
        for column, value in row.items()
        if value not in {None, ""} and (table, column) not in _HIDDEN
        if (label := texts.choose_key(f"data-column-{column}", ""))
    )


def _in_words(texts: Translator, column: str, value: str | int) -> Value:
    if column in {"at", "since"} or column.endswith("_at"):
        return from_micros(int(value))
    if (column, value) == ("choice", "secret"):
        return Text("data-choice-secret")
    if column == "html":
        return strip_html(str(value))
    if column == "answers":
        return "; ".join(filter(None, json.loads(str(value)).values()))
    prefix = _VALUE_PREFIXES.get(column)
    key = prefix and texts.choose_key(f"{prefix}{value}", "")
    return Text(key) if key else str(value)
