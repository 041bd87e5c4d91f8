"""What members hear of milestones, and the template."""

from __future__ import annotations

from datetime import timedelta

from bot.features.roadmap.callbacks import ApplyTemplate
from bot.features.roadmap.news import JOB
from bot.sandbox.demo.driver import button_label
from tests.support.labels import ru
from tests.support.steps.callbacks import press
from tests.support.steps.cooperation import edit_fields
from tests.support.steps.people import register_organisers
from tests.support.steps.records import wait
from tests.support.steps.roadmap import (
    ASSEMBLY_TIME,
    EVERYBODY,
    HEAD,
    METHODIST,
    OFFICIAL,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    add_item,
    create_roadmap,
    list_messages_of_days,
    open_item,
    open_milestone,
)
from tests.support.steps.voters import add_representative
from tests.support.users import ORGANISER
from tests.support.world import World


def headings(messages: list[str]) -> list[str]:
    return [text.partition("\n")[0] for text in messages]


async def test_milestones_of_one_day_share_their_messages_and_then_there_is_silence(
    cluster: World,
) -> None:
    for title in ("Каталог", "Сайт", "Выставка"):
        await add_item(cluster, title, OWNER_NAME, "19.03.2026", ru("phase-initiation"))

    messages, staff = await list_messages_of_days(cluster, 120, OTHER, ORGANISER)

    assert headings(messages) == ["Скоро сроки мероприятий"]
    assert all(title in text for text in messages for title in ("Каталог", "Сайт", "Выставка"))
    assert headings(staff) == ["Скоро сроки мероприятий", "Сроки мероприятий прошли"]
    states = await cluster.rows(f"SELECT DISTINCT state FROM jobs WHERE kind = '{JOB}'")
    assert ("waiting",) not in states


async def test_changes_of_one_day_make_one_message_without_those_undone(cluster: World) -> None:
    for title in ("Каталог", "Сайт", "Выставка"):
        await add_item(cluster, title, OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await wait(cluster, days=1)
    await cluster.presses(ORGANISER, ru("action-done"), ru("action-reopen"))
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("action-done"))
    await open_item(cluster, ORGANISER, "Сайт")
    for due in ("21.05.2026", "21.04.2026"):
        await edit_fields(cluster, ORGANISER, {ru("label-action_due"): due})

    [news], [for_owner] = await list_messages_of_days(cluster, 3, OTHER, OWNER)

    assert news == for_owner
    assert headings(news.split("\n\n")) == [
        "Новости дорожной карты",
        "Мероприятие выполнено",
        "Срок мероприятия перенесён",
        "Что дальше. Выставка — до 20 апреля 2026 г., исполнитель — ООО «Обь-Имплант».",
    ]
    assert "Сайт. Новый срок — 21 апреля 2026 г. вместо 20 апреля 2026 г." in news
    assert news.count("Выставка") == 1


async def test_the_last_editor_of_a_milestone_is_reminded_like_everybody(cluster: World) -> None:
    await add_representative(cluster, 3, ORGANISER)
    await add_item(cluster, "Каталог", OWNER_NAME, "19.03.2026", ru("phase-initiation"))

    for_editor, for_colleague = await list_messages_of_days(cluster, 15, ORGANISER, OTHER)

    assert len(for_editor) == 1
    assert "Каталог" in for_editor[0]
    assert for_editor == for_colleague


async def test_organiser_who_is_also_a_representative_gets_no_echo(cluster: World) -> None:
    await add_representative(cluster, 3, ORGANISER)
    await add_item(cluster, "Каталог", OTHER_NAME, "20.04.2026", ru("phase-initiation"))
    assert await list_messages_of_days(cluster, 1, ORGANISER) == [[]]
    await cluster.presses(ORGANISER, ru("action-done"))
    echo, others = await list_messages_of_days(cluster, 1, ORGANISER, OTHER)
    assert (echo, headings(others)) == ([], ["Мероприятие выполнено: Каталог"])


