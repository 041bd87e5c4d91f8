"""The options among which a voter chooses, with their hints."""

from __future__ import annotations

from dataclasses import replace
from string import ascii_uppercase

from bot.features.assembly import callbacks
from bot.features.assembly.counting.choices import choice_from_keys
from bot.features.assembly.models import (
    ABSTAIN,
    AGAINST_ALL,
    BUILT_IN_CHOICES,
    Ballot,
    BallotKind,
    Meeting,
)
from bot.features.assembly.views import sentences
from bot.features.ballots.callbacks import Choose
from bot.features.ballots.status_and_terms import (
    describe_option,
    key_text,
    numbered,
    publicity_text,
)
from bot.features.ballots.voters import Voter
from bot.framework.callbacks import Callback
from bot.framework.screen import (
    Button,
    Options,
    Text,
    by_channel,
)

NO_MARKS = "none"
"""The choice of a button that takes the last mark off. An empty one only opens the ballot."""


_BUILT_IN_HINTS = {
    ABSTAIN: Text("ballot-hint-abstain"),
    AGAINST_ALL: Text("ballot-hint-against_all"),
}


def takes_several(ballot: Ballot) -> bool:
    """Return whether a vote can name several options, and is therefore built press by press."""
    return not ballot.is_for_or_against and ballot.max_marks > 1


def voting_hint(ballot: Ballot) -> Text:
    """Say on a page or in an email what a press on an option does."""
    if not takes_several(ballot):
        if ballot.closed_at:
            return Text("ballot-can-correct")
        return Text("ballot-how-to-vote-secret" if ballot.is_secret else "ballot-how-to-vote")
    if ballot.kind is BallotKind.RANKING:
        return Text("ballot-how-to-rank")
    return Text.of("ballot-how-to-mark", most=ballot.max_marks)


def _chat_prompt(ballot: Ballot) -> Text:
    if not takes_several(ballot):
        return Text("ballot-prompt-motion" if ballot.is_for_or_against else "ballot-prompt-choice")
    if ballot.kind is BallotKind.RANKING:
        return Text("ballot-prompt-rank")
    return Text.of("ballot-prompt-mark", most=ballot.max_marks)


def change_note(meeting: Meeting, ballot: Ballot) -> Text:
    """Say until when an open vote can be changed. After the close, only staff get a panel."""
    if ballot.closed_at:
        return Text("ballot-can-correct")
    return Text("ballot-can-change" if meeting.is_remote else "ballot-can-change-in-hall")


def takes_one_press(ballot: Ballot) -> bool:
    return not (ballot.is_secret or takes_several(ballot))


def choice_panel(
    meeting: Meeting, ballot: Ballot, organisation_id: int = 0, chosen: str = ""
) -> Options:
    """Return the choices under their prompt; see `choice_buttons`."""
    note = sentences(change_note(meeting, ballot), Text("ballot-published-by-name"))
    if ballot.is_secret:
        note = publicity_text(ballot)
    return Options(
        by_channel(chat=_chat_prompt(ballot), elsewhere=Text("ballot-your-vote")),
        choice_buttons(ballot, organisation_id, chosen),
        note=by_channel(chat=note, elsewhere=voting_hint(ballot)),
        is_multiple=takes_several(ballot),
        is_ballot=True,
    )


def own_panel(meeting: Meeting, ballot: Ballot, voter: Voter, chosen: str) -> Options:
    """Return the choices of one organisation. A page names it above them."""
    prompt = by_channel(
        chat=_chat_prompt(ballot), elsewhere=Text.of("ballot-vote-of", name=voter.name)
    )
    return replace(choice_panel(meeting, ballot, voter.organisation_id, chosen), prompt=prompt)


def confirm_button(ballot: Ballot, organisation_id: int, choice: str) -> Button:
    cast = callbacks.CastVote(ballot.id, organisation_id, ballot.wording_version, choice)
    return Button(Text("ballot-confirm"), cast).as_primary()


def choice_buttons(ballot: Ballot, organisation_id: int, chosen: str = "") -> list[Button]:
    """Return a button for each choice. Where a vote takes several, it toggles one in `chosen`.

    Args:
        organisation_id: 0 to find out at the press.
    """
    marks = chosen if chosen.isupper() else ""  # a built-in choice is in lower case
    buttons = []
    for index, key in enumerate(ballot.keys):
        label = key_text(ballot, key)
        is_toggle = takes_several(ballot) and key not in BUILT_IN_CHOICES
        if is_toggle:
            letter = ascii_uppercase[index]
            is_chosen = letter in marks
            choice = marks.replace(letter, "") if is_chosen else marks + letter
            if is_chosen and ballot.kind is BallotKind.RANKING:
                label = by_channel(chat=label, elsewhere=numbered(marks.index(letter) + 1, label))
        else:
            choice = choice_from_keys(ballot, [key])
            is_chosen = choice == chosen

        callback: Callback
        if is_toggle or ballot.is_secret:  # the vote is confirmed by another press
            callback = Choose(ballot.id, organisation_id, choice or NO_MARKS)
        else:
            version = ballot.wording_version
            callback = callbacks.CastVote(ballot.id, organisation_id, version, choice)
        hint = by_channel(elsewhere=_find_hint(ballot, key))  # a chat has them in its text
        row = int(key in {AGAINST_ALL, ABSTAIN})
        buttons.append(Button(label, callback, is_chosen=is_chosen, hint=hint, row=row))
    return buttons


def _find_hint(ballot: Ballot, key: str) -> Text | None:
    """Return the line under a choice. A built-in one is explained only if the options are."""
    if key not in BUILT_IN_CHOICES:
        return describe_option(ballot.get_option(key))
    if not ballot.is_for_or_against and any(map(describe_option, ballot.options)):
        return _BUILT_IN_HINTS.get(key)
    return None
