"""The application queue, the review card, and decision notices for applicants."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from bot.home.inquiries.views import ask_organisers_button
from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.application_review.rules import ApplicationReview, list_findings
from bot.people.applications import views as applicant_views
from bot.people.applications.rules import (
    PENDING_STATUSES,
    Application,
    ApplicationKind,
    ApplicationStatus,
)
from bot.people.applications.views import application_text, organisation_label
from bot.people.directory.views import revise_admission_buttons
from bot.people.organisations.rules import Organisation, Representative, has_vote_by_default
from bot.people.organisations.views import edit_needs_button, organisation_button
from bot.people.second_approval.views import awaiting_approval_line, awaiting_approval_text
from bot.ui.feature import Task
from bot.ui.forms.engine import Form
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Attachments,
    Block,
    Button,
    Facts,
    Heading,
    Linkified,
    Row,
    Screen,
    Status,
    Table,
    Text,
    Value,
    screen,
)

MAX_APPLICATIONS_IN_REMINDER = 8


def review_card(
    review: ApplicationReview,
    form: Form,
    *,
    can_decide: bool = True,
    can_accept: bool = True,
    effective_at: datetime | None = None,
) -> Screen:
    """Show an application's answers, warnings, and its decision or the decision buttons.

    `effective_at` is when its open proposal takes effect without a second approval.
    """
    application = review.application
    is_pending = application.status in PENDING_STATUSES
    is_claim = (
        is_pending and review.organisation and application.kind is not ApplicationKind.JOINING
    )
    facts: dict[str, Value] = {
        "review-kind": Text("review-kind-claim" if is_claim else f"review-kind-{application.kind}"),
        "application-state": Status(_status_text(review), "active") if is_pending else None,
        "application-sent-at": application.sent_at if is_pending else None,
        "review-sign-in": review.other_sign_in if is_pending else None,
        "review-question": application.question or None,
        "review-reply": application.reply or None,
    }
    decisions = (
        _decision_buttons(review, can_accept=can_accept) if can_decide and is_pending else []
    )
    return screen(
        Heading(application_text("review-heading", application)),
        Facts(facts),
        applicant_views.answer_facts(application, form),
        *_findings(review),
        *(_who_decides(review, can_decide=can_decide) if is_pending else [_decision_text(review)]),
        Text("proposal-open-vote") if review.proposal and not is_pending else None,
        awaiting_approval_line(effective_at) if review.proposal else None,
        buttons=[*decisions, *_other_buttons(review, can_decide=can_decide)],
        source=callbacks.ReviewApplication(application.id),
    )


def _other_buttons(review: ApplicationReview, *, can_decide: bool) -> Iterator[Button]:
    application = review.application
    if application.answers.get("scan"):
        yield Button(Text("review-scan"), callbacks.ShowApplicationScan(application.id))
    if can_decide and review.admitted_organisation:
        yield from revise_admission_buttons(review.admitted_organisation, review.proposal)
    if review.organisation and not (can_decide and review.colleague_reviewer):
        yield Button(Text("review-participant"), callbacks.ShowParticipant(review.organisation.id))
    # A request to join may be reviewed by a representative, who cannot open the queue.
    yield (
        menu_button() if application.kind is ApplicationKind.JOINING else _queue_button().as_back()
    )


def _queue_button() -> Button:
    return Button(Text("review-queue"), callbacks.ShowApplicationQueue())


def _findings(review: ApplicationReview) -> list[Block]:
    application = review.application
    if not application.answers:
        return []
    lines = [Text(f"finding-{finding}") for finding in list_findings(application, review.related)]
    lines += [Text.of("finding-double", name=name) for name in review.related.duplicate_names]
    if application.status not in PENDING_STATUSES:
        return [Table(lines, Row, caption=Text("review-findings"))]
    for rival in review.related.competing:
        name, position = rival.answers.get("name"), rival.answers.get("position")
        lines.append(Text.of("finding-rival", number=rival.id, name=name, position=position))
    lines += [Text.of("finding-serves", name=name) for name in review.other_organisation_names]
    is_checked = application.kind is ApplicationKind.JOINING or "ogrn" in application.answers
    return [
        Text(f"review-checked-{application.kind}" if is_checked else "review-unchecked"),
        Table(lines, Row, caption=Text("review-findings")),
    ]


def _who_decides(review: ApplicationReview, *, can_decide: bool) -> list[Block]:
    """Name the colleague who decides, or the representatives whom a claim would replace."""
    if reviewer := review.colleague_reviewer:
        return [] if can_decide else [_person_text("review-for-colleague", reviewer)]
    if review.organisation is None:
        return []
    status = Text(f"organisation-status-{review.organisation.status}")
    people = [_person_text("review-acts-now", person) for person in review.representatives]
    team = Table(people, Row, caption=Text("review-claim-team"))
    return [Text.of("review-claim", name=review.organisation.name, status=status), team]


def _person_text(key: str, person: Representative) -> Text:
    phone = person.phone and phone_text(person.phone)
    return Text.of(key, name=person.name, position=person.position, phone=phone)


def _status_text(review: ApplicationReview) -> Text:
    admitted = review.admitted_organisation
    if admitted and not admitted.votes and review.proposal is None:
        return Text("review-observes")
    return Text(f"application-status-{review.application.status}")


def _decision_text(review: ApplicationReview) -> Text:
    application = review.application
    return Text.of(
        "review-decision-reason" if application.reason else "review-decision",
        status=_status_text(review),
        at=application.decided_at,
        by=review.decided_by_name or Text("review-by-nobody"),
        reason=application.reason,
    )


def _decision_buttons(review: ApplicationReview, *, can_accept: bool) -> Iterator[Button]:
    application = review.application
    if can_accept:
        yield Button(
            Text("review-accept"), callbacks.AcceptApplication(application.id)
        ).as_primary()
    yield Button(Text("review-ask"), callbacks.AskApplicant(application.id))
    yield Button(Text("review-return"), callbacks.ReturnApplication(application.id))
    yield Button(
        Text("review-refuse"), callbacks.RefuseApplication(application.id)
    ).as_destructive()
    if review.organisation is None and has_vote_by_default(application.answers.get("cluster_role")):
        yield Button(Text("review-accept-observing"), callbacks.AcceptAsObserver(application.id))


def queue_screen(pending: Sequence[Application], *, has_non_responders: bool) -> Screen:
    """List the pending applications, with a link to applicants who owe a response."""
    return screen(
        Heading(Text("menu-applications")),
        Text.of("review-waiting", count=len(pending)) if pending else Text("review-none"),
        Table(pending, _queue_row),
        buttons=[menu_button()],
        source=callbacks.ShowApplicationQueue(),
    )


def _queue_row(application: Application) -> Row:
    title = application_text("review-line", application, kind=application.kind)
    return Row(title, link=callbacks.ReviewApplication(application.id))


def review_task(application: Application, deadline: datetime) -> Task:
    text = application_text("task-application", application)
    return Task(deadline, text, _review_button(application))


def _review_button(application: Application) -> Button:
    label = Text.of("task-decide", number=application.id)
    return Button(label, callbacks.ReviewApplication(application.id))


def review_reminder_notice(due_reviews: Sequence[tuple[ApplicationReview, datetime]]) -> Screen:
    """Remind a reviewer of due and overdue applications, given as (review, deadline)."""

    def to_row(due: tuple[ApplicationReview, datetime]) -> Row:
        application, colleague, day = due[0].application, due[0].colleague_reviewer, due[1].date()
        decider = _person_text("review-promised-by", colleague) if colleague else ""
        text = application_text("review-promised-line", application, day=day, decider=decider)
        return Row(text, buttons=[_review_button(application)])

    is_cut = len(due_reviews) > MAX_APPLICATIONS_IN_REMINDER
    return screen(
        Heading(Text.of("review-promised", count=len(due_reviews))),
        Table(due_reviews[:MAX_APPLICATIONS_IN_REMINDER], to_row),
        buttons=[_queue_button() if is_cut else None, menu_button()],
    )


def scan_screen(application: Application) -> Screen:
    """Return a screen with the application's power of attorney scan attached."""
    text = Text.of("review-scan-of", number=application.id)
    review = Button(Text("review-open"), callbacks.ReviewApplication(application.id))
    return Screen((text, Attachments(application.answers["scan"])), (review.as_back(),))


