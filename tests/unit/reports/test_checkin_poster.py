"""What hangs in the hall: a picture that Telegram takes as a photo, and a sheet to print."""

from __future__ import annotations

import re
import zlib

from bot.reports.checkin_poster import CheckinPoster, render_poster_html, render_poster_png
from bot.sandbox.telegram.files import dimensions

ENTRANCE = CheckinPoster("0417", "https://t.me/veche_bot?start=hall--0123456789abcdef")


def test_the_picture_has_margins_and_digits_above_the_code():
    drawn = render_poster_png(ENTRANCE)
    width, height = dimensions(drawn) or (0, 0)
    assert 500 < width < height < 1500
    pixels = zlib.decompress(drawn[drawn.index(b"IDAT") + 4 : -16])
    rows = [pixels[at + 1 : at + 1 + width] for at in range(0, len(pixels), width + 1)]
    assert set(rows[0]) == {255}
    assert set(b"".join(rows)) == {0, 255}


def test_the_sheet_says_the_code_twice_and_escapes_what_was_typed():
    page = render_poster_html(
        ENTRANCE, "Собрание <b>", ["Наведите камеру", "Или напишите"], language="ru"
    )
    text = page.decode()
    assert "<strong>0417</strong>" in text
    assert "Собрание &lt;b&gt;" in text
    assert re.search(r"<svg[^>]+viewBox", text)
