"""A fake Telegram that keeps every call with its answer."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import NamedTuple

from bot.sandbox.telegram.models import ApiResponse, Json, Now, Upload
from tests.support.extended_telegram import ExtendedTelegram


class RecordedCall(NamedTuple):
    method: str
    params: dict[str, str]
    """As on the wire: whatever is no string is JSON."""
    file_fields: list[str]
    answer: Json


class RecordingTelegram(ExtendedTelegram):
    def __init__(self, *, now: Now, token: str) -> None:
        super().__init__(now=now, token=token)
        self.calls: list[str] = []
        """Each `RecordedCall` as JSON, which is quick to load for the tests that ignore it."""

    def call(
        self, method: str, params: Mapping[str, object], files: Mapping[str, Upload] | None = None
    ) -> ApiResponse:
        response = super().call(method, params, files)
        call = RecordedCall(method, dict(params), list(files or ()), response.body)
        self.calls.append(json.dumps(call, ensure_ascii=False))
        return response
