"""A review lists what it changes, nothing is overwritten or doubled, and news stays as it was."""

from __future__ import annotations

import pytest

from bot.features.people.models import OrganisationStatus
from bot.features.roadmap import forms
from bot.features.roadmap.callbacks import NewRoadmapItem, ShowActionItem, ShowReport
from bot.framework.records import editing
from bot.framework.request import Request
from tests.support.labels import has_text, ru
from tests.support.steps.callbacks import press_forged
from tests.support.steps.groups import connect_group, list_posts
from tests.support.steps.people import as_organiser, change_status, register_organisers
from tests.support.steps.records import texts, wait
from tests.support.steps.roadmap import (
    EVERYBODY,
    MARK_DONE,
    OTHER,
    OTHER_NAME,
    OWNER,
    OWNER_NAME,
    add_item,
    open_item,
    open_milestone,
    send_report,
)
from tests.support.users import ORGANISER
from tests.support.world import World

PHASE = ru("phase-initiation")
PLAN = f"Выставка — 15 мая — {OWNER_NAME}\nКаталог — 1 июня"


async def edit(world: World, item_id: int, answers: dict[str, str]) -> None:
    def work(request: Request) -> None:
        editing.edit_record(request, request.store.action_items.get(item_id), answers)

    await as_organiser(world, work)


async def load_dates(world: World) -> dict[str, str]:
    return dict(await world.rows("SELECT text, due FROM action_items"))


async def review_template(world: World, key: str, day: str) -> str:
    await world.says(ORGANISER, "/roadmap")
    await world.presses(ORGANISER, ru(key))
    return await world.says(ORGANISER, day)


async def test_recalculating_keeps_a_date_moved_by_hand_and_lists_the_others(world: World) -> None:
    await register_organisers(world)
    review = await review_template(world, "roadmap-template", "20 апреля 2026")
    await world.presses(ORGANISER, ru("form-send-roadmap_template"))
    assert all(title in review for title in await load_dates(world))
    await open_milestone(world, ORGANISER, 9)
    await world.presses(ORGANISER, ru("record-move", type="action_item"))
    await world.says(ORGANISER, "1 сентября 2026")
    await world.presses(ORGANISER, ru("action-tell-nobody"))

    for day in ("18 мая 2026", "15 июня 2026"):
        before = await load_dates(world)
        review = await review_template(world, "roadmap-redate", day)
        await world.presses(ORGANISER, ru("form-send-roadmap_template"))

        after = await load_dates(world)
        assert after.pop(ru("template-charter")) == "2026-09-01"
        assert has_text(review, "roadmap-redate-by-hand", due=...)
        for title, due in after.items():
            assert due > before[title]
            [line] = [line for line in review.splitlines() if line.startswith(f"• {title}.")]
            assert has_text(line, "roadmap-redate-moved", old=..., due=...)
            assert f" {int(due[-2:])} " in line


async def test_recalculating_says_what_is_reopened_or_marked_done(world: World) -> None:
    await register_organisers(world)
    await review_template(world, "roadmap-template", "20 июля 2025")
    await world.presses(ORGANISER, ru("form-send-roadmap_template"))
    review = await review_template(world, "roadmap-redate", "20 июля 2026")
    assert review.count(ru("roadmap-redate-reopened")) == 1
    await world.presses(ORGANISER, ru("form-send-roadmap_template"))
    review = await review_template(world, "roadmap-redate", "20 июля 2025")
    assert has_text(review, "action-done-on", day=...)


async def paste(world: World, plan: str) -> str:
    await press_forged(world, ORGANISER, NewRoadmapItem())
    return await world.says(ORGANISER, plan)


