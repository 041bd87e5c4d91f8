"""Words the emails about an organisation's vote, which a chat tells in a line or two."""

from __future__ import annotations

from collections.abc import Sequence

from bot.features.assembly.ballot_words import show_question
from bot.features.assembly.models import Ballot, Meeting, Vote
from bot.features.ballots import question_heading, status_and_terms, voting_section
from bot.framework.screen import Facts, Heading, Screen, Text, Value


def reword_receipt(receipt: Screen, ballot: Ballot, vote: Vote, organisation: str) -> Screen:
    facts: dict[str, Value] = {
        "email-organisation": organisation,
        "email-vote": status_and_terms.choice_text(ballot, vote.choice),
        "email-vote-code": vote.tracking_code,
    }
    return receipt.reworded_for_email(
        Heading(question_heading.title(ballot), eyebrow=Text("email-kind-vote-counted")),
        Text("email-vote-counted"),
        Facts(facts),
        voting_section.NOT_OWN_EXPLANATIONS.get(vote.source),
    )


def reword_entries(
    notice: Screen, meeting: Meeting, entries: Sequence[tuple[Ballot, Vote]], organisation: str
) -> Screen:
    facts: list[tuple[Value, Value]] = [(Text("email-organisation"), organisation)]
    for ballot, vote in entries:
        label = Text("email-vote")
        if len(entries) > 1 or ballot.question != meeting.title:
            label = question_heading.title(ballot)
        facts.append((label, status_and_terms.choice_text(ballot, vote.choice)))
    return notice.reworded_for_email(
        Heading(show_question(meeting.title), eyebrow=Text("ballot-entered-title")),
        Text.of("email-vote-entered", count=len(entries)),
        Facts(facts),
        Text("ballot-entered-if-wrong"),
    )


def reword_taken_back(notice: Screen, ballot: Ballot, organisation: str) -> Screen:
    return notice.reworded_for_email(
        Heading(question_heading.title(ballot), eyebrow=Text("ballot-taken-back-title")),
        Text("email-vote-taken-back"),
        Facts({"email-organisation": organisation}),
    )


def reword_replaced(
    notice: Screen, ballot: Ballot, person: str | None, new_choice: Text | None
) -> Screen:
    return notice.reworded_for_email(
        Heading(question_heading.title(ballot), eyebrow=Text("ballot-replaced-title")),
        Text.of("email-vote-replaced", person=person),
        new_choice,
    )
