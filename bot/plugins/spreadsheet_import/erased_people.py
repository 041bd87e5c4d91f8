"""Keeps a list from bringing back what an erasure has removed (product rule 4).

Nothing says who was erased, only where they were listed, and which fingerprints their contacts had.
`rules` asks about each new person who may be one of them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from bot.features.people.models import Listing
from bot.framework.request import Context
from bot.lib.parsing.contact_search import has_contact, is_only_gaps, list_keys, remove_contacts
from bot.lib.parsing.person_names import contains_name, list_surnames
from bot.plugins.spreadsheet_import.models import Entry
from bot.plugins.spreadsheet_import.rules import Plan

_TEXT_COLUMNS = {"specialisation", "offers", "needs", "address"}


def mark_entries(
    context: Context, entries: Sequence[Entry], listings: Mapping[int, Sequence[Listing]]
) -> Sequence[Entry]:
    """Mark the people with an erased person's contact, and take such contacts out of all texts.

    A contact that a listed person has now is no longer an erased one.
    """
    erased = context.store.fingerprints.list_erased()
    if not erased:
        return entries
    fingerprint = context.store.fingerprints.load_hasher()
    for colleagues in listings.values():
        for listing in colleagues:
            for contact in filter(None, (listing.phone, listing.shown_email)):
                erased -= set(map(fingerprint, list_keys(contact)))

    def clear(text: str) -> str:
        rest = remove_contacts(text, lambda key: fingerprint(key) in erased)
        return "" if is_only_gaps(rest) else rest

    return [_mark(entry, clear) for entry in entries]


def _mark(entry: Entry, clear: Callable[[str], str]) -> Entry:
    values = dict(entry.values)
    for column in _TEXT_COLUMNS & values.keys():
        values[column] = clear(values[column])
    contacts = f"{values.get('phone')}, {values.get('email')}"
    return replace(
        entry,
        values={column: value for column, value in values.items() if value},
        other_cells=[replace(cell, text=clear(cell.text)) for cell in entry.other_cells],
        has_erased_contact=clear(contacts) != contacts,
    )


def drop_personal_cells(plan: Plan) -> None:
    """Take the cells with a contact or their surname out of the rows of those who are left out."""
    names = {each.person for each in plan.erasure_questions if not each.is_added}
    for organisation in plan.organisations:
        for index, entry in enumerate(organisation.rows):
            name = entry.values.get("name", "")
            if name not in names:
                continue
            other_cells = []
            for cell in entry.other_cells:
                if not (has_contact(cell.text) or contains_name(cell.text, list_surnames(name))):
                    other_cells.append(cell)
            organisation.rows[index] = replace(entry, other_cells=other_cells)
