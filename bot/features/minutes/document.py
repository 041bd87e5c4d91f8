"""The layout of minutes and of an extract from them in Word.

An edition's file is made of its frozen content, its number and the date of its issue. Nothing that
comes later is in it: not the signature, not a scan, not a dissent. A signature is added to a copy.

An edition in format 1 may have come without a file. It then gets one of its stored text, which says
so, and states nothing that the edition does not hold, such as the numbers of clauses.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import sha256

from bot.features.assembly.counting.ballot_file import check_code
from bot.features.assembly.counting.choices import winning_options
from bot.features.assembly.models import (
    LEGAL_FORM_KEYS,
    AgendaItem,
    Ballot,
    Dissent,
    LegalForce,
    Verdict,
)
from bot.features.minutes import wording
from bot.features.minutes.appendices import Appendices
from bot.features.minutes.clauses import get_inquorate_notes
from bot.features.minutes.differences import describe_changes
from bot.features.minutes.models import (
    Content,
    Edition,
    MinutedItem,
    Participant,
    Resolution,
    Result,
)
from bot.features.minutes.phrases import (
    BLANK,
    Phrases,
    lower_first,
    one_line,
)
from bot.features.minutes.voting_part import VotingPart
from bot.framework.i18n import Language
from bot.lib.parsing.text import filled_lines
from bot.lib.reports import layout, render_process
from bot.lib.reports.docx_model import (
    Block,
    Document,
    Paragraph,
    SignedCopy,
    Strong,
    Style,
    heading,
    paragraph,
)

_NEW_ENTITY_KEYS = set(LEGAL_FORM_KEYS) - {"existing_organisation"}
"""The legal forms whose choice means that a legal entity is to be founded."""


@dataclass(frozen=True)
class MinutesDocument:
    """Minutes in one language. It does not use the store, and its `render_…` methods block."""

    content: Content
    edition: Edition | None
    """The edition that it prints; None for a draft."""
    language: Language

    @cached_property
    def phrases(self) -> Phrases:
        return Phrases(self.content, self.language)

    @property
    def title(self) -> str:
        return self._translate("minutes-doc-title", number=self._number())

    def render_minutes(self) -> bytes:
        """Return the DOCX file; raise RenderError if it cannot be written."""
        content = self.content
        appendices = Appendices(self.phrases).list_by_title()
        blocks: list[Block] = [*self._facts(), *self.list_turnout(len(appendices)), *self._agenda()]
        for section in content.sections:
            blocks += self._item_heading(section)
            blocks += self._section(section, content.dissents)

        # The signatures must not stand on a page of their own, so everything from the last
        # paragraph of the last item on is kept together with them.
        closing = [blocks.pop(), paragraph(style=Style.GAP), *self._legal_force(content.sections)]
        if appendices:
            closing.append(self._appendix_names(list(appendices)))
        blocks += _keep_with_next(closing)
        blocks += self._signatures()

        for index, (title, appendix) in enumerate(appendices.items(), 1):
            reference = self._translate(
                "minutes-doc-appendix",
                index=index,
                count=len(appendices),
                number=self._number(),
                day=content.day,
            )
            blocks += [paragraph(reference, style=Style.ANNEX), paragraph(title, style=Style.TITLE)]
            blocks += appendix
        return self._render(self.title, blocks)

    def render_copy(self, stored: bytes) -> bytes:
        """Return the edition's stored file, saying who signed it if somebody did so by a press."""
        edition = self.edition
        if not (edition and edition.signed_by and edition.signature_at):
            return stored
        text = self._translate(
            "minutes-doc-copy-signature",
            name=edition.signer_name,
            at=self.phrases.day_and_time(edition.signature_at),
            edition=edition.edition,
            code=check_code(sha256(stored).hexdigest()),
        )
        title = self._translate("minutes-doc-copy-signed")
        return render_process.render(SignedCopy(stored, title, text))

    def render_extract(self, section: MinutedItem, present_dissents: Sequence[Dissent]) -> bytes:
        """Return the DOCX file of one item, for the secretary to certify.

        Unlike the minutes it is built anew each time, so it can say whether they are signed, and
        print the dissents that came after their issue.
        """
        content = self.content
        dissents = {}
        for dissent in (*content.dissents, *present_dissents):  # the later wording wins
            dissents[dissent.ballot_id, dissent.agenda_item_id, dissent.organisation_id] = dissent
        secretary = self.phrases.name(content.secretary) or BLANK
        blocks = [
            *self._facts(),
            *self.list_turnout(appendix_count=0),
            _numbered(section.item.number, self._title(section), Style.NUMBERED_ITEM),
            *self._section(section, list(dissents.values())),
            paragraph(style=Style.GAP),
            *self._legal_force([section]),
            *self._signature_status(),
            paragraph(self._translate("minutes-doc-extract-true")),
            layout.signature_line(self._translate("minutes-doc-secretary"), secretary),
        ]
        return self._render(self._translate("minutes-doc-extract"), blocks)

    def list_item(self, section: MinutedItem) -> list[Block]:
        """Return what stands under an item's heading."""
        return self._section(section, self.content.dissents)

    def list_ending(self) -> list[Paragraph]:
        """Return what follows the last item, apart from the signatures and the appendices."""
        return self._legal_force(self.content.sections)

    def _translate(self, key: str, /, **values: object) -> str:
        return self.phrases.translate(key, **values)

    def _number(self) -> str:
        return str(self.edition.number) if self.edition else "draft"

    def _render(self, title: str, blocks: Sequence[Block]) -> bytes:
        """Put the head above the blocks, and write the file."""
        content = self.content
        number = self._translate("minutes-doc-number", number=self._number())
        document = Document(
            (*self.list_head(title), *blocks),
            title=f"{title} {number}",
            author=content.cluster,
            language=self._translate("doc-language"),
            created_on=content.day,
        )
        return render_process.render(document)

    # The opening part

    def list_head(self, title: str) -> list[Paragraph]:
        """Return the cluster, the body, the title with its subtitles, and the date line."""
        content = self.content
        edition = self.edition
        body = content.body or self._translate("minutes-doc-assembly")
        subtitles = []
        if content.is_remote:
            subtitles.append(self._translate("minutes-doc-of-absentee-vote"))
        elif content.title.casefold() not in body.casefold():  # or it would only repeat that line
            subtitles.append(content.title)
        if edition is None:
            subtitles.append(self._translate("minutes-doc-draft"))
        elif edition.edition > 1:
            day = self.phrases.day(edition.issued_at)
            subtitles.append(
                self._translate("minutes-doc-edition", edition=edition.edition, day=day)
            )
        if not content.has_clauses:
            subtitles.append(self._translate("minutes-doc-from-stored-text"))
        if changes := describe_changes(content):
            subtitles.append(self.phrases.plain(changes))
        day_text = self._translate("as-is", text=content.day)
        number = self._translate("minutes-doc-number", number=self._number())

        head = [
            paragraph(Strong(content.cluster), style=Style.SUBTITLE),
            paragraph(body, style=Style.SUBTITLE),
            paragraph(title, style=Style.MINUTES_TITLE),
        ]
        head += [paragraph(subtitle, style=Style.SUBTITLE) for subtitle in subtitles]
        head.append(paragraph(f"{day_text}\t{number}", style=Style.DATE_LINE))
        return head

    def _facts(self) -> list[Paragraph]:
        lines = []
        for key, text in self.describe_facts().items():
            label = Strong(self._translate(key))
            lines.append(paragraph(label, f"\t{text}", style=Style.SHORT_FACT))
        return lines

    def describe_facts(self) -> dict[str, str]:
        """Return the lines under the title by the key of their label, without the unknown ones."""
        content = self.content
        phrases = self.phrases
        facts = {}
        if content.is_remote:
            facts["minutes-doc-period"] = self._translate(
                "minutes-period",
                first=phrases.day_and_time(content.starts_at, has_zone=False),
                last=phrases.day_and_time(content.ends_at),
            )
            facts["minutes-doc-way"] = self._way_of_voting()
        else:
            if hours := wording.hours_text(content, phrases.translator, self.language):
                facts["minutes-doc-when"] = phrases.plain(hours)
            if content.place != "":  # a hall that nobody has named
                facts["minutes-doc-where"] = content.place or self._translate("minutes-doc-online")
        facts["minutes-doc-notice"] = self._notice()
        if content.chair:
            facts["minutes-doc-chair"] = phrases.describe(content.chair)
        if content.secretary and not self._is_counted_by_absentee_secretary():
            facts["minutes-doc-secretary"] = phrases.describe(content.secretary)
        if content.results:
            facts["minutes-doc-counters"] = self._counters()
        return {key: text for key, text in facts.items() if text}

    def _way_of_voting(self) -> str:
        secrecies = {result.ballot.is_secret for result in self.content.results}
        if len(secrecies) > 1:
            way = "both"
        elif True in secrecies:
            way = "secret"
        else:
            way = "open"
        return self._translate("minutes-doc-way-value", way=way)

    def _notice(self) -> str:
        content = self.content
        if content.notified_at:
            at = self.phrases.day_and_time(content.notified_at)
            notices = [self._translate("minutes-doc-notice-sent", at=at)]
            for key, sent_at in (
                ("minutes-doc-notice-moved", content.move_notified_at),
                ("minutes-doc-notice-place", content.place_notified_at),
            ):
                if sent_at:
                    notices.append(self._translate(key, at=self.phrases.day_and_time(sent_at)))
            return "; ".join(notices)
        if content.is_remote or not content.has_clauses:  # not sent yet, or not stored
            return ""
        return self._translate("minutes-doc-recorded-afterwards")

    def _is_counted_by_absentee_secretary(self) -> bool:
        content = self.content
        return content.is_remote and not (content.counters or self._is_counted_by_system())

    def _is_counted_by_system(self) -> bool:
        """Format 1 names no person as the counter of an absentee vote, unless one was typed."""
        content = self.content
        return content.is_counted_by_system or (content.is_remote and not content.has_clauses)

    def _counters(self) -> str:
        """Return who counted the votes: as typed, or else the system or the secretary."""
        content = self.content
        if self._is_counted_by_system() and not content.counters:
            return self._translate("minutes-doc-counted-by-system")
        names = content.counters or self.phrases.name(content.secretary) or BLANK
        if content.is_remote:
            return self._translate("minutes-doc-counted-from-bot", names=names)
        return names

    def list_turnout(self, appendix_count: int) -> list[Paragraph]:
        """Return who took part, with a reference to the first appendix if there is one."""
        content = self.content
        gap = paragraph(style=Style.GAP)
        if content.is_turnout_withheld:
            return [gap, paragraph(self._translate("minutes-doc-turnout-withheld"))]

        came = content.attending
        ways = [attendance.is_online for attendance in content.attending_voters]
        # A number would imply that all the others were in the hall.
        online_count = 0 if None in ways else ways.count(True)
        key = "minutes-doc-turnout-remote" if content.is_remote else "minutes-doc-turnout"
        turnout = self._translate(
            key,
            count=content.voter_count,
            eligible=len(content.voters),
            online=online_count,
            appendices=appendix_count if came else 0,
        )
        sentences = [turnout]
        if content.quorum:
            sentences.append(self._translate("minutes-doc-quorum-needed", count=content.quorum))
        sentences.append(self._quorum())
        paragraphs = [gap, paragraph(" ".join(sentences))]
        for earlier, newcomers in content.list_earlier_rolls():
            joined = self._translate(
                "minutes-doc-newcomers",
                names="; ".join(newcomer.name for newcomer in newcomers),
                count=earlier.voter_count,
                of=len(earlier.voters),
                quorate=int(earlier.has_quorum),
            )
            paragraphs.append(paragraph(joined))

        without_vote = [attendance.name for attendance in came if not attendance.votes]
        without_vote += [self.phrases.describe(guest) for guest in content.guests]
        if without_vote:
            names = "; ".join(without_vote)
            paragraphs.append(paragraph(self._translate("minutes-doc-without-vote", names=names)))
        return paragraphs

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
        if not content.has_quorum or are_all_inquorate:
            return self._translate("minutes-doc-no-quorum")
        if missed := content.list_missed_for_quorum():
            names = "; ".join(voter.name for voter in missed)
            return self._translate("minutes-doc-quorum-in-part", names=names)
        return self._translate(
            "minutes-doc-quorum", count=len(inquorate), numbers=", ".join(inquorate)
        )

    def _agenda(self) -> list[Paragraph]:
        if not self.content.sections:
            return []
        return [heading(self._translate("minutes-doc-agenda")), *self.list_agenda()]

    def list_agenda(self) -> list[Paragraph]:
        paragraphs = []
        for section in self.content.sections:
            title = self._title(section)
            if section.item.is_late and not self.content.is_remote:
                title = self._translate("minutes-doc-late", title=title.rstrip("."))
            line = wording.with_full_stop(title)
            paragraphs.append(_numbered(section.item.number, line, Style.RESOLUTION))
        return paragraphs

    def _title(self, section: MinutedItem) -> str:
        if not self.content.is_remote:
            return section.item.title
        result = section.results[-1]
        if result.ballot.is_on_legal_form:
            return self._translate("minutes-doc-legal-form-item")
        if result.elected_body:
            return self.phrases.election_title(result)
        return self.phrases.question(result)

    # Agenda items

    def _item_heading(self, section: MinutedItem) -> list[Paragraph]:
        """Return the heading of an item. An absentee question can be long, and is left out."""
        if not self.content.is_remote:
            return [_numbered(section.item.number, section.item.title, Style.NUMBERED_ITEM)]
        if len(self.content.sections) == 1:
            return [paragraph(style=Style.GAP)]
        title = self._translate("minutes-doc-question", number=section.item.number)
        return [paragraph(title, style=Style.NUMBERED_ITEM)]

    def _section(self, section: MinutedItem, dissents: Sequence[Dissent]) -> list[Block]:
        """Return what was reported, said, voted on, resolved and assigned under one item."""
        item = section.item
        item_dissents = self._dissents_to(item, dissents)
        if not (section.was_considered or section.resolutions or item_dissents):
            return [paragraph(self._translate("minutes-doc-not-considered"))]
        blocks: list[Block] = []
        if item.speaker:
            blocks.append(paragraph(self._translate("minutes-doc-speaker", name=item.speaker)))
        blocks += self._labelled("minutes-doc-heard", item.heard)
        blocks += self._labelled("minutes-doc-spoke", item.spoke)
        blocks += self._labelled("minutes-doc-remarks", item.remarks)
        for result in section.results:
            blocks += self._typed_clauses(section, result.ballot.id)
            vote = VotingPart(self.phrases, section, result, self._title(section)).list_blocks()
            resolution = self._voted_resolution(section, result)
            # With a table of options as well, the chain could leave half a page empty.
            if resolution and result.ballot.is_for_or_against:
                vote = _keep_with_next(vote)
            blocks += [*vote, *resolution]
            blocks += self._dissents_to(result.ballot, dissents)
        blocks += self._typed_resolutions(section)
        blocks += item_dissents
        assignments = map(self.phrases.describe_assignment, section.assignments)
        blocks += self._labelled("minutes-doc-assigned", "\n".join(assignments))
        # Notes of the discussion may tell of a decision themselves, and are not contradicted.
        is_decided = section.results or section.resolutions or item.decided or section.assignments
        if not (is_decided or item.spoke or item.remarks):
            blocks.append(paragraph(self._translate("minutes-doc-no-decision")))
        return blocks

    def _label(self, key: str) -> Paragraph:
        return paragraph(Strong(self._translate(key)), keep_with_next=True)

    def _labelled(self, label_key: str, text: str) -> list[Paragraph]:
        """Return a text with a bold label; nothing if the text is empty."""
        # Each line gets a paragraph, or justifying would stretch it.
        lines = [wording.with_full_stop(line) for line in filled_lines(text)]
        if not lines:
            return []
        if len(lines) == 1:
            return [paragraph(Strong(self._translate(label_key)), f" {lines[0]}")]
        return [self._label(label_key), *(paragraph(line) for line in lines)]

    def _voted_resolution(self, section: MinutedItem, result: Result) -> list[Paragraph]:
        """Return "Resolved" with the clause that a ballot adopted; nothing if it adopted none."""
        if wording.is_resolution(result) and not self.content.has_clauses:
            words = wording.clause_text(section, Resolution("", result.ballot.id))
            return self._labelled("minutes-doc-decided", self.phrases.plain(words))
        for resolution in section.resolutions:
            if resolution.ballot_id == result.ballot.id:
                return [self._label("minutes-doc-decided"), *self._clause(section, resolution)]
        return []

    def _typed_resolutions(self, section: MinutedItem) -> list[Paragraph]:
        """Return what was typed under "Decided". Without a quorum it is no decision."""
        if not self.content.has_clauses:
            return self._labelled("minutes-doc-agreed", section.item.decided)
        paragraphs = self._typed_clauses(section, next_ballot_id=None)
        if notes := get_inquorate_notes(self.content, section):
            paragraphs += self._labelled("minutes-doc-understanding", notes)
            paragraphs.append(paragraph(self._translate("minutes-doc-understanding-note")))
        return paragraphs

    def _typed_clauses(self, section: MinutedItem, next_ballot_id: int | None) -> list[Paragraph]:
        """Return the resolutions that were typed just before a ballot or, for None, after all."""
        paragraphs = []
        for resolution in section.typed_resolutions:
            if resolution.next_ballot_id == next_ballot_id:
                paragraphs += self._clause(section, resolution)
        if not paragraphs:
            return []
        return [self._label("minutes-doc-agreed"), *paragraphs]

    def _clause(self, section: MinutedItem, resolution: Resolution) -> list[Paragraph]:
        """Return a numbered resolution, in bold if it is all that an absentee vote was about."""
        words = self.phrases.plain(wording.clause_text(section, resolution))
        first_line, *other_lines = filled_lines(words)
        if resolution.correction:
            correction = self._translate("minutes-doc-correction", text=resolution.correction)
            other_lines += filled_lines(correction)
        if resolution.away_ids:
            away = [
                each for each in self.content.voters if each.organisation_id in resolution.away_ids
            ]
            names = "; ".join(voter.name for voter in away)
            other_lines.append(self._translate("minutes-doc-away-typed", names=names))

        is_only_subject = self.content.is_remote and len(self.content.sections) == 1
        if is_only_subject and not other_lines:
            number = f"{resolution.clause}.\t"
            return [paragraph(number, Strong(first_line), style=Style.RESOLUTION)]
        paragraphs = [_numbered(resolution.clause, first_line, Style.RESOLUTION)]
        return paragraphs + [paragraph(line, style=Style.RESOLUTION_TEXT) for line in other_lines]

    def _dissents_to(
        self, subject: Ballot | AgendaItem, dissents: Sequence[Dissent]
    ) -> list[Paragraph]:
        return [self._dissent(dissent) for dissent in dissents if dissent.is_about(subject)]

    def _dissent(self, dissent: Dissent) -> Paragraph:
        text = self.phrases.inside_quotes(one_line(dissent.text))
        if not text.endswith(".."):
            text = text.removesuffix(".")  # the full stop follows the closing quotation mark
        quote = self._translate(
            "minutes-doc-dissent-text", name=wording.dissenter_name(dissent), text=text
        )
        return paragraph(Strong(self._translate("minutes-doc-dissent")), f" {quote}")

    # The closing part

    def _legal_force(self, sections: Sequence[MinutedItem]) -> list[Paragraph]:
        """Return the limits of these items' decisions. Minutes never claim any legal force."""
        forces = []
        founds_entity = False
        for section in sections:
            for result in section.results:
                if wording.is_resolution(result):
                    forces.append(result.ballot.terms.legal_force)
                    winners = winning_options(result.ballot, result.outcome)
                    founds_entity |= any(option.key in _NEW_ENTITY_KEYS for option in winners)
            forces += [self.content.legal_force] * len(section.typed_resolutions)

        sentences = []
        if LegalForce.ADVISORY in forces:
            sentences.append(self._translate("minutes-doc-force-advisory", count=len(forces)))
        if LegalForce.FOUNDING_PREPARATORY in forces:
            sentences.append(self._translate("minutes-doc-force-founding_preparatory"))
        if founds_entity and self.content.country == "RU":
            subject = "it" if forces == [LegalForce.ADVISORY] else "named"
            sentences.append(self._translate("minutes-doc-founding-note", subject=subject))
        if not sentences:
            return []
        return [paragraph(" ".join(sentences))]

    def _appendix_names(self, titles: Sequence[str]) -> Paragraph:
        """Return the sentence that lists the appendices, with numbers if there are several."""
        names = [lower_first(title) for title in titles]
        if len(names) > 1:
            names = [f"{number}) {name}" for number, name in enumerate(names, 1)]
        text = self._translate("minutes-doc-appendices", names="; ".join(names), count=len(names))
        return paragraph(text)

    def _signatures(self) -> list[Paragraph]:
        """Return the lines to sign on. A blank is left for a chair only if a signature is due."""
        content = self.content
        secretary_key = "minutes-doc-secretary"
        if self._is_counted_by_absentee_secretary():
            secretary_key = "minutes-doc-secretary-and-counter"
        signers = {secretary_key: self.phrases.name(content.secretary) or BLANK}
        if content.counters and content.results:
            signers["minutes-doc-counters"] = content.counters
        if content.signer_name:
            signer = Participant(None, content.signer_name)
            signers["minutes-doc-signer"] = self.phrases.name(signer) or BLANK

        chair = self.phrases.name(content.chair)
        chair_role = self._translate("minutes-doc-chair")
        lines = []
        for role_key, name in signers.items():
            role = self._translate(role_key)
            if name == chair:  # the chair signs once, for all their roles
                chair_role += f", {role.lower()}"
            else:
                lines.append(layout.signature_line(role, name))
        if content.chair or self.edition is None or self.edition.needs_signature:
            lines.insert(0, layout.signature_line(chair_role, chair or BLANK))
        return [*lines, paragraph(style=Style.GAP)]

    def _signature_status(self) -> list[Paragraph]:
        """Say in an extract how the minutes were signed, or that they still await a signature."""
        edition = self.edition
        if edition is None or edition.awaits_signature:
            return [paragraph(self._translate("minutes-doc-unsigned"))]
        if edition.signed_at is None:
            return []
        pressed_at = edition.signed_by and edition.signature_at
        sentences = []
        if pressed_at != edition.signed_at:
            day = self.phrases.day(edition.signed_at)
            sentences.append(self._translate("minutes-doc-signed-on-paper", day=day))
        if pressed_at:
            day = self.phrases.day(pressed_at)
            sentences.append(
                self._translate("minutes-doc-signed", name=edition.signer_name, day=day)
            )
        return [paragraph(" ".join(sentences))]


def _keep_with_next(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks with each paragraph kept on the same page as what follows it."""
    kept: list[Block] = []
    for block in blocks:
        if isinstance(block, Paragraph):
            kept.append(replace(block, keep_with_next=True))
        else:
            kept.append(block)
    return kept


def _numbered(number: int | str, text: str, style: Style) -> Paragraph:
    """Return a paragraph with this very number: Word's own numbering cannot have gaps."""
    return paragraph(f"{number}.\t{text}", style=style)
