"""The appendices of minutes: who took part, and how each organisation voted."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import cache, cached_property, partial

from bot.features.assembly.ballot_words import (
    translate_ballot,
)
from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import selected_keys
from bot.features.assembly.models import ABSTAIN, BUILT_IN_CHOICES, Ballot, BallotKind, VoteSource
from bot.features.minutes import wording
from bot.features.minutes.models import Attendance, Content, MinutedItem, NamedVote, Result
from bot.features.minutes.phrases import Phrases, upper_first
from bot.features.minutes.voting_part import BUILT_IN_CHOICE_TEXT_KEYS
from bot.framework.screen import TableDate, Text
from bot.lib.reports.docx_model import Block, Column, Paragraph, Strong, Style, Table, paragraph

_SOURCE_NOTES = {
    VoteSource.ENTERED: Text("minutes-doc-source-entered"),
    VoteSource.HAND: Text("minutes-doc-source-hand"),
    VoteSource.LISTED_LATE: Text("minutes-doc-source-listed_late"),
    VoteSource.EXPIRED_POWER: Text("minutes-doc-source-expired_power"),
    VoteSource.ORGANISER: Text("minutes-doc-source-organiser"),
}
"""The footnote to each kind of vote that is not the organisation's own."""


@dataclass(frozen=True)
class Appendices:
    phrases: Phrases

    @property
    def content(self) -> Content:
        return self.phrases.content

    def list_by_title(self) -> dict[str, list[Block]]:
        """Return the blocks of each appendix that is not empty. The first lists who took part."""
        content = self.content
        translate = self.phrases.translate
        appendices: dict[str, list[Block]] = {}
        has_list = content.attending and not content.is_turnout_withheld
        if has_list and self._is_single_open_question():
            title = translate("minutes-doc-list-and-votes")
            appendices[title] = [self._voter_table(), *self._absent()]
        else:
            if has_list:
                key = "minutes-doc-list-remote" if content.is_remote else "minutes-doc-list"
                appendices[translate(key)] = [
                    self._attendance_table(),
                    *self._absent(),
                    *self._entered_attendance(),
                ]
            if named_votes := self._named_votes():
                appendices[translate("minutes-doc-named-votes")] = named_votes

        if appendices and content.results:
            last_appendix = list(appendices.values())[-1]
            last_appendix += self._footnotes()
        return appendices

    def _is_single_open_question(self) -> bool:
        """Return whether one table can show both who took part and how they voted."""
        results = self.content.results
        return self.content.is_remote and len(results) == 1 and bool(results[0].votes)

    def _column(self, key: str, width: int, *, has_notes: bool = False) -> Column:
        return Column(self.phrases.translate(key), width, has_notes=has_notes)

    # Who took part

    def _participant_columns(self) -> tuple[Column, ...]:
        return (
            self._column("doc-column-number", 12),
            self._column("doc-column-organisation", 50),
            self._column("doc-column-person", 56, has_notes=True),
        )

    def _attendance_table(self) -> Table:
        came = sorted(self.content.attending, key=lambda each: not each.votes)  # observers last
        rows = []
        for number, attendance in enumerate(came, 1):
            person = self._describe_attendee(attendance)
            rows.append((str(number), attendance.name, person, self._describe_presence(attendance)))
        columns = (*self._participant_columns(), self._column("minutes-doc-column-note", 34))
        return Table(columns, tuple(rows), has_bold_header=True)

    def _voter_table(self) -> Table:
        [result] = self.content.results
        attendances = {each.organisation_id: each for each in self.content.attendance}
        rows = []
        for number, vote in enumerate(result.votes, 1):
            person = ""
            if vote.organisation_id in attendances:
                person = self._describe_attendee(attendances[vote.organisation_id])
            marks = "; ".join(self._list_marks(result.ballot, vote.choice))
            if vote.choice == ABSTAIN:  # the usual label is a plural
                marks = self.phrases.translate("minutes-doc-vote-abstain")
            day = ""
            if vote.at:
                day = self.phrases.translate("as-is", text=TableDate(self.phrases.day(vote.at)))
            rows.append((str(number), self._marked_name(vote), person or "—", marks, day))
        choice_width = 36
        if result.ballot.max_marks > 1 or result.ballot.is_election:
            choice_width = 50
        columns = (
            *self._participant_columns(),
            self._column("minutes-doc-column-choice", choice_width),
            self._column("minutes-doc-column-day", 31),
        )
        return Table(columns, tuple(rows), has_bold_header=True)

    def _describe_attendee(self, attendance: Attendance) -> str:
        """Return the name and, on further lines, the position and the power of attorney."""
        attendee = attendance.attendee
        if attendee is None:
            return ""
        lines = [self.phrases.name(attendee) or "—"]
        if attendee.position:
            lines.append(upper_first(attendee.position))
        if attendee.power:
            lines.append(self.phrases.describe_power(attendee.power))
        return "\n".join(lines)

    def _describe_presence(self, attendance: Attendance) -> str:
        notes = []
        if not attendance.votes:
            notes.append(self.phrases.translate("minutes-doc-note-observer"))
        if attendance.is_online:
            notes.append(self.phrases.translate("minutes-doc-note-online"))
        if attendance.has_left:
            notes.append(self.phrases.translate("minutes-doc-note-left"))
        elif any(self.content.was_away(attendance, result) for result in self.content.results):
            notes.append(self.phrases.translate("minutes-doc-note-away"))
        return ", ".join(notes)

    def _absent(self) -> list[Paragraph]:
        content = self.content
        names = [voter.name for voter in content.voters if not voter.took_part]
        if not names:
            return []
        key = "minutes-doc-absent-remote" if content.is_remote else "minutes-doc-absent"
        return [paragraph(self.phrases.translate(key, names="; ".join(names)))]

    def _entered_attendance(self) -> list[Paragraph]:
        """Say which organisations did not check in themselves."""
        came = self.content.attending
        names = [each.name for each in came if each.is_entered]
        if not names:
            return []
        text = self.phrases.translate(
            "minutes-doc-attendance-entered",
            names="; ".join(names),
            all=int(len(names) == len(came)),
        )
        return [paragraph(text, style=Style.NOTE)]

    # Votes by name

    def _named_votes(self) -> list[Block]:
        """Return a table for each open ballot."""
        blocks: list[Block] = []
        for section in self.content.sections:
            for result in section.results:
                if result.votes:
                    blocks += [self._vote_caption(section, result), self._vote_table(result)]
        return blocks

    def _vote_caption(self, section: MinutedItem, result: Result) -> Paragraph:
        """Return a line such as "Item 2, round 1:", followed by the question."""
        translate = self.phrases.translate
        subject_key = "minutes-doc-question" if self.content.is_remote else "minutes-doc-item"
        subject = translate(subject_key, number=section.item.number)
        if wording.is_round(result, section.results):
            subject = translate("minutes-doc-round", subject=subject, number=result.round_number)
        key = "minutes-doc-vote-cancelled" if result.ballot.cancel_reason else "minutes-doc-vote"
        question = wording.with_full_stop(self.phrases.question(result))
        return paragraph(
            Strong(translate(key, subject=subject)), f" {question}", keep_with_next=True
        )

    def _vote_table(self, result: Result) -> Table:
        """Return a row for each choice that was made, and last for those who did not vote.

        Options stand as in the table of the result, most votes first.
        """
        ballot = result.ballot
        votes_by_label: dict[str, list[NamedVote]] = {}
        for key in wording.list_keys_in_order(result):
            votes_by_label[self._choice_label(ballot, key)] = []
        list_marks = cache(partial(self._list_marks, ballot))  # few choices, many voters
        for vote in sorted(result.votes, key=lambda vote: vote.choice is None):
            for mark in list_marks(vote.choice):
                votes_by_label.setdefault(mark, []).append(vote)

        rows = []
        for label, votes in votes_by_label.items():
            if votes:
                names = "; ".join(self._marked_name(vote) for vote in votes)
                rows.append((label, str(len(votes)), names))
        choice_width = 26
        if ballot.kind is BallotKind.RANKING:
            choice_width = 46
        elif ballot.is_election:
            choice_width = 32
        columns = (
            self._column("minutes-doc-column-choice", choice_width),
            replace(self._column("minutes-doc-column-count", 10), is_centred=True),
            self._column("minutes-doc-column-organisations", 90 - choice_width),
        )
        return Table(columns, tuple(rows), has_bold_header=True)

    def _list_marks(self, ballot: Ballot, choice: str | None) -> list[str]:
        """Return the labels of what an organisation chose. In a ranking, the whole order is one."""
        if not choice:
            return [self.phrases.translate("minutes-doc-not-voting")]
        marks = [self._choice_label(ballot, key) for key in selected_keys(ballot, choice)]
        if ballot.kind is BallotKind.RANKING:
            return [" → ".join(marks)]
        return marks

    def _choice_label(self, ballot: Ballot, key: str) -> str:
        if key in BUILT_IN_CHOICES:
            return self.phrases.translate(BUILT_IN_CHOICE_TEXT_KEYS[key])
        return wording.list_titles(translate_ballot(ballot, self.phrases.language), [key])

    @cached_property
    def _asterisks(self) -> dict[VoteSource | None, str]:
        """The mark of each source that has a footnote in these minutes: "*", "**" and so on.

        If all votes were hands, the line on their sources says so, and none is marked.
        """
        sources = {vote.source for result in self.content.results for vote in result.votes}
        if sources <= {VoteSource.HAND, None}:
            return {}
        noted = [source for source in _SOURCE_NOTES if source in sources]
        return {source: "*" * count for count, source in enumerate(noted, 1)}

    def _marked_name(self, vote: NamedVote) -> str:
        return vote.name + self._asterisks.get(vote.source, "")

    def _footnotes(self) -> list[Paragraph]:
        """Explain the asterisks, and say where the votes came from."""
        notes = []
        for source, note in _SOURCE_NOTES.items():
            if source in self._asterisks:
                notes.append(f"{self._asterisks[source]} {self.phrases.plain(note)}")
        notes.append(f"{self._describe_sources()} {self._list_check_codes()}")
        return [paragraph(note, style=Style.NOTE) for note in notes]

    def _describe_sources(self) -> str:
        """Count the pressed and the entered votes. One that is not own may still be pressed."""
        published = [result for result in self.content.results if not result.outcome.is_withheld]
        entered_count = sum(result.entered_count for result in published)
        pressed_count = sum(result.outcome.voted for result in published) - entered_count
        if not entered_count:
            source = "own"
        elif pressed_count:
            source = "mixed"
        else:
            source = "entered"
        return self.phrases.translate(
            "minutes-doc-provenance",
            source=source,
            remote=int(self.content.is_remote),
            own=pressed_count,
            entered=entered_count,
        )

    def _list_check_codes(self) -> str:
        """Return the check codes by agenda item, those of one item in the order of voting."""
        translate = self.phrases.translate
        parts = []
        for section in self.content.sections:
            codes = [check_code(result.ballot.file_sha256 or "") for result in section.results]
            if len(codes) == len(self.content.results) == 1:
                return translate("minutes-doc-only-code", code=codes[0])
            if codes:
                number = section.item.number
                parts.append(translate("minutes-doc-code", number=number, code=", ".join(codes)))
        return translate("minutes-doc-codes", codes="; ".join(parts))
