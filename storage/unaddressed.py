"""What people wrote though nothing was asked, until they say what it is for."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

from bot.home.inquiries.rules import IS_KEPT, Unaddressed
from storage.sql import Records, dated, record

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime


class UnaddressedTexts(Records):
    """Texts to nobody in particular, each with the messages of which it is made."""

    def find_fresh(self, person_id: int, since: datetime) -> Unaddressed | None:
        """Return what a person wrote last, if it was lately and nothing has become of it."""
        values = {"person_id": person_id, "since": since}
        return self._sql.find("find_fresh_unaddressed", _unaddressed, **values)

    def find_of_message(self, person_id: int, message_id: int) -> Unaddressed | None:
        """Return the text of which a message is a part, as long as nothing has become of it."""
        found = self._sql.list_of("list_loose", _unaddressed, person_id=person_id)
        return next((each for each in found if str(message_id) in each.messages), None)

    def keep(
        self, text: str, messages: Mapping[str, str], *, by: int, now: datetime
    ) -> Unaddressed:
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("keep_unaddressed", person_id=by, **values))

    def rewrite(
        self, id_: int, text: str, messages: Mapping[str, str], *, now: datetime
    ) -> Unaddressed:
        """Let it say something else, or more."""
        values = {"text": text, "messages": _written(messages), "now": now}
        return _unaddressed(self._sql.one("rewrite_unaddressed", id=id_, **values))

    def name_speakers(self, id_: int, speakers: Mapping[str, str]) -> None:
        """Keep who wrote what was forwarded, by the ids of the messages."""
        self._sql.change("name_speakers", id=id_, speakers=_written(speakers))

    def get(self, id_: int, person_id: int) -> Unaddressed:
        """Return what a person wrote; refuse what is another's or is no longer kept."""
        refusal = "questions-offer-is-old"
        return self._sql.get("get_unaddressed", _unaddressed, refusal, id=id_, person_id=person_id)

    def settle(
        self, id_: int, *, inquiry_id: int | None = None, announcement_id: int | None = None
    ) -> None:
        """Note what it became; the words are kept there."""
        became = {"inquiry_id": inquiry_id, "announcement_id": announcement_id}
        self._sql.change("settle_unaddressed", id=id_, **became)

    def drop(self, id_: int) -> None:
        """Forget it: its words are kept elsewhere."""
        self._sql.change("drop_unaddressed", id=id_)

    def forget_old(self, now: datetime) -> None:
        """Forget what nobody wanted to pass on."""
        self._sql.change("forget_unaddressed", before=now - IS_KEPT)

    def list_of(self, person_id: int) -> list[dict[str, object]]:
        """Return what a person wrote and has not passed on."""
        return self._sql.list_of("list_unaddressed", dated, person_id=person_id)


def _written(messages: Mapping[str, str]) -> str:
    return json.dumps(dict(messages), ensure_ascii=False)


def _unaddressed(row: Any) -> Unaddressed:  # noqa: ANN401 - a row of the driver
    read = {name: json.loads(row[name]) for name in ("messages", "speakers")}
    return record(Unaddressed, row, **read)
