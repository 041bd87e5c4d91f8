"""Loading the user's own organisation, and granting a voting right."""

from __future__ import annotations

from bot.home.menu.views import notice_screen
from bot.home.my_tasks import with_organisation_tasks
from bot.people.organisations import views
from bot.people.organisations.rules import check_can_get_voting_right
from bot.people.second_approval.rules import Proposal
from bot.ui.request import Context
from bot.ui.screen import Screen


def grant_voting_right(context: Context, proposal: Proposal) -> Screen:
    """Apply an approved voting right; notify the representatives and return that notice."""
    organisation = context.store.organisations.get(proposal.organisation_id)
    check_can_get_voting_right(organisation)
    entry_hash = record_voting_right(context, organisation.id, proposal_id=proposal.id)
    notice = with_organisation_tasks(
        context,
        organisation.id,
        notice_screen(
            "organisation-vote-given",
            views.organisation_button(organisation),
            name=organisation.name,
        ),
    )
    context.notify_representatives(organisation.id, notice, kind="vote given", key=entry_hash)
    return notice


def record_voting_right(
    context: Context, organisation_id: int, *, proposal_id: int | None = None
) -> str:
    """Give an organisation a vote, notifying nobody, and return the journal entry's hash."""
    organisations = context.store.organisations
    organisations.grant_voting_right(organisation_id)
    organisations.add_voting_right_history(
        organisation_id, actor_ref=context.actor_ref, now=context.now
    )
    return context.audit("vote given", proposal=proposal_id, organisation=organisation_id)
