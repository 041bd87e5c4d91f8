"""Trimming Babel's data saves memory and changes no text."""

from __future__ import annotations

import subprocess
import sys

from tests.support.paths import ROOT

FORMAT_SAMPLES = """
from datetime import date
from babel import Locale, dates, numbers
for language in ("ru", "en"):
    locale = Locale.parse(language)
    for month in range(1, 13):
        print(dates.format_date(date(2026, month, month), "d MMM MMMM LLL LLLL y EEE EEEE", locale))
    for number in (0, 1, 2, 5, 21, 1.5, -1234567.5):
        print(numbers.format_decimal(number, locale=locale), locale.plural_form(number))
    print(len(locale.territories))
"""
PRELOAD = "from bot.memory import preload_locale_data; preload_locale_data()"
PRINT_ALLOCATED_BLOCKS = "import gc, sys; gc.collect(); print(sys.getallocatedblocks())"


def format_in_new_process(prelude: str) -> tuple[list[str], int]:
    """Return the formatted samples and the number of memory blocks in use afterwards."""
    script = f"{prelude}\n{FORMAT_SAMPLES}\n{PRINT_ALLOCATED_BLOCKS}"
    output = subprocess.check_output([sys.executable, "-c", script], cwd=ROOT, text=True)
    *lines, blocks = output.splitlines()
    return lines, int(blocks)


def test_preloaded_locale_data_are_smaller_and_format_the_same() -> None:
    expected_lines, full_blocks = format_in_new_process("import bot.memory")
    lines, blocks = format_in_new_process(PRELOAD)
    assert lines == expected_lines
    assert blocks < full_blocks - 30_000
