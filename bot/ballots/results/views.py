"""Screens and tables for ballot results, roll-call votes and the decision register."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial

from bot.ballots import callbacks
from bot.ballots.closing_and_run_offs import rules as closing_rules
from bot.ballots.cluster_rules.views import weaker_terms_lines
from bot.ballots.overview.rules import Ballot, BallotKind, Choice, Option
from bot.ballots.quorum_and_counting.majorities import Threshold, ThresholdBase
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict
from bot.ballots.results import rules, selections
from bot.ballots.results.chart import result_chart
from bot.ballots.results.rules import Decision, RollCallVote
from bot.ballots.voting.views import (
    ballot_list_button,
    ballot_text,
    choice_text,
    option_text,
    verdict_text,
    verify_button,
)
from bot.meetings.callbacks import ShowMinutes
from bot.ui.screen import Button, Facts, Heading, Row, Screen, Table, Text, screen
from bot.work_calendar import WorkCalendar


def resolution_text(
    title: str, question: str, option: Option | None, *, is_election: bool = False
) -> Text:
    """Phrase what was adopted as a statement, never as a question.

    Uses the first available of: the winning option, the question rephrased, and a generic sentence
    with the title.
    """
    title = rules.strip_round_suffix(title)
    if option is not None:
        key = "resolution-option" if option.key.isdigit() else "resolution-legal-form"
        return Text.of(
            "resolution-elected" if is_election else key, title=title, option=option_text(option)
        )
    if statement := rules.resolution_from_question(question):
        return Text.of("as-is", text=statement)
    return Text.of("resolution-proposal", title=title)


def decision_text(decision: Decision) -> Text:
    """Return the words voted on. Whatever an organiser typed is labelled as such."""
    if not decision.ballot_id:
        return Text.of(
            "decision-with-note", text=decision.resolution, note=Text("decision-no-vote")
        )
    voted, edited = voted_text(decision), edited_wording_text(decision)
    return Text.of("decision-with-note", text=voted, note=edited) if edited else voted


def edited_wording_text(decision: Decision | None) -> Text | None:
    """Return the organiser's labelled wording, to be shown only beside the words voted on."""
    if decision is None or not decision.resolution:
        return None
    return Text.of("decision-edited", text=decision.resolution)


def voted_text(decision: Decision) -> Text:
    """Return what the ballot adopted, which nobody can edit."""
    key = decision.option_key
    option = Option(key, decision.option_title) if key else None
    return resolution_text(decision.title, decision.text, option, is_election=decision.is_election)


def legal_force_text(ballot: Ballot) -> Text:
    return Text(f"decision-class-{ballot.terms.decision_class}")


def result_screen(
    ballot: Ballot,
    outcome: Outcome,
    decision: Decision | None,
    run_off: Ballot | None,
    calendar: WorkCalendar,
) -> Screen:
    """Show the verdict, totals, turnout and explanation, then the register entry or run-off."""
    roll_call = Button(_roll_call_title(ballot), callbacks.ShowVotes(ballot.id))
    explanation = (*secrecy_lines(ballot, outcome), *_explanation_lines(ballot, outcome))
    if outcome.manual_votes:
        explanation += (Text.of("result-entered", count=outcome.manual_votes),)
    verdict = verdict_text(ballot, outcome.verdict)
    button = Button(Text("result-pairwise"), callbacks.ShowPairwise(ballot.id)).as_section()
    pairwise = button if ballot.kind is BallotKind.RANKED else None
    return screen(
        Heading(ballot_text("result-head", ballot, verdict=verdict)),
        _adopted_text(ballot, outcome),
        edited_wording_text(decision),
        result_chart(ballot, outcome),
        Text.of("lines", lines=_total_lines(ballot, outcome)),
        Text.of("lines", lines=explanation),
        selections.tie_text(ballot, outcome)
        if outcome.tied
        else Table(outcome.leaders, lambda choice: Row(choice_text(ballot, choice))),
        *weaker_terms_lines(ballot),
        Text("result-run-off-remote")
        if ballot.is_on_paper and outcome.verdict is Verdict.RUN_OFF
        else None,
        _consequence_text(ballot, decision, run_off, calendar),
        buttons=[
            pairwise,
            None if ballot.is_on_paper else roll_call.as_section(),
            ballot_list_button(),
        ],
    )