async def test_template_marks_nothing_as_done_and_sends_each_owner_one_message(
    world: World,
) -> None:
    world.clock.current_time = ASSEMBLY_TIME + timedelta(days=1)
    assert "Сроки 4 мероприятий уже прошли" in await create_roadmap(world)
    assert await world.rows("SELECT state, COUNT(*) FROM action_items GROUP BY state") == [
        ("open", 14)
    ]
    assert "Общее собрание потенциальных" in await world.says(ORGANISER, "/desk")
    await open_milestone(world, ORGANISER, 4)
    assert "Выполнено 5 июля" in await world.presses(ORGANISER, ru("action-done"))

    for messages in await list_messages_of_days(world, 7, HEAD, METHODIST, OFFICIAL):
        assert headings(messages) == ["Вы отвечаете за мероприятия"]
        assert "Общее собрание" not in messages[0]
    await press(world, ORGANISER, ApplyTemplate())
    assert "уже составлена" in world.alert(ORGANISER)


async def test_template_with_a_wrong_year_is_mended_in_three_actions(world: World) -> None:
    await register_organisers(world)
    await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, ru("roadmap-template"))
    await world.says(ORGANISER, "20 июля 2025")
    assert "уже прошли" in await world.presses(ORGANISER, ru("form-send-roadmap_template"))

    await world.presses(ORGANISER, ru("roadmap-redate"))
    await world.says(ORGANISER, "20 июля 2026")
    assert "уже прошли" not in await world.presses(ORGANISER, ru("form-send-roadmap_template"))
    assert await world.rows("SELECT count(*) FROM action_items WHERE due > '2026-03-02'") == [(14,)]
    assert await world.rows("SELECT count(*) FROM action_items") == [(14,)]


async def test_template_that_is_mended_at_once_tells_nobody_of_the_mistake(cluster: World) -> None:
    for label, year in ((ru("roadmap-template"), 2027), (ru("roadmap-redate"), 2026)):
        await cluster.says(ORGANISER, "/roadmap")
        await cluster.presses(ORGANISER, label)
        await cluster.says(ORGANISER, f"20 ноября {year}")
        await cluster.presses(
            ORGANISER, *[ru("pick-none")] * 3 * (year == 2027), ru("form-send-roadmap_template")
        )
    assert await list_messages_of_days(cluster, 3, OTHER) == [[]]


async def test_roadmap_fits_a_phone_on_every_page(world: World) -> None:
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
        assert "".join(pages).count("• ") == 15


async def test_template_works_in_an_empty_cluster(world: World) -> None:
    await register_organisers(world)
    assert "Мероприятий пока нет" in await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, ru("roadmap-template"))
    await world.says(ORGANISER, "20 апреля 2026")
    assert "Выполнено: 0 из 14" in await world.presses(ORGANISER, ru("form-send-roadmap_template"))


async def test_history_is_recorded_with_its_dates_and_without_messages(cluster: World) -> None:
    await add_item(cluster, "Выставка", OWNER_NAME, "20.04.2026", ru("phase-initiation"))
    await list_messages_of_days(cluster, 4)
    counts = [len(cluster.messages(person)) for person in (OWNER, OTHER)]
    assert "Срок прошёл" in await edit_fields(
        cluster, ORGANISER, {ru("label-action_due"): "04.03.2026"}
    )
    await add_item(cluster, "Справка", EVERYBODY, "20.01.2026")
    await add_item(cluster, "Каталог", OWNER_NAME, "15.01.2026", ru("phase-initiation"))
    assert "Выполнено 15 января" in await cluster.presses(ORGANISER, ru("action-done"))

    await list_messages_of_days(cluster, 50)

    assert [len(cluster.messages(person)) for person in (OWNER, OTHER)] == counts


async def test_day_of_completion_is_corrected(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "03.03.2026", ru("phase-initiation"))
    await wait(cluster, days=7)
    assert "Дата выполнения — 9 марта. Её можно" in await cluster.presses(
        ORGANISER, ru("action-done")
    )
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-action_done_on"))
    assert "ещё не наступил" in await cluster.says(ORGANISER, "10.03.2026")
    await cluster.says(ORGANISER, "02.03.2026")
    assert "Выполнено 2 марта" in await cluster.presses(ORGANISER, ru("record-save"))


async def test_estimate_of_the_template_is_recent_and_never_the_day_of_completion(
    world: World,
) -> None:
    world.clock.current_time = ASSEMBLY_TIME + timedelta(days=1)
    await create_roadmap(world)
    assert "3 июня" in await open_milestone(world, ORGANISER, 1)
    await edit_fields(world, ORGANISER, {ru("label-action_due"): "09.12.2014"})
    assert "Выполнено 9 декабря 2014" in await world.presses(ORGANISER, ru("action-done"))
    await open_milestone(world, ORGANISER, 2)
    assert "Выполнено 6 июля" in await world.presses(ORGANISER, ru("action-done"))
