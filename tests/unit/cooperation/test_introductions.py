"""Rules of contact requests."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from bot.cooperation.introductions.rules import (
    CONTACT_REQUEST_COOLDOWN,
    ContactRequest,
    check_can_answer_request,
    check_can_request_contact,
)
from bot.refusal import Refusal

NOW = datetime(2026, 3, 2, 3, 0, tzinfo=UTC)


CONTACT_REQUEST = ContactRequest(
    id=1,
    asker_id=5,
    name="Анна Демидова",
    language="ru",
    position="Директор",
    from_organisation_id=1,
    from_organisation_name="ООО «А»",
    organisation_id=2,
    organisation_name="ООО «Б»",
    words="",
    asked_at=NOW,
    answered_by=None,
    answered_at=None,
    is_accepted=False,
    is_valid=True,
)


def test_contact_request_can_be_repeated_after_thirty_days() -> None:
    check_can_request_contact(None, NOW)
    with pytest.raises(Refusal) as exc_info:
        check_can_request_contact(
            CONTACT_REQUEST, NOW + CONTACT_REQUEST_COOLDOWN - timedelta(seconds=1)
        )
    assert exc_info.value.details["at"] == NOW
    check_can_request_contact(CONTACT_REQUEST, NOW + CONTACT_REQUEST_COOLDOWN)


def test_declined_request_can_still_be_answered() -> None:
    declined = replace(CONTACT_REQUEST, answered_at=NOW, answered_by=7)
    assert CONTACT_REQUEST.is_pending
    assert not declined.is_pending
    check_can_answer_request(declined)


@pytest.mark.parametrize("changes", [{"is_accepted": True}, {"is_valid": False}])
def test_accepted_or_lapsed_request_cannot_be_answered(changes: dict[str, bool]) -> None:
    with pytest.raises(Refusal):
        check_can_answer_request(replace(CONTACT_REQUEST, **changes))


def test_answer_is_addressed_to_the_requester() -> None:
    assert CONTACT_REQUEST.person_id == 5
