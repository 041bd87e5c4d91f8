"""Converting a message's Telegram HTML into web page markup."""

from __future__ import annotations

import re
from zoneinfo import ZoneInfo

import pytest

from bot.channels.web.markup import to_page_html
from bot.framework.i18n import Language, Translator
from bot.framework.phones import contact_text
from bot.framework.screen import Linkified, Markup, Value


@pytest.mark.parametrize(
    ("value", "links"),
    [
        (Linkified("Зал (https://x.example/j?a=1&b=2)."), ["https://x.example/j?a=1&amp;b=2"]),
        (Linkified('https://x.example/"onclick="x'), ["https://x.example/"]),
        (Linkified("javascript://x"), []),
        (Markup('<a href="https://x.example">https://y.example</a>'), ["https://x.example"]),
        (Markup("Отправьте /help"), ["/c/help"]),
        ("ООО https://x.example/login /help", []),
        ("ООО (https://x.example/login) +7 (913) 000-00-01", []),
        ("anna.k@x.example", []),
        (Markup("<pre>ООО https://x.example/login</pre>"), []),
        (contact_text("+7 (913) 000-00-01"), ["tel:+79130000001"]),
        (contact_text("https://x.example, anna.k@x.example"), ["mailto:anna.k@x.example"]),
        ("ИНН 5499000018", []),
    ],
)
def test_contacts_and_trusted_urls_become_links(value: Value, links: list[str]) -> None:
    html = Translator(ZoneInfo("UTC")).to_html(value, Language.RU)
    assert re.findall(r'href="([^>]*)">', to_page_html(html, translate=str)) == links


def test_user_text_cannot_inject_html() -> None:
    page = to_page_html('Имя: <script>x</script>\nКто: <img src=x onerror="x">', translate=str)
    assert "<script" not in page
    assert "<img" not in page


def test_command_of_a_section_is_a_link_with_its_name() -> None:
    page = to_page_html("См. /roadmap.", translate={"menu-roadmap": "Дорожная карта"}.get)
    assert page == 'См. <a href="/c/roadmap">Дорожная карта</a>.'
