"""Screens and notices about proposals that need a second approval."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.home.callbacks import ShowClusterSettings
from bot.home.menu.views import menu_button
from bot.people import callbacks
from bot.people.second_approval.rules import Proposal, ProposalKind
from bot.ui.feature import Task
from bot.ui.screen import Button, Heading, Row, Screen, ShortTime, Table, Text, Value, screen

MAX_LISTED_PROPOSALS = 40
_DESTRUCTIVE_KINDS = {ProposalKind.EXCLUSION, ProposalKind.SUSPENSION, ProposalKind.DISMISSAL}


@dataclass(frozen=True)
class ProposalDetails:
    """A proposal with the related data needed to display it."""

    proposal: Proposal
    name: Value
    """The organisation, person, rules or ballot concerned."""
    inn: str | None
    answers: Mapping[str, str]
    """The applicant's form answers for a mandate; otherwise empty."""
    contact_emails: Sequence[str]
    """The listed addresses, whose invitations are approved together with a voting right."""
    voter_name: str | None
    """The main representative who is approved together with a voting right."""
    sign_in: str | None
    """How the applicant or voter signs in, because anyone can use a forwarded invitation."""


@dataclass(frozen=True)
class PendingApproval:
    """An open proposal as one organiser sees it."""

    proposal: Proposal
    approver_names: Sequence[str | None]
    effective_at: datetime | None
    can_confirm: bool
    can_drop: bool
    voter_name: str | None


def approval_buttons(proposal: Proposal) -> list[Button]:
    """Return the confirm and drop buttons; [] for a mandate, decided on its application."""
    if proposal.act is ProposalKind.MANDATE:
        return []
    callback = callbacks.ConfirmProposal(proposal.organisation_id, proposal.id)
    confirm = Button(Text(f"proposal-confirm-{proposal.act}"), callback)
    confirm = (
        confirm.as_destructive() if proposal.act in _DESTRUCTIVE_KINDS else confirm.as_primary()
    )
    return [confirm, drop_proposal_button(proposal)]


def drop_proposal_button(proposal: Proposal) -> Button:
    callback = callbacks.DropProposal(proposal.organisation_id, proposal.id)
    return Button(Text(f"proposal-drop-{proposal.act}"), callback)


def permitted_approval_buttons(approval: PendingApproval) -> list[Button]:
    """Return those of the confirm and drop buttons that this organiser may use."""
    buttons = approval_buttons(approval.proposal)
    return buttons if approval.can_confirm else buttons[1:] if approval.can_drop else []


def pending_approval_paragraphs(approval: PendingApproval) -> list[Text]:
    """Describe a proposal; a reader who cannot confirm it also sees who can, and the deadline."""
    proposal = approval.proposal
    summary = Text.of(f"proposal-open-{proposal.act}", reason=proposal.reason)
    if approval.can_confirm:
        return [summary, *_voter_lines(approval.voter_name)]
    names = ", ".join(filter(None, approval.approver_names))
    approvers = [Text.of("proposal-seconds", names=names)] if names else []
    return [summary, *approvers, awaiting_approval_text(approval.effective_at)]


def _voter_lines(name: str | None) -> list[Text]:
    return [Text.of("proposal-voter", name=name)] if name else []


def proposal_created_screen(item: ProposalDetails, *, effective_at: datetime | None) -> Screen:
    """Tell the proposer when the proposal takes effect automatically, and offer to drop it."""
    text = Text.of(f"proposal-made-{item.proposal.act}", name=item.name)
    buttons = [drop_proposal_button(item.proposal), menu_button()]
    return screen(Heading(text), awaiting_approval_text(effective_at), buttons=buttons)


def awaiting_approval_line(effective_at: datetime | ShortTime | None) -> Text:
    """The short form of `awaiting_approval_text`, for receipts and cards."""
    key = "proposal-pending-short" if effective_at else "proposal-manual"
    return Text.of(key, at=effective_at)


def awaiting_approval_text(effective_at: datetime | None) -> Text:
    """Say that a second organiser decides, and when the proposal takes effect otherwise."""
    return Text.of("proposal-pending", at=effective_at) if effective_at else Text("proposal-manual")


def proposal_warning_notice(proposal: Proposal, organisation_name: str) -> Screen:
    """Warn those whom an exclusion, a suspension or a dismissal would affect."""
    heading = Heading(Text.of(f"proposal-warning-{proposal.act}", name=organisation_name))
    return screen(heading, Text.of("proposal-warning-reason", reason=proposal.reason))


def proposal_dropped_notice(item: ProposalDetails) -> Screen:
    text = Text.of(f"proposal-dropped-{item.proposal.act}", name=item.name)
    return screen(Heading(text), buttons=[menu_button()])


def voting_right_proposals_screen(proposals: Sequence[ProposalDetails]) -> Screen:
    """List up to `MAX_LISTED_PROPOSALS` proposals, unpaged: one button confirms them all."""
    if not proposals:
        return screen(Text("proposal-no-votes"), buttons=[menu_button()])
    visible = proposals[:MAX_LISTED_PROPOSALS]
    confirm = Button(
        Text.of("proposal-confirm-votes", count=len(visible)),
        callbacks.ConfirmVotingRightProposals(visible[-1].proposal.id),
    )
    return screen(
        Heading(Text.of("proposal-votes", count=len(visible))),
        Table(visible, _proposal_row),
        Text("proposal-votes-note"),
        buttons=[confirm.as_primary(), menu_button()],
    )


