"""Secret links and codes are recognised in texts and files, however they are written."""

from __future__ import annotations

from collections.abc import Callable
from email.message import EmailMessage
from urllib.parse import quote

import pytest

from bot.lib.credentials import (
    list_possible_tokens,
    mask_emailed_signatures,
    mask_tokens,
    quotes_our_email,
    read_file_for_search,
)
from bot.lib.redaction import redact_tokens

SECRET = "Qx7_k-9ZpL2mWv8RtY4bNc"
LINKS = [
    f"https://cluster.example/login/link/{SECRET}0123456789",
    f"https://t.me/cluster_bot?start={SECRET}",
    f"tg://resolve?domain=cluster_bot&start={SECRET}",
    f"https://cluster.example/c/start/{SECRET}",
    f"https://cluster.example/login?next=/c/start/{SECRET}",
    f"/start {SECRET}",
    f"https://cluster.example/e/1.meeting.2.740000.key{'0a1b' * 8}/meetings/2",
]
LETTER = "Здравствуйте!\nОдноразовый код: 12345678\nНикому его не сообщайте."
OUR_TOKENS = {SECRET, f"{SECRET}0123456789"}


def mask_secret_links(text: str) -> str:
    return mask_tokens(mask_emailed_signatures(text), OUR_TOKENS.__contains__)


def file_has_credentials(content: bytes) -> bool:
    text = read_file_for_search(content)
    return quotes_our_email(text) or not OUR_TOKENS.isdisjoint(list_possible_tokens(text))


@pytest.mark.parametrize("link", LINKS)
@pytest.mark.parametrize(
    "disguise",
    [
        str,
        lambda link: "https://safe.example/?url=" + quote(link, safe="") + "&data=1",
        lambda link: quote(quote(link, safe=""), safe=""),
        lambda link: "".join(f"%{ord(character):02X}" for character in link),
        lambda link: link.replace("/", "\\/"),
        lambda link: f'<a href="{link}">здесь</a>',
    ],
)
def test_encoded_link_is_masked(link: str, disguise: Callable[[str], str]) -> None:
    masked = mask_secret_links(f"Вот: {disguise(link)}, спасибо")
    assert "…" in masked
    assert SECRET[-8:] not in masked
    assert masked.endswith(", спасибо")


@pytest.mark.parametrize("link", LINKS)
@pytest.mark.parametrize("gap", ["\n", "\r\n> > ", "=\n", " ", "\u200b"])
def test_link_is_masked_wherever_it_is_wrapped(link: str, gap: str) -> None:
    for position in range(1, len(link)):
        masked = mask_secret_links(link[:position] + gap + link[position:])
        assert "…" in masked, position


@pytest.mark.parametrize(
    "text",
    [
        "https://t.me/cluster_bot?start=email and then press the OK",
        "https://t.me/cluster_bot?start=email\nsomethingverylong",
        "https://video.example/watch?start=120",
        "https://t.me/expo_bot?start=zdravookhranenie_2026a",
        "https://fond.example/start/medtech-2026-usloviya1/",
        "https://expo.example/login/link/registration",
        "https://calendar.example/?start=2026-03-12\nMedtech Forum 2026",
        "Turkey 1200 1350 1410 1520 1600 1710 1850 1900",
        "1. Key 2019 2020 2021 2022 2023 2024 2025 2026",
        "Press /start and then do as you are told",
        "https://cluster.example/login?next=/meetings/2",
    ],
)
def test_ordinary_text_is_left_alone(text: str) -> None:
    assert mask_secret_links(text) == text


@pytest.mark.parametrize("charset", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "cp1251"])
@pytest.mark.parametrize("text", [LETTER, LINKS[0], "<p>Одноразовый код: <b>12345678</b></p>"])
def test_text_file_is_searched_in_any_charset(text: str, charset: str) -> None:
    assert file_has_credentials(text.encode(charset))
    assert not file_has_credentials("Код по ОКПО: 12345678".encode(charset))


@pytest.mark.parametrize("encoding", ["base64", "quoted-printable", "8bit"])
@pytest.mark.parametrize("text", [LETTER, f"Откройте ссылку из письма {LINKS[1]}"])
def test_saved_email_is_searched(text: str, encoding: str) -> None:
    email = EmailMessage()
    email.set_content(text, cte=encoding)
    assert file_has_credentials(bytes(email))


@pytest.mark.parametrize("link", LINKS[:-1])
@pytest.mark.parametrize("times", [0, 1, 2])
def test_log_hides_the_same_links(link: str, times: int) -> None:
    for _ in range(times):
        link = quote(link, safe="")
    assert SECRET not in redact_tokens(f"GET /login?next={link}")
