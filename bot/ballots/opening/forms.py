"""The form for a new ballot."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from bot.ballots.legal_form_guide.rules import load_guide
from bot.ballots.opening import kind_questions, rules
from bot.ballots.opening.rules import AT_MEETING, AgendaSlot, parse_agenda_slot
from bot.ballots.overview.rules import Ballot, BallotKind, Option
from bot.ballots.quorum_and_counting.majorities import ClusterRules, VotingTerms, preset_terms
from bot.meetings.overview.rules import Meeting
from bot.refusal import Refusal
from bot.ui.forms.engine import Form, ParseContext, Question, Widget
from bot.ui.forms.questions import choice_question, text_question
from bot.ui.parsing.datetimes import parse_future_datetime
from bot.ui.parsing.text import line_parser, paragraph_parser, parse_line, strip_list_markers
from bot.ui.screen import Text

MAX_OPTION_LIST_CHARS = rules.MAX_OPTIONS * (rules.MAX_OPTION_CHARS + 1)
OPENS_NOW = "now"
CLOSES_MANUALLY = "by_hand"

_MINUTES_PATTERN = re.compile(
    r"([0-9]{1,3})\s*(?:мин(?:ут[аы]?)?|min(?:utes?)?)?\.?", re.IGNORECASE
)

DURATION_CHOICES = (CLOSES_MANUALLY, "5", "10")


def _parse_options(text: str, _context: ParseContext) -> str:
    """Validate a list of options, one per line, and drop its bullets or numbers."""
    titles = strip_list_markers(paragraph_parser(MAX_OPTION_LIST_CHARS)(text).splitlines())
    rules.check_options(rules.build_options(titles))
    return "\n".join(titles)


def _parse_opening(text: str, context: ParseContext) -> str:
    """Accept a date and time, OPENS_NOW, or an agenda slot.

    An incomplete slot also passes: the form's check then asks for the meeting or the item.
    """
    if text in {OPENS_NOW, AT_MEETING} or parse_agenda_slot(text) or rules.parse_meeting_id(text):
        return text
    return _parse_local_datetime(text, context).isoformat()


def _parse_duration(text: str, _context: ParseContext) -> str:
    """Accept a number of minutes or CLOSES_MANUALLY."""
    if text == CLOSES_MANUALLY:
        return CLOSES_MANUALLY
    match = _MINUTES_PATTERN.fullmatch(parse_line(text, limit=20))
    if match is None or not 1 <= int(match[1]) <= rules.MAX_DURATION_MINUTES:
        raise Refusal("ballot-minutes-shape", most=rules.MAX_DURATION_MINUTES)
    return str(int(match[1]))


def _parse_closing(text: str, context: ParseContext) -> str:
    """Accept a date and time after the opening, or CLOSES_MANUALLY for the default duration."""
    if text == CLOSES_MANUALLY:
        return CLOSES_MANUALLY
    closes = _parse_local_datetime(text, context)
    opens = context.answers.get("ballot_opens", OPENS_NOW)
    if opens != OPENS_NOW and closes.astimezone(UTC) <= datetime.fromisoformat(opens):
        raise Refusal("ballot-closes-too-early", at=closes)
    return closes.isoformat()


def _parse_local_datetime(text: str, context: ParseContext) -> datetime:
    return parse_future_datetime(text, context.now, ZoneInfo(str(context.now.tzinfo)))


def _display_opening(value: str) -> object:
    slot = parse_agenda_slot(value)
    if slot:
        return Text.of("ballot-opens-at-item", at=slot.starts, item=slot.item)
    return Text(f"ballot-opens-{value}") if value == OPENS_NOW else datetime.fromisoformat(value)


def _display_closing(value: str) -> object:
    if value == CLOSES_MANUALLY:
        return Text(f"ballot-closes-{value}")
    return datetime.fromisoformat(value)


def _display_duration(value: str) -> object:
    if value in DURATION_CHOICES:
        return Text(f"ballot-lasts-{value}")
    return Text.of("ballot-lasts-minutes", minutes=int(value))


def _is_at_meeting(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_opens", "").startswith(AT_MEETING)


def _is_custom_ballot(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_kind") not in kind_questions.LEGAL_FORM_KINDS


def _has_options(answers: Mapping[str, str]) -> bool:
    return answers.get("ballot_kind") in set(BallotKind) - {BallotKind.FOR_AGAINST}


def ballot_from_answers(
    answers: Mapping[str, str], translate: Callable[[str], str], default: VotingTerms
) -> Ballot:
    """Build an unsaved ballot from the answers to BALLOT_FORM.

    Args:
        translate: Returns the text of a locale key; used for the predefined legal-form ballot.
        default: The cluster's terms, or those of the chosen meeting.
    """
    preset = answers["ballot_rules"] if kind_questions.has_threshold(answers) else "cluster"
    is_preset = not _is_custom_ballot(answers)
    slot = parse_agenda_slot(answers["ballot_opens"])
    title, question = answers.get("ballot_title", ""), answers.get("ballot_question", "")
    duration = answers.get("ballot_lasts", CLOSES_MANUALLY)
    titles = answers.get("ballot_options", "").splitlines()
    ballot = Ballot(
        title=translate("ballot-preset-title") if is_preset else title,
        question=translate("ballot-preset-question") if is_preset else question,
        options=legal_form_options(translate) if is_preset else rules.build_options(titles),
        terms=preset_terms(default)[preset],
        opens_at=_datetime_from_answer(answers["ballot_opens"]),
        closes_at=_datetime_from_answer(answers.get("ballot_closes", CLOSES_MANUALLY)),
        meeting_id=slot.meeting_id if slot else None,
        item=slot.item if slot else 0,
        minutes=0 if duration == CLOSES_MANUALLY else int(duration),
    )
    return kind_questions.apply_kind_answers(ballot, answers)


def legal_form_options(translate: Callable[[str], str]) -> tuple[Option, ...]:
    keys = load_guide().ballot_preset
    return tuple(Option(key, translate(f"ballot-option-{key}")) for key in keys)


def _datetime_from_answer(answer: str) -> datetime | None:
    is_datetime = answer not in {OPENS_NOW, CLOSES_MANUALLY} and parse_agenda_slot(answer) is None
    return datetime.fromisoformat(answer) if is_datetime else None


def answers_from_ballot(
    ballot: Ballot, meeting: Meeting | None, zone: ZoneInfo, default: VotingTerms
) -> dict[str, str]:
    """Return the BALLOT_FORM answers that reproduce a ballot, with times in `zone`."""
    presets = preset_terms(default)
    preset = next((name for name, terms in presets.items() if terms == ballot.terms), "")
    return {
        **kind_questions.kind_answers(ballot),
        "ballot_title": ballot.title,
        "ballot_question": ballot.question,
        "ballot_options": "\n".join(option.title for option in ballot.options),
        **({"ballot_rules": preset} if preset else {}),
        **_schedule_answers(ballot, meeting, zone),
    }


def _schedule_answers(ballot: Ballot, meeting: Meeting | None, zone: ZoneInfo) -> dict[str, str]:
    if meeting is not None:
        slot = AgendaSlot(meeting.id, ballot.item, meeting.plan.starts)
        duration = str(ballot.minutes or CLOSES_MANUALLY)
        return {"ballot_opens": slot.answer, "ballot_lasts": duration}
    opens, closes = ballot.opens_at, ballot.closes_at
    return {
        "ballot_opens": opens.astimezone(zone).isoformat() if opens else OPENS_NOW,
        "ballot_closes": closes.astimezone(zone).isoformat() if closes else CLOSES_MANUALLY,
    }


_TITLE = text_question("ballot_title", line_parser(rules.MAX_TITLE_CHARS))
_QUESTION = text_question(
    "ballot_question", paragraph_parser(rules.MAX_QUESTION_CHARS), Widget.TEXTAREA
)
BALLOT_FORM = Form(
    "ballot",
    (
        choice_question("ballot_kind", kind_questions.KIND_CHOICES),
        replace(_TITLE, when=_is_custom_ballot),
        replace(_QUESTION, when=_is_custom_ballot),
        Question("ballot_options", _parse_options, widget=Widget.TEXTAREA, when=_has_options),
        *kind_questions.SEAT_QUESTIONS,
        choice_question(
            "ballot_rules",
            tuple(preset_terms(ClusterRules().terms)),
            when=kind_questions.has_threshold,
        ),
        Question(
            "ballot_opens",
            _parse_opening,
            widget=Widget.DATETIME,
            choices=(OPENS_NOW, AT_MEETING),
            label_prefix="ballot-opens",
            display=_display_opening,
        ),
        Question(
            "ballot_lasts",
            _parse_duration,
            choices=DURATION_CHOICES,
            label_prefix="ballot-lasts",
            when=_is_at_meeting,
            display=_display_duration,
        ),
        Question(
            "ballot_closes",
            _parse_closing,
            widget=Widget.DATETIME,
            when=lambda answers: not _is_at_meeting(answers),
            choices=(CLOSES_MANUALLY,),
            label_prefix="ballot-closes",
            display=_display_closing,
        ),
        *kind_questions.PROCEDURE_QUESTIONS,
    ),
    has_own_preview=True,
)
