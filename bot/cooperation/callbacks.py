"""Button data for links, needs, introductions and joint projects."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowCooperation(Callback, tag="coo"):
    """Show the start screen of the section."""


class OrganisationCallback(Callback):
    """Base class of the callbacks that start with an organisation."""

    organisation_id: int


class StartContactRequest(OrganisationCallback, tag="ya"):
    """Open the form that asks a participant for contact details."""


class ContactRequestCallback(Callback):
    """Base class of the callbacks that refer to one contact request."""

    contact_request_id: int


class ShowContactRequest(ContactRequestCallback, tag="yr"):
    """Show a contact request sent to the user's organisation."""


class AcceptContactRequest(ContactRequestCallback, tag="yg"):
    """Share the user's name, position, phone and email with the requester."""


class DeclineContactRequest(ContactRequestCallback, tag="yn"):
    """Decline for now; the request can still be accepted."""


class ChooseLinkPartner(OrganisationCallback, tag="clp"):
    """List the participants with which the user's organisation can state a link."""


class StartLink(OrganisationCallback, tag="cls"):
    """Open the form that states a link of the user's organisation with a partner."""

    partner_id: int


class ShowLinks(OrganisationCallback, tag="cll"):
    """Show the links of one organisation, with the map around it."""


class LinkCallback(Callback):
    """Base class of the callbacks that refer to one link."""

    link_id: int


class ShowLink(LinkCallback, tag="clk"):
    """Show a link's card."""


class ConfirmLink(LinkCallback, tag="cly"):
    """Agree to the other side's statement."""

    version: int


class DeclineLink(LinkCallback, tag="cln"):
    version: int


class ActivateLink(LinkCallback, tag="cla"):
    """Ask the other side to agree that a planned link has become active."""


class AskToEndLink(LinkCallback, tag="clq"):
    """Ask for confirmation before `EndLink`."""


class EndLink(LinkCallback, tag="clx"):
    """End a link, or withdraw an unanswered one."""


class EditLinkContract(LinkCallback, tag="clc"):
    """Open the form for the number and date of a link's contract."""


class DeclareShare(OrganisationCallback, tag="clh"):
    """Open the form for the share of the organisation's output that is used in the cluster."""


class StartLinkSurvey(Callback, tag="clu"):
    """Open the form that asks everybody for their links, or moves the open survey's date."""


class ReportNoMoreLinks(OrganisationCallback, tag="clo"):
    """Answer the open survey without stating anything."""


class ShowConnectedness(Callback, tag="clm"):
    """Show the figures and the map of the whole cluster."""


class DownloadLinkMatrix(Callback, tag="cld"):
    """Send the matrix of confirmed links as XLSX."""


class ShowBenchmarks(Callback, tag="clb"):
    """Compare the declared shares with the benchmarks."""


class EditBenchmarks(Callback, tag="cle"):
    """Open the form for the benchmarks and the date on which they were checked."""


class ShowNeeds(Callback, tag="cnl"):
    """Show the board of all needs."""


class ChooseNeedOwner(Callback, tag="cno"):
    """Ask which organisation a new need belongs to."""


class AddNeed(OrganisationCallback, tag="cna"):
    """Open the form for new needs on an organisation's card."""


class ProjectCallback(Callback):
    """Base class of the callbacks that refer to one project."""

    project_id: int


class AddProjectNeed(ProjectCallback, tag="cnp"):
    """Open the form for new needs of a project."""


class ShowNeed(OrganisationCallback, tag="cns"):
    """Show a need of an organisation or of a project that it leads, with likely partners."""

    fingerprint: int


class CloseNeed(OrganisationCallback, tag="cnc"):
    """Remove a need from its card or project."""

    fingerprint: int


class ShowProjects(Callback, tag="cpl"):
    """List the joint projects."""


class ChooseProjectLead(Callback, tag="cpo"):
    """Ask which organisation leads a new project."""


class CreateProject(OrganisationCallback, tag="cpc"):
    """Open the form for a project that this organisation leads."""


class ShowProject(ProjectCallback, tag="cps"):
    """Show a project's card."""


class EditProject(ProjectCallback, tag="cpe"):
    """Open the form with a project's details."""


class AddProjectMilestone(ProjectCallback, tag="cpm"):
    """Open the form for a milestone of a project."""


class DownloadPassport(ProjectCallback, tag="cpp"):
    """Send a project's passport as DOCX."""


class DraftPriorityBallot(Callback, tag="cpb"):
    """Draft a ballot that ranks the projects."""


class ShowProjectRoles(ProjectCallback, tag="cpt"):
    """List a project's participants and, for the parties, the unanswered proposals."""


class ChooseProjectInvitee(ProjectCallback, tag="cpw"):
    """Ask which organisation to invite."""


class InviteToProject(ProjectCallback, tag="cpi"):
    """Ask for the role in which an organisation is invited."""

    organisation_id: int


class AskToJoinProject(ProjectCallback, tag="cpj"):
    """Ask for the role that the user's organisation wants."""

    organisation_id: int


class ProjectRoleCallback(Callback):
    """Base class of the callbacks that refer to one role in a project."""

    project_role_id: int


class ShowProjectRole(ProjectRoleCallback, tag="cpr"):
    """Show a role with what the user may do about it."""


class ConfirmProjectRole(ProjectRoleCallback, tag="cpy"):
    """Accept an invitation or a request to join."""


class DeclineProjectRole(ProjectRoleCallback, tag="cpn"):
    """Decline an invitation or a request to join."""


class AskToEndProjectRole(ProjectRoleCallback, tag="cpq"):
    """Ask for confirmation before `EndProjectRole`."""


class EndProjectRole(ProjectRoleCallback, tag="cpx"):
    """Leave a project, remove a participant or withdraw a proposal."""


class MakeProjectLead(ProjectRoleCallback, tag="cph"):
    """Hand a project over to one of its participants."""
