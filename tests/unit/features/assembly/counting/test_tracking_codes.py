"""Making tracking codes, and removing them from typed text."""

from __future__ import annotations

import pytest

from bot.features.assembly.counting.tracking_codes import make_tracking_code, mask_tracking_codes


@pytest.mark.parametrize(
    ("random_hex", "code"),
    [("0" * 15, "0000-0000-0000"), ("f" * 15, "ZZZZ-ZZZZ-ZZZZ"), ("41", "1200-0000-0000")],
)
def test_sixty_bits_make_a_code_of_three_groups(random_hex: str, code: str) -> None:
    assert make_tracking_code(random_hex) == code


@pytest.mark.parametrize("typed", ["7KQ2-M9XD-04TB", "7kq2 m9xd o4tb", "7КQ2М9ХD04ТВ"])
def test_a_code_is_masked_however_it_is_typed(typed: str) -> None:
    masked = mask_tracking_codes(f"Мой код {typed}, проверьте", lambda: {"7KQ2M9XD04TB"})
    assert masked == "Мой код …, проверьте"


@pytest.mark.parametrize("text", ["Добрый день", "Счёт 4070-2810-0000"])
def test_other_text_is_kept(text: str) -> None:
    assert mask_tracking_codes(text, lambda: {"7KQ2M9XD04TB"}) == text
