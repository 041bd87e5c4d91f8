"""The things to try that the sandbox page opens with."""

from __future__ import annotations

from dataclasses import dataclass

from bot.features.assembly.callbacks import NewMeeting, ShowBallot
from bot.features.people.callbacks import GiveConsent, StartApplication
from bot.features.roadmap.callbacks import ShowActionItem
from bot.framework.callbacks import CallbackCodec
from bot.sandbox.demo.cluster import NEWCOMER, ORGANISERS, REPRESENTATIVE_ID_BASE
from bot.sandbox.telegram.fake import FakeTelegram

UNDECIDED_VOTER = REPRESENTATIVE_ID_BASE + 20
LEGAL_FORM_BALLOT_ID = 10
LATE_MILESTONE_ID = 21


@dataclass(frozen=True)
class Hint:
    """A screen in somebody's chat."""

    person: int
    """Telegram id of the account to try it with."""
    button: str | None = None
    """The callback data that opens the screen; None stays at the menu."""
    is_in_group: bool = False
    """Whether the page shows the demo's group instead."""
    path: str = ""
    """The page of the website on which to do the same; "" if there is none."""


def list_hints(*, is_empty: bool) -> dict[str, Hint]:
    """Return the hints by the name under which the page has their texts.

    The customer's four jobs come first, in the order in which a cluster meets them.
    """
    secretary = ORGANISERS[0]
    join = Hint(NEWCOMER, StartApplication.TAG, path="/")
    if is_empty:
        return {"set_up": Hint(secretary, path="/"), "join": join}
    codec = CallbackCodec([ShowBallot, ShowActionItem])
    show_ballot = codec.encode(ShowBallot(LEGAL_FORM_BALLOT_ID))
    show_milestone = codec.encode(ShowActionItem(LATE_MILESTONE_ID))
    return {
        "join": join,
        "meet": Hint(secretary, NewMeeting.TAG, path="/meetings"),
        "vote": Hint(UNDECIDED_VOTER, show_ballot, path=f"/ballots/{LEGAL_FORM_BALLOT_ID}"),
        "milestone": Hint(secretary, show_milestone, path=f"/action-items/{LATE_MILESTONE_ID}"),
        "group": Hint(UNDECIDED_VOTER, is_in_group=True),
    }


def open_hint(telegram: FakeTelegram, hint: Hint) -> int:
    """Make the bot send the hint's screen; return the id of the person who gets it.

    A person can join only once, so a newcomer who has met the bot is replaced by a new account.
    """
    if hint.is_in_group:
        return hint.person
    person = telegram.get_person(hint.person)
    if person.id == NEWCOMER and person.started:
        everybody = telegram.data.people.values()
        namesakes = [other for other in everybody if other.name.startswith(person.name)]
        person = telegram.add_person(
            person.name, last_name=str(len(namesakes) + 1), language_code=person.language_code
        )
    presses = []
    if not person.started or not hint.button:
        # For somebody who has consented already, this button only shows the menu.
        presses.append(f"{GiveConsent.TAG}:{person.language_code}:")
    if hint.button:
        presses.append(hint.button)
    telegram.open_chat(person.id)
    for data in presses:
        # The bot cannot edit a message that does not exist, so it sends a new one.
        telegram.press(person.id, telegram.next_id("message"), data)
    return person.id
