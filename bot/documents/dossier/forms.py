"""Forms for the cluster's type and specialisation, and for its specialised organisation."""

from __future__ import annotations

from bot.documents.dossier.rules import ClusterType
from bot.ui.forms.engine import Form
from bot.ui.forms.questions import choice_question, text_question
from bot.ui.parsing.text import line_parser

MAX_LINE_CHARS = 200
MAX_NUMBER_CHARS = 40

PROFILE_FORM = Form(
    "cluster_profile",
    (
        choice_question("cluster_type", tuple(kind.value for kind in ClusterType)),
        text_question("cluster_specialisation", line_parser(MAX_LINE_CHARS)),
    ),
)

SPECIALISED_ORGANISATION_FORM = Form(
    "specialised_org",
    (
        text_question("specialised_organisation", line_parser(MAX_LINE_CHARS)),
        text_question("registration_number", line_parser(MAX_NUMBER_CHARS), optional=True),
    ),
)
