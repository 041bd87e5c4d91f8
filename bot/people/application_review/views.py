"""The application queue, the review card, and decision notices for applicants."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationKind,
    ApplicationReview,
    list_findings,
)
from bot.people.applications.views import (
    answer_paragraphs,
    organisation_label,
    own_application_button,
)
from bot.people.directory.views import revise_admission_buttons
from bot.people.non_responders.views import non_responders_button
from bot.people.organisations.rules import Organisation, Representative, has_vote_by_default
from bot.people.organisations.views import edit_needs_button
from bot.ui.feature import Task
from bot.ui.pagination import pagination_buttons
from bot.ui.parsing.contacts import phone_text
from bot.ui.pending_responses import ResponseKind
from bot.ui.screen import PAGE_SIZE, Button, Linkified, Screen, Text, screen


def review_card(
    review: ApplicationReview, *, can_decide: bool = True, effective_at: datetime | None = None
) -> Screen:
    """Show an application's answers, warnings, and its decision or the decision buttons.

    `effective_at` is when its open proposal takes effect without a second approval.
    """
    application = review.application
    heading = Text.of(
        f"admission-{application.kind}",
        number=application.id,
        name=organisation_label(application),
        status=_status_text(review),
        at=application.sent_at,
    )
    is_pending = application.status in PENDING_STATUSES
    outcome = (
        _reviewer_paragraphs(review, can_decide=can_decide)
        if is_pending
        else [_decision_text(review)]
    )
    if effective_at is not None:
        vote = [] if is_pending else [Text("proposal-open-vote")]
        outcome += [*vote, Text.of("proposal-waits", at=effective_at)]
    paragraphs = [
        heading,
        *answer_paragraphs(application),
        *_findings_paragraphs(review),
        *_question_and_reply(application),
        *outcome,
    ]
    participant_rows = (
        [] if review.colleague_reviewer and can_decide else _participant_buttons(review)
    )
    revision_rows = (
        revise_admission_buttons(review.admitted_organisation, review.proposal)
        if review.admitted_organisation and can_decide
        else []
    )
    other_rows = [
        *revision_rows,
        *_scan_buttons(application),
        *participant_rows,
        [_back_button(application)],
    ]
    decisions = _decision_buttons(application) if is_pending and can_decide else []
    return screen(*paragraphs, buttons=[*decisions, *other_rows])


def _findings_paragraphs(review: ApplicationReview) -> list[Text]:
    application = review.application
    if not application.answers:
        return []
    lines = [
        *(Text(f"finding-{finding}") for finding in list_findings(application, review.related))
    ]
    lines += [Text.of("finding-double", name=name) for name in review.related.duplicate_names]
    if application.status in PENDING_STATUSES:
        lines += [*map(_competing_application_line, review.related.competing)]
        lines += [Text.of("finding-serves", name=name) for name in review.other_organisation_names]
    warnings = [Text.of("admission-findings", lines=tuple(lines))] if lines else []
    return [Text(f"admission-checked-{application.kind}"), *warnings]


def _competing_application_line(application: Application) -> Text:
    return Text.of(
        "finding-rival",
        number=application.id,
        name=application.answers.get("name", ""),
        position=application.answers.get("position", ""),
    )


def _reviewer_paragraphs(review: ApplicationReview, *, can_decide: bool) -> list[Text]:
    """Name the colleague who decides, or the representatives whom a claim would replace."""
    if review.colleague_reviewer is not None:
        if can_decide:
            return []
        phone = phone_text(review.colleague_reviewer.phone)
        return [
            Text.of("admission-for-colleague", name=review.colleague_reviewer.name, phone=phone)
        ]
    if review.organisation is None:
        return []
    status = Text(f"organisation-status-{review.organisation.status}")
    name = review.organisation.details.short_name
    representative_lines = tuple(
        _representative_line(representative) for representative in review.representatives
    ) or Text("admission-nobody-acts")
    return [Text.of("admission-claim", name=name, status=status, team=representative_lines)]


def _representative_line(representative: Representative) -> Text:
    phone = phone_text(representative.phone)
    name, position = representative.name, representative.position
    return Text.of("admission-acts-now", name=name, position=position, phone=phone)


def _question_and_reply(application: Application) -> list[Text]:
    question = (
        [Text.of("admission-question", question=application.question)]
        if application.question
        else []
    )
    reply = [Text.of("admission-reply", reply=application.reply)] if application.reply else []
    return [*question, *reply]


def _status_text(review: ApplicationReview) -> Text:
    is_observer = (
        review.admitted_organisation
        and not review.admitted_organisation.votes
        and review.proposal is None
    )
    return Text(
        "admission-observes" if is_observer else f"application-status-{review.application.status}"
    )


def _decision_text(review: ApplicationReview) -> Text:
    application = review.application
    return Text.of(
        "admission-decision-reason" if application.reason else "admission-decision",
        status=_status_text(review),
        at=application.decided_at,
        by=review.decided_by_name or Text("admission-by-nobody"),
        reason=application.reason,
    )


def _decision_buttons(application: Application) -> list[list[Button]]:
    application_id = application.id
    as_observer = Button(
        Text("admission-accept-observing"), callbacks.AcceptAsObserver(application_id)
    )
    gets_vote = has_vote_by_default(application.answers.get("cluster_role", ""))
    offers_observer = application.kind is ApplicationKind.ORGANISATION and gets_vote
    return [
        [
            Button(Text("admission-accept"), callbacks.AcceptApplication(application_id)),
            Button(Text("admission-ask"), callbacks.AskApplicant(application_id)),
        ],
        [
            Button(Text("admission-return"), callbacks.ReturnApplication(application_id)),
            Button(Text("admission-refuse"), callbacks.RefuseApplication(application_id)),
        ],
        *([[as_observer]] if offers_observer else []),
    ]


def _scan_buttons(application: Application) -> list[list[Button]]:
    return (
        [[Button(Text("admission-scan"), callbacks.ShowApplicationScan(application.id))]]
        if application.answers.get("scan")
        else []
    )


def _participant_buttons(review: ApplicationReview) -> list[list[Button]]:
    if review.organisation is None:
        return []
    return [
        [Button(Text("admission-participant"), callbacks.ShowParticipant(review.organisation.id))]
    ]


def _back_button(application: Application) -> Button:
    """Link to the queue, or to the menu if the reviewer may be a representative."""
    is_joining = application.kind is ApplicationKind.JOINING
    return (
        menu_button()
        if is_joining
        else Button(Text("admission-queue"), callbacks.ShowApplicationQueue(0))
    )


def topic_title_text(application: Application) -> Text:
    """Return the application's number and organisation name, as the topic of an inquiry."""
    return Text.of(
        "application-matter", number=application.id, name=organisation_label(application)
    )


