"""Turns messages, dates and people into the plain text of minutes in one language."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from bot.features.assembly.ballot_words import translate_ballot
from bot.features.assembly.views import body_as_object
from bot.features.minutes import wording
from bot.features.minutes.models import Assignment, Content, Participant, Result
from bot.features.people.models import PowerOfAttorney
from bot.framework.i18n import Language, Translator
from bot.framework.screen import TableDate, Text
from bot.lib.parsing.person_names import is_full_name
from bot.lib.parsing.text import join_filled
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER

BLANK = "_" * 24
"""Stands for a name that is not known, and is filled in by hand."""

_CAPITALISED_RUSSIAN = re.compile(f"[{CYRILLIC_UPPER}][{CYRILLIC_LOWER}]")
"""The start of a Russian word with a capital letter, as opposed to an abbreviation."""


@dataclass(frozen=True)
class Phrases:
    """The words of one set of minutes. Times are in the zone that the content has frozen."""

    content: Content
    language: Language

    @cached_property
    def translator(self) -> Translator:
        return Translator(ZoneInfo(self.content.time_zone))

    def translate(self, key: str, /, **values: object) -> str:
        return self.plain(Text.of(key, **values))

    def plain(self, text: Text) -> str:
        return self.translator.to_plain_text(text, self.language)

    def local(self, instant: datetime) -> datetime:
        return instant.astimezone(ZoneInfo(self.content.time_zone))

    def day(self, instant: datetime) -> date:
        return self.local(instant).date()

    def day_and_time(self, instant: datetime, *, has_zone: bool = True) -> str:
        """Return «11.01.2027, 18:00 (НСК)»."""
        time = f"{self.local(instant):%H:%M}"
        if has_zone:
            time = self.translator.format_time_range(instant, None, self.language)
        return self.translate("minutes-day-and-time", day=TableDate(self.day(instant)), time=time)

    def inside_quotes(self, text: str) -> str:
        """Return a text that is to be quoted. Russian has other marks for a quote within one."""
        if self.language is Language.RU:
            return text.replace("«", "„").replace("»", "“")
        return text

    def election_title(self, result: Result) -> str:
        """Return an election as an agenda item, such as «О выборах в совет»."""
        body = body_as_object(result.elected_body or "")
        if result.ballot.is_by_election:
            return self.translate("minutes-doc-by-election-item", body=body)
        return self.translate("minutes-doc-election-item", body=body)

    def question(self, result: Result) -> str:
        """Return what was voted on, in one line.

        The ready-made question of an election is the same for a by-election, and is in the
        cluster's language. The election's title stands in its place.
        """
        question = one_line(wording.question_text(translate_ballot(result.ballot, self.language)))
        if result.elected_body:
            ready_made = Text.of("absentee-election", body=body_as_object(result.elected_body))
            for language in Language:
                if question == one_line(self.translator.to_plain_text(ready_made, language)):
                    return self.election_title(result)
        return question

    def name(self, person: Participant | None) -> str:
        """Return a name as it was given; "" for an officer of whom only a nickname is known."""
        if person is None or not person.name:
            return ""
        content = self.content
        signs = person.person_id in content.officer_ids or person.name == content.signer_name
        if signs and not is_full_name(person.name):
            return ""
        return person.name

    def describe(self, person: Participant) -> str:
        """Return a person's name or a blank, with the position and organisation if they are known.

        In Russian a position begins with a small letter, and an organisation follows it directly:
        «Иванов Иван, директор ООО «Лад»» ("Ivan Ivanov, director of Lad Ltd"). A name that begins
        with an ordinary word would have to be declined for that, so it is set off by a comma.
        """
        name = self.name(person) or BLANK
        position = person.position
        organisation = person.organisation
        if position and _CAPITALISED_RUSSIAN.match(position):
            position = lower_first(position)
        if position and organisation and not _CAPITALISED_RUSSIAN.match(organisation):
            parts = [name, self.translate("minutes-doc-post", position=position, name=organisation)]
            return ", ".join(parts)
        return join_filled(", ", (name, position, organisation))

    def describe_power(self, power: PowerOfAttorney) -> str:
        words = [self.translate("minutes-doc-power")]
        if power.number:
            words.append(self.translate("minutes-doc-power-number", number=power.number))
        if power.issued:
            words.append(self.translate("minutes-doc-power-date", day=TableDate(power.issued)))
        if power.is_expired(self.content.day):
            words.append(self.translate("minutes-doc-power-expired"))
        return " ".join(words)

    def describe_assignment(self, assignment: Assignment) -> str:
        return self.translate(
            "minutes-doc-assignment",
            text=upper_first(assignment.text),
            assignee=assignment.assignee or self.translate("minutes-doc-everybody"),
            due=assignment.due,
        )


def one_line(text: str) -> str:
    return " ".join(text.split())


def lower_first(text: str) -> str:
    return text[:1].lower() + text[1:]


def upper_first(text: str) -> str:
    return text[:1].upper() + text[1:]
