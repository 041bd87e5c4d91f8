"""Editing representatives' details, ending and restoring mandates, and vote handovers."""

from __future__ import annotations

from functools import partial

from bot.home.menu.views import notice_screen
from bot.people import callbacks
from bot.people.accounts.views import with_sign_in_reminder
from bot.people.organisations.handlers import show_my_organisation, show_representatives
from bot.people.organisations.rules import (
    FieldRef,
    Organisation,
    Representative,
    RepresentativeField,
)
from bot.people.organisations.views import field_heading
from bot.people.policies import can_end_or_restore
from bot.people.powers_of_attorney.views import claim_authority_button, review_claim_button
from bot.people.representatives import rules, views
from bot.people.representatives.rules import EndedMandate
from bot.people.representatives.services import (
    end_mandate_and_notify,
    get_handover_target,
)
from bot.people.second_approval.rules import ProposalKind
from bot.people.second_approval.services import (
    create_proposal,
    is_founding,
    is_proposal_open,
    request_approval,
)
from bot.people.second_approval.views import proposal_warning_notice
from bot.refusal import Refusal
from bot.ui.feature import Feature, FormRoute, PersonalData, Route, Task, always_send, id_from_key
from bot.ui.forms.engine import Draft, Widget
from bot.ui.forms.questions import single_question_form
from bot.ui.forms.services import open_form
from bot.ui.parsing.phone_and_email import parse_email, parse_phone
from bot.ui.parsing.text import line_parser, name_parser, paragraph_parser
from bot.ui.permissions import Permission
from bot.ui.request import Context, Request
from bot.ui.screen import Button, Screen, Text

PERSONAL_DETAIL_FORM = single_question_form("own_detail", line_parser(300), Widget.LINE)

END_MANDATE_FORM = single_question_form("mandate_end", paragraph_parser(500), is_irreversible=True)


def choose_personal_detail(request: Request, callback: callbacks.ChoosePersonalDetail) -> Screen:
    """Ask which of a representative's details to edit, among those the user may edit."""
    holder = request.store.mandates.get_holder(callback.representative_id)
    return views.choose_detail_screen(holder, rules.get_editable_details(holder, request.actor.id))


def start_editing_detail(request: Request, callback: callbacks.EditPersonalDetail) -> Screen:
    """Open the form for one of a representative's details, showing its current value."""
    holder = _get_holder_for_edit(request, callback.representative_id, callback.detail)
    current_text = views.detail_value_text(callback.detail, holder)
    current_value = request.app.renderer.translator.to_plain_text(current_text, request.language)
    initial = {"text": current_value} if current_value else None
    subject = FieldRef(holder.id, callback.detail).subject
    question = open_form(request, PERSONAL_DETAIL_FORM, subject_id=subject, initial=initial)
    return question.prepend(field_heading(callback.detail))


def check_personal_detail(request: Request, draft: Draft, text: str) -> None:
    """Raise Refusal if the text is not valid for the detail that the draft edits."""
    _parse_detail(request, RepresentativeField(FieldRef.from_subject(draft.subject).field), text)


def _parse_detail(request: Request, detail: RepresentativeField, text: str) -> str:
    if detail is RepresentativeField.PHONE:
        return parse_phone(text, region=request.store.cluster_settings.get().phone_region)
    return parse_email(text) if detail is RepresentativeField.EMAIL else name_parser(100)(text)


def submit_personal_detail(request: Request, draft: Draft) -> Screen:
    """Save a representative's name, position, phone or email, without any approval.

    An edit by someone else is journalled, and the representative is notified.
    """
    target = FieldRef.from_subject(draft.subject)
    detail = RepresentativeField(target.field)
    holder = _get_holder_for_edit(request, target.owner_id, detail)
    value = _parse_detail(request, detail, draft.answers["text"])
    if detail is RepresentativeField.NAME:
        request.store.people.rename(holder.person_id, value)
    else:
        request.store.organisations.update_representative(holder, {str(detail): value})
    if detail is RepresentativeField.EMAIL and not holder.has_account:
        request.store.organisations.set_contact_added_by(holder.id, request.actor.id)
    card = show_representative_by_id(request, holder.id)
    if holder.person_id == request.actor.id:
        if detail is RepresentativeField.EMAIL:
            card = with_sign_in_reminder(
                card, request.store.people.list_identities(holder.person_id), value
            )
        return card.prepend(Text("amendment-details-done"))
    key = request.audit("details corrected", organisation=holder.organisation_id, person=holder.ref)
    if request.store.people.list_identities(holder.person_id):
        notice = views.detail_edited_notice(holder, detail, value)
        request.notify(holder, notice, kind="details corrected", key=key)
    return card.prepend(Text("amendment-their-details-done"))


