"""The sandbox's chat in Chromium: messages, buttons, files and links."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.async_api import expect

from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button, send_text, start_chat
from tests.support.scripted_bot import ANNA, IVAN, MARIA, inline_keyboard, make_png

pytestmark = USES_BROWSER_LOOP


async def test_button_press_edits_the_message_in_place(visit, demo):
    page = await start_chat(visit)
    await expect(page.locator(".theirs b")).to_have_text("Здравствуйте!")
    await button(page, "Голосовать").click()
    await expect(page.locator("#toast")).to_have_text("Принято")
    await expect(page.get_by_text("Открыт опрос")).to_be_visible()
    await button(page, ru("ballot-choice-for")).click()
    await expect(page.get_by_text("Ваш голос «за» принят")).to_be_visible()
    await expect(page.locator("#messages > li.theirs")).to_have_count(1)
    await expect(page.locator(".rows")).to_have_count(0)


async def test_alert_needs_dismissing_and_unanswered_button_stays_busy(visit):
    page = await start_chat(visit)
    await button(page, ru("menu-help")).click()
    dialog = page.get_by_role("dialog", name="Вече")
    await expect(dialog).to_contain_text("Обратитесь к организатору.")
    await dialog.get_by_role("button", name="Хорошо").click()
    await expect(dialog).to_be_hidden()
    await button(page, "Молчать").click()
    await expect(button(page, "Молчать")).to_have_attribute("aria-busy", "true")


async def test_click_counts_although_another_button_becomes_busy_during_it(visit):
    page = await start_chat(visit)
    await button(page, "Голосовать").hover()
    await page.mouse.down()
    await button(page, "Молчать").dispatch_event("click")
    await expect(button(page, "Молчать")).to_have_attribute("aria-busy", "true")
    await page.mouse.up()
    await expect(page.get_by_text("Открыт опрос")).to_be_visible()


async def test_tabs_show_different_people_with_unread_counts(visit, demo):
    ivan, maria = await visit(IVAN), await visit(MARIA)
    await expect(maria.get_by_text("вы — Мария Ким")).to_be_visible()
    await maria.get_by_role("button", name="Начать", exact=True).click()
    await expect(maria.get_by_text("Здравствуйте!")).to_be_visible()
    await expect(ivan.get_by_text("Здравствуйте!")).to_be_hidden()
    demo.telegram.start(ANNA)
    row = ivan.locator("#people a", has_text="Анна")
    await expect(row.locator(".unread")).to_have_text("1 непрочитано")
    await row.click()
    await expect(ivan).to_have_url(re.compile(r"person=1001$"))
    await expect(ivan.get_by_text("Здравствуйте!")).to_be_visible()
    await expect(ivan.locator("#people .unread")).to_have_count(0)
    await ivan.go_back()
    await expect(ivan.get_by_text("вы — Иван Ким")).to_be_visible()


async def test_updates_continue_after_the_listening_tab_is_closed(visit, demo):
    first, second = await visit(IVAN), await visit(MARIA)
    await first.close()
    await expect(second.get_by_text("Нет связи")).to_be_hidden()
    demo.telegram.start(MARIA)
    await expect(second.get_by_text("Здравствуйте!")).to_be_visible()


async def test_photos_and_documents_can_be_sent_and_received(visit, tmp_path: Path):
    page = await start_chat(visit)
    await button(page, "Файлы").click()
    photo = page.get_by_role("img", name="Фотография")
    await expect(photo).to_be_visible()
    assert await photo.evaluate("(image) => image.decode().then(() => image.naturalWidth)") == 60
    async with page.expect_download() as download:
        await page.get_by_role("link", name="Повестка.txt").click()
    saved = await download.value
    assert saved.suggested_filename == "Повестка.txt"
    assert Path(await saved.path()).read_text(encoding="utf-8") == "пункт 1"
    for kind, name, answer in (("Файл", "скан.pdf", "document"), ("Фотография", "я.png", "photo")):
        (tmp_path / name).write_bytes(make_png())
        await button(page, "Прикрепить").click()
        async with page.expect_file_chooser() as chooser:
            await page.get_by_role("menuitem", name=kind).click()
        await (await chooser.value).set_files(tmp_path / name)
        await page.get_by_role("dialog").get_by_label(ru("sign-in-signature")).fill(f"вот {name}")
        await page.keyboard.press("Enter")
        await expect(page.get_by_text(f"вот {name}")).to_be_visible()
        await expect(page.get_by_text(f"Эхо: получено: {answer}")).to_be_visible()


async def test_user_and_bot_text_is_escaped(visit, demo):
    page = await start_chat(visit)
    injection = '<img src=x onerror="document.title=1"><b>ООО</b> & "Рога" \u202eтекст'
    await send_text(page, injection)
    await expect(page.get_by_text("Эхо: <img src=x").first).to_be_visible()
    buttons = inline_keyboard([[("<i>кнопка</i>", "yes"), ("сайт", "https://example.org/")]])
    demo.bot.call("sendMessage", chat_id=IVAN, text="<b>и бот</b>", reply_markup=buttons)
    await expect(button(page, "<i>кнопка</i>")).to_be_visible()
    site = page.get_by_role("link", name="сайт", exact=True)
    await expect(site).to_have_attribute("rel", "noopener noreferrer")
    assert await page.locator(".text img, .text i").count() == 0
    await expect(page).to_have_title("Иван Ким · Вече")


async def test_unsafe_link_schemes_are_rejected(visit, demo):
    page = await start_chat(visit)
    module = 'import("/sandbox/page/text.js").then((text) => text.safeUrl(url))'
    for url, expected in (
        ("javascript:alert(1)", None),
        ("data:text/html,x", None),
        ("file:///etc/passwd", None),
        ("example.org/a", "https://example.org/a"),
        ("tel:+73830000000", "tel:+73830000000"),
    ):
        assert await page.evaluate(f"(url) => {module}", url) == expected


@pytest.mark.parametrize(
    "link",
    [
        "https://t.me/veche_sandbox_bot?start=org42",
        "tg://resolve?domain=veche_sandbox_bot&start=org42",
    ],
)
async def test_deep_link_opens_the_chat_with_its_payload(visit, demo, link):
    page = await start_chat(visit)
    demo.bot.call(
        "sendMessage",
        chat_id=IVAN,
        text="Вход",
        reply_markup=inline_keyboard([[(ru("record-open"), link)]]),
    )
    await page.get_by_role("link", name=ru("record-open")).click()
    await button(page, "Начать по ссылке").click()
    await expect(page.get_by_text("Пароль: org42")).to_be_visible()
    await expect(page.get_by_role("textbox", name="Сообщение")).to_be_focused()


async def test_start_parameter_in_the_url_opens_the_right_chat(visit):
    page = await visit(MARIA, "&start=qr7")
    await button(page, "Начать по ссылке").click()
    await expect(page.get_by_text("Пароль: qr7")).to_be_visible()


async def test_user_can_edit_and_reply_to_messages(visit):
    page = await start_chat(visit)
    await send_text(page, "превет")
    await expect(page.get_by_text("Эхо: превет")).to_be_visible()
    await page.keyboard.press("ArrowUp")
    await expect(page.get_by_role("textbox", name="Сообщение")).to_have_value("превет")
    await send_text(page, "привет")
    own_message = page.locator(".own", has_text="привет")
    await expect(own_message).to_contain_text("изменено")
    await page.get_by_text("Эхо: превет").hover()
    await (
        page.locator(".theirs", has_text="Эхо")
        .get_by_role("button", name=ru("inbox-answer"))
        .click()
    )
    await send_text(page, "понял")
    await expect(page.locator(".own", has_text="понял").locator(".quote")).to_contain_text("Эхо")


async def test_user_can_link_a_word_forward_and_share_their_contact(visit, demo):
    page = await start_chat(visit)
    await page.locator("#attach").click()
    await page.get_by_role("menuitem", name="Ссылка под словом").click()
    await page.get_by_label("Слова").fill("план")
    await page.get_by_label("Адрес").fill("https://example.org/plan")
    await page.keyboard.press("Enter")
    await expect(page.locator("#text")).to_have_value("[план](https://example.org/plan)")
    await page.locator("#text").press("Enter")
    link = page.locator(".own").get_by_role("link", name="план")
    await expect(link).to_have_attribute("href", "https://example.org/plan")

    await link.hover()
    await page.locator(".own", has_text="план").get_by_label("Переслать боту").click()
    await expect(page.locator(".own", has_text="Переслано от")).to_contain_text("план")

    await page.locator("#attach").click()
    await page.get_by_role("menuitem", name="Переслать чужое сообщение").click()
    await page.get_by_label("Кто написал").fill("Ян")
    await page.locator("#field-text").fill("Письмо\nиз министерства")
    await page.locator("#dialog .main").click()
    await expect(page.locator(".own", has_text="Переслано от: Ян")).to_contain_text("министерства")


async def test_long_button_label_is_truncated_to_one_line(visit, demo):
    page = await visit(width=390, height=800)
    await page.get_by_role("button", name="Начать", exact=True).click()
    long = "Придёт коллега организации"
    rows = [[(long, "a"), ("Нет", "b"), ("Не знаю", "c")], [("Да", "d")]]
    demo.bot.call("sendMessage", chat_id=IVAN, text="Будете?", reply_markup=inline_keyboard(rows))
    truncated, short = button(page, long), button(page, "Да")
    await expect(truncated).to_be_visible()
    assert (await truncated.bounding_box())["height"] == (await short.bounding_box())["height"]
    is_truncated = "e => e.firstChild.scrollWidth > e.firstChild.clientWidth"
    assert [await locator.evaluate(is_truncated) for locator in (truncated, short)] == [True, False]