def applicant_replied_notice(application: Application) -> Screen:
    heading = Heading(application_text("review-replied", application))
    facts = Facts(
        {"label-short_name": organisation_label(application), "review-reply": application.reply}
    )
    review = Button(Text("review-open"), callbacks.ReviewApplication(application.id))
    return screen(heading, facts, buttons=[review.as_primary()])


def applicant_notice(application: Application) -> Screen:
    """Tell the applicant the reviewer's question, or the reason for a return or a refusal."""
    key, make_button = {
        ApplicationStatus.ASKED: ("application-asked", applicant_views.reply_button),
        ApplicationStatus.RETURNED: ("application-returned", applicant_views.correct_button),
        ApplicationStatus.REFUSED: ("application-refused", applicant_views.own_application_button),
    }[application.status]
    text = Text.of("as-is", text=Linkified(application.reason or application.question))
    heading = Heading(application_text(key, application))
    return screen(heading, text, buttons=[make_button(application).as_primary()])


def with_decision_alert(application: Application, card: Screen) -> Screen:
    """Add a pop-up alert with the application's new status to its review card."""
    alert = application_text(f"application-now-{application.status}", application)
    return replace(card, alert=alert)


def organisation_welcome_notice(
    organisation: Organisation, *, votes_from: datetime | None = None
) -> Screen:
    """Welcome the first representative of an admitted organisation.

    `votes_from` is when its proposed voting rights begin unless approved earlier.
    """
    details = organisation.details
    key = "review-welcome-votes" if organisation.votes else "review-welcome-observes"
    vote = Text.of("review-welcome-vote-pending", at=votes_from) if votes_from else Text(key)
    text = Text.of("review-welcome", name=details.short_name)
    role = [Text(f"welcome-{details.cluster_role}")] if details.cluster_role else []
    needs = None if details.needs else edit_needs_button(organisation).as_primary()
    buttons = [needs, organisation_button(organisation), ask_organisers_button(), menu_button()]
    return screen(Heading(text), *role, vote, buttons=buttons)


