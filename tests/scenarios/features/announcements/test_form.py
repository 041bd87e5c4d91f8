"""Writing an announcement in the chat: text, files, audience and time."""

from __future__ import annotations

import pytest

from bot.sandbox.telegram.api_objects import attachment_fields
from bot.sandbox.telegram.models import Upload
from tests.support.labels import en, ru
from tests.support.presses import press_label
from tests.support.steps.announcements import (
    ANNA,
    ANNOUNCEMENT_TEXT,
    BORIS,
    ORGANISER,
    compose_announcement,
    set_up_audience,
)
from tests.support.steps.records import (
    ANNAS_ORGANISATION,
    BORISS_ORGANISATION,
    NOTICE,
    ONLY_ANNA,
    add_organisations,
    announce,
    attach,
    delete,
    edit,
    file_names,
    formatting,
    make_former,
    open_card,
    pdf,
    send_formatted,
    texts,
    wait,
)
from tests.support.world import World


@pytest.fixture
async def cluster(world: World) -> World:
    await set_up_audience(world)
    return world


@pytest.mark.essential
async def test_a_text_and_one_press_send_it_to_everybody_now(cluster: World) -> None:
    review = await compose_announcement(cluster)
    assert review == (f"Отправить объявление?\n📣 {NOTICE}\nВсем участникам: 2 организации, сразу.")
    answers = await cluster.presses(ORGANISER, ru("form-correct-rest"))
    assert ru("label-announcement_groups") not in answers, "no group is linked"
    await cluster.presses(ORGANISER, ru("form-complete"))
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)

    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert cluster.screen(ANNA) == cluster.screen(BORIS) == NOTICE
    assert cluster.labels(ANNA) == [ru("inbox-write")]


async def test_double_press_after_a_restart_sends_it_once(cluster: World) -> None:
    await compose_announcement(cluster)
    restarted = await cluster.restart()
    review_id = restarted.find_message_with_button(ORGANISER, ru("form-send-announcement"))
    for _ in range(2):
        press_label(restarted.telegram, ORGANISER, review_id, ru("form-send-announcement"))
    await wait(restarted)
    assert texts(restarted, ANNA, ANNOUNCEMENT_TEXT) == [NOTICE]


@pytest.mark.essential
async def test_a_member_cannot_announce(cluster: World) -> None:
    assert "недоступна" in await cluster.says(ANNA, "/announce")
    await cluster.presses(ANNA, ru("menu-messages"))
    assert await cluster.all_labels(ANNA) == [ru("inbox-write"), ru("menu-button")]


async def test_everybody_reads_it_in_their_own_language(cluster: World) -> None:
    for person in (ORGANISER, BORIS):
        await cluster.says(person, "/language")
        await cluster.presses(person, ru("language-en"))
    await compose_announcement(cluster)
    await cluster.presses(ORGANISER, en("form-send-announcement"))
    assert cluster.labels(ANNA) == [ru("inbox-write")]
    assert cluster.labels(BORIS) == [en("inbox-write")]


# The text


async def test_formatting_is_kept_and_typed_tags_are_text(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await send_formatted(cluster, "Важно: <b>срок</b> до 5 июля", bold="Важно", italic="5 июля")
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert cluster.screen(ANNA).startswith("Важно: <b>срок</b> до 5 июля")
    assert formatting(cluster, ANNA)[:2] == [("bold", "Важно"), ("italic", "5 июля")]


async def test_the_longest_text_passes_every_screen(cluster: World) -> None:
    assert "знаков на 1." in await compose_announcement(cluster, "ж" * 3801)
    await wait(cluster)  # or it would be the rest of the same paste
    await cluster.says(ORGANISER, "ж" * 3800)
    await attach(cluster, *(f"{'приложение ' * 5}{n}.pdf" for n in range(10)))
    await cluster.presses(ORGANISER, ru("label-announcement_confirm"), ru("form-send-announcement"))
    await wait(cluster, minutes=1)
    assert cluster.screen(ANNA).startswith("ж" * 3800)

    await edit(cluster, ru("record-save-and-tell"), text="щ" * 3800)
    await wait(cluster, minutes=10)
    assert len(texts(cluster, ANNA, "щ" * 3800)) == 1, "the correction, which shrinks the notice"


async def test_the_rest_of_a_text_that_telegram_split_is_not_taken(cluster: World) -> None:
    await compose_announcement(cluster, "Слово " * 1000)
    assert not texts(cluster, ORGANISER, "Отправить объявление?")
    assert ANNOUNCEMENT_TEXT in await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)