def show_representative_after_edit(request: Request, draft_subject: int) -> Screen:
    """Show the representative whose id is packed in the detail form's `draft_subject`."""
    return show_representative_by_id(request, FieldRef.from_subject(draft_subject).owner_id)


def _get_holder_for_edit(
    request: Request, representative_id: int, detail: RepresentativeField
) -> Representative:
    holder = request.store.mandates.get_holder(representative_id)
    rules.check_detail_editable(detail, rules.get_editable_details(holder, request.actor.id))
    return holder


def show_representative(
    request: Request, callback: callbacks.ShowMandate | callbacks.StartEndingMandate
) -> Screen:
    return show_representative_by_id(request, callback.representative_id)


def show_representative_by_id(request: Request, representative_id: int) -> Screen:
    """Show a representative's card with the actions available to the user.

    Raises:
        Refusal: If the mandate has ended.
    """
    organisations = request.store.organisations
    holder = request.store.mandates.get_holder(representative_id)
    organisation = organisations.get(holder.organisation_id)
    viewer = rules.find_representative(_list_representatives(request, holder), request.actor.id)
    represented = organisations.list_for_person(holder.person_id)
    return views.representative_screen(
        organisation,
        holder,
        [other for other in represented if other != organisation],
        today=request.today,
        is_colleague=viewer is not None,
        verifier_name=request.store.authority_claims.find_verifier_name(holder.id),
        actions=_mandate_buttons(request, organisation, holder, viewer),
    )


def _mandate_buttons(
    request: Request,
    organisation: Organisation,
    holder: Representative,
    viewer: Representative | None,
) -> list[Button | None]:
    if viewer == holder:
        new_claim = claim_authority_button(organisation.id, holder.authority.basis)
        return [views.edit_own_details_button(holder.id).as_primary(), new_claim]
    can_change = can_end_or_restore(request, holder)
    claim = request.store.authority_claims.find_pending(holder.id) if can_change else None
    has_vote = organisation.votes and viewer is not None and viewer.is_voting
    hand_over = Button(
        Text("mandate-hand-over"), callbacks.AskToHandOverVote(organisation.id, holder.id)
    )
    edit = Button(Text("amendment-their-details"), callbacks.ChoosePersonalDetail(holder.id))
    label = Text("mandate-end-contact" if holder.is_contact else "mandate-end")
    end = Button(label, callbacks.StartEndingMandate(organisation.id, holder.id))
    return [
        review_claim_button(claim).as_primary() if claim else None,
        hand_over if has_vote and not holder.is_contact else None,
        edit if viewer is None else None,
        end.as_destructive() if can_change else None,
    ]


def start_ending_mandate(request: Request, callback: callbacks.StartEndingMandate) -> Screen:
    """Open the form that asks for the reason for ending a mandate."""
    holder = request.store.mandates.get_holder(callback.representative_id)
    organisation = request.store.organisations.get(holder.organisation_id)
    question = open_form(request, END_MANDATE_FORM, subject_id=holder.id)
    name = organisation.name
    return question.prepend(Text.of("mandate-whose", name=holder.name, organisation=name))


def describe_mandate_end(request: Request, draft: Draft) -> Text:
    """Return the form's warning: whose mandate ends, why, and who acts or votes after."""
    holder = request.store.mandates.get_holder(draft.subject)
    organisation = request.store.organisations.get(holder.organisation_id)
    remaining = [
        person
        for person in _list_representatives(request, holder)
        if person != holder and not person.is_contact
    ]
    text = views.end_mandate_warning(organisation, holder, remaining, reason=draft.answers["text"])
    if _needs_approval_to_end(request, holder):
        return Text.of("lines", lines=(text, Text("proposal-needed")))
    return text


def end_mandate(request: Request, draft: Draft) -> Screen:
    """End a mandate, or propose that if it needs a second approval."""
    reason = draft.answers["text"]
    holder = request.store.mandates.get_holder(draft.subject)
    if not _needs_approval_to_end(request, holder):
        return end_mandate_and_notify(request, holder, ended_by=request.actor.id, reason=reason)
    proposal = create_proposal(
        request,
        ProposalKind.DISMISSAL,
        holder.organisation_id,
        person_id=holder.person_id,
        reason=reason,
    )
    warning = proposal_warning_notice(
        proposal, request.store.organisations.get(holder.organisation_id).name
    )
    request.notify(holder, warning, kind="dismissal warning", key=str(proposal.id))
    return request_approval(request, proposal)


