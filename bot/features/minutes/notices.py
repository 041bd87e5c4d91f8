"""The messages about minutes: each person's one notice of an issue, and those of a signature."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from functools import cache
from itertools import chain

from bot.features.decisions.milestones import offer_buttons
from bot.features.minutes import messages, signers
from bot.features.minutes.content import with_current_dissents
from bot.features.minutes.models import Content, Edition, ReplacedScan
from bot.features.minutes.state import load_state
from bot.features.minutes.summary import describe_attendance, fold_assignments
from bot.features.people.models import ListingRole
from bot.features.roadmap.news import describe_for_minutes
from bot.framework.i18n import Language
from bot.framework.messages import MessageKind, SentMessage, load_sent
from bot.framework.permissions import Permission
from bot.framework.policies import authorise
from bot.framework.records.copies import list_listed_ids
from bot.framework.records.models import Addressee, Audience, Subject
from bot.framework.rendered import RenderedScreen
from bot.framework.request import Context, Notification, Request
from bot.framework.screen import (
    Block,
    Button,
    ChatOnly,
    Closing,
    Screen,
    Text,
)
from bot.lib.refusal import Refusal


def _is_kept_current(edition: Edition, person_id: int) -> bool:
    return edition.is_signed or person_id == edition.asked_id


def _check_notice(context: Context, person_id: int, subject: Subject) -> Screen | bool:
    """Drop the notice of a cancelled meeting, and add what has happened while it waited."""
    if context.store.meetings.get(subject.id).cancel_reason:
        return False
    edition = context.store.minutes.find_latest(subject.id)
    if edition and _is_kept_current(edition, person_id):
        return _build_current_notice(context, edition, person_id)
    return True


def _restate_notice(request: Request, card: SentMessage) -> Screen | None:
    """Return the notice of the latest edition as it now stands, if signed or to be signed."""
    edition = request.store.minutes.find_latest(card.subject.id)
    if edition is None or card.key != str(edition.edition):
        return None
    is_void = request.store.meetings.get(card.subject.id).cancel_reason
    if is_void or not _is_kept_current(edition, request.actor.id):
        return None
    try:
        authorise(request, Permission.SEE_MEETINGS, {"minutes": card.subject.id})
    except Refusal:
        return None
    return _build_current_notice(request, edition, request.actor.id)


ISSUED = MessageKind(
    "minutes issued",
    permission=Permission.READ_MINUTES,
    before_send=_check_notice,
    is_bulk=True,
    keeps_words=True,
    restate=_restate_notice,
)
SIGNED = MessageKind("minutes signed", permission=Permission.SEE_MEETINGS)


def _restate_scan(request: Request, card: SentMessage) -> Screen | None:
    """Mark a message whose files are no longer the scan of their edition."""
    sent = load_sent(card)
    for edition in request.store.minutes.list_editions(card.subject.id):
        is_its_edition = card.key.startswith(f"{edition.edition}:")
        if is_its_edition and sent.files and list(sent.files) != edition.scan.split():
            return messages.retired_scan_notice(edition, sent.html)
    return None


SCANNED = MessageKind(
    "minutes scanned",
    permission=Permission.READ_MINUTES,
    is_bulk=True,
    keeps_words=True,
    restate=_restate_scan,
)


def _list_former_ids(context: Context, voter_ids: Collection[int]) -> set[int]:
    """Return the voters that have left the cluster since. One that was merged has not."""
    organisations = context.store.organisations.get_many(voter_ids)
    return {
        id_
        for id_, each in organisations.items()
        if not (each.is_participant or each.merged_into_id)
    }


def _list_addressees(
    context: Context, edition: Edition, content: Content, person_ids: Collection[int | None]
) -> list[Addressee]:
    """Return these people, the guests and the officers, without the user."""
    guests = context.store.meetings.list_guests(edition.meeting_id)
    officer_ids = content.officer_ids
    if content.is_remote:  # whoever sent it hears of it only while they are an organiser
        officer_ids &= set(context.store.organisers.list_ids())
    ids = {*person_ids, *officer_ids}
    ids |= {guest.person_id for guest in guests}
    ids.discard(context.actor_id)
    audience = Audience(person_ids=sorted(person_id for person_id in ids if person_id))
    return context.store.copies.list_addressees(audience)


def _prepare_notices(
    context: Context,
    edition: Edition,
    content: Content,
    roll_people: Mapping[int, Mapping[int, ListingRole]],
    assigned: Mapping[int, Text],
) -> Callable[[int, str], Screen]:
    """Return the function that builds a person's notice, given their id and language."""
    organisation_ids = set(chain.from_iterable(roll_people.values()))
    voter_ids = organisation_ids & {voter.organisation_id for voter in content.voters}
    voter_ids -= _list_former_ids(context, voter_ids)  # they can no longer add a dissent
    notice = messages.notice(edition, content)
    entered = messages.list_entered(content, organisation_ids)
    signer_lines = signers.name_signers(context, edition, content)
    awaited = Closing(ChatOnly(Text("minutes-final-when-signed")), *signer_lines)

    @cache  # there are many recipients and few variants
    def list_buttons(*, language: Language, is_asked: bool, may_dissent: bool) -> list[Button]:
        return messages.notice_buttons(
            edition, content, language=language, is_asked=is_asked, may_dissent=may_dissent
        )

    def build_notice(person_id: int, language: str) -> Screen:
        paragraphs: list[Block] = []
        may_dissent = False
        for organisation_id, role in roll_people.get(person_id, {}).items():
            if organisation_id in entered:
                paragraphs.append(Closing(entered[organisation_id]))
            if organisation_id in voter_ids and role is not ListingRole.CONTACT:
                may_dissent = True
        is_asked = (
            person_id == edition.asked_id
            and not edition.is_signed
            and signers.may_sign(context, person_id, edition, content)
        )
        if person_id in {edition.asked_id, edition.signed_by}:
            paragraphs += [fold_assignments(content), *describe_attendance(content)]
        elif edition.awaits_signature:
            paragraphs = [awaited, *paragraphs]
        if person_id in assigned:
            paragraphs.append(Closing(assigned[person_id]))
        message = notice.append(*paragraphs)
        if is_asked:
            message = messages.ask_to_sign(message, edition, content)
        buttons = list_buttons(
            language=Language(language), is_asked=is_asked, may_dissent=may_dissent
        )
        return message.append_buttons(*buttons)

    return build_notice


