"""Marks a milestone done from an organiser's message, whose words become its result (rule 6)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import SendToOrganisers
from bot.features.inbox.handlers import check_own_message
from bot.features.inbox.models import InboxItem
from bot.features.roadmap import forms, rules
from bot.features.roadmap.callbacks import ChooseReachedAfterMessage, MarkReachedAfterMessage
from bot.features.roadmap.models import ActionItem, select_open
from bot.framework.dates import short_day
from bot.framework.forms.question_types import ParseContext
from bot.framework.forms.services import open_form_with_defaults, show_open_form
from bot.framework.permissions import Permission
from bot.framework.request import Request
from bot.framework.routing import Routes
from bot.framework.screen import (
    Button,
    Capitalised,
    Closing,
    Heading,
    Marker,
    Row,
    Screen,
    Table,
    Text,
    screen,
)
from bot.lib.parsing.patterns import says
from bot.lib.parsing.rich_text import html_to_text_with_urls
from bot.lib.parsing.sentences import DateWords, list_dates, to_sentences
from bot.lib.parsing.text import shorten_line
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.dates import NOT_LATER_THAN
from bot.lib.vocabulary.reading import ORDER_TO_MARK

routes = Routes(Permission.MANAGE, marker=Marker.MILESTONE)

_MAX_TITLE_CHARS = 25
_ROW_BELOW_THE_JOBS = 5
_MAX_AGE_OF_READ_DAY = timedelta(days=90)


@routes.part(SendToOrganisers)
def offer_to_mark(request: Request, inbox_item: InboxItem) -> Screen:
    """Offer the list of milestones under "More", and in view the one that her words resemble."""
    if not request.actor.is_organiser:
        return screen()
    choose = Button(Text("shortcut-milestone"), ChooseReachedAfterMessage(inbox_item.id))
    buttons = [choose.as_rare()]
    if item := _find_reported(request, html_to_text_with_urls(inbox_item.html)):
        label = Text.of("roadmap-mark-this", text=shorten_line(item.text, _MAX_TITLE_CHARS))
        mark = MarkReachedAfterMessage(inbox_item.id, item.id)
        buttons.append(Button(label, mark, row=_ROW_BELOW_THE_JOBS))
    return screen(buttons=buttons)


def _find_reported(request: Request, words: str) -> ActionItem | None:
    """Return the open milestone that her words resemble, unless they may tell of a plan."""
    milestones = select_open(request.store.action_items.list_milestones())
    item = rules.find_resembled(words, milestones)
    if item is None:
        return None
    dates = list_dates(to_sentences(words.splitlines()))
    if dates and _read_only_day(dates, ParseContext({}, request.local_now)) is None:
        return None
    return item


@routes.page(ChooseReachedAfterMessage, authorise=check_own_message)
def choose_milestone(request: Request, inbox_item_id: int) -> Screen:
    def to_row(item: ActionItem) -> Row:
        mark = MarkReachedAfterMessage(inbox_item_id, item.id)
        return Row(Capitalised(item.text), [short_day(request, item.day)], mark)

    milestones = select_open(request.store.action_items.list_milestones())
    unplanned = Button(Text("roadmap-something-else"), MarkReachedAfterMessage(inbox_item_id, 0))
    return screen(
        Heading(Text("roadmap-which-done")),
        Table(milestones, to_row),
        buttons=[unplanned, menu_button()],
        source=ChooseReachedAfterMessage(inbox_item_id),
    )


@routes.button(
    MarkReachedAfterMessage, only_opens=True, refresh=show_open_form, authorise=check_own_message
)
def open_result(
    request: Request, inbox_item: InboxItem, callback: MarkReachedAfterMessage
) -> Screen:
    """Open the form with her words as the result, and their day. A doubtful day is asked."""
    form = forms.RESULT_FORM if callback.form_subject else forms.REACHED_FORM
    # "Yesterday" counts from the day on which the message was written, also in a forward.
    context = ParseContext({}, inbox_item.written_at.astimezone(request.app.zone))
    words = html_to_text_with_urls(inbox_item.html)
    answers = {}
    if words and not says(rf"^{ORDER_TO_MARK}\b", words):
        question = form.questions_by_key[forms.ACHIEVED_RESULT]
        answers[question.key] = question.parse(words, context)
    asked_key = ""
    dates = list_dates(to_sentences(words.splitlines()))
    if day := _read_only_day(dates, context):
        answers[forms.DONE_ON] = day
    elif dates and callback.form_subject:
        asked_key = forms.DONE_ON
    step = open_form_with_defaults(request, form, callback.form_subject, answers, step=asked_key)
    if inbox_item.files:
        return step.append(Closing(Text("form-files-left-out")))
    return step


def _read_only_day(dates: Sequence[DateWords], context: ParseContext) -> str | None:
    """Return the day of a message that has one date, which is past and plainly stated."""
    if len(dates) != 1:
        return None
    [only] = dates
    is_deadline = only.is_limit or says(rf"^(?:{NOT_LATER_THAN})\b", only.text)
    if "date" not in only.tokens or only.has_hour or is_deadline or only.is_denied:
        return None
    try:
        day = forms.DONE_ON_QUESTION.parse(only.text, context)
    except Refusal:
        return None
    # A coming day without a year is parsed as last year's: "20 March", written on 2 March.
    # The limit of age leaves such a day to be asked.
    is_recent = context.today - date.fromisoformat(day) <= _MAX_AGE_OF_READ_DAY
    return day if is_recent else None


FEATURE = routes.feature()
