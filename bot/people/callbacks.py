"""Button callbacks of the people domain."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.people.organisations.rules import OrganisationField, RepresentativeField
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language
from bot.ui.pending_responses import ResponseKind

MAX_CODE_CHARS = 22


class ShowConsent(Callback, tag="el"):
    """Show the greeting and the consent request in a language."""

    language: Language
    code: Annotated[str, MAX_CODE_CHARS]
    """The /start code, or "". The button carries it because nothing is stored before consent."""


class GiveConsent(Callback, tag="ea"):
    """Consent to the processing of personal data."""

    language: Language
    code: Annotated[str, MAX_CODE_CHARS]


class DeclineConsent(Callback, tag="ed"):
    language: Language
    code: Annotated[str, MAX_CODE_CHARS]


class OrganisationCallback(Callback):
    """Base of the buttons about one organisation."""

    organisation_id: int


class ShowInvitations(OrganisationCallback, tag="jl"):
    """List an organisation's invitations."""


class InviteRepresentative(OrganisationCallback, tag="jn"):
    contact_id: int
    """Representative id of the contact to invite; 0 for anyone from the organisation."""


class InviteUnrepresented(Callback, tag="ja"):
    """Create an invitation link for every participant that has no representative."""


class ShowUnrepresented(Callback, tag="jun"):
    """List the participants that have yet to join, with the state of their invitations."""


class EmailInvitations(Callback, tag="jem"):
    fingerprint: int
    """Checksum of the recipients that the user saw."""


class InviteOrganiser(Callback, tag="jg"):
    """Create an invitation link for a new organiser."""


class ShowInvitation(Callback, tag="jo"):
    invitation_id: int


class RevokeInvitation(Callback, tag="jr"):
    invitation_id: int


class ConfirmOrganiser(Callback, tag="jy"):
    """Confirm that an organiser invitation was accepted by the intended person."""

    invitation_id: int


class DeclineOrganiser(Callback, tag="jz"):
    """Report that an organiser invitation was accepted by the wrong person."""

    invitation_id: int


class InvitationCodeCallback(Callback):
    """Base of the buttons for whoever holds an invitation link."""

    code: Annotated[str, MAX_CODE_CHARS]


class AcceptInvitation(InvitationCodeCallback, tag="jc"):
    """Accept an invitation, as the contact that it names if it names one."""


class AcceptColleagueInvitation(InvitationCodeCallback, tag="jb"):
    """Accept an invitation that was addressed to a colleague."""


class AskToEraseContact(InvitationCodeCallback, tag="jq"):
    """Ask for confirmation before `EraseContact`."""


class EraseContact(InvitationCodeCallback, tag="je"):
    """Erase the personal data of the contact that an invitation names."""


class ShowMyOrganisation(Callback, tag="go"):
    """Show the user's organisation, or their application if they have none."""


class ShowOrganisation(OrganisationCallback, tag="gc"):
    """Show an organisation's card to one of its own people."""


class ShowRepresentatives(OrganisationCallback, tag="gr"):
    """List an organisation's people for their colleagues."""


class ShowMandate(OrganisationCallback, tag="gm"):
    """Show one representative and the actions available for their mandate."""

    representative_id: int


class ShowOrganisationHistory(OrganisationCallback, tag="gh"):
    """List its status changes and activity."""


class AskToHandOverVote(OrganisationCallback, tag="gq"):
    representative_id: int


class HandOverVote(OrganisationCallback, tag="gv"):
    representative_id: int


class EditNeeds(OrganisationCallback, tag="gn"):
    """Edit what an organisation needs from other participants."""


class ChooseOrganisationField(OrganisationCallback, tag="za"):
    """Ask which field of its card to edit."""


class EditOrganisationField(OrganisationCallback, tag="zl"):
    field: OrganisationField


class SetOrganisationField(OrganisationCallback, tag="zs"):
    """Set a field that has a fixed list of values."""

    field: OrganisationField
    value: Annotated[str, 17]


class AmendmentCallback(Callback):
    """Base of the buttons about a change to an organisation's card."""

    amendment_id: int


