"""Button data for links, needs, introductions and joint projects."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowCooperation(Callback, tag="coo"):
    """Show the start screen of the section."""


class StartContactRequest(Callback, tag="ya"):
    """Open the form that asks a participant for contact details."""

    organisation_id: int


class ShowContactRequest(Callback, tag="yr"):
    """Show a contact request sent to the user's organisation."""

    contact_request_id: int


class AcceptContactRequest(Callback, tag="yg"):
    """Share the user's name, position, phone and email with the requester."""

    contact_request_id: int


class DeclineContactRequest(Callback, tag="yn"):
    contact_request_id: int


class ChooseLinkPartner(Callback, tag="clp"):
    """List the participants with which the user's organisation can state a link."""

    organisation_id: int


class StartLink(Callback, tag="cls"):
    """Open the form that states a link of the user's organisation with a partner."""

    organisation_id: int
    partner_id: int


class ShowLinks(Callback, tag="cll"):
    """Show the links of one organisation, with the map around it."""

    organisation_id: int


class ShowLink(Callback, tag="clk"):
    link_id: int


class ConfirmLink(Callback, tag="cly"):
    """Agree to the other side's statement."""

    link_id: int
    version: int


class DeclineLink(Callback, tag="cln"):
    link_id: int
    version: int


class ActivateLink(Callback, tag="cla"):
    """Ask the other side to agree that a planned link has become active."""

    link_id: int


class AskToEndLink(Callback, tag="clq"):
    link_id: int


class EndLink(Callback, tag="clx"):
    link_id: int


class EditLinkContract(Callback, tag="clc"):
    link_id: int


class DeclareShare(Callback, tag="clh"):
    """Open the form for the share of the organisation's output that is used in the cluster."""

    organisation_id: int


class StartLinkSurvey(Callback, tag="clu"):
    """Open the form that asks everybody for their links, or moves the open survey's date."""


class ReportNoMoreLinks(Callback, tag="clo"):
    """Answer the open survey without stating anything."""

    organisation_id: int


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


class AddNeed(Callback, tag="cna"):
    """Open the form for new needs on an organisation's card."""

    organisation_id: int


class AddProjectNeed(Callback, tag="cnp"):
    """Open the form for new needs of a project."""

    project_id: int


class ShowNeed(Callback, tag="cns"):
    """Show a need of an organisation or of a project that it leads, with likely partners."""

    organisation_id: int
    fingerprint: int


class CloseNeed(Callback, tag="cnc"):
    """Remove a need from its card or project."""

    organisation_id: int
    fingerprint: int


class ShowProjects(Callback, tag="cpl"):
    """List the joint projects."""


class ChooseProjectLead(Callback, tag="cpo"):
    """Ask which organisation leads a new project."""


class CreateProject(Callback, tag="cpc"):
    """Open the form for a project that this organisation leads."""

    organisation_id: int


class ShowProject(Callback, tag="cps"):
    """Show a project's card."""

    project_id: int


class EditProject(Callback, tag="cpe"):
    """Open the form with a project's details."""

    project_id: int


class AddProjectMilestone(Callback, tag="cpm"):
    """Open the form for a milestone of a project."""

    project_id: int


class DownloadPassport(Callback, tag="cpp"):
    """Send a project's passport as DOCX."""

    project_id: int


class DraftPriorityBallot(Callback, tag="cpb"):
    """Draft a ballot that ranks the projects."""


class ShowProjectRoles(Callback, tag="cpt"):
    """List a project's participants and, for the parties, the unanswered proposals."""

    project_id: int


class ChooseProjectInvitee(Callback, tag="cpw"):
    """Ask which organisation to invite."""

    project_id: int


class InviteToProject(Callback, tag="cpi"):
    """Ask for the role in which an organisation is invited."""

    project_id: int
    organisation_id: int


class AskToJoinProject(Callback, tag="cpj"):
    """Ask for the role that the user's organisation wants."""

    project_id: int
    organisation_id: int


class ShowProjectRole(Callback, tag="cpr"):
    """Show a role with what the user may do about it."""

    project_role_id: int


class ConfirmProjectRole(Callback, tag="cpy"):
    """Accept an invitation or a request to join."""

    project_role_id: int


class DeclineProjectRole(Callback, tag="cpn"):
    """Decline an invitation or a request to join."""

    project_role_id: int


class AskToEndProjectRole(Callback, tag="cpq"):
    """Ask for confirmation before `EndProjectRole`."""

    project_role_id: int


class EndProjectRole(Callback, tag="cpx"):
    """Leave a project, remove a participant or withdraw a proposal."""

    project_role_id: int


class MakeProjectLead(Callback, tag="cph"):
    """Hand a project over to one of its participants."""

    project_role_id: int
