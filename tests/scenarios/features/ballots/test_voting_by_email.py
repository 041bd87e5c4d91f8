"""Voting from an email, which needs a session: the email may have been forwarded."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.features.assembly.models import Procedure
from bot.features.people.callbacks import WelcomeEverybody
from tests.support.labels import ru
from tests.support.steps import absentee, assembly
from tests.support.steps.absentee import draft_legal_form_ballot
from tests.support.steps.callbacks import press
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_links,
    email_text,
    open_email_world,
)
from tests.support.steps.people import list_by_email
from tests.support.steps.records import wait
from tests.support.steps.voters import add_voters
from tests.support.steps.voting import CONFIRM, TRACKING_CODE
from tests.support.users import ORGANISER, STRANGER
from tests.support.web_client import WebClient, WebSite

SECRET = {ru("label-ballot_procedure"): ru("ballot-procedure-secret")}


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 2)
        await list_by_email(world, "Орлова Вера", ANNA_EMAIL, organisation="Лад")
        yield world


@pytest.fixture
def browser(cluster: EmailWorld) -> WebClient:
    return WebSite(cluster).new_client()


def links(world: EmailWorld) -> dict[str, str]:
    return email_links(world.mail.emails_to(ANNA_EMAIL)[-1])


async def test_a_first_open_vote_takes_five_actions(cluster, browser):
    await absentee.send_vote(cluster)
    assert absentee.QUESTION in await browser.opens(links(cluster)[ru("ballot-go-vote")])  # 1
    await browser.presses(ru("ballot-choice-for"))  # 2
    assert await cluster.rows("SELECT 1 FROM votes") == [], "whoever has the email got this far"
    await browser.enters_code(ANNA_EMAIL)  # 3 and 4
    assert "Голос принят" in await browser.presses(ru("consent-agree"))  # 5
    assert await cluster.rows("SELECT choice, source FROM votes") == [("for", "own")]


async def test_a_first_secret_vote_takes_seven_and_no_email_has_a_trace_of_it(cluster, browser):
    await absentee.send_vote(cluster, fields=SECRET)
    await browser.opens(links(cluster)[ru("ballot-go-vote")])  # 1
    await browser.presses(ru("ballot-go-vote"))  # 2
    await browser.enters_code(ANNA_EMAIL)  # 3 and 4
    assert TRACKING_CODE.search(
        await browser.presses(ru("consent-agree"), ru("ballot-choice-against"), CONFIRM)
    )  # 5 to 7
    cluster.clock.tick(minutes=10)
    await cluster.settle()

    for email in map(email_text, cluster.mail.emails_to(ANNA_EMAIL)):
        assert not TRACKING_CODE.search(email)
        assert "against" not in email
        assert ru("ballot-choice-against") not in email


async def test_a_link_shows_no_vote_and_offers_no_secret_choice(cluster, browser):
    vote = await absentee.send_vote(cluster)
    link = links(cluster)[ru("ballot-go-vote")]
    await assembly.enter_hands(cluster, vote.ballots[0], {2: "against"})
    page = await browser.opens(link)
    assert not TRACKING_CODE.search(page)
    assert "внесён" not in page
    assert "с пометкой" not in page

    secret = await absentee.send_vote(cluster, fields=SECRET)
    assert secret.ballots[0].procedure is Procedure.SECRET
    card = links(cluster)[ru("ballot-details")].removesuffix("/details")
    assert "Против" not in await browser.opens(card)
    await browser.presses(ru("ballot-go-vote"))
    assert browser.url.startswith("/login")


async def test_somebody_listed_during_a_ballot_gets_it_only_with_the_welcome(cluster):
    await absentee.send_vote(cluster)
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation="Лад")
    await cluster.settle()
    assert cluster.mail.emails_to("kim@example.org") == []

    await press(cluster, ORGANISER, WelcomeEverybody())

    notice, welcome = map(email_text, cluster.mail.emails_to("kim@example.org"))  # ballots go first
    assert "приветствует вас" in welcome
    assert absentee.QUESTION in notice


async def test_somebody_listed_during_a_ballot_gets_it_on_signing_in(cluster, browser):
    await absentee.send_vote(cluster)
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation="Лад")
    await cluster.settle()
    await browser.logs_in("kim@example.org", "/c/menu")
    await browser.presses(ru("consent-agree"))
    await cluster.settle()
    assert absentee.QUESTION in email_text(cluster.mail.emails_to("kim@example.org")[-1])


async def test_somebody_listed_during_a_ballot_gets_it_on_joining_in_the_chat(cluster):
    await absentee.send_vote(cluster)
    await list_by_email(cluster, "Ким Олег", "kim@example.org", organisation="Лад")
    await cluster.starts(STRANGER, "email")
    await cluster.presses(STRANGER, ru("consent-agree"))
    await cluster.says(STRANGER, "kim@example.org")
    code = re.search(r"\d{4} ?\d{4}", email_text(cluster.mail.emails_to("kim@example.org")[-1]))
    await cluster.says(STRANGER, code[0])
    await wait(cluster)
    texts = [each["text"] for each in cluster.messages(STRANGER)]
    assert any(absentee.QUESTION in text for text in texts)


async def test_the_page_of_an_emailed_button_offers_it_once(cluster, browser):
    await absentee.send_vote(cluster, fields=SECRET)
    link = links(cluster)[ru("ballot-go-vote")]
    await browser.opens(link)
    assert len(re.findall(rf">\s*{ru('ballot-go-vote')}\s*<", browser.html)) == 1
    await browser.presses(ru("ballot-go-vote"))
    await browser.enters_code(ANNA_EMAIL)
    await browser.presses(ru("consent-agree"))

    await browser.opens(link)
    assert ru("ballot-go-vote") not in browser.text, "with a session, the page has the options"
    await browser.presses(ru("ballot-choice-against"), CONFIRM)


async def test_review_of_a_secret_ballot_names_those_who_have_only_a_phone(cluster):
    await list_by_email(cluster, "Ким Олег", None, organisation="Луч", phone="+73830000011")
    await absentee.compose_vote(cluster, absentee.QUESTION)

    await absentee.answer(cluster, ru("label-ballot_procedure"), ru("ballot-procedure-secret"))

    assert "Не получит: Луч" in cluster.screen(ORGANISER)


async def test_legal_forms_have_hints_and_can_be_compared_without_signing_in(cluster, browser):
    await draft_legal_form_ballot(cluster)
    await cluster.presses_keys(ORGANISER, "form-send-absentee_vote")

    text = email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1])
    assert re.search(rf"5\. Фонд\s+{ru('guide-hint-fund')}", text)
    resolutions = await browser.opens(links(cluster)[ru("ballot-resolutions")])
    assert ru("guide-resolution-fund") in resolutions
    assert ru("guide-comparison") in await browser.opens(links(cluster)[ru("guide-compare")])
    assert ru("guide-laws") in await browser.presses(ru("ballot-details"))
    assert ru("guide-question") in await browser.presses(ru("ballot-to-card"))
