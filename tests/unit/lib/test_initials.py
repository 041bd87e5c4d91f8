"""The letters of avatars."""

from __future__ import annotations

import pytest

from bot.lib.initials import organisation_initials, person_initials


@pytest.mark.parametrize(
    ("name", "initials"),
    [
        ("ООО «Обь-Имплант»", "ОИ"),
        ("ООО «БиоСенсор-Обь»", "БС"),
        ("ООО «ИЦ „МедТест-Н“»", "МТ"),
        ("ФГБНУ «ИБМ» (демо)", "ИБ"),
        ("ИП Образцов О. О.", "ОО"),
        ("Минпромторг НСО", "МН"),
        ("АО «Обской медтехнопарк»", "ОМ"),
        ("ЦКР НСО", "ЦК"),
        ('LLC "vector"', "V"),
        ("3d print", "3"),
        ("«—»", ""),
    ],
)
def test_organisation(name: str, initials: str) -> None:
    assert organisation_initials(name) == initials


@pytest.mark.parametrize(
    ("name", "initials"),
    [("Ольга Секретарёва", "ОС"), ("иванов пётр сергеевич", "ИП"), ("🌸 Anna", "A"), ("", "")],
)
def test_person(name: str, initials: str) -> None:
    assert person_initials(name) == initials
