"""An applicant who writes as to a person is understood, or told what to write."""

from __future__ import annotations

import pytest

from tests.support.labels import ru
from tests.support.steps.application_form import fill_application, fill_application_until
from tests.support.users import APPLICANT
from tests.support.world import World


async def test_an_introduction_never_becomes_the_name_of_the_organisation(world: World) -> None:
    await fill_application_until(world, "organisation")
    introduction = "Здравствуйте! Мы ООО «Ромашка», делаем протезы. Я Иванов Иван"
    for text in (f"{introduction}, ivanov@example.org", introduction):
        assert ru("organisation-name-unclear") in await world.says(APPLICANT, text)


@pytest.mark.parametrize(
    ("text", "label_key", "shown"),
    [
        ("ой, почта z@firm.example", "label-applicant_email", "z@firm.example"),
        ("oops, my number is +7 913 111-22-33", "label-applicant_phone", "111-22-33"),
        ("нет, ИНН 5499000018", "label-applicant_inn", "5499000018"),
    ],
)
async def test_a_correction_is_offered_for_its_own_field(
    world: World, text: str, label_key: str, shown: str
) -> None:
    await fill_application(world)
    await world.says(APPLICANT, text)
    assert list(await world.all_labels(APPLICANT)) == [ru(label_key), ru("form-back")]
    assert shown in await world.presses(APPLICANT, ru(label_key))
