"""The screen of results."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from datetime import date
from functools import partial
from textwrap import shorten

from bot.features.decisions.wording import decision_source
from bot.features.people.callbacks import (
    ShowEverybody,
    ShowListing,
    ShowOrganisers,
)
from bot.features.people.listings.views import describe_unconfirmed
from bot.framework.phones import contact_text
from bot.framework.records.models import Void
from bot.framework.screen import (
    Avatar,
    Block,
    Callout,
    Capitalised,
    Heading,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    joined,
    screen,
)
from bot.lib.parsing.phone_and_email import format_phone
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.search.groups import Group
from bot.plugins.search.matching import Keyword, find_passage
from bot.plugins.search.models import Contact, Entry, Hit, Kind
from bot.plugins.search.rules import Results
from bot.plugins.search.sections import FindableScreen

MAX_TITLE_CHARS = 90
CHAT_PAGE_ROWS = 4

VOID_MARKS = {
    Void.CANCELLED: Status(Text("search-void-cancelled")),
    Void.REPEALED: Status(Text("search-void-repealed")),
    Void.WITHDRAWN: Status(Text("search-void-withdrawn")),
    Void.SUPERSEDED: Status(Text("search-void-superseded")),
    Void.CLOSED: Status(Text("search-void-closed")),
    Void.LEFT: Status(Text("search-void-left")),
}


def results_screen(
    text: str, results: Results, sections: Sequence[FindableScreen], groups: Mapping[str, Group]
) -> Screen:
    """Group the hits with the most words by kind, and then the others likewise."""
    if text:
        heading = Heading(Text.of("search-heading", words=_shorten(text)))
        if_empty = Callout("neutral", Text("search-none"), text=Text("search-none-hint"))
    else:
        heading = Heading(Text("search"))
        if_empty = Callout("neutral", Text("search-what"), text=Text("search-hint"))
    if not results.hits:
        return screen(heading, if_empty)

    to_row = partial(_hit_row, results=results, sections=sections, groups=groups)
    best_word_count = results.hits[0].word_count
    best = [hit for hit in results.hits if hit.word_count == best_word_count]
    others = [hit for hit in results.hits[len(best) :] if hit.entry.kind is not Kind.SECTION]
    best_groups = _group_by_kind(best, groups)

    blocks: list[Block] = [heading]
    if results.corrections:
        blocks.append(Text.of("search-corrected", words=", ".join(results.corrections)))
    if best_word_count < len(results.terms):
        blocks.append(Text("search-partial"))
    captions = {group: _caption("search-group", group, hits) for group, hits in best_groups.items()}
    if len(best_groups) > 1 and len(best) > CHAT_PAGE_ROWS:
        # The first page cannot show all the groups, so it names them.
        blocks[0] = replace(heading, summary=joined(*captions.values()))
    for group, hits in best_groups.items():
        blocks.append(Table(hits, to_row, caption=captions[group]))
    for group, hits in _group_by_kind(others, groups).items():
        blocks.append(Table(hits, to_row, caption=_caption("search-group-partial", group, hits)))
    return screen(*blocks)


def _hit_row(
    hit: Hit, results: Results, sections: Sequence[FindableScreen], groups: Mapping[str, Group]
) -> Row:
    """Return a hit as the screen of results shows it."""
    if hit.entry.kind is Kind.SECTION:
        section = sections[hit.entry.id]
        return Row(hit.entry.title, [section.parent], link=section.callback, lead=section.icon)
    terms = [term for term in results.terms if term.word in hit.words_in_text]
    group = groups[hit.entry.kind]
    lead = group.icon or Avatar(hit.entry.title, is_organisation=hit.entry.contact is None)
    row = replace(_row(hit.entry.as_shown(), group, terms), lead=lead)
    if hit.entry.void is None:
        return row
    return replace(row, status=VOID_MARKS[hit.entry.void])


def _group_by_kind(hits: Sequence[Hit], groups: Mapping[str, Group]) -> dict[Group, list[Hit]]:
    """Return the groups that are not empty, in their order, but wholly void ones last."""
    live_groups = {}
    void_groups = {}
    for kind, group in groups.items():
        found = [hit for hit in hits if hit.entry.kind == kind]
        if any(hit.entry.void is None for hit in found):
            live_groups[group] = found
        elif found:
            void_groups[group] = found
    return live_groups | void_groups


def _caption(key: str, group: Group, hits: Sequence[Hit]) -> Text:
    return Text.of(key, kind=Text(group.label), count=len(hits))


def _shorten(text: str) -> str:
    """Cut a title at a space or, if its first word is too long, within that word."""
    shortened = shorten(text[: 2 * MAX_TITLE_CHARS], MAX_TITLE_CHARS, placeholder="…")
    if shortened == "…":
        return text[:MAX_TITLE_CHARS]
    return shortened


def _person_row(title: str, contact: Contact) -> Row:
    """Show a person's details. Somebody without a card is in one of the lists of people."""
    details: list[Value] = [contact.organisation]
    if contact.full_name != title:
        details.append(contact.full_name)
    if contact.email != title:
        details.append(contact_text(contact.email))
    details.append(describe_unconfirmed(contact.unconfirmed_email))
    if contact.phone:
        details.append(contact_text(format_phone(contact.phone)))
    if contact.listing_id is not None:
        return Row(title, details, ShowListing(contact.listing_id))
    if contact.is_organiser:
        return Row(title, details, ShowOrganisers())
    return Row(title, details, ShowEverybody())


def _row(entry: Entry, group: Group, terms: Sequence[Keyword]) -> Row:
    if entry.contact:
        return _person_row(_shorten(entry.title), entry.contact)
    day = date.fromisoformat(entry.day) if entry.day else None
    title = _shorten(entry.title or entry.text)
    link = group.show(entry.id) if group.show else None
    quote = _quote_passage(entry, title, terms)
    if entry.kind is Kind.MINUTES:
        minutes = Text.of("search-minutes", number=str(entry.number), day=day)
        return Row(minutes, [title, quote], link)
    if decision := entry.decision:
        source = decision_source(decision)
        if decision.ballot is None and title != entry.title:  # the mark was cut off with the end
            source = Text.of("search-typed-decision", source=source)
        return Row(title, [source, quote], link)
    if group.capitalises_titles:
        return Row(Capitalised(title), [day, quote], link)
    return Row(title, [day, quote], link)


def _quote_passage(entry: Entry, title: str, terms: Sequence[Keyword]) -> Text | None:
    """Quote the place where the words were found, unless the title already shows them all."""
    folded_title = fold_spelling(title)
    unseen_terms = []
    for term in terms:
        is_in_name = entry.names and term.is_part_of_name(folded_title)
        if not (is_in_name or term.occurs_in(folded_title)):
            unseen_terms.append(term)
    if not unseen_terms:
        return None
    passage = find_passage(f"{entry.title}\n{entry.text}", unseen_terms)
    if passage is None:
        return None
    return Text("search-passage", asdict(passage))