def _adopted_text(ballot: Ballot, outcome: Outcome) -> Text | None:
    if not outcome.winners:
        return None
    if ballot.options:
        return selections.winners_text(ballot, outcome)
    text = resolution_text(ballot.title, ballot.question, None)
    return Text.of(
        "result-proposed-text" if ballot.is_provisional else "result-adopted-text", text=text
    )


def _total_lines(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    lines = tally_lines(ballot, selections.published_tallies(ballot, outcome))
    is_ordered = selections.has_ranking(outcome)
    return (*selections.place_lines(ballot, outcome), *lines) if is_ordered else lines


def tally_lines(ballot: Ballot, tallies: Mapping[str, int]) -> tuple[Text, ...]:
    """Return a line for each choice in `tallies` with its number of votes."""
    return tuple(
        Text.of("result-tally-abstain", votes=votes)
        if choice == Choice.ABSTAIN
        else Text.of("result-tally", choice=choice_text(ballot, choice), votes=votes)
        for choice, votes in tallies.items()
    )


def _explanation_lines(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    """Explain the verdict; without a quorum the majority is irrelevant and is omitted."""
    explanation = Text(outcome.explanation_key, outcome.explanation_values)
    if not outcome.has_quorum:
        return (explanation,)
    if ballot.terms.threshold is Threshold.PLURALITY or not outcome.whole:
        return participation_text(ballot, outcome), explanation
    is_share_of_roll = ballot.terms.whole is ThresholdBase.ELIGIBLE
    base = Text.of(
        "result-base",
        threshold=ballot.terms.threshold.value,
        whole=outcome.whole,
        of="eligible" if is_share_of_roll else "present" if ballot.meeting_id else "voters",
    )
    return participation_text(ballot, outcome), Text.of("result-why", why=explanation, base=base)


def secrecy_lines(ballot: Ballot, outcome: Outcome) -> tuple[Text, ...]:
    """State that a ballot was secret and, if on paper, how many papers were issued and invalid."""
    if ballot.is_on_paper:
        return (Text.of("result-paper", issued=outcome.took_part, invalid=outcome.invalid),)
    return (Text("result-secret"),) if ballot.is_secret else ()


def participation_text(ballot: Ballot, outcome: Outcome) -> Text:
    """State how many took part and, at a meeting, how many of them did not vote."""
    values = {"took_part": outcome.took_part, "eligible": outcome.eligible}
    if ballot.meeting_id is None or ballot.is_on_paper:
        return Text.of("result-turnout", **values)
    voted = outcome.voted
    return Text.of(
        "result-present", **values, voted=voted, non_responders=outcome.took_part - voted
    )


def _consequence_text(
    ballot: Ballot, decision: Decision | None, run_off: Ballot | None, calendar: WorkCalendar
) -> Text | None:
    """State the run-off dates, or else the register entry and legal force of any decision."""
    if run_off is not None:
        closed_at, opens_at = ballot.closed_at, run_off.opens_at
        lines = [Text.of("result-run-off", opens=opens_at, closes=run_off.closes_at)]
        if closed_at and opens_at and closing_rules.is_run_off_delayed(closed_at, opens_at):
            holidays = calendar.list_holidays(closed_at.date(), opens_at.date())
            if holidays:
                lines.append(Text.of("result-run-off-put-off", days=days_off_text(holidays)))
        return Text.of("lines", lines=tuple(lines))
    if decision is None:
        return None
    entry = [register_reference_line(decision)]
    if decision.meeting:
        entry.append(Text.of("decisions-meeting", at=decision.meeting, item=decision.item))
    return Text.of("lines", lines=(*entry, legal_force_text(ballot)))


def days_off_text(days: Sequence[date]) -> Text:
    """Format a sorted, non-empty list of days off as one date or a first-to-last range."""
    key = "days-off-one" if len(days) == 1 else "days-off-several"
    return Text.of(key, first=days[0], last=days[-1])


def register_reference_line(decision: Decision) -> Text:
    """State the number and date under which the decision is registered."""
    return Text.of("result-decision", number=decision.number, on=decision.on)


def roll_call_screen(ballot: Ballot, votes: Sequence[RollCallVote]) -> Screen:
    columns = ("table-vote-name", "table-vote-choice", "table-vote-how")
    return screen(
        Heading(_roll_call_title(ballot)),
        Text.of("as-is", text=verdict_text(ballot, ballot.verdict)),
        Table(votes, partial(_roll_call_row, ballot), columns),
        buttons=[verify_button(ballot), result_button(ballot.id).as_back()],
        source=callbacks.ShowVotes(ballot.id),
    )


def _roll_call_title(ballot: Ballot) -> Text:
    return Text("ballot-who-voted" if ballot.is_secret else "ballot-by-name")


def result_button(ballot_id: int) -> Button:
    return Button(Text("ballot-result"), callbacks.ShowBallot(ballot_id))


def _roll_call_row(ballot: Ballot, vote: RollCallVote) -> Row:
    if not vote.choice:
        key = "vote-missing" if vote.was_there or not ballot.meeting_id else "vote-absent"
        return Row(vote.name, (Text(key), None))
    source = Text.of("vote-by-name-entered", ground=vote.manual_source) if vote.is_manual else None
    return Row(vote.name, (choice_text(ballot, vote.choice), source))


def decision_list_screen(
    decisions: Sequence[Decision], list_remarks: Callable[[int], Sequence[Text]]
) -> Screen:
    """Show the register; `list_remarks` takes a ballot id."""

    def to_row(decision: Decision) -> Row:
        number = Text.of("decision-number", number=decision.number) if decision.number else None
        lines = (decision_text(decision), *list_remarks(decision.ballot_id))
        details = (number, decision.on, Text.of("lines", lines=lines))
        ballot, minutes = (
            callbacks.ShowBallot(decision.ballot_id),
            ShowMinutes(decision.meeting_id or 0),
        )
        return Row(decision.topic, details, ballot if decision.ballot_id else minutes)

    columns = [f"table-decision-{column}" for column in ("title", "number", "on", "text")]
    return screen(
        Heading(Text("decision-list")),
        Table(decisions, to_row, columns, main_columns=4) if decisions else Text("decisions-empty"),
        buttons=[ballot_list_button()],
        source=callbacks.ShowDecisions(),
    )


def format_tallies(ballot: Ballot, outcome: Outcome, translate: Callable[[Text], str]) -> str:
    """Return the votes per choice as one comma-separated line, as in the minutes."""

    def choice_label(choice: str) -> Text:
        return choice_text(ballot, choice) if ballot.options else Text(f"minutes-choice-{choice}")

    if ballot.kind is BallotKind.RANKED:
        return translate(selections.order_text(ballot, outcome))
    tallies = selections.published_tallies(ballot, outcome).items()
    return ", ".join(
        translate(Text.of("minutes-tally", choice=choice_label(choice), votes=count))
        for choice, count in tallies
    )


def decision_buttons(decision: Decision) -> list[Button]:
    """Return the organiser's actions. A decision in approved minutes cannot be reworded."""
    buttons = [Button(Text("action-give"), callbacks.AddDecisionActionItems(decision.ballot_id))]
    if decision.minutes is None:
        buttons.append(Button(Text("decision-word"), callbacks.RewordDecision(decision.ballot_id)))
    if decision.meeting_id:
        buttons.append(Button(Text("meeting-minutes"), ShowMinutes(decision.meeting_id)))
    return buttons


def decision_reworded_notice(decision: Decision) -> Screen:
    return screen(
        Heading(Text("decision-reworded")),
        Facts(
            {"table-decision-title": decision.title, "table-decision-text": voted_text(decision)}
        ),
        edited_wording_text(decision),
        register_reference_line(decision),
        buttons=[result_button(decision.ballot_id)],
    )
