"""Button callbacks of the people domain."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.people.organisations.rules import Detail, Field
from bot.ui.callbacks import Callback
from bot.ui.i18n import Language
from bot.ui.pending_responses import Matter

CODE_LENGTH = 22


class ChooseLanguage(Callback, tag="el"):
    """A stranger's language; nothing is stored yet, so a code they came with travels along."""

    language: Language
    code: Annotated[str, CODE_LENGTH]


class Agree(Callback, tag="ea"):
    """Consent to the processing of personal data."""

    language: Language
    code: Annotated[str, CODE_LENGTH]


class NotMe(Callback, tag="ew"):
    """I am not the person who is said to come by this address."""

    language: Language


class Decline(Callback, tag="ed"):
    """No consent: nothing is stored."""

    language: Language
    code: Annotated[str, CODE_LENGTH]


class OpenInvitations(Callback, tag="jl"):
    """The links of an organisation, from a page on."""

    organisation_id: int
    page: int


class Invite(Callback, tag="jn"):
    """Make a link for a contact of an organisation, or with 0 for any of its people."""

    organisation_id: int
    contact_id: int


class InviteAll(Callback, tag="ja"):
    """Make a link for every participant for whom nobody acts."""


class InviteOrganiser(Callback, tag="jg"):
    """Make a link for one more organiser."""


class OpenInvitation(Callback, tag="jo"):
    invitation_id: int


class Revoke(Callback, tag="jr"):
    """Let nobody come by a link any more."""

    invitation_id: int


class ConfirmOrganiser(Callback, tag="jy"):
    """Say that the one who came by a link is the one who was invited."""

    invitation_id: int


class DeclineOrganiser(Callback, tag="jz"):
    """Say that somebody else has come by the link."""

    invitation_id: int


class Accept(Callback, tag="jc"):
    """Accept an invitation; for a contact that says: it is me."""

    code: Annotated[str, CODE_LENGTH]


class AcceptAsAnother(Callback, tag="jb"):
    """Accept an invitation that was made for a colleague."""

    code: Annotated[str, CODE_LENGTH]


class AskToErase(Callback, tag="jq"):
    """Ask to erase what a card says of the contact for whom a link is."""

    code: Annotated[str, CODE_LENGTH]


class Erase(Callback, tag="je"):
    code: Annotated[str, CODE_LENGTH]


class OpenMine(Callback, tag="go"):
    """My organisation, or my application for one."""


class OpenCard(Callback, tag="gc"):
    organisation_id: int


class OpenRepresentatives(Callback, tag="gr"):
    organisation_id: int


class OpenMandate(Callback, tag="gm"):
    """One representative, and what can be done about the mandate."""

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
    """Say what the organisation needs from others."""

    organisation_id: int


class CorrectCard(Callback, tag="za"):
    """Choose which line of an organisation's card is wrong."""

    organisation_id: int


class CorrectLine(Callback, tag="zl"):
    """Say what it shall read."""

    organisation_id: int
    field: Field


class SetLine(Callback, tag="zs"):
    """Give it one of the values that stand on buttons."""

    organisation_id: int
    field: Field
    value: Annotated[str, 17]


class PutBack(Callback, tag="zr"):
    """Let a line say again what it said before a correction."""

    amendment_id: int


class OpenAmendment(Callback, tag="zo"):
    """A correction that waits for an organiser, or what became of it."""

    amendment_id: int


class AcceptAmendments(Callback, tag="zy"):
    amendment_id: int


class Refuse(Callback, tag="zn"):
    """Ask why."""

    amendment_id: int


class OpenList(Callback, tag="pl"):
    """The participants, from a page on."""

    page: int


class OpenParticipant(Callback, tag="pc"):
    organisation_id: int


class OpenSearch(Callback, tag="ps"):
    """What a search has found, from a page on."""

    search_id: int
    page: int


class ChooseRole(Callback, tag="pr"):
    """The cluster roles, to look among one of them."""

    search_id: int


