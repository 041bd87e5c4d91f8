"""The cards of an application, for its applicant and for staff, and the notices of a decision."""

from __future__ import annotations

from bot.features.home.callbacks import ShowTasks
from bot.features.home.front_page import APPLY_START_CODE
from bot.features.home.views import menu_button
from bot.features.inbox.callbacks import Topic
from bot.features.inbox.views import write_button
from bot.features.people import callbacks
from bot.features.people.applications import models
from bot.features.people.applications.models import (
    Application,
    ApplicationReview,
    ApplicationStatus,
)
from bot.features.people.callbacks import Admission
from bot.features.people.labels import CLUSTER_ROLE_LABELS
from bot.features.people.listings.rules import find_listing, find_main
from bot.features.people.models import Listing, ListingRole, Organisation, OrganisationStatus
from bot.features.people.organisations.views import describe_likely_match, describe_numbers
from bot.framework.dates import local_day, short_day
from bot.framework.forms.draft import Answers
from bot.framework.forms.views import answer_facts
from bot.framework.phones import contact_text, phone_text
from bot.framework.records.callbacks import EditRecord
from bot.framework.request import Context
from bot.framework.screen import (
    Aside,
    Avatar,
    Block,
    Button,
    Callout,
    Capitalised,
    ChatOnly,
    Closing,
    Folded,
    Heading,
    Icon,
    Linkified,
    Marker,
    Meta,
    NotInChat,
    Options,
    Row,
    Screen,
    ShortTime,
    Status,
    StatusTone,
    Table,
    Text,
    by_channel,
    joined,
    lines,
    screen,
)
from bot.lib.address import EMAIL
from bot.lib.parsing.text import join_filled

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
_MAX_NAMESAKES_SHOWN = 3
_ANSWERS_SHOWN_ELSEWHERE = {
    models.ORGANISATION_KEY,
    models.SPECIALISATION_KEY,
    models.NAME_KEY,
    models.POSITION_KEY,
    models.PHONE_KEY,
    models.EMAIL_KEY,
}


def title(application: Application) -> Text:
    name = application.organisation_name
    key = "application-title" if name else "application-number"
    return Text.of(key, number=str(application.id), name=name)


def news_heading(news: Text, application: Application) -> Heading:
    subject = Text.of(
        "application-of", name=application.organisation_name, number=str(application.id)
    )
    return Heading(news, eyebrow=title(application), summary=by_channel(chat=subject))


def avatar(application: Application) -> Avatar:
    return Avatar(application.organisation_name, is_organisation=True)


def list_row(context: Context, application: Application) -> Row:
    answers = application.answers
    sent = Text.of("application-sent-on", at=ShortTime(application.sent_at, context.now))
    return Row(
        application.organisation_name,
        [
            by_channel(elsewhere=answers.get(models.SPECIALISATION_KEY)),
            joined(answers.get(models.NAME_KEY), sent),
        ],
        callbacks.ShowApplication(application.id),
        lead=avatar(application),
    )


def card_heading(context: Context, application: Application) -> Heading:
    """Name the organisation or, once the answers are erased, only the application's number."""
    number = Text.of("application-number", number=str(application.id))
    day = short_day(context, local_day(context, application.sent_at))
    status = _STATUS_BADGES[application.status]
    sent = Capitalised(Text.of("application-sent-on", at=day))
    if not application.organisation_name:
        return Heading(number, status=status, meta=[Meta(Icon.CLOCK, sent)])
    answers = application.answers
    role_and_inn = joined(
        CLUSTER_ROLE_LABELS[answers[models.ROLE_KEY]],
        describe_numbers(inn=answers.get(models.INN_KEY)),
    )
    return Heading(
        application.organisation_name,
        eyebrow=number,
        summary=answers.get(models.SPECIALISATION_KEY),
        status=status,
        meta=[Meta(Icon.CLOCK, by_channel(chat=role_and_inn, elsewhere=sent))],
        lead=avatar(application),
    )


