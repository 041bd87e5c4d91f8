"""Button callbacks of the people domain. Tags and field order are stored in sent buttons."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.people.organisations.rules import Detail, Field
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language
from bot.ui.pending_responses import Matter

CODE_LENGTH = 22


class ChooseLanguage(Callback, tag="el"):
    """Show the greeting and the consent request in a language."""

    language: Language
    code: Annotated[str, CODE_LENGTH]
    """The /start code, or "". The button carries it because nothing is stored before consent."""


class Agree(Callback, tag="ea"):
    """Consent to the processing of personal data."""

    language: Language
    code: Annotated[str, CODE_LENGTH]


class NotMe(Callback, tag="ew"):
    """Deny being the person with whom the sender's address is associated."""

    language: Language


class Decline(Callback, tag="ed"):
    language: Language
    code: Annotated[str, CODE_LENGTH]


class OpenInvitations(Callback, tag="jl"):
    organisation_id: int
    page: int


class Invite(Callback, tag="jn"):
    organisation_id: int
    contact_id: int
    """Representative id of the contact to invite; 0 for anyone from the organisation."""


class InviteAll(Callback, tag="ja"):
    """Create an invitation link for every participant that has no representative."""


class InviteOrganiser(Callback, tag="jg"):
    """Create an invitation link for a new organiser."""


class OpenInvitation(Callback, tag="jo"):
    invitation_id: int


class Revoke(Callback, tag="jr"):
    invitation_id: int


class ConfirmOrganiser(Callback, tag="jy"):
    """Confirm that an organiser invitation was accepted by the intended person."""

    invitation_id: int


class DeclineOrganiser(Callback, tag="jz"):
    """Report that an organiser invitation was accepted by the wrong person."""

    invitation_id: int


class Accept(Callback, tag="jc"):
    """Accept an invitation, as the contact that it names if it names one."""

    code: Annotated[str, CODE_LENGTH]


class AcceptAsAnother(Callback, tag="jb"):
    """Accept an invitation that was addressed to a colleague."""

    code: Annotated[str, CODE_LENGTH]


class AskToErase(Callback, tag="jq"):
    code: Annotated[str, CODE_LENGTH]


class Erase(Callback, tag="je"):
    """Erase the personal data of the contact that an invitation names."""

    code: Annotated[str, CODE_LENGTH]


class OpenMine(Callback, tag="go"):
    """Show the user's organisation, or their application if they have none."""


class OpenCard(Callback, tag="gc"):
    """Show an organisation's card to one of its own people."""

    organisation_id: int


class OpenRepresentatives(Callback, tag="gr"):
    organisation_id: int


class OpenMandate(Callback, tag="gm"):
    """Show one representative and the actions available for their mandate."""

    organisation_id: int
    representative_id: int


class OpenHistory(Callback, tag="gh"):
    organisation_id: int


class AskToHandOver(Callback, tag="gq"):
    organisation_id: int
    representative_id: int


class HandOver(Callback, tag="gv"):
    organisation_id: int
    representative_id: int


class TellNeeds(Callback, tag="gn"):
    """Edit what an organisation needs from other participants."""

    organisation_id: int


class CorrectCard(Callback, tag="za"):
    organisation_id: int


class CorrectLine(Callback, tag="zl"):
    organisation_id: int
    field: Field


class SetLine(Callback, tag="zs"):
    """Set a field that has a fixed list of values."""

    organisation_id: int
    field: Field
    value: Annotated[str, 17]


class PutBack(Callback, tag="zr"):
    amendment_id: int


class OpenAmendment(Callback, tag="zo"):
    amendment_id: int


class AcceptAmendments(Callback, tag="zy"):
    amendment_id: int


class Refuse(Callback, tag="zn"):
    amendment_id: int


class OpenList(Callback, tag="pl"):
    """Show a page of the directory of participants."""

    page: int


class OpenParticipant(Callback, tag="pc"):
    organisation_id: int


class OpenSearch(Callback, tag="ps"):
    """Show a page of a saved directory search; `search_id` 0 lists all participants."""

    search_id: int
    page: int


class ChooseRole(Callback, tag="pr"):
    """Show the cluster roles by which a search can be narrowed."""

    search_id: int


class OfRole(Callback, tag="po"):
    """Repeat a search within one cluster role; an empty role removes the filter."""

    search_id: int
    cluster_role: Annotated[str, 17]


