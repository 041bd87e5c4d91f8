"""Every kind of email has the same layout, and is greeted and signed by the right names."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator
from pathlib import Path
from textwrap import indent

import pytest

from bot.channels.email.html_text import html_to_text
from bot.channels.email.reply_text import remove_quotation
from bot.features.home.weekly_note import WEEKLY_NOTE
from bot.framework.i18n import Language
from bot.framework.records.responses import ENTRY_UNDONE
from tests.support import users
from tests.support.demo import open_demo
from tests.support.email_samples import NEVER_EMAILED, PRODUCT_KINDS, Sample, collect_samples
from tests.support.labels import ru
from tests.support.steps import absentee, meetings
from tests.support.steps.emails import (
    ANNA_EMAIL,
    EmailWorld,
    email_links,
    email_text,
    link_email,
    open_email_world,
)

MAKER = meetings.REPRESENTATIVES[meetings.MANUFACTURER]
FAULTS = {
    "an emoji": r"[\U0001f300-\U0001faff]",
    "a chat command": r"(?<!\S)/[a-z]{3,}",
    "a day that is not named": r"(?i)\b(?:завтра|вчера|tomorrow|yesterday), \d",
    "a deadline without its year": r"(?i)\b(?:до \w+,|until \w+day) \d+ \w+, \d\d:\d\d",
    "a link that does not say what it opens": r"(?m)^(?:Открыть|Open|Протокол|Minutes): http",
    "a meeting's end after its zone": r"\), (?:до|until) \d\d:\d\d",
    "a deadline that restarts after its label": r"(?:Срок: До|(?:Deadline|by): [Uu]ntil) ",
    "a count and a share that read as a decimal": r"\d · \d+\s?%",
    "a time without its zone": r"(?m), \d\d:\d\d[.»”]?$",
    "a count beside another total": r"(?m)^\d+ (?:из|of) \d+ \|.*\n  \d+ (?:из|of) ",
    "a numbered vote against all": r"\d\. (?:Против всех|Against all)",
    "a row that is led by a day without its year": r"(?m)^• \d+ \w+ · ",
    "a chat's phrase": r"(?i)кнопк\w+ (?:ниже|выше)|button (?:below|above)",
}


def list_words(text: str) -> list[str]:
    return re.findall(r"\w+", re.sub(r"https?://[^\s)]+", "", text))


def check_layout(sample: Sample, *, cluster: str, translate) -> None:
    email = sample.email
    letterhead, titles, greeting, *_ = email.text.split("\n\n")
    assert letterhead == cluster
    assert len(titles.splitlines()) == 2, "it needs a kind and a title"
    assert greeting == translate("email-greeting") or greeting.startswith("Уважаем")
    is_signed = translate("email-signed").splitlines()[-1] in email.text
    assert is_signed == (sample.kind != WEEKLY_NOTE.name), "all but the weekly note are signed"
    assert email.html.count('class="button"') <= 1
    assert email.subject
    for fault, pattern in FAULTS.items():
        assert not re.search(pattern, email.text), fault

    converted = html_to_text(email.html)
    assert list_words(converted) == list_words(email.text)
    for quotation in (email.text, converted):
        reply = f"Yes\n\n{indent(quotation, '> ')}"
        assert remove_quotation(reply, email.text, ()) == "Yes"


@pytest.mark.sqlite_only
@pytest.mark.parametrize("language", Language)
async def test_every_kind_has_the_layout_and_the_same_words_as_plain_text(
    tmp_path: Path, language: Language
) -> None:
    async with open_demo(tmp_path, language) as world:
        samples = await collect_samples(world)
        app = world.app.context

    assert PRODUCT_KINDS - NEVER_EMAILED - {sample.kind for sample in samples} == set()
    translate = app.renderer.translator.for_language(language)
    problems = []
    for sample in samples:
        try:
            check_layout(sample, cluster=app.cluster_name, translate=translate)
        except AssertionError as error:
            problems.append(f"{sample.name}: {error}")
    assert problems == []

    texts = {sample.kind: sample.email.text for sample in samples}
    assert f"{translate('rsvp-coming')}: http" in texts[ENTRY_UNDONE.name], "it offers the answer"
    assert translate("task-late-advice") in texts[WEEKLY_NOTE.name]


@pytest.fixture
async def cluster(tmp_path: Path) -> AsyncIterator[EmailWorld]:
    async with open_email_world(tmp_path) as world:
        await meetings.set_up_members(world)
        await link_email(world, MAKER)
        yield world


def latest_text(cluster: EmailWorld) -> str:
    return email_text(cluster.mail.emails_to(ANNA_EMAIL)[-1]).replace("\r\n", "\n")


async def rename(cluster: EmailWorld, account: int, name: str) -> None:
    await cluster.execute(
        "UPDATE people SET name = :name"
        " WHERE id = (SELECT person_id FROM identities WHERE address = :address)",
        name=name,
        address=str(account),
    )


async def test_ballot_is_signed_by_its_sender_and_its_reminder_by_the_secretariat(
    cluster: EmailWorld,
) -> None:
    await rename(cluster, MAKER, "Орлова Анна Сергеевна")
    await rename(cluster, users.ORGANISER, "Ольга Лунина")
    vote = await absentee.send_vote(cluster)
    assert "\nУважаемая Анна Сергеевна!\n" in latest_text(cluster)
    assert ru("email-signed-by", name="Ольга Лунина") in latest_text(cluster)

    cluster.clock.tick(seconds=(vote.ends_at - cluster.clock.now()).total_seconds() - 600)
    await cluster.settle()
    assert ru("email-kind-reminder") in latest_text(cluster)
    assert ru("email-signed") in latest_text(cluster)


async def test_ballot_favours_no_option_and_says_until_when_and_for_whom(
    cluster: EmailWorld,
) -> None:
    await absentee.send_vote(cluster)
    email = cluster.mail.emails_to(ANNA_EMAIL)[-1]
    assert re.match(r"Просим проголосовать до \d+ марта: \w", email["Subject"])
    assert next(iter(email_links(email))) == ru("email-vote-button", type="absentee_vote")
    assert re.search(r"\d+ марта 2026 г\., \d\d:\d\d \(\w+", latest_text(cluster))
    assert f" · {ru('body-assembly')}\n" in latest_text(cluster)
    assert f"{ru('email-on-behalf-of')}: " in latest_text(cluster)
    assert f"\n1. {ru('ballot-choice-for')}\n" in latest_text(cluster), "an option is no link"
    assert ru("email-vote-can-change") in latest_text(cluster)


async def test_subject_names_every_question_of_a_vote(cluster: EmailWorld) -> None:
    await absentee.send_vote(cluster, "1. Утвердить смету\n2. Принять устав")
    subject = cluster.mail.emails_to(ANNA_EMAIL)[-1]["Subject"]
    assert subject.endswith(": Утвердить смету; Принять устав")


async def test_reminder_of_several_questions_lists_them(cluster: EmailWorld) -> None:
    vote = await absentee.send_vote(cluster, "1. Утвердить смету\n2. Принять устав")
    cluster.clock.tick(seconds=(vote.ends_at - cluster.clock.now()).total_seconds() - 600)
    await cluster.settle()
    assert ru("email-reminder", type="absentee_vote") in latest_text(cluster)
    assert "1. Утвердить смету\n2. Принять устав" in latest_text(cluster)
