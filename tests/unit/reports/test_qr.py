"""QR codes: a picture that Telegram takes as a photo, and a sheet that says whose each is."""

from __future__ import annotations

from bot.reports.qr import QrCard, render_qr_png, render_qr_sheet
from bot.sandbox.telegram.files import dimensions

LINK = "https://t.me/veche_bot?start=yfxyRhjKFYXPj2w2JTi2Kg"


def test_a_picture_is_square_and_large_enough_for_a_camera():
    width, height = dimensions(render_qr_png(LINK))
    assert width == height >= 300


def test_a_sheet_names_everybody_and_takes_no_markup_from_names():
    tickets = [QrCard(LINK, "ООО «<b>Обь</b>»", "Анна & Ко"), QrCard(LINK, "ИП Сидоров", "")]
    page = render_qr_sheet("Приглашения", tickets, language="ru").decode()
    assert page.count("<svg") == len(tickets)
    assert "ООО «&lt;b&gt;Обь&lt;/b&gt;»" in page
    assert "Анна &amp; Ко" in page
