"""The reviews before minutes are issued, corrected or replaced by their signed scan."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from zoneinfo import ZoneInfo

from bot.features.assembly import callbacks
from bot.features.assembly.ballot_words import show_wording
from bot.features.assembly.models import AgendaItem, Ballot, Meeting
from bot.features.assembly.operations.absentee import shorten
from bot.features.assembly.views import describe_unnamed
from bot.features.decisions.typed import has_stray_resolution, list_in_doubt
from bot.features.decisions.views import record_vote_button
from bot.features.minutes import (
    choices,
    forms,
    messages,
    notices,
    officers,
    scans,
    signing,
    typos,
    views,
)
from bot.features.minutes.answers import collect_as_answered
from bot.features.minutes.clauses import get_inquorate_notes
from bot.features.minutes.content import list_final_texts, name_person
from bot.features.minutes.models import AwaitedScan, Content, Edition
from bot.features.minutes.state import MinutesState, load_state, needs_signature
from bot.features.minutes.wording import count_unfilled_seats, hours_text
from bot.features.people.reachability import describe_audience, warn_of_unreached
from bot.framework.forms.callbacks import EditAnswer
from bot.framework.forms.draft import Answers, Draft
from bot.framework.forms.questions import YES
from bot.framework.forms.rehearsal import Rehearsal, commonest_notice
from bot.framework.forms.reviews import Review
from bot.framework.i18n import Translator, refusal_text
from bot.framework.request import Request
from bot.framework.screen import Button, Screen, Text, lines

MAX_PREVIEWED_PLACES = 10
"""How many of the places with a typo the review quotes."""


def _choose_card(signer_id: int | None, rehearsal: Rehearsal) -> list[Screen]:
    """Return the signer's message or, if nobody is asked, the first member's."""
    issued = [each for each in rehearsal.notifications if each.kind is notices.ISSUED]
    issued.sort(key=lambda notification: notification.recipient.person_id != signer_id)
    return [_with_answers(notification.screen) for notification in issued[:1]]


def _with_answers(notice: Screen) -> Screen:
    """Mark "Sign" and "Add a dissent" as the card's answers, which a review lists."""
    actions = notice.keep_buttons(
        lambda each: not isinstance(each.callback, callbacks.GetMinutesFile)
    )
    return replace(actions, buttons=tuple(button.as_option() for button in actions.buttons))


def _review_edition(
    request: Request,
    state: MinutesState,
    content: Content,
    answers: Answers,
    *facts: Text,
    is_news: bool,
) -> Review:
    """Return what every review of a new edition has: the card, the signer and the audience."""
    if state.edition:
        number = state.edition.number
        edition = state.edition.edition + 1
        question = Text.of("minutes-will-reissue", number=str(number), edition=edition)
    else:
        number = request.store.minutes.find_next_number(state.meeting.body_id, content.day.year)
        question = Text.of("minutes-will-issue", number=str(number))

    signer_id = forms.read_person_id(answers, forms.SIGNER)
    signer = None
    if signer_id:
        signer = officers.with_typed_name(name_person(request, signer_id), answers)
    if signer:
        is_chair = int(signer_id == content.chair_id)
        signature = Text.of("minutes-will-sign", name=signer.name, chair=is_chair)
    elif is_news or needs_signature(request, state, content):
        signature = Text("minutes-will-be-on-paper")
    else:
        signature = Text("minutes-will-need-no-signature")

    audience = Text("minutes-members-not-told")
    warnings: list[Text] = []
    if is_news or answers.get(forms.TELL) == YES:
        audience, warnings = _describe_roll(request, content)
    if obstacle := state.find_obstacle(request.now):  # it has come up since the form was opened
        warnings.append(refusal_text(obstacle))
    return Review(
        question,
        summary=lines(signature, *facts, audience),
        cards=partial(_choose_card, signer_id),
        paper=content,
        warnings=warnings,
    )


def _describe_roll(request: Request, content: Content) -> tuple[Text, list[Text]]:
    """Return the line that counts those who get the minutes, and the warning of who will not."""
    ids = [attendance.organisation_id for attendance in content.attendance]
    audience = describe_audience(request, Text("minutes-to-all"), len(ids), request.now)
    return audience, warn_of_unreached(request, ids)


