"""Comments under a remote ballot: writing, reading, correcting and removing them."""

from __future__ import annotations

from pathlib import Path

import pytest

from bot.features.assembly.callbacks import CastVote, NextRound, ShowBallot
from bot.features.assembly.models import FOR
from bot.framework.records.models import Subject
from bot.lib.address import email_address
from bot.plugins.discussion import services
from bot.plugins.discussion.callbacks import (
    RemoveBallotComment,
    ShowBallotComment,
    ShowDiscussion,
    WriteBallotComment,
)
from bot.runtime.link_tokens import LINK_PATH
from bot.sandbox.demo.cluster import load_participants
from storage.store import Store
from tests.support import users
from tests.support.labels import ru
from tests.support.steps.absentee import (
    draft_legal_form_ballot,
    latest_vote,
    reach_deadline,
    send_vote,
)
from tests.support.steps.assembly import add_body, as_person
from tests.support.steps.callbacks import press
from tests.support.steps.emails import ANNA_EMAIL, link_email, open_email_world
from tests.support.steps.live_cards import advance_time
from tests.support.steps.people import download_personal_data
from tests.support.steps.plugins import can_switch_off
from tests.support.steps.voters import VOTER_BASE, add_representative, add_voters
from tests.support.users import ORGANISER
from tests.support.web_client import WebClient, WebSite, telegram_user_browser
from tests.support.world import World

OBSERVING = next(each.number for each in load_participants() if not each.voting)
FIRST, SECOND, THIRD = (VOTER_BASE + number for number in (1, 2, 3))
FIRST_NAME, SECOND_NAME = (users.participant(number).short_name for number in (1, 2))
OBSERVER = VOTER_BASE + OBSERVING
BALLOT = 1
WORDS = "Смета завышена вдвое"
NOT_A_VOTE = "не заменяет голос"


@pytest.fixture
async def cluster(world: World) -> World:
    await add_voters(world, 1, 2, 3, OBSERVING)
    await send_vote(world)
    return world


async def write(world: World, person: int, text: str = WORDS, ballot_id: int = BALLOT) -> str:
    await press(world, person, ShowDiscussion(ballot_id))
    await world.presses(person, ru("discussion-write"))
    await world.says(person, text)
    return await world.presses(person, ru("form-send-ballot_comment"))


async def add_comments(world: World, person: int, texts: list[str]) -> None:
    def add(request):
        for text in texts:
            services.add(request, request.store.ballots.get(BALLOT), text)

    await as_person(world, person, add)


async def send_field(page: WebClient, text: str) -> str:
    return await page.submits(page.button(ru("discussion-send")), typed=text)


async def list_texts(world: World) -> list[object]:
    return [text for (text,) in await world.rows("SELECT text FROM ballot_comments ORDER BY id")]


@pytest.mark.essential
async def test_comments_are_signed_and_send_nothing(cluster: World):
    messages = cluster.messages(THIRD)
    await press(cluster, FIRST, ShowBallot(BALLOT))
    assert ru("discussion-is-empty") in await cluster.presses(FIRST, ru("discussion-start"))
    await write(cluster, FIRST)
    await write(cluster, OBSERVER, "Согласны")
    await write(cluster, ORGANISER, "Расчёт в приложении")
    await advance_time(cluster, minutes=15)
    assert cluster.messages(THIRD) == messages

    await press(cluster, SECOND, ShowBallot(BALLOT))
    thread = await cluster.presses(SECOND, ru("discussion-start"))

    assert f"Человек {FIRST}\n{FIRST_NAME} · 2 марта" in thread
    assert thread.index(WORDS) < thread.index("Согласны") < thread.index(ru("discussion-by-staff"))


async def test_somebody_with_two_organisations_signs_with_both(cluster: World):
    await add_representative(cluster, 2, FIRST)
    thread = await write(cluster, FIRST)
    assert FIRST_NAME in thread
    assert SECOND_NAME in thread


async def test_chat_text_is_never_published_without_a_press_after_it(cluster: World):
    await press(cluster, FIRST, ShowDiscussion(BALLOT))
    await cluster.says(FIRST, "Подскажите, пожалуйста, куда прислать доверенность?")
    await press(cluster, SECOND, ShowDiscussion(BALLOT))
    await cluster.presses(SECOND, ru("discussion-write"))
    await advance_time(cluster, hours=1)
    assert "для всех участников?" in await cluster.says(SECOND, "Куда прислать доверенность?")
    assert await list_texts(cluster) == []