class WhoNeeds(Callback, tag="pw"):
    """Find participants that need what the user's organisation offers."""

    organisation_id: int


class WhoOffers(Callback, tag="pt"):
    """Find participants that offer what the user's organisation needs."""

    organisation_id: int


class AskForContact(Callback, tag="ya"):
    """Open the form that asks a participant for contact details."""

    organisation_id: int


class OpenRequest(Callback, tag="yr"):
    """Show a contact request sent to the user's organisation."""

    acquaintance_id: int


class GiveContact(Callback, tag="yg"):
    """Share the user's name, position, phone and email with the requester."""

    acquaintance_id: int


class NotNow(Callback, tag="yn"):
    acquaintance_id: int


class SendList(Callback, tag="va"):
    """Open the form for uploading a spreadsheet of participants."""


class TakeTemplate(Callback, tag="vb"):
    """Download a blank participants spreadsheet with one example row."""


class OfUpload(Callback):
    upload_id: int


class OpenUpload(OfUpload, tag="vc"):
    """Show the errors, import preview or outcome of an uploaded spreadsheet."""


class TakeCheck(OfUpload, tag="vd"):
    """Download all errors and planned changes of an upload as a spreadsheet."""


class KeepList(OfUpload, tag="ve"):
    """Import an uploaded spreadsheet as previewed."""

    renews: int
    """1 to update existing organisations as well, 0 to only add new ones."""
    mark: Annotated[str, 12]
    """`ImportPlan.fingerprint` of the preview that the user saw."""


class DropList(OfUpload, tag="vf"):
    """Discard an uploaded spreadsheet without importing it."""


class OpenRest(OfUpload, tag="vk"):
    """Preview an import that skips the rows with errors."""


class ProposeVotes(OfUpload, tag="vg"):
    """Propose voting rights for organisations imported from the command line."""


class LeaveObservers(OfUpload, tag="vh"):
    """Leave organisations imported from the command line without voting rights."""


class OpenTables(Callback, tag="vi"):
    """List the available spreadsheet exports."""


class TakeTable(Callback, tag="vj"):
    name: Annotated[str, 20]


class StatePower(Callback, tag="ha"):
    """Open the form for declaring oneself the head or submitting a power of attorney."""

    organisation_id: int


class OpenPower(Callback, tag="ho"):
    """Show an authority claim to a reviewer."""

    power_id: int


class OpenPowerScan(Callback, tag="hs"):
    power_id: int


class AcceptPower(Callback, tag="hy"):
    power_id: int


class RefusePower(Callback, tag="hn"):
    """Ask for the reason for rejecting an authority claim."""

    power_id: int


class OpenEnding(Callback, tag="he"):
    """List powers of attorney that have expired or expire soon."""


class CorrectDetails(Callback, tag="zd"):
    """Ask which of a representative's personal details to edit."""

    representative_id: int


class CorrectDetail(Callback, tag="zt"):
    representative_id: int
    detail: Detail


class EndMandate(Callback, tag="ge"):
    """Ask for the reason for ending a representative's mandate."""

    organisation_id: int
    representative_id: int


class GiveBack(Callback, tag="gb"):
    """Undo the ending of a mandate."""

    ended_id: int


class OpenOffer(Callback, tag="gi"):
    handover_id: int


class TakeVote(Callback, tag="gt"):
    handover_id: int


class DeclineVote(Callback, tag="gw"):
    handover_id: int


class TakeOfferBack(Callback, tag="gk"):
    handover_id: int


class Confirm(Callback, tag="py"):
    organisation_id: int
    proposal_id: int


class Drop(Callback, tag="pn"):
    organisation_id: int
    proposal_id: int


class OpenVotes(Callback, tag="pv"):
    """List the voting rights that await the user's second approval."""


class ConfirmVotes(Callback, tag="pa"):
    """Confirm the listed proposals, but none that was made after the list was shown."""

    last: int


class ProposeVote(Callback, tag="pg"):
    organisation_id: int


class OnMatter(Callback):
    """Base of the callbacks about responses still expected from organisations."""

    matter: Matter
    subject: int
    """Id of the meeting, ballot or other subject of that kind."""


class OpenSilent(OnMatter, tag="so"):
    """List the organisations that have not responded."""

    page: int


class RemindSilent(OnMatter, tag="sr"):
    """Send a reminder to those who have not responded."""