class OfRole(Callback, tag="po"):
    """The same search among one cluster role; "" is all of them."""

    search_id: int
    cluster_role: Annotated[str, 17]


class WhoNeeds(Callback, tag="pw"):
    """Who needs what an organisation of one's own offers."""

    organisation_id: int


class WhoOffers(Callback, tag="pt"):
    """Who offers what it needs."""

    organisation_id: int


class AskForContact(Callback, tag="ya"):
    """Ask the people of a participant to get in touch."""

    organisation_id: int


class OpenRequest(Callback, tag="yr"):
    """A request to one's own organisation, as it stands."""

    acquaintance_id: int


class GiveContact(Callback, tag="yg"):
    """Let whoever asked have one's own name, telephone and e-mail address."""

    acquaintance_id: int


class NotNow(Callback, tag="yn"):
    acquaintance_id: int


class SendList(Callback, tag="va"):
    """Ask for a list of participants."""


class TakeTemplate(Callback, tag="vb"):
    """The empty list, with an example."""


class OfUpload(Callback):
    upload_id: int


class OpenUpload(OfUpload, tag="vc"):
    """What a list would change now."""


class TakeCheck(OfUpload, tag="vd"):
    """Everything that was found in a list, as a file."""


class KeepList(OfUpload, tag="ve"):
    """Let the new organisations in, and with `renews` change the cards of the others."""

    renews: int
    mark: Annotated[str, 12]


class DropList(OfUpload, tag="vf"):
    """Load nothing."""


class OpenRest(OfUpload, tag="vk"):
    """What a list would change without the rows in which there are mistakes."""


class ProposeVotes(OfUpload, tag="vg"):
    """Propose that the organisations of a list get a vote."""


class LeaveObservers(OfUpload, tag="vh"):
    """Let the organisations of a list take part without a vote."""


class OpenTables(Callback, tag="vi"):
    """What there is as a spreadsheet."""


class TakeTable(Callback, tag="vj"):
    name: Annotated[str, 20]


class StatePower(Callback, tag="ha"):
    """Say by what right one acts for an organisation: head, or a new power of attorney."""

    organisation_id: int


class OpenPower(Callback, tag="ho"):
    """What somebody stated, to whoever checks it."""

    power_id: int


class OpenPowerScan(Callback, tag="hs"):
    power_id: int


class AcceptPower(Callback, tag="hy"):
    power_id: int


class RefusePower(Callback, tag="hn"):
    """Ask why."""

    power_id: int


class OpenEnding(Callback, tag="he"):
    """Whose power of attorney has run out or will soon."""


class CorrectDetails(Callback, tag="zd"):
    """Choose what is wrong about a person on a card."""

    representative_id: int


class CorrectDetail(Callback, tag="zt"):
    representative_id: int
    detail: Detail


class EndMandate(Callback, tag="ge"):
    """Ask why somebody is not to act for an organisation any more."""

    organisation_id: int
    representative_id: int


class GiveBack(Callback, tag="gb"):
    """Let an ended mandate hold again."""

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
    """A second organiser agrees."""

    organisation_id: int
    proposal_id: int


class Drop(Callback, tag="pn"):
    organisation_id: int
    proposal_id: int


class OpenVotes(Callback, tag="pv"):
    """The new organisations whose vote waits for a second organiser."""


class ConfirmVotes(Callback, tag="pa"):
    """Confirm all that were listed, up to the proposal with this id."""

    last: int


class ProposeVote(Callback, tag="pg"):
    """Propose that an observer gets a vote."""

    organisation_id: int


class OnMatter(Callback):
    """Whatever is pressed about answers to one thing."""

    matter: Matter
    subject: int


class OpenSilent(OnMatter, tag="so"):
    """Who has not answered."""

    page: int


class RemindSilent(OnMatter, tag="sr"):
    """Remind them, at once."""


class ChooseOwed(OnMatter, tag="sc"):
    """Ask whose answer is to be entered."""

    page: int


class ChooseAnswer(OnMatter, tag="sp"):
    """Ask what somebody answered."""

    owed_id: int


