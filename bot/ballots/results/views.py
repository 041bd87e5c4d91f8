"""Screens and tables for ballot results, roll-call votes and the decision register."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date, datetime

from bot.ballots import callbacks
from bot.ballots.counting.rules import Outcome, Verdict
from bot.ballots.overview.rules import Ballot, Option, Threshold, Whole
from bot.ballots.results.rules import ByName, Decision, is_put_off, matter_of, resolution
from bot.ballots.voting.views import check_button, choice_text, option_text
from bot.home.menu.views import menu_button
from bot.meetings.callbacks import OpenMinutes
from bot.reports.spreadsheet_writer import Cell, Table
from bot.ui.screen import Button, Screen, Text, in_rows, pages, screen
from bot.working_days import days_off

DECISIONS, NAMES = 6, 25


BALLOTS = 20
"""How many of the latest ballots the export of votes covers."""


def resolved(title: str, question: str, option: Option | None, worded: str = "") -> Text:
    """Phrase what was adopted as a statement, never as a question.

    Uses the first available of: `custom_wording`, the winning option, the question rephrased, and a
    generic sentence with the title.
    """
    if worded:
        return Text.of("as-is", text=worded)
    title = matter_of(title)
    if option is not None:
        key = "resolution-option" if option.key.isdigit() else "resolution-legal-form"
        return Text.of(key, title=title, option=option_text(option))
    said = resolution(question)
    return Text.of("as-is", text=said) if said else Text.of("resolution-proposal", title=title)


def resolution_of(decision: Decision) -> Text:
    """Return the decision's wording: the organiser's, or one derived from the ballot."""
    key = decision.option_key
    option = Option(key, decision.option_title) if key else None
    return resolved(decision.title, decision.text, option, decision.resolution)


def force_of(ballot: Ballot) -> Text:
    return Text(f"decision-class-{ballot.terms.decision_class}")


def result(
    ballot: Ballot, outcome: Outcome, decision: Decision | None, run_off: Ballot | None
) -> Screen:
    """Show the verdict, totals, turnout and explanation, then the register entry or run-off."""
    votes = (
        []
        if outcome.is_by_hands
        else [Button(Text("ballot-by-name"), callbacks.OpenVotes(ballot.id, 0))]
    )
    verdict = Text(f"verdict-{outcome.verdict}")
    return screen(
        Text.of("result-head", number=ballot.number, title=ballot.title, verdict=verdict),
        Text.of("lines", lines=(*_winner(ballot, outcome), *_tallies(ballot, outcome))),
        Text.of("lines", lines=(*_why(ballot, outcome), *_how(outcome))),
        *_leaders(ballot, outcome),
        _what_follows(ballot, decision, run_off),
        buttons=[votes, [menu_button()]],
    )


def _how(outcome: Outcome) -> tuple[Text, ...]:
    return (Text.of("result-entered", count=outcome.entered),) if outcome.entered else ()


def _winner(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    if outcome.verdict is not Verdict.ADOPTED:
        return ()
    if not ballot.options:
        text = resolved(ballot.title, ballot.question, None)
        return (Text.of("result-adopted-text", text=text),)
    return (Text.of("result-winner", option=choice_text(ballot, outcome.winner)),)


def _tallies(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    return tuple(
        Text.of("result-tally", choice=choice_text(ballot, choice), votes=votes)
        for choice, votes in outcome.tallies.items()
    )


def _why(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    """Explain the verdict; without a quorum the majority is irrelevant and is omitted."""
    why = Text(outcome.why, outcome.numbers)
    if not outcome.has_quorum:
        return (why,)
    if ballot.terms.threshold is Threshold.PLURALITY or not outcome.whole:
        return took_part(ballot, outcome), why
    is_of_all = ballot.terms.whole is Whole.ELIGIBLE
    base = Text.of(
        "result-base",
        threshold=ballot.terms.threshold.value,
        whole=outcome.whole,
        of="eligible" if is_of_all else "present" if ballot.meeting_id else "voters",
    )
    return took_part(ballot, outcome), Text.of("result-why", why=why, base=base)


def took_part(ballot: Ballot, outcome: Outcome) -> Text:
    """State how many took part and, at a meeting, how many of them did not vote."""
    took = {"took_part": outcome.took_part, "eligible": outcome.eligible}
    if outcome.is_by_hands:
        return Text.of("result-by-hands", **took)
    if ballot.meeting_id is None:
        return Text.of("result-turnout", **took)
    voted = sum(outcome.tallies.values())
    return Text.of("result-present", **took, voted=voted, silent=outcome.took_part - voted)


def _leaders(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    named = outcome.tied or outcome.leaders
    listed = tuple(
        Text.of("result-standing", option=choice_text(ballot, choice)) for choice in named
    )
    return (Text.of("lines", lines=listed),) if listed else ()


def _what_follows(ballot: Ballot, decision: Decision | None, run_off: Ballot | None) -> Text:
    """State the run-off dates, or else the register entry and the legal force."""
    if run_off is not None:
        when = Text.of("result-run-off", opens=run_off.opens_at, closes=run_off.closes_at)
        return Text.of("lines", lines=(when, *_put_off(ballot, run_off)))
    entry = [entry_line(decision)] if decision else []
    return Text.of("lines", lines=(*entry, force_of(ballot)))


def _put_off(ballot: Ballot, run_off: Ballot) -> tuple[Text, ...]:
    closed, opens = ballot.closed_at, run_off.opens_at
    if closed is None or opens is None or not is_put_off(closed, opens):
        return ()
    found = days_off(closed.date(), opens.date())
    return (Text.of("result-run-off-put-off", days=span(found)),) if found else ()


def span(off: Sequence[date]) -> Text:
    """Format a sorted, non-empty list of days off as one date or a first-to-last range."""
    key = "days-off-one" if len(off) == 1 else "days-off-several"
    return Text.of(key, first=off[0], last=off[-1])


def entry_line(decision: Decision) -> Text:
    """State the number and date under which the decision is registered."""
    return Text.of("result-decision", number=decision.number, on=decision.on)


def votes_by_name(ballot: Ballot, found: Sequence[ByName], *, page: int) -> Screen:
    """List how each organisation voted; an item beyond the page size signals a next page."""
    lines = tuple(_by_name(ballot, one) for one in found[:NAMES])
    turn = pages(page, is_more=len(found) > NAMES, to=lambda at: callbacks.OpenVotes(ballot.id, at))
    back = Button(Text("ballot-result"), callbacks.OpenBallot(ballot.id))
    head = Text.of("votes-by-name", number=ballot.number, title=ballot.title)
    return screen(
        head,
        Text.of("lines", lines=lines),
        buttons=[turn, [check_button(ballot)], [back, menu_button()]],
    )


def _by_name(ballot: Ballot, one: ByName) -> Text:
    if not one.choice:
        key = "vote-missing" if one.was_there or not ballot.meeting_id else "vote-absent"
        return Text.of(key, name=one.name)
    made = {"name": one.name, "choice": choice_text(ballot, one.choice)}
    if not one.is_entered:
        return Text.of("vote-by-name", **made)
    return Text.of("vote-by-name-entered", **made, ground=one.ground)


def register(found: Sequence[Decision], *, page: int, may_word: bool = False) -> Screen:
    """Show a page of the decision register.

    Args:
        decisions: The page's decisions, plus one more if there is a next page.
        may_edit: Whether buttons lead to the organiser's actions rather than the ballot result.
    """
    if not found:
        return screen(Text("register-empty"), buttons=[[menu_button()]])
    shown = found[:DECISIONS]
    opens = callbacks.OpenDecision if may_word else callbacks.OpenBallot
    ballots = [
        Button(Text.of("register-open", number=d.number, year=d.year), opens(d.ballot_id))
        for d in shown
    ]
    turn = pages(page, is_more=len(found) > DECISIONS, to=callbacks.OpenRegister)
    rows = [*in_rows(ballots, width=3), turn, [menu_button()]]
    return screen(Text("register"), *(decided(d) for d in shown), buttons=rows)


def decided(decision: Decision) -> Text:
    """Describe a decision: number, date, title, wording, and the meeting if any."""
    head = {"number": decision.number, "on": decision.on, "title": decision.title}
    lines = [Text.of("register-line", **head, text=resolution_of(decision))]
    if decision.meeting:
        lines.append(Text.of("register-meeting", at=decision.meeting, item=decision.item))
    return Text.of("lines", lines=tuple(lines))


def table(
    found: Sequence[tuple[Decision, str]], say: Callable[[Text], str], now: datetime
) -> Table:
    """Build the register export from (decision, formatted vote totals) pairs."""
    columns = ("number", "on", "title", "text", "option", "votes", "meeting", "minutes")
    head = tuple(say(Text(f"table-decision-{column}")) for column in columns)
    rows = tuple(_row(decision, votes, say, now) for decision, votes in found)
    opens = tuple(
        callbacks.OpenBallot(one.ballot_id) if one.ballot_id else OpenMinutes(one.meeting_id or 0)
        for one, _ in found
    )
    return Table(say(Text("table-decisions")), head, rows, now, opens=opens)


def _row(
    decision: Decision, votes: str, say: Callable[[Text], str], now: datetime
) -> tuple[Cell, ...]:
    key, title = decision.option_key, decision.option_title
    adopted = say(Text("ballot-choice-for")) if votes else ""
    return (
        str(decision.number or ""),
        decision.on,
        decision.matter,
        say(resolution_of(decision)),
        say(option_text(Option(key, title))) if key else adopted,
        votes,
        decision.meeting and decision.meeting.astimezone(now.tzinfo).date(),
        str(decision.minutes or ""),
    )


def in_words(ballot: Ballot, outcome: Outcome, say: Callable[[Text], str]) -> str:
    """Return the votes per choice as one comma-separated line, as in the minutes."""

    def named(choice: str) -> Text:
        return choice_text(ballot, choice) if ballot.options else Text(f"minutes-choice-{choice}")

    found = outcome.tallies.items()
    return ", ".join(say(Text.of("minutes-tally", choice=named(c), votes=n)) for c, n in found)


def table_of_votes(
    found: Sequence[tuple[Ballot, Sequence[ByName]]], say: Callable[[Text], str], now: datetime
) -> Table:
    """Build a table with a row per ballot and organisation, including non-voters."""
    head = tuple(
        say(Text(f"table-vote-{column}")) for column in ("ballot", "name", "choice", "how")
    )
    rows = tuple(
        (
            f"№ {ballot.number}. {ballot.title}",
            one.name,
            say(choice_text(ballot, one.choice) if one.choice else Text("table-vote-none")),
            one.ground,
        )
        for ballot, votes in found
        for one in votes
    )
    opens = tuple(callbacks.OpenVotes(ballot.id, 0) for ballot, votes in found for _ in votes)
    return Table(say(Text("table-votes")), head, rows, now, opens=opens)


def card(decision: Decision) -> Screen:
    """Show a decision with the organiser's buttons to reword it and assign action items."""
    ballot, meeting = decision.ballot_id, decision.meeting_id
    minutes = [Button(Text("meeting-minutes"), OpenMinutes(meeting))] if meeting else []
    return screen(
        decided(decision),
        buttons=[
            [Button(Text("decision-word"), callbacks.Word(ballot))],
            [Button(Text("duties-give"), callbacks.Entrust(ballot))],
            [Button(Text("ballot-result"), callbacks.OpenBallot(ballot)), *minutes],
            [Button(Text("ballot-decisions"), callbacks.OpenRegister(0)), menu_button()],
        ],
    )


def sure_to_tell(decision: Decision, text: str, people: int) -> Text:
    """Ask to confirm a new wording that will be sent to `recipient_count` people."""
    return Text.of("decision-word-sure", number=decision.number, text=text, people=people)


def reworded(decision: Decision) -> Screen:
    look = Button(Text("ballot-result"), callbacks.OpenBallot(decision.ballot_id))
    return screen(Text("decision-reworded"), decided(decision), buttons=[[look, menu_button()]])