async def test_a_plan_pasted_again_adds_only_what_is_new(cluster: World) -> None:
    await paste(cluster, f"{PLAN}\nСайт — 1 июля")
    await cluster.presses(ORGANISER, ru("form-send-action_item"))
    await edit(cluster, 1, {forms.DUE: "2026-05-20", forms.TEXT: "Весенняя выставка"})

    added = f"Форум — 1 августа\nфорум — 1 августа\nСайт — 9 июля\nВыставка — 15 мая — {OTHER_NAME}"
    review = await paste(cluster, f"{PLAN}\n{added}")
    await cluster.presses(ORGANISER, ru("form-send-action_item"))

    assert has_text(review, "roadmap-rows-review", count=3)
    assert has_text(review, "roadmap-has-namesake", text="Сайт", due=...)
    assert has_text(review, "roadmap-rows-known", titles="Выставка\nКаталог\nФорум")
    rows = await cluster.rows("SELECT text FROM action_items WHERE id > 3 ORDER BY id")
    assert rows == [("Форум",), ("Сайт",), ("Выставка",)]


async def test_an_unchanged_plan_offers_nothing_to_add(cluster: World) -> None:
    await paste(cluster, PLAN)
    await cluster.presses(ORGANISER, ru("form-send-action_item"))
    assert has_text(await paste(cluster, PLAN), "roadmap-rows-none-new")
    assert ru("form-send-action_item") not in cluster.labels(ORGANISER)


async def test_a_review_quotes_its_own_news_and_not_that_of_another_item(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await add_item(cluster, "Справка", OTHER_NAME, "21.04.2026")
    await wait(cluster, minutes=11)
    move = ru("record-move", type="action_item")
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, move)
    await cluster.says(ORGANISER, "20 мая")
    await cluster.presses(ORGANISER, ru("action-tell-all"))
    await open_item(cluster, ORGANISER, "Справка")
    await cluster.presses(ORGANISER, move)
    assert "25 мая вместо 21 апреля" in await cluster.says(ORGANISER, "25 мая")


async def reach(world: World, title: str = "Каталог") -> None:
    await open_item(world, ORGANISER, title)
    await world.presses(ORGANISER, *MARK_DONE)


async def test_the_news_of_a_reached_milestone_keeps_its_title_owner_and_report(
    cluster: World,
) -> None:
    group = await connect_group(cluster)
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await open_item(cluster, OWNER, "Каталог")
    await send_report(cluster, OWNER, "Издан тиражом 500 штук")
    await reach(cluster)
    await wait(cluster, minutes=11)
    [news] = texts(cluster, OTHER, "Издан тиражом")
    posts = list_posts(cluster, group, "Каталог")
    await wait(cluster, days=2)

    await edit(cluster, 1, {forms.TEXT: "Буклет", forms.ASSIGNEE: "staff"})
    await wait(cluster, minutes=11)

    [later] = texts(cluster, OTHER, "Каталог")
    assert later.startswith(news)
    assert list_posts(cluster, group) == posts != []
    assert await cluster.rows("SELECT done_on FROM action_items") == [("2026-03-02",)]


@pytest.mark.parametrize("is_combined", [False, True])
@pytest.mark.parametrize("author", ["owner", "staff"])
async def test_a_report_says_if_its_words_are_the_staffs(
    cluster: World, author: str, is_combined: bool
) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    if author == "staff":
        await cluster.presses(ORGANISER, ru("report-enter"))
        await cluster.says(ORGANISER, "Издан")
        await cluster.presses_keys(ORGANISER, "action-today", "form-send-report")
    else:
        await open_item(cluster, OWNER, "Каталог")
        await send_report(cluster, OWNER, "Издан")
    await reach(cluster)
    if is_combined:
        await add_item(cluster, "Сайт", OWNER_NAME, "21.04.2026", PHASE)
        await reach(cluster, "Сайт")
    await wait(cluster, minutes=11)

    is_entered = author != "owner"
    [news] = texts(cluster, OTHER, "Издан")
    key = "news-report-is-entered" if is_combined else "news-fact-entered-report"
    assert has_text(news, key) is is_entered
    card = await open_item(cluster, OTHER, "Каталог")
    assert has_text(card, "report-is-entered") is is_entered


