"""Forms for a new ballot, a motion, and the reason for voting on a late agenda item."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from functools import partial
from zoneinfo import ZoneInfo

from bot.ballots.legal_form_guide.rules import guide
from bot.ballots.opening.rules import (
    AT_MEETING,
    MOST_MINUTES,
    TERMS,
    Slot,
    check_options,
    meeting_of,
    options,
    slot_of,
)
from bot.ballots.overview.rules import Ballot, Kind, Option
from bot.ballots.voting.rules import MAY_CHANGE
from bot.meetings.overview.rules import Meeting
from bot.refusal import Refusal
from bot.ui.forms.engine import Asked, Form, Question
from bot.ui.forms.questions import one_question, typed
from bot.ui.parsing.datetimes import moment
from bot.ui.parsing.text import clean, line, paragraph, reason
from bot.ui.screen import Text

LONGEST_TITLE = 80
LONGEST_QUESTION = 500
LONGEST_OPTIONS = 700
KINDS = ("for_against", "single_choice", "legal_form")
NOW = "now"
BY_HAND = "by_hand"

_MINUTES = re.compile(r"([0-9]{1,3})\s*(?:мин(?:ут[аы]?)?|min(?:utes?)?)?\.?", re.IGNORECASE)

REASON = one_question("ballot_added", reason(300))
LASTS = (BY_HAND, "5", "10")


def _chosen(text: str, _asked: Asked, *, among: tuple[str, ...]) -> str:
    if text not in among:
        raise Refusal("form-choose-button")
    return text


def _options(text: str, _asked: Asked) -> str:
    """Validate a list of options, one per line."""
    clean = paragraph(LONGEST_OPTIONS)(text)
    check_options(options(clean.splitlines()))
    return clean


def _opening(text: str, asked: Asked) -> str:
    """Accept a date and time, OPENS_NOW, or an agenda slot.

    An incomplete slot also passes: the form's check then asks for the meeting or the item.
    """
    if text in {NOW, AT_MEETING} or slot_of(text) or meeting_of(text):
        return text
    return _moment(text, asked).isoformat()


def _lasting(text: str, _asked: Asked) -> str:
    """Accept a number of minutes or CLOSES_MANUALLY."""
    if text == BY_HAND:
        return BY_HAND
    found = _MINUTES.fullmatch(clean(text, limit=20))
    if found is None or not 1 <= int(found[1]) <= MOST_MINUTES:
        raise Refusal("ballot-minutes-shape", most=MOST_MINUTES)
    return str(int(found[1]))


def _closing(text: str, asked: Asked) -> str:
    """Accept a date and time after the opening, or CLOSES_MANUALLY."""
    if text == BY_HAND:
        return BY_HAND
    closes = _moment(text, asked)
    opens = asked.answers.get("ballot_opens", NOW)
    if opens != NOW and closes.astimezone(UTC) <= datetime.fromisoformat(opens).astimezone(UTC):
        raise Refusal("ballot-closes-too-early", at=closes)
    return closes.isoformat()


def _moment(text: str, asked: Asked) -> datetime:
    return moment(text, asked.now, ZoneInfo(str(asked.now.tzinfo)))


def _opens(value: str) -> object:
    slot = slot_of(value)
    if slot:
        return Text.of("ballot-opens-at-item", at=slot.starts, item=slot.item)
    return Text(f"ballot-opens-{value}") if value == NOW else datetime.fromisoformat(value)


def _closes(value: str) -> object:
    return Text(f"ballot-closes-{value}") if value == BY_HAND else datetime.fromisoformat(value)


def _lasts(value: str) -> object:
    if value in LASTS:
        return Text(f"ballot-lasts-{value}")
    return Text.of("ballot-lasts-minutes", minutes=int(value))


def _is_at_meeting(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_opens", "").startswith(AT_MEETING)


def _is_on_its_own(answers: Mapping[str, str]) -> bool:
    return not _is_at_meeting(answers)


def _has_own_words(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_kind") != "legal_form"


def _has_options(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_kind") == "single_choice"


def ballot_of(answers: Mapping[str, str], said: Callable[[str], str]) -> Ballot:
    """Build an unsaved ballot from the answers to BALLOT_FORM.

    Args:
        translate: Returns the text of a locale key; used for the predefined legal-form ballot.
    """
    is_on_form = not _has_own_words(answers)
    slot = slot_of(answers["ballot_opens"])
    title, question = answers.get("ballot_title", ""), answers.get("ballot_question", "")
    kind, lasts = answers["ballot_kind"], answers.get("ballot_lasts", BY_HAND)
    titles = answers.get("ballot_options", "").splitlines()
    return Ballot(
        id=0,
        number=0,
        title=said("ballot-preset-title") if is_on_form else title,
        question=said("ballot-preset-question") if is_on_form else question,
        kind=Kind.FOR_AGAINST if kind == Kind.FOR_AGAINST else Kind.SINGLE_CHOICE,
        options=_preset(said) if is_on_form else options(titles),
        terms=TERMS[answers["ballot_rules"]],
        opens_at=_instant(answers["ballot_opens"]),
        closes_at=_instant(answers.get("ballot_closes", BY_HAND)),
        meeting_id=slot.meeting_id if slot else None,
        item=slot.item if slot else 0,
        may_change=MAY_CHANGE,
        minutes=0 if lasts == BY_HAND else int(lasts),
    )


def _preset(said: Callable[[str], str]) -> tuple[Option, ...]:
    return tuple(Option(key, said(f"ballot-option-{key}")) for key in guide().ballot_preset)


def _instant(answer: str) -> datetime | None:
    is_moment = answer not in {NOW, BY_HAND} and slot_of(answer) is None
    return datetime.fromisoformat(answer) if is_moment else None


def answers_of(ballot: Ballot, meeting: Meeting | None, zone: ZoneInfo) -> dict[str, str]:
    """Return the BALLOT_FORM answers that reproduce a ballot, with times in `zone`."""
    rule = next((name for name, terms in TERMS.items() if terms == ballot.terms), "")
    return {
        "ballot_kind": "legal_form" if ballot.is_on_legal_form else ballot.kind.value,
        "ballot_title": ballot.title,
        "ballot_question": ballot.question,
        "ballot_options": "\n".join(option.title for option in ballot.options),
        "ballot_rules": rule,
        **_times_of(ballot, meeting, zone),
    }


def _times_of(ballot: Ballot, meeting: Meeting | None, zone: ZoneInfo) -> dict[str, str]:
    if meeting is not None:
        slot = Slot(meeting.id, ballot.item, meeting.plan.starts)
        lasts = str(ballot.minutes or BY_HAND)
        return {"ballot_opens": slot.answer, "ballot_lasts": lasts}
    opens, closes = ballot.opens_at, ballot.closes_at
    return {
        "ballot_opens": opens.astimezone(zone).isoformat() if opens else NOW,
        "ballot_closes": closes.astimezone(zone).isoformat() if closes else BY_HAND,
    }


BALLOT = Form(
    "ballot",
    (
        Question(
            "ballot_kind",
            partial(_chosen, among=KINDS),
            choices=KINDS,
            labels="ballot-kind",
            shown=lambda value: Text(f"ballot-kind-{value}"),
        ),
        Question(
            "ballot_title",
            lambda text, _asked: line(LONGEST_TITLE)(text),
            when=_has_own_words,
        ),
        Question(
            "ballot_question",
            lambda text, _asked: paragraph(LONGEST_QUESTION)(text),
            when=_has_own_words,
        ),
        Question("ballot_options", _options, when=_has_options),
        Question(
            "ballot_rules",
            partial(_chosen, among=tuple(TERMS)),
            choices=tuple(TERMS),
            labels="ballot-rules",
            shown=lambda value: Text(f"ballot-rules-{value}"),
        ),
        Question(
            "ballot_opens",
            _opening,
            choices=(NOW, AT_MEETING),
            labels="ballot-opens",
            shown=_opens,
        ),
        Question(
            "ballot_lasts",
            _lasting,
            choices=LASTS,
            labels="ballot-lasts",
            when=_is_at_meeting,
            shown=_lasts,
        ),
        Question(
            "ballot_closes",
            _closing,
            when=_is_on_its_own,
            choices=(BY_HAND,),
            labels="ballot-closes",
            shown=_closes,
        ),
    ),
    prepares=True,
)

MOTION = Form("motion", (typed("text", paragraph(LONGEST_QUESTION)),), prepares=True)
