"""Button data for links, needs, introductions and joint projects."""

from __future__ import annotations

from bot.ui.callbacks import Callback


class ShowCooperation(Callback, tag="coo"):
    """Show the start screen of the section."""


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


class EndProjectRole(Callback, tag="cpx"):
    """Leave a project, remove a participant or withdraw a proposal."""

    project_role_id: int


class MakeProjectLead(Callback, tag="cph"):
    """Hand a project over to one of its participants."""

    project_role_id: int
