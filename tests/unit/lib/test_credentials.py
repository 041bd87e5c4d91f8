"""Secret links and codes are recognised in texts and files, however they are written."""

from __future__ import annotations

from collections.abc import Callable
from email.message import EmailMessage
from urllib.parse import quote

import pytest

from bot.lib.credentials import file_has_credentials, mask_secret_links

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
