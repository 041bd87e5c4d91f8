"""What people do in any Telegram chat: edit a message, forward one, put a link under a word."""

from __future__ import annotations

import pytest

from bot.features.people.accounts.rules import WEBSITE_LINK_PATH
from tests.support.labels import has_text, ru
from tests.support.steps.announcements import ANNA, BORIS, ORGANISER, set_up_audience
from tests.support.steps.records import attach, file_names, texts, wait
from tests.support.world import World

URL = "https://example.org/plan"


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


async def send(world: World, text: str, person: int = ORGANISER) -> int:
    """Send a text and return its id."""
    message = world.telegram.say(person, text)
    await world.settle()
    return message.message_id


async def edit(world: World, message_id: int, text: str, person: int = ORGANISER) -> str:
    world.telegram.edit(person, message_id, text)
    await world.settle()
    return world.screen(person)


def links(world: World, person: int) -> list[str]:
    """Return the addresses that can be tapped in the bot's newest message."""
    message = world.telegram.data.messages[world.messages(person)[-1]["message_id"]]
    units = message.text.encode("utf-16-le")
    found = []
    for entity in message.entities:
        covered = units[2 * entity["offset"] : 2 * (entity["offset"] + entity["length"])]
        if entity["type"] in {"url", "text_link"}:
            found.append(entity.get("url", covered.decode("utf-16-le")))
    return found


# Editing a message


@pytest.mark.essential
async def test_an_edit_replaces_only_what_its_message_gave(cluster: World) -> None:
    first = await send(cluster, "/announce Взнос — 5000")
    second = await send(cluster, "Срок — среда")
    for sum_ in ("6000", "7000"):
        assert ru("edit-included") in await edit(cluster, first, f"/announce Взнос — {sum_}")
    await edit(cluster, second, "Срок — пятница")
    await cluster.presses(ORGANISER, ru("send-now"))
    assert cluster.screen(ANNA) == "Взнос — 7000\nСрок — пятница"


@pytest.mark.parametrize("is_sent", [False, True])
@pytest.mark.parametrize("edited", [0, 1, 2, 3])
async def test_an_edit_finds_its_own_part_among_the_same_words(
    cluster: World, edited: int, is_sent: bool
) -> None:
    parts = ["Секция 1\nНачало в 10:00", "Начало в 10:00", "Секция 2", "Начало в 10:00"]
    await cluster.says(ORGANISER, "/announce")
    message_ids = [await send(cluster, part) for part in parts]
    if is_sent:
        await cluster.presses(ORGANISER, ru("announcement-send-together"))

    for words in (f"Зал 5\n\n{parts[edited]}", parts[edited], "Начало в 11:00"):
        await edit(cluster, message_ids[edited], words)
    await cluster.presses(ORGANISER, ru("record-save-silently") if is_sent else "Отправить")

    parts[edited] = "Начало в 11:00"
    assert await cluster.rows("SELECT html FROM announcements") == [("\n\n".join(parts),)]


async def test_an_edit_does_not_reach_the_same_words_of_a_later_text(cluster: World) -> None:
    first = await send(cluster, "/announce Взнос")
    second = await send(cluster, "Взнос")
    await cluster.presses(ORGANISER, ru("announcement-keep-new-text"))
    assert await edit(cluster, first, "Субботник") == ru("edit-replaced")
    assert ru("edit-included") in await edit(cluster, second, "Взнос — 5000")