@pytest.mark.parametrize("procedure", ["ballot-procedure-open", "ballot-procedure-secret"])
async def test_only_the_receipt_says_whether_the_author_has_voted(world: World, procedure: str):
    await add_voters(world, 1, 2, 3, OBSERVING)
    await send_vote(world, fields={ru("label-ballot_procedure"): ru(procedure)})
    assert NOT_A_VOTE in await write(world, FIRST)
    assert NOT_A_VOTE not in await write(world, OBSERVER)
    thread = await press(world, ORGANISER, ShowDiscussion(BALLOT))

    await press(world, FIRST, CastVote(BALLOT, 0, 0, FOR))

    assert await press(world, ORGANISER, ShowDiscussion(BALLOT)) == thread
    assert NOT_A_VOTE not in await write(world, FIRST)


async def test_those_outside_the_body_read_but_do_not_write(world: World):
    await add_voters(world, 1, 2, 3)
    await add_body(world, "Совет", [1, 2])
    await send_vote(world, fields={ru("label-absentee_body"): "Совет"})
    await write(world, FIRST)
    assert WORDS in await press(world, THIRD, ShowDiscussion(BALLOT))
    assert ru("discussion-write") not in world.labels(THIRD)
    await press(world, THIRD, WriteBallotComment(BALLOT, 0))
    assert world.alert(THIRD) == ru("discussion-is-for-members")


async def test_author_edits_and_deletes_and_nobody_else_does(cluster: World):
    await write(cluster, FIRST)
    await cluster.presses(FIRST, ru("record-edit"))
    await cluster.says(FIRST, "Смета в порядке")
    thread = await cluster.presses(FIRST, ru("form-send-ballot_comment"))
    assert f"{ru('discussion-edited-mark')}\nСмета в порядке" in thread
    assert WORDS in await cluster.presses(FIRST, ru("record-history"))
    assert WORDS in await press(cluster, ORGANISER, ShowBallotComment(1))
    assert WORDS not in await press(cluster, SECOND, ShowBallotComment(1))

    for person, callback in [
        (SECOND, WriteBallotComment(BALLOT, 1)),
        (SECOND, RemoveBallotComment(1)),
        (ORGANISER, WriteBallotComment(BALLOT, 1)),
    ]:
        await press(cluster, person, callback)
        assert cluster.alert(person) == ru("button-expired")

    await cluster.presses(FIRST, ru("record-delete"), ru("record-delete-yes"))
    assert await list_texts(cluster) == []
    assert WORDS not in str(await cluster.rows("SELECT * FROM changes"))
    await press(cluster, SECOND, ShowBallotComment(1))
    assert cluster.alert(SECOND) == ru("discussion-comment-is-gone")


async def test_after_the_close_only_staff_change_anything_and_leave_a_mark(cluster: World):
    await write(cluster, FIRST)
    await reach_deadline(cluster, await latest_vote(cluster))
    await press(cluster, FIRST, ShowBallot(BALLOT))
    assert WORDS in await cluster.presses(FIRST, ru("discussion-button", count=1))
    assert cluster.labels(FIRST) == [ru("form-back")]
    for callback in (WriteBallotComment(BALLOT, 1), RemoveBallotComment(1)):
        await press(cluster, FIRST, callback)
        assert cluster.alert(FIRST) == ru("discussion-is-closed")
    assert WORDS not in str(await cluster.rows("SELECT * FROM minutes"))

    await press(cluster, ORGANISER, ShowBallotComment(1))
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))

    assert ru("discussion-removed-mark") in await press(cluster, SECOND, ShowDiscussion(BALLOT))
    assert await list_texts(cluster) == [None]
    journal = str(await cluster.rows("SELECT entry FROM journal"))
    assert "ballot comment removed" in journal
    assert WORDS not in journal


async def test_many_options_do_not_hide_the_discussion_in_the_chat(world: World):
    await add_voters(world, 1, 2, 3)
    await draft_legal_form_ballot(world)
    await world.presses(ORGANISER, ru("form-send-absentee_vote"))
    await write(world, FIRST)
    await press(world, SECOND, ShowBallot(BALLOT))
    assert ru("discussion-start") in world.labels(SECOND)
    assert world.labels(SECOND)[0] == "Ассоциация"


async def test_next_round_has_its_own_discussion_and_leads_to_the_previous_one(cluster: World):
    await write(cluster, FIRST)
    await reach_deadline(cluster, await latest_vote(cluster))
    await press(cluster, ORGANISER, NextRound(BALLOT))
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    assert WORDS not in await write(cluster, SECOND, "Попробуем ещё раз", BALLOT + 1)
    assert WORDS in await cluster.presses(SECOND, ru("discussion-of-previous-round"))


