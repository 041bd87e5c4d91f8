"""Of an answer only what was written now reaches the organisers, whatever program wrote it."""

from __future__ import annotations

import pytest

from bot.channels.email.reply_text import extract_reply, html_to_text

SAID = "Придём вдвоём.\n\nМожно ли приехать к 11:00?"
ENDINGS = {
    "Gmail": "пн, 2 мар. 2026 г. в 10:00, Кластер <c@example.org>:\n\n> Собрание\n> Ответить",
    "Gmail, broken": "On Mon, Mar 2, 2026 at 10:00 AM Кластер <\nc@example.org> wrote:\n> Собрание",
    "Mail.ru": "Понедельник, 2 марта 2026, 10:00 +07:00 от Кластер <c@example.org>:\n\nСобрание",
    "Яндекс": '02.03.2026, 10:00, "Кластер" <c@example.org>:\n\nСобрание\n12 марта',
    "Thunderbird": "02.03.2026 10:00, Кластер пишет:\n> Собрание",
    "Apple": "2 марта 2026 г., в 10:00, Кластер <c@example.org> написал(а):\n\n> Собрание",
    "Outlook": "____________________\nОт: Кластер\nОтправлено: 2 марта\nКому: я\n\nСобрание",
    "Outlook at a desk": "From: Cluster <c@example.org>\nSent: Monday\nTo: me\n\nAssembly",
    "an older one": "-----Original Message-----\nFrom: Cluster",
    "a signature": "--\nИван Петров\n+7 383 000-00-00",
    "a farewell": "С уважением,\nИван Петров\nглавный инженер\nООО «Луч»",
    "a telephone": "Отправлено с iPhone\n\n> 2 марта 2026 г., в 10:00, Кластер написал(а):",
    "nothing": "",
}


@pytest.mark.parametrize("program", ENDINGS)
def test_what_is_quoted_and_signed_stays_out(program: str) -> None:
    assert extract_reply(f"{SAID}\n\n{ENDINGS[program]}\n") == SAID


def test_an_answer_below_or_among_the_quotation_is_kept() -> None:
    letter = "2 марта 2026 г., в 10:00, Кластер написал(а):\n> Придёте?\nДа.\n> Сколько вас?\nДвое."
    assert extract_reply(letter) == "Да.\nДвое."


@pytest.mark.parametrize(
    "said",
    [
        "Предлагаем повестку:\n1. Устав\n2. Разное",
        "В 10:00 удобно. Адрес для связи: ann@example.org",
        "Вопросов два:\nкогда и где?",
    ],
)
def test_what_only_looks_like_a_quotation_is_kept(said: str) -> None:
    assert extract_reply(said) == said


def test_a_letter_of_html_alone_is_read() -> None:
    page = (
        "<html><head><style>p {color: red}</style></head><body><p>Придём<br>вдвоём.</p>"
        "<div>пн, 2 мар. 2026 г. в 10:00, Кластер &lt;c@example.org&gt;:</div>"
        "<blockquote><p>Собрание <img src='x'> в зале</p></blockquote></body></html>"
    )
    assert extract_reply(html_to_text(page)) == "Придём\nвдвоём."


@pytest.mark.parametrize(
    "piece", ["<style ", "<blockquote>", "<!-- ", "\n", " \n", "1 <@", "От: я\n"]
)
def test_no_letter_keeps_everybody_waiting(piece: str) -> None:
    """Read at a glance, or this test does not end: such letters took the time of their square."""
    endless = piece * 1_000_000
    extract_reply(html_to_text(endless))
    extract_reply(endless)
