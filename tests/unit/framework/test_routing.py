"""The start-up check of handlers' parameters, and a button as the subject of a form."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.features.announcements.callbacks import Acknowledge, Place, ShowAnnouncement
from bot.features.announcements.handlers import ANNOUNCEMENT
from bot.features.announcements.models import Announcement, Headline
from bot.framework.acting import Acting, ActingFor
from bot.framework.callbacks import Callback
from bot.framework.forms.draft import Answers
from bot.framework.forms.subjects import pack_callback, unpack_callback
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes, check_parameters
from bot.framework.screen import Screen


def plain(_request: Request) -> Screen: ...
def complete(
    _request: Request, place: Place, acting_for: ActingFor, announcement: Announcement
) -> Screen: ...
def misspelt(_request: Request, anouncement: Announcement) -> Screen: ...
def wrong_record(_request: Request, announcement: Headline) -> Screen: ...
def wrong_field(_request: Request, place: str) -> Screen: ...
def bare_organisation(_request: Request, acting_for: int) -> Screen: ...
def answers_without_form(_request: Request, answers: Answers) -> Screen: ...


def check(
    handler: Callable[..., Screen], callback_type: type[Callback] = Acknowledge, **options: object
) -> None:
    routes = Routes(Permission.MANAGE)
    routes.button(callback_type, **{"refresh": plain, "acting": Acting(), **options})(handler)
    check_parameters(routes.feature(ANNOUNCEMENT))


@pytest.mark.parametrize("handler", [plain, complete])
def test_a_handler_may_take_any_parameters_in_any_order(handler: Callable[..., Screen]) -> None:
    check(handler)


@pytest.mark.parametrize(
    ("handler", "message"),
    [
        (misspelt, "misspelt wants `anouncement`, but Acknowledge gives only .*'announcement'"),
        (answers_without_form, "wants `answers`"),
        (wrong_record, "`announcement` of .*wrong_record must be annotated as .*Announcement"),
        (wrong_field, "`place` of .* must be annotated as .*Place"),
        (bare_organisation, "`acting_for` of .* must be annotated as .*ActingFor"),
    ],
)
def test_a_wrong_name_or_type_stops_the_start(handler: Callable[..., Screen], message: str) -> None:
    with pytest.raises(TypeError, match=message):
        check(handler)


@pytest.mark.parametrize(
    "options", [{"refresh": misspelt}, {"confirm": misspelt}, {"acting": Acting(among=misspelt)}]
)
def test_every_function_of_a_declaration_is_checked(options: dict[str, object]) -> None:
    with pytest.raises(TypeError, match="misspelt wants"):
        check(plain, **options)


@pytest.mark.parametrize(
    ("callback_type", "acting"), [(Acknowledge, None), (ShowAnnouncement, Acting())]
)
def test_acting_and_its_field_go_together(
    callback_type: type[Callback], acting: Acting | None
) -> None:
    with pytest.raises(TypeError, match="needs both `acting` and the field"):
        check(plain, callback_type, acting=acting)


IDS = st.integers(0, 999_999)


@given(st.builds(Acknowledge, IDS, IDS, st.sampled_from(Place)))
def test_a_button_is_restored_from_the_subject_of_its_form(callback: Acknowledge) -> None:
    assert vars(unpack_callback(Acknowledge, pack_callback(callback))) == vars(callback)


def test_a_forged_subject_is_not_a_button() -> None:
    with pytest.raises(LookupError):
        unpack_callback(Acknowledge, len(Place))
