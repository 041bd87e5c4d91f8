"""Shows readers their answers on a corrected notice or a correction, so that none looks lost."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache

from bot.framework.callbacks import Callback
from bot.framework.records.declaration import GivenAnswer, type_of
from bot.framework.records.models import Audience, Record, Response, Subject
from bot.framework.request import Context, Request
from bot.framework.screen import (
    Button,
    ChatOnly,
    Closing,
    Options,
    Screen,
    Text,
    by_channel,
    joined,
    lines,
)
from bot.lib.refusal import require_target

_RECORDED = GivenAnswer(Text("response-recorded"))


class ReadersAnswers:
    """The answers in force to one record."""

    def __init__(self, context: Context, record: Record, *, is_redrawing: bool = False) -> None:
        """Load them. Somebody who still owes an answer for another organisation stays asked.

        Only a redrawing names the colleague who answered: it stores no text that outlasts erasure.
        """
        list_listings = cache(context.store.listings.list_by_organisation)

        def list_ids(audience: Audience) -> set[int]:
            person_ids = set(audience.person_ids)
            for organisation_id in audience.organisation_ids:
                person_ids |= {each.person_id for each in list_listings().get(organisation_id, ())}
            return person_ids

        responses = context.store.responses.list_for(Subject.of(record))
        answered = Audience([each.organisation_id for each in responses if each.answered_at])
        awaited = Audience([each.organisation_id for each in responses if not each.answered_at])
        self._awaited_ids = list_ids(awaited)
        self._by_colleague = _map_colleagues(responses, list_ids)
        self._context = context
        self._is_redrawing = is_redrawing
        self._partial: dict[int, list[Text | None]] = {}
        self._dropped: dict[int, list[Text | None]] = {}
        named: dict[int, GivenAnswer] = {}
        for audience, answer in type_of(context, record).responding.list_answers(context, record):
            if answer.is_dropped:
                for organisation_id in audience.organisation_ids:
                    name = context.store.organisations.get(organisation_id).name
                    for person_id in list_ids(Audience([organisation_id])):
                        self._dropped.setdefault(person_id, []).append(lines(name, answer.receipt))
                continue
            for person_id in list_ids(audience):
                named[person_id] = _RECORDED if person_id in named else answer
            for organisation_id in audience.organisation_ids:
                for person_id in list_ids(Audience([organisation_id])) & self._awaited_ids:
                    name = context.store.organisations.get(organisation_id).name
                    self._partial.setdefault(person_id, []).append(joined(name, answer.receipt))
        self._by_person = dict.fromkeys(list_ids(answered), _RECORDED) | named
        self._screens: dict[tuple[int, int, bool], Screen] = {}

    def show(self, person_id: int, message: Screen) -> Screen:
        """Return the message for one reader. Equal answers share a screen, to be rendered once.

        A review quotes it without anybody's answer, so that a new answer does not outdate it.
        """
        if self._context.rehearsed is not None:
            return message
        message = self._with_own_answer(person_id, message)
        if person_id in self._dropped:
            return message.append(Closing(*self._dropped[person_id]))
        return message

    def _with_own_answer(self, person_id: int, message: Screen) -> Screen:
        if person_id in self._partial:
            return message.append(ChatOnly(Closing(*self._partial[person_id])))
        answer = self._by_person.get(person_id)
        if answer is None or person_id in self._awaited_ids:
            return message
        response = self._by_colleague.get(person_id)
        key = (id(message), id(answer), response is None)
        if response and answer.words:
            receipt = Text.of("card-organisations-answer", answer=answer.words)
            if self._is_redrawing:
                receipt = _name_colleague(self._context, response, answer.words)
            answer = replace(answer, receipt=receipt)
        return self._screens.setdefault(key, with_answer(message, answer))


def _is_by_colleague(response: Response, reader_id: int) -> bool:
    return not response.is_entered and response.answered_by not in {None, reader_id}


def _map_colleagues(
    responses: Sequence[Response], list_ids: Callable[[Audience], set[int]]
) -> dict[int, Response]:
    """Return {person id: the response that a colleague of theirs has given}."""
    by_person = {}
    for response in responses:
        for person_id in list_ids(Audience([response.organisation_id])):
            if _is_by_colleague(response, person_id):
                by_person[person_id] = response
    return by_person


def _name_colleague(context: Context, response: Response, words: Text) -> Text:
    colleague = context.store.people.get(require_target(response.answered_by))
    return Text.of(
        "card-colleagues-answer",
        organisation=context.store.organisations.get(response.organisation_id).name,
        answer=words,
        name=colleague.name or Text("rsvp-your-colleague"),
        at=response.answered_at,
    )


def find_colleagues_receipt(
    request: Request, record: Record, organisation_id: int, words: Text
) -> Text | None:
    """Return an organisation's answer with who gave it and when, if the user's colleague did."""
    response = request.store.responses.find(Subject.of(record), organisation_id)
    if response and _is_by_colleague(response, request.actor.id):
        return _name_colleague(request, response, words)
    return None


def with_answer(message: Screen, answer: GivenAnswer) -> Screen:
    """Add the receipt and turn the chosen button, or else the blue one, green. Emails stay."""
    receipt = by_channel(chat=answer.receipt)
    primary = message.primary_button
    if primary:
        buttons = _choose(message.buttons, answer.callback or primary.callback)
        message = replace(message, buttons=tuple(buttons))
    for block in message.blocks:
        if isinstance(block, Options):
            options = list(_choose(block.buttons, answer.callback))
            if answer.options:
                options = [
                    *map(Button.chat_only, answer.options),
                    *map(Button.not_in_chat, block.buttons),
                ]
            note = block.note
            if answer.note:
                note = by_channel(chat=answer.note, elsewhere=note)
            return message.amend_options(receipt=receipt, buttons=options, note=note)
    if primary:
        return message.append(ChatOnly(Options(None, (), receipt=receipt)))
    return message


def _choose(buttons: Sequence[Button], callback: Callback | None) -> Iterator[Button]:
    for button in buttons:
        if button.callback == callback:
            yield button.as_option(is_chosen=True).chat_only()
            yield button.not_in_chat()
        else:
            yield button