class ChooseOwed(OnMatter, tag="sc"):
    """Ask on whose behalf a response is to be recorded."""

    page: int


class ChooseAnswer(OnMatter, tag="sp"):
    """Ask which response an organisation gave outside the bot."""

    owed_id: int


class EnterAnswer(OnMatter, tag="sa"):
    """Ask how a response was received; submitting that form records it."""

    owed_id: int
    answer: Annotated[str, 11]


class Exclude(Callback, tag="px"):
    organisation_id: int


class Suspend(Callback, tag="xs"):
    organisation_id: int


class Resume(Callback, tag="xr"):
    organisation_id: int


class AskToLeave(Callback, tag="xq"):
    organisation_id: int


class LeaveCluster(Callback, tag="xl"):
    organisation_id: int


class ProposeReturn(Callback, tag="xb"):
    organisation_id: int


class OpenAbsent(Callback, tag="xa"):
    page: int


class OpenDoors(Callback, tag="wdd"):
    """Show the user's sign-in methods and where notifications go."""


class AllowMail(Callback, tag="wda"):
    """Allow signing in with the email address from the user's representative details."""


class NotMine(Callback, tag="wdn"):
    """Report that an email sign-in request came from someone else."""


class AskInChat(Callback, tag="wdc"):
    """Ask for an email sign-in to be approved from the existing Telegram account."""


class ComeBack(Callback, tag="wdk"):
    """Continue an email sign-in after approving it in Telegram."""


class SayName(Callback, tag="wds"):
    """Open the form for the user's display name."""


class Prefer(Callback, tag="wdp"):
    channel: Annotated[str, 10]


class MakeCode(Callback, tag="wdm"):
    """Create a single-use link that connects a Telegram account."""


class Join(Callback, tag="wdj"):
    """Merge the user's account with the one that created the link code."""

    code: Annotated[str, CODE_LENGTH]


class LogOut(Callback, tag="wdl"):
    """End all of the user's web sessions."""


class Apply(Callback, tag="aa"):
    """Open or resume the form that registers an organisation."""


class ApplyForAnother(Callback, tag="an"):
    """Open that form even if the user already has an organisation or an application."""


class AskToJoin(Callback, tag="aj"):
    """Apply to become another representative of a registered organisation."""

    organisation_id: int


class Claim(Callback, tag="ax"):
    """Apply to replace the representatives of a registered organisation."""

    organisation_id: int


class OpenApplication(Callback, tag="ao"):
    application_id: int


class Correct(Callback, tag="ac"):
    application_id: int


class AskToWithdraw(Callback, tag="aq"):
    application_id: int


class Withdraw(Callback, tag="aw"):
    application_id: int


class WithdrawToCorrect(Callback, tag="ay"):
    application_id: int


class GiveReply(Callback, tag="ar"):
    application_id: int


class OpenQueue(Callback, tag="dq"):
    page: int


class Open(Callback, tag="do"):
    application_id: int


class AcceptDeciding(Callback, tag="da"):
    application_id: int


class AcceptObserving(Callback, tag="dv"):
    """Accept a new organisation without proposing a voting right."""

    application_id: int


class Ask(Callback, tag="dk"):
    application_id: int


class Return(Callback, tag="dr"):
    application_id: int


class RefuseDeciding(Callback, tag="dx"):
    application_id: int


class OpenScan(Callback, tag="ds"):
    application_id: int


class ListOrganisers(Callback, tag="ol"):
    """List the organisers."""


class AskToStepDown(Callback, tag="oq"):
    """Ask for confirmation before giving up the organiser role."""


class StepDown(Callback, tag="od"):
    """Give up the organiser role."""


class Given(StrEnum):
    """A cluster-wide role that organisers can grant and revoke."""

    SECRETARY = "secretary"
    GUEST = "guest"


class ListRoles(Callback, tag="oo"):
    """List the secretaries and guests."""


class GiveRole(Callback, tag="oa"):
    """Ask who is to get a role."""

    role: Given


class OpenHolder(Callback, tag="oh"):
    """Show a secretary or guest, with a button that revokes the role."""

    person_id: int
    role: Given


class TakeRole(Callback, tag="ot"):
    person_id: int
    role: Given


class AskToForget(Callback, tag="pf"):
    """Ask for confirmation before erasing the user's personal data."""


class Forget(Callback, tag="pe"):
    """Withdraw consent and erase the user's personal data."""
