"""The layout of minutes in version 1.0.0. Frozen: see the docstring of the package."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.minutes.models import (
    Assignment,
    Attendance,
    Content,
    Edition,
    NamedVote,
    Participant,
    Result,
    Section,
)
from bot.features.assembly.minutes.release_1_0 import wording
from bot.features.assembly.models import (
    BUILT_IN_CHOICES,
    Ballot,
    BallotKind,
    Dissent,
    LegalForce,
    Verdict,
    VoteSource,
)
from bot.features.people.models import PowerOfAttorney
from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.reports import layout
from bot.lib.reports.docx_model import Block, Paragraph, Strong, Style, fact, heading, paragraph
from bot.lib.vocabulary.alphabet import CYRILLIC_LOWER, CYRILLIC_UPPER

_CAPITALISED_RUSSIAN = re.compile(f"[{CYRILLIC_UPPER}][{CYRILLIC_LOWER}]")
"""The start of a Russian word with a capital letter, as opposed to an abbreviation."""

_UNMARKED_SOURCES = {None, VoteSource.OWN, VoteSource.HAND}
"""The votes that the record of names prints without an asterisk."""

_LEGAL_FORCE_TEXT_KEYS = {
    LegalForce.ADVISORY: "minutes-1-0-doc-force-advisory",
    LegalForce.FOUNDING_PREPARATORY: "minutes-1-0-doc-force-founding_preparatory",
    LegalForce.STATUTORY: "minutes-1-0-doc-force-statutory",
}


@dataclass(frozen=True)
class MinutesDocument:
    """Minutes in one language. It does not use the store, and `render_minutes` blocks."""

    content: Content
    edition: Edition
    late_dissents: Sequence[Dissent]
    """The dissents that were added or reworded after the issue."""
    language: Language

    @property
    def zone(self) -> ZoneInfo:
        return ZoneInfo(self.content.time_zone)

    @cached_property
    def translator(self) -> Translator:
        return Translator(self.zone)

    def render_minutes(self) -> bytes:
        """Return the DOCX file; raise RenderError if it cannot be written."""
        content = self.content
        blocks = [*self._details(), *self._turnout(has_list=True), *self._agenda()]

        item_paragraphs = []
        for section in content.sections:
            item_paragraphs.append(self._item_heading(section))
            item_paragraphs += self._section(section, content.dissents)
        blocks += item_paragraphs[:-1]

        # The signatures must not stand on a page of their own, so everything from the last
        # paragraph of the last item on is kept together with them.
        appendices = self._list_appendices()
        closing = item_paragraphs[-1:]
        closing.append(paragraph(style=Style.GAP))
        closing += self._legal_force(content.results)
        if appendices:
            closing.append(self._appendix_names(appendices))
        blocks += [replace(block, keep_with_next=True) for block in closing]
        blocks += self._signatures()

        if self.late_dissents:  # the text above does not name this appendix, which came after it
            title = self._translate("minutes-1-0-doc-late-dissents")
            appendices[title] = [self._late_dissent(dissent) for dissent in self.late_dissents]
        for number, (title, appendix) in enumerate(appendices.items(), 1):
            reference = self._translate(
                "minutes-1-0-doc-appendix", index=number, **self._reference()
            )
            blocks += [paragraph(reference, style=Style.ANNEX), paragraph(title, style=Style.TITLE)]
            blocks += appendix
        return self._render(self._translate("minutes-1-0-doc-title", **self._reference()), blocks)

    def _translate(self, key: str, /, **values: object) -> str:
        return self._plain_text(Text.of(key, **values))

    def _plain_text(self, text: Text) -> str:
        return self.translator.to_plain_text(text, self.language)

    def _day(self, instant: datetime) -> date:
        return instant.astimezone(self.zone).date()

    def _describe(self, person: Participant | None) -> str:
        """Return a person's name, position and organisation, or as much of that as is known.

        In Russian a position begins with a small letter, and an organisation follows it directly:
        «Иванов Иван, директор ООО «Лад»» ("Ivan Ivanov, director of Lad Ltd"). A name that begins
        with an ordinary word would have to be declined for that, so it is set off by a comma.
        """
        if person is None:
            return ""
        position = person.position
        organisation = person.organisation
        if position and _CAPITALISED_RUSSIAN.match(position):
            position = _lower_first(position)
        if position and organisation and not _CAPITALISED_RUSSIAN.match(organisation):
            post = self._translate("minutes-1-0-doc-post", position=position, name=organisation)
            parts = [person.name, post]
        else:
            parts = [person.name, position, organisation]
        return ", ".join(part for part in parts if part)

    def _reference(self) -> dict[str, object]:
        """Return the variables with which a message names these minutes."""
        return {"number": str(self.edition.number), "day": self.content.day}

    def _render(self, title: str, blocks: Sequence[Block]) -> bytes:
        content = self.content
        edition = self.edition
        body = content.body or self._translate("minutes-1-0-doc-assembly")
        subtitles = []
        # An absentee vote's title is only the beginning of its first question.
        if not content.is_remote and content.title != body:
            subtitles.append(content.title)
        if edition.edition > 1:
            day = self._day(edition.issued_at)
            subtitles.append(
                self._translate("minutes-1-0-doc-edition", edition=edition.edition, day=day)
            )
        head = [paragraph(text, style=Style.SUBTITLE) for text in subtitles]
        return layout.render_document(
            title,
            [*head, paragraph(style=Style.GAP), *blocks],
            self.translator.for_language(self.language),
            author=content.cluster,
            created_on=content.day,
            above_title=(content.cluster, body),
        )

    # The opening part

    def _details(self) -> list[Block]:
        """Return the facts under the title: when, where, who presided and who counted."""
        content = self.content
        facts = {}
        if content.is_remote:
            facts["minutes-1-0-doc-form"] = self._translate("minutes-1-0-doc-form-absentee")
            facts["minutes-1-0-doc-period"] = self._translate(
                "minutes-1-0-doc-period-value",
                first_day=self._day(content.starts_at),
                first_time=f"{content.starts_at.astimezone(self.zone):%H:%M}",
                last_day=content.day,
                last_time=self.translator.format_time_range(content.ends_at, None, self.language),
            )
        else:
            hours = self.translator.format_time_range(
                content.starts_at, content.ends_at, self.language
            )
            when = self._translate("minutes-1-0-doc-when-value", day=content.day, hours=hours)
            facts["minutes-1-0-doc-when"] = when
            facts["minutes-1-0-doc-where"] = content.place or self._translate(
                "minutes-1-0-doc-online"
            )
        facts["minutes-1-0-doc-chair"] = self._describe(content.chair)
        facts["minutes-1-0-doc-secretary"] = self._describe(content.secretary)
        if content.results:
            facts["minutes-1-0-doc-counters"] = self._counters()
        return [fact(self._translate(key), text) for key, text in facts.items() if text]

    def _counters(self) -> str:
        """Return who counted the votes: as typed, else the secretary in a hall, else the bot."""
        content = self.content
        if content.counters:
            return content.counters
        if content.secretary and not content.is_remote:
            return content.secretary.name or ""
        return self._translate("minutes-1-0-doc-counted-by-bot")

    def _turnout(self, *, has_list: bool) -> Iterator[Block]:
        """Yield who took part. With `has_list`, refer to the attendance list in the appendix."""
        content = self.content
        yield paragraph(style=Style.GAP)
        if content.is_turnout_withheld:
            yield paragraph(self._translate("minutes-1-0-doc-turnout-withheld"))
            return

        came = [attendance for attendance in content.attendance if attendance.took_part]
        key = "minutes-1-0-doc-turnout-remote" if content.is_remote else "minutes-1-0-doc-turnout"
        turnout = self._translate(
            key,
            count=content.voter_count,
            eligible=len(content.voters),
            online=sum(attendance.is_online for attendance in came if attendance.votes),
            list=int(has_list and bool(came)),
        )
        yield paragraph(turnout, " ", self._quorum())

        without_vote = [attendance.name for attendance in came if not attendance.votes]
        without_vote += [self._describe(guest) for guest in content.guests]
        if without_vote:
            yield paragraph(
                self._translate("minutes-1-0-doc-without-vote", names="; ".join(without_vote))
            )

    def _quorum(self) -> str:
        """Say whether there was a quorum.

        Each question of an absentee vote has a turnout of its own, so those without one are named.
        """
        content = self.content
        inquorate = []
        if content.is_remote:
            for section in content.sections:
                if section.results[-1].outcome.verdict is Verdict.NO_QUORUM:
                    inquorate.append(str(section.item.number))
        are_all_inquorate = bool(inquorate) and len(inquorate) == len(content.sections)
        if content.voter_count < content.quorum or are_all_inquorate:
            return self._translate("minutes-1-0-doc-no-quorum")
        return self._translate(
            "minutes-1-0-doc-quorum", count=len(inquorate), numbers=", ".join(inquorate)
        )

    def _agenda(self) -> Iterator[Block]:
        content = self.content
        if content.sections:
            key = "minutes-1-0-doc-agenda-remote" if content.is_remote else "minutes-1-0-doc-agenda"
            yield heading(self._translate(key))
        for section in content.sections:
            if content.is_remote:  # one that was never counted leaves a gap in the numbers
                yield paragraph(wording.with_full_stop(self._numbered_title(section)))
            else:
                yield paragraph(wording.with_full_stop(self._title(section)), style=Style.LIST)

    def _title(self, section: Section) -> str:
        item = section.item
        if self.content.is_remote:
            return " ".join(wording.question_text(section.results[-1].ballot).split())
        if item.is_late:
            return self._translate("minutes-1-0-doc-late", title=item.title.rstrip("."))
        return item.title

    def _numbered_title(self, section: Section) -> str:
        return f"{section.item.number}. {self._title(section)}"

    # Agenda items

    def _item_heading(self, section: Section) -> Paragraph:
        if self.content.is_remote:
            title = self._translate("minutes-1-0-doc-question", number=section.item.number)
            return paragraph(title, style=Style.ITEM, is_numbered=False)
        return paragraph(section.item.title, style=Style.ITEM)

    def _section(self, section: Section, dissents: Sequence[Dissent]) -> Iterator[Paragraph]:
        """Yield what was reported, said, voted on, agreed and assigned under one item."""
        item = section.item
        if not section.was_considered:
            yield paragraph(self._translate("minutes-1-0-doc-not-considered"))
            return
        yield from self._labelled("minutes-1-0-doc-heard", self._heard(section))
        yield from self._labelled("minutes-1-0-doc-spoke", item.spoke)
        for result in section.results:
            yield from self._result(result, section.results)
            for dissent in dissents:
                if dissent.ballot_id == result.ballot.id:
                    yield self._dissent(dissent)
        decided_key = "minutes-1-0-doc-agreed" if section.results else "minutes-1-0-doc-decided"
        yield from self._labelled(decided_key, item.decided)
        assignments = [self._assignment(assignment) for assignment in section.assignments]
        yield from self._labelled("minutes-1-0-doc-assigned", "\n".join(assignments))
        if not (section.results or item.decided or section.assignments):
            yield paragraph(self._translate("minutes-1-0-doc-no-decision"))

    def _heard(self, section: Section) -> str:
        """Return the notes of the report, followed by who presented it."""
        item = section.item
        sentences = []
        if item.heard:
            sentences.append(wording.with_full_stop(item.heard))
        if item.speaker:
            key = "minutes-1-0-doc-speaker" if item.heard else "minutes-1-0-doc-speaker-alone"
            sentences.append(self._translate(key, name=item.speaker))
        return " ".join(sentences)

    def _labelled(
        self, label_key: str, text: str, *, keep_with_next: bool = False
    ) -> list[Paragraph]:
        """Return a text under a bold label; nothing if the text is empty.

        Each line gets its own paragraph, because justified text would stretch a line before a
        break.
        """
        lines = [line.strip() for line in text.splitlines() if line.strip()]
        if not lines:
            return []
        bold = Strong(self._translate(label_key))
        if len(lines) == 1:
            line = wording.with_full_stop(lines[0])
            return [paragraph(bold, f" {line}", keep_with_next=keep_with_next)]
        paragraphs = [paragraph(wording.with_full_stop(line)) for line in lines]
        return [paragraph(bold, keep_with_next=True), *paragraphs]

    def _result(self, result: Result, results: Sequence[Result]) -> Iterator[Paragraph]:
        """Yield the paragraphs of one ballot. `results` are all those of its agenda item.

        A single ballot begins with its resolution or, if it decided nothing, with what was
        proposed. Several rounds have one proposal before the first, and one resolution after the
        last.
        """
        ballot = result.ballot
        is_round = wording.is_round(result, results)
        is_later_round = is_round and any(
            other.ballot.id == ballot.previous_id for other in results
        )
        if wording.is_resolution(result) and not is_round:
            yield from self._resolution(result, keep_with_next=True)
        elif not is_later_round:
            question = wording.question_text(ballot)
            yield from self._labelled("minutes-1-0-doc-moved", question, keep_with_next=True)

        yield paragraph(self._plain_text(wording.numbers_line(result, results)))
        if note := wording.correction_note(ballot):
            yield paragraph(self._plain_text(note))
        if result.left_out:
            names = "; ".join(result.left_out)
            yield paragraph(
                self._translate(
                    "minutes-1-0-doc-left-out", names=names, reason=ballot.left_out_reason
                )
            )
        if away := self._list_away(result):
            yield paragraph(self._translate("minutes-1-0-doc-away", names="; ".join(away)))

        if is_round and not wording.has_next_round(result, results):
            # Those who won earlier rounds are elected even if the last round elected nobody.
            is_valid = not ballot.cancel_reason and not ballot.is_procedural
            has_earlier_winners = is_later_round and is_valid and bool(result.earlier_winners)
            if wording.is_resolution(result) or has_earlier_winners:
                yield from self._resolution(result)

    def _resolution(self, result: Result, *, keep_with_next: bool = False) -> list[Paragraph]:
        text = self._plain_text(wording.resolution_text(result))
        return self._labelled("minutes-1-0-doc-decided", text, keep_with_next=keep_with_next)

    def _list_away(self, result: Result) -> list[str]:
        """Return the names of the voters that came to the meeting and missed this vote."""
        if self.content.is_remote:
            return []
        names = []
        for voter in self.content.voters:
            was_away = voter.took_part and voter.organisation_id not in result.present_ids
            if was_away and voter.name not in result.left_out:
                names.append(voter.name)
        return names

    def _dissent(self, dissent: Dissent) -> Paragraph:
        label = self._translate("minutes-1-0-doc-dissent", name=dissent.organisation)
        return _dissent_paragraph(label, dissent)

    def _assignment(self, assignment: Assignment) -> str:
        return self._translate(
            "minutes-1-0-doc-assignment",
            text=assignment.text[0].upper() + assignment.text[1:],
            assignee=assignment.assignee or self._translate("minutes-1-0-doc-everybody"),
            due=assignment.due,
        )

    # The closing part

    def _legal_force(self, results: Sequence[Result]) -> list[Paragraph]:
        resolutions = [result for result in results if wording.is_resolution(result)]
        forces = {result.ballot.terms.legal_force for result in resolutions}
        return [
            paragraph(self._translate(_LEGAL_FORCE_TEXT_KEYS[force])) for force in sorted(forces)
        ]

    def _appendix_names(self, titles: Iterable[str]) -> Paragraph:
        """Return the sentence that lists the appendices, with numbers if there are several."""
        names = [_lower_first(title) for title in titles]
        if len(names) > 1:
            names = [f"{number}) {name}" for number, name in enumerate(names, 1)]
        text = self._translate(
            "minutes-1-0-doc-appendices", names="; ".join(names), count=len(names)
        )
        return paragraph(text)

    def _signatures(self) -> Iterator[Block]:
        """Yield the lines to sign on, and then how the minutes were signed.

        Minutes that await a signature say nothing of it, since this very file may be signed on
        paper.
        """
        content = self.content
        status = self._signature_status()
        if self.edition.needs_signature:
            # An officer who is not named gets an empty line, unless somebody else is to sign.
            if content.chair or not content.signer_name:
                yield self._signature_line("minutes-1-0-doc-chair", content.chair)
            if content.secretary or not content.signer_name:
                yield self._signature_line("minutes-1-0-doc-secretary", content.secretary)
            if content.signer_name:
                signer = Participant(None, content.signer_name)
                yield self._signature_line("minutes-1-0-doc-signer", signer)
            yield paragraph(style=Style.GAP, keep_with_next=bool(status))
        if status:
            yield paragraph(status)

    def _signature_line(self, role_key: str, person: Participant | None) -> Paragraph:
        name = surname_with_initials(person.name or "") if person else ""
        return layout.signature_line(self._translate(role_key), name)

    def _signature_status(self) -> str:
        edition = self.edition
        if edition.awaits_signature:
            return ""
        if edition.signed_at is None:
            return self._translate("minutes-1-0-doc-automatic")
        key = "minutes-1-0-doc-signed" if edition.signed_by else "minutes-1-0-doc-signed-on-paper"
        return self._translate(key, name=edition.signer_name, day=self._day(edition.signed_at))

    # Appendices

    def _list_appendices(self) -> dict[str, list[Block]]:
        """Return the blocks of each appendix that is not empty, by its title."""
        content = self.content
        appendices = {}
        attendance_list = list(self._attendance_list())
        if attendance_list:
            key = "minutes-1-0-doc-list-remote" if content.is_remote else "minutes-1-0-doc-list"
            appendices[self._translate(key)] = attendance_list
        named_votes = list(self._named_votes())
        if named_votes:
            appendices[self._translate("minutes-1-0-doc-named-votes")] = named_votes

        last_appendix = named_votes or attendance_list
        if last_appendix and content.results:
            last_appendix.append(paragraph(style=Style.GAP))
            last_appendix.append(self._provenance())
        return appendices

    def _attendance_list(self) -> Iterator[Block]:
        content = self.content
        came = [attendance for attendance in content.attendance if attendance.took_part]
        if not came or content.is_turnout_withheld:
            return
        came.sort(key=lambda attendance: not attendance.votes)  # observers last
        widths = {
            "minutes-1-0-doc-column-number": 8,
            "minutes-1-0-doc-column-organisation": 38,
            "minutes-1-0-doc-column-person": 42,
            "minutes-1-0-doc-column-authority": 34,
        }
        rows = []
        for number, attendance in enumerate(came, 1):
            rows.append((str(number), *self._attendance_row(attendance)))
        yield layout.translated_table(widths, rows, self.translator.for_language(self.language))

        absent = [voter.name for voter in content.voters if not voter.took_part]
        if absent:
            key = "minutes-1-0-doc-absent-remote" if content.is_remote else "minutes-1-0-doc-absent"
            yield paragraph(self._translate(key, names="; ".join(absent)))

    def _attendance_row(self, attendance: Attendance) -> tuple[str, str, str]:
        """Return the organisation, its attendee with any notes, and the attendee's authority."""
        name = ""
        authority = ""
        if attendance.attendee:
            name = self._describe(replace(attendance.attendee, organisation=None))
            if attendance.attendee.power:
                authority = self._describe_power(attendance.attendee.power)

        notes = []
        if not attendance.votes:
            notes.append(self._translate("minutes-1-0-doc-note-observer"))
        if attendance.is_online:
            notes.append(self._translate("minutes-1-0-doc-note-online"))
        if attendance.has_left:
            notes.append(self._translate("minutes-1-0-doc-note-left"))
        note = ", ".join(notes)

        if name and note:
            return attendance.name, f"{name} ({note})", authority
        return attendance.name, name or note, authority

    def _describe_power(self, power: PowerOfAttorney) -> str:
        words = [self._translate("minutes-1-0-doc-power")]
        if power.number:
            words.append(self._translate("minutes-1-0-doc-power-number", number=power.number))
        if power.issued:
            words.append(self._translate("minutes-1-0-doc-power-date", day=power.issued))
        if power.is_expired(self.content.day):
            words.append(self._translate("minutes-1-0-doc-power-expired"))
        return " ".join(words)

    def _named_votes(self) -> Iterator[Block]:
        """Yield a table for each open ballot, and a footnote if any name has an asterisk."""
        has_marked_vote = False
        for section in self.content.sections:
            for result in section.results:
                if result.votes:
                    yield self._vote_caption(section, result)
                    yield self._vote_table(result)
                if any(vote.source not in _UNMARKED_SOURCES for vote in result.votes):
                    has_marked_vote = True
        if has_marked_vote:
            yield paragraph(self._translate("minutes-1-0-doc-entered-mark"), style=Style.CELL)

    def _vote_caption(self, section: Section, result: Result) -> Paragraph:
        """Return a line such as "Item 2, round 1:", followed by the question."""
        subject_key = (
            "minutes-1-0-doc-question" if self.content.is_remote else "minutes-1-0-doc-item"
        )
        subject = self._translate(subject_key, number=section.item.number)
        if wording.is_round(result, section.results):
            subject = self._translate(
                "minutes-1-0-doc-round", subject=subject, number=result.round_number
            )
        key = (
            "minutes-1-0-doc-vote-cancelled"
            if result.ballot.cancel_reason
            else "minutes-1-0-doc-vote"
        )
        label = Strong(self._translate(key, subject=subject))
        question = " ".join(wording.question_text(result.ballot).split())
        return paragraph(label, f" {wording.with_full_stop(question)}", keep_with_next=True)

    def _vote_table(self, result: Result) -> Block:
        choice_width = 46 if result.ballot.kind is BallotKind.RANKING else 26
        widths = {
            "minutes-1-0-doc-column-choice": choice_width,
            "minutes-1-0-doc-column-count": 10,
            "minutes-1-0-doc-column-organisations": 90 - choice_width,
        }
        translate = self.translator.for_language(self.language)
        return layout.translated_table(widths, self._vote_rows(result), translate)

    def _vote_rows(self, result: Result) -> list[tuple[str, str, str]]:
        """Return a row for each choice that was made: its label, its count and the voters' names.

        In a ranking, each whole order is one choice. Those who did not vote come last.
        """
        ballot = result.ballot
        labels = {key: self._choice_label(ballot, key) for key in ballot.keys}
        votes_by_label: dict[str, list[NamedVote]] = {label: [] for label in labels.values()}
        for vote in sorted(result.votes, key=lambda vote: vote.choice is None):
            marks = [labels[key] for key in selected_keys(ballot, vote.choice or "")]
            if not marks:
                marks = [self._translate("minutes-1-0-doc-not-voting")]
            elif ballot.kind is BallotKind.RANKING:
                marks = [" → ".join(marks)]
            for mark in marks:
                votes_by_label.setdefault(mark, []).append(vote)

        rows = []
        for label, votes in votes_by_label.items():
            if votes:
                names = "; ".join(_marked_name(vote) for vote in votes)
                rows.append((label, str(len(votes)), names))
        return rows

    def _choice_label(self, ballot: Ballot, key: str) -> str:
        if key in BUILT_IN_CHOICES:
            return self._plain_text(wording.choice_text(ballot, key))
        return wording.list_titles(ballot, [key])

    def _provenance(self) -> Paragraph:
        """Return the line that counts the own and the entered votes, and gives the check codes."""
        results = self.content.results
        codes = []
        for result in results:
            code = check_code(result.ballot.file_sha256 or "")
            codes.append(
                self._translate("minutes-1-0-doc-code", number=str(result.ballot.id), code=code)
            )

        published = [result for result in results if not result.outcome.is_withheld]
        own_count = sum(result.own_count for result in results)
        entered_count = sum(result.outcome.voted for result in published) - own_count
        if not entered_count:
            source = "own"
        elif own_count:
            source = "mixed"
        else:
            source = "entered"
        text = self._translate(
            "minutes-1-0-doc-provenance",
            source=source,
            own=own_count,
            entered=entered_count,
            codes="; ".join(codes),
        )
        return paragraph(text, style=Style.CELL)

    def _late_dissent(self, dissent: Dissent) -> Paragraph:
        item_numbers: dict[int | None, int] = {}
        for section in self.content.sections:
            for result in section.results:
                item_numbers[result.ballot.id] = section.item.number
        label = self._translate(
            "minutes-1-0-doc-late-dissent",
            name=dissent.organisation,
            number=item_numbers[dissent.ballot_id],
            day=self._day(dissent.at),
        )
        return _dissent_paragraph(label, dissent)


def _dissent_paragraph(label: str, dissent: Dissent) -> Paragraph:
    text = wording.with_full_stop(" ".join(dissent.text.split()))
    return paragraph(Strong(label), f" {text}")


def _marked_name(vote: NamedVote) -> str:
    if vote.source in _UNMARKED_SOURCES:
        return vote.name
    return f"{vote.name}*"


def _lower_first(text: str) -> str:
    return text[0].lower() + text[1:]
