"""What members hear of milestones, and the template."""

from __future__ import annotations

import re
from datetime import timedelta

import pytest

from bot.features.people.models import OrganisationStatus
from bot.features.roadmap.callbacks import ApplyTemplate
from bot.features.roadmap.news import REMIND_JOB
from bot.sandbox.demo.driver import button_label
from tests.support.labels import ru
from tests.support.steps.callbacks import press_forged
from tests.support.steps.people import change_status, register_organisers
from tests.support.steps.records import edit_fields, texts, wait
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    EVERYBODY,
    HEAD,
    MARK_DONE,
    METHODIST,
    NOBODY,
    OFFICIAL,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    STAFF,
    add_item,
    create_roadmap,
    list_messages_of_days,
    open_item,
    open_milestone,
    send_report,
    start_item,
)
from tests.support.steps.voters import add_representative
from tests.support.users import ORGANISER, SECOND_ORGANISER
from tests.support.world import World

PHASE = ru("phase-initiation")


def headings(messages: list[str]) -> list[str]:
    return [text.partition("\n")[0] for text in messages]


def kinds(messages: list[str]) -> list[str]:
    """Return what each message about the one milestone "Каталог" says has happened."""
    return headings([text for text in messages if text.splitlines()[1] == "Каталог"])


@pytest.mark.essential
async def test_milestones_of_one_day_share_their_messages_and_then_there_is_silence(
    cluster: World,
) -> None:
    for title in ("Каталог", "Сайт", "Выставка"):
        await add_item(cluster, title, OWNER_NAME, "19.03.2026", ru("phase-initiation"))

    messages, staff, owner = await list_messages_of_days(cluster, 120, OTHER, ORGANISER, OWNER)

    assert messages == []
    assert all(title in text for text in owner for title in ("Каталог", "Сайт", "Выставка"))
    assert headings(staff) == ["Прошли сроки по дорожной карте"]
    assert headings(owner) == [
        "Приближаются сроки по дорожной карте",
        "Напоминание о пунктах дорожной карты",
        "Напоминание о пунктах дорожной карты",
        "Прошли сроки по дорожной карте",
    ]
    states = await cluster.rows(f"SELECT DISTINCT state FROM jobs WHERE kind = '{REMIND_JOB}'")
    assert ("waiting",) not in states


async def test_changes_within_ten_minutes_are_gathered_without_those_undone(cluster: World) -> None:
    for title in ("Каталог", "Сайт", "Выставка"):
        await add_item(cluster, title, OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await wait(cluster, days=1)
    await cluster.presses(ORGANISER, *MARK_DONE, ru("action-reopen"))
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, *MARK_DONE)
    await open_item(cluster, ORGANISER, "Сайт")
    for due in ("21.05.2026", "21.04.2026"):
        await edit_fields(cluster, ORGANISER, {ru("label-action_due"): due})

    [news], for_owner = await list_messages_of_days(cluster, 3, OTHER, OWNER)

    [moved] = [text for text in for_owner if text != news]
    assert moved.startswith("Срок в дорожной карте перенесён\nСайт")
    assert "21 апреля вместо 20 апреля" in moved
    assert "Выставка" not in moved
    assert news.startswith("Выполнено: Каталог")
    assert "Сайт" not in news


async def test_the_last_editor_of_a_milestone_is_reminded_like_everybody(cluster: World) -> None:
    await add_representative(cluster, 3, ORGANISER)
    await add_item(cluster, "Каталог", OTHER_NAME, "19.03.2026", ru("phase-initiation"))

    for_editor, for_colleague = await list_messages_of_days(cluster, 10, ORGANISER, OTHER)

    assert len(for_editor) == 1
    assert "Каталог" in for_editor[0]
    assert for_editor == for_colleague


async def test_organiser_who_is_also_a_representative_gets_no_echo(cluster: World) -> None:
    await add_representative(cluster, 3, ORGANISER)
    await add_item(cluster, "Каталог", OTHER_NAME, "20.04.2026", ru("phase-initiation"))
    assert await list_messages_of_days(cluster, 1, ORGANISER) == [[]]
    await cluster.presses(ORGANISER, *MARK_DONE)
    echo, others = await list_messages_of_days(cluster, 1, ORGANISER, OTHER)
    assert (echo, headings(others)) == ([], ["Выполнено: Каталог"])


async def test_only_milestone_is_not_told_as_the_end_of_the_plan(cluster: World) -> None:
    await add_item(cluster, "Каталог", OTHER_NAME, "20.04.2026", ru("phase-initiation"))
    await list_messages_of_days(cluster, 1, OTHER)
    await cluster.presses(ORGANISER, *MARK_DONE)
    [[news]] = await list_messages_of_days(cluster, 1, OTHER)
    assert "последний" not in news
    assert "1 из 1" not in news