class EnterAnswer(OnMatter, tag="sa"):
    """Ask how the answer came, and keep it."""

    owed_id: int
    answer: Annotated[str, 11]


class Exclude(Callback, tag="px"):
    """Propose to exclude an organisation: ask why."""

    organisation_id: int


class Suspend(Callback, tag="xs"):
    """Ask why the part of an organisation rests."""

    organisation_id: int


class Resume(Callback, tag="xr"):
    organisation_id: int


class AskToLeave(Callback, tag="xq"):
    organisation_id: int


class LeaveCluster(Callback, tag="xl"):
    organisation_id: int


class ProposeReturn(Callback, tag="xb"):
    """Propose that an organisation that is out takes part again."""

    organisation_id: int


class OpenAbsent(Callback, tag="xa"):
    """The organisations that do not take part now."""

    page: int


class OpenDoors(Callback, tag="wdd"):
    """By which doors I come."""


class AllowMail(Callback, tag="wda"):
    """Let whoever reads my e-mail in as me."""


class NotMine(Callback, tag="wdn"):
    """Somebody else asked to come in as me."""


class AskInChat(Callback, tag="wdc"):
    """I came by e-mail and have taken part by Telegram before."""


class ComeBack(Callback, tag="wdk"):
    """I have answered in the chat that it is me."""


class SayName(Callback, tag="wds"):
    """I am called otherwise."""


class Prefer(Callback, tag="wdp"):
    """Send me messages by this door."""

    channel: Annotated[str, 10]


class MakeCode(Callback, tag="wdm"):
    """Connect Telegram."""


class Join(Callback, tag="wdj"):
    """It was me who came by e-mail, too: let us be one."""

    code: Annotated[str, CODE_LENGTH]


class LogOut(Callback, tag="wdl"):
    """Log me out of the pages everywhere."""


class Apply(Callback, tag="aa"):
    """Register an organisation; where that form is open already, it goes on."""


class ApplyForAnother(Callback, tag="an"):
    """Register one more organisation, by somebody who acts for one already."""


class AskToJoin(Callback, tag="aj"):
    organisation_id: int


class Claim(Callback, tag="ax"):
    """Apply for an organisation that somebody else represents: organisers decide whose it is."""

    organisation_id: int


class OpenApplication(Callback, tag="ao"):
    application_id: int


class Correct(Callback, tag="ac"):
    """Correct a returned or withdrawn application and send it again."""

    application_id: int


class AskToWithdraw(Callback, tag="aq"):
    application_id: int


class Withdraw(Callback, tag="aw"):
    application_id: int


class WithdrawToCorrect(Callback, tag="ay"):
    """Take an application back and open its form with everything that was answered."""

    application_id: int


class GiveReply(Callback, tag="ar"):
    """Answer the question of whoever decides, or add to the answer."""

    application_id: int


class OpenQueue(Callback, tag="dq"):
    """The applications that wait, from a page on."""

    page: int


class Open(Callback, tag="do"):
    application_id: int


class AcceptDeciding(Callback, tag="da"):
    application_id: int


class AcceptObserving(Callback, tag="dv"):
    """Accept an organisation as an observer, without a vote."""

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
    """The list of organisers."""


class AskToStepDown(Callback, tag="oq"):
    """Ask to be an organiser no more."""


class StepDown(Callback, tag="od"):
    """Be an organiser no more."""


class Given(StrEnum):
    """The roles that organisers give."""

    SECRETARY = "secretary"
    GUEST = "guest"


class ListRoles(Callback, tag="oo"):
    """Who is a secretary, and who a guest."""


class GiveRole(Callback, tag="oa"):
    """Give somebody a role; it asks to whom."""

    role: Given


class OpenHolder(Callback, tag="oh"):
    """Somebody with a role, who may lose it."""

    person_id: int
    role: Given


class TakeRole(Callback, tag="ot"):
    """Take a role back."""

    person_id: int
    role: Given


class AskToForget(Callback, tag="pf"):
    """Ask for erasure."""


class Forget(Callback, tag="pe"):
    """Erase now."""
