"""What a person leaves in free text: their contacts are cleared, or staff are led to the text."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from functools import cache, cached_property

from bot.features.people.organisations.contact_line import PersonalDetail, is_in_line
from bot.features.people.privacy.models import Finding, StoredText
from bot.lib.parsing.contact_search import (
    has_contact,
    is_only_gaps,
    list_fragments,
    list_keys,
    remove_contacts,
)
from bot.lib.parsing.person_names import filter_naming, list_surnames

_NAME_COLUMNS = {"short_name", "full_name"}
"""An organisation must keep its names, so staff judge those."""


@dataclass(frozen=True, kw_only=True)
class Traces:
    """How a text can point to a person who is being erased."""

    details: Sequence[PersonalDetail]
    """The person's names, addresses and telephones, with those in the history of their cards."""
    own_fingerprints: set[str]
    """Those of the keys of these contacts, and of the contacts that their cards have lost."""
    others: Sequence[PersonalDetail]
    """The details of all other listed people and organisers."""
    colleagues: Sequence[PersonalDetail]
    """The details of the other people who are listed for `organisation_ids`."""
    organisation_ids: set[int]
    """Where the person is or was listed.

    Only these cards are changed: anybody can enter a stranger's telephone and erase themselves.
    """
    fingerprint: Callable[[str], str]

    @cached_property
    def listed_keys(self) -> set[str]:
        """The keys of the contacts of `others`. Parsing all their telephones takes long."""
        return list_contact_keys(self.others)

    def is_own_key(self, key: str) -> bool:
        """Return whether a contact is the person's, and no other listed person's."""
        return self.fingerprint(key) in self.own_fingerprints and key not in self.listed_keys

    def remove_from(self, text: str) -> str:
        return remove_contacts(text, self.is_own_key)

    def is_own_contact_line(self, line: str) -> bool:
        """Return whether a contact for partners names the person, and none of their colleagues."""
        names = [detail for detail in self.details if detail.kind == "name"]
        is_named = self.remove_from(line) != line or _has_any(line, names)
        return is_named and not _has_any(line, self.colleagues)

    def clear(self, stored: StoredText) -> str | None:
        """Return a text as the erasure leaves it; None if nothing is left."""
        if stored.is_withdrawn:
            return self.remove_from(stored.text)
        if stored.owner_id not in self.organisation_ids or stored.place.column in _NAME_COLUMNS:
            return stored.text
        rest = self.remove_from(stored.text)
        if is_only_gaps(rest):
            return None
        return rest

    def list_findings(self, texts: Sequence[StoredText]) -> set[Finding]:
        """Return what staff must judge in the texts that the erasure has left.

        That is the person's surname and contacts anywhere and, in the records of their
        organisations, the contacts of no listed person and the text cells that an import made.
        """
        names = [detail.value for detail in self.details if detail.kind == "name"]
        surnames = {surname for name in names for surname in list_surnames(name)}

        split = cache(lambda text: set(list_fragments(text)))
        all_fragments = set().union(*(split(stored.text) for stored in texts))
        pointing = filter_naming(all_fragments, surnames)
        pointing |= {each for each in all_fragments if self._has_own_contact(each)}
        findings = set()
        for stored in texts:
            fragments = split(stored.text)
            found = fragments & pointing
            if not self.organisation_ids.isdisjoint(stored.party_ids):
                found.update(filter(self._is_unknown_contact, fragments))
                if stored.is_imported:
                    found.add(stored.text)
            findings |= {Finding(stored.subject, self.fingerprint(words)) for words in found}
        return findings

    def _has_own_contact(self, fragment: str) -> bool:
        return not fragment.isalpha() and self.remove_from(fragment) != fragment

    def _is_unknown_contact(self, fragment: str) -> bool:
        if fragment.isalpha():
            return False
        return has_contact(remove_contacts(fragment, self.listed_keys.__contains__))


def list_contact_keys(details: Collection[PersonalDetail]) -> set[str]:
    """Return the keys of the addresses and telephones among these details."""
    keys: set[str] = set()
    for detail in details:
        if detail.kind != "name":
            keys |= list_keys(detail.value)
    return keys


def _has_any(line: str, details: Sequence[PersonalDetail]) -> bool:
    return any(is_in_line(detail, line) for detail in details)