def _describe_applicant(answers: Answers) -> Text:
    person = join_filled(", ", [answers[models.NAME_KEY], answers.get(models.POSITION_KEY)])
    return lines(person, _describe_contacts(answers))


def _describe_contacts(answers: Answers) -> Text | None:
    return joined(
        phone_text(answers[models.PHONE_KEY]), contact_text(answers.get(models.EMAIL_KEY))
    )


def _fold_company_details(context: Context, application: Application) -> list[Block]:
    answers = application.answers
    numbers = describe_numbers(ogrn=answers.get(models.OGRN_KEY), kpp=answers.get(models.KPP_KEY))
    details = (answers.get(models.FULL_NAME_KEY), numbers, answers.get(models.ADDRESS_KEY))
    if not any(details):
        return []
    day = short_day(context, local_day(context, application.sent_at))
    dated = Text.of("application-dated", number=str(application.id), day=day)
    return [Folded(Heading(Text("organisation-requisites")), lines(*details, dated))]


def invitation(context: Context) -> Screen:
    """Invite applications in the cluster's language. It has no buttons, so it can be forwarded."""
    app = context.app
    needs_inn = context.store.cluster_settings.get().requires_identifiers
    title = app.in_default_language(Text.of("applicants-invitation", cluster=app.cluster_name))
    body = Text.of("applicants-invitation-body", needs_inn=str(needs_inn))
    link = app.public_url
    if app.identity.link:
        link = app.start_link(APPLY_START_CODE)
    words = [app.in_default_language(body), link]
    if app.identity.link and EMAIL in app.channels:  # the website needs an emailed code
        on_website = Text.of("applicants-invitation-website", link=app.public_url)
        words.append(app.in_default_language(on_website))
    text = Text.of("as-is", text=Linkified("\n\n".join(words)))
    return screen(Heading(title), text)


def card(context: Context, application: Application, panel: Block | None = None) -> Screen:
    """Return what the applicant and staff both see, with the reader's own `panel`."""
    answers = application.answers
    blocks: list[Block] = [card_heading(context, application), Closing(panel)]
    if application.reason:
        blocks.append(Callout("bad", Text("application-reason"), text=application.reason))
    if answers:
        blocks.append(ChatOnly(_describe_applicant(answers)))
        blocks.append(ChatOnly(*_fold_company_details(context, application)))
        blocks.append(NotInChat(*_list_answer_blocks(context, answers)))
    return screen(*blocks, source=callbacks.ShowApplication(application.id)).marked(
        Marker.ORGANISATION
    )


def staff_card(
    context: Context, application: Application, news_key: str, panel: Block | None
) -> Screen:
    """Return the card, whose title in a chat is the news and so needs no status."""
    shown = card(context, application, panel)
    name = application.organisation_name
    if not name:
        return shown
    badge = _STATUS_BADGES[application.status]
    return shown.amend_heading(
        text=by_channel(chat=Text.of(news_key, name=name), elsewhere=name),
        status=Status(by_channel(elsewhere=badge.text), badge.tone),
    )


def _list_answer_blocks(context: Context, answers: Answers) -> list[Block]:
    name = answers[models.NAME_KEY]
    contacts = joined(answers.get(models.POSITION_KEY), _describe_contacts(answers))
    row = Row(name, [contacts], lead=Avatar(name))
    requisites = []
    for question in context.app.forms[models.FORM_NAME].form.questions:
        if answers.get(question.key) and question.key not in _ANSWERS_SHOWN_ELSEWHERE:
            requisites.append(question)
    return [
        Table([row], lambda row: row, caption=Text("application-applicant")),
        Aside(Heading(Text("organisation-requisites")), answer_facts(requisites, answers)),
    ]


def applicant_card(context: Context, application: Application, *, is_latest: bool) -> Screen:
    buttons = []
    if is_latest and application.can_prefill_form:
        buttons.append(Button(Text("application-edit"), callbacks.StartApplication()))
    buttons.append(ask_button(application))
    if not application.is_pending:
        return card(context, application).append_buttons(*buttons, menu_button())
    withdraw = callbacks.WithdrawApplication(application.id)
    buttons.append(Button(Text("application-withdraw"), withdraw).as_destructive())
    panel = Callout(
        "neutral", Text("application-waits"), text=Text("application-waits-body"), buttons=buttons
    )
    return card(context, application, panel).append_buttons(menu_button())


