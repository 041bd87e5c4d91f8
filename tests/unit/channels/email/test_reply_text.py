"""Stripping quotations and signatures from replies written in various mail clients."""

from __future__ import annotations

import pytest

from bot.channels.email.reply_text import extract_reply, html_to_text

REPLY_TEXT = "Придём вдвоём.\n\nМожно ли приехать к 11:00?"
ENDINGS = {
    "Gmail": "пн, 2 мар. 2026 г. в 10:00, Кластер <c@example.org>:\n\n> Собрание\n> Ответить",
    "Gmail, broken": "On Mon, Mar 2, 2026 at 10:00 AM Кластер <\nc@example.org> wrote:\n> Собрание",
    "Mail.ru": "Понедельник, 2 марта 2026, 10:00 +07:00 от Кластер <c@example.org>:\n\nСобрание",
    "Яндекс": '02.03.2026, 10:00, "Кластер" <c@example.org>:\n\nСобрание\n12 марта',
    "Thunderbird": "02.03.2026 10:00, Кластер пишет:\n> Собрание",
    "Apple": "2 марта 2026 г., в 10:00, Кластер <c@example.org> написал(а):\n\n> Собрание",
    "Outlook": "____________________\nОт: Кластер\nОтправлено: 2 марта\nКому: я\n\nСобрание",
    "Outlook desktop": "From: Cluster <c@example.org>\nSent: Monday\nTo: me\n\nAssembly",
    "an older one": "-----Original Message-----\nFrom: Cluster",
    "a signature": "--\nИван Петров\n+7 383 000-00-00",
    "a farewell": "С уважением,\nИван Петров\nглавный инженер\nООО «Луч»",
    "a telephone": "Отправлено с iPhone\n\n> 2 марта 2026 г., в 10:00, Кластер написал(а):",
    "nothing": "",
}


@pytest.mark.parametrize("mail_client", ENDINGS)
def test_quotation_and_signature_are_removed(mail_client: str) -> None:
    assert extract_reply(f"{REPLY_TEXT}\n\n{ENDINGS[mail_client]}\n") == REPLY_TEXT


def test_inline_answers_are_preserved() -> None:
    body = "2 марта 2026 г., в 10:00, Кластер написал(а):\n> Придёте?\nДа.\n> Сколько вас?\nДвое."
    assert extract_reply(body) == "Да.\nДвое."


@pytest.mark.parametrize(
    "text",
    [
        "Предлагаем повестку:\n1. Устав\n2. Разное",
        "В 10:00 удобно. Адрес для связи: ann@example.org",
        "Вопросов два:\nкогда и где?",
    ],
)
def test_text_resembling_a_quotation_is_preserved(text: str) -> None:
    assert extract_reply(text) == text


def test_html_only_email_is_converted_to_text() -> None:
    page = (
        "<html><head><style>p {color: red}</style></head><body><p>Придём<br>вдвоём.</p>"
        "<div>пн, 2 мар. 2026 г. в 10:00, Кластер &lt;c@example.org&gt;:</div>"
        "<blockquote><p>Собрание <img src='x'> в зале</p></blockquote></body></html>"
    )
    assert extract_reply(html_to_text(page)) == "Придём\nвдвоём."


@pytest.mark.parametrize(
    "piece", ["<style ", "<blockquote>", "<!-- ", "\n", " \n", "1 <@", "От: я\n"]
)
def test_pathological_input_does_not_hang(piece: str) -> None:
    """A parser that takes quadratic time on this input hits the test time-out."""
    huge_body = piece * 1_000_000
    extract_reply(html_to_text(huge_body))
    extract_reply(huge_body)
