"""How minutes print one ballot: the way of voting, the numbers or their table, and the verdict."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.features.assembly.ballot_words import (
    translate_ballot,
)
from bot.features.assembly.counting.rules import list_evenly_split
from bot.features.assembly.models import (
    AGAINST_ALL,
    Ballot,
    BallotKind,
    Outcome,
    Threshold,
    Verdict,
)
from bot.features.assembly.views import join_texts
from bot.features.minutes import wording
from bot.features.minutes.models import MinutedItem, Result
from bot.features.minutes.phrases import Phrases, upper_first
from bot.lib.parsing.text import join_filled
from bot.lib.reports.docx_model import Block, Column, Strong, Table, paragraph

BUILT_IN_CHOICE_TEXT_KEYS = {
    "for": "minutes-doc-choice-for",
    "against": "minutes-doc-choice-against",
    "abstain": "minutes-doc-choice-abstain",
    "against_all": "minutes-doc-choice-against_all",
}
"""The labels of the built-in choices in a table."""

_FULL_STOP = re.compile(r"(?<=\w{4})\.$")
"""The end of a sentence, which a quote drops, as opposed to that of an initial or abbreviation."""


@dataclass(frozen=True)
class VotingPart:
    """The part of minutes from "Voted" up to the resolution, which it does not include."""

    phrases: Phrases
    section: MinutedItem
    result: Result
    item_title: str
    """The title of the item as it is printed. A question that only repeats it is left out."""

    @property
    def ballot(self) -> Ballot:
        return translate_ballot(self.result.ballot, self.phrases.language)

    @property
    def outcome(self) -> Outcome:
        return self.result.outcome

    @property
    def is_void(self) -> bool:
        """Whether its numbers elect and choose nothing, whatever they are."""
        return bool(self.ballot.cancel_reason) or self.outcome.verdict is Verdict.NO_QUORUM

    @property
    def fills_seats(self) -> bool:
        """Whether its table says of each option if it won."""
        ballot = self.ballot
        is_round_for_seats = bool(self.result.earlier_winners)
        has_seats = ballot.seats > 0 and (ballot.has_candidates or ballot.has_selection)
        return has_seats or is_round_for_seats

    @property
    def has_order_table(self) -> bool:
        """Whether its table numbers the options, and leaves out the built-in choices."""
        return self.fills_seats or self.ballot.has_selection

    def list_blocks(self) -> list[Block]:
        blocks: list[Block] = []
        if round_note := self._describe_round():
            blocks.append(paragraph(round_note, keep_with_next=True))

        label = Strong(self.phrases.translate("minutes-doc-voted"))
        if self.outcome.is_withheld:
            blocks.append(paragraph(label, self._introduce_table()))
            blocks.append(paragraph(self._conclude()))
        elif self.ballot.is_for_or_against:
            text = _join(self._state_motion(), self._count_papers(), self._conclude())
            blocks.append(paragraph(label, text))
        else:
            if self.ballot.cancel_reason:  # or the table would be read as a result
                label = Strong(self.phrases.translate("minutes-doc-voted-cancelled"))
            blocks.append(paragraph(label, self._introduce_table(), keep_with_next=True))
            if self.has_order_table:
                blocks.append(self._order_table())
            else:
                blocks.append(self._choice_table())
            blocks.append(paragraph(_join(self._count_other_votes(), self._conclude())))
        return blocks + [paragraph(note) for note in self._list_notes()]

    # Before the numbers

    def _describe_round(self) -> str:
        result = self.result
        if not wording.is_round(result, self.section.results):
            return ""
        text = self.phrases.translate("minutes-round", number=result.round_number)
        earlier = result.earlier_round
        if earlier is None:
            return text
        if earlier.minutes_number is None:
            reference = self.phrases.translate(
                "minutes-doc-earlier-round-day", round=result.round_number, day=earlier.day
            )
        else:
            reference = self.phrases.translate(
                "minutes-doc-earlier-round",
                round=result.round_number,
                number=str(earlier.minutes_number),
                day=earlier.day,
            )
        return _join(text, reference)

    def _find_question(self) -> str:
        """Return what was voted on; "" if the item's title or the resolution says the same.

        Where an item has several resolutions, an adopted motion is named too.
        """
        ballot = self.ballot
        question = self.phrases.question(self.result)
        is_only_motion = ballot.is_for_or_against and len(self.section.resolutions) <= 1
        subjects = {
            each.ballot.subject_id for each in self.section.results if each.ballot.is_election
        }
        is_in_resolution = is_only_motion or (ballot.is_election and len(subjects) == 1)
        if is_in_resolution and wording.is_resolution(self.result):
            return ""
        if question.rstrip(".") == self.item_title.rstrip("."):
            return ""
        return question

    def _describe_vote(self, question_key: str) -> str:
        """Return what follows "Voted": how and on what, with a space before it; or else ""."""
        translate = self.phrases.translate
        question = self._find_question()
        text = ""
        if self.ballot.paper_count:
            text = " " + translate("minutes-doc-by-totals", procedure=self.ballot.procedure.value)
            if question:
                text += ","
        elif self.ballot.is_secret:
            text = " " + translate("minutes-doc-in-secret")
        elif self._says_it_was_open():
            text = " " + translate("minutes-doc-openly")
        if question:
            question = _FULL_STOP.sub("", question)
            text += " " + translate(question_key, question=self.phrases.inside_quotes(question))
        return text

    def _says_it_was_open(self) -> bool:
        """Return False for a motion, and for a choice whose absentee minutes say so at the top."""
        if self.ballot.has_candidates:
            return True
        if self.ballot.is_for_or_against:
            return False
        return not (self.phrases.content.is_remote and self._find_question())

    def _introduce_table(self) -> str:
        vote = self._describe_vote("minutes-doc-on-question")
        counts = _join(self._count_seats(), self._count_papers())
        if self._find_question() and not counts:
            return vote
        return _join(f"{vote}.", counts)

    def _state_motion(self) -> str:
        """Return what follows "Voted" for a motion, with its numbers."""
        vote = self._describe_vote("minutes-doc-on-motion")
        tallies = self.phrases.plain(join_texts(wording.list_tallies(self.result), "minutes-comma"))
        return f"{vote}: {tallies}."

    def _count_seats(self) -> str:
        ballot = self.ballot
        if self.outcome.is_withheld or not self.fills_seats:
            return ""
        key = "minutes-doc-seats-election" if ballot.has_candidates else "minutes-doc-seats"
        cast = self.outcome.voted + self.outcome.invalid
        if ballot.has_hand_totals and ballot.has_several_marks:
            cast = 0  # it is not known, and is left out
        return self.phrases.translate(
            key, seats=ballot.seats, options=len(ballot.options), cast=cast
        )

    def _count_papers(self) -> str:
        count = self.ballot.paper_count
        if count is None or self.ballot.has_hand_totals or self.outcome.is_withheld:
            return ""
        return self.phrases.translate(
            "minutes-doc-papers", issued=count.issued, invalid=self.outcome.invalid
        )

    # Tables

    def _votes_column(self) -> Column:
        if self.ballot.kind is BallotKind.RANKING:
            header = self.phrases.translate("minutes-doc-column-first-preferences")
            return Column(header, 32, is_centred=True)
        return Column(self.phrases.translate("minutes-doc-column-votes"), 28, is_centred=True)

    def _list_keys_by_votes(self) -> list[str]:
        keys = self.ballot.option_keys
        return sorted(keys, key=lambda key: -self.outcome.tallies[key])

    def _count_winners(self) -> int:
        return 0 if self.is_void else len(self.outcome.winners)

    def _choice_table(self) -> Table:
        """Return the options, most votes first. Those without a vote share one row."""
        ballot = self.ballot
        tallies = self.outcome.tallies
        keys = self._list_keys_by_votes()
        unchosen = [key for key in keys if not tallies[key]]
        rows = []
        for key in keys:
            if tallies[key] or len(unchosen) == 1:
                rows.append((wording.list_titles(ballot, [key]), str(tallies[key])))
        if len(unchosen) > 1:
            none_each = self.phrases.translate("minutes-doc-none-each")
            rows.append((wording.list_titles(ballot, unchosen), none_each))
        for key in ballot.built_in_choices:
            rows.append((self.phrases.translate(BUILT_IN_CHOICE_TEXT_KEYS[key]), str(tallies[key])))

        option_column = Column(self.phrases.translate("minutes-doc-column-option"), 135)
        return Table(
            (option_column, self._votes_column()),
            tuple(rows),
            has_bold_header=True,
            bold_row_count=self._count_winners(),
            is_kept_together=True,
        )

    def _order_table(self) -> Table:
        """Return the options in their order. In a ranking, tied options have the same place."""
        ballot = self.ballot
        translate = self.phrases.translate
        places: list[tuple[str, ...]] = [(key,) for key in self._list_keys_by_votes()]
        place_column = Column(translate("doc-column-number"), 12)
        if ballot.kind is BallotKind.RANKING or not ballot.seats:
            places = list(self.outcome.order)
            place_column = Column(translate("minutes-doc-column-place"), 17, is_centred=True)

        rows = []
        for place, keys in enumerate(places, 1):
            for key in keys:
                title = wording.list_titles(ballot, [key])
                votes = str(self.outcome.tallies[key])
                rows.append((str(place), title, votes, self._say_if_won(key)))

        option_column = Column(translate("minutes-doc-column-option"), 95)
        result_column = Column(translate("minutes-doc-column-chosen"), 38, is_centred=True)
        if ballot.has_candidates:
            option_column = Column(translate("minutes-doc-column-candidate"), 95)
            result_column = Column(translate("minutes-doc-column-elected"), 38, is_centred=True)
        return Table(
            (place_column, option_column, self._votes_column(), result_column),
            tuple(rows),
            has_bold_header=True,
            bold_row_count=self._count_winners(),
            is_kept_together=True,
        )

    def _say_if_won(self, key: str) -> str:
        outcome = self.outcome
        if self.is_void or not self.fills_seats:
            return ""  # a column without content is not printed
        if key in outcome.winners:
            return self.phrases.translate("minutes-doc-yes")
        if key in outcome.tied or key in outcome.leaders:
            return self.phrases.translate("minutes-doc-to-next-round")
        return self.phrases.translate("minutes-doc-no")

    # After the numbers

    def _count_other_votes(self) -> str:
        """Return the numbers that the table does not have."""
        ballot = self.ballot
        tallies = wording.list_tallies(self.result)
        if self.has_order_table:
            others = tallies[len(ballot.options) :]
        else:
            others = tallies[len(ballot.keys) :]
        if not others:
            return ""
        text = self.phrases.plain(join_texts(others, "minutes-comma"))
        if text[0].isalpha():
            return f"{upper_first(text)}."
        return f"{text[0]}{upper_first(text[1:])}."  # after the opening quotation mark

    def _conclude(self) -> str:
        """Return how many votes were needed, and what follows from the numbers."""
        translate = self.phrases.translate
        outcome = self.outcome
        if self.ballot.cancel_reason:
            return translate("minutes-cancelled", reason=self.ballot.cancel_reason)
        if outcome.is_withheld:
            return _join(translate("minutes-doc-vote-no-quorum"), translate("minutes-doc-withheld"))
        if outcome.verdict is Verdict.NO_QUORUM:
            turnout = translate(
                "minutes-doc-vote-turnout", count=outcome.took_part, quorum=outcome.quorum
            )
            return _join(turnout, translate("minutes-doc-vote-no-quorum"))
        return _join(self._state_requirement(), self._state_verdict())

    def _state_requirement(self) -> str:
        translate = self.phrases.translate
        ballot = self.ballot
        if ballot.is_for_or_against and not wording.is_majority_in_doubt(self.result):
            return ""
        if ballot.is_ranked:
            return translate("minutes-doc-by-schulze")
        if ballot.terms.threshold is Threshold.PLURALITY:
            return translate("minutes-doc-by-most-votes", count=self.outcome.needed)
        if ballot.has_candidates and not ballot.is_for_or_against:
            return translate("minutes-doc-needed-to-elect", count=self.outcome.needed)
        return translate(
            "minutes-doc-needed",
            threshold=ballot.terms.threshold.value,
            base=ballot.terms.base.value,
            count=self.outcome.needed,
        )

    def _state_verdict(self) -> str:
        translate = self.phrases.translate
        ballot = self.ballot
        outcome = self.outcome
        if outcome.verdict is Verdict.RUN_OFF:
            options = wording.list_titles(ballot, outcome.leaders)
            return translate(
                "minutes-doc-second-round", options=options, is_election=str(ballot.has_candidates)
            )
        if outcome.verdict is Verdict.NOT_ADOPTED and not ballot.is_procedural:
            return self._explain_failure()
        if outcome.verdict is Verdict.TIE and not outcome.winners:
            return translate("minutes-doc-tie")
        if outcome.verdict is Verdict.TIE:
            return translate(
                "minutes-doc-tie-for-seats",
                options=wording.list_titles(ballot, outcome.tied),
                count=ballot.seats - len(outcome.winners),
            )
        if outcome.winners and self.fills_seats and not ballot.is_for_or_against:
            return translate("minutes-doc-seats-left", count=ballot.seats - len(outcome.winners))
        return translate("minutes-sentence", text=wording.adoption_text(self.result))

    def _explain_failure(self) -> str:
        translate = self.phrases.translate
        tallies = self.outcome.tallies
        if list_evenly_split(self.ballot, self.outcome):
            return translate("minutes-doc-tie")
        if self.ballot.is_for_or_against:
            return translate("minutes-sentence", text=wording.adoption_text(self.result))
        if 2 * tallies.get(AGAINST_ALL, 0) > self.outcome.voted:
            return translate("minutes-doc-against-all", is_election=str(self.ballot.has_candidates))
        return translate("minutes-doc-no-majority", is_election=str(self.ballot.has_candidates))

    def _list_notes(self) -> list[str]:
        """Return the notes on a correction, and on the voters who had no part in the ballot."""
        result = self.result
        notes = []
        if correction := wording.correction_note(self.ballot):
            notes.append(self.phrases.plain(correction))
        if result.left_out:
            names = "; ".join(result.left_out)
            reason = self.ballot.left_out_reason
            notes.append(self.phrases.translate("minutes-doc-left-out", names=names, reason=reason))
        content = self.phrases.content
        if away := [each.name for each in content.attendance if content.was_away(each, result)]:
            notes.append(self.phrases.translate("minutes-doc-away", names="; ".join(away)))
        return notes


def _join(*sentences: str) -> str:
    return join_filled(" ", sentences)