class UndoAmendment(AmendmentCallback, tag="zr"):
    """Restore the previous value."""


class ShowAmendment(AmendmentCallback, tag="zo"):
    """Show an amendment to a reviewer."""


class AcceptAmendment(AmendmentCallback, tag="zy"):
    """Apply a pending amendment."""


class RefuseAmendment(AmendmentCallback, tag="zn"):
    """Ask for the reason for refusing it."""


class ShowDirectory(Callback, tag="pl"):
    """List all participants."""


class ShowParticipant(OrganisationCallback, tag="pc"):
    """Show an organisation's card in the directory."""


class ShowSearchResults(Callback, tag="ps"):
    """Repeat a saved directory search."""

    search_id: int


class FindCustomers(OrganisationCallback, tag="pw"):
    """Find participants that need what the user's organisation offers."""


class FindSuppliers(OrganisationCallback, tag="pt"):
    """Find participants that offer what the user's organisation needs."""


class StartSpreadsheetUpload(Callback, tag="va"):
    """Open the form for uploading a spreadsheet of participants."""


class AddParticipant(Callback, tag="vap"):
    """Open the form for adding one participant by hand."""


class DownloadImportTemplate(Callback, tag="vb"):
    """Download a blank participants spreadsheet with one example row."""


class UploadCallback(Callback):
    upload_id: int


class ShowUpload(UploadCallback, tag="vc"):
    """Show the errors, import preview or outcome of an uploaded spreadsheet."""


class DownloadImportReport(UploadCallback, tag="vd"):
    """Download all errors and planned changes of an upload as a spreadsheet."""


class ConfirmImport(UploadCallback, tag="ve"):
    """Import an uploaded spreadsheet as previewed."""

    update_existing: int
    """1 to update existing organisations as well, 0 to only add new ones."""
    fingerprint: Annotated[str, 12]
    """`ImportPlan.fingerprint` of the preview that the user saw."""


class DiscardUpload(UploadCallback, tag="vf"):
    """Discard an uploaded spreadsheet without importing it."""


class ShowUploadResult(UploadCallback, tag="vk"):
    """Show an upload that was being parsed. The web page follows this button by itself."""


class LayoutPart(StrEnum):
    COLUMNS = "c"
    NAME_COLUMN = "n"
    HEADER_ROW = "h"
    SHEET = "s"
    ROWS = "r"


class ShowUploadLayout(UploadCallback, tag="vl"):
    """List the columns, first rows or sheets of an upload to choose from."""

    part: LayoutPart


class ShowUploadColumn(UploadCallback, tag="vm"):
    """Ask what a column of an upload means."""

    number: int


class SetUploadColumn(UploadCallback, tag="vn"):
    """Parse an upload again with another meaning of one column."""

    number: int
    key: Annotated[str, 16]
    """A column key; "" leaves the column out."""


class SetUploadHeaderRow(UploadCallback, tag="vo"):
    """Parse an upload again with its headings in another row; 0 means no headings."""

    number: int


class SetUploadRow(UploadCallback, tag="vq"):
    """Parse an upload again with a row left out (1) or brought back (0)."""

    number: int
    is_excluded: int


class SetUploadSheet(UploadCallback, tag="vp"):
    """Parse another sheet of an upload."""

    number: int


class ProposeVotesForImported(UploadCallback, tag="vg"):
    """Propose voting rights for organisations imported from the command line."""


class LeaveImportedAsObservers(UploadCallback, tag="vh"):
    """Leave organisations imported from the command line without voting rights."""


class ShowExports(Callback, tag="vi"):
    """List the available spreadsheet exports."""


class DownloadExport(Callback, tag="vj"):
    name: Annotated[str, 20]


class StartAuthorityClaim(OrganisationCallback, tag="ha"):
    """Open the form for declaring oneself the head or submitting a power of attorney."""


class AuthorityClaimCallback(Callback):
    """Base of the buttons for the reviewer of an authority claim."""

    claim_id: int


