"""The layout of minutes and of an extract from them in Word."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import cached_property
from zoneinfo import ZoneInfo

from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.minutes import wording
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
from bot.features.assembly.models import BUILT_IN_CHOICES, BallotKind, Dissent, Verdict, VoteSource
from bot.framework.i18n import Language, Translator
from bot.framework.screen import Text
from bot.lib.parsing.person_names import surname_with_initials
from bot.lib.reports import layout
from bot.lib.reports.docx_model import Block, Paragraph, Strong, Style, fact, heading, paragraph

_CAPITALISED_RUSSIAN = re.compile("[А-ЯЁ][а-яё]")
_UNMARKED_SOURCES = {None, VoteSource.OWN, VoteSource.HAND}


@dataclass(frozen=True)
class MinutesDocument:
    """Minutes in one language. It does not use the store, and its `render_…` methods block."""

    content: Content
    edition: Edition | None
    """None for a draft."""
    late_dissents: Sequence[Dissent]
    """Those that were added or reworded after the issue."""
    language: Language

    @property
    def zone(self) -> ZoneInfo:
        return ZoneInfo(self.content.time_zone)

    @cached_property
    def translator(self) -> Translator:
        return Translator(self.zone)

    def render_minutes(self) -> bytes:
        """Return the DOCX file; raise RenderError if it cannot be written."""
        content, appendices = self.content, self._list_appendices()
        blocks = [*self._details(), *self._turnout(has_list=True), *self._agenda()]
        items = []
        for section in content.sections:
            items += [self._item_heading(section), *self._section(section, content.dissents)]
        closing = [*items[-1:], paragraph(style=Style.GAP), *self._legal_force(content.results)]
        if appendices:
            names = [f"{title[0].lower()}{title[1:]}" for title in appendices]
            if len(names) > 1:
                names = [f"{number}) {name}" for number, name in enumerate(names, 1)]
            text = self._t("appendices", names="; ".join(names), count=len(names))
            closing.append(paragraph(text))
        # The signatures must not stand on a page of their own.
        blocks += [*items[:-1], *(replace(each, keep_with_next=True) for each in closing)]
        blocks += self._signatures()
        if self.late_dissents:
            appendices[self._t("late-dissents")] = [*map(self._late_dissent, self.late_dissents)]
        for number, (title, appendix) in enumerate(appendices.items(), 1):
            reference = self._t("appendix", index=number, **self._reference())
            blocks += [paragraph(reference, style=Style.ANNEX), paragraph(title, style=Style.TITLE)]
            blocks += appendix
        return self._render(self._t("title", **self._reference()), blocks)

    def render_extract(self, section: Section) -> bytes:
        """Return the DOCX file of one item, for the secretary to certify."""
        content = self.content
        dissents = {
            (each.ballot_id, each.organisation_id): each
            for each in (*content.dissents, *self.late_dissents)
        }
        blocks = [
            *self._details(),
            *self._turnout(has_list=False),
            paragraph(self._numbered_title(section), style=Style.ITEM, is_numbered=False),
            *self._section(section, [*dissents.values()]),
            paragraph(style=Style.GAP),
            *self._legal_force(section.results),
            paragraph(self._signature_status() or self._t("unsigned")),
            paragraph(self._t("extract-true")),
            self._signature_line("secretary", content.secretary),
        ]
        return self._render(self._t("extract", **self._reference()), blocks)

    def _t(self, name: str, /, **values: object) -> str:
        return self.translator.for_language(self.language)(f"minutes-doc-{name}", **values)

    def _day(self, instant: datetime) -> date:
        return instant.astimezone(self.zone).date()

    def _describe(self, person: Participant | None) -> str:
        """Return «Иванов Иван Иванович, директор ООО «Лад»», or as much of it as is known."""
        if person is None:
            return ""
        position, organisation = person.position, person.organisation
        if position and _CAPITALISED_RUSSIAN.match(position):
            position = position[0].lower() + position[1:]
        if position and organisation and not _CAPITALISED_RUSSIAN.match(organisation):
            position, organisation = self._t("post", position=position, name=organisation), None
        return ", ".join(filter(None, (person.name, position, organisation)))

    def _reference(self) -> dict[str, object]:
        number = str(self.edition.number) if self.edition else "draft"
        return {"number": number, "day": self.content.day}

    def _render(self, title: str, blocks: Sequence[Block]) -> bytes:
        content, edition = self.content, self.edition
        # An absentee vote's title is only the beginning of its first question.
        body = content.body or self._t("assembly")
        subtitles = [] if content.is_remote or content.title == body else [content.title]
        if edition is None:
            subtitles.append(self._t("draft"))
        elif edition.edition > 1:
            day = self._day(edition.issued_at)
            subtitles.append(self._t("edition", edition=edition.edition, day=day))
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
        content, secretary = self.content, self.content.secretary
        if content.is_remote:
            period = self._t(
                "period-value",
                first_day=self._day(content.starts_at),
                first_time=f"{content.starts_at.astimezone(self.zone):%H:%M}",
                last_day=content.day,
                last_time=self.translator.format_time_range(content.ends_at, None, self.language),
            )
            facts = {"form": self._t("form-absentee"), "period": period}
        else:
            hours = self.translator.format_time_range(
                content.starts_at, content.ends_at, self.language
            )
            facts = {"when": self._t("when-value", day=content.day, hours=hours)}
            facts["where"] = content.place or self._t("online")
        facts |= {"chair": self._describe(content.chair), "secretary": self._describe(secretary)}
        if content.results:
            counter = None if content.is_remote else secretary
            by_default = counter.name if counter else self._t("counted-by-bot")
            facts["counters"] = content.counters or by_default or ""
        return [fact(self._t(key), text) for key, text in facts.items() if text]

    def _turnout(self, *, has_list: bool) -> Iterator[Block]:
        content = self.content
        yield paragraph(style=Style.GAP)
        if content.is_turnout_withheld:
            yield paragraph(self._t("turnout-withheld"))
            return
        came = [each for each in content.attendance if each.took_part]
        yield paragraph(
            self._t(
                "turnout-remote" if content.is_remote else "turnout",
                count=content.voter_count,
                eligible=len(content.voters),
                online=sum(each.is_online for each in came if each.votes),
                list=int(has_list and bool(came)),
            ),
            " ",
            self._quorum(),
        )
        others = [each.name for each in came if not each.votes]
        if others := others + [self._describe(guest) for guest in content.guests]:
            yield paragraph(self._t("without-vote", names="; ".join(others)))

    def _quorum(self) -> str:
        """Each question of an absentee vote has a turnout of its own."""
        content = self.content
        numbers = [
            str(section.item.number)
            for section in content.sections
            if content.is_remote and section.results[-1].outcome.verdict is Verdict.NO_QUORUM
        ]
        if content.voter_count < content.quorum or 0 < len(numbers) == len(content.sections):
            return self._t("no-quorum")
        return self._t("quorum", count=len(numbers), numbers=", ".join(numbers))

    def _agenda(self) -> Iterator[Block]:
        content = self.content
        if content.sections:
            yield heading(self._t("agenda-remote" if content.is_remote else "agenda"))
        for section in content.sections:
            if content.is_remote:  # one that was never counted leaves a gap in the numbers
                yield paragraph(wording.with_full_stop(self._numbered_title(section)))
            else:
                yield paragraph(wording.with_full_stop(self._title(section)), style=Style.LIST)

    def _title(self, section: Section) -> str:
        item = section.item
        if self.content.is_remote:
            return " ".join(wording.question_text(section.results[-1].ballot).split())
        return self._t("late", title=item.title.rstrip(".")) if item.is_late else item.title

    def _numbered_title(self, section: Section) -> str:
        return f"{section.item.number}. {self._title(section)}"

    # Agenda items

    def _item_heading(self, section: Section) -> Paragraph:
        if self.content.is_remote:
            title = self._t("question", number=section.item.number)
            return paragraph(title, style=Style.ITEM, is_numbered=False)
        return paragraph(section.item.title, style=Style.ITEM)

    def _section(self, section: Section, dissents: Sequence[Dissent]) -> Iterator[Paragraph]:
        item = section.item
        if not section.was_considered:
            yield paragraph(self._t("not-considered"))
            return
        heard = wording.with_full_stop(item.heard) if item.heard else ""
        if item.speaker:
            heard += " " + self._t("speaker" if heard else "speaker-alone", name=item.speaker)
        yield from self._labelled("heard", heard)
        yield from self._labelled("spoke", item.spoke)
        for result in section.results:
            yield from self._result(result, section.results)
            yield from (self._dissent(d) for d in dissents if d.ballot_id == result.ballot.id)
        yield from self._labelled("agreed" if section.results else "decided", item.decided)
        yield from self._labelled("assigned", "\n".join(map(self._assignment, section.assignments)))
        if not (section.results or item.decided or section.assignments):
            yield paragraph(self._t("no-decision"))

    def _labelled(self, label: str, text: str, *, keep_with_next: bool = False) -> list[Paragraph]:
        """Give each line its own paragraph: justified text would stretch a line before a break."""
        lines = [line.strip() for line in text.splitlines() if line.strip()]
        if not lines:
            return []
        bold = Strong(self._t(label))
        if len(lines) == 1:
            line = wording.with_full_stop(lines[0])
            return [paragraph(bold, f" {line}", keep_with_next=keep_with_next)]
        return [
            paragraph(bold, keep_with_next=True),
            *(paragraph(wording.with_full_stop(line)) for line in lines),
        ]

    def _result(self, result: Result, results: Sequence[Result]) -> Iterator[Paragraph]:
        """Several rounds have one proposal before them, and one resolution after the last."""
        ballot, is_round = result.ballot, wording.is_round(result, results)
        continues = is_round and any(each.ballot.id == ballot.previous_id for each in results)
        if wording.is_resolution(result) and not is_round:
            yield from self._resolution(result, keep_with_next=True)
        elif not continues:
            yield from self._labelled("moved", wording.question_text(ballot), keep_with_next=True)
        yield self._paragraph(wording.numbers_line(result, results))
        if note := wording.correction_note(ballot):
            yield self._paragraph(note)
        if result.left_out:
            names = "; ".join(result.left_out)
            yield paragraph(self._t("left-out", names=names, reason=ballot.left_out_reason))
        if away := self._list_away(result):
            yield paragraph(self._t("away", names="; ".join(away)))
        if is_round and not wording.has_next_round(result, results):
            stands = not (ballot.cancel_reason or ballot.is_procedural)
            if wording.is_resolution(result) or (continues and stands and result.earlier_winners):
                yield from self._resolution(result)

    def _paragraph(self, text: Text) -> Paragraph:
        return paragraph(self.translator.to_plain_text(text, self.language))

    def _resolution(self, result: Result, *, keep_with_next: bool = False) -> list[Paragraph]:
        text = self.translator.to_plain_text(wording.resolution_text(result), self.language)
        return self._labelled("decided", text, keep_with_next=keep_with_next)

    def _list_away(self, result: Result) -> list[str]:
        """Return the names of the voters that came to the meeting and missed this vote."""
        came = [] if self.content.is_remote else [a for a in self.content.voters if a.took_part]
        return [
            each.name
            for each in came
            if each.organisation_id not in result.present_ids and each.name not in result.left_out
        ]

    def _dissent(self, dissent: Dissent) -> Paragraph:
        text = wording.with_full_stop(" ".join(dissent.text.split()))
        return paragraph(Strong(self._t("dissent", name=dissent.organisation)), f" {text}")

    def _assignment(self, assignment: Assignment) -> str:
        return self._t(
            "assignment",
            text=assignment.text[0].upper() + assignment.text[1:],
            assignee=assignment.assignee or self._t("everybody"),
            due=assignment.due,
        )

    # The closing part

    def _legal_force(self, results: Sequence[Result]) -> list[Paragraph]:
        forces = {r.ballot.terms.legal_force for r in results if wording.is_resolution(r)}
        return [paragraph(self._t(f"force-{force}")) for force in sorted(forces)]

    def _signatures(self) -> Iterator[Block]:
        """Minutes that await a signature say nothing of it, since they may be signed on paper."""
        edition, content, status = self.edition, self.content, self._signature_status()
        if edition is None or edition.needs_signature:
            for role, person in (("chair", content.chair), ("secretary", content.secretary)):
                if person or not content.signer_name:
                    yield self._signature_line(role, person)
            if content.signer_name:
                yield self._signature_line("signer", Participant(None, content.signer_name))
            yield paragraph(style=Style.GAP, keep_with_next=bool(status))
        if status:
            yield paragraph(status)

    def _signature_line(self, role: str, person: Participant | None) -> Paragraph:
        name = surname_with_initials(person.name or "") if person else ""
        return layout.signature_line(self._t(role), name)

    def _signature_status(self) -> str:
        edition = self.edition
        if edition is None or edition.awaits_signature:
            return ""
        if edition.signed_at is None:
            return self._t("automatic")
        key = "signed" if edition.signed_by else "signed-on-paper"
        return self._t(key, name=edition.signer_name, day=self._day(edition.signed_at))

    # Appendices

    def _list_appendices(self) -> dict[str, list[Block]]:
        """Return the blocks of those that are not empty, by title."""
        content = self.content
        appendices = {
            self._t("list-remote" if content.is_remote else "list"): [*self._attendance_list()],
            self._t("named-votes"): [*self._named_votes()],
        }
        appendices = {title: blocks for title, blocks in appendices.items() if blocks}
        if appendices and content.results:
            [*appendices.values()][-1] += [paragraph(style=Style.GAP), self._provenance()]
        return appendices

    def _attendance_list(self) -> Iterator[Block]:
        content = self.content
        came = sorted((a for a in content.attendance if a.took_part), key=lambda a: not a.votes)
        if not came or content.is_turnout_withheld:
            return
        widths = {
            "doc-column-number": 8,
            "doc-column-organisation": 38,
            "doc-column-person": 42,
            "doc-column-authority": 34,
        }
        rows = [(str(number), *self._attendance_row(each)) for number, each in enumerate(came, 1)]
        yield layout.translated_table(widths, rows, self.translator.for_language(self.language))
        if absent := [each.name for each in content.voters if not each.took_part]:
            key = "absent-remote" if content.is_remote else "absent"
            yield paragraph(self._t(key, names="; ".join(absent)))

    def _attendance_row(self, attendance: Attendance) -> tuple[str, str, str]:
        person, authority = attendance.attendee, []
        if person and (power := person.power):
            authority = [
                self._t("power"),
                self._t("power-number", number=power.number) if power.number else "",
                self._t("power-date", day=power.issued) if power.issued else "",
                self._t("power-expired") if power.is_expired(self.content.day) else "",
            ]
        notes = {
            "note-observer": not attendance.votes,
            "note-online": attendance.is_online,
            "note-left": attendance.has_left,
        }
        name = self._describe(replace(person, organisation=None) if person else None)
        note = ", ".join(self._t(key) for key, applies in notes.items() if applies)
        described = f"{name} ({note})" if name and note else name or note
        return attendance.name, described, " ".join(filter(None, authority))

    def _named_votes(self) -> Iterator[Block]:
        translate = self.translator.for_language(self.language)
        for section in self.content.sections:
            for result in (each for each in section.results if each.votes):
                choice_width = 46 if result.ballot.kind is BallotKind.RANKING else 26
                widths = {
                    "minutes-doc-column-choice": choice_width,
                    "minutes-doc-column-count": 10,
                    "minutes-doc-column-organisations": 90 - choice_width,
                }
                key = "vote-cancelled" if result.ballot.cancel_reason else "vote"
                subject = self._name_item(section.item.number)
                if wording.is_round(result, section.results):
                    subject = self._t("round", subject=subject, number=result.round_number)
                label = Strong(self._t(key, subject=subject))
                question = " ".join(wording.question_text(result.ballot).split())
                yield paragraph(label, f" {wording.with_full_stop(question)}", keep_with_next=True)
                yield layout.translated_table(widths, self._vote_rows(result), translate)
        votes = (vote for result in self.content.results for vote in result.votes)
        if any(vote.source not in _UNMARKED_SOURCES for vote in votes):
            yield paragraph(self._t("entered-mark"), style=Style.CELL)

    def _name_item(self, number: int) -> str:
        return self._t("question" if self.content.is_remote else "item", number=number)

    def _vote_rows(self, result: Result) -> list[tuple[str, str, str]]:
        """Group by option; a ranking by the whole order. Those who did not vote come last."""
        ballot = result.ballot

        def label(key: str) -> str:
            if key in BUILT_IN_CHOICES:
                return self.translator.to_plain_text(
                    wording.choice_text(ballot, key), self.language
                )
            return wording.list_titles(ballot, [key])

        labels = {key: label(key) for key in ballot.keys}
        groups: dict[str, list[NamedVote]] = {text: [] for text in labels.values()}
        for vote in sorted(result.votes, key=lambda vote: vote.choice is None):
            marks = [labels[key] for key in selected_keys(ballot, vote.choice or "")]
            if marks and ballot.kind is BallotKind.RANKING:
                marks = [" → ".join(marks)]
            for mark in marks or [self._t("not-voting")]:
                groups.setdefault(mark, []).append(vote)
        return [
            (choice, str(len(votes)), "; ".join(map(_marked_name, votes)))
            for choice, votes in groups.items()
            if votes
        ]

    def _provenance(self) -> Paragraph:
        results = self.content.results
        own = sum(result.own_count for result in results)
        codes = "; ".join(
            self._t("code", number=str(r.ballot.id), code=check_code(r.ballot.file_sha256 or ""))
            for r in results
        )
        published = [result for result in results if not result.outcome.is_withheld]
        entered = sum(result.outcome.voted for result in published) - own
        source = "own" if not entered else "mixed" if own else "entered"
        text = self._t("provenance", source=source, own=own, entered=entered, codes=codes)
        return paragraph(text, style=Style.CELL)

    def _late_dissent(self, dissent: Dissent) -> Paragraph:
        [number] = (
            section.item.number
            for section in self.content.sections
            if any(result.ballot.id == dissent.ballot_id for result in section.results)
        )
        label = self._t(
            "late-dissent", name=dissent.organisation, number=number, day=self._day(dissent.at)
        )
        return paragraph(Strong(label), *self._dissent(dissent).spans[1:])


def _marked_name(vote: NamedVote) -> str:
    return vote.name if vote.source in _UNMARKED_SOURCES else f"{vote.name}*"
