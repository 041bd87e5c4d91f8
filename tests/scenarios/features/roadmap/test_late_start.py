"""The template ties itself to the meetings and ballots that a cluster already has."""

from __future__ import annotations

import pytest

from bot.features.roadmap.callbacks import ApplyTemplate
from bot.features.roadmap.handlers import export_roadmap
from tests.support.labels import has_text, ru
from tests.support.steps import absentee, assembly, meetings, minutes
from tests.support.steps.absentee import draft_legal_form_ballot
from tests.support.steps.callbacks import press
from tests.support.steps.milestone_ballots import (
    close_ballot,
    list_done,
    send_ballot_and_vote,
    start_template,
)
from tests.support.steps.people import as_organiser
from tests.support.steps.records import edit_fields, wait
from tests.support.steps.roadmap import (
    MARK_DONE,
    OTHER,
    OWNER,
    OWNER_NAME,
    add_item,
    list_messages_of_days,
    open_item,
    open_milestone,
    send_report,
    start_item,
)
from tests.support.users import ORGANISER
from tests.support.web_client import telegram_user_browser
from tests.support.world import World


async def test_what_has_happened_is_done_on_its_day_and_is_no_news(cluster: World) -> None:
    await meetings.call_meeting(cluster, when="10.02.2026 10:00")
    await draft_legal_form_ballot(cluster)
    await send_ballot_and_vote(cluster, ru("guide-option-ano"))
    await close_ballot(cluster)

    receipt = await start_template(cluster, "10.02.2026", ballot="марта")

    [(decided_on,)] = await cluster.rows("SELECT decided_on FROM decisions")
    done = await list_done(cluster)
    assert set(done) == {"assembly", "legal_form"}
    assert done["assembly"] == "2026-02-10"
    assert done["legal_form"] == decided_on
    assert "прош" not in receipt
    assert ru("roadmap-template-omitted") in receipt
    assert "\n2. " in cluster.unfolded(ORGANISER)  # the receipt leaves room for the list
    assert "Выполнено 10 февраля" in await open_milestone(cluster, OTHER, 4)
    assert "автономной некоммерческой" in await open_milestone(cluster, OTHER, 5)
    assert await list_messages_of_days(cluster, 3, OTHER) == [[]]


async def test_the_website_asks_about_a_finished_ballot_too(cluster: World) -> None:
    await meetings.call_meeting(cluster, when="10.02.2026 10:00")
    await draft_legal_form_ballot(cluster)
    await send_ballot_and_vote(cluster, ru("guide-option-ano"))
    await close_ballot(cluster)
    browser = await telegram_user_browser(cluster, ORGANISER)
    await browser.opens("/roadmap")

    page = await browser.presses(ru("roadmap-template"))

    assert "Какое голосование завершает выбор правовой формы?" in page
    assert 'name="template_ballot"' in browser.html.partition("<main")[2].partition("<details")[0]
    await browser.fills(template_date="2026-02-10", template_ballot="1")
    await browser.presses(ru("form-send-roadmap_template"))
    assert set(await list_done(cluster)) == {"assembly", "legal_form"}


async def test_ballot_that_nobody_picked_completes_nothing(cluster: World) -> None:
    await draft_legal_form_ballot(cluster)
    await send_ballot_and_vote(cluster, ru("guide-option-ano"))
    await start_template(cluster, "20.01.2026", ballot=ru("pick-none"))

    await close_ballot(cluster)

    assert set(await list_done(cluster)) == {"assembly"}


async def test_open_ballot_is_not_late_and_its_result_is_told(cluster: World) -> None:
    await draft_legal_form_ballot(cluster)
    await send_ballot_and_vote(cluster, ru("guide-option-ano"))

    assert "прош" not in await start_template(cluster, "20.01.2026", ballot="марта")
    await close_ballot(cluster)

    assert "legal_form" in await list_done(cluster)
    [news] = [each["text"] for each in cluster.messages(OTHER) if "Выполнено: " in each["text"]]
    assert "автономной некоммерческой" in news


@pytest.mark.parametrize("entered", ["", "Собрано 12 анкет"])
async def test_only_an_entered_result_is_announced(cluster: World, entered: str) -> None:
    await start_template(cluster, "20.05.2026")
    await open_milestone(cluster, ORGANISER, 3)
    await cluster.presses(ORGANISER, *MARK_DONE)
    if entered:
        await cluster.presses(ORGANISER, ru("record-edit"), ru("label-action_achieved_result"))
        await cluster.says(ORGANISER, entered)
        await cluster.presses(ORGANISER, ru("record-save"))

    [[news]] = await list_messages_of_days(cluster, 1, OTHER)

    assert entered in news
    assert ru("template-result-register") not in news
    assert ru("action-staff") not in news


async def test_step_without_an_owner_is_no_task_even_after_an_edit(cluster: World) -> None:
    await start_template(cluster, "20.05.2026")
    await open_milestone(cluster, ORGANISER, 1)

    card = await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "05.03.2026"})

    assert "Ответственный" not in card
    assert ru("template-founding_decision") not in await cluster.says(ORGANISER, "/desk")