def _needs_approval_to_end(request: Request, holder: Representative) -> bool:
    """An organiser could otherwise silence an organisation, or choose who votes for it."""
    organisation = request.store.organisations.get(holder.organisation_id)
    may_vote = organisation.votes and not holder.is_contact
    colleague = rules.find_representative(_list_representatives(request, holder), request.actor.id)
    return may_vote and colleague is None and not is_founding(request)


def show_ended_mandate(request: Request, callback: callbacks.RestoreMandate) -> Screen:
    """Show why a mandate ended, or that it was restored, to organisers and colleagues."""
    ended = request.store.mandates.get_ended(callback.ended_mandate_id)
    organisation = request.store.organisations.get(ended.organisation_id)
    if ended.given_back_at is not None:
        return views.mandate_restored_notice(
            organisation, ended, _list_representatives(request, ended)
        )
    can_restore = request.store.mandates.can_restore(ended, request.actor.id)
    return views.mandate_ended_notice(organisation, ended, can_restore=can_restore)


def restore_mandate(request: Request, callback: callbacks.RestoreMandate) -> Screen:
    """Restore an ended mandate and any vote it had; notify colleagues and organisers."""
    ended = request.store.mandates.get_ended(callback.ended_mandate_id)
    if not (ended.given_back_at or request.store.mandates.can_restore(ended, request.actor.id)):
        raise Refusal("contact-needs-representative")
    if not request.store.mandates.restore(ended, restored_by=request.actor.id, now=request.now):
        raise Refusal("mandate-not-ended")
    organisation = request.store.organisations.get(ended.organisation_id)
    key = request.audit("mandate given back", organisation=organisation.id, mandate=ended.id)
    request.store.jobs.schedule(rules.MANDATE_RESTORED_JOB, str(ended.id), request.now)
    notice = show_ended_mandate(request, callback)
    request.notify_representatives_and_organisers(
        organisation.id, notice, kind="mandate back", key=key, mentions_id=ended.person_id
    )
    return notice


def _list_representatives(
    request: Request, mandate: Representative | EndedMandate
) -> list[Representative]:
    return request.store.organisations.list_representatives(mandate.organisation_id)


def ended_mandates_personal_data(request: Request) -> PersonalData:
    ended = request.store.mandates.list_personal_data(request.actor.id)
    return PersonalData("data-mandates", [Text("data-mandate", mandate) for mandate in ended])


def ask_to_hand_over(request: Request, callback: callbacks.AskToHandOverVote) -> Screen:
    """Ask to confirm offering the vote to a colleague, or show the pending offer if any."""
    organisation, colleague = get_handover_target(request, callback)
    if handover := request.store.handovers.find_pending(organisation.id):
        return views.outgoing_handover_screen(organisation, handover)
    return views.confirm_handover_screen(organisation, colleague)


def offer_handover(request: Request, callback: callbacks.HandOverVote) -> Screen:
    """Offer the organisation's vote to a colleague and notify them.

    The vote does not move until they accept.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.

    Raises:
        Refusal: If another offer is pending.
    """
    organisation, colleague = get_handover_target(request, callback)
    handover_id = request.store.handovers.add(organisation.id, colleague.id, request.now)
    if handover_id is None:
        raise Refusal("handover-one-pending")
    handover = request.store.handovers.get(handover_id)
    request.audit("vote offered", organisation=organisation.id, to=colleague.ref)
    notice, key = views.incoming_handover_screen(organisation, handover), str(handover_id)
    request.notify(colleague, notice, kind="vote offered", key=key, mentions_id=request.actor.id)
    return request.queue_receipt(
        views.outgoing_handover_screen(organisation, handover), key=f"handover:{handover_id}"
    )


def show_handover(request: Request, callback: callbacks.HandoverCallback) -> Screen:
    """Show a pending handover to either party; otherwise show the user's organisation."""
    handover = request.store.handovers.get(callback.handover_id)
    organisation = request.store.organisations.get(handover.organisation_id)
    if handover.settled_at:
        return show_my_organisation(request, callbacks.ShowMyOrganisation())
    if handover.from_person_id == request.actor.id:
        return views.outgoing_handover_screen(organisation, handover)
    return views.incoming_handover_screen(organisation, handover)


