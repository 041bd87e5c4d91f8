"""The file of `/mydata`, made from whatever tables of the schema name the person.

A row that is about the person, or holds their own words, is printed. One in which they only acted
on something or somebody else is counted. A column is printed only if the message
`data-column-<name>` gives it a label, so a new secret cannot appear by default.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from string import ascii_uppercase
from typing import Any

from bot.features.people.applications.forms import APPLICATION_FORM
from bot.features.people.labels import LISTING_ROLE_LABELS
from bot.framework.forms.text_keys import label_key
from bot.framework.i18n import LANGUAGE_LABELS, Language, Translator, restore_links
from bot.framework.phones import spell_out_extension
from bot.framework.request import Request
from bot.framework.screen import LazyFile, Text, Value
from bot.lib.parsing.rich_text import strip_html
from bot.lib.reports.html_page import PageSection, render_html_page
from storage.people.privacy import AUTHORED_TABLES, list_references
from storage.sql import from_micros

_OWN_ROW_COLUMNS = {"id", "person_id", "author_id", "owner_id"}
_COUNTED_TABLES = {"activity", "cards", "changes", "drafts", "outbox"}
"""The tables whose rows are only counted: they mean nothing in print, or hold others' data."""
_HIDDEN_COLUMNS = {("listings", "name"), ("applications", "version")}
"""The (table, column) pairs left out. A member typed that name, perhaps meaning somebody else."""
_VALUE_LABELS: dict[str, dict[str, Text]] = {
    "choice": {
        "for": Text("ballot-choice-for"),
        "against": Text("ballot-choice-against"),
        "abstain": Text("ballot-choice-abstain"),
        "against_all": Text("ballot-choice-against_all"),
        "secret": Text("data-choice-secret"),
    },
    "language": {language.value: label for language, label in LANGUAGE_LABELS.items()},
    "rsvp": {
        "coming": Text("rsvp-coming"),
        "online": Text("rsvp-online"),
        "not_coming": Text("rsvp-not_coming"),
    },
    "role": {role.value: label for role, label in LISTING_ROLE_LABELS.items()},
}
"""The texts for stored values, by column and value."""


@dataclass
class _OwnData:
    """What the database holds about a person."""

    rows: list[tuple[str, Mapping[str, Any]]] = field(default_factory=list)
    """The rows that may be printed, each with its table."""
    counts: Counter[str] = field(default_factory=Counter)
    """How many other rows name them, by table."""
    option_titles: dict[int, Sequence[str]] = field(default_factory=dict)
    """By the id of each ballot in which they chose among options."""


def build_export(request: Request) -> LazyFile:
    """Return an HTML page with the data of the user and of the accounts joined to theirs."""
    texts = request.app.renderer.translator
    return LazyFile("my-data.html", partial(_render, _load(request), texts, request.language))


def _load(request: Request) -> _OwnData:
    privacy = request.store.privacy
    accounts = privacy.list_accounts(request.actor.id)
    ids = [account.id for account in accounts]
    data = _OwnData()
    for table, column in list_references():
        data.counts.setdefault(table, 0)  # keeps the order of the tables
        if column not in _OWN_ROW_COLUMNS or table in _COUNTED_TABLES:
            data.counts[table] += privacy.count_rows(table, column, ids)
        else:
            data.rows += [(table, row) for row in privacy.list_rows(table, column, ids)]
    for table in AUTHORED_TABLES:
        data.rows += [(table, row) for row in privacy.list_authored(table, ids)]
    data.counts["journal"] = sum(privacy.count_journal_entries(each.ref) for each in accounts)
    for ballot_id in {row["ballot_id"] for _table, row in data.rows if _has_letters(row)}:
        options = request.store.ballots.get(ballot_id).options
        data.option_titles[ballot_id] = [option.title for option in options]
    return data


def _has_letters(row: Mapping[str, Any]) -> bool:
    """Return whether a row is a vote whose choice has a letter for each chosen option."""
    return str(row.get("choice")).isupper()


def _render(data: _OwnData, texts: Translator, language: Language) -> bytes:
    paragraphs: dict[str, list[str]] = {}
    for table, text in _list_paragraphs(data, texts):
        paragraphs.setdefault(table, []).append(restore_links(texts.to_html(text, language)))
    sections = [
        PageSection(texts.to_plain_text(_table_title(texts, table), language), tuple(markup))
        for table, markup in paragraphs.items()
    ]
    title = texts.to_plain_text(Text("data-title"), language)
    return render_html_page(title, sections, language=language).encode()


def _list_paragraphs(data: _OwnData, texts: Translator) -> Iterator[tuple[str, Text]]:
    """Yield each printed row with its table, and under "others" the counts of all the rest."""
    counts = data.counts.copy()
    for table, row in data.rows:
        if lines := _describe(data, texts, table, row):
            yield table, Text.of("lines", lines=lines)
        else:
            counts[table] += 1
    for table, count in counts.items():
        if count:
            yield "others", Text.of("data-line", label=_table_title(texts, table), value=count)


def _table_title(texts: Translator, table: str) -> Text:
    return Text.of(texts.choose_key(f"data-table-{table}", "as-is"), text=table)


def _describe(
    data: _OwnData, texts: Translator, table: str, row: Mapping[str, Any]
) -> tuple[Text, ...]:
    """Return a line for each column that has a value and a label."""
    if row.get("is_unverified"):  # a forger may have written it
        return ()
    lines = []
    for column, value in row.items():
        if value in {None, ""} or (table, column) in _HIDDEN_COLUMNS:
            continue
        if column == "answers":
            lines += _describe_application(json.loads(value))
        elif label := texts.choose_key(f"data-column-{column}", ""):
            words = _in_words(data, row, column)
            lines.append(Text.of("data-line", label=Text(label), value=words))
    return tuple(lines)


def _describe_application(answers: Mapping[str, str]) -> list[Text]:
    lines = []
    for key, question in APPLICATION_FORM.questions_by_key.items():
        if answer := answers.get(key):
            label = Text(label_key(key))
            lines.append(Text.of("data-line", label=label, value=question.display(answer)))
    return lines


def _in_words(data: _OwnData, row: Mapping[str, Any], column: str) -> Value:
    value = row[column]
    if column in {"at", "since"} or column.endswith("_at"):
        return from_micros(int(value))
    if column in {"power_date", "power_until"}:
        return date.fromisoformat(value)
    if column == "html":
        return strip_html(value)
    if column == "phone":
        return spell_out_extension(value)
    if column == "choice" and _has_letters(row):
        titles = data.option_titles[row["ballot_id"]]
        return "; ".join(titles[ascii_uppercase.index(letter)] for letter in value)
    labels = _VALUE_LABELS.get(column, {})
    return labels.get(str(value), str(value))
