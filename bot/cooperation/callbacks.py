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