async def test_a_sticker_is_not_a_text(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    cluster.telegram.send_sticker(ORGANISER)
    await cluster.settle()
    assert cluster.screen(ORGANISER).startswith("Здесь нужен ответ текстом")


async def test_a_left_draft_is_offered_and_not_mixed_with_a_new_one(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await attach(cluster, "old.pdf", caption="Субботник")
    await cluster.says(ORGANISER, "/menu")
    cluster.clock.tick(days=7)
    await cluster.says(ORGANISER, "/announce")
    assert (
        "Субботник\nВсем участникам: 2 организации, сразу.\n\nФайлы: old.pdf"
        in await cluster.presses(ORGANISER, ru("form-resume"))
    )
    await cluster.says(ORGANISER, "/announce")
    await cluster.presses(ORGANISER, ru("form-start-over"), ru("form-yes-start-over"))
    assert "old.pdf" not in await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)


# Files


@pytest.mark.essential
async def test_a_caption_becomes_the_text_that_follows_the_file(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await attach(cluster, "agenda.pdf", caption=ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    file, notice = cluster.messages(ANNA)[-2:]
    assert (file["document"]["file_name"], notice["text"]) == ("agenda.pdf", NOTICE)


async def test_files_sent_first_wait_for_the_text(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    prompt = await attach(cluster, "1.pdf", "2.pdf")
    assert prompt.startswith("Что объявить?")
    assert prompt.endswith("Файлы: 1.pdf, 2.pdf")
    await cluster.sends_file(ORGANISER, "3.jpg", b"x", mime="image/jpeg", as_photo=True)
    await cluster.says(ORGANISER, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    await wait(cluster)
    kinds = [message["kind"] for message in cluster.messages(ANNA)[-4:]]
    assert kinds == ["photo", "document", "document", "text"]


async def test_an_album_gets_one_reply_and_arrives_as_an_album(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    before = len(cluster.messages(ORGANISER))
    photos = [Upload(f"{n}.jpg", b"x", "image/jpeg") for n in range(3)]
    cluster.telegram.send_album(ORGANISER, photos, caption=ANNOUNCEMENT_TEXT)
    await cluster.settle()
    assert len(cluster.messages(ORGANISER)) == before + 1

    await cluster.presses(ORGANISER, ru("form-send-announcement"))
    *album, notice = cluster.messages(ANNA)[-4:]
    assert [(m["kind"], m["text"]) for m in album] == [("photo", "")] * 3
    assert len({m["media_group_id"] for m in album}) == 1
    assert notice["text"] == NOTICE


async def test_an_album_survives_any_order_repeats_and_a_restart(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    telegram = cluster.telegram
    chat = telegram.open_chat(ORGANISER, None)
    first, second, third = parts = [telegram.new_message(chat, ORGANISER) for _ in range(3)]
    for number, part in enumerate(parts, 1):
        file = telegram.save_file(pdf(f"{number}.pdf"), "document")
        part.kind, part.content = "document", attachment_fields(file) | {"media_group_id": "77"}
    first.text = ANNOUNCEMENT_TEXT
    telegram.deliver(chat, third)
    await cluster.settle()
    restarted = await cluster.restart()
    for part in (second, third, first, second):
        telegram.notify_bot(chat, part, kind="message")
    await restarted.settle()
    await restarted.presses(ORGANISER, ru("form-send-announcement"))
    assert sorted(file_names(restarted, ANNA)) == ["1.pdf", "2.pdf", "3.pdf"]
    assert restarted.screen(ANNA) == NOTICE


async def test_the_eleventh_file_is_refused_and_a_wrong_one_taken_out(cluster: World) -> None:
    await compose_announcement(cluster)
    names = [f"{n}.pdf" for n in range(10)]
    await attach(cluster, *names)
    cluster.clock.tick(minutes=1)
    assert "не больше 10 файлов" in await attach(cluster, "extra.pdf")
    await cluster.presses(
        ORGANISER,
        "0.pdf",
        ru("form-complete"),
        ru("form-send-announcement"),
    )
    await wait(cluster)
    assert file_names(cluster, ANNA) == names[1:]


# The audience


async def test_only_ticked_organisations_get_it_and_can_read_it(cluster: World) -> None:
    await compose_announcement(cluster)
    await cluster.presses(
        ORGANISER,
        ru("label-announcement_audience"),
        ru("announcement-audience-0"),
        BORISS_ORGANISATION,
    )
    assert f"✓ {BORISS_ORGANISATION}" in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, BORISS_ORGANISATION)
    await cluster.presses(ORGANISER, ru("form-complete"))
    assert cluster.alert(ORGANISER) == ru("form-not-answered")
    assert "Выбранным организациям: 1 организация" in await cluster.presses(
        ORGANISER, ANNAS_ORGANISATION, ru("form-complete")
    )
    await cluster.presses(ORGANISER, ru("form-send-announcement"))

    assert cluster.screen(ANNA) == NOTICE
    await open_card(cluster, person=BORIS)
    assert cluster.alert(BORIS) == "Это объявление адресовано не вам."
    assert "Объявлений пока нет" in await cluster.presses(BORIS, ru("menu-messages"))
    assert not texts(cluster, BORIS, ANNOUNCEMENT_TEXT)


async def test_ticks_are_kept_across_pages(cluster: World) -> None:
    await add_organisations(cluster, *(f"Завод {n}" for n in range(1, 12)))
    await compose_announcement(cluster)
    assert "Страница 1 из 2" in await cluster.presses(
        ORGANISER, ru("label-announcement_audience"), ru("announcement-audience-0")
    )
    assert BORISS_ORGANISATION not in cluster.labels(ORGANISER)
    await cluster.presses(ORGANISER, "Завод 2")
    await cluster.presses_keys(ORGANISER, "page-later-arrow")
    await cluster.presses(ORGANISER, BORISS_ORGANISATION)
    assert f"✓ {BORISS_ORGANISATION}" in cluster.labels(ORGANISER), "the page stays"
    assert len(cluster.messages(ORGANISER)[-1]["buttons"]) <= 6
    review = await cluster.presses(ORGANISER, ru("form-complete"))
    assert f"Организации: {BORISS_ORGANISATION}, Завод 2\n" in review


async def test_typing_ticks_clear_names_and_filters_by_the_others(cluster: World) -> None:
    await add_organisations(cluster, "Завод Альфа", "Завод Бета", "Бета")
    await compose_announcement(cluster)
    await cluster.presses(
        ORGANISER, ru("label-announcement_audience"), ru("announcement-audience-0")
    )
    assert "«гамма» нет в списке" in await cluster.says(ORGANISER, "имплант, гамма")

    picker = await cluster.says(ORGANISER, "имплант, стериупак\nбета")
    assert f"Выбрано: {ANNAS_ORGANISATION}, {BORISS_ORGANISATION}, Бета" in picker
    assert "Подходят 2 варианта" in await cluster.says(ORGANISER, "завод")
    assert cluster.labels(ORGANISER)[:2] == ["Завод Альфа", "Завод Бета"]
    review = await cluster.presses(ORGANISER, "Завод Альфа", ru("form-complete"))
    assert "Выбранным организациям: 4 организации, сразу" in review
    assert review.endswith("Не получат (2): Бета\nЗавод Альфа")


async def test_the_only_organisation_is_taken_unasked(cluster: World) -> None:
    await make_former(cluster, BORISS_ORGANISATION)
    await compose_announcement(cluster)
    review = await cluster.presses(
        ORGANISER, ru("label-announcement_audience"), ru("announcement-audience-0")
    )
    assert review.endswith(f"Организации: {ANNAS_ORGANISATION}")


async def test_an_organisation_that_left_before_submission_is_asked_about(cluster: World) -> None:
    await compose_announcement(cluster)
    await cluster.presses(
        ORGANISER,
        *ONLY_ANNA,
        ru("label-announcement_recipients"),
        BORISS_ORGANISATION,
        ru("form-complete"),
    )
    await make_former(cluster, BORISS_ORGANISATION)
    picker = await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert "Одного из выбранных вариантов больше нет" in picker
    assert f"Выбрано: {ANNAS_ORGANISATION}" in picker
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    await cluster.presses(ORGANISER, ru("form-complete"), ru("form-send-announcement"))
    assert cluster.screen(ANNA) == NOTICE


# The time


async def schedule(world: World, when: str) -> str:
    await compose_announcement(world)
    await world.presses(ORGANISER, ru("label-announcement_send_at"))
    await world.says(ORGANISER, when)
    return await world.presses(ORGANISER, ru("form-send-announcement"))


async def test_a_scheduled_one_is_hidden_until_it_goes_after_a_restart(cluster: World) -> None:
    card = await schedule(cluster, "03.03.2026 10:00")
    assert "Объявление уйдёт 3 марта, 10:00" in card
    restarted = await cluster.restart()
    await wait(restarted, hours=23, minutes=59)
    await open_card(restarted, person=ANNA)
    assert "Объявлений пока нет" in await restarted.presses(ANNA, ru("menu-messages"))
    assert not texts(restarted, ANNA, ANNOUNCEMENT_TEXT)
    await wait(restarted, minutes=1)
    assert restarted.screen(ANNA) == NOTICE


async def test_a_scheduled_one_can_be_moved_and_then_sent_at_once(cluster: World) -> None:
    await schedule(cluster, "03.03.2026 10:00")
    await cluster.presses(ORGANISER, ru("record-edit"), ru("label-announcement_send_at"))
    await cluster.says(ORGANISER, "04.03.2026 10:00")
    await cluster.presses(ORGANISER, ru("record-save"))
    await wait(cluster, days=1, hours=1)
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    await edit(cluster, ru("label-announcement_send_at"), ru("send-time-now"))
    assert cluster.screen(ANNA) == NOTICE
    await wait(cluster, days=2)
    assert texts(cluster, ANNA, ANNOUNCEMENT_TEXT) == [NOTICE]


async def test_nobody_hears_of_a_scheduled_one_that_is_deleted(cluster: World) -> None:
    before = texts(cluster, ANNA)
    await schedule(cluster, "03.03.2026 10:00")
    await delete(cluster)
    await wait(cluster, days=2)
    assert texts(cluster, ANNA) == before


async def test_a_time_that_passes_in_the_review_is_asked_again(cluster: World) -> None:
    await compose_announcement(cluster)
    await cluster.presses(ORGANISER, ru("label-announcement_send_at"))
    await cluster.says(ORGANISER, "02.03.2026 11:00")
    cluster.clock.tick(hours=2)
    assert "Когда отправить?" in await cluster.presses(ORGANISER, ru("form-send-announcement"))
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)


async def test_a_message_or_caption_at_the_review_continues_the_text(cluster: World) -> None:
    await compose_announcement(cluster, "Первый абзац")
    await cluster.says(ORGANISER, "Второй абзац")
    await attach(cluster, "agenda.pdf", caption="Третий абзац")
    await cluster.presses(ORGANISER, ru("announcement-send-together"))
    assert cluster.screen(ANNA).endswith("Первый абзац\nВторой абзац\n\nТретий абзац")
    assert file_names(cluster, ANNA) == ["agenda.pdf"]


async def test_files_of_one_name_are_told_apart(cluster: World) -> None:
    await compose_announcement(cluster)
    await attach(cluster, "scan.pdf", "scan.pdf")
    await cluster.presses(ORGANISER, ru("label-announcement_files"))
    assert cluster.keyboard(ORGANISER)[0] == ["1. Убрать", "2. Убрать"]


async def test_files_outlast_the_erasure_of_their_sender(cluster: World) -> None:
    await announce(cluster, files=("agenda.pdf",))
    await cluster.says(ORGANISER, "/forget")
    await cluster.presses(ORGANISER, cluster.labels(ORGANISER)[0])
    assert "agenda.pdf" in await open_card(cluster, person=ANNA)


async def test_a_further_text_is_set_apart_and_can_stand_alone(cluster: World) -> None:
    await cluster.says(ORGANISER, "/announce")
    await attach(cluster, "agenda.pdf", caption="Сбор в среду, в большом зале")
    review = await cluster.says(ORGANISER, "Сбор в среду")
    assert review.index("в большом зале") < review.index("Добавлено в конец:\nСбор в среду\n")
    assert not any(
        b.get("style") for row in cluster.messages(ORGANISER)[-1]["buttons"] for b in row
    )

    await cluster.presses_keys(ORGANISER, "announcement-keep-new-text", "send-now")
    assert cluster.screen(ANNA) == "Сбор в среду"
    assert file_names(cluster, ANNA) == ["agenda.pdf"]


async def test_review_has_named_buttons_that_do_not_move(cluster: World):
    await compose_announcement(cluster, "Зал меняется")
    keyboard = [
        ["Отправить сейчас"],
        ["Текст", "Кому", "Когда"],
        ["Файлы"],
        ["Подтверждение прочтения"],
        ["Изменить другое", "Отмена"],
    ]
    assert cluster.keyboard(ORGANISER) == keyboard

    review = await cluster.presses(ORGANISER, ru("label-announcement_confirm"))

    assert "Кнопки ответа: Прочитано" in review
    keyboard[3] = ["✓ Подтверждение прочтения"]
    assert cluster.keyboard(ORGANISER) == keyboard


@pytest.mark.parametrize(("language", "example"), [(ru, "завтра в 10"), (en, "tomorrow at 10")])
async def test_the_example_of_a_time_works(cluster: World, language, example: str) -> None:
    await cluster.says(ORGANISER, "/language")
    await cluster.presses(ORGANISER, language(f"language-{language.__name__}"))
    await compose_announcement(cluster)
    assert example in await cluster.presses(ORGANISER, language("label-announcement_send_at"))
    assert ANNOUNCEMENT_TEXT in await cluster.says(ORGANISER, example)
    assert "10:00" in cluster.labels(ORGANISER)[0]


async def test_when_on_the_review_puts_it_off_until_the_morning(cluster: World) -> None:
    cluster.clock.tick(hours=13)
    await compose_announcement(cluster)
    await cluster.presses_keys(ORGANISER, "label-announcement_send_at")
    await cluster.says(ORGANISER, "завтра в 9")
    assert "уйдёт 3 марта, 09:00" in await cluster.presses(ORGANISER, "Отправить 3 марта")
    await wait(cluster, hours=9, minutes=59)
    assert not texts(cluster, ANNA, ANNOUNCEMENT_TEXT)
    await wait(cluster, minutes=1)
    assert cluster.screen(ANNA) == NOTICE


async def test_arrows_of_a_form_stand_apart_from_the_ways_out(cluster: World) -> None:
    await add_organisations(cluster, *(f"Завод {n}" for n in range(1, 22)))
    await compose_announcement(cluster)
    await cluster.presses_keys(
        ORGANISER, "label-announcement_audience", "announcement-audience-0", "page-later-arrow"
    )

    assert [ru("page-earlier-arrow"), ru("page-later-arrow")] in cluster.keyboard(ORGANISER)


async def test_a_name_with_a_comma_does_not_read_as_two(cluster: World) -> None:
    ministry = "Министерство промышленности, торговли и развития"
    await add_organisations(cluster, ministry)
    await compose_announcement(cluster)
    await cluster.presses_keys(ORGANISER, "label-announcement_audience", "announcement-audience-0")

    picker = await cluster.presses(ORGANISER, ANNAS_ORGANISATION, ministry)

    assert f"{ANNAS_ORGANISATION}; {ministry}" in picker