class ShowAuthorityClaim(AuthorityClaimCallback, tag="ho"):
    """Show an authority claim to a reviewer."""


class DownloadAuthorityScan(AuthorityClaimCallback, tag="hs"):
    """Send the scanned power of attorney."""


class AcceptAuthorityClaim(AuthorityClaimCallback, tag="hy"):
    """Mark the authority as verified."""


class StartAuthorityRejection(AuthorityClaimCallback, tag="hn"):
    """Ask for the reason for rejecting an authority claim."""


class ShowExpiringPowersOfAttorney(Callback, tag="he"):
    """List powers of attorney that have expired or expire soon."""


class ChoosePersonalDetail(Callback, tag="zd"):
    """Ask which of a representative's personal details to edit."""

    representative_id: int


class EditPersonalDetail(Callback, tag="zt"):
    representative_id: int
    detail: RepresentativeField


class StartEndingMandate(OrganisationCallback, tag="ge"):
    """Ask for the reason for ending a representative's mandate."""

    representative_id: int


class RestoreMandate(Callback, tag="gb"):
    """Undo the ending of a mandate."""

    ended_mandate_id: int


class HandoverCallback(Callback):
    """Base of the buttons about an offer of an organisation's vote."""

    handover_id: int


class ShowHandover(HandoverCallback, tag="gi"):
    """Show the offer to either party."""


class AcceptHandover(HandoverCallback, tag="gt"):
    """Become the voting representative."""


class DeclineHandover(HandoverCallback, tag="gw"):
    """Reject a colleague's offer."""


class WithdrawHandover(HandoverCallback, tag="gk"):
    """Take back the user's offer."""


class ConfirmProposal(OrganisationCallback, tag="py"):
    proposal_id: int


class DropProposal(OrganisationCallback, tag="pn"):
    proposal_id: int


class ShowProposals(Callback, tag="crd"):
    """List the open and the applied proposals, with who made and who approved them."""


class ShowVotingRightProposals(Callback, tag="pv"):
    """List the voting rights that await the user's second approval."""


class ConfirmVotingRightProposals(Callback, tag="pa"):
    """Confirm the listed proposals, but none that was made after the list was shown."""

    last_proposal_id: int


class ProposeVotingRight(OrganisationCallback, tag="pg"):
    """Propose a vote for an observer."""


class PendingResponsesCallback(Callback):
    """Base of the callbacks about responses still expected from organisations."""

    kind: ResponseKind
    subject_id: int
    """Id of the meeting, ballot or other subject of that kind."""


class ShowNonResponders(PendingResponsesCallback, tag="so"):
    """List the organisations that have not responded."""


class RemindNonResponders(PendingResponsesCallback, tag="sr"):
    """Send a reminder to those who have not responded."""


class ChooseResponse(PendingResponsesCallback, tag="sp"):
    """Ask which response an organisation gave outside the bot."""

    pending_id: int


class RecordResponse(PendingResponsesCallback, tag="sa"):
    """Ask how a response was received; submitting that form records it."""

    pending_id: int
    answer: Annotated[str, 11]


class ProposeExclusion(OrganisationCallback, tag="px"):
    """Ask for the reason for an exclusion."""


class SuspendMembership(OrganisationCallback, tag="xs"):
    """Ask for the reason for a suspension."""


class ResumeMembership(OrganisationCallback, tag="xr"):
    """Propose lifting a suspension."""


class AskToLeaveCluster(OrganisationCallback, tag="xq"):
    """Ask for confirmation before `LeaveCluster`."""


class LeaveCluster(OrganisationCallback, tag="xl"):
    """Withdraw the user's organisation from the cluster."""


class ProposeReadmission(OrganisationCallback, tag="xb"):
    """Propose readmitting an excluded or withdrawn organisation."""


class ShowInactiveOrganisations(Callback, tag="xa"):
    """List the suspended, excluded and withdrawn organisations."""


class ShowSignInMethods(Callback, tag="wdd"):
    """Show the user's sign-in methods and where notifications go."""