def remark_on_notices(
    context: Context, edition: Edition, remark: Text, *, instead_of: Text
) -> None:
    """Put a remark on the messages about the minutes, and redraw the pages that show them."""
    context.remark_on_cards(Subject("minutes", edition.meeting_id), remark, instead_of=instead_of)
    context.redraw_cards(Subject("minutes", edition.meeting_id), only_pages=True)


def send_issue(
    context: Context,
    edition: Edition,
    content: Content,
    assigned: Mapping[int, Text],
    *,
    is_for_everybody: bool,
) -> None:
    """Queue each person's one message, in place of any that an earlier edition left unsent.

    Args:
        assigned: The paragraph with each person's action items, by person id.
        is_for_everybody: If False, it goes only to the person asked and to those whose earlier
            message it replaces.
    """
    subject = Subject("minutes", edition.meeting_id)
    remark_on_notices(
        context, edition, Text("card-minutes-replaced"), instead_of=Text("card-minutes-signed")
    )
    earlier = context.store.copies.list_current(subject)
    unsent = [copy for copy in earlier if copy.kind == ISSUED.name and copy.state == "ready"]
    context.store.outbox.cancel([copy.id for copy in unsent], context.now)
    concerned_ids = {edition.asked_id, *(copy.person_id for copy in unsent)}

    roll_people = context.store.minutes.list_readers(content)
    addressees = _list_addressees(
        context, edition, content, {*roll_people, *concerned_ids, *assigned}
    )
    if not is_for_everybody:
        addressees = [person for person in addressees if person.person_id in concerned_ids]

    build_notice = _prepare_notices(context, edition, content, roll_people, assigned)
    _queue_notices(context, edition, addressees, build_notice)


def send_to_former_voters(context: Context, edition: Edition, content: Content) -> None:
    """Send automatic minutes to those who voted and have left, whom the result does not reach."""
    former_ids = _list_former_ids(context, [voter.organisation_id for voter in content.voters])
    listings = signers.list_listings(context, former_ids)
    person_ids = [listing.person_id for listing in chain.from_iterable(listings.values())]
    addressees = context.store.copies.list_addressees(Audience(person_ids=person_ids))
    _queue_notices(
        context, edition, addressees, _prepare_notices(context, edition, content, {}, {})
    )