def review_issue(request: Request, minutes: Meeting, answers: Answers) -> Review:
    """Quote the signer's card, and name the gaps that the signer would notice."""
    state = load_state(request, minutes)
    content = collect_as_answered(request, state, answers)

    secretary = officers.with_typed_name(content.secretary, answers)
    facts = choices.describe_taken(request, minutes, state.content, answers)
    if secretary and secretary.name:
        facts.append(Text.of("minutes-secretary-is", name=secretary.name))
    ballots = request.store.ballots.list_for_meeting(minutes.id)
    items = request.store.agenda.list_for(minutes.id)
    unanswered = {item.id: _list_unanswered(request, item) for item in items}
    warnings = _list_gaps(content, unanswered) + _list_omissions(content, ballots)
    warnings += _warn_of_later_powers(request, content)
    buttons = []
    for item in items:
        if doubts := _list_doubts(item, unanswered[item.id]):
            warnings += doubts
            label = Text.of("minutes-open-item", number=item.number)
            buttons.append(Button(label, callbacks.ShowAgendaItem(item.id)))
    if record_vote := record_vote_button(request, items):
        buttons.append(record_vote.in_row(2))
    if not state.edition:
        buttons.append(views.draft_button(minutes.id, request.language).in_row(2))
    if not minutes.is_remote:
        facts.append(_describe_times(request, content))
        warnings += _list_hall_gaps(content, answers)
        if not content.has_quorum or _list_unnamed(content):  # the warnings name this button
            show_list = callbacks.ShowAttendance(minutes.id)
            buttons.append(Button(Text("attendance-who-came-question"), show_list, row=2))

    quoted_keys = {
        forms.SIGNER,
        forms.SECRETARY,
        forms.BEGAN,
        forms.ENDED,
        forms.TELL,
        *forms.NAME_KEYS,
    }
    if answers[forms.CHAIR] == answers[forms.SIGNER]:
        quoted_keys.add(forms.CHAIR)
    is_news = state.is_news(content)
    review = _review_edition(request, state, content, answers, *facts, is_news=is_news)
    return replace(
        review,
        quoted_keys=quoted_keys,
        edits=[
            {forms.SIGNER: Text("label-minutes_signer"), forms.BEGAN: Text("minutes-edit-times")}
        ],
        buttons=lambda draft: [*_list_time_buttons(minutes, draft), *buttons],
        warnings=[*warnings, *review.warnings],
    )


def _list_time_buttons(meeting: Meeting, draft: Draft) -> list[Button]:
    """Return a page's way to the real times. A chat has it among the review's `edits`."""
    if meeting.is_remote:
        return []
    edit = EditAnswer(draft.version, forms.BEGAN)
    return [Button(Text("minutes-edit-times"), edit).not_in_chat()]


def _list_unanswered(request: Request, item: AgendaItem) -> list[int]:
    """Return the places of the resolutions about which the secretary must say who was there."""
    return [place for place in list_in_doubt(request, item) if not item.moments[place].is_answered]


def _list_doubts(item: AgendaItem, unanswered: Sequence[int]) -> list[Text]:
    """Warn of notes that may have been meant as decisions, and that the item's screen can mend."""
    doubts = []
    if has_stray_resolution(item):
        doubts.append(Text.of("minutes-stray-resolution", number=item.number))
    if unanswered:
        doubts.append(Text.of("minutes-ask-about-leavers", number=item.number))
    return doubts


def _warn_of_later_powers(request: Request, content: Content) -> list[Text]:
    """Name those whose power of attorney is left out, because it is dated after the meeting."""
    without_power = {}
    for each in content.attending:
        if each.attendee and each.attendee.person_id and not each.attendee.power:
            without_power[each.organisation_id] = each.attendee.person_id
    roles = request.store.minutes.list_participants(set(without_power.values()))
    warnings = []
    for organisation_id, person_id in without_power.items():
        listed = roles[person_id].get(organisation_id)
        if listed and listed.power and (listed.power.issued or content.day) > content.day:
            warnings.append(Text.of("minutes-power-is-later", name=listed.name))
    return warnings


def _describe_times(request: Request, content: Content) -> Text:
    """Say which times the minutes will state."""
    translator = Translator(ZoneInfo(content.time_zone))
    hours = hours_text(content, translator, request.language)
    if hours is None:
        return Text.of("minutes-will-state-no-times", day=content.day)
    return Text.of("minutes-will-state-times", day=content.day, hours=hours)


def _list_hall_gaps(content: Content, answers: Answers) -> list[Text]:
    """Warn of missing times and names, and of an early beginning that the issuer did not type."""
    warnings = []
    if content.began_at is None and content.ended_at is None:
        warnings.append(Text("minutes-times-unknown"))
    elif content.began_at is None:
        warnings.append(Text("minutes-beginning-unknown"))
    elif content.began_at < content.starts_at and not answers.get(forms.BEGAN):
        warnings.append(Text.of("minutes-beginning-early", at=content.began_at))
    if content.began_at and content.ended_at is None:
        warnings.append(Text("minutes-end-unknown"))
    if unnamed := _list_unnamed(content):
        warnings.append(Text.of("minutes-unnamed", line=describe_unnamed(unnamed)))
    return warnings


def _list_unnamed(content: Content) -> list[str]:
    return [each.name for each in content.attending if each.attendee is None]


def _list_gaps(content: Content, unanswered: Mapping[int, Sequence[int]]) -> list[Text]:
    """Warn of what the issuer may still want to mend.

    Args:
        unanswered: By item id, the places of the resolutions that `_list_doubts` warns of.
    """
    warnings = []
    if content.has_quorum or content.is_remote or content.typed_texts:
        for section in content.sections:
            in_doubt = unanswered.get(section.item.id, ())
            if words := get_inquorate_notes(content, section, without=in_doubt):
                warnings.append(Text.of("minutes-will-not-resolve-some", words=shorten(words)))
    else:
        warnings.append(Text("minutes-will-not-resolve"))
    if content.chair is None:
        warnings.append(Text("minutes-no-chair"))

    for section in content.sections:
        for resolution in section.resolutions:
            if resolution.ballot_id is None:
                warnings.append(Text.of("minutes-will-resolve", clause=resolution.clause))
            elif count := count_unfilled_seats(section.get_result(resolution.ballot_id), section):
                warning = Text.of("minutes-will-leave-seats", clause=resolution.clause, count=count)
                warnings.append(warning)
    return warnings


