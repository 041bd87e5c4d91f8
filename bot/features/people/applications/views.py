"""The cards of an application, for its applicant and for staff, and the notices of a decision."""

from __future__ import annotations

from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.features.people import callbacks
from bot.features.people.applications.models import (
    Application,
    ApplicationReview,
    ApplicationStatus,
)
from bot.features.people.callbacks import Admission
from bot.features.people.listings.rules import find_listing, find_main
from bot.features.people.models import Organisation, OrganisationStatus
from bot.features.people.organisations.views import describe_likely_match
from bot.framework.screen import (
    Block,
    Button,
    Facts,
    Heading,
    Linkified,
    Screen,
    Status,
    Text,
    screen,
)

_STATUS_BADGES = {
    ApplicationStatus.PENDING: Status(Text("application-status-pending"), "active"),
    ApplicationStatus.ACCEPTED: Status(Text("application-status-accepted"), "good"),
    ApplicationStatus.REFUSED: Status(Text("application-status-refused"), "bad"),
    ApplicationStatus.WITHDRAWN: Status(Text("application-status-withdrawn"), "neutral"),
}
_EFFECT_ON_MATCH = {
    OrganisationStatus.VOTES: Text("application-match-votes"),
    OrganisationStatus.OBSERVES: Text("application-match-observes"),
    OrganisationStatus.FORMER: Text("application-match-former"),
}
"""What accepting does to the status of the organisation that is already there."""


def title(application: Application) -> Text:
    name = application.organisation_name
    key = "application-title" if name else "application-number"
    return Text.of(key, number=str(application.id), name=name)


def card(application: Application, answers: Facts) -> Screen:
    """Return what the applicant and staff both see. It says nothing of other organisations."""
    state = {
        "application-state": _STATUS_BADGES[application.status],
        "application-reason": application.reason,
        "application-sent-at": application.sent_at,
    }
    blocks: list[Block] = [Heading(title(application)), Facts(state)]
    if application.answers:
        blocks.append(answers)
    return screen(*blocks, source=callbacks.ShowApplication(application.id))


def applicant_buttons(application: Application, *, is_latest: bool) -> list[Button]:
    buttons = []
    if is_latest and application.can_prefill_form:
        buttons.append(Button(Text("application-edit"), callbacks.StartApplication()))
    buttons.append(ask_button(application))
    if application.is_pending:
        withdraw = callbacks.WithdrawApplication(application.id)
        buttons.append(Button(Text("application-withdraw"), withdraw).as_destructive())
    buttons.append(menu_button())
    return buttons


def ask_button(application: Application) -> Button:
    return write_button(Topic.APPLICATION, application.id)


def organisation_button(organisation_id: int) -> Button:
    return Button(Text("application-organisation"), callbacks.ShowOrganisation(organisation_id))


def describe_match(review: ApplicationReview, match: Organisation) -> Text:
    """Say which organisation is already there, and what accepting does to it."""
    main = find_main(review.listings)
    if find_listing(review.listings, review.application.person_id):
        effect = Text("application-match-listed")
    elif main:
        effect = Text.of("application-match-colleague", main=main.name)
    else:
        effect = Text("application-match-main")
    if review.likely_match:
        found = Text.of(
            "application-likely-match", match=describe_likely_match(review.likely_match)
        )
    else:
        found = Text.of("application-match", name=match.name, inn=match.details.inn or "none")
    return Text.of("lines", lines=(found, _EFFECT_ON_MATCH[match.status], effect))


def _accept_button(review: ApplicationReview, label: str, admission: Admission) -> Button:
    application = review.application
    callback = callbacks.AcceptApplication(
        application.id, application.version, review.match_id, admission
    )
    return Button(Text(label), callback)


def decision_buttons(review: ApplicationReview) -> list[Button]:
    application = review.application
    if review.match:
        accept = _accept_button(review, "application-accept-existing", Admission.EXISTING)
    else:
        accept = _accept_button(review, "application-accept", Admission.NEW_VOTER)
    is_doubtful = review.likely_match is not None and not review.likely_match.is_probable
    if is_doubtful:
        # Neither is primary: the wrong one gives a stranger a participant's vote, or a second vote.
        other = _accept_button(review, "application-as-other-voter", Admission.NEW_VOTER)
        buttons = [accept, other]
    else:
        buttons = [accept.as_primary()]
    buttons += [
        Button(Text("application-accept-as"), callbacks.ShowWaysToAccept(application.id)),
        Button(Text("application-write"), callbacks.WriteToApplicant(application.id)),
    ]
    if review.match and not is_doubtful:  # otherwise a phone has no room for it
        buttons.append(organisation_button(review.match.id))
    refuse = callbacks.RefuseApplication(application.id, application.version)
    buttons.append(Button(Text("application-refuse"), refuse).as_destructive())
    return buttons


def ways_to_accept(review: ApplicationReview, *, has_participants: bool) -> Screen:
    """Offer the less usual ways to accept an application.

    A namesake of a participant can be admitted separately, but not one with the same INN or OGRN.
    """
    application = review.application
    options = []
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
    blocks: list[Block] = [Heading(title(application)), Text("application-accept-how")]
    if review.likely_match:
        blocks.append(describe_likely_match(review.likely_match))
    elif review.match:
        blocks.append(Text.of("application-namesake", name=review.match.name))
    return screen(
        *blocks,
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
