"""The demo cluster: its data, dates, language and things to try."""

from __future__ import annotations

import io
import re
import zipfile
from datetime import UTC, date, datetime
from html import unescape
from pathlib import Path
from urllib.parse import unquote

import pytest

from bot.framework.i18n import Language
from bot.sandbox.demo import cluster as demo
from bot.sandbox.demo.assembly import COUNCIL
from bot.sandbox.demo.content import load_content
from bot.sandbox.demo.driver import button_label
from bot.sandbox.demo.hints import UNDECIDED_VOTER, list_hints, open_hint, prepare_outcome
from storage.sql import from_micros
from tests.support.demo import open_demo
from tests.support.labels import ru
from tests.support.paths import locale_files
from tests.support.steps.bodies import open_body
from tests.support.steps.groups import list_messages, press_in_group
from tests.support.web_client import (
    WebSite,
    parse_links,
    telegram_user_browser,
)
from tests.support.world import START_TIME, World

LANGUAGE_SWITCH = re.compile(r"Русский|Language / Язык|Выберите язык|\(язык\)")


@pytest.mark.essential
async def test_demo_state_matches_its_data_and_old_messages_are_read(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        members = await world.rows("SELECT inn FROM organisations")
        pending = await world.rows(
            "SELECT answers ->> 'applicant_inn' FROM applications WHERE status = 'pending'"
        )
        roles = await world.rows(
            """SELECT DISTINCT o.status, l.role, p.signed_in_at IS NULL FROM listings l
            JOIN organisations o ON o.id = l.organisation_id JOIN people p ON p.id = l.person_id"""
        )
        prepared_ballot_items = await world.rows(
            """SELECT i.number FROM ballots b JOIN agenda_items i ON i.id = b.agenda_item_id
            WHERE b.opened_at IS NULL"""
        )
        verdicts = await world.rows("SELECT verdict FROM ballots")
        drafts = await world.rows("SELECT COUNT(*) FROM drafts")
        [(ballot_due,)] = await world.rows("SELECT due FROM action_items WHERE code = 'legal_form'")
        [(ballot_ends,)] = await world.rows(
            "SELECT ends_at FROM meetings WHERE is_remote = 1 AND closed_at IS NULL"
        )
        [(assembly,)] = await world.rows("SELECT max(starts_at) FROM meetings")
        milestones = await world.app.database.read(lambda s: s.action_items.list_milestones())

    status_by_inn = {p.inn: p.status for p in demo.load_participants()}
    assert {inn for (inn,) in members} == {i for i, s in status_by_inn.items() if s == "listed"}
    assert {inn for (inn,) in pending} == {i for i, s in status_by_inn.items() if s == "applied"}
    never_signed_in = ("votes", "main", True)
    assert {never_signed_in, ("votes", "contact", False), ("observes", "main", False)} < {*roles}
    assert "Заявка отправлена" in world.screen(2011)
    assert ru("application-add-email") in world.labels(2011)
    assert prepared_ballot_items == [(3,)]
    assert from_micros(ballot_ends).date().isoformat() == ballot_due, (
        "the milestone matches the ballot"
    )
    assert ballot_ends < assembly, "the ballot closes before the assembly"
    assert ("no_quorum",) not in verdicts
    assert drafts == [(1,)]
    unread = {
        person: world.telegram.dialogs(person)[0]["unread"] for person in world.telegram.data.people
    }
    overdue_title, _result = load_content(Language.RU).overdue_milestone
    overdue = [m.text for m in milestones if m.phase and m.stage(START_TIME.date()) == "overdue"]
    assert overdue == [overdue_title]
    # This morning, a Monday, each organiser also gets the road map's news and the weekly note.
    expected = dict.fromkeys(demo.ORGANISERS, len(pending) + 2)
    assert {person: count for person, count in unread.items() if count > 1} == expected
    assert world.clock.now() == START_TIME
    for organiser in demo.ORGANISERS:
        undecided = [
            m for m in world.messages(organiser) if ru("application-refuse") in str(m["buttons"])
        ]
        assert len(undecided) == len(pending), "decided cards have no review buttons"


async def test_the_date_poll_has_answers(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        await world.says(UNDECIDED_VOTER, "/desk")
        await world.presses(UNDECIDED_VOTER, load_content(Language.RU).date_poll)
        poll = await world.presses(UNDECIDED_VOTER, world.labels(UNDECIDED_VOTER)[0])
    assert "■■■■■■■■" in poll


async def test_each_body_has_signed_minutes_and_the_council_is_elected(tmp_path: Path):
    async with open_demo(tmp_path) as world:
        minutes = await world.app.database.read(lambda store: store.minutes.list_latest())
        bodies = dict(await world.rows("SELECT id, body_id FROM meetings WHERE is_remote = 0"))
        results = await world.rows("SELECT final_at FROM ballots WHERE closed_at IS NOT NULL")
        await world.settle()
        council = await open_body(world, load_content(Language.RU).council, UNDECIDED_VOTER)

    signed = [bodies[each.meeting_id] for each in minutes if each.signed_at]
    assert sorted(signed) == [1, 2, 3]
    assert len(minutes) == 4, "the absentee vote has minutes too"
    assert not any("продлено" in message["text"] for message in world.messages(2001))
    assert all(final_at for (final_at,) in results)
    assert "По итогам выборов" in council
    elected = [p.id for p in demo.load_participants() if p.short_name in council]
    assert sorted(elected) == sorted(COUNCIL)


async def test_group_holds_the_current_cards_which_answer_a_director_but_no_outsider(
    tmp_path: Path,
):
    content = load_content(Language.RU)
    async with open_demo(tmp_path) as world:
        group = demo.find_group(world.telegram)
        meeting, ballot, poll = [m["text"] for m in list_messages(world, group)[-3:]]
        assert world.telegram.dialogs(demo.OUTSIDER)[1]["unread"] == 0
        coming = button_label(world, "rsvp-coming")
        assert coming in await press_in_group(world, group, UNDECIDED_VOTER, coming)
        assert ru("guide-question") in await press_in_group(
            world, group, UNDECIDED_VOTER, ru("group-vote")
        )
        assert content.meeting_title not in await press_in_group(
            world, group, demo.OUTSIDER, coming
        )

    assert content.meeting_title in meeting
    assert ru("guide-question") in ballot
    assert content.date_poll in poll


def test_guide_mentions_only_demo_users():
    people = {*load_content(Language.RU).accounts}
    people |= {participant.person for participant in demo.load_participants()}
    for is_empty in (False, True):
        assert {hint.person for hint in list_hints(is_empty=is_empty).values()} <= people


@pytest.mark.nightly
async def test_things_to_try_work_repeatedly_during_the_new_year_holidays(tmp_path: Path):
    expected = {
        "vote": ru("guide-question"),
        "meet": "Кто собирается?",
        "join": "реквизиты",
    }
    async with open_demo(tmp_path, now=datetime(2026, 1, 1, 20, tzinfo=UTC)) as world:
        [(starts_at,)] = await world.rows("SELECT max(starts_at) FROM meetings")
        assert from_micros(starts_at).date() > date(2026, 1, 11)
        for name in [*expected, *expected]:
            person = open_hint(world.telegram, list_hints(is_empty=False)[name])
            await world.settle()
            assert expected[name] in world.screen(person)
        person = open_hint(world.telegram, list_hints(is_empty=False)["milestone"])
        await world.settle()
        milestone_title, _result = load_content(Language.RU).overdue_milestone
        assert milestone_title in world.screen(person)


async def test_jobs_end_with_a_new_message_to_a_member(tmp_path: Path):
    hints = list_hints(is_empty=False)
    async with open_demo(tmp_path) as world:
        await demo.start_and_consent(world, demo.NEWCOMER)
        await world.presses(demo.NEWCOMER, ru("newcomer-apply"))
        await world.says(demo.NEWCOMER, load_content(Language.RU).sample_organisation)
        await world.says(
            demo.NEWCOMER,
            ru("cluster-role-supplier"),
            "Нина Новичкова, директор",
            "+7 383 000-00-99",
        )
        await world.presses(demo.NEWCOMER, ru("form-send-application"))
        assert ru("application-accepted") in await _read_outcome(world, "join")

        secretary = open_hint(world.telegram, hints["milestone"])
        await world.settle()
        await world.presses_keys(
            secretary, "action-done", "form-skip", "form-send-milestone_result"
        )
        milestone_title, _result = load_content(Language.RU).overdue_milestone
        assert milestone_title in await _read_outcome(world, "milestone")

        voter = open_hint(world.telegram, hints["vote"])
        await world.settle()
        await world.presses_keys(voter, "guide-option-association")
        result = await _read_outcome(world, "vote")
        assert result.startswith("Рекомендация принята")
        assert "■" in result, "it has the count"


async def _read_outcome(world: World, job: str) -> str:
    """Return the message on which "See what a member gets" opens the chat."""
    last_id = max(world.telegram.data.messages)
    outcome = await prepare_outcome(job, world.telegram, world.app.database)
    world.clock.tick(seconds=outcome.wait.total_seconds())
    await world.settle()
    world.clock.tick(seconds=5)  # the demo's clock runs on
    await world.settle()
    new = [each["text"] for each in world.messages(outcome.person) if each["message_id"] > last_id]
    return new[0] if outcome.is_followed else new[-1]


async def test_english_demo_has_no_cyrillic_in_chats_pages_emails_or_documents(tmp_path: Path):
    async with open_demo(tmp_path, Language.EN) as world:
        for hint in list_hints(is_empty=False).values():
            open_hint(world.telegram, hint)
        await world.settle()
        texts = {}
        for person in (demo.ORGANISERS[0], UNDECIDED_VOTER, demo.NEWCOMER):
            texts |= await _read_linked_pages(world, person)
        visitor = WebSite(world).new_client(**{"accept-language": "en"})
        texts["front page"] = await visitor.opens("/")
        texts["sign-in"] = await visitor.opens("/login")
        await visitor.submits(visitor.forms[0], email="visitor@example.org")

    assert visitor.site.mail.emails
    assert any("word/document.xml" in text for text in texts.values())
    assert any("xl/workbook.xml" in text for text in texts.values())
    texts["emails"] = str(visitor.site.mail.emails)
    texts["chats"] = str(list(world.telegram.data.messages.values()))
    texts["people"] = str([world.telegram.data.people, demo.account_descriptions(Language.EN)])
    assert {name: words for name, text in texts.items() if (words := _cyrillic(text))} == {}


def test_english_messages_have_no_cyrillic():
    paths = list(locale_files("en"))
    assert paths
    assert [path.name for path in paths if _cyrillic(path.read_text("utf-8"))] == []


def _cyrillic(text: str) -> set[str]:
    """Return the Russian words, quotation marks and number signs."""
    return set(re.findall("[А-яЁё«»№]+", LANGUAGE_SWITCH.sub("", unescape(text))))


async def _read_linked_pages(world: World, person: int) -> dict[str, str]:
    """Return the text of one page or document of each kind that links lead a person to."""
    client = (await telegram_user_browser(world, person)).client
    client.headers["accept-language"] = "en"
    texts, paths = {}, ["/"]
    while paths:
        path = paths.pop()
        name = f"{person} {re.sub(r'[0-9]+', 'N', unquote(path))}"
        is_russian_edition = "/p/min" in path and unquote(path).endswith(":ru")
        if name in texts or is_russian_edition or not path.startswith("/"):
            continue
        if path.startswith("/chart/"):  # a picture, which tests do not draw
            continue
        response = await client.get(path)
        texts[name] = unquote(response.headers.get("content-disposition", ""))
        if response.content.startswith(b"PK"):
            with zipfile.ZipFile(io.BytesIO(response.content)) as archive:
                parts = [part for part in archive.namelist() if part.endswith(".xml")]
                texts[name] += "".join(part + archive.read(part).decode() for part in parts)
        elif response.headers["content-type"].startswith("text/"):
            texts[name] += response.text
            paths += [link.action for link in parse_links(response.text)]
    return texts
