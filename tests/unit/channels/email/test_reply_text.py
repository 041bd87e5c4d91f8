"""Only our own quoted email is removed from a reply."""

from __future__ import annotations

from textwrap import fill, indent
from urllib.parse import quote

import pytest

from bot.channels.email.html_text import html_to_text
from bot.channels.email.rendering import render_email
from bot.channels.email.reply_text import remove_quotation
from bot.framework.rendered import RenderedBlock, RenderedButton, RenderedScreen
from tests.support.email_frames import FRAME
from tests.support.labels import ru

OURS = render_email(
    RenderedScreen(
        "",
        blocks=(
            RenderedBlock("heading", "Собрание"),
            RenderedBlock("text", "Придёте?\nСколько вас?"),
        ),
        actions=(RenderedButton(ru("rsvp-coming"), "r:1"),),
    ),
    FRAME,
    to_url=lambda _data: "https://cluster.example/meetings/1",
)
QUOTED = indent(OURS.text, "> ")
US = ("Кластер", "c@example.org")
SAFE_LINK = "https://eur03.safelinks.protection.outlook.com/?url={}&amp;data=05%7C02&amp;reserved=0"
OUR_LINK = "https://cluster.example/p/r:1"
ATTRIBUTIONS = (
    "> 2 марта 2026 г., в 10:00, Кластер <c@example.org> написал(а):\n> \n> \ufeff",
    "On Mon, Mar 2, 2026 at 10:00 AM Cluster <\nc@example.org> wrote:",
    '--------\nКому: я;\nТема: Собрание;\n02.03.2026, 10:00, "Кластер" <c@example.org>:',
    "пн, 2 мар. 2026 г. в 10:00, Кластер <c@example.org>:",
    "On Mon, Mar 2, 2026 at 10:00 AM Кластер <c@example.org> wrote:",
    ">Понедельник, 2 марта 2026, 10:00 +07:00 от Кластер <c@example.org>:",
    "02.03.2026 10:00, Кластер пишет:",
    "____________________\nОт: Кластер\nОтправлено: 2 марта\nКому: я",
    "-----Original Message-----\nFrom: Cluster <c@example.org>",
    "",
)
QUOTATIONS = (
    OURS.text,
    QUOTED,
    indent(fill(OURS.text, 35), "> "),
    f" | \n{OURS.text}\n | \n  |",
    f"{QUOTED}\n> <https://cluster.example/meetings/1>",
    html_to_text(f"<blockquote>{OURS.html}</blockquote>"),
    html_to_text(OURS.html.replace(OUR_LINK, SAFE_LINK.format(quote(OUR_LINK, safe="")))),
)


@pytest.mark.parametrize(
    "text",
    [
        "Буду очно",
        "Собрание",
        "Едем вдвоём.\nОт: ООО «Лад» будет Орлова, от филиала Громов",
        "Добрый день.\nПеренесите на 17.03.2026 в 11:00, вот что директор пишет:",
        "Спасибо, Кластер!",
        "Тема: смета\nДата: 5 марта",
        "Буду очно.\n\nС уважением,\nАнна\n\nP.S. Доверенность Орлова отозвана.",
        "Добрый день!\nПо пункту 3 наш юрист пишет:\nсмету утверждать нельзя.",
        "---------- Forwarded message ---------\nFrom: Юрист\nDate: 2 марта\n\n> Нельзя.",
        "Да.\n--\nИван Петров\nОтправлено с iPhone",
    ],
)
def test_everything_but_our_email_is_kept(text: str) -> None:
    assert remove_quotation(text, OURS.text, US) == remove_quotation(text, "", US) == text
    for attribution in ATTRIBUTIONS:
        for quotation in QUOTATIONS:
            assert remove_quotation(f"{text}\n\n{attribution}\n{quotation}", OURS.text, US) == text
            assert remove_quotation(f"{text}\n{attribution}\n{quotation}", OURS.text, US) == text
            assert remove_quotation(f"{attribution}\n{quotation}\n\n{text}", OURS.text, US) == text


@pytest.mark.parametrize("answer", ["\nДа.", " Да.", "\n> Да.", "\n+", "\nhttps://lad.example"])
def test_answers_between_quoted_lines_keep_their_questions(answer: str) -> None:
    text = QUOTED.replace("Придёте?", f"Придёте?{answer}")
    assert remove_quotation(text, OURS.text, US) == text


@pytest.mark.parametrize("piece", ["\n", " ", "1", "2026 1:00", "-", "http://", "Собрание\n"])
def test_pathological_input_does_not_hang(piece: str) -> None:
    """A parser that takes quadratic time on this input hits the test time-out."""
    assert remove_quotation(f"{piece * 200_000}!\n{QUOTED}", OURS.text, US).endswith("!")