def colleague_welcome_notice(organisation: Organisation) -> Screen:
    """Welcome a representative who has joined an existing participant."""
    buttons = organisation_button(organisation), ask_organisers_button()
    return notice_screen("review-welcome-colleague", *buttons, name=organisation.name)


def colleague_joined_notice(organisation: Organisation, application: Application) -> Screen:
    """Return the notice to existing representatives that an applicant has joined them."""
    text = Text.of(
        "review-colleague-joined",
        basis=application.answers["basis"],
        name=application.answers["name"],
        organisation=organisation.name,
    )
    facts = Facts({"label-position": application.answers.get("position") or None})
    return screen(Heading(text), facts, buttons=[organisation_button(organisation), menu_button()])


def replacement_proposed_notice(
    organisation: Organisation, application: Application, effective_at: datetime | None
) -> Screen:
    """Warn the current representatives that an applicant is about to replace them."""
    names = {"name": application.answers["name"], "organisation": organisation.name}
    notice = notice_screen("review-replacement-proposed", ask_organisers_button(), **names)
    return notice.append(awaiting_approval_text(effective_at))


def shared_representative_notice(name: str, organisations: Sequence[Organisation]) -> Screen:
    """Return the notice that the person `name` represents all of these organisations."""
    return screen(
        Heading(Text.of("review-acts-for-several", name=name)),
        Table(organisations, lambda organisation: Row(organisation.name)),
        Text("review-acts-for-several-details"),
        buttons=[menu_button()],
    )
