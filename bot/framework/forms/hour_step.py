"""The step "At what time?", which a chat shows after a day that was typed without its hour."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from datetime import datetime, time

from bot.framework import dates
from bot.framework.forms import callbacks, views
from bot.framework.forms.draft import Draft
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import ParseContext, Question
from bot.framework.request import Request
from bot.framework.screen import Button, Capitalised, Screen, Text, screen
from bot.lib.refusal import Refusal, is_refused, require_target

_HOURS_BY_ROW = {2: (9, 10, 11, 12), 3: (14, 15, 16, 17)}


def hour_screen(
    request: Request, form: Form, draft: Draft, question: Question, refusal: Refusal | None
) -> Screen:
    """Name the day, and offer the hour of the present answer and the usual ones."""
    day = require_target(draft.control.typed_day)
    prompt = Text.of(
        "form-hour",
        day=Capitalised(dates.weekday_and_day(request, day)),
        hint=Text(question.text.hour_hint_key),
    )
    offers: list[tuple[Text, time, int]] = []
    with suppress(ValueError):  # there is no answer yet, or it is a choice such as "now"
        old = datetime.fromisoformat(draft.answers.get(question.key, ""))
        label = Text.of("form-hour-as-before", time=dates.clock_time(request, old))
        offers.append((label, old.astimezone(request.app.zone).time(), 1))
    for row, hours in _HOURS_BY_ROW.items():
        offers += [(Text.of("as-is", text=f"{hour}:00"), time(hour), row) for hour in hours]

    buttons = views.list_suggestion(draft, refusal)
    for label, at, row in offers:
        answer = f"{day:%d.%m.%Y} {at:%H:%M}"
        is_past_today = day == request.today and at <= request.local_now.time()
        if not is_past_today and _is_accepted(request, draft, question, answer):
            button = Button(label, callbacks.ChooseAnswer(draft.version, answer), row=row)
            buttons.append(button.as_option())
    return screen(
        views.prompt_block(request, form, draft, replace(question, chat_prompt=lambda _: prompt)),
        buttons=[*buttons, *views.list_exits(form, draft)],
    )


def _is_accepted(request: Request, draft: Draft, question: Question, answer: str) -> bool:
    context = ParseContext(draft.answers, request.local_now, draft.control)
    return not is_refused(lambda: question.parse(answer, context))