class LinkEmail(Callback, tag="wda"):
    """Open the form that asks for an email address to link."""


class ChangeOwnName(Callback, tag="wds"):
    """Open the form for the user's display name."""


class SetPreferredChannel(Callback, tag="wdp"):
    channel: Annotated[str, 10]


class LinkTelegram(Callback, tag="wdm"):
    """Let a Telegram account ask for a code to the user's email address, for a short time."""


class AskToUnlink(Callback, tag="wdu"):
    channel: Annotated[str, 10]


class Unlink(Callback, tag="wdx"):
    """Remove the user's sign-in method on a channel."""

    channel: Annotated[str, 10]


class SignOutEverywhere(Callback, tag="wdl"):
    """End all of the user's web sessions."""


class StartApplication(Callback, tag="aa"):
    """Open or resume the form that registers an organisation."""


class StartAnotherApplication(Callback, tag="an"):
    """Open that form even if the user already has an organisation or an application."""


class JoinOrganisation(Callback, tag="aji"):
    """Apply to become another representative of a registered organisation."""

    inn: Annotated[str, 12]
    """The INN that the user typed. An id would let outsiders list the participants.

    Empty for the participant whose name is in the user's open application.
    """


class ClaimOrganisation(Callback, tag="axi"):
    """Apply to replace the representatives of a registered organisation."""

    inn: Annotated[str, 12]
    """Empty to go on applying as a different organisation with a participant's name."""


class ApplicationCallback(Callback):
    """Base of the buttons about one application."""

    application_id: int


class ShowOwnApplication(ApplicationCallback, tag="ao"):
    """Show an application to its applicant."""


class CorrectApplication(ApplicationCallback, tag="ac"):
    """Reopen the form of a returned or withdrawn application."""


class AskToWithdrawApplication(ApplicationCallback, tag="aq"):
    """Ask for confirmation before `WithdrawApplication`."""


class WithdrawApplication(ApplicationCallback, tag="aw"):
    """Withdraw a pending application."""


class WithdrawAndCorrectApplication(ApplicationCallback, tag="ay"):
    """Withdraw a pending application and reopen its form."""


class ReplyToReviewer(ApplicationCallback, tag="ar"):
    """Open the form for replying to the reviewer's question."""


class ShowApplicationQueue(Callback, tag="dq"):
    """List the applications that await a decision."""


class ReviewApplication(ApplicationCallback, tag="do"):
    """Show an application to a reviewer."""


class AcceptApplication(ApplicationCallback, tag="da"):
    """Admit the applicant, or give the first or second approval for that."""


class AcceptAsObserver(ApplicationCallback, tag="dv"):
    """Accept a new organisation without proposing a voting right."""


class AskApplicant(ApplicationCallback, tag="dk"):
    """Open the form for a question to the applicant."""


class ReturnApplication(ApplicationCallback, tag="dr"):
    """Ask what the applicant has to correct."""


class RefuseApplication(ApplicationCallback, tag="dx"):
    """Ask for the reason for a refusal."""


class ShowApplicationScan(ApplicationCallback, tag="ds"):
    """Send the attached power of attorney."""


class ShowOrganisers(Callback, tag="ol"):
    """List the organisers."""


class AskToStepDown(Callback, tag="oq"):
    """Ask for confirmation before giving up the organiser role."""


class StepDown(Callback, tag="od"):
    """Give up the organiser role."""


class GrantableRole(StrEnum):
    """A cluster-wide role that organisers can grant and revoke."""

    SECRETARY = "secretary"
    GUEST = "guest"


class ShowRoleHolders(Callback, tag="oo"):
    """List the secretaries and guests."""


class StartGrantingRole(Callback, tag="oa"):
    """Ask who is to get a role."""

    role: GrantableRole


class RevokeRole(Callback, tag="ot"):
    person_id: int
    role: GrantableRole


class AskToEraseMyData(Callback, tag="pf"):
    """Ask for confirmation before erasing the user's personal data."""


class EraseMyData(Callback, tag="pe"):
    """Withdraw consent and erase the user's personal data."""