@pytest.mark.essential
async def test_template_takes_a_past_assembly_as_held_and_sends_each_owner_one_message(
    world: World,
) -> None:
    world.clock.current_time = ASSEMBLY_TIME + timedelta(days=1)
    receipt = await create_roadmap(world)
    assert "1 пункт уже позади" in receipt
    assert "прош" not in receipt
    assert "Выполнено 5 июля" in await open_milestone(world, ORGANISER, 4)

    assert not texts(world, OFFICIAL, "Вы отвечаете"), "the ministry is an observer"
    for owner in (HEAD, METHODIST):
        [message] = texts(world, owner, "Вы отвечаете за пункт")
        assert "Общее собрание" not in message
    assert await list_messages_of_days(world, 7, HEAD, METHODIST, OFFICIAL) == [[], [], []]
    await open_milestone(world, ORGANISER, 5)
    await world.presses(ORGANISER, *MARK_DONE)
    await press_forged(world, ORGANISER, ApplyTemplate())
    assert "уже составлена" in world.alert(ORGANISER)


async def test_template_with_a_wrong_year_is_mended_in_three_actions(world: World) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, ru("roadmap-template"))
    await world.says(ORGANISER, "20 июля 2025")
    assert "Выполнено 1 из 11" in await world.presses(ORGANISER, ru("form-send-roadmap_template"))

    await world.presses(ORGANISER, ru("roadmap-redate"))
    await world.says(ORGANISER, "20 июля 2026")
    assert "Выполнено 0 из 11" in await world.presses(ORGANISER, ru("form-send-roadmap_template"))
    assert await world.rows("SELECT count(*) FROM action_items WHERE due > '2026-03-02'") == [(11,)]
    assert await world.rows("SELECT state, count(*) FROM action_items GROUP BY state") == [
        ("open", 11)
    ]


async def test_template_that_is_mended_at_once_tells_nobody_of_the_mistake(cluster: World) -> None:
    for label, year in ((ru("roadmap-template"), 2027), (ru("roadmap-redate"), 2026)):
        await cluster.says(ORGANISER, "/roadmap")
        await cluster.presses(ORGANISER, label)
        await cluster.says(ORGANISER, f"20 ноября {year}")
        await cluster.presses(
            ORGANISER, *[ru("pick-none")] * 3 * (year == 2027), ru("form-send-roadmap_template")
        )
    assert await list_messages_of_days(cluster, 3, OTHER) == [[]]


async def test_the_pages_of_the_roadmap_have_every_milestone(world: World) -> None:
    world.clock.current_time = ASSEMBLY_TIME
    await create_roadmap(world)
    await add_item(world, "Справка", EVERYBODY, "20.07.2016")
    later = button_label(world, "page-later-arrow")
    for person in (ORGANISER, HEAD):
        pages = [await world.says(person, "/roadmap")]
        while True:
            assert len(world.messages(person)[-1]["buttons"]) <= 6
            if later not in world.labels(person):
                break
            pages.append(await world.presses(person, later))
        assert len(re.findall(r"\n\d+\. ", "".join(pages))) == 12


async def test_template_works_in_an_empty_cluster(world: World) -> None:
    await register_organisers(world)
    assert "В дорожной карте пока пусто" in await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, ru("roadmap-template"))
    await world.says(ORGANISER, "20 апреля 2026")
    assert "Выполнено 0 из 14" in await world.presses(ORGANISER, ru("form-send-roadmap_template"))


async def test_history_is_recorded_with_its_dates_and_without_messages(cluster: World) -> None:
    await add_item(cluster, "Выставка", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await list_messages_of_days(cluster, 4)
    counts = [len(cluster.messages(person)) for person in (OWNER, OTHER)]
    assert "Срок прошёл" in await edit_fields(
        cluster, ORGANISER, {ru("label-action_due"): "04.03.2026"}
    )
    await add_item(cluster, "Справка", EVERYBODY, "20.01.2026")
    await add_item(cluster, "Каталог", OWNER_NAME, "15.01.2026", ru("phase-initiation"))
    await cluster.presses(ORGANISER, ru("action-done"), ru("form-skip"), ru("action-other-day"))
    await cluster.says(ORGANISER, "15 января")
    assert "Выполнено 15 января" in await cluster.presses(
        ORGANISER, ru("form-send-milestone_result")
    )

    await list_messages_of_days(cluster, 50)

    assert [len(cluster.messages(person)) for person in (OWNER, OTHER)] == counts


async def test_day_of_completion_is_corrected(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "03.03.2026", ru("phase-initiation"))
    await wait(cluster, days=7)
    assert "Выполнено 9 марта" in await cluster.presses(ORGANISER, *MARK_DONE)
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-action_done_on"))
    assert "ещё не наступил" in await cluster.says(ORGANISER, "10.03.2026")
    await cluster.says(ORGANISER, "29 декабря")
    await cluster.presses(ORGANISER, ru("record-save"))
    assert await cluster.rows("SELECT done_on FROM action_items") == [("2025-12-29",)]
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-action_done_on"))
    await cluster.says(ORGANISER, "02.03.2026")
    assert "Выполнено 2 марта" in await cluster.presses(ORGANISER, ru("record-save"))


@pytest.mark.parametrize("absence", ["no owner", "left", "unreachable"])
async def test_staff_get_the_reminders_and_new_dates_that_no_owner_can(
    cluster: World, absence: str
) -> None:
    owner = STAFF if absence == "no owner" else OWNER_NAME
    await add_item(cluster, "Каталог", owner, "20.04.2026", PHASE)
    await wait(cluster, days=1)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "26.03.2026"})
    if absence == "left":
        await change_status(cluster, OWNER_NAME, OrganisationStatus.FORMER)
    elif absence == "unreachable":
        await cluster.execute(
            f"UPDATE identities SET unreachable_since = 1 WHERE address = '{OWNER}'"
        )
    await wait(cluster)

    staff, others = await list_messages_of_days(cluster, 24, SECOND_ORGANISER, OTHER)

    assert kinds(staff) == [
        "Срок в дорожной карте перенесён",
        "Скоро срок: 26 марта",
        "Напоминаем о сроке: 26 марта",
        "Напоминаем о сроке: 26 марта",
        "Срок прошёл 26 марта",
    ]
    assert kinds(others) == []


