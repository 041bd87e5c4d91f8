"""The screen of results."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import asdict, replace
from datetime import date
from functools import partial
from textwrap import shorten

from bot.features.announcements.callbacks import ShowAnnouncement
from bot.features.assembly import callbacks as assembly
from bot.features.assembly.decisions.wording import decision_source
from bot.features.people.callbacks import (
    ShowEverybody,
    ShowListing,
    ShowOrganisation,
    ShowOrganisers,
)
from bot.features.roadmap.callbacks import ShowActionItem
from bot.framework.callbacks import Callback
from bot.framework.screen import (
    Avatar,
    Block,
    Callout,
    Capitalised,
    Heading,
    Icon,
    Lead,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    joined,
    screen,
)
from bot.lib.parsing.matching import Term, find_passage
from bot.lib.parsing.phone_and_email import format_phone
from bot.lib.parsing.text_folding import fold_spelling
from bot.plugins.cooperation.callbacks import ShowProject
from bot.plugins.documents.callbacks import ShowDocument
from bot.plugins.search.models import Contact, Entry, Hit, Kind, Void
from bot.plugins.search.rules import Results
from bot.plugins.search.sections import Section

MAX_TITLE_CHARS = 90
CHAT_PAGE_ROWS = 4

CARD_CALLBACKS: dict[Kind, Callable[[int], Callback]] = {
    Kind.PARTICIPANT: ShowOrganisation,
    Kind.DECISION: assembly.ShowDecision,
    Kind.DOCUMENT: ShowDocument,
    Kind.PROJECT: ShowProject,
    Kind.ACTION_ITEM: ShowActionItem,
    Kind.MEETING: assembly.ShowMeeting,
    Kind.MINUTES: assembly.ShowMinutes,
    Kind.BALLOT: assembly.ShowBallot,
    Kind.POLL: assembly.ShowPoll,
    Kind.ANNOUNCEMENT: ShowAnnouncement,
}
"""The button that opens a result of each kind, given its id. Sections and people differ."""

KIND_TEXT_KEYS = {
    Kind.SECTION: "search-kind-section",
    Kind.PARTICIPANT: "search-kind-participant",
    Kind.PERSON: "search-kind-person",
    Kind.DECISION: "search-kind-decision",
    Kind.DOCUMENT: "search-kind-document",
    Kind.PROJECT: "search-kind-project",
    Kind.ACTION_ITEM: "search-kind-action_item",
    Kind.MEETING: "search-kind-meeting",
    Kind.MINUTES: "search-kind-minutes",
    Kind.BALLOT: "search-kind-ballot",
    Kind.POLL: "search-kind-poll",
    Kind.ANNOUNCEMENT: "search-kind-announcement",
}

_KIND_ICONS = {
    Kind.DECISION: Icon.DECISION,
    Kind.DOCUMENT: Icon.FILE,
    Kind.PROJECT: Icon.COOPERATION,
    Kind.ACTION_ITEM: Icon.MILESTONE,
    Kind.MEETING: Icon.CALENDAR,
    Kind.MINUTES: Icon.FILE,
    Kind.BALLOT: Icon.VOTE,
    Kind.POLL: Icon.VOTE,
    Kind.ANNOUNCEMENT: Icon.MAIL,
}
"""Organisations and people have their initials instead."""

VOID_MARKS = {
    Void.CANCELLED: Status(Text("search-void-cancelled")),
    Void.REPEALED: Status(Text("search-void-repealed")),
    Void.WITHDRAWN: Status(Text("search-void-withdrawn")),
    Void.SUPERSEDED: Status(Text("search-void-superseded")),
    Void.CLOSED: Status(Text("search-void-closed")),
    Void.LEFT: Status(Text("search-void-left")),
}


def results_screen(text: str, results: Results, sections: Sequence[Section]) -> Screen:
    """Group the hits with the most words by kind, and then the others likewise."""
    if text:
        heading = Heading(Text.of("search-heading", words=_shorten(text)))
        if_empty = Callout("neutral", Text("search-none"), text=Text("search-none-hint"))
    else:
        heading = Heading(Text("search"))
        if_empty = Callout("neutral", Text("search-what"), text=Text("search-hint"))
    if not results.hits:
        return screen(heading, if_empty)

    to_row = partial(_hit_row, results=results, sections=sections)
    best_word_count = results.hits[0].word_count
    best = [hit for hit in results.hits if hit.word_count == best_word_count]
    others = [hit for hit in results.hits[len(best) :] if hit.entry.kind is not Kind.SECTION]
    best_groups = _group_by_kind(best)

    blocks: list[Block] = [heading]
    if results.corrections:
        blocks.append(Text.of("search-corrected", words=", ".join(results.corrections)))
    if best_word_count < len(results.terms):
        blocks.append(Text("search-partial"))
    captions = {kind: _caption("search-group", kind, hits) for kind, hits in best_groups.items()}
    if len(best_groups) > 1 and len(best) > CHAT_PAGE_ROWS:
        # The first page cannot show all the groups, so it names them.
        blocks[0] = replace(heading, summary=joined(*captions.values()))
    for kind, hits in best_groups.items():
        blocks.append(Table(hits, to_row, caption=captions[kind]))
    for kind, hits in _group_by_kind(others).items():
        blocks.append(Table(hits, to_row, caption=_caption("search-group-partial", kind, hits)))
    return screen(*blocks)


def _hit_row(hit: Hit, results: Results, sections: Sequence[Section]) -> Row:
    """Return a hit as the screen of results shows it."""
    if hit.entry.kind is Kind.SECTION:
        section = sections[hit.entry.id]
        return Row(hit.entry.title, [section.parent], link=section.callback, lead=section.icon)
    terms = [term for term in results.terms if term.word in hit.words_in_text]
    row = replace(_row(hit.entry.as_shown(), terms), lead=_lead(hit.entry))
    if hit.entry.void is None:
        return row
    return replace(row, status=VOID_MARKS[hit.entry.void])


def _lead(entry: Entry) -> Lead:
    if entry.kind in _KIND_ICONS:
        return _KIND_ICONS[entry.kind]
    return Avatar(entry.title, is_organisation=entry.kind is Kind.PARTICIPANT)


def _group_by_kind(hits: Sequence[Hit]) -> dict[Kind, list[Hit]]:
    """Return the groups that are not empty, in the order of `Kind`, but wholly void ones last."""
    live_groups = {}
    void_groups = {}
    for kind in Kind:
        group = [hit for hit in hits if hit.entry.kind is kind]
        if any(hit.entry.void is None for hit in group):
            live_groups[kind] = group
        elif group:
            void_groups[kind] = group
    return live_groups | void_groups


def _caption(key: str, kind: Kind, hits: Sequence[Hit]) -> Text:
    return Text.of(key, kind=Text(KIND_TEXT_KEYS[kind]), count=len(hits))


def _shorten(text: str) -> str:
    """Cut a title at a space or, if its first word is too long, within that word."""
    shortened = shorten(text[: 2 * MAX_TITLE_CHARS], MAX_TITLE_CHARS, placeholder="…")
    if shortened == "…":
        return text[:MAX_TITLE_CHARS]
    return shortened


def _person_row(title: str, contact: Contact) -> Row:
    """Show a person's details. Somebody without a card is in one of the lists of people."""
    details: list[Value] = [contact.organisation]
    for detail in (contact.full_name, contact.email):
        if detail != title:
            details.append(detail)
    if contact.phone:
        details.append(format_phone(contact.phone))
    if contact.listing_id is not None:
        return Row(title, details, ShowListing(contact.listing_id))
    if contact.is_organiser:
        return Row(title, details, ShowOrganisers())
    return Row(title, details, ShowEverybody())


def _row(entry: Entry, terms: Sequence[Term]) -> Row:
    if entry.contact:
        return _person_row(_shorten(entry.title), entry.contact)
    day = date.fromisoformat(entry.day) if entry.day else None
    title = _shorten(entry.title or entry.text)
    link = CARD_CALLBACKS[entry.kind](entry.id)
    quote = _quote_passage(entry, title, terms)
    if entry.kind is Kind.MINUTES:
        minutes = Text.of("search-minutes", number=str(entry.number), day=day)
        return Row(minutes, [title, quote], link)
    if decision := entry.decision:
        source = decision_source(decision)
        if decision.ballot is None and title != entry.title:  # the mark was cut off with the end
            source = Text.of("search-typed-decision", source=source)
        return Row(title, [source, quote], link)
    if entry.kind is Kind.ACTION_ITEM:
        return Row(Capitalised(title), [day, quote], link)
    return Row(title, [day, quote], link)


def _quote_passage(entry: Entry, title: str, terms: Sequence[Term]) -> Text | None:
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
