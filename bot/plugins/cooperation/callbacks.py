"""The buttons of links, needs and projects.

Those for Edit, Delete, History and files serve every record, and are in `bot.framework.records`.
"""

from __future__ import annotations

from bot.framework.callbacks import Callback


class ShowCooperation(Callback, tag="coop"):
    pass


class ShowConnectedness(Callback, tag="map"):
    pass


class DownloadLinkMatrix(Callback, tag="matrix"):
    pass


class StartLinkSurvey(Callback, tag="linkask"):
    pass


class ShowLinks(Callback, tag="links"):
    organisation_id: int


class ShowLink(Callback, tag="link"):
    link_id: int


class NewLink(Callback, tag="newlink"):
    pass


class PasteLinks(Callback, tag="linkrows"):
    pass


class ConfirmLink(Callback, tag="linkyes"):
    link_id: int
    acting_for: int


class DisputeLink(Callback, tag="linkno"):
    link_id: int
    acting_for: int


class ShowNeeds(Callback, tag="needs"):
    pass


class ShowProjects(Callback, tag="projs"):
    pass


class ShowProject(Callback, tag="proj"):
    project_id: int


class NewProject(Callback, tag="newproj"):
    pass


class NewProjectMilestone(Callback, tag="projstep"):
    project_id: int


class LeaveProject(Callback, tag="projout"):
    project_id: int
    acting_for: int
