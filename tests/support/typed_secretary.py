"""A hurried but honest secretary, who takes an open form to its saved record.

She answers each question as the labels of her text say: by a button if one gives the labelled
value, and otherwise by typing. At the review she corrects nothing. She knows a question by the
draft's step and a button by what it would do, so no wording matters.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from bot.features.absentee import forms as absentee_forms
from bot.features.absentee.rules import split_questions
from bot.features.assembly.models import MeetingFormat
from bot.features.meetings.agenda.parser import decode_agenda
from bot.features.meetings.keys import FORMAT, START
from bot.framework.callbacks import Callback
from bot.framework.forms import callbacks, engine, reading, views
from bot.framework.forms.draft import Draft, known_day_key
from bot.framework.forms.form import Form
from bot.framework.forms.services import load_route
from bot.framework.request import Request
from bot.lib.parsing.item_lists import number_lines
from bot.lib.refusal import Refusal
from tests.support.labels import ru_prefix
from tests.support.typed_labels import (
    END_OF_DAY,
    TIME_FIELDS,
    Dialogue,
    Values,
    is_date,
    matches,
    to_labelled_date,
    to_local,
)
from tests.support.users import ORGANISER
from tests.support.world import World

_MAX_ACTIONS = 20
_FIELDS = {
    "meeting_title": "title",
    "meeting_start": "start",
    "meeting_until": "end",
    "meeting_place": "place",
    "meeting_link": "link",
    "meeting_agenda": "agenda",
    "meeting_reply_by": "reply_by",
    "poll_question": "question",
    "poll_dates": "options",
    "poll_options": "options",
    "poll_until": "deadline",
    "ballot_question": "question",
    "ballot_options": "options",
    "absentee_open_until": "deadline",
    "action_text": "rows",
    "action_due": "row due",
}
"""The labelled field that each question asks for."""
_OWN_HOUR = "10:00"
_OWN_ANSWERS = {
    "title": "Встреча",
    "start": f"15.12.2027 {_OWN_HOUR}",
    "question": "Что вам подходит?",
    "options": "15.12.2027\n16.12.2027",
    "row due": "15.12.2027",
}
"""What she types if the form needs something that her text does not state."""
_LEFT_OUT = ru_prefix("form-left-out", "lines").strip(": \n")


@dataclass(frozen=True)
class _Button:
    """A button of a question, with what it would do."""

    callback: Callback
    after: Draft
    keys: tuple[str, ...]
    """The questions that it answers. An offer may answer several."""


class Secretary:
    """Answers the form that the organiser has open, and notes in `dialogue` how that went."""

    def __init__(self, world: World, wanted: Values) -> None:
        self.dialogue = Dialogue()
        self._world = world
        self._wanted = dict(wanted)
        self._fields = dict(_FIELDS)
        self._typed_texts: set[tuple[str, str]] = set()
        if "motions" in wanted:
            self._fields["ballot_question"] = "motions"
        if wanted.get("rows") and wanted["rows"][0].get("due"):
            self._wanted["row due"] = wanted["rows"][0]["due"]

    async def finish_form(self) -> bool:
        """Return whether she got as far as sending it."""
        is_sent = False
        for _ in range(_MAX_ACTIONS):
            message = next(self._world._newest_first(ORGANISER))
            codec = self._world.app.context.renderer.codec
            shown = {
                callback: data
                for _label, data in self._world._buttons(message["message_id"])
                if (callback := codec.find(data))
            }
            action = await self._read(self._choose_action, message["text"], list(shown))
            if action is None:
                return is_sent and await self._read(_find_draft) is None
            if isinstance(action, str):
                await self._world.says(ORGANISER, action)
            else:
                await self._world._press(ORGANISER, message["message_id"], shown[action])
            is_sent = isinstance(action, callbacks.SubmitForm)
        return False

    async def _read(self, work: Callable[..., Any], *arguments: object) -> Any:
        return await self._world.app.database.read(
            lambda store: work(self._world.request_of(store, ORGANISER), *arguments)
        )

    def _choose_action(
        self, request: Request, text: str, shown: list[Callback]
    ) -> Callback | str | None:
        """Return the button to press or the text to type; None if there is nothing to do."""
        draft = _find_draft(request)
        if draft is None:
            return None
        if draft.step == engine.REVIEW_STEP:
            self._note_left_out(text)
            if draft.subject and _find(shown, callbacks.AddUnusedWords):  # a move
                self.dialogue.offers.append(("reason", self.dialogue.left_out.strip(": \n")))
            return _find(shown, callbacks.SubmitForm)
        if draft.step == START and draft.control.typed_day:
            return self._choose_hour()
        return self._choose_answer(request, draft, shown)

    def _choose_answer(
        self, request: Request, draft: Draft, shown: list[Callback]
    ) -> Callback | str | None:
        self._note_offers(draft, shown)
        buttons = _try_buttons(request, load_route(request, draft).form, draft, shown)
        if draft.step == FORMAT:
            return self._choose_format(draft, buttons)
        if draft.step == absentee_forms.SPLIT:
            is_one = len(self._wanted.get("motions", ())) == 1
            answer = absentee_forms.WHOLE if is_one else absentee_forms.SEPARATE
            return _find_giving(buttons, draft.step, answer)
        if draft.step not in self._fields:  # such as anonymity, of which the labels say nothing
            kinds = (callbacks.SkipQuestion, callbacks.ChooseAnswer, callbacks.PickOption)
            return _find(shown, *kinds)
        return self._answer_as_labelled(draft, buttons) or self._answer_unstated(draft, buttons)

    def _note_left_out(self, review: str) -> None:
        paragraphs = review.split("\n\n")
        self.dialogue.left_out = "".join(each.partition(_LEFT_OUT)[2] for each in paragraphs)

    def _note_offers(self, draft: Draft, shown: list[Callback]) -> None:
        for number, offer in reading.list_offers(draft.answers, draft.step).items():
            name = " + ".join(self._fields.get(key, key.partition("_")[2]) for key in offer)
            seen = (name, " · ".join(offer.values()))
            is_shown = callbacks.TakeOffer(draft.version, number) in shown
            if is_shown and seen not in self.dialogue.offers:
                self.dialogue.offers.append(seen)

    def _choose_hour(self) -> str:
        """Type only the hour: she does not check the day above the question."""
        _day, _, hour = self._wanted.get("start", "").partition("T")
        if hour:
            self.dialogue.typed.add("start")
            return str(hour)
        self.dialogue.added_hour = _OWN_HOUR
        return _OWN_HOUR

    def _choose_format(self, draft: Draft, buttons: list[_Button]) -> Callback | None:
        """Take an offer that has room for the labelled place and link, or else the plain choice.

        The labels do not say whether a meeting without a link is also online.
        """
        needed = MeetingFormat.HALL
        if "link" in self._wanted:
            needed = MeetingFormat.BOTH if "place" in self._wanted else MeetingFormat.ONLINE
        for button in buttons:
            has_room = button.after.answers.get(FORMAT) in {needed, MeetingFormat.BOTH}
            if len(button.keys) > 1 and has_room and self._is_as_labelled(button):
                return self._press(draft, button)
        plain = [button for button in buttons if len(button.keys) == 1]
        return _find_giving(plain, FORMAT, needed)

    def _answer_as_labelled(self, draft: Draft, buttons: list[_Button]) -> Callback | str | None:
        """Return None if the text does not state the answer, or the form has refused it."""
        name = self._fields[draft.step]
        if name not in self._wanted:
            return None
        for button in buttons:
            if self._is_as_labelled(button):
                return self._press(draft, button)
        text = _to_typed(name, self._wanted[name])
        if (draft.step, text) in self._typed_texts:
            self.dialogue.refused.add(name)
            return None
        self._typed_texts.add((draft.step, text))
        if name == "rows":
            self.dialogue.typed |= {"row title", "row due", "row owner"}
        self.dialogue.typed.add(name)
        return text

    def _answer_unstated(self, draft: Draft, buttons: list[_Button]) -> Callback | str | None:
        """Leave the answer as the form had it at first. If it had none, skip it or make one up."""
        name = self._fields[draft.step]
        initial = draft.initial_answers.get(draft.step, "")
        if keeping := _find_giving(buttons, draft.step, initial):
            return keeping
        if name == "end":  # a move has taken the old end along
            shown = [button.callback for button in buttons]
            return _find(shown, callbacks.KeepAnswer, callbacks.SkipQuestion)
        self.dialogue.typed.add(name)
        if initial and name in TIME_FIELDS:
            return _to_typed(name, _to_value(name, initial))
        return initial or _OWN_ANSWERS.get(name)

    def _is_as_labelled(self, button: _Button) -> bool:
        """Return whether all that a button says is what the labels say."""
        answers = button.after.answers
        for key in button.keys & self._fields.keys():
            name = self._fields[key]
            want = self._wanted.get(name)
            answer = answers.get(key, "")
            day = answers.get(known_day_key(key))
            is_unchanged = answer == button.after.initial_answers.get(key, "")
            if want is None:
                is_right = is_unchanged
            elif day and is_unchanged:  # its hour is asked next
                is_right = want.startswith(day)
            else:
                is_right = bool(answer) and _is_right(name, answer, want)
            if not is_right:
                return False
        return True

    def _press(self, draft: Draft, button: _Button) -> Callback:
        """Note the fields that a button gives, such as the end that comes with a start."""
        for key, name in self._fields.items():
            if key == draft.step or button.after.answers.get(key) != draft.answers.get(key):
                self.dialogue.pressed.add(name)
        return button.callback


def _find_draft(request: Request) -> Draft | None:
    return request.store.drafts.find_open(request.actor.id)


def _find(shown: list[Callback], *kinds: type[Callback]) -> Callback | None:
    """Return the first button of the first of these kinds that is there."""
    return next((each for kind in kinds for each in shown if isinstance(each, kind)), None)


def _find_giving(buttons: list[_Button], key: str, answer: str) -> Callback | None:
    return next((each.callback for each in buttons if each.after.answers.get(key) == answer), None)


def _try_buttons(
    request: Request, form: Form, draft: Draft, shown: list[Callback]
) -> list[_Button]:
    """Return the buttons that answer the present question. Nothing is saved."""
    buttons = []
    for callback in shown:
        keys: tuple[str, ...] = (draft.step,)
        with suppress(Refusal):
            match callback:
                case callbacks.TakeOffer(number=number):
                    keys = tuple(reading.list_offers(draft.answers, draft.step)[number])
                    after = reading.take_offer(request, form, draft, number)
                case callbacks.ChooseAnswer(value=answer):
                    suggestions = views.index_suggestions(form.questions_by_key[draft.step], draft)
                    _label, answer = suggestions.get(answer, (None, answer))
                    after = engine.apply_answer(form, draft, answer, now=request.local_now)
                case callbacks.KeepAnswer():
                    after = engine.keep_answer(form, draft)
                case callbacks.SkipQuestion():
                    after = engine.skip_question(form, draft)
                case _:
                    continue
            buttons.append(_Button(callback, after, keys))
    return buttons


def _is_right(name: str, answer: str, want: Any) -> bool:
    """Return whether an answer in a draft is the labelled value."""
    if name == "rows":
        return len(want) == 1 and matches("title", answer, want[0]["title_words"])
    if name == "motions" and matches(name, [answer], want):  # it may stay one vote
        return True
    return matches(name, _to_value(name, answer), want)


def _to_value(name: str, answer: str) -> Any:
    """Return an answer in a draft as a record would have it."""
    if name in TIME_FIELDS and answer != absentee_forms.USUAL:
        return to_local(datetime.fromisoformat(answer))
    if name == "agenda":
        return [line.title for line in decode_agenda(answer)]
    if name == "motions":
        return split_questions(answer)[0]
    if name == "options":
        return list(map(to_labelled_date, answer.splitlines()))
    return answer


def _to_typed(name: str, want: Any) -> str:
    """Return what she types to give a labelled value."""
    if name in {"title", "place", "question"}:
        return " ".join(want)
    if name == "rows":
        return "\n".join(map(_to_typed_row, want))
    if name == "options":
        return "\n".join(map(_to_typed_date, want))
    if name == "agenda" or (name == "motions" and len(want) > 1):
        return "\n".join(number_lines(want))
    if name == "motions":
        return str(want[0])
    if name == "end" and "T" not in want:
        want = f"{want}T{END_OF_DAY}"
    return _to_typed_date(want)


def _to_typed_row(row: Values) -> str:
    cells = [" ".join(row["title_words"]), _to_typed_date(row.get("due") or ""), row.get("owner")]
    return " — ".join(filter(None, cells))


def _to_typed_date(label: str) -> str:
    """Turn "2027-03-04T14:00" into "04.03.2027 14:00". Any other text stays as it is."""
    if not is_date(label):
        return label
    return f"{datetime.fromisoformat(label):%d.%m.%Y} {label.partition('T')[2]}".strip()
