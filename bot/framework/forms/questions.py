"""Builders of common form questions: text, choice, picker, switch, date and files."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, date, datetime, time
from functools import partial
from itertools import groupby
from zoneinfo import ZoneInfo

from bot.framework.forms.draft import FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import (
    Choices,
    Exclusion,
    FileRules,
    InputKind,
    ParseContext,
    Picker,
    Question,
    Tell,
    Widget,
    always_ask,
)
from bot.framework.request import Context, Request
from bot.framework.screen import Markup, Text, by_channel, date_with_weekday
from bot.lib.parsing.date_tokens import tokenise
from bot.lib.parsing.datetimes import parse_future_date, parse_future_datetime, parse_past_date
from bot.lib.parsing.document_dates import parse_document_date
from bot.lib.parsing.form_reading import Reading
from bot.lib.parsing.moves import read_move, split_move
from bot.lib.parsing.rich_text import html_text_length, sanitise_html
from bot.lib.parsing.sentences import select_dated
from bot.lib.parsing.text import paragraph_parser
from bot.lib.parsing.unused_words import list_unused
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import UNTIL
from bot.lib.vocabulary.reading import LIMIT

YES = "yes"
NO = "no"
"""The two answers of a switch."""

YES_OR_NO = Choices((YES, NO), label_prefix="switch")
_SWITCH_LABELS = {YES: Text("switch-yes"), NO: Text("switch-no")}

NOW = "now"
"""The answer of `now_or_later` that is not a time."""

END_OF_WORKING_DAY = time(18)
"""The time of a deadline for which only a day is given."""

AGREED_AT_KEY = "agreed_at"
"""An entry of a draft, not a question: the time of the meeting that set its deadlines."""
_BEFORE_DEADLINE = re.compile(rf"(?i)^(?:(?:{LIMIT}|{UNTIL}):? )+")
"""Matches the start of "no later than Friday", which as a deadline says no more than "Friday"."""

MAX_FILES = 10
"""The most files in one answer: as many as fit in a Telegram album."""

MAX_COVERING_TEXT_CHARS = 1000
MOVE_REASON = "move_reason"
"""The key of the optional question why a record is moved; see `Editing.move_key`."""

Condition = Callable[[FormState], bool]

FILE_REFERENCE = re.compile(r"(?:document|photo|voice|audio|video|video_note):[A-Za-z0-9_-]{1,250}")
"""Matches the reference to an uploaded file."""

ORIGINAL_TEXT_KEY = "original"
"""The entry of `Draft.answers` that keeps a pasted text as it was sent. It is not submitted."""

SCAN_EXTENSIONS = (".pdf", ".jpg", ".jpeg", ".png")


def left_out_text(lines: Sequence[str]) -> list[Text]:
    """Return a paragraph that quotes the unused lines of a text; [] if there are none.

    A line with a date is bold: it may be an end or a deadline that has kept its default.
    """
    if not lines:
        return []
    dated = select_dated(lines)
    quoted = []
    for is_dated, group in groupby(lines, key=dated.__contains__):
        if is_dated:
            quoted += [Text.of("form-left-out-date", text=line) for line in group]
        else:  # a thousand texts take long to translate
            quoted.append(Text.of("as-is", text="\n".join(group)))
    return [Text.of("form-left-out", lines=tuple(quoted))]


def text_question(
    key: str,
    parse: Callable[[str], str],
    widget: Widget = Widget.LINE,
    *,
    when: Condition = always_ask,
    optional: bool = False,
) -> Question:
    """Build a free-text question whose parser does not need the other answers."""
    return Question(
        key,
        lambda text, _context: parse(text),
        widget=widget,
        when=when,
        optional=optional,
    )


def optional_text(key: str, parse: Callable[[str], str], widget: Widget = Widget.LINE) -> Question:
    """Build a free-text question that starts empty, and so appears only in the review."""
    return replace(text_question(key, parse, widget, optional=True), default="")


def covering_text(key: str) -> Question:
    """Build the optional question for the words with which a notice opens."""
    return optional_text(key, paragraph_parser(MAX_COVERING_TEXT_CHARS), Widget.TEXTAREA)


def single_question_form(
    name: str,
    parse: Callable[[str], str],
    widget: Widget = Widget.TEXTAREA,
    *,
    is_irreversible: bool = False,
) -> Form:
    """Build a form with one free-text question, whose answer has the key "text"."""
    return Form(name, (text_question("text", parse, widget),), is_irreversible=is_irreversible)


def choice_question(
    key: str,
    choices: tuple[str, ...] | Choices,
    *,
    when: Condition = always_ask,
    default: str | None = None,
    tell: Tell = Tell.ON_REQUEST,
) -> Question:
    """Build a question answered with one of several buttons.

    The choice "ooo" of the key "legal_form" is labelled by the locale message `legal-form-ooo`,
    unless `Choices.label_prefix` is given.
    """
    if not isinstance(choices, Choices):
        choices = Choices(choices)
    label_prefix = choices.label_prefix or key.replace("_", "-")

    def parse(chosen: str, _context: ParseContext) -> str:
        if chosen not in choices:
            raise Refusal("form-choose-button")
        return chosen

    return Question(
        key,
        parse,
        choices=replace(choices, label_prefix=label_prefix),
        widget=Widget.RADIO,
        when=when,
        display=lambda value: Text(f"{label_prefix}-{value}"),
        default=default,
        tell=tell,
    )


def switch(key: str, *, default: bool, tell: Tell = Tell.ON_REQUEST) -> Question:
    """Build a checkbox, whose answer is YES or NO. In a chat its button flips it at once."""
    default_answer = yes_or_no(default)
    return replace(
        choice_question(key, YES_OR_NO, default=default_answer, tell=tell),
        widget=Widget.SWITCH,
        display=lambda value: _SWITCH_LABELS[value],
    )


def pick(  # noqa: PLR0913 - named options
    key: str,
    *,
    options: Callable[[Context], Mapping[int, str]] | None = None,
    subject_options: Callable[[Context, int], Mapping[int, str]] | None = None,
    labels: Callable[[Context], Mapping[int, str]] | None = None,
    describe_options: Callable[[Context, Collection[int]], Mapping[int, str]] = lambda *_: {},
    exclusions: Callable[[Context], Sequence[Exclusion]] = lambda _context: (),
    many: bool = False,
    optional: bool = False,
    when: Condition = always_ask,
    tell: Tell = Tell.ON_REQUEST,
) -> Question:
    """Build a question whose options come from the database; read its answer with `picked_ids`.

    Typing filters the options, and the answer is checked again at submission. The only option of
    a required picker is taken unasked. An optional one appears only in the review, and not at all
    if it has no options.

    Args:
        options: Returns {id: label}, in the order to show.
        subject_options: Replaces `options`, and also gets the form's subject.
        labels: The same with former options too, if a record can outlast one.
    """
    if many:
        widget = Widget.CHECKBOXES
        answer_pattern = r"[0-9]{1,18}( [0-9]{1,18})*"
    else:
        widget = Widget.RADIO
        answer_pattern = r"[0-9]{1,18}"
    default = "" if optional else None

    def parse(text: str, _context: ParseContext) -> str:
        if not re.fullmatch(answer_pattern, text):
            raise Refusal("form-choose-button")
        return to_picked(picked_ids(text))

    return Question(
        key,
        parse,
        widget=widget,
        when=when,
        optional=optional,
        default=default,
        picker=Picker(options, subject_options, labels, describe_options, exclusions),
        tell=tell,
    )


def in_user_language(context: Context, text: Text) -> str:
    """Translate the label of a picker's option; in a job, to the cluster's language."""
    language = getattr(context, "language", context.app.default_language)
    return context.app.renderer.translator.to_plain_text(text, language)


def list_participants(context: Context) -> dict[int, str]:
    """Return {id: name} of the organisations that take part, by name."""
    participants = context.store.organisations.list_participants()
    return {participant.id: participant.name for participant in participants}


def list_organisation_names(context: Context) -> dict[int, str]:
    """Return {id: name} of all organisations, also those that do not take part."""
    return context.store.organisations.list_names()


def name_representatives(context: Context, organisation_ids: Collection[int]) -> dict[int, str]:
    """Return {id: the name of whom to call there} for staff, who often remember only that."""
    if not (isinstance(context, Request) and context.actor.is_organiser):
        return {}
    contacts = context.store.responses.list_contacts(organisation_ids)
    return {contact.organisation_id: contact.name for contact in contacts if contact.name}


pick_organisation = partial(
    pick,
    options=list_participants,
    labels=list_organisation_names,
    describe_options=name_representatives,
)
"""Builds a `pick` question whose options are the participants."""


def yes_or_no(condition: object) -> str:
    """Return the answer of a `switch` that is on if `condition` is true."""
    return YES if condition else NO


def to_picked_id(record_id: int | None) -> str:
    """Return the answer of a picker of one; the reverse of `picked_id`."""
    return str(record_id or "")


def optional_date(answer: str | None) -> date | None:
    """Return the day in the answer to a question for a date; None if there is no answer."""
    return date.fromisoformat(answer) if answer else None


def picked_id(answer: str | None) -> int | None:
    """Return the id in the answer of a picker of one; None if it was skipped or not asked."""
    return int(answer) if answer else None


def picked_ids(answer: str) -> list[int]:
    """Return the ids in the answer of a picker: [3, 7] for "3 7"."""
    return [int(part) for part in answer.split()]


def to_picked(ids: Iterable[int]) -> str:
    """Return the answer of a picker in which these ids are chosen."""
    return " ".join(map(str, sorted(set(ids))))


def formatted_text(key: str, *, limit: int) -> Question:
    """Build a question that keeps bold, links and the like. Its answer is safe Telegram HTML.

    `limit` counts UTF-16 units without the tags, as Telegram does.
    """

    def parse(markup: str, _context: ParseContext) -> str:
        length = html_text_length(markup)
        if length == 0:
            raise Refusal("answers-empty")
        if length > limit:
            raise Refusal("form-text-too-long", limit=limit, excess=length - limit)
        return sanitise_html(markup)

    return Question(
        key, parse, input_kind=InputKind.FORMATTED, widget=Widget.TEXTAREA, display=Markup
    )


def files(key: str) -> Question:
    """Build an optional list of files, whose answer is their references separated by spaces.

    In a chat they can be sent with a text answer or at the review.
    """

    def add(references: str, context: ParseContext) -> str:
        added = [_parse_file_reference(reference, context) for reference in references.split()]
        unique = dict.fromkeys([*context.answers.get(key, "").split(), *added])
        if len(unique) > MAX_FILES:
            raise Refusal("form-too-many-files", limit=MAX_FILES)
        return " ".join(unique)

    return Question(
        key, add, optional=True, input_kind=InputKind.FILE, widget=Widget.FILES, default=""
    )


def future_date_question(key: str) -> Question:
    """Build a question that accepts today or a later date and stores it in ISO format."""
    return Question(
        key,
        parse_future_date_answer,
        widget=Widget.DATE,
        display=_display_deadline,
    )


def _display_deadline(value: str) -> Text:
    day = date.fromisoformat(value)
    return by_channel(chat=day, elsewhere=date_with_weekday(day))


def parse_future_date_answer(text: str, context: ParseContext) -> str:
    """Parse text such as "tomorrow" to an ISO date; raise Refusal unless it is today or later.

    What was agreed earlier (`AGREED_AT_KEY`) counts from then, but for "today" and "tomorrow".
    """
    text = _BEFORE_DEADLINE.sub("", text)
    start = context.now
    if AGREED_AT_KEY in context.answers and "shift" not in tokenise(text):
        start = min(start, datetime.fromisoformat(context.answers[AGREED_AT_KEY]))
    return parse_future_date(text, start, _zone(context)).isoformat()


def past_date_question(key: str) -> Question:
    """Build a question that accepts today or an earlier date and stores it in ISO format."""
    return Question(key, _parse_past_date_answer, widget=Widget.DATE, display=date.fromisoformat)


def _parse_past_date_answer(text: str, context: ParseContext) -> str:
    with suppress(Refusal):  # in a date copied from a document, the 16 of "5 July 16" is no hour
        text = parse_document_date(text, context.today).isoformat()
    return parse_past_date(text, context.now, _zone(context)).isoformat()


def parse_deadline(key: str, text: str, context: ParseContext) -> str:
    """Parse a future time to UTC in ISO format.

    A day alone keeps the hour of a deadline that is still ahead. Otherwise, or if that hour of the
    new day has passed, it means the end of its working hours.
    """
    text = _BEFORE_DEADLINE.sub("", text)
    with suppress(Refusal):
        day = parse_future_date(text, context.now, _zone(context))
        text = f"{day:%d.%m.%Y} {_choose_closing_hour(key, day, context):%H:%M}"
    return _parse_future_time(key, text, context)


def _choose_closing_hour(key: str, day: date, context: ParseContext) -> time:
    with suppress(ValueError):  # there is no deadline yet, or it is "as usual"
        old = datetime.fromisoformat(context.answers.get(key, "")).astimezone(_zone(context))
        if min(old, datetime.combine(day, old.timetz())) > context.now:
            return old.time()
    return END_OF_WORKING_DAY


def read_new_deadline(key: str, _request: Request, text: str, context: ParseContext) -> Reading:
    """Read where a message moves a deadline: "until Friday", or "three more days"."""
    try:
        old = datetime.fromisoformat(context.answers[key]).astimezone(_zone(context))
    except (KeyError, ValueError):
        # There is no time to count from: the ballot has closed, or the answer is "as usual".
        return Reading(is_plain=True)
    sentences = split_move(text, old)
    move = read_move(sentences, context.now, old)
    reading = Reading(unused=list_unused(sentences), asked=[key], is_plain=True)
    move.add_to(reading, key)
    return reading


def _parse_future_time(key: str, text: str, context: ParseContext) -> str:
    """Parse the answer to `key`. A time alone keeps the old answer's day, unless that is past."""
    day = max(context.day_of(key), context.today)
    local_time = parse_future_datetime(text, context.now, _zone(context), default_day=day)
    return local_time.astimezone(UTC).isoformat()


