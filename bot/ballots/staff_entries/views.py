"""Notices of staff entries, requests to confirm results, and what is said about such results."""

from __future__ import annotations

from collections.abc import Sequence

from bot.ballots import callbacks
from bot.ballots.overview.rules import Ballot
from bot.ballots.results.selections import published_tallies
from bot.ballots.results.views import participation_text, tally_lines
from bot.ballots.staff_entries.rules import Assessment, Review, ReviewState, StaffEntry
from bot.ballots.voting.views import ballot_text, verdict_text
from bot.meetings.overview.rules import Meeting
from bot.meetings.overview.views import draft_minutes_button
from bot.ui.screen import Button, Screen, Text, screen


def confirm_entries_button(entry: StaffEntry, label_key: str) -> Button:
    return Button(Text(label_key), callbacks.ConfirmEntries(entry.id))


def dispute_line(entry: StaffEntry) -> Text:
    """State a dispute without the choice, because the ballot may still be open."""
    values = {"organisation": entry.organisation, "kind": entry.kind.value, "name": entry.author}
    return Text("entry-dispute-line", values)


def review_lines(ballot: Ballot, review: Review) -> tuple[Text, ...]:
    """Say why a result is provisional or how it became final, and list its disputes."""
    lines = []
    is_pending = review.state in {ReviewState.WAITING, ReviewState.BLOCKED}
    if review.state and is_pending == ballot.is_provisional:
        is_open_ended = review.state is ReviewState.WAITING and not review.due_at
        lines.append(
            Text.of(
                "provisional-paper" if is_open_ended else f"provisional-{review.state}",
                authors=_names(review.authors),
                name=review.reviewer,
                reason=review.reason,
                at=review.due_at,
                entered=_entry_timing(review),
            )
        )
    if review.not_notified:
        lines.append(Text.of("provisional-not-notified", names=", ".join(review.not_notified)))
    return (*lines, *map(dispute_line, review.disputes))


def running_meeting_line(ballot: Ballot, review: Review, reviewers: Sequence[str | None]) -> Text:
    if not review.due_at:
        return Text.of("lines", lines=review_lines(ballot, review))
    key = "provisional-ask-reviewer" if reviewers else "provisional-name-chair"
    return Text.of(
        key,
        number=ballot.number,
        names=_names(reviewers),
        at=review.due_at,
        entered=_entry_timing(review),
    )


def _entry_timing(review: Review) -> str:
    return "late" if review.has_late_entries else "in_time"


def _names(names: Sequence[str | None]) -> Text:
    """Join names, of which some may be erased."""
    return Text.of("provisional-names", name=", ".join(filter(None, names)) or None)


def with_review(view: Screen, ballot: Ballot, review: Review) -> Screen:
    lines = review_lines(ballot, review)
    return view.append(Text.of("lines", lines=lines)) if lines else view


def result_summary(result: Assessment, review: Review) -> Text:
    """Give the person who checks a result its verdict, totals, authors and disputes."""
    ballot, outcome = result.ballot, result.outcome
    lines = (
        ballot_text("provisional-result", ballot, verdict=verdict_text(ballot, outcome.verdict)),
        Text.of("as-is", text=ballot.question),
        *tally_lines(ballot, published_tallies(ballot, outcome)),
        Text.of("provisional-papers", issued=outcome.took_part, invalid=outcome.invalid)
        if result.teller_id
        else participation_text(ballot, outcome),
        Text.of("provisional-entered-by", authors=_names(review.authors)),
        *map(dispute_line, review.disputes),
    )
    return Text.of("lines", lines=lines)


def minutes_ready_notice(meeting: Meeting) -> Screen:
    text = Text.of("provisional-minutes-ready", title=meeting.title)
    return screen(text, buttons=[draft_minutes_button(meeting.id).as_primary()])
