"""The issue form asks who chaired, and that gives nobody a new way to make a result final."""

from __future__ import annotations

import pytest

from bot.features.assembly import callbacks
from bot.features.assembly.models import Meeting
from bot.features.meetings.attendance.callbacks import NameAttendee
from tests.support.labels import has_text, ru
from tests.support.samples import minutes as samples
from tests.support.samples.minutes import CHAIR, NAMES, hold_meeting, vote_by_hands
from tests.support.steps import assembly as steps
from tests.support.steps.callbacks import press
from tests.support.steps.files import last_file
from tests.support.steps.minutes import (
    answer_questions,
    issue_minutes,
    load_content,
    open_minutes,
    person_id,
    read_minutes,
    review_minutes,
    sign_minutes,
)
from tests.support.steps.people import as_organiser
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.word_text import text_lines
from tests.support.world import World

BLANK_CHAIR = "Председатель\t\t\t" + "_" * 24
LAST_MEMBER = CHAIR + 7
"""Represents the organisation that neither attends nor votes."""


@pytest.fixture
async def cluster(world: World) -> World:
    await samples.add_members(world)
    return world


async def choose(world: World, label_key: str, name: str, account: int = ORGANISER) -> str:
    await world.presses(account, ru(label_key))
    return await world.says(account, name)


async def start_issue(world: World, meeting: Meeting) -> str:
    return await press(world, ORGANISER, callbacks.IssueMinutes(meeting.id))


async def sign_a_meeting(world: World, chair: int) -> None:
    meeting = await hold_meeting(world, present=8, chair_id=await person_id(world, chair))
    await issue_minutes(world, meeting)
    await sign_minutes(world, meeting, chair)


async def entered_absentee_vote(world: World) -> Meeting:
    """Return a closed vote whose result awaits a signature, since staff entered the votes."""
    vote = await steps.add_meeting(world, is_remote=True)
    ballot = await steps.add_ballot(world, vote, "Утвердить смету")
    await steps.enter_hands(world, ballot, dict.fromkeys(range(1, 8), "for"))
    await samples.close(world, vote)
    return vote


@pytest.mark.parametrize("invited_chair", [None, CHAIR])
async def test_chair_is_asked_for_and_signs_as_the_chair(cluster: World, invited_chair) -> None:
    await sign_a_meeting(cluster, CHAIR)
    chair_id = invited_chair and await person_id(cluster, invited_chair)
    meeting = await hold_meeting(cluster, chair_id=chair_id)
    assert has_text(await start_issue(cluster, meeting), "question-minutes_chair")
    assert ru("form-send-minutes_issue") not in cluster.labels(ORGANISER)
    await cluster.says(ORGANISER, "Орлова")
    await answer_questions(cluster)
    await cluster.presses(ORGANISER, ru("minutes-get-draft"))
    assert f"Председатель\t\t\t{NAMES[2]}" in text_lines(last_file(cluster, ORGANISER))
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert ru("minutes-line-asked", name=NAMES[2]) in await open_minutes(cluster, meeting)

    lines = await read_minutes(cluster, meeting)
    assert f"Председатель\t\t\t{NAMES[2]}" in lines
    assert "От участников" not in " ".join(lines)
    assert ru("minutes-line-edited") not in await open_minutes(cluster, meeting)


async def test_draft_is_offered_with_the_first_question_which_stays_open(cluster: World) -> None:
    await start_issue(cluster, await hold_meeting(cluster))
    await cluster.presses(ORGANISER, ru("minutes-get-draft"))
    head = text_lines(last_file(cluster, ORGANISER))[1:4]  # the title would only repeat the body
    assert head == ["Общее собрание участников", "ПРОЕКТ ПРОТОКОЛА", "Проект, не для подписания"]
    assert has_text(await cluster.says(ORGANISER, "Орлова"), "question-minutes_ended")


