"""The stand-in as a whole: people on one side, the bot's calls on the other."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping

from bot.sandbox.telegram.calls.call import Call
from bot.sandbox.telegram.faults import Fault, Faults
from bot.sandbox.telegram.methods import KNOWN, METHODS
from bot.sandbox.telegram.models import Answer, Json, LoggedCall, Now, RefusedError, Upload
from bot.sandbox.telegram.user_actions import People
from bot.sandbox.telegram.user_views import Sights

CALLS_IN_THE_LOG = 500


class Telegram(People, Sights):
    """A Telegram with one bot in it; no clock, no sockets, no randomness of its own."""

    def __init__(self, *, now: Now, token: str) -> None:
        super().__init__(now=now, token=token)
        self.log: deque[LoggedCall] = deque(maxlen=CALLS_IN_THE_LOG)
        self.faults = Faults()

    def call(
        self,
        method: str,
        params: Mapping[str, object],
        files: Mapping[str, Upload] | None = None,
    ) -> Answer:
        """Do what the bot asks, at once; getUpdates does not wait."""
        call = Call(self, params, files or {})
        fault = self.faults.take(method.lower(), call)
        try:
            result = self._result(method.lower(), call, fault)
            answer = Answer(200, {"ok": True, "result": result})
        except RefusedError as refused:
            answer = refusal_answer(refused)
        self._note(method, call, answer)
        return fault.spoil(answer) if fault else answer

    def clear(self) -> None:
        """Start again with nobody in it, no faults and an empty log."""
        super().clear()
        self.faults.clear()
        self.log.clear()

    def _result(self, method: str, call: Call, fault: Fault | None) -> object:
        if method not in METHODS:
            if method in KNOWN:
                words = f"Not Implemented: this stand-in does not do {KNOWN[method]}"
                raise RefusedError(501, words)
            raise RefusedError(404, "Not Found")
        refusal = fault and fault.refusal()
        if refusal:
            raise refusal
        if fault and fault.never_arrives:
            return None
        call.check_encoding()
        return METHODS[method](call)

    def _note(self, method: str, call: Call, answer: Answer) -> None:
        if method.lower() == "getupdates" and not answer.body.get("result", True):
            return
        values = call.values | {name: f"<{f.name}>" for name, f in call.files.items()}
        shown = {k: v.replace(self.token, "<token>") for k, v in values.items()}
        description = answer.body.get("description", "")
        number = self.count("call")
        self.log.append(LoggedCall(number, self.now(), method, shown, answer.status, description))
        self.changed("log")


def refusal_answer(refused: RefusedError) -> Answer:
    body: Json = {"ok": False, "error_code": refused.status, "description": refused.description}
    if refused.retry_after is not None:
        body["parameters"] = {"retry_after": refused.retry_after}
    if refused.migrated_to is not None:
        body["parameters"] = {"migrate_to_chat_id": refused.migrated_to}
    return Answer(refused.status, body)
