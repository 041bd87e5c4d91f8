"""Says how many have promised or come, and what is missing for a quorum."""

from __future__ import annotations

from bot.features.assembly.models import MeetingStage
from bot.features.meetings.attendance.seats import Quorum
from bot.framework.screen import Figure, Figures, Mark, StatusTone, Text, Value

_LABELS = {
    MeetingStage.BEFORE: Text("attendance-promised"),
    MeetingStage.RUNNING: Text("attendance-present"),
    MeetingStage.AFTER: Text("attendance-were-present"),
}
_VERDICT_KEYS = {
    MeetingStage.BEFORE: "attendance-forecast",
    MeetingStage.RUNNING: "attendance-quorum",
    MeetingStage.AFTER: "attendance-quorum-past",
}


def quorum_sentence(quorum: Quorum) -> Text:
    """Return "Present 12 of 27 with a vote", and whether that is enough."""
    if reason := _explain_no_numbers(quorum):
        return reason
    return Text.of(
        "attendance-count",
        stage=quorum.stage.value,
        count=quorum.count,
        eligible=quorum.eligible,
        verdict=_verdict(quorum),
    )


def short_quorum_sentence(quorum: Quorum) -> Text:
    """Return `quorum_sentence` in one line of a phone, for use in the hall."""
    if quorum.stage is not MeetingStage.RUNNING or not quorum.eligible:
        return quorum_sentence(quorum)
    if quorum.missing:
        return Text.of(
            "attendance-so-far", count=quorum.count, eligible=quorum.eligible, needed=quorum.needed
        )
    return Text.of("attendance-enough", count=quorum.count, eligible=quorum.eligible)


def quorum_bar(quorum: Quorum, detail: Value) -> Figures | Text:
    """Return the meter as a chat draws it, with the verdict and `detail` below."""
    if reason := _explain_no_numbers(quorum):
        return reason
    phrase = Text.of(
        "attendance-bar",
        stage=quorum.stage.value,
        count=quorum.count,
        eligible=quorum.eligible,
        verdict=_verdict(quorum),
    )
    return Figures([Figure(phrase, "", note=detail, done=quorum.count, total=quorum.eligible)])


def quorum_figures(quorum: Quorum, *others: Figure) -> Figures | Text:
    """Return the meter with the quorum's mark and further figures, or say why there is none."""
    if reason := _explain_no_numbers(quorum):
        return reason
    tone: StatusTone = "good"
    if quorum.missing:
        tone = "warning"
    figure = Figure(
        _LABELS[quorum.stage],
        quorum.count,
        Text.of("attendance-of-voters", eligible=quorum.eligible),
        note=_verdict(quorum),
        done=quorum.count,
        total=quorum.eligible,
        mark=Mark(quorum.needed, Text.of("attendance-quorum-mark", needed=quorum.needed)),
        tone=tone,
    )
    return Figures([figure, *others])


def _verdict(quorum: Quorum) -> Text:
    return Text.of(_VERDICT_KEYS[quorum.stage], missing=quorum.missing)


def _explain_no_numbers(quorum: Quorum) -> Text | None:
    if not quorum.eligible:
        return Text("attendance-no-voters")
    if quorum.stage is MeetingStage.AFTER and not quorum.count:
        return Text("attendance-not-entered")
    return None
