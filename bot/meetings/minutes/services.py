"""Assembly of the minutes from a meeting's records, for reports and for the screen."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, time
from functools import partial

from pydantic import TypeAdapter

from bot.ballots.cluster_rules.views import weaker_terms_lines
from bot.ballots.dissents.views import author_text
from bot.ballots.overview.rules import Ballot, BallotKind, voting_end_time
from bot.ballots.quorum_and_counting.majorities import QuorumRule
from bot.ballots.quorum_and_counting.rules import Outcome, Verdict
from bot.ballots.results import selections
from bot.ballots.results.rules import RollCallVote, strip_round_suffix
from bot.ballots.results.views import (
    edited_wording_text,
    participation_text,
    register_reference_line,
    resolution_text,
    secrecy_lines,
    voted_text,
)
from bot.ballots.staff_entries.services import (
    explain_minutes_delay,
    list_provisional,
    with_review_request,
)
from bot.ballots.staff_entries.views import dispute_line, review_lines
from bot.ballots.voting.rules import selected_keys
from bot.ballots.voting.views import choice_text, plain_verdict_text
from bot.meetings import callbacks
from bot.meetings.action_items.views import action_item_line, assignee_text
from bot.meetings.attendance.rules import (
    AttendanceMode,
    Attendee,
    RollEntry,
)
from bot.meetings.attendance.views import minutes_authority_text
from bot.meetings.minutes import rules, views
from bot.meetings.minutes.rules import (
    BallotRecord,
    MinutesFileKind,
    MinutesRecord,
    NotesSection,
    Proceedings,
    find_latest_file,
)
from bot.meetings.minutes_approval.views import report_file, uploaded_file_note
from bot.meetings.overview.rules import AgendaItem, Meeting, Seat
from bot.meetings.overview.views import short_notice_lines
from bot.meetings.rsvp.rules import RsvpAnswer
from bot.people.non_responders.views import name_with_source_text
from bot.reports import models
from bot.ui.i18n import Language
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Block, Screen, Text

_REPORT_JSON = TypeAdapter(models.MinutesReport)
TranslateText = Callable[[Text], str]


def load_minutes_screen(request: Request, meeting_id: int, *, with_file: bool = False) -> Screen:
    """Build the screen of approved or draft minutes. Does not check read access.

    For a draft, `with_file` attaches the DOCX.
    """
    meeting = request.store.meetings.get(meeting_id)
    record = request.store.minutes.get(meeting.id)
    can_edit = request.has_permission(Permission.MANAGE)
    if record.is_approved:
        corrections = request.store.minutes.list_corrections(meeting.id)
        paragraphs = load_approved_paragraphs(request, meeting)
        return views.approved_minutes_screen(meeting, paragraphs, corrections, can_correct=can_edit)
    proceedings = load_proceedings(request, meeting)
    minutes = build_minutes(request, meeting, request.language, proceedings)
    unresolved = proceedings.unresolved_item_numbers()
    delay = explain_minutes_delay(request, meeting.id)
    result = views.draft_minutes_screen(meeting, minutes, unresolved, delay, can_edit=can_edit)
    result = with_review_request(request, result, list_provisional(request, meeting.id))
    if not with_file:
        return result
    translate = report_translator(request, request.language)
    file = report_file(callbacks.ReportKind.MINUTES, minutes, translate)
    return replace(result.append(file), permanent=True)


def load_approved_paragraphs(request: Request, meeting: Meeting) -> tuple[Block, ...]:
    """Return the text of approved minutes, and a note if they have a file edited by hand."""
    edited = find_latest_file(request.store.minutes.list_files(meeting.id), MinutesFileKind.EDITED)
    notes = [uploaded_file_note(edited)] if edited else []
    return (*views.minutes_paragraphs(build_minutes(request, meeting, request.language)), *notes)


def report_translator(context: Context, language: Language) -> models.Translate:
    """Return a function from a locale key and its variables to plain text in `language`."""
    render_plain = context.app.renderer.translator.to_plain_text

    def translate(key: str, /, **values: object) -> str:
        return render_plain(Text(key, values), language)

    return translate


def load_proceedings(context: Context, meeting: Meeting) -> Proceedings:
    """Load a meeting's agenda, notes, finished ballots, action items and quorum.

    Before the meeting is closed, an unsaved blank draft is used as its minutes.
    """
    store = context.store
    minutes = store.minutes.find(meeting.id)
    ballots = store.ballots.list_for_meeting(meeting.id)
    counted = [ballot for ballot in ballots if ballot.verdict]
    names = _load_names_at_meeting(context, counted)
    return Proceedings(
        minutes or MinutesRecord(meeting.id, rules.guess_governing_body(meeting.title)),
        store.meetings.list_agenda(meeting.id),
        store.minutes.list_notes(meeting.id),
        [_load_ballot_record(context, meeting, ballot) for ballot in counted],
        [
            replace(item, who=names.get(item.organisation_id or 0, item.who))
            for item in store.action_items.list_for_meeting(meeting.id)
        ],
        store.attendance.count_remaining(meeting).is_reached,
        rules.items_under_vote(ballots),
        names,
    )


def _load_names_at_meeting(context: Context, ballots: Sequence[Ballot]) -> dict[int, str]:
    names = (context.store.ballots.get_roll_names(ballot.id) for ballot in ballots)
    return {id_: name for by_id in names for id_, name in by_id.items() if name}


def _load_ballot_record(context: Context, meeting: Meeting, ballot: Ballot) -> BallotRecord:
    """Recount a finished ballot; its votes can no longer change."""
    store = context.store
    outcome = store.ballots.get_outcome(ballot)
    named_votes = store.ballots.list_roll_call(ballot.id)
    zone, end = context.app.zone, voting_end_time(ballot)
    is_same_day = end and end.astimezone(zone).date() == meeting.plan.local_date(zone)
    return BallotRecord(
        ballot,
        outcome,
        store.decisions.find_for_ballot(ballot.id),
        () if ballot.is_secret else named_votes,
        store.dissents.list_for_ballot(ballot.id),
        store.reviews.get(ballot),
        end.astimezone(zone).time() if end and is_same_day else end,
        is_entered_later=meeting.plan.is_past(ballot.opens_at or context.now),
    )


def freeze_minutes(context: Context, meeting_id: int) -> None:
    """Save a snapshot of approved minutes in every language, because names and records change."""
    meeting = context.store.meetings.get(meeting_id)
    for language in Language:
        report = _REPORT_JSON.dump_json(build_minutes(context, meeting, language))
        context.store.minutes.add_snapshot(meeting_id, language, report.decode())


def build_minutes(
    context: Context, meeting: Meeting, language: Language, proceedings: Proceedings | None = None
) -> models.MinutesReport:
    """Return the snapshot of approved minutes, or build a draft from the current records.

    A draft gets its provisional number. Pass `proceedings` if they are already loaded.
    """
    if snapshot := context.store.minutes.find_snapshot(meeting.id, language):
        return _REPORT_JSON.validate_json(snapshot)
    proceedings = proceedings or load_proceedings(context, meeting)
    texts = context.app.renderer.translator
    translate, minutes = partial(texts.to_plain_text, language=language), proceedings.minutes
    leavers = context.store.attendance.list_early_leavers(meeting.id)
    roll = [
        proceedings.with_name_at_meeting(leavers.get(entry.seat.organisation_id, entry))
        for entry in context.store.attendance.list_roll(meeting.id)
    ]
    turnout = context.store.attendance.count_quorum(meeting)
    quorum_remarks = _attendance_mismatch_remarks(context, roll, proceedings)
    if turnout.is_reached and not proceedings.has_quorum:
        remaining = context.store.attendance.count_remaining(meeting)
        quorum_remarks.append(
            Text.of("minutes-quorum-lost", count=remaining.registered, eligible=remaining.eligible)
        )
    held_on = meeting.plan.local_date(context.app.zone)
    return models.MinutesReport(
        cluster=context.app.cluster_name,
        body=meeting.title,
        number=minutes.number or context.store.minutes.provisional_number(minutes, held_on.year),
        held_on=held_on,
        is_draft=not minutes.is_approved,
        hours=texts.format_time_range(*_known_hours(meeting, minutes), language),
        place=", ".join(filter(None, (meeting.plan.place, meeting.plan.link))),
        form=translate(Text(f"meeting-form-{meeting.plan.format}")),
        chair=_parse_person(minutes.chair),
        secretary=_parse_person(minutes.secretary),
        vote_counters=tuple(
            models.Signatory(name) for name in (minutes.counted or "").splitlines()
        ),
        attendees=tuple(_attendees(context, meeting, roll, leavers, minutes, translate)),
        apologies=_apologies(context, meeting, roll, translate),
        quorum=models.Quorum(
            turnout.registered,
            turnout.eligible,
            turnout.is_reached,
            turnout.rule.value,
            " ".join(map(translate, quorum_remarks)),
        ),
        items=tuple(build_minutes_item(proceedings, item, translate) for item in proceedings.items),
        action_items=tuple(
            models.ReportTask(item.text, translate(assignee_text(item)), item.due)
            for item in proceedings.action_items
        ),
        annexes=_annexes(proceedings),
        remarks=tuple(map(translate, _remarks(context, meeting, proceedings))),
    )


def _known_hours(meeting: Meeting, minutes: MinutesRecord) -> tuple[datetime, datetime | None]:
    """Return the start and the end. Entries made after the meeting tell neither."""
    starts = meeting.plan.starts
    if meeting.is_recorded_retroactively:
        return starts, None
    return max(starts, meeting.opened_at or starts), minutes.closed_at


def _parse_person(text: str | None) -> models.Signatory | None:
    """Split «Сидоров П. П., генеральный директор» into name and position."""
    name, _, position = (text or "").partition(", ")
    return models.Signatory(name, position or None) if name else None


def _attendees(
    context: Context,
    meeting: Meeting,
    roll: Sequence[RollEntry],
    leaver_ids: Collection[int],
    minutes: MinutesRecord,
    translate: TranslateText,
) -> Iterable[models.Attendee]:
    guests = context.store.attendance.list_guests(meeting.id).values()
    members = [(entry.seat, entry.check_in) for entry in roll if entry.check_in]
    held_on = meeting.plan.local_date(context.app.zone)
    for seat, check_in in (*members, *((None, guest) for guest in guests)):
        valid_until = check_in.attendee.authority.valid_until
        remarks = {
            "minutes-line-expired": valid_until is not None and valid_until < held_on,
            "minutes-line-late": rules.is_retroactive_check_in(check_in, meeting, minutes),
            "minutes-line-left": seat is not None and seat.organisation_id in leaver_ids,
        }
        yield replace(
            attendee_row(seat, check_in.attendee, translate),
            is_online=check_in.mode is AttendanceMode.ONLINE,
            remark="; ".join(translate(Text(key)) for key, applies in remarks.items() if applies),
        )


def attendee_row(
    seat: Seat | None, attendee: Attendee, translate: TranslateText
) -> models.Attendee:
    """Return a row for the minutes or the sign-in sheet. A guest has no seat."""
    authority = minutes_authority_text(attendee.authority)
    return models.Attendee(
        seat.name if seat else translate(Text("minutes-guest")),
        attendee.name,
        attendee.position,
        translate(authority) if authority else "",
        has_vote=seat is not None and seat.votes,
    )


def build_minutes_item(
    proceedings: Proceedings, item: AgendaItem, translate: TranslateText
) -> models.MinutesItem:
    notes = {section: proceedings.notes.get((item.number, section), "") for section in NotesSection}
    records = [record for record in proceedings.ballot_records if record.ballot.item == item.number]
    resolutions = (
        *(_ballot_resolution(record, translate) for record in records),
        *_resolutions_without_ballot(item, notes[NotesSection.RESOLVED], proceedings, translate),
    )
    return models.MinutesItem(
        item.number,
        item.title,
        item.speaker,
        is_added=item.is_added,
        change_reason=item.reason,
        original_title=item.noticed,
        report=rules.ensure_full_stop(notes[NotesSection.HEARD]),
        discussion=tuple(map(rules.ensure_full_stop, notes[NotesSection.SPOKE].splitlines())),
        resolutions=resolutions,
        dissents=tuple(
            models.DissentingOpinion(
                translate(author_text(dissent)), rules.ensure_full_stop(dissent.text)
            )
            for record in records
            for dissent in record.dissents
        ),
        no_decision_text="" if resolutions else _no_resolution_remark(item, proceedings, translate),
        was_heard=proceedings.has_quorum or any(notes.values()) or bool(resolutions),
    )


def _no_resolution_remark(
    item: AgendaItem, proceedings: Proceedings, translate: TranslateText
) -> str:
    if proceedings.minutes.closed_at is None:
        return ""
    is_unused = proceedings.is_unused_other_business(item)
    return translate(Text("minutes-nothing-raised" if is_unused else "minutes-undecided"))


def _resolutions_without_ballot(
    item: AgendaItem, notes: str, proceedings: Proceedings, translate: TranslateText
) -> tuple[models.Resolution, ...]:
    """Return the typed resolutions, plus one for action items that they do not mention."""
    noted, no_vote = translate(Text("minutes-noted")), translate(Text("decision-no-vote"))
    resolutions = [
        models.Resolution(rules.ensure_full_stop(line), outcome="" if line == noted else no_vote)
        for line in notes.splitlines()
    ]
    tasks = [task for task in proceedings.action_items if task.item == item.number]
    unmentioned = [task for task in tasks if task.text.casefold() not in notes.casefold()]
    if len(unmentioned) == 1:
        resolutions.append(models.Resolution(translate(action_item_line(unmentioned[0]))))
    elif unmentioned:
        resolutions.append(models.Resolution(translate(Text("minutes-actions-given"))))
    return tuple(resolutions)


def _ballot_resolution(record: BallotRecord, translate: TranslateText) -> models.Resolution:
    ballot, outcome = record.ballot, record.outcome
    tallies = {} if outcome.pairwise else selections.published_tallies(ballot, outcome)
    return models.Resolution(
        rules.ensure_full_stop(translate(_motion_text(record))),
        is_adopted=bool(outcome.winners) and not ballot.is_provisional,
        tallies=tuple(
            (_choice_label(ballot, choice, translate), votes) for choice, votes in tallies.items()
        ),
        outcome=" ".join(
            rules.ensure_full_stop(translate(text)) for text in _ballot_outcome_texts(record)
        ),
        against=() if ballot.is_secret else tuple(dissent.name for dissent in record.dissents),
        roll_call=tuple(_named_vote(ballot, vote, translate) for vote in record.named_votes),
    )


def _ballot_outcome_texts(record: BallotRecord) -> list[Text]:
    """Return verdict, turnout, time, register entry and any wording edited after the vote."""
    outcome, decision = record.outcome, record.decision
    texts = _verdict_texts(record.ballot, outcome)
    if outcome.verdict is Verdict.VOID:
        reason = Text.of("ballot-void-reason", reason=record.ballot.void_reason)
        return [*texts, reason, *review_lines(record.ballot, record.review)]
    if record.ballot.repeats:
        texts.append(Text("minutes-voted-again"))
    texts += [*secrecy_lines(record.ballot, outcome), participation_text(record.ballot, outcome)]
    if at := record.ended_at:
        key = "minutes-vote-entered-later" if record.is_entered_later else "minutes-vote-ended"
        texts.append(Text.of(key, at=f"{at:%H:%M}" if isinstance(at, time) else at))
    if decision:
        texts.append(register_reference_line(decision))
    if edited := edited_wording_text(decision):
        texts.append(edited)
    if record.ballot.file_sha256:
        texts.append(Text.of("minutes-ballot-file", sha256=record.ballot.file_sha256))
    return [*texts, *review_lines(record.ballot, record.review)]


def _verdict_texts(ballot: Ballot, outcome: Outcome) -> list[Text]:
    texts = [Text(f"minutes-verdict-{outcome.verdict}")]
    if ballot.is_provisional and outcome.verdict is not Verdict.VOID:
        verdict = plain_verdict_text(ballot, outcome.verdict)
        texts = [Text.of("minutes-provisional", verdict=verdict)]
        if ballot.options and outcome.winners:
            texts.append(selections.winners_text(ballot, outcome))
    elif outcome.tied and outcome.winners:
        texts = []  # the resolution names those seated
    if outcome.tied:
        texts.append(selections.tie_text(ballot, outcome))
    if selections.has_ranking(outcome):
        texts.insert(0, selections.order_text(ballot, outcome))
    if outcome.pairwise:
        texts.insert(0, selections.rankings_cast_text(outcome))
    return texts


def _motion_text(record: BallotRecord) -> Text:
    if record.decision is not None:
        return voted_text(record.decision)
    if record.ballot.options:
        is_election = record.ballot.kind is BallotKind.ELECTION
        key = "resolution-open-election" if is_election else "resolution-open"
        return Text.of(key, title=strip_round_suffix(record.ballot.title))
    return resolution_text(record.ballot.title, record.ballot.question, None)


def _choice_label(ballot: Ballot, choice: str, translate: TranslateText) -> str:
    is_option = choice.isupper() or any(option.key == choice for option in ballot.options)
    return translate(choice_text(ballot, choice) if is_option else Text(f"minutes-choice-{choice}"))


def _named_vote(
    ballot: Ballot, vote: RollCallVote, translate: TranslateText
) -> models.RollCallVote:
    choice = _choice_label(ballot, vote.choice, translate) if vote.choice else ""
    basis = translate(Text(f"minutes-source-{vote.manual_source}")) if vote.manual_source else ""
    has_marks = vote.choice.isupper() and ballot.kind is not BallotKind.RANKED
    keys = selected_keys(ballot, vote.choice) if has_marks else ()
    marks = tuple(_choice_label(ballot, key, translate) for key in keys)
    return models.RollCallVote(vote.name, choice, basis, was_present=vote.was_there, marks=marks)


def _annexes(proceedings: Proceedings) -> tuple[models.Annex, ...]:
    has_named_votes = any(record.named_votes for record in proceedings.ballot_records)
    return (
        *([models.Annex.ACTION_ITEMS] if proceedings.action_items else []),
        models.Annex.ATTENDANCE,
        *([models.Annex.VOTES] if has_named_votes else []),
    )


def _apologies(
    context: Context, meeting: Meeting, roll: Sequence[RollEntry], translate: TranslateText
) -> str:
    """Name the absentees who had declined, with the source of RSVPs entered by staff."""
    seats = [each.seat for each in roll if each.rsvp is RsvpAnswer.DECLINED and not each.check_in]
    rsvps = context.store.rsvps.list_current(meeting.id, (seat.organisation_id for seat in seats))
    names = "; ".join(
        translate(
            name_with_source_text(
                Text.of("as-is", text=seat.name), rsvps[seat.organisation_id].source
            )
        )
        for seat in seats
    )
    return translate(Text.of("minutes-apologies", names=names)) if names else ""


def _remarks(context: Context, meeting: Meeting, proceedings: Proceedings) -> Iterable[Text]:
    if meeting.is_recorded_retroactively:
        yield Text.of("minutes-entered-late", at=meeting.opened_at)
    yield from short_notice_lines(meeting.rules, meeting.plan, meeting.called_at, context.app.zone)
    if (quorum := meeting.rules.terms.quorum) is not QuorumRule.GTE_HALF:
        yield Text.of("minutes-quorum-rule", quorum=quorum.value)
    with_results = {entry for item in proceedings.ballot_records for entry in item.review.disputes}
    for entry in context.store.staff_entries.list_attendance(meeting.id):
        if entry.is_disputed and entry not in with_results:
            yield dispute_line(entry)
    for ballot in (record.ballot for record in proceedings.ballot_records):
        for note in weaker_terms_lines(ballot):
            yield Text.of("minutes-ballot-note", title=ballot.title, note=note)
    classes = [record.ballot.terms.decision_class for record in proceedings.ballot_records]
    for decision_class in dict.fromkeys(classes):
        yield Text(f"minutes-force-{decision_class}")


def _attendance_mismatch_remarks(
    context: Context, roll: Sequence[RollEntry], proceedings: Proceedings
) -> list[Text]:
    """Explain any difference between the listed attendees and those that ballots counted."""
    voters = {entry.seat.organisation_id: entry for entry in roll if entry.seat.votes}
    listed_ids = {id_ for id_, entry in voters.items() if entry.check_in}
    present_at = context.store.attendance.list_present_ids
    present_per_ballot = [
        present_at(record.ballot.meeting_id, record.ballot.closed_at) & voters.keys()
        for record in proceedings.ballot_records
    ]
    if all(present_ids == listed_ids for present_ids in present_per_ballot):
        return []
    numbers = ", ".join(map(str, dict.fromkeys(map(len, present_per_ballot))))
    texts = [Text.of("minutes-counted-then", numbers=numbers)]
    if removed_ids := sorted(set().union(*present_per_ballot) - listed_ids):
        names = "; ".join(voters[id_].seat.name for id_ in removed_ids)
        texts.append(Text.of("minutes-removed", names=names))
    return texts