def _queue_notices(
    context: Context,
    edition: Edition,
    addressees: Collection[Addressee],
    build_notice: Callable[[int, str], Screen],
) -> None:
    subject = Subject("minutes", edition.meeting_id)
    key = str(edition.edition)
    notifications = []
    for person in addressees:
        notice = build_notice(person.person_id, person.language)
        notifications.append(Notification(person, notice, ISSUED, key, about=subject))
    context.notify_each(notifications)


def _build_current_notice(context: Context, edition: Edition, person_id: int) -> Screen:
    content = context.store.minutes.load_content(edition)
    content = with_current_dissents(context, edition.meeting_id, content)
    meeting = context.store.meetings.get(edition.meeting_id)
    if not edition.is_signed and (state := load_state(context, meeting)).is_outdated:
        return messages.outdated_request(state, edition, content)
    roll_people = context.store.minutes.list_readers(content, person_id)
    assigned = describe_for_minutes(
        context, edition.meeting_id, is_reissue=edition.edition > 1, person_id=person_id
    )
    build_notice = _prepare_notices(context, edition, content, roll_people, assigned)
    return build_notice(person_id, context.store.people.get(person_id).language)


def tell_issuer(context: Context, edition: Edition, content: Content) -> None:
    """Tell whoever issued the minutes that they are signed."""
    if edition.issued_by is None:
        return
    message = messages.signed_notice(edition, content)
    if edition.issued_by in context.store.organisers.list_ids():
        message = message.append_buttons(*offer_buttons(context, edition.meeting_id))
    context.notify_all(
        context.store.copies.list_addressees(Audience(person_ids=[edition.issued_by])),
        message,
        kind=SIGNED,
        key=str(edition.edition),
        about=Subject("minutes", edition.meeting_id),
    )


def _list_observer_people(context: Context, edition: Edition) -> set[int]:
    """Return the people of the body's observers, who are on no ballot's roll."""
    members = context.store.bodies.list_members(edition.body_id)
    return list_listed_ids(context, [each.organisation_id for each in members if not each.votes])


def send_to_observers(context: Context, edition: Edition, content: Content) -> None:
    """Send signed minutes to the observers that did not get them when they were issued."""
    told_ids = {*context.store.minutes.list_readers(content), edition.issued_by, context.actor_id}
    person_ids = [each for each in _list_observer_people(context, edition) if each not in told_ids]
    addressees = context.store.copies.list_addressees(Audience(person_ids=person_ids))
    _queue_notices(
        context, edition, addressees, _prepare_notices(context, edition, content, {}, {})
    )


def send_scan(context: Context, edition: Edition, content: Content) -> None:
    """Send the signed paper to the roll and the observers, with the name of whoever uploaded it."""
    offer = offer_buttons(context, edition.meeting_id)
    message = messages.scan_notice(edition, content)
    _send_to_roll(context, edition, content, message, staff_buttons=offer)


def build_replacement(
    context: Context, edition: Edition, content: Content, replaced: ReplacedScan
) -> Screen:
    files = context.store.files.list_by_reference(replaced.scan.split())
    names = ", ".join(file.name for file in files)
    return messages.replacement_notice(edition, content, replaced, names)


def send_replacement(
    context: Context, edition: Edition, content: Content, replaced: ReplacedScan
) -> None:
    """Tell the whole roll that a scan is replaced or withdrawn. Its unsent copies do not go."""
    unsent_ids = []
    for copy in context.store.copies.list_current(Subject("minutes", edition.meeting_id)):
        is_unsent = copy.kind == SCANNED.name and copy.state == "ready"
        if is_unsent and list(RenderedScreen.from_json(copy.body).files) == replaced.scan.split():
            unsent_ids.append(copy.id)
    context.store.outbox.cancel(unsent_ids, context.now)
    _send_to_roll(context, edition, content, build_replacement(context, edition, content, replaced))


def _send_to_roll(
    context: Context,
    edition: Edition,
    content: Content,
    message: Screen,
    *,
    staff_buttons: Collection[Button] = (),
) -> None:
    person_ids = [
        *context.store.minutes.list_readers(content),
        *_list_observer_people(context, edition),
        edition.issued_by,
        edition.scanned_by,
    ]
    staff_ids = context.store.organisers.list_ids()
    for_staff = message.append_buttons(*staff_buttons)
    subject = Subject("minutes", edition.meeting_id)
    key = f"{edition.edition}:{context.app.new_ref()}"
    notifications = []
    for person in _list_addressees(context, edition, content, person_ids):
        notice = for_staff if person.person_id in staff_ids else message
        notifications.append(Notification(person, notice, SCANNED, key, about=subject))
    context.notify_each(notifications)