def accept_handover(request: Request, callback: callbacks.AcceptHandover) -> Screen:
    """Make the user the voting representative, journal it and notify their colleagues.

    Returns the receipt and queues a delayed copy, sent only if the reply is not delivered.
    """
    handover = request.store.handovers.get(callback.handover_id)
    organisations = request.store.organisations
    rules.check_can_answer_handover(handover, request.actor.id)
    organisation_id, from_person_id = handover.organisation_id, handover.from_person_id
    colleagues = organisations.list_representatives(organisation_id)
    new_voter = rules.check_can_hand_over(
        colleagues, from_person_id=from_person_id, to_representative_id=handover.to_id
    )
    request.store.handovers.close(handover.id, is_accepted=True, now=request.now)
    request.store.mandates.give_vote(organisation_id, new_voter.id)
    parties = {"from": request.store.people.get(from_person_id).ref, "to": request.actor.ref}
    key = request.audit("vote handed over", organisation=organisation_id, **parties)
    notice = views.vote_handed_over_notice(organisations.get(organisation_id), new_voter)
    others = [person for person in colleagues if person != new_voter]
    request.notify_all(
        others, notice, kind="vote handed over", key=key, mentions_id=request.actor.id
    )
    return request.queue_receipt(notice, key=key)


def cancel_handover(request: Request, callback: callbacks.HandoverCallback) -> Screen:
    """Withdraw or decline an offer, depending on the user's side, and notify the other party."""
    handover = request.store.handovers.get(callback.handover_id)
    rules.check_handover_pending(handover)
    request.store.handovers.close(handover.id, is_accepted=False, now=request.now)
    organisation = request.store.organisations.get(handover.organisation_id)
    is_giver = handover.from_person_id == request.actor.id
    names = {
        "organisation": organisation.name,
        "name": handover.to_name,
        "giver": handover.from_name,
    }
    notice = notice_screen("handover-undone" if is_giver else "handover-declined", **names)
    other_party = request.store.people.get(
        handover.to_person_id if is_giver else handover.from_person_id
    )
    request.notify(
        other_party, notice, kind="vote stays", key=str(handover.id), mentions_id=request.actor.id
    )
    return notice


def list_handover_tasks(request: Request) -> list[Task]:
    """Return a task for each pending offer of an organisation's vote to the user."""
    tasks = []
    for organisation in request.store.organisations.list_for_person(request.actor.id):
        handover = request.store.handovers.find_pending(organisation.id)
        if handover and handover.to_person_id == request.actor.id:
            tasks.append(views.handover_task(organisation, handover))
    return tasks


def is_handover_pending(context: Context, _person_id: int, key: str) -> bool:
    handover = context.store.handovers.get(id_from_key(key))
    return context.store.handovers.find_pending(handover.organisation_id) == handover


_handover_route = partial(Route, permission=Permission.REPRESENT)


_mandate_route = partial(Route, permission=Permission.MANAGE_PEOPLE)


_edit_route = partial(Route, permission=Permission.REPRESENT)


FEATURE = Feature(
    routes=(
        _edit_route(callbacks.ChoosePersonalDetail, choose_personal_detail),
        _edit_route(
            callbacks.EditPersonalDetail, start_editing_detail, refresh=choose_personal_detail
        ),
        Route(callbacks.ShowMandate, show_representative, Permission.REPRESENT),
        _mandate_route(
            callbacks.StartEndingMandate, start_ending_mandate, refresh=show_representative
        ),
        _mandate_route(callbacks.RestoreMandate, restore_mandate, refresh=show_ended_mandate),
        _handover_route(
            callbacks.AskToHandOverVote, ask_to_hand_over, refresh=show_representatives
        ),
        _handover_route(callbacks.HandOverVote, offer_handover, refresh=show_representatives),
        _handover_route(callbacks.ShowHandover, show_handover),
        _handover_route(callbacks.AcceptHandover, accept_handover, refresh=show_handover),
        _handover_route(callbacks.DeclineHandover, cancel_handover, refresh=show_handover),
        _handover_route(callbacks.WithdrawHandover, cancel_handover, refresh=show_handover),
    ),
    forms=(
        FormRoute(
            PERSONAL_DETAIL_FORM,
            Permission.REPRESENT,
            submit_personal_detail,
            show_representative_after_edit,
            subject=lambda subject: {"representative": FieldRef.from_subject(subject).owner_id},
            checks={"text": check_personal_detail},
        ),
        FormRoute(
            END_MANDATE_FORM,
            Permission.MANAGE_PEOPLE,
            end_mandate,
            show_representative_by_id,
            subject="representative",
            warning=describe_mandate_end,
        ),
    ),
    before_send={
        "details corrected": always_send,
        "mandate ended": always_send,
        "dismissal warning": is_proposal_open,
        "mandate back": always_send,
        "organisation entrusted": always_send,
        "vote offered": is_handover_pending,
        "vote stays": always_send,
    },
    personal_data=(ended_mandates_personal_data,),
    tasks=(list_handover_tasks,),
)