@pytest.mark.parametrize(
    ("old_due", "new_due", "expected_count"),
    [
        ("20.04.2026", "06.03.2026", 1),  # it comes within a week
        ("05.03.2026", "06.03.2026", 1),  # everybody has heard of it this week
        ("05.03.2026", "20.03.2026", 2),  # its week comes again
    ],
)
async def test_moved_milestone_without_an_owner_is_announced_in_its_week(
    cluster: World, old_due: str, new_due: str, expected_count: int
) -> None:
    await add_item(cluster, "Каталог", NOBODY, old_due, PHASE)
    [before] = await list_messages_of_days(cluster, 1, OTHER)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): new_due})
    [after] = await list_messages_of_days(cluster, 20, OTHER)
    assert [kind.partition(":")[0] for kind in kinds(before + after)] == [
        "Скоро срок"
    ] * expected_count


@pytest.mark.parametrize("key", ["action-tell-all", "action-tell-owner"])
async def test_new_date_goes_to_the_owner_and_to_everybody_if_staff_say_so(
    cluster: World, key: str
) -> None:
    review = await start_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await cluster.presses(ORGANISER, ru("form-send-action_item"))
    await wait(cluster)
    assert cluster.screen(OWNER) in review
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-action_due"))
    review = await cluster.says(ORGANISER, "27.04.2026")
    assert cluster.labels(ORGANISER)[:2] == [ru("action-tell-all"), ru("action-tell-owner")]

    await cluster.presses(ORGANISER, ru(key))
    [for_owner], others = await list_messages_of_days(cluster, 2, OWNER, OTHER)

    assert "27 апреля вместо 20 апреля" in for_owner
    assert [text in review for text in others] == [True] * (key == "action-tell-all")


async def test_downtime_that_ends_at_night_sends_nothing_that_is_undone_by_morning(
    cluster: World,
) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "10.03.2026", PHASE)
    await wait(cluster, days=1, hours=12)
    await edit_fields(cluster, ORGANISER, {ru("label-action_due"): "20.04.2026"})
    await wait(cluster, hours=12)
    assert not texts(cluster, OTHER, "Каталог")


async def test_reached_milestone_quotes_the_owners_report(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    assert ru("report-hint-public") in await open_item(cluster, OWNER, "Каталог")
    await send_report(cluster, OWNER, "Издан тиражом 500 штук")
    assert "Издан тиражом 500 штук" in await open_item(cluster, OTHER, "Каталог")
    await open_item(cluster, ORGANISER, "Каталог")
    *to_review, confirm = MARK_DONE
    assert "Издан тиражом 500 штук" in await cluster.presses(ORGANISER, *to_review)
    await cluster.presses(ORGANISER, confirm)
    [[news]] = await list_messages_of_days(cluster, 2, OTHER)
    assert "Издан тиражом 500 штук" in news


@pytest.mark.parametrize(("day", "is_news"), [("вчера", True), ("01.02.2026", False)])
async def test_milestone_added_after_the_event_is_told_or_says_that_it_is_not(
    cluster: World, day: str, is_news: bool
) -> None:
    await add_item(cluster, "Меморандум", NOBODY, day, PHASE)
    await cluster.presses_keys(ORGANISER, "action-done", "form-skip", "action-other-day")
    review = await cluster.says(ORGANISER, day)
    await cluster.presses(ORGANISER, ru("form-send-milestone_result"))
    await wait(cluster, minutes=10)

    assert bool(texts(cluster, OTHER, "Меморандум")) is is_news
    assert (ru("action-is-history") in review) is not is_news
