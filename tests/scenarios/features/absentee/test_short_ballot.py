"""Beside staff's words and the options, a ballot has few of the bot's own."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Mapping
from email.message import EmailMessage
from pathlib import Path
from typing import Any

import pytest
from lxml import html

from bot.features.absentee import services
from bot.features.assembly.ballot_words import LEGAL_FORM_TITLES
from bot.features.assembly.callbacks import CastVote, NextRound
from bot.features.assembly.models import (
    LEGAL_FORM_KEYS,
    AbsenteeVote,
    Ballot,
    BallotKind,
    BallotSubjectKind,
    Option,
    Procedure,
)
from bot.features.ballots.legal_form import find_option
from bot.features.ballots.options_panel import takes_one_press
from bot.features.ballots.sending_to_phones import send_ballot
from bot.framework.records import copies
from bot.framework.records.callbacks import RemindByHand
from bot.framework.request import Request
from bot.lib.address import telegram_address
from bot.sandbox.telegram.text import plain_spaces
from tests.support.labels import en, ru
from tests.support.steps import assembly
from tests.support.steps.absentee import (
    QUESTION,
    latest_vote,
    reach_deadline,
    send_vote,
    start_vote,
)
from tests.support.steps.callbacks import press
from tests.support.steps.emails import EmailWorld, email_links, link_email, open_email_world
from tests.support.steps.people import as_organiser
from tests.support.steps.records import wait
from tests.support.steps.voters import VOTER_BASE, add_voters
from tests.support.steps.voting import open_card
from tests.support.users import ORGANISER, participant
from tests.support.web_client import WebClient, WebSite, telegram_user_browser

MAX_WORDS = 60
NUMBERS = (2, 3, 4, 7)
ANNA, BORIS, VERA, GLEB = (VOTER_BASE + number for number in NUMBERS)
CHAT_READERS = {ru: ANNA, en: BORIS}
EMAIL_READERS = {ru: "vera@example.org", en: "gleb@example.org"}

COUNCIL = "Совет кластера"
MEETING = "Собрание участников"
CITIES = ("Омск", "Томск", "Бердск")
NAMES = [participant(number).short_name for number in NUMBERS]
STAFF_WORDS = [QUESTION, MEETING, COUNCIL, COUNCIL.lower(), *CITIES, *NAMES]
OPTION_KEYS = [
    *(f"ballot-choice-{key}" for key in ("for", "against", "abstain", "against_all")),
    *(f"ballot-hint-{key}" for key in ("abstain", "against_all")),
    *(f"guide-{part}-{key}" for part in ("option", "hint") for key in LEGAL_FORM_KEYS),
]
SAFEGUARD_KEYS = ["roll-first", "ballot-is-advisory"]
SIGN_IN_HINTS = {ru("email-link-code-hint"), en("email-link-code-hint")}
LIST_NUMBER = re.compile(r"\d\.")

CHOICE: dict[str, Any] = {"kind": BallotKind.CHOICE, "options": assembly.options(*CITIES)}
KINDS: dict[str, dict[str, Any]] = {
    "motion": {},
    "choice": CHOICE,
    "legal_form": CHOICE,
    "ranked": CHOICE | {"kind": BallotKind.RANKING, "max_marks": 3},
    "election": {
        "kind": BallotKind.CHOICE,
        "options": assembly.options(*NAMES),
        "seats": 2,
        "max_marks": 2,
        "subject_kind": BallotSubjectKind.BODY,
    },
}


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    """Anna and Boris read the chat, Vera and Gleb their email. The men read English."""

    def choose_english(request: Request) -> None:
        for account in (BORIS, GLEB):
            person = request.store.people.find_by_address(telegram_address(account))
            request.store.people.set_language(person.id, "en")

    async with open_email_world(tmp_path) as world:
        await add_voters(world, *NUMBERS)
        await as_organiser(world, choose_english)
        await link_email(world, VERA, EMAIL_READERS[ru])
        await link_email(world, GLEB, EMAIL_READERS[en])
        yield world


def list_bots_words(shown: str) -> list[str]:
    """Return the words and numbers that are neither staff's, nor an option, nor a safeguard."""
    phrases = [say(key) for say in (ru, en) for key in OPTION_KEYS + SAFEGUARD_KEYS]
    shown = " ".join(shown.split())
    for phrase in sorted(phrases + STAFF_WORDS, key=len, reverse=True):
        shown = re.sub(rf"(?<!\w){re.escape(plain_spaces(phrase))}(?!\w)", "", shown)
    words = [word for word in shown.split() if re.search(r"\w", word)]
    return [word for word in words if not LIST_NUMBER.fullmatch(word)]


