"""Button callbacks of the people domain."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated

from bot.features.people.models import OrganisationStatus
from bot.framework.callbacks import Callback
from bot.framework.i18n import Language

MAX_CODE_CHARS = 22
Code = Annotated[str, MAX_CODE_CHARS]
Channel = Annotated[str, 8]
ClusterRole = Annotated[str, 20]


# Organisations


class Place(StrEnum):
    """The screen that a button is on, and to which it returns."""

    CARD = "c"
    TABLE = "t"


class ShowDirectory(Callback, tag="ps"):
    pass


class Selection(StrEnum):
    """A part of the register. Only staff have the last two."""

    ALL = "all"
    OBSERVERS = "observers"
    NOT_JOINED = "not-joined"
    FORMER = "former"


class FilterDirectory(Callback, tag="psonly"):
    selection: Selection


class WriteToSelection(Callback, tag="psw"):
    """Begin an announcement to the participants in a part of the register."""

    selection: Selection


class ShowOrganisation(Callback, tag="org"):
    organisation_id: int


class ShowMyOrganisation(Callback, tag="myorg"):
    pass


class AddAfterMessage(Callback, tag="orgtyped"):
    inbox_item_id: int


class NewOrganisation(Callback, tag="neworg"):
    pass


class ChangeStatus(Callback, tag="status"):
    """Open the form, which also asks for a reason."""

    organisation_id: int


class SetStatus(Callback, tag="setst"):
    organisation_id: int
    status: OrganisationStatus


class SetClusterRole(Callback, tag="setrole"):
    organisation_id: int
    cluster_role: ClusterRole


class ChooseSurvivor(Callback, tag="dup"):
    """List the participants into which a duplicate can be merged."""

    organisation_id: int


class MergeOrganisations(Callback, tag="merge"):
    organisation_id: int
    survivor_id: int


class ShowActivity(Callback, tag="activity"):
    pass


# Listings


class ShowPeople(Callback, tag="orgppl"):
    """List an organisation's people in a chat. A page has them on its card."""

    organisation_id: int


class ShowListing(Callback, tag="lst"):
    listing_id: int


class NewListing(Callback, tag="newlst"):
    organisation_id: int


class ReplaceListing(Callback, tag="replst"):
    listing_id: int


class MakeMain(Callback, tag="main"):
    listing_id: int
    place: Place


class ChooseSamePerson(Callback, tag="dupp"):
    """List the people who may be the same as a listing's holder."""

    listing_id: int


class MergePeople(Callback, tag="mergep"):
    listing_id: int
    person_id: int
    """The person who remains."""


class ShowNotJoined(Callback, tag="notjoined"):
    pass


class WelcomeEverybody(Callback, tag="welall"):
    """Send the welcome to all who have an email and have not had it."""


class Welcome(Callback, tag="welone"):
    listing_id: int


class Invite(Callback, tag="inv"):
    listing_id: int


class InviteEverybody(Callback, tag="invall"):
    """Make a file of invitations for all who have not joined."""


class TakeInvitation(Callback, tag="take"):
    code: Code


# Accounts


class ShowConsent(Callback, tag="el"):
    """Show the greeting and the consent request in a language."""

    language: Language
    code: Code
    """The /start code, or "". The button carries it because nothing is stored before consent."""


class GiveConsent(Callback, tag="ea"):
    """Consent to the processing of personal data."""

    language: Language
    code: Code


class DeclineConsent(Callback, tag="ed"):
    language: Language
    code: Code


class ShowAccount(Callback, tag="account"):
    pass


class AddEmail(Callback, tag="addmail"):
    """Ask for an address, then for the code sent to it."""


class EnterCode(Callback, tag="code"):
    """Show the question about the code, which is typed."""


class EditOwnName(Callback, tag="ownname"):
    pass


class PassAddress(Callback, tag="passaddr"):
    """Give a person the address of somebody else, which they have proved."""

    person_id: int


class LeaveAddress(Callback, tag="leaveaddr"):
    """Leave that address with its owner."""

    person_id: int


class AllowJoining(Callback, tag="sameaddr"):
    """Say that the person is its owner after all."""

    person_id: int


class RemoveAddress(Callback, tag="rmaddr"):
    channel: Channel


class SignOutEverywhere(Callback, tag="signout"):
    pass


class OpenWebsite(Callback, tag="website"):
    """Make a single-use link that signs the user in."""


# Organisers


class ShowOrganisers(Callback, tag="staff"):
    pass


class AddOrganiser(Callback, tag="staffadd"):
    pass


class ChooseOrganiser(Callback, tag="staffpick"):
    pass


class InviteOrganiser(Callback, tag="stafflink"):
    pass


class RemoveOrganiser(Callback, tag="staffend"):
    person_id: int


class ReturnAsOrganiser(Callback, tag="staffback"):
    pass


# Spreadsheets

ExportName = Annotated[str, 30]


class ExportParticipants(Callback, tag="export"):
    """List the spreadsheets that can be downloaded."""


class DownloadExport(Callback, tag="table"):
    name: ExportName


# Applications


class StartApplication(Callback, tag="apply"):
    pass


class ShowApplications(Callback, tag="applications"):
    """Show staff the pending applications, and an applicant their own."""


class InviteApplicants(Callback, tag="apinv"):
    """Show an invitation to apply, for staff to forward."""


class ShowApplication(Callback, tag="aps"):
    application_id: int


class WithdrawApplication(Callback, tag="apw"):
    application_id: int


class WriteToApplicant(Callback, tag="apm"):
    application_id: int


class ShowWaysToAccept(Callback, tag="apo"):
    application_id: int


class Admission(StrEnum):
    """What accepting an application does with its organisation."""

    NEW_VOTER = "v"
    NEW_OBSERVER = "o"
    EXISTING = "e"
    """Add no organisation, but complete the one that is already there. The applicant may vote."""
    EXISTING_AS_CONTACT = "c"
    """The same, but the applicant only gets its messages."""
    RETURNING_OBSERVER = "r"
    """The same for a former participant, which comes back without a vote."""


class AcceptApplication(Callback, tag="apa"):
    application_id: int
    version: int
    match_id: int
    """The existing organisation that the card named as the same one; 0 if it named none."""
    admission: Admission


class AcceptForParticipant(Callback, tag="app"):
    """Ask for which participant to list the applicant."""

    application_id: int
    version: int


class AcceptAsListed(Callback, tag="apls"):
    """Ask which of the listed people the applicant is."""

    application_id: int
    version: int


class RefuseApplication(Callback, tag="apr"):
    application_id: int
    version: int


# Personal data


class ShowMyData(Callback, tag="mydata"):
    """Give the file with all that is stored about the user."""


class AskToEraseMyData(Callback, tag="pf"):
    pass


class EraseMyData(Callback, tag="pe"):
    pass


class ShowEverybody(Callback, tag="everybody"):
    """List all whose data is stored."""


class ErasePerson(Callback, tag="erase"):
    person_id: int


class ShowErasureFindings(Callback, tag="leftover"):
    """List the texts that erasures have left for staff to judge."""


class CloseErasureFindings(Callback, tag="leftdone"):
    number: int
    """The id of the last finding that the page was made from."""
