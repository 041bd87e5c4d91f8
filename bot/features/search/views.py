"""The screen of results."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import date
from textwrap import shorten

from bot.features.announcements.callbacks import ShowAnnouncement
from bot.features.assembly import callbacks as assembly
from bot.features.cooperation.callbacks import ShowProject
from bot.features.documents.callbacks import ShowDocument
from bot.features.home.views import menu_button
from bot.features.people.callbacks import ShowOrganisation
from bot.features.roadmap.callbacks import ShowActionItem
from bot.features.search.models import Entry, Hit, Kind
from bot.features.search.rules import Results
from bot.features.search.sections import Section
from bot.framework.callbacks import Callback
from bot.framework.screen import Heading, Row, Screen, Table, Text, screen
from bot.lib.parsing.matching import Term, find_passage
from bot.lib.parsing.text_folding import fold_case

MAX_TITLE_CHARS = 90
CHAT_PAGE_ROWS = 4

_CARDS: dict[Kind, Callable[[int], Callback]] = {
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


def results_screen(text: str, results: Results, sections: Sequence[Section]) -> Screen:
    """Group the hits with the most words by kind, and then the others likewise."""
    heading = Heading(Text.of("search-heading", words=_shorten(text)) if text else Text("search"))
    if not results.hits:
        return screen(
            heading, Text("search-none" if text else "search-hint"), buttons=[menu_button()]
        )

    def to_row(hit: Hit) -> Row:
        if hit.entry.kind is Kind.SECTION:
            return Row(hit.entry.title, link=sections[hit.entry.id].callback)
        return _row(hit.entry, [term for term in results.terms if term.word in hit.words_in_text])

    most = results.hits[0].word_count
    best = [hit for hit in results.hits if hit.word_count == most]
    others = [hit for hit in results.hits[len(best) :] if hit.entry.kind is not Kind.SECTION]
    tables = [
        Table(group, to_row, caption=_count(key, kind, len(group)))
        for key, hits in (("search-group", best), ("search-group-partial", others))
        for kind in Kind
        if (group := [hit for hit in hits if hit.entry.kind is kind])
    ]
    corrections = ", ".join(results.corrections)
    counts = Counter(hit.entry.kind for hit in best)
    totals = tuple(_count("search-group", kind, counts[kind]) for kind in Kind if counts[kind])
    return screen(
        heading,
        Text.of("search-corrected", words=corrections) if corrections else None,
        Text("search-partial") if most < len(results.terms) else None,
        Text.of("lines", lines=totals) if len(totals) > 1 and best[CHAT_PAGE_ROWS:] else None,
        *tables,
        buttons=[menu_button()],
    )


def _count(key: str, kind: Kind, count: int) -> Text:
    return Text.of(key, kind=Text(f"search-kind-{kind}"), count=count)


def _shorten(text: str) -> str:
    shortened = shorten(text[: 2 * MAX_TITLE_CHARS], MAX_TITLE_CHARS, placeholder="…")
    return text[:MAX_TITLE_CHARS] if shortened == "…" else shortened


def _row(entry: Entry, terms: Sequence[Term]) -> Row:
    """A passage is quoted unless the title shows every word that it has."""
    day = date.fromisoformat(entry.day) if entry.day else None
    title, link = _shorten(entry.title or entry.text), _CARDS[entry.kind](entry.id)
    unseen = [term for term in terms if not term.occurs_in(fold_case(title))]
    passage = find_passage(f"{entry.title}\n{entry.text}", unseen) if unseen else None
    quote = Text("search-passage", vars(passage)) if passage else None
    if entry.kind is Kind.MINUTES:
        minutes = Text.of("search-minutes", number=str(entry.number), day=day)
        return Row(minutes, [title, quote], link)
    if entry.kind is Kind.DECISION:
        return Row(
            title, [Text.of("decision-number", number=str(entry.number), on=day), quote], link
        )
    return Row(title, [day, quote], link)