@pytest.mark.parametrize("phase", ["phase-none", "phase-initiation"])
async def test_observer_gets_no_order_and_is_not_called_late(cluster: World, phase: str) -> None:
    await cluster.execute("UPDATE organisations SET status = 'observes'")
    count = len(cluster.messages(OWNER))
    await add_item(cluster, "Каталог", OWNER_NAME, "05.03.2026", ru(phase))
    assert "Каталог" in await cluster.says(ORGANISER, "/desk")

    await list_messages_of_days(cluster, 5)

    assert len(cluster.messages(OWNER)) == count
    assert "Каталог" in await cluster.says(ORGANISER, "/desk")
    assert "Каталог" not in await cluster.says(OWNER, "/desk")
    assert ru("action-status-late") not in await open_item(cluster, OWNER, "Каталог")

    await send_report(cluster, OWNER)
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("action-reopen"))
    assert "Каталог" not in await cluster.says(OWNER, "/desk")


async def test_form_offers_the_day_of_the_general_meeting(cluster: World) -> None:
    await meetings.call_meeting(cluster, when="10.12.2025 10:00")
    await press(cluster, ORGANISER, ApplyTemplate())
    await cluster.presses(ORGANISER, "Собрание 10 декабря", *[ru("pick-none")] * 3)
    await cluster.presses(ORGANISER, ru("form-send-roadmap_template"))
    assert (await list_done(cluster))["assembly"] == "2025-12-10"


async def test_step_is_not_late_while_its_ballot_runs_longer_or_awaits_a_signature(
    cluster: World,
) -> None:
    await cluster.execute("UPDATE bodies SET legal_force = 'statutory'")
    await draft_legal_form_ballot(cluster)
    await cluster.presses(ORGANISER, ru("form-send-absentee_vote"))
    await wait(cluster)
    await start_template(cluster, "20.02.2026", ballot="марта")
    vote = await absentee.latest_vote(cluster)
    await absentee.open_vote_card(cluster, vote)
    await cluster.presses_keys(ORGANISER, "record-edit", "label-absentee_open_until")
    review = await cluster.says(ORGANISER, "17.03.2026 18:00")
    assert has_text(review, "roadmap-follows-meeting", text=ru("template-legal_form"))
    await cluster.presses(ORGANISER, ru("record-save"))
    assert "17 марта" in await open_milestone(cluster, OTHER, 5)

    for person in (OWNER, OTHER):
        await cluster.presses(person, ru("guide-option-ano"))
    [for_staff, for_member] = await list_messages_of_days(cluster, 20, ORGANISER, OTHER)

    assert await cluster.rows("SELECT count(*) FROM ballots WHERE final_at IS NULL") == [(1,)]
    assert "legal_form" not in await list_done(cluster)
    assert not [text for text in for_staff if "Срок прошёл" in text]
    assert not [text for text in for_member if "Выполнено: " in text]


async def test_called_meeting_gives_the_date_and_takes_it_along(cluster: World) -> None:
    await meetings.call_meeting(cluster, when="23.03.2026 10:00")
    assert "прош" not in await start_template(cluster, "23.03.2026")
    assert "23 марта" in await open_milestone(cluster, OTHER, 4)

    await meetings.open_meeting(cluster, ORGANISER, ru("record-edit"), ru("label-meeting_start"))
    review = await cluster.says(ORGANISER, "30.03.2026 10:00")
    await cluster.presses(ORGANISER, ru("record-save"))

    assert has_text(review, "roadmap-follows-meeting", text=ru("template-assembly"))
    assert "30 марта" in await open_milestone(cluster, OTHER, 4)


async def test_held_meeting_completes_only_its_own_step(cluster: World) -> None:
    await start_template(cluster, "02.03.2026")
    meeting = await assembly.add_meeting(cluster, chair_id=await minutes.person_id(cluster, OWNER))
    await assembly.check_in(cluster, meeting)
    await minutes.issue_minutes(cluster, meeting)
    await wait(cluster)

    [[news]] = await list_messages_of_days(cluster, 2, OTHER)

    assert set(await list_done(cluster)) == {"assembly"}
    assert "Собрание состоялось. В нём участвовали 3 организации." in news


@pytest.mark.parametrize("is_observer", [False, True])
async def test_spreadsheet_calls_only_a_voter_late(cluster: World, is_observer: bool) -> None:
    if is_observer:
        await cluster.execute("UPDATE organisations SET status = 'observes'")
    await add_item(cluster, "Каталог", OWNER_NAME, "05.03.2026", ru("phase-initiation"))
    cluster.clock.tick(days=5)

    table = await as_organiser(cluster, lambda request: export_roadmap(request, request.language))

    [row] = table.rows
    assert (ru("action-stage-overdue") not in row) == is_observer


async def test_review_in_the_chat_gives_a_deadline_no_weekday(cluster: World) -> None:
    review = await start_item(cluster, "Каталог", OWNER_NAME, "05.03.2026", ru("phase-initiation"))
    assert "5 марта" in review
    assert "четверг" not in review
