"""Shows readers their answers on a corrected notice or a correction, so that none looks lost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache

from bot.framework.callbacks import Callback
from bot.framework.records.declaration import GivenAnswer, type_of
from bot.framework.records.models import Audience, Record, Subject
from bot.framework.request import Context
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

_RECORDED = GivenAnswer(Text("response-recorded"))


class ReadersAnswers:
    """The answers in force to one record."""

    def __init__(self, context: Context, record: Record) -> None:
        """Load them. Somebody who still owes an answer for another organisation stays asked."""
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
        self._screens: dict[tuple[int, int], Screen] = {}

    def show(self, person_id: int, message: Screen) -> Screen:
        """Return the message for one reader. Equal answers share a screen, to be rendered once."""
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
        return self._screens.setdefault((id(message), id(answer)), with_answer(message, answer))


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