def voting_rights_granted_text(confirmed: Sequence[ProposalDetails]) -> Text:
    return Text.of("proposal-votes-given", count=len(confirmed))


def voting_rights_confirmed_notice(confirmed: Sequence[ProposalDetails]) -> Screen:
    """Tell the proposer which organisations have received their voting right."""
    names = Table([item.name for item in confirmed], Row)
    return screen(Heading(voting_rights_granted_text(confirmed)), names, buttons=[menu_button()])


def _proposal_row(item: ProposalDetails) -> Row:
    key = "proposal-vote-line" if item.proposal.act is ProposalKind.VOTE else "proposal-guest-line"
    applicant = ", ".join(item.answers.get(field, "") for field in ("name", "position"))
    emails = ", ".join(item.contact_emails)
    lines = [Text.of(key, who=applicant, by=item.proposal.proposer_name)]
    if emails and item.proposal.act is ProposalKind.VOTE and not item.proposal.voter_id:
        lines.append(Text.of("proposal-contact-emails", emails=emails))
    lines += _voter_lines(item.voter_name)
    if item.sign_in:
        lines.append(Text.of("proposal-sign-in", address=item.sign_in))
    return Row(_name_with_inn(item), lines)


def _name_with_inn(item: ProposalDetails) -> Value:
    return Text.of("proposal-organisation", name=item.name, inn=item.inn) if item.inn else item.name


def voting_rights_task(proposals: Sequence[ProposalDetails], deadline: datetime) -> Task:
    """Return an organiser's task to approve these voting right proposals."""
    text = Text.of("task-votes", count=len(proposals))
    button = Button(Text("task-open-votes"), callbacks.ShowVotingRightProposals())
    return Task(deadline, text, button)


def auto_approval_notice(proposals: Sequence[ProposalDetails], effective_at: datetime) -> Screen:
    """Tell the whole cluster which proposals will take effect automatically, and when."""

    def to_row(item: ProposalDetails) -> Row:
        text = Text.of(f"proposal-notice-{item.proposal.act}", name=_name_with_inn(item))
        return Row(text, [names_text(item.proposal)])

    heading = Heading(Text.of("proposal-notice", at=effective_at))
    note = Text("proposal-notice-note")
    return screen(heading, Table(proposals, to_row), note, buttons=[menu_button()])


def terms_text(proposal: Proposal) -> Text:
    """Describe the proposed rules, or a ballot with its terms."""
    terms = {"terms": Text("rules-terms", proposal.terms), "title": proposal.reason}
    if proposal.act is ProposalKind.BALLOT:
        return Text("proposal-ballot-terms", terms)
    force = Text(f"rules-decision-class-{proposal.terms['decision_class']}")
    days = proposal.terms["notice_days"]
    return Text.of("proposal-rules-terms", terms=terms["terms"], force=force, days=days)


def _subject_text(item: ProposalDetails) -> Text:
    return Text.of(f"proposal-subject-{item.proposal.act}", name=item.name)


def names_text(proposal: Proposal) -> Text:
    """Name the proposer and, once it has taken effect, say who approved the proposal."""
    if proposal.settled_at is None or proposal.settled_by == proposal.proposed_by:
        return Text.of("proposal-by", by=proposal.proposer_name)
    key = "proposal-approved" if proposal.settled_by else "proposal-unopposed"
    return Text.of(key, by=proposal.proposer_name, approver=proposal.approver_name)


def approval_request_notice(item: ProposalDetails, *, can_confirm: bool) -> Screen:
    """Show an organiser a colleague's proposal, which they may confirm or only drop."""
    proposal, buttons = item.proposal, approval_buttons(item.proposal)
    has_reason = proposal.reason and proposal.organisation_id
    return screen(
        Heading(Text("proposal-asks")),
        _subject_text(item),
        Text.of("proposal-reason", reason=proposal.reason) if has_reason else None,
        names_text(item.proposal),
        None if can_confirm else Text("proposal-only-object"),
        buttons=buttons if can_confirm else buttons[1:],
    )


def applied_notice(item: ProposalDetails) -> Screen:
    heading = Heading(Text(f"proposal-applied-{item.proposal.act}"))
    return screen(heading, _subject_text(item), names_text(item.proposal), buttons=[menu_button()])


def proposals_button() -> Button:
    return Button(Text("proposals"), callbacks.ShowProposals())


def proposals_screen(
    items: Sequence[ProposalDetails], load_approval: Callable[[Proposal], PendingApproval]
) -> Screen:
    """List open proposals, with the user's buttons, and those that have taken effect."""

    def to_row(item: ProposalDetails) -> Row:
        if item.proposal.settled_at:
            return Row(_subject_text(item), [item.proposal.settled_at, names_text(item.proposal)])
        approval = load_approval(item.proposal)
        return Row(
            _subject_text(item),
            [
                names_text(item.proposal),
                *_voter_lines(item.voter_name),
                awaiting_approval_line(approval.effective_at),
            ],
            buttons=[b.as_option() for b in permitted_approval_buttons(approval)],
        )

    return screen(
        Heading(Text("proposals")),
        Table(items, to_row) if items else Text("proposals-none"),
        buttons=[Button(Text("form-back"), ShowClusterSettings()).as_back()],
        source=callbacks.ShowProposals(),
    )
