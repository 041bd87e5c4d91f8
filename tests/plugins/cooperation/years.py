"""The links of a past year."""

from __future__ import annotations

from bot.framework.request import Request
from tests.support.years import Texts, insert, list_member_ids


def _add_link(request: Request, texts: Texts) -> None:
    supplier_id, customer_id = texts.random.sample(list_member_ids(request), 2)
    insert(
        request,
        "links",
        supplier_id=supplier_id,
        customer_id=customer_id,
        kind="supply",
        subject=texts.sentence(4),
        is_active=1,
        state="confirmed",
        asked_id=customer_id,
        is_entered=0,
    )


EACH_YEAR = [(20, _add_link)]
