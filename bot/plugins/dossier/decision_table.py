"""The dossier's table of decisions, grouped by their minutes."""

from __future__ import annotations

from bot.features.assembly.models import ABSTAIN, AGAINST, FOR, BallotKind, Dissent, Verdict
from bot.features.decisions.wording import as_sentence, decision_source, signed_words
from bot.features.minutes.phrases import one_line
from bot.framework.screen import TableDate
from bot.lib.parsing.text import filled_lines
from bot.lib.reports.docx_model import (
    Alignment,
    Cell,
    GroupRow,
    Quiet,
    Row,
    RuledColumn,
    RuledTable,
    Span,
    Strong,
    cell,
)
from bot.lib.reports.models import Translate
from bot.lib.reports.paper import UNKNOWN
from bot.plugins.dossier.proceedings import Proceedings, ReportedDecision, ReportedMeeting


def list_printed(proceedings: Proceedings) -> list[ReportedMeeting]:
    """Return the meetings that the table has: all but the absentee votes that adopted nothing."""
    return [each for each in proceedings.meetings if each.decisions or not each.is_remote]


def decision_table(proceedings: Proceedings, translate: Translate) -> RuledTable | None:
    """Return the decisions under the headings of their minutes; None if there is no decision."""
    if not proceedings.decision_count:
        return None
    rows: list[Row | GroupRow] = []
    for meeting in list_printed(proceedings):
        rows.append(_group_row(meeting, translate))
        for reported in meeting.decisions:
            words = _words_cell(meeting, reported, translate)
            clause = reported.decision.clause or UNKNOWN
            rows.append((clause, words, _votes_cell(reported, translate)))
        if not meeting.decisions:
            rows.append(("", Quiet(translate(_explain_no_decisions(meeting))), ""))
    columns = (
        RuledColumn(translate("proceedings-column-clause"), 15),
        RuledColumn(translate("proceedings-column-decision")),
        RuledColumn(translate("proceedings-column-votes"), 32, Alignment.CENTRE),
    )
    return RuledTable(columns, tuple(rows))


def describe_counts(proceedings: Proceedings, translate: Translate) -> str:
    """Say how many meetings and absentee votes were held, at least one, and what they decided."""
    meetings = proceedings.meeting_count
    votes = proceedings.absentee_vote_count
    sentences = []
    if meetings and votes:
        sentences.append(translate("proceedings-held-both", meetings=meetings, votes=votes))
    elif meetings:
        sentences.append(translate("proceedings-held-meetings", count=meetings))
    else:
        sentences.append(translate("proceedings-held-votes", count=votes))

    without_quorum = 0
    repealed = 0
    for meeting in proceedings.meetings:
        if meeting.lacked_quorum and not meeting.is_remote:
            without_quorum += 1
        repealed += sum(reported.repeal is not None for reported in meeting.decisions)
    if without_quorum:
        sentences.append(translate("proceedings-without-quorum", count=without_quorum))
    sentences.append(
        translate("proceedings-decided", count=proceedings.decision_count, repealed=repealed)
    )
    return " ".join(sentences)


def describe_omissions(proceedings: Proceedings, translate: Translate) -> str:
    """Say what the table leaves out, for a remark under it; "" if it leaves out nothing."""
    sentences = []
    if len(list_printed(proceedings)) < len(proceedings.meetings):
        sentences.append(translate("proceedings-omitted-votes"))
    if any(meeting.has_unregistered_resolutions for meeting in proceedings.meetings):
        sentences.append(translate("proceedings-unregistered"))
    if proceedings.unsigned_count:
        sentences.append(translate("proceedings-unsigned", count=proceedings.unsigned_count))
    return " ".join(sentences)


def _group_row(meeting: ReportedMeeting, translate: Translate) -> GroupRow:
    body = meeting.body or translate("body-assembly")
    if meeting.is_remote:
        body = translate("proceedings-in-absentia", body=body)
    day = TableDate(meeting.day)
    if meeting.minutes is None:
        title = translate("proceedings-group-dated", body=body, day=day)
        return GroupRow(title, f"· {translate('proceedings-minutes-unsigned')}")
    content = meeting.minutes.content
    number = str(meeting.minutes.edition.number)
    title = translate("proceedings-group", body=body, number=number, day=day)
    turnout = translate("decision-turnout", count=content.voter_count, of=len(content.voters))
    return GroupRow(title, f"· {turnout}")


def _explain_no_decisions(meeting: ReportedMeeting) -> str:
    """Return the locale key of the words that stand in place of a meeting's decisions."""
    if meeting.lacked_quorum:
        return "proceedings-no-quorum"
    if meeting.has_unregistered_resolutions:
        return "proceedings-no-voted-decisions"
    return "proceedings-no-decisions"


def _words_cell(meeting: ReportedMeeting, reported: ReportedDecision, translate: Translate) -> Cell:
    decision = reported.decision
    lines: list[Span] = []
    if reported.repeal:
        source = decision_source(reported.repeal)
        lines.append(Strong(translate("proceedings-repealed", source=source)))
    words = translate("as-is", text=signed_words(decision))
    lines += filled_lines(words)

    notes = []
    if decision.ballot is None and meeting.minutes:
        for section in meeting.minutes.content.sections:
            if section.item.id == decision.agenda_item_id:
                notes.append(translate("proceedings-item", title=section.item.title))
    if force := meeting.find_earlier_force(decision):
        notes.append(translate("proceedings-earlier-force", force=str(force)))
    if minuted := _list_minuted_dissents(meeting, reported):
        notes.append(translate("proceedings-dissents-minuted", count=len(minuted)))
    minuted_texts = {dissent.organisation_id: dissent.text for dissent in minuted}
    for dissent in reported.dissents:
        if dissent.text != minuted_texts.get(dissent.organisation_id):
            text = as_sentence(one_line(dissent.text))
            key = "proceedings-dissent-entered" if dissent.is_entered else "proceedings-dissent"
            notes.append(translate(key, name=dissent.organisation, text=text))
    return cell(*lines, notes=notes)


def _list_minuted_dissents(meeting: ReportedMeeting, reported: ReportedDecision) -> list[Dissent]:
    if meeting.minutes is None:
        return []
    dissents = meeting.minutes.content.dissents
    decision = reported.decision
    if decision.ballot:
        return [dissent for dissent in dissents if dissent.is_about(decision.ballot)]
    return [dissent for dissent in dissents if dissent.agenda_item_id == decision.agenda_item_id]


def _votes_cell(reported: ReportedDecision, translate: Translate) -> Cell:
    """Return the votes for, against and abstaining or, if it had options, the kind of vote.

    A secret ballot that publishes no numbers had no quorum, so it is never a decision.
    """
    ballot = reported.decision.ballot
    outcome = reported.outcome
    if ballot is None or outcome is None:
        return cell(translate("decision-without-vote"))
    if ballot.is_for_or_against:
        return cell(" / ".join(str(outcome.tallies[key]) for key in (FOR, AGAINST, ABSTAIN)))
    if ballot.is_election:
        return cell(translate("proceedings-election"))
    if ballot.kind is BallotKind.RANKING or outcome.verdict is Verdict.ORDERED:
        return cell(translate("proceedings-ranking"))
    if ballot.has_selection:  # several winners have no one number
        return cell(translate("proceedings-choice"))
    votes = translate("decision-in-favour", count=outcome.leader_votes, of=outcome.took_part)
    return cell(translate("proceedings-choice"), notes=[votes])