async def test_a_private_report_stays_so_when_another_becomes_the_only_owner(
    cluster: World,
) -> None:
    await add_item(cluster, "Каталог", EVERYBODY, "20.04.2026", PHASE)
    await open_item(cluster, OTHER, "Каталог")
    await send_report(cluster, OTHER, "Сократили сорок человек")
    organisations = await cluster.rows("SELECT id, short_name FROM organisations")
    [owner_id] = [row_id for row_id, name in organisations if OWNER_NAME in name]

    await edit(cluster, 1, {forms.ASSIGNEE: "organisation", forms.ORGANISATION: str(owner_id)})

    assert "сорок человек" not in await open_item(cluster, OWNER, "Каталог")
    assert "сорок человек" in await open_item(cluster, OTHER, "Каталог")
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, *MARK_DONE)
    await wait(cluster)
    assert not texts(cluster, OWNER, "сорок человек")


@pytest.mark.parametrize("was_for_everybody", [False, True])
async def test_a_private_report_stays_so_when_its_item_becomes_its_authors_milestone(
    cluster: World, was_for_everybody: bool
) -> None:
    if was_for_everybody:
        await add_item(cluster, "Каталог", EVERYBODY, "20.04.2026", PHASE)
    else:
        await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026")
    await open_item(cluster, OWNER, "Каталог")
    await send_report(cluster, OWNER, "Сократили сорок человек")
    [(owner_id,)] = await cluster.rows("SELECT organisation_id FROM reports")

    owner = {forms.ASSIGNEE: "organisation", forms.ORGANISATION: str(owner_id)}
    await edit(cluster, 1, {forms.PHASE: "1", **owner})
    if was_for_everybody:
        await reach(cluster)
    await wait(cluster, minutes=11)

    await press_forged(cluster, OTHER, ShowActionItem(1))
    assert "Каталог" in cluster.screen(OTHER)
    assert not texts(cluster, OTHER, "сорок человек")
    await press_forged(cluster, OTHER, ShowReport(1))
    assert not texts(cluster, OTHER, "сорок человек")
    await press_forged(cluster, OWNER, ShowReport(1))
    assert "сорок человек" in cluster.screen(OWNER)


async def test_a_move_does_not_offer_to_tell_only_an_observer_who_would_get_nothing(
    cluster: World,
) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await change_status(cluster, OWNER_NAME, OrganisationStatus.OBSERVES)
    await open_item(cluster, ORGANISER, "Каталог")
    await cluster.presses(ORGANISER, ru("record-move", type="action_item"))
    await cluster.says(ORGANISER, "1 сентября 2026")

    assert ru("action-tell-nobody") in cluster.labels(ORGANISER)


async def test_a_groups_post_keeps_the_next_milestone_that_it_named(cluster: World) -> None:
    group = await connect_group(cluster)
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await add_item(cluster, "Сайт", OWNER_NAME, "20.05.2026", PHASE)
    await reach(cluster)
    await wait(cluster, minutes=11)
    [post] = list_posts(cluster, group, "Сайт")

    await add_item(cluster, "Форум", OWNER_NAME, "10.05.2026", PHASE)
    await edit(cluster, 1, {forms.RESULT: "Тираж"})
    await wait(cluster, minutes=11)

    assert list_posts(cluster, group) == [post]


async def test_the_later_of_two_reasons_for_a_move_is_called_new(cluster: World) -> None:
    await add_item(cluster, "Каталог", OWNER_NAME, "20.04.2026", PHASE)
    await wait(cluster, minutes=11)
    for day, reason, key in (
        ("20 мая", "Нет бумаги", "action-tell-owner"),
        ("25 мая", "Праздники", "action-tell-all"),
    ):
        await open_item(cluster, ORGANISER, "Каталог")
        await cluster.presses(ORGANISER, ru("record-move", type="action_item"))
        await cluster.says(ORGANISER, day)
        await cluster.presses(ORGANISER, ru("label-move_reason"))
        await cluster.says(ORGANISER, reason)
        await cluster.presses(ORGANISER, ru(key))
    await wait(cluster, minutes=11)

    assert "Причина: Нет бумаги\nНовая причина: Праздники" in cluster.screen(OWNER)
    assert "Причина: Праздники" in cluster.screen(OTHER)