async def test_an_edit_is_checked_like_a_new_answer(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce Взнос")
    await cluster.presses(ORGANISER, ru("label-announcement_send_at"))
    time = await send(cluster, "когда-нибудь")
    assert "4 марта, 10:00" in await edit(cluster, time, "4 марта в 10")

    asked_again = await edit(cluster, time, "никогда")
    assert "Когда отправить?" in asked_again
    assert ru("edit-included") not in asked_again
    assert "5 марта, 11:00" in await edit(cluster, time, "5 марта в 11")


async def test_an_edited_hour_keeps_its_day(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce Взнос")
    await cluster.presses(ORGANISER, ru("label-announcement_send_at"))
    day = await send(cluster, "4 марта")
    await edit(cluster, day, "5 марта")
    hour = await send(cluster, "в 15")
    assert "5 марта, 16:00" in await edit(cluster, hour, "в 16")


async def test_an_edit_of_a_replaced_or_discarded_answer_changes_nothing(cluster: World) -> None:
    first = await send(cluster, "/announce Первый")
    await cluster.presses(ORGANISER, ru("label-announcement_text"))
    second = await send(cluster, "Второй")
    assert await edit(cluster, first, "Третий") == ru("edit-replaced")
    await cluster.presses(ORGANISER, ru("send-now"))
    assert cluster.screen(ANNA) == "Второй"

    assert has_text(await edit(cluster, first, "Четвёртый"), "edit-already-saved")
    await cluster.presses(ORGANISER, ru("edit-correct"), ru("form-cancel"))
    menu = await send(cluster, "/menu")
    assert await edit(cluster, menu, "Пятый") == ru("edit-ignored")
    await edit(cluster, second, "Шестой")
    await wait(cluster, minutes=11)
    assert cluster.screen(ANNA) == "Второй"


async def test_an_edit_after_sending_offers_the_ordinary_correction(cluster: World) -> None:
    message = await send(cluster, "/announce Взнос\nДо 12 января")
    await cluster.presses(ORGANISER, ru("send-now"))
    offer = await edit(cluster, message, "Взнос\nДо 13 января")
    assert "Взнос\nДо 13 января\nБыло: До 12 января" in offer
    await cluster.presses(ORGANISER, ru("announcement-leave-as-is"))
    assert cluster.screen(ANNA) == "Взнос\nДо 12 января"

    await edit(cluster, message, "Взнос\nДо 14 января")
    await cluster.presses(ORGANISER, ru("record-save-silently"))
    await wait(cluster, minutes=11)
    assert cluster.screen(ANNA).startswith("Взнос\nДо 14 января")

    await edit(cluster, message, "Взнос\nДо 15 января")
    await cluster.presses(ORGANISER, ru("record-save-and-tell"))
    await wait(cluster, minutes=11)
    assert cluster.screen(ANNA).startswith("Исправлен текст объявления\nДо 15 января\n")


async def test_an_edit_mends_an_unsent_message_but_not_a_sent_one(cluster: World) -> None:
    message = await send(cluster, "Приедем вдвоём", ANNA)
    await edit(cluster, message, "Приедем втроём", ANNA)
    await cluster.presses(ANNA, ru("inbox-send"))
    assert await edit(cluster, message, "Не приедем", ANNA) == ru("edit-already-saved")
    assert cluster.labels(ANNA) == [ru("inbox-write"), ru("menu-button")]
    await wait(cluster, minutes=1)
    assert "Приедем втроём" in cluster.screen(ORGANISER)


async def test_no_words_are_kept_beside_the_saved_record(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce Взнос")
    await cluster.presses(ORGANISER, ru("send-now"))
    assert "Взнос" not in str(await cluster.rows("SELECT * FROM typed_messages"))


# Typed and forwarded texts


@pytest.mark.essential
async def test_a_forward_is_announced_with_its_link_and_without_its_author(cluster: World) -> None:
    cluster.telegram.forward(ORGANISER, f"Вот [план]({URL}) на год", author="Ян")
    await cluster.settle()
    assert cluster.screen(ORGANISER).startswith(ru("announcement-offer"))
    await cluster.presses(ORGANISER, ru("shortcut-announce"))
    assert not texts(cluster, ANNA, "план")

    await cluster.presses(ORGANISER, ru("send-now"))
    assert cluster.screen(ANNA) == "Вот план на год"
    assert links(cluster, ANNA) == [URL]


async def test_an_offered_message_keeps_its_file_and_follows_edits(cluster: World) -> None:
    await attach(cluster, "plan.pdf", caption="План на май")
    *_earlier, message, _offer = cluster.telegram.history(ORGANISER)
    await edit(cluster, message["message_id"], "План на июнь")
    await cluster.presses(ORGANISER, ru("shortcut-announce"))
    await edit(cluster, message["message_id"], "План на июль")
    await cluster.presses(ORGANISER, ru("send-now"))
    assert cluster.screen(ANNA) == "План на июль"
    assert file_names(cluster, ANNA) == ["plan.pdf"]


async def test_a_text_after_the_command_leaves_an_earlier_draft_alone(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce Субботник", "/announce Взнос")
    await cluster.presses_keys(ORGANISER, "shortcut-announce", "send-now")
    assert cluster.screen(BORIS) == "Взнос"
    await cluster.says(ORGANISER, "/announce")
    assert "Субботник" in await cluster.presses(ORGANISER, ru("form-resume"))


async def test_a_text_with_a_sign_in_link_is_not_offered_for_announcing(cluster: World) -> None:
    link = cluster.app.context.public_url + WEBSITE_LINK_PATH + "a" * 30
    await cluster.says(ORGANISER, f"Заходите: {link}")
    assert ru("shortcut-announce") not in cluster.labels(ORGANISER)


async def test_an_expired_offer_says_that_nobody_got_the_message(cluster: World) -> None:
    await cluster.says(ANNA, "Приедем вдвоём")
    cluster.clock.tick(days=8)
    await cluster.app.cleanup.purge_expired()
    await cluster.presses(ANNA, ru("inbox-send"))
    assert cluster.alert(ANNA) == ru("inbox-offer-expired")


async def test_a_link_under_a_word_works_in_a_plain_answer(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce Просим прочесть")
    await cluster.presses(ORGANISER, ru("label-announcement_subject"))
    await cluster.says(ORGANISER, f"Наш [план]({URL})")
    await cluster.presses(ORGANISER, ru("send-now"))
    assert cluster.screen(ANNA).startswith(f"Наш план ({URL})")
    assert links(cluster, ANNA) == [URL]
