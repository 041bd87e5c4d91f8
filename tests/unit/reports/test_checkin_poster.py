"""The check-in poster as a PNG image and as a printable page."""

from __future__ import annotations

import re
import zlib

from bot.reports.checkin_poster import CheckinPoster, render_poster_html, render_poster_png
from bot.sandbox.telegram.api_objects import image_size

POSTER = CheckinPoster("0417", "https://t.me/veche_bot?start=hall--0123456789abcdef")


def test_image_is_black_and_white_portrait_with_a_margin():
    png = render_poster_png(POSTER)
    width, height = image_size(png) or (0, 0)
    assert 500 < width < height < 1500
    pixels = zlib.decompress(png[png.index(b"IDAT") + 4 : -16])
    rows = [pixels[offset + 1 : offset + 1 + width] for offset in range(0, len(pixels), width + 1)]
    assert set(rows[0]) == {255}
    assert set(b"".join(rows)) == {0, 255}


def test_page_has_the_code_and_qr_and_escapes_the_title():
    page = render_poster_html(
        POSTER, "Собрание <b>", ["Наведите камеру", "Или напишите"], language="ru"
    )
    text = page.decode()
    assert "<strong>0417</strong>" in text
    assert "Собрание &lt;b&gt;" in text
    assert re.search(r"<svg[^>]+viewBox", text)
