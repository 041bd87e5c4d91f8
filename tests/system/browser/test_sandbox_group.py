"""A group in the sandbox: its buttons, pop-ups and links."""

from __future__ import annotations

import pytest
from playwright.async_api import expect

from bot.sandbox.demo.hints import Hint
from tests.support.labels import ru
from tests.support.sandbox_page import USES_BROWSER_LOOP, button, start_chat
from tests.support.scripted_bot import ANNA, IVAN, SandboxHarness, inline_keyboard

pytestmark = USES_BROWSER_LOOP
BOT_LINK = "https://t.me/veche_sandbox_bot"


@pytest.fixture
def demo(demo: SandboxHarness) -> SandboxHarness:
    """The demo with a group, which its guide offers."""
    demo.telegram.add_group("Правление", [ANNA, IVAN], with_bot=False)
    demo.guide = {"group": Hint(IVAN, is_in_group=True)}
    return demo


@pytest.mark.parametrize("label", ["Ответом", "Ссылкой"])
async def test_card_shows_a_pop_up_or_opens_the_private_chat(visit, demo, label):
    rows = [[("Помощь", "help"), ("Ответом", "private"), ("Ссылкой", f"{BOT_LINK}?start=card")]]
    chat_id = demo.telegram.dialogs(IVAN)[1]["chat_id"]
    demo.telegram.set_bot_status(ANNA, chat_id, "member")
    demo.bot.call("sendMessage", chat_id=chat_id, text="Итог", reply_markup=inline_keyboard(rows))
    page = await visit(None, width=390, height=800)
    await page.get_by_role("button", name="Ответить прямо в группе").click()
    await expect(page.get_by_role("heading", name="Правление")).to_be_visible()
    await expect(button(page, "Прикрепить")).to_be_hidden()
    await button(page, ru("menu-help")).click()
    await expect(page.get_by_role("dialog")).to_contain_text("Обратитесь к организатору.")
    await button(page, "Хорошо").click()
    await page.get_by_text(label).click()
    await button(page, "Начать по ссылке").click()
    await expect(page.get_by_text("Пароль: card")).to_be_visible()
    await page.go_back()
    await expect(page.get_by_role("heading", name="Правление")).to_be_visible()


@pytest.mark.parametrize("title", ["Правление", "Совет"])
async def test_link_adds_the_bot_to_a_chosen_or_a_new_group(visit, demo, title):
    page = await start_chat(visit)
    markup = inline_keyboard([[("Подключить", f"{BOT_LINK}?startgroup=code")]])
    demo.bot.call("sendMessage", chat_id=IVAN, text="Группа", reply_markup=markup)
    await page.get_by_role("link", name="Подключить").click()
    dialog = page.get_by_role("dialog")
    await dialog.get_by_label("Группа").select_option(index=int(title == "Совет"))
    await button(page, "Добавить").click()
    if title == "Совет":
        await dialog.get_by_label("Название").fill(title)
        await button(page, ru("form-send-body")).click()
    await expect(page.get_by_role("heading", name=title)).to_be_visible()
    await expect(page.locator(".own")).to_contain_text("/start@veche_sandbox_bot code")


async def test_a_rich_message_is_shown_with_its_numbers_and_cells(visit, demo):
    page = await start_chat(visit)
    item = {"label": "1.", "blocks": [{"type": "paragraph", "text": ["Ус", {"text": "тав"}]}]}
    table = {"type": "table", "cells": [[{"text": "Аренда"}, {"text": "100"}]]}
    demo.telegram.send_rich(IVAN, [{"type": "list", "items": [item]}, table])
    await expect(page.locator(".own").last).to_contain_text("1. Устав Аренда | 100")