def queue_screen(
    pending: Sequence[Application], *, total: int, non_responder_count: int, page: int
) -> Screen:
    """Show a page of pending applications, and a link to applicants who owe a response."""
    non_responders = (
        [non_responders_button(ResponseKind.APPLICATION, 0, "applications-silent-button")]
        if non_responder_count
        else []
    )
    rows = [
        [Button(_queue_label(application), callbacks.ReviewApplication(application.id))]
        for application in pending
    ]
    page_buttons = pagination_buttons(
        page, has_next=(page + 1) * PAGE_SIZE < total, page_callback=callbacks.ShowApplicationQueue
    )
    heading = Text.of("admission-waiting", count=total) if pending else Text("admission-none")
    return screen(heading, buttons=[*rows, page_buttons, non_responders, [menu_button()]])


def _queue_label(application: Application) -> Text:
    return Text.of(
        "admission-line",
        kind=application.kind,
        number=application.id,
        name=organisation_label(application),
    )


def review_task(application: Application, deadline: datetime) -> Task:
    text = Text.of("desk-application", number=application.id, name=organisation_label(application))
    return Task(deadline, text, _review_button(application))


def _review_button(application: Application) -> Button:
    return Button(
        Text.of("desk-decide", number=application.id), callbacks.ReviewApplication(application.id)
    )


def review_reminder_notice(due_reviews: Sequence[tuple[ApplicationReview, datetime]]) -> Screen:
    """Remind a reviewer of due and overdue applications, given as (review, deadline)."""
    lines = tuple(
        Text.of(
            "admission-promised-line",
            number=review.application.id,
            name=organisation_label(review.application),
            day=deadline.date(),
            decider=_colleague_reviewer_text(review),
        )
        for review, deadline in due_reviews[:PAGE_SIZE]
    )
    buttons = [[_review_button(review.application)] for review, _ in due_reviews[:PAGE_SIZE]]
    queue_row = (
        [Button(Text("admission-queue"), callbacks.ShowApplicationQueue(0))]
        if len(due_reviews) > PAGE_SIZE
        else []
    )
    text = Text.of("admission-promised", count=len(due_reviews), lines=lines)
    return screen(text, buttons=[*buttons, queue_row, [menu_button()]])


def _colleague_reviewer_text(review: ApplicationReview) -> Text | str:
    if review.colleague_reviewer is None:
        return ""
    phone = phone_text(review.colleague_reviewer.phone)
    return Text.of("admission-promised-by", name=review.colleague_reviewer.name, phone=phone)