def _list_omissions(content: Content, ballots: Sequence[Ballot]) -> list[Text]:
    """Warn of the motions without votes, and of the other items that were not considered."""
    prepared = [ballot for ballot in ballots if ballot.is_prepared]
    warnings = []
    skipped = []
    for section in content.sections:
        item = section.item
        motions = [ballot for ballot in prepared if ballot.agenda_item_id == item.id]
        for motion in motions:
            warning = Text.of(
                "minutes-will-omit-motion",
                number=item.number,
                question=show_wording(motion),
                considered=int(section.was_considered),
            )
            warnings.append(warning)
        if not (section.was_considered or motions):
            skipped.append(str(item.number))
    if skipped:
        warnings.append(Text.of("minutes-skipped", numbers=", ".join(skipped), count=len(skipped)))
    return warnings


def review_typo(request: Request, minutes: Meeting, answers: Answers) -> Review:
    """Quote the places as they will read, and warn if people voted on those words."""
    wrong = answers[forms.WRONG]
    right = answers[forms.RIGHT]
    places = typos.list_matches(request, minutes, wrong, right)
    quotes = tuple(Text.of("minutes-place", text=place) for place in places[:MAX_PREVIEWED_PLACES])

    warnings = []
    if any(
        ballot.correction for ballot in typos.list_mended_ballots(request, minutes, wrong, right)
    ):
        warnings.append(Text("minutes-will-stand-beside"))

    state = load_state(request, minutes)
    content = collect_as_answered(request, state, {})
    review = _review_edition(
        request, state, content, answers, is_news=answers[forms.IS_NEWS] == YES
    )
    return replace(
        review,
        summary=lines(
            Text.of("minutes-will-read", count=len(places), lines=quotes), review.summary
        ),
        quoted_keys=(forms.WRONG, forms.RIGHT, forms.SIGNER, forms.TELL),
        edits=[
            {forms.WRONG: Text("label-minutes_wrong"), forms.RIGHT: Text("label-minutes_right")}
        ],
        warnings=[*warnings, *review.warnings],
    )


def review_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Review:
    state = load_state(request, minutes)
    edition, content = signing.get_signable(state, number)
    # The card is built here, since nothing is sent while the files are still downloading.
    scanned = scans.with_scan(request, edition, AwaitedScan("", request.actor.id))
    card = messages.scan_notice(scanned, content)
    review = _review_files(request, edition, content, answers, card, "minutes-will-scan")
    new_clauses = content.typed_texts.keys() - list_final_texts(request, minutes.id).keys()
    if new_clauses or any(ballot.awaits_signature for ballot in state.ballots):
        return replace(review, warnings=[Text("minutes-scan-is-final"), *review.warnings])
    return review


def review_new_scan(request: Request, minutes: Meeting, number: int, answers: Answers) -> Review:
    edition = scans.get_scanned(request, minutes.id, number)
    content = request.store.minutes.load_content(edition)
    references = " ".join(forms.list_scan_references(answers))
    successor = AwaitedScan(references, request.actor.id, answers[forms.SCAN_REASON])
    replaced = scans.to_replaced(request, edition, successor)
    card = notices.build_replacement(request, replace(edition, scan=""), content, replaced)
    review = _review_files(request, edition, content, answers, card, "minutes-will-replace-scan")
    return replace(review, summary=lines(Text("minutes-old-scan-stays"), review.summary))


def _review_files(
    request: Request, edition: Edition, content: Content, answers: Answers, card: Screen, key: str
) -> Review:
    """Return the review of a scan. Its question, which has this `key`, names the files."""
    audience, warnings = _describe_roll(request, content)
    files = request.store.files.list_by_reference(forms.list_scan_references(answers))
    names = ", ".join(file.name for file in files)
    return Review(
        Text.of(key, number=str(edition.number), count=len(files), names=names),
        summary=audience,
        cards=lambda _rehearsal: [card],
        edits=[{forms.SCAN: Text("minutes-replace-scan")}],
        quoted_keys=answers.keys(),
        hint=Text("minutes-scan-more-pages"),
        warnings=warnings,
    )


def review_withdrawal(request: Request, minutes: Meeting, number: int) -> Review:
    edition = scans.get_withdrawable(request, minutes.id, number)
    audience, warnings = _describe_roll(request, request.store.minutes.load_content(edition))
    return Review(
        Text.of("minutes-will-withdraw-scan", number=str(edition.number)),
        summary=lines(Text("minutes-old-scan-stays"), audience),
        cards=commonest_notice,
        quoted_keys=[forms.SCAN_REASON],
        warnings=warnings,
    )
