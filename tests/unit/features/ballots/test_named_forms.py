"""The legal forms that a sentence proposes are found, and those that it rules out are not."""

from __future__ import annotations

import pytest

from bot.features.ballots.named_forms import find_named_forms


@pytest.mark.parametrize(
    ("sentence", "keys"),
    [
        ("Ассоциация или АНО?", "association ano"),
        ("Голосуем по форме: ассоциация, АНО, фонд", "association ano fund"),
        ("Выбираем между ассоциацией и фондом", "association fund"),
        ("автономная некоммерческая организация либо ооо", "ano ooo"),
        ("АО / хозяйственное партнерство", "nao economic_partnership"),
        ("2. Фонд", "fund"),
        ("Let us choose between an association and a foundation.", "association fund"),
        ("LLC, non-profit or an existing organisation?", "ooo ano existing_organisation"),
        ("Ассоциация или АНО, только не фонд", "association ano"),
        ("ООО или АНО, без фонда", "ooo ano"),
        ("An association or an LLC but not a foundation", "association ooo"),
        ("Любая, кроме фонда и ООО", ""),
        ("Фонд, ООО и АО не подходят", ""),
        ("Neither a foundation nor an LLC", ""),
        ("ООО «Лад» и Фонд развития просят выбрать форму", ""),
        ("Деньги даёт фонд", ""),
    ],
)
def test_the_proposed_forms_are_found(sentence: str, keys: str) -> None:
    assert find_named_forms(sentence)[0] == keys.split()


def test_what_is_no_known_form_is_kept() -> None:
    found = find_named_forms("Кооператив или АНО или ООО, но не фонд")
    assert found == (["ano", "ooo"], ["Кооператив", "но не фонд"])
