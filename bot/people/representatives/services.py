"""Ending mandates, moving the vote, and removing contacts."""

from __future__ import annotations

from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.organisations.rules import Organisation, Representative
from bot.people.representatives import rules, views
from bot.people.second_approval.rules import Proposal
from bot.refusal import Refusal
from bot.ui.i18n import Language
from bot.ui.request import Context, Recipient, Request
from bot.ui.screen import Screen, Text


def get_handover_target(
    request: Request, callback: callbacks.AskToHandOverVote | callbacks.HandOverVote
) -> tuple[Organisation, Representative]:
    """Return the organisation and the colleague to whom the user wants to hand its vote.

    Raises:
        Refusal: If the user does not hold the vote or the colleague cannot receive it.
    """
    organisation = request.store.organisations.get(callback.organisation_id)
    representatives = request.store.organisations.list_representatives(organisation.id)
    colleague = rules.check_can_hand_over(
        representatives,
        from_person_id=request.actor.id,
        to_representative_id=callback.representative_id,
    )
    return organisation, colleague


def dismiss_representative(context: Context, proposal: Proposal) -> Screen:
    """End a mandate as approved; raise Refusal if it has already ended."""
    people = context.store.organisations.list_representatives(proposal.organisation_id)
    holder = rules.find_representative(people, proposal.person_id or 0)
    if holder is None:
        raise Refusal("proposal-outdated")
    return end_mandate_and_notify(
        context, holder, ended_by=proposal.proposed_by, reason=proposal.reason
    )


def end_mandate_and_notify(
    context: Context, holder: Representative, *, ended_by: int, reason: str
) -> Screen:
    """End a mandate, pass its vote to a colleague, journal it and return the actor's receipt.

    The holder, their colleagues and the organisers are notified of the reason. Those who may
    restore the mandate get an undo button.
    """
    store, person_id = context.store, holder.person_id
    ended = context.store.mandates.end(holder, ended_by=ended_by, reason=reason, now=context.now)
    key = context.audit("mandate ended", organisation=holder.organisation_id, person=holder.ref)
    organisation = store.organisations.get(holder.organisation_id)
    reassign_vacant_vote(context, organisation, key)
    colleagues = store.organisations.list_representatives(organisation.id)
    managers: list[Recipient] = [
        *(colleague for colleague in colleagues if colleague.is_voting),
        *store.organisers.list_all(),
    ]
    restorers = [
        person for person in managers if store.mandates.can_restore(ended, person.person_id)
    ]
    for people, can_restore in ((restorers, True), ([*managers, *colleagues], False)):
        context.notify_all(
            [recipient for recipient in people if recipient.person_id != person_id],
            views.mandate_ended_notice(organisation, ended, can_restore=can_restore),
            kind="mandate ended",
            key=key,
            mentions_id=person_id,
            exclude_id=context.actor_id,
        )
    notice = notice_screen(
        "mandate-yours-ended", organisation=organisation.name, reason=ended.reason
    )
    context.notify(ended, notice, kind="mandate ended", key=key)
    can_restore = store.mandates.can_restore(ended, context.actor_id)
    return views.mandate_ended_notice(organisation, ended, can_restore=can_restore)


def revoke_unaccepted_access(
    context: Context, organisation: Organisation, newcomer_id: int
) -> None:
    """If a new representative is the voting one, remove those who got in before them.

    `newcomer_id` is a representative id. Contacts without an account have no access and stay.
    """
    main, *others = context.store.organisations.list_representatives(organisation.id)
    if main.id != newcomer_id or not main.is_voting:
        return
    translator = context.app.renderer.translator
    for holder in (person for person in others if person.has_account):
        reason = translator.to_plain_text(Text("mandate-not-accepted"), Language(holder.language))
        ended = context.store.mandates.end(
            holder, ended_by=main.person_id, reason=reason, now=context.now
        )
        key = context.audit("mandate ended", organisation=organisation.id, person=holder.ref)
        notice = notice_screen(
            "mandate-yours-ended", organisation=organisation.name, reason=ended.reason
        )
        context.notify(holder, notice, kind="mandate ended", key=key)
        offer = views.readmission_offer(organisation, ended)
        context.notify(main, offer, kind="mandate ended", key=key, mentions_id=holder.person_id)


def reassign_vacant_vote(context: Context, organisation: Organisation, notice_key: str) -> None:
    """Make the longest-serving representative the voting one if nobody is; notify colleagues.

    If nobody or only contacts are left, the organisers are notified instead.
    """
    has_new_voter = context.store.organisations.reassign_vacant_vote(organisation.id)
    colleagues = context.store.organisations.list_representatives(organisation.id)
    if all(person.is_contact for person in colleagues):
        context.notify_organisers(
            notice_screen("organisation-nobody-left", name=organisation.name),
            kind="nobody left",
            key=notice_key,
        )
    if has_new_voter:
        voter = colleagues[0]
        notice = views.vote_handed_over_notice(organisation, voter)
        context.notify_all(
            colleagues, notice, kind="vote handed over", key=notice_key, mentions_id=voter.person_id
        )


def remove_contact(context: Context, contact: Representative, *, successor_id: int) -> None:
    """Remove a contact from the organisation, and erase the person if they never signed in.

    `successor_id` is the account that replaces the contact; mentions stay until it is erased.
    """
    store = context.store
    store.organisations.remove_contact(contact.id, context.now)
    if store.people.list_identities(contact.person_id):
        return
    store.attendance.detach(contact.person_id, contact.name, contact.position)
    for detail in store.privacy.list_details()[contact.person_id]:
        store.privacy.add_detail(successor_id, detail)
    store.inquiries.transfer(contact.person_id, successor_id)
    store.people.erase(contact.person_id, context.now)
    store.privacy.set_successor(contact.person_id, successor_id)