def read_page(browser: WebClient) -> str:
    """Return what is in view, buttons included, without the site's navigation and sign-in hint."""
    [main] = html.fromstring(browser.html).xpath("//main")
    for part in main.xpath(".//*[@class='eyebrow' or @class='visually-hidden']"):
        part.drop_tree()
    in_view = main.xpath(".//text()[not(ancestor::details[not(@open)]) or ancestor::summary]")
    return " ".join(text for text in in_view if text.strip() not in SIGN_IN_HINTS)


def read_email(message: EmailMessage) -> str:
    """Return an email's sheet, links included, without the greeting and the signature."""
    sheet = html.fromstring(message.get_body(("html",)).get_content())
    kind, title, _greeting, *parts, _signature = sheet.xpath("//td[@class='sheet sides']/table/tr")
    texts = [text for row in (kind, title, *parts) for text in row.itertext()]
    return plain_spaces(" ".join(texts))


def list_legal_forms(request: Request) -> tuple[Option | None, ...]:
    titles = map(request.app.in_default_language, LEGAL_FORM_TITLES.values())
    return tuple(find_option(request, title) for title in titles)


async def send(world: EmailWorld, kind: str, procedure: Procedure, place: str) -> Ballot:
    """Open a ballot and send its notice. With `place` "several", it is the first of three."""
    fields = KINDS[kind] | {"procedure": procedure}
    if kind == "legal_form":
        fields["options"] = await as_organiser(world, list_legal_forms)
    if kind == "election":
        fields["subject_id"] = await assembly.add_body(world, COUNCIL, [])
    meeting = await assembly.add_meeting(world, is_remote=place != "hall")
    if place == "hall":
        await assembly.check_in(world, meeting)
    ballot = await assembly.add_ballot(world, meeting, QUESTION, **fields)
    if place == "several":
        for _ in range(2):
            await assembly.add_ballot(world, meeting, QUESTION)

    def notify(request: Request) -> None:
        if place == "hall":
            send_ballot(request, meeting, ballot)
        else:
            copies.send_notice(request, services.get(request, meeting.id))

    await as_organiser(world, notify)
    await world.settle()
    return ballot


async def read_everywhere(world: EmailWorld, ballot: Ballot, say: Any) -> dict[str, str]:
    """Vote in the language of `say`, and return all that was shown on the way, by its place."""
    voter = CHAT_READERS[say]
    email = world.mail.emails_to(EMAIL_READERS[say])[-1]
    shown = {"notice": world.unfolded(voter), "email": read_email(email)}
    visitor = WebSite(world).new_client()
    await visitor.opens(email_links(email)[say("ballot-details")].removesuffix("/details"))
    shown["page of the email's link"] = read_page(visitor)

    browser = await telegram_user_browser(world, voter)

    async def read_card_and_page(stage: str) -> None:
        await open_card(world, voter, ballot)
        shown[f"card {stage}"] = world.unfolded(voter)
        await browser.opens(f"/ballots/{ballot.id}")
        shown[f"page {stage}"] = read_page(browser)

    await read_card_and_page("before")
    choice = say("ballot-choice-abstain")
    if ballot.max_marks > 1:
        choice = ballot.options[0].title
    if takes_one_press(ballot):
        await browser.presses(choice)
    else:
        await world.presses(voter, choice)
        shown["card to confirm"] = world.unfolded(voter)
        await browser.presses(choice)
        shown["page to confirm"] = read_page(browser)
        await browser.presses(say("ballot-confirm"))
    shown["page with the receipt"] = read_page(browser)
    await read_card_and_page("after")
    return shown