def ask_button(application: Application) -> Button:
    return write_button(Topic.APPLICATION, application.id)


def organisation_button(organisation_id: int) -> Button:
    return Button(Text("application-organisation"), callbacks.ShowOrganisation(organisation_id))


def decision_panel(review: ApplicationReview) -> Callout:
    """Ask staff to decide, and tell them what only they may know."""
    tone: StatusTone = "neutral"
    if review.match:
        tone = "warning"
        effect = _describe_match(review, review.match)
        prompt = lines(effect, Text.of("application-prompt", effect=""))
        if review.is_further_person:
            prompt = effect = lines(effect, Text("application-may-vote"))
    elif review.is_authority:
        prompt = effect = Text("application-authority")
    else:
        effect = Text("application-effect")
        prompt = Text.of("application-prompt", effect=effect)
    if review.namesakes:
        tone = "warning"
        prompt = lines(prompt, *warn_of_namesakes(review))
        effect = lines(effect, *warn_of_namesakes(review))
    return Callout(
        tone,
        by_channel(elsewhere=Text("application-decide")),
        text=by_channel(chat=prompt, elsewhere=effect),
        buttons=_decision_buttons(review),
    )


def warn_of_namesakes(review: ApplicationReview) -> list[Text]:
    warnings = []
    for listing, organisation in review.namesakes[:_MAX_NAMESAKES_SHOWN]:
        warnings.append(
            Text.of("application-person-namesake", name=listing.name, organisation=organisation)
        )
    return warnings


def describe_hand_over(review: ApplicationReview, listing: Listing) -> list[Text]:
    """Warn of what moving a listing to the applicant does to its holder and its organisation."""
    warnings = []
    if listing.has_signed_in:
        warnings.append(Text.of("application-listed-signed-in", name=listing.name_or_email))
    given_email = review.application.answers.get(models.EMAIL_KEY)
    if given_email and listing.shown_email not in {None, given_email}:
        warnings.append(
            Text.of("application-listed-other-email", listed=listing.shown_email, given=given_email)
        )
    if review.match and not review.match.is_participant and listing in review.listings:
        warnings.append(_EFFECT_ON_MATCH[review.match.status])
    return warnings


def _as_listed_button(application: Application) -> Button:
    callback = callbacks.AcceptAsListed(application.id, application.version)
    return Button(Text("application-as-listed"), callback)


def _is_returning_authority(review: ApplicationReview) -> bool:
    return review.is_authority and review.match is not None and not review.match.is_participant


def _is_doubtful(review: ApplicationReview) -> bool:
    return review.likely_match is not None and not review.likely_match.is_probable


def _describe_match(review: ApplicationReview, match: Organisation) -> Text:
    """Say which organisation is already there, and what accepting does to it."""
    effect = None
    listings = review.listings
    if not (find_main(listings) or find_listing(listings, review.application.person_id)):
        effect = Text.of("application-match-main", is_asked=str(review.is_further_person))
    if review.likely_match:
        found = describe_likely_match(review.likely_match)
    else:
        found = Text.of("application-match", name=match.name, inn=match.details.inn or "none")
    status = _EFFECT_ON_MATCH[match.status]
    if _is_returning_authority(review):
        status = Text("application-match-former-authority")
    return lines(found, status, effect)


def _accept_button(review: ApplicationReview, label: str, admission: Admission) -> Button:
    application = review.application
    callback = callbacks.AcceptApplication(
        application.id, application.version, review.match_id, admission
    )
    return Button(Text(label), callback)