async def test_review_quotes_the_card_that_the_signer_gets(cluster: World) -> None:
    meeting = await samples.ordinary_meeting(cluster)
    review = await review_minutes(cluster, meeting)
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))

    assert set(cluster.screen(CHAIR).splitlines()[1:]) <= set(review.splitlines())
    assert f"{ru('minutes-sign')} · {ru('dissent-button')}" in review


async def test_issuer_who_chaired_is_asked_who_will_sign(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    await start_issue(cluster, meeting)
    assert has_text(await cluster.says(ORGANISER, "Секретарёва"), "question-minutes_signer")
    await cluster.presses(ORGANISER, ru("minutes-on-paper"))
    assert has_text(await answer_questions(cluster), "minutes-will-be-on-paper")
    assert ru("minutes-line-paper") in await cluster.presses(
        ORGANISER, ru("form-send-minutes_issue")
    )


async def test_secretary_is_on_the_review_and_can_be_changed(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    assert "Секретарёва" in await review_minutes(cluster, meeting)
    review = await choose(cluster, "label-minutes_secretary", "Ершов")
    assert has_text(review, "minutes-secretary-is", name=NAMES[6])
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert f"Секретарь\t\t\t{NAMES[6]}" in await read_minutes(cluster, meeting)


async def test_signer_whom_the_issuer_chose_stays(cluster: World) -> None:
    meeting = await hold_meeting(cluster, chair_id=None)
    assert has_text(await review_minutes(cluster, meeting), "minutes-no-chair")
    await choose(cluster, "label-minutes_signer", "Ершов")
    await choose(cluster, "label-minutes_chair", "Орлова")
    issued = await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert ru("minutes-line-asked", name=NAMES[6]) in issued


async def test_chair_is_chosen_on_the_website(cluster: World) -> None:
    vote = await entered_absentee_vote(cluster)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/minutes/{vote.id}")
    await browser.presses(ru("minutes-issue"))
    await browser.fills(minutes_chair=str(await person_id(cluster, CHAIR + 2)))
    assert ru("minutes-line-asked", name=NAMES[2]) in await browser.presses(
        ru("form-send-minutes_issue")
    )
    assert f"Председатель\t\t\t{NAMES[2]}" in await read_minutes(cluster, vote)


async def test_automatic_minutes_get_a_chair_only_by_a_reissue(cluster: World) -> None:
    vote = await samples.absentee_vote(cluster)
    assert BLANK_CHAIR not in await read_minutes(cluster, vote)

    await start_issue(cluster, vote)
    await cluster.says(ORGANISER, "Демидова")
    assert has_text(await answer_questions(cluster), "minutes-will-need-no-signature")
    issued = await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert ru("minutes-line-automatic") in issued
    assert f"Председатель\t\t\t{NAMES[0]}" in await read_minutes(cluster, vote)


async def test_absentee_chair_who_did_not_vote_cannot_sign(cluster: World) -> None:
    vote = await entered_absentee_vote(cluster)
    await start_issue(cluster, vote)
    question = await cluster.says(ORGANISER, "Белова")
    assert has_text(question, "question-minutes_signer")
    assert NAMES[7] not in " ".join([question, *cluster.labels(ORGANISER)])
    await cluster.says(ORGANISER, "Ершов")
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    chair = (await load_content(cluster, vote)).chair
    assert chair.name == NAMES[7]

    edition = await cluster.app.database.read(lambda store: store.minutes.find_latest(vote.id))
    assert chair.person_id not in edition.signer_ids
    await open_minutes(cluster, vote, LAST_MEMBER)
    assert ru("minutes-sign") not in await cluster.all_labels(LAST_MEMBER)


async def test_somebody_who_was_not_at_the_meeting_is_not_offered(cluster: World) -> None:
    meeting = await hold_meeting(cluster, chair_id=None)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/minutes/{meeting.id}")
    form = await browser.presses(ru("minutes-issue"))
    assert NAMES[6] in form
    assert NAMES[7] not in form


async def test_form_names_its_meeting_above_the_fields(cluster: World) -> None:
    meeting = await hold_meeting(cluster, chair_id=None)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens(f"/minutes/{meeting.id}")
    form = await browser.presses(ru("minutes-issue"))
    assert form.index(meeting.title) < form.index(NAMES[6])


async def test_full_name_is_asked_once_and_shown_on_the_screens(cluster: World) -> None:
    world = cluster
    renamed_id = await person_id(world, CHAIR)
    await as_organiser(world, lambda request: request.store.people.rename(renamed_id, "Катя"))
    meeting = await hold_meeting(world, chair_id=None)
    await vote_by_hands(world, meeting, "Утвердить план", "+++++++")
    full_name = "Мамонова Екатерина Владимировна"

    await start_issue(world, meeting)
    await world.presses(ORGANISER, ru("minutes-blank-chair"))
    assert "Катя" in await world.says(ORGANISER, "Катя")
    screens = [
        await world.says(ORGANISER, full_name),
        await choose(world, "label-minutes_chair", "Катя"),
        await world.presses(ORGANISER, ru("form-send-minutes_issue")),
        await sign_minutes(world, meeting, CHAIR),
        await review_minutes(world, meeting),
    ]
    for screen in screens:
        assert full_name in screen
        assert "Катя" not in screen
    assert f"Председатель\t\t\t{full_name}" in await read_minutes(world, meeting)


async def test_chair_who_is_also_the_secretary_signs_on_one_line(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    await cluster.execute("UPDATE meetings SET secretary_id = chair_id")
    await issue_minutes(cluster, meeting)

    lines = [line for line in await read_minutes(cluster, meeting) if "\t\t\t" in line]

    assert lines == [f"Председатель, секретарь\t\t\t{NAMES[0]}"]


async def test_chair_finds_those_present_above_the_resolutions(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    ballot = await steps.add_ballot(cluster, meeting, "Утвердить смету")
    await steps.enter_hands(cluster, ballot, dict.fromkeys(range(1, 8), "for"))
    await samples.close(cluster, meeting)
    await issue_minutes(cluster, meeting)

    notice = cluster.screen(CHAIR)
    assert notice.index("Присутствовали:") < notice.index("Утвердить смету")


async def test_unlisted_chair_can_be_named_as_the_prompt_says(cluster: World) -> None:
    meeting = await hold_meeting(cluster)
    await press(cluster, ORGANISER, NameAttendee(meeting.id, 2))
    await cluster.says(ORGANISER, "Пётр Заместителев")
    assert "добавьте его представителем" in await start_issue(cluster, meeting)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/participants/2")
    await browser.presses("Добавить человека")
    await browser.fills(listing_name="Пётр Заместителев", listing_role="representative")

    await cluster.settle()
    assert "Кто подпишет?" in await cluster.says(ORGANISER, "Заместителев")
    await answer_questions(cluster)
    await cluster.presses(ORGANISER, ru("form-send-minutes_issue"))
    assert (await load_content(cluster, meeting)).chair.name == "Пётр Заместителев"


async def test_director_whose_deputy_came_is_offered_last_and_marked(cluster: World) -> None:
    meeting = await hold_meeting(cluster, present=4)
    await press(cluster, ORGANISER, NameAttendee(meeting.id, 2))
    await cluster.says(ORGANISER, "Иван Помощников")
    await press(cluster, ORGANISER, NameAttendee(meeting.id, 1))  # the named chair's organisation
    await cluster.says(ORGANISER, "Пётр Заместителев")
    offered = " ".join([await start_issue(cluster, meeting), *cluster.labels(ORGANISER)])
    assert offered.index(NAMES[0]) < offered.index("нет отметки") < offered.index(NAMES[2])
    assert offered.index(NAMES[3]) < offered.index(NAMES[1]) < offered.rindex("нет отметки")