def _zone(context: ParseContext) -> ZoneInfo:
    zone = context.now.tzinfo
    if not isinstance(zone, ZoneInfo):
        raise TypeError(zone)
    return zone


def now_or_later(key: str) -> Question:
    """Build a question whose answer is NOW, the default, or a future time in UTC in ISO format."""

    def parse(text: str, context: ParseContext) -> str:
        if text == NOW:
            return text
        return _parse_future_time(key, text, context)

    def display(value: str) -> Text | datetime:
        if value == NOW:
            return Text("send-time-now")
        return datetime.fromisoformat(value)

    return Question(
        key,
        parse,
        choices=Choices((NOW,), label_prefix="send-time"),
        widget=Widget.DATETIME,
        display=display,
        default=NOW,
    )


def file_question(
    key: str,
    *,
    extensions: tuple[str, ...] = SCAN_EXTENSIONS,
    when: Condition = always_ask,
    optional: bool = True,
) -> Question:
    """Build a question that asks for a file and stores "document:<id>" or "photo:<id>"."""
    return Question(
        key,
        _parse_file_reference,
        when=when,
        optional=optional,
        input_kind=InputKind.FILE,
        files=FileRules(extensions),
    )


def _parse_file_reference(reference: str, _context: ParseContext) -> str:
    if not FILE_REFERENCE.fullmatch(reference):
        raise Refusal("form-expects-file")
    return reference