def scan_screen(application: Application) -> Screen:
    """Return a screen with the application's power of attorney scan attached."""
    text = Text.of("admission-scan-of", number=application.id)
    return Screen(
        (text,),
        ((Button(Text("admission-open"), callbacks.ReviewApplication(application.id)),),),
        attachments=application.answers["scan"],
    )


def applicant_replied_notice(application: Application) -> Screen:
    text = Text.of(
        "admission-replied",
        number=application.id,
        name=organisation_label(application),
        reply=application.reply,
    )
    return screen(
        text,
        buttons=[[Button(Text("admission-open"), callbacks.ReviewApplication(application.id))]],
    )


def reviewer_question_notice(application: Application) -> Screen:
    """Show the applicant the reviewer's question, with a button to reply."""
    reply = Button(Text("application-give-reply"), callbacks.ReplyToReviewer(application.id))
    return _applicant_notice("application-asked", application, reply)


def application_returned_notice(application: Application) -> Screen:
    """Tell the applicant what to correct."""
    correct = Button(Text("application-correct"), callbacks.CorrectApplication(application.id))
    return _applicant_notice("application-returned", application, correct)


def application_refused_notice(application: Application) -> Screen:
    return _applicant_notice(
        "application-refused", application, own_application_button(application)
    )


def _applicant_notice(key: str, application: Application, button: Button) -> Screen:
    params = {"question": Linkified(application.question), "reason": Linkified(application.reason)}
    text = Text.of(key, number=application.id, name=organisation_label(application), **params)
    return screen(text, buttons=[[button]])


def with_decision_alert(application: Application, card: Screen) -> Screen:
    """Add a pop-up alert with the application's new status to its review card."""
    params = {"number": application.id, "name": organisation_label(application)}
    return replace(card, alert=Text(f"application-now-{application.status}", params))


def organisation_welcome_notice(
    organisation: Organisation, *, votes_from: datetime | None = None
) -> Screen:
    """Welcome the first representative of an admitted organisation.

    `votes_from` is when its proposed voting rights begin unless approved earlier.
    """
    details = organisation.details
    key = "admission-welcome-votes" if organisation.votes else "admission-welcome-observes"
    vote = Text.of("admission-welcome-vote-waits", at=votes_from) if votes_from else Text(key)
    text = Text.of("admission-welcome", name=details.short_name)
    role = [Text(f"welcome-{details.cluster_role}")] if details.cluster_role else []
    needs = [] if details.needs else [[edit_needs_button(organisation)]]
    return screen(text, *role, vote, buttons=[*needs, *_welcome_buttons(organisation)])


def colleague_welcome_notice(organisation: Organisation) -> Screen:
    """Welcome a representative who has joined an existing participant."""
    text = Text.of("admission-welcome-colleague", name=organisation.details.short_name)
    return screen(text, buttons=_welcome_buttons(organisation))


def colleague_joined_notice(organisation: Organisation, application: Application) -> Screen:
    """Return the notice to existing representatives that an applicant has joined them."""
    text = Text.of(
        "admission-colleague-joined",
        basis=application.answers["basis"],
        name=application.answers["name"],
        position=application.answers["position"],
        organisation=organisation.details.short_name,
    )
    return screen(text, buttons=_organisation_and_menu_buttons(organisation))


def replacement_proposed_notice(
    organisation: Organisation, application: Application, effective_at: datetime
) -> Screen:
    """Warn the current representatives that an applicant is about to replace them."""
    text = Text.of(
        "admission-replacement-proposed",
        name=application.answers["name"],
        organisation=organisation.details.short_name,
        at=effective_at,
    )
    return screen(text, buttons=[[ask_organisers_button()], [menu_button()]])


def shared_representative_notice(name: str, organisations: Sequence[Organisation]) -> Screen:
    """Return the notice that the person `name` represents all of these organisations."""
    lines = tuple(
        Text.of("as-is", text=f"— {organisation.details.short_name}")
        for organisation in organisations
    )
    text = Text.of("admission-acts-for-several", name=name, lines=lines)
    return screen(text, buttons=[[menu_button()]])


def _welcome_buttons(organisation: Organisation) -> list[list[Button]]:
    return [*_organisation_and_menu_buttons(organisation), [ask_organisers_button()]]


def _organisation_and_menu_buttons(organisation: Organisation) -> list[list[Button]]:
    return [
        [
            Button(Text("menu-organisation"), callbacks.ShowOrganisation(organisation.id)),
            menu_button(),
        ]
    ]