@pytest.mark.parametrize("place", ["remote", "hall", "several"])
@pytest.mark.parametrize("procedure", [Procedure.OPEN, Procedure.SECRET])
@pytest.mark.parametrize("kind", KINDS)
async def test_ballot_is_short_in_every_channel_and_language(
    cluster: EmailWorld, kind: str, procedure: Procedure, place: str
) -> None:
    ballot = await send(cluster, kind, procedure, place)

    too_long = []
    for say in (ru, en):
        shown = await read_everywhere(cluster, ballot, say)
        assert say("roll-first") in shown["notice"]
        assert say("roll-first") in shown["email"]
        too_long += list_too_long(shown)
    assert not too_long, "\n".join(too_long)


def list_too_long(shown: Mapping[str, str]) -> list[str]:
    too_long = []
    for where, text in shown.items():
        assert QUESTION in text, where
        words = list_bots_words(text)
        if len(words) > MAX_WORDS:
            too_long.append(f"{where}, {len(words)}: {' '.join(words)}")
    return too_long


async def send_choice(world: EmailWorld) -> AbsenteeVote:
    return await send_vote(world, fields={ru("label-ballot_options"): "\n".join(CITIES)})


async def test_reminder_is_short(cluster: EmailWorld) -> None:
    vote = await send_choice(cluster)
    await wait(cluster, days=1)
    await press(cluster, ORGANISER, RemindByHand(vote.id, "absentee_vote"))
    await wait(cluster)

    for say in (ru, en):
        _notice, reminder = cluster.mail.emails_to(EMAIL_READERS[say])
        shown = {"chat": cluster.unfolded(CHAT_READERS[say]), "email": read_email(reminder)}
        assert not list_too_long(shown)


async def test_list_of_questions_is_short(cluster: EmailWorld) -> None:
    ballot = await send(cluster, "election", Procedure.SECRET, "several")

    for reader in CHAT_READERS.values():
        browser = await telegram_user_browser(cluster, reader)
        await browser.opens(f"/absentee-votes/{ballot.meeting_id}")
        assert not list_too_long({"page": read_page(browser)})


async def test_second_round_is_short(cluster: EmailWorld) -> None:
    vote = await send_choice(cluster)
    [first] = vote.ballots
    omsk, tomsk, _berdsk = first.option_keys
    choices = {ANNA: omsk, BORIS: omsk, VERA: tomsk, GLEB: tomsk}
    await cluster.all_trigger({who: CastVote(first.id, 0, 0, key) for who, key in choices.items()})
    await reach_deadline(cluster, vote)
    await press(cluster, ORGANISER, NextRound(first.id))
    await start_vote(cluster)
    await wait(cluster)
    [second] = (await latest_vote(cluster)).ballots

    assert second.previous_id == first.id
    for say in (ru, en):
        assert not list_too_long(await read_everywhere(cluster, second, say))


@pytest.mark.parametrize(
    ("force", "status"),
    [
        ("advisory", "Рекомендация принята"),
        ("founding_preparatory", "Решение принято"),
        ("statutory", "Решение принято, ждёт подписи"),
    ],
)
async def test_result_has_one_line_of_status(cluster: EmailWorld, force: str, status: str) -> None:
    await cluster.execute("UPDATE bodies SET legal_force = :force", force=force)
    vote = await send_vote(cluster)
    await cluster.presses(ANNA, ru("ballot-choice-for"))
    await cluster.presses(BORIS, en("ballot-choice-for"))
    await reach_deadline(cluster, vote)
    browser = await telegram_user_browser(cluster, ANNA)
    await browser.opens(f"/ballots/{vote.ballots[0].id}")

    assert cluster.screen(ANNA).splitlines()[0] == status
    email = cluster.mail.emails_to(EMAIL_READERS[ru])[-1]
    for shown in (cluster.screen(ANNA), read_page(browser), read_email(email)):
        before, found, after = " ".join(shown.split()).partition(status)
        assert found, shown
        assert not re.search("принят|окончательн|рекомендац|подпи[сш]", (before + after).lower()), (
            shown
        )