def _list_admissions(review: ApplicationReview) -> dict[Admission, str]:
    """Return the usual ways to accept, with the keys of their labels."""
    if review.match is None and review.is_authority:
        return {
            Admission.NEW_OBSERVER: "application-accept-observer",
            Admission.NEW_VOTER: "application-accept-voter",
        }
    if review.match is None:
        return {Admission.NEW_VOTER: "application-accept"}

    admissions = {Admission.EXISTING: "application-accept-existing"}
    if review.is_further_person:
        admissions[Admission.EXISTING] = "application-accept-representative"
        admissions[Admission.EXISTING_AS_CONTACT] = "application-accept-contact"
    if _is_returning_authority(review):
        admissions[Admission.RETURNING_OBSERVER] = "application-return-observer"
    if _is_doubtful(review):
        admissions[Admission.NEW_VOTER] = "application-as-other-voter"
        if review.is_authority:
            admissions[Admission.NEW_OBSERVER] = "application-as-other-observer"
    return admissions


def _decision_buttons(review: ApplicationReview) -> list[Button]:
    """Where there are several ways to accept, they differ in who may vote, so none is primary."""
    application = review.application
    buttons = []
    if review.namesakes or review.is_further_person:
        buttons.append(_as_listed_button(application).in_row(1))
    for admission, label in _list_admissions(review).items():
        buttons.append(_accept_button(review, label, admission).in_row(1))
    if len(buttons) == 1:
        buttons = [buttons[0].as_primary()]
    if review.match or not review.is_authority:
        other_ways = callbacks.ShowWaysToAccept(application.id)
        buttons.append(Button(Text("application-accept-as"), other_ways).in_row(3))
    write = Button(Text("application-write"), callbacks.WriteToApplicant(application.id))
    buttons.append(write.in_row(2))
    if review.match:
        buttons.append(organisation_button(review.match.id).in_row(2))
    refuse = callbacks.RefuseApplication(application.id, application.version)
    buttons.append(Button(Text("application-refuse"), refuse).as_destructive().in_row(3))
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
        options.append(_as_listed_button(application))
    back = Button(Text("form-back"), callbacks.ShowApplication(application.id))
    return screen(
        Heading(title(application)),
        Options(Text("application-accept-how"), options),
        buttons=[back.as_back()],
        source=callbacks.ShowWaysToAccept(application.id),
    )


def acceptance_notice(organisation: Organisation, *, is_contact: bool) -> Screen:
    key = "application-accepted-voter" if organisation.votes else "application-accepted-observer"
    standing = Text.of(key, name=organisation.name)
    tasks = Button(Text("menu-tasks"), ShowTasks()).as_primary().chat_only()
    describe: Button | None
    describe = Button(Text("application-describe"), EditRecord.of(organisation)).chat_only()
    if is_contact:
        standing = lines(standing, Text("organisation-contact-only"))
        describe = None
    heading = Heading(Text("application-accepted"), summary=by_channel(elsewhere=standing))
    buttons = [
        tasks,
        describe,
        organisation_button(organisation.id).as_primary().not_in_chat(),
        write_button().not_in_chat(),
        menu_button(),
    ]
    return screen(heading, ChatOnly(standing), buttons=buttons)


def colleague_notice(organisation: Organisation, name: str | None, role: ListingRole) -> Screen:
    """Tell an organisation of the person whom staff have listed for it."""
    news = Text.of(
        "application-colleague-listed", organisation=organisation.name, name=name, role=str(role)
    )
    return (
        screen(
            Heading(news),
            Text("application-colleague-listed-body"),
            buttons=[organisation_button(organisation.id).not_in_chat(), write_button()],
        )
        .marked(Marker.ORGANISATION)
        .introduced_for_email(Text("email-colleague-listed"))
    )


def refusal_notice(application: Application, reason: str) -> Screen:
    edit = Button(Text("application-edit"), callbacks.StartApplication())
    notice = screen(
        news_heading(Text("application-refused"), application),
        Text.of("application-refused-body", reason=Linkified(reason)),
        buttons=[edit, ask_button(application)],
    )
    notice = notice.introduced_for_email(Text("email-application-refused"))
    return notice.amend_email(subject=Text("application-refused"))
