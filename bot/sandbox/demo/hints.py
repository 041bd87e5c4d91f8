"""The things to try that the sandbox page opens with."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from itertools import chain

from bot.features.assembly.callbacks import NewMeeting, ShowBallot
from bot.features.assembly.models import Meeting
from bot.features.people.callbacks import AcceptApplication, GiveConsent, StartApplication
from bot.features.roadmap.callbacks import ShowActionItem
from bot.framework.callbacks import CallbackCodec
from bot.framework.records.models import CORRECTION_WINDOW
from bot.lib.address import telegram_address
from bot.sandbox.demo.cluster import NEWCOMER, ORGANISERS, REPRESENTATIVE_ID_BASE
from bot.sandbox.telegram.fake import FakeTelegram
from storage.database import Database
from storage.store import Store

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


@dataclass(frozen=True)
class Outcome:
    """The message to a member with which a job ends."""

    person: int
    """The member's Telegram id."""
    wait: timedelta = timedelta()
    """How far the clock must move for it to come; zero or less if its time has passed."""
    is_followed: bool = False
    """Whether it is the first new message, not the last: the open requests follow a welcome."""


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
        namesakes = _list_newcomers(telegram)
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


def _list_newcomers(telegram: FakeTelegram) -> list[int]:
    """Return the ids of the newcomer and of the accounts that replaced her, oldest first."""
    name = telegram.get_person(NEWCOMER).name
    return [person.id for person in telegram.data.people.values() if person.name.startswith(name)]


async def prepare_outcome(name: str, telegram: FakeTelegram, database: Database) -> Outcome:
    """Do the other people's part of a hint's job. The caller then moves the clock."""
    match name:
        case "join":
            return Outcome(await _accept_newcomer(telegram, database), is_followed=True)
        case "vote":
            vote = await database.read(_get_legal_form_vote)
            return Outcome(UNDECIDED_VOTER, vote.ends_at - telegram.now())
        case "milestone":
            return Outcome(UNDECIDED_VOTER, CORRECTION_WINDOW)
    return Outcome(UNDECIDED_VOTER)


async def _accept_newcomer(telegram: FakeTelegram, database: Database) -> int:
    """Have the secretary accept the latest newcomer, if she has applied; return her id."""
    newcomer = _list_newcomers(telegram)[-1]
    address = telegram_address(newcomer)
    person = await database.read(lambda store: store.people.find_by_address(address))
    for application in await database.read(lambda store: store.applications.list_pending()):
        if person and application.person_id == person.id:
            telegram.open_chat(newcomer)
            _press_accept(telegram, application.id)
    return newcomer


def _press_accept(telegram: FakeTelegram, application_id: int) -> None:
    """Press the first way to accept an application, under the secretary's notice of it."""
    codec = CallbackCodec([AcceptApplication])
    for message in telegram.newest_first(ORGANISERS[0]):
        for button in chain(*message["buttons"]):
            pressed = codec.find(button.get("data") or "")
            if isinstance(pressed, AcceptApplication) and pressed.application_id == application_id:
                telegram.press(ORGANISERS[0], message["message_id"], button["data"])
                return


def _get_legal_form_vote(store: Store) -> Meeting:
    ballot = store.ballots.get(LEGAL_FORM_BALLOT_ID)
    return store.meetings.get(ballot.meeting_id)
