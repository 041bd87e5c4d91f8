"""Screens, notices and tasks for authority claims and expiring powers of attorney."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from bot.home.menu.views import menu_button, notice_screen
from bot.people import callbacks
from bot.people.organisations.rules import Basis, Organisation, Representative
from bot.people.organisations.views import authority_text, organisation_button, person_title
from bot.people.powers_of_attorney.rules import AuthorityClaim
from bot.ui.parsing.phone_and_email import phone_text
from bot.ui.screen import (
    Attachments,
    Button,
    Facts,
    Heading,
    Row,
    Screen,
    Table,
    Text,
    Value,
    screen,
)


def claim_authority_button(
    organisation_id: int, current_basis: Basis = Basis.POWER_OF_ATTORNEY
) -> Button:
    """Return the button to the authority form, worded as a renewal for a proxy holder."""
    key = (
        "power-of-attorney-renew"
        if current_basis is Basis.POWER_OF_ATTORNEY
        else "power-of-attorney-state"
    )
    return Button(Text(key), callbacks.StartAuthorityClaim(organisation_id))


def renew_authority_for_button(organisation_id: int, organisation_name: str) -> Button:
    """Return a button to the authority form that names one of several organisations."""
    return Button(
        Text.of("power-of-attorney-renew-for", name=organisation_name),
        callbacks.StartAuthorityClaim(organisation_id),
    )


def contact_welcome_notice(organisation: Organisation) -> Screen:
    """Welcome a contact person, who has no authority yet, with a button to claim it."""
    heading = Text.of("power-of-attorney-welcome-contact", name=organisation.name)
    key = (
        "power-of-attorney-contact-votes"
        if organisation.votes
        else "power-of-attorney-contact-observes"
    )
    claim = claim_authority_button(organisation.id, Basis.CONTACT).as_primary()
    buttons = [claim, organisation_button(organisation), menu_button()]
    return screen(Heading(heading), Text(key), buttons=buttons)


def claim_receipt(organisation: Organisation, claim: AuthorityClaim) -> Screen:
    """Confirm a submitted authority claim and say when it takes effect."""
    timing = "now" if claim.began_at else "later" if claim.holds_from else "checked"
    text = Text.of(
        f"power-of-attorney-sent-{timing}",
        name=organisation.name,
        at=claim.holds_from,
    )
    return screen(text, buttons=[menu_button()])


def claim_review_screen(
    organisation: Organisation, holder: Representative, claim: AuthorityClaim
) -> Screen:
    """Show a claim and its status to a reviewer, with accept and reject while pending."""
    facts: dict[str, Value] = {
        "directory-organisation": organisation.name,
        "label-phone": phone_text(holder.phone) if holder.phone else None,
        "label-basis": authority_text(claim.claimed),
    }
    accept = Button(Text("power-of-attorney-accept"), callbacks.AcceptAuthorityClaim(claim.id))
    reject = Button(Text("power-of-attorney-refuse"), callbacks.StartAuthorityRejection(claim.id))
    scan = Button(Text("review-scan"), callbacks.DownloadAuthorityScan(claim.id))
    decisions = [] if claim.settled_at else [accept.as_primary(), reject]
    return screen(
        Heading(Text.of("power-of-attorney-card", name=holder.name, position=holder.position)),
        Facts(facts),
        _claim_status_text(claim),
        buttons=[*decisions, scan if claim.claimed.scan else None, menu_button()],
        source=callbacks.ShowAuthorityClaim(claim.id),
    )


def _claim_status_text(claim: AuthorityClaim) -> Text:
    if claim.is_superseded:
        return Text("power-of-attorney-superseded")
    if claim.settled_at is not None:
        verdict = "accepted" if claim.is_accepted else "refused"
        variables = {"name": claim.reviewer_name, "at": claim.settled_at, "reason": claim.reason}
        return Text(f"power-of-attorney-was-{verdict}", variables)
    if claim.began_at is not None:
        return Text("power-of-attorney-holds-already")
    if claim.holds_from is not None:
        return Text.of("power-of-attorney-holds-from", at=claim.holds_from)
    return Text("power-of-attorney-pending")


def scan_screen(claim: AuthorityClaim) -> Screen:
    """Return a screen with the claim's scanned power of attorney attached."""
    back = Button(Text("form-back"), callbacks.ShowAuthorityClaim(claim.id)).as_back()
    heading = Heading(Text("power-of-attorney-scan"))
    return screen(heading, Attachments(claim.claimed.scan or ""), buttons=[back])


def claim_accepted_notice(organisation: Organisation, claim: AuthorityClaim) -> Screen:
    name, claimed = organisation.name, authority_text(claim.claimed)
    heading = Heading(Text.of("power-of-attorney-accepted", name=name))
    return screen(heading, claimed, buttons=[menu_button()])


def claim_rejected_notice(organisation: Organisation, claim: AuthorityClaim) -> Screen:
    """Return the notice that gives the reason for rejection and offers a new claim."""
    renew = claim_authority_button(organisation.id).as_primary()
    return notice_screen(
        "power-of-attorney-refused", renew, name=organisation.name, reason=claim.reason
    )


def expiry_notice(organisation: Organisation, holder: Representative) -> Screen:
    """Warn the holder that their power of attorney expires, with a button to renew it."""
    renew, until = claim_authority_button(organisation.id), holder.authority.valid_until
    return notice_screen(
        "power-of-attorney-ends", renew.as_primary(), name=organisation.name, until=until
    )


def colleague_expiry_notice(organisation: Organisation, holder: Representative) -> Screen:
    """Warn the head or voting representative that `holder`'s power of attorney expires."""
    people = Button(
        Text("power-of-attorney-people"), callbacks.ShowRepresentatives(organisation.id)
    )
    values = {
        "name": holder.name,
        "organisation": organisation.name,
        "until": holder.authority.valid_until,
    }
    return notice_screen("power-of-attorney-colleague-ends", people, **values)


def expiring_list_screen(
    holder_ids: Sequence[int],
    load: Callable[[int], tuple[Organisation, Representative]],
    *,
    today: date,
) -> Screen:
    """List expired and expiring powers of attorney, each linking to its holder."""

    def to_row(holder_id: int) -> Row:
        organisation, holder = load(holder_id)
        until = holder.authority.valid_until or today
        term = Text.of(
            "power-of-attorney-term", until=until, state="over" if until < today else "soon"
        )
        link = callbacks.ShowMandate(organisation.id, holder.id)
        return Row(person_title(holder), (organisation.name, term), link)

    columns = ("label-name", "directory-organisation", "label-basis")
    return screen(
        Heading(Text("power-of-attorney-ending")),
        Table(holder_ids, to_row, columns) if holder_ids else Text("power-of-attorney-none-ending"),
        buttons=[menu_button()],
        source=callbacks.ShowExpiringPowersOfAttorney(),
    )


def review_claim_button(claim: AuthorityClaim) -> Button:
    return Button(Text("task-power-of-attorney-open"), callbacks.ShowAuthorityClaim(claim.id))


def claim_personal_data_text(claim: AuthorityClaim) -> Text:
    return Text.of(
        "data-power-of-attorney", at=claim.stated_at, authority=authority_text(claim.claimed)
    )
