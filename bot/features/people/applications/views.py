"""The cards of an application, for its applicant and for staff, and the notices of a decision."""

from __future__ import annotations

from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.features.people import callbacks
from bot.features.people.applications.models import Application, ApplicationStatus, Review
from bot.features.people.callbacks import Admission
from bot.features.people.models import Organisation
from bot.framework.screen import (
    Button,
    Facts,
    Heading,
    Linkified,
    Screen,
    Status,
    StatusTone,
    Text,
    screen,
)

_TONES: dict[ApplicationStatus, StatusTone] = {
    ApplicationStatus.PENDING: "active",
    ApplicationStatus.ACCEPTED: "good",
    ApplicationStatus.REFUSED: "bad",
    ApplicationStatus.WITHDRAWN: "neutral",
}


def title(application: Application) -> Text:
    name = application.organisation_name
    key = "application-title" if name else "application-number"
    return Text.of(key, number=str(application.id), name=name)


def card(application: Application, answers: Facts) -> Screen:
    """Return what the applicant and staff both see. It says nothing of other organisations."""
    status = Status(Text(f"application-status-{application.status}"), _TONES[application.status])
    state = {
        "application-state": status,
        "application-reason": application.reason,
        "application-sent-at": application.sent_at,
    }
    return screen(
        Heading(title(application)),
        Facts(state),
        answers if application.answers else None,
        source=callbacks.ShowApplication(application.id),
    )


def applicant_buttons(application: Application, *, is_latest: bool) -> list[Button]:
    edit = Button(Text("application-edit"), callbacks.StartApplication())
    withdraw = Button(Text("application-withdraw"), callbacks.WithdrawApplication(application.id))
    return [
        *([edit] if is_latest and application.can_be_resent else []),
        ask_button(application),
        *([withdraw.as_destructive()] if application.is_pending else []),
        menu_button(),
    ]


def ask_button(application: Application) -> Button:
    return write_button(Topic.APPLICATION, application.id)


def organisation_button(organisation_id: int) -> Button:
    return Button(Text("application-organisation"), callbacks.ShowOrganisation(organisation_id))


def describe_match(review: Review, match: Organisation) -> Text:
    """Say which organisation is already there, and what accepting does to it."""
    main = next((listing for listing in review.listings if listing.is_main), None)
    if any(listing.person_id == review.application.person_id for listing in review.listings):
        effect = Text("application-match-listed")
    elif main:
        effect = Text.of("application-match-colleague", main=main.name)
    else:
        effect = Text("application-match-main")
    lines = [
        Text.of("application-match", name=match.name, inn=match.details.inn or "none"),
        Text(f"application-match-{match.status}"),
        effect,
    ]
    return Text.of("lines", lines=tuple(lines))


def _accept_button(review: Review, label: str, admission: Admission) -> Button:
    application, match_id = review.application, review.match.id if review.match else 0
    callback = callbacks.AcceptApplication(application.id, application.version, match_id, admission)
    return Button(Text(label), callback)


def decision_buttons(review: Review) -> list[Button]:
    application = review.application
    if review.match:
        accept = _accept_button(review, "application-accept-existing", Admission.EXISTING)
    else:
        accept = _accept_button(review, "application-accept", Admission.NEW_VOTER)
    refuse = callbacks.RefuseApplication(application.id, application.version)
    return [
        accept.as_primary(),
        Button(Text("application-accept-as"), callbacks.ShowWaysToAccept(application.id)),
        Button(Text("application-write"), callbacks.WriteToApplicant(application.id)),
        *([organisation_button(review.match.id)] if review.match else []),
        Button(Text("application-refuse"), refuse).as_destructive(),
    ]


def ways_to_accept(review: Review, *, has_participants: bool) -> Screen:
    """A namesake can be admitted separately; a second organisation with the same number cannot."""
    application, options = review.application, []
    if review.match is None:
        options.append(_accept_button(review, "application-as-observer", Admission.NEW_OBSERVER))
    elif not review.has_same_number:
        options.append(_accept_button(review, "application-as-other-voter", Admission.NEW_VOTER))
        label = "application-as-other-observer"
        options.append(_accept_button(review, label, Admission.NEW_OBSERVER))
    if has_participants:
        callback = callbacks.AcceptForParticipant(application.id, application.version)
        options.append(Button(Text("application-as-person"), callback))
    back = Button(Text("form-back"), callbacks.ShowApplication(application.id))
    return screen(
        Heading(title(application)),
        Text("application-accept-how"),
        Text.of("application-namesake", name=review.match.name) if review.match else None,
        buttons=[*(option.as_option() for option in options), back.as_back()],
        source=callbacks.ShowWaysToAccept(application.id),
    )


def acceptance_notice(organisation: Organisation) -> Screen:
    key = "application-accepted-voter" if organisation.votes else "application-accepted-observer"
    buttons = [
        organisation_button(organisation.id).as_primary(),
        write_button(),
        menu_button(),
    ]
    return screen(Text.of(key, name=organisation.name), buttons=buttons)


def colleague_notice(organisation: Organisation, name: str | None) -> Screen:
    """Tell an organisation of the person whom staff have listed for it."""
    text = Text.of("application-colleague-listed", organisation=organisation.name, name=name)
    return screen(text, buttons=[organisation_button(organisation.id), write_button()])


def refusal_notice(application: Application, reason: str) -> Screen:
    edit = Button(Text("application-edit"), callbacks.StartApplication())
    text = Text.of("application-refused", title=title(application), reason=Linkified(reason))
    return screen(text, buttons=[edit, ask_button(application)])