async def test_discussed_ballot_can_no_longer_be_deleted(cluster: World):
    await write(cluster, FIRST)
    await press(cluster, ORGANISER, ShowBallot(BALLOT))
    assert ru("record-delete") not in await cluster.all_labels(ORGANISER)


async def test_reminder_counts_the_comments_and_leads_to_them(cluster: World):
    await add_comments(cluster, FIRST, [WORDS, "И сроки"])
    await advance_time(cluster, days=4)
    assert ru("discussion-count", count=2) in cluster.screen(SECOND)
    assert cluster.screen(SECOND).count("18:00") == 1
    assert WORDS in await cluster.presses(SECOND, ru("discussion-start"))


async def test_long_thread_opens_at_its_end_and_a_long_page_is_not_cut(
    cluster: World,
):
    texts = [f"Довод {number}: " + "я" * length for number, length in enumerate([980, 390] * 6)]
    await add_comments(cluster, FIRST, texts)
    await press(cluster, SECOND, ShowDiscussion(BALLOT))
    page = "\n".join(message["text"] for message in cluster.messages(SECOND))

    assert len(cluster.screen(SECOND)) < sum(map(len, texts[2:]))
    assert [page.count(text) for text in texts] == [0, 0, *[1] * 10]
    oldest = await cluster.presses(SECOND, ru("page-earlier-arrow"))
    assert ru("page-position", page=1, total=2) in oldest
    assert [text for text in texts if text in oldest] == texts[:2]


async def test_page_publishes_at_once_and_loses_no_refused_text(cluster: World):
    page = await telegram_user_browser(cluster, FIRST)
    await page.opens(f"/ballots/{BALLOT}")
    assert NOT_A_VOTE in await send_field(page, WORDS)
    assert page.url.startswith(f"/ballots/{BALLOT}#")

    too_long = "я" * (services.MAX_COMMENT_CHARS + 1)
    assert too_long in await send_field(page, too_long)
    await add_comments(cluster, FIRST, ["Ещё"] * (services.MAX_SAVES_PER_DAY - 1))
    assert "Лишнее слово" in await send_field(page, "Лишнее слово")
    await reach_deadline(cluster, await latest_vote(cluster))
    assert "Позднее слово" in await send_field(page, "Позднее слово")
    assert len(await list_texts(cluster)) == services.MAX_SAVES_PER_DAY


async def test_erased_author_gets_their_comments_and_leaves_them_to_the_organisation(
    cluster: World,
):
    await write(cluster, FIRST)
    assert WORDS in await download_personal_data(cluster, FIRST)
    await cluster.says(FIRST, "/forget")
    await cluster.presses(FIRST, ru("erase-yes"))

    thread = await press(cluster, SECOND, ShowDiscussion(BALLOT))

    assert WORDS in thread
    assert FIRST_NAME in thread
    assert f"Человек {FIRST}" not in thread


async def create_email_link_path(world: World) -> str:
    def sign(store: Store) -> str:
        person = store.people.find_by_address(email_address(ANNA_EMAIL))
        recipient = store.emails.find_recipient(person.id)
        return world.app.link_tokens.create(store, recipient, Subject("ballot", BALLOT))

    return f"{LINK_PATH}{await world.app.database.read(sign)}/ballots/{BALLOT}"


async def test_emailed_link_only_reads_and_is_masked_in_a_comment(tmp_path: Path):
    async with open_email_world(tmp_path) as world:
        await add_voters(world, 1, 2, 3)
        await link_email(world, FIRST)
        await send_vote(world)
        path = await create_email_link_path(world)
        await write(world, SECOND, f"{WORDS}: {world.app.context.public_url}{path}")
        [text] = await list_texts(world)
        assert path not in text

        page = WebSite(world).new_client()
        assert WORDS in await page.opens(path)
        assert f"Человек {SECOND}" not in page.text
        assert "<textarea" not in page.html
        await page.submits(page.button(ru("discussion-write")), target="talkwrite:1:0", typed="Я")
        assert await list_texts(world) == [text]


@pytest.mark.sqlite_only
async def test_a_removed_comment_does_not_keep_the_plugin_on(cluster: World):
    await write(cluster, FIRST)
    assert not can_switch_off(cluster, "discussion")

    await press(cluster, ORGANISER, ShowBallotComment(1))
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))
    assert can_switch_off(cluster, "discussion")


async def test_the_author_alone_is_told_that_staff_removed_a_comment(cluster: World):
    await write(cluster, FIRST)

    await press(cluster, ORGANISER, ShowBallotComment(1))
    await cluster.presses(ORGANISER, ru("record-delete"), ru("record-delete-yes"))

    assert ru("discussion-was-removed") in cluster.screen(FIRST)
    assert not cluster.find_messages(SECOND, "discussion-was-removed")
