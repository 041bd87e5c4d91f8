"""The cluster's description: its card, and the form that gives and edits it."""

from __future__ import annotations

import json
from dataclasses import replace

from bot.features.home import callbacks, places, time_zone, views
from bot.features.home.front_page import FRONT_PAGE_PATH
from bot.features.home.models import INN_COUNTRY
from bot.framework.cluster_settings import ClusterSettings
from bot.framework.confirmation import Confirmation
from bot.framework.feature import CommandPlace, Feature
from bot.framework.forms import pickers, questions
from bot.framework.forms.draft import Answers, Control, Draft, FormState
from bot.framework.forms.form import Form
from bot.framework.forms.question_types import Widget
from bot.framework.forms.questions import YES, yes_or_no
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.views import answer_facts
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.problems import Problem
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Block, Button, Facts, Heading, Screen, Text, screen
from bot.lib.parsing.text import line_parser, paragraph_parser
from bot.lib.refusal import Refusal
from bot.lib.vocabulary.organisations import DEFAULT_CLUSTER_NAME

MAX_LOGO_MEGABYTES = 2
MAX_FRONT_TEXT_CHARS = 1500

NAME = "cluster_name"
ZONE = "cluster_zone"
COUNTRY = "cluster_country"
LANGUAGE = "cluster_language"
OPERATOR = "cluster_operator"
ADDRESS = "cluster_address"
LOGO = "cluster_logo"
IDENTIFIERS = "cluster_identifiers"
FRONT_TEXT = "cluster_front_text"
FIGURES = "cluster_figures"


def _choose_country(context: Context, answers: Answers) -> str:
    """Return the code of the country that was picked, or else of the time zone's."""
    if answers[COUNTRY]:
        return places.get_country(int(answers[COUNTRY]))
    return places.find_country_of_zone(context, int(answers[ZONE]))


def _name_country(context: Context, answers: Answers) -> str:
    if ZONE not in answers:
        return ""
    return places.list_countries(context)[places.option_id(_choose_country(context, answers))]


FORM = Form(
    "cluster",
    (
        questions.text_question(NAME, line_parser(100)),
        questions.pick(ZONE, options=places.list_zones),
        replace(
            questions.pick(COUNTRY, options=places.list_countries, optional=True),
            resolve=_name_country,
        ),
        questions.choice_question(LANGUAGE, tuple(map(str, Language))),
        questions.text_question(OPERATOR, line_parser(300)),
        questions.text_question(ADDRESS, line_parser(300)),
        replace(questions.file_question(LOGO, extensions=(".png", ".jpg", ".jpeg")), default=""),
        questions.switch(IDENTIFIERS, default=True),
        questions.optional_text(
            FRONT_TEXT, paragraph_parser(MAX_FRONT_TEXT_CHARS), Widget.TEXTAREA
        ),
        questions.switch(FIGURES, default=False),
    ),
    is_edit=True,
    is_reviewed_if=lambda request, _draft: not request.app.cluster.get().is_described,
    custom_title=Text("cluster-settings"),
    submit_label=Text("record-save"),
)

routes = Routes(Permission.MANAGE, section=callbacks.ShowClusterSettings)


def _to_answers(settings: ClusterSettings) -> dict[str, str]:
    return {
        NAME: settings.name,
        ZONE: str(places.option_id(settings.time_zone)),
        COUNTRY: str(places.option_id(settings.country)),
        LANGUAGE: settings.language,
        OPERATOR: settings.operator_name,
        ADDRESS: settings.operator_address,
        LOGO: settings.logo,
        IDENTIFIERS: yes_or_no(settings.requires_identifiers),
        FRONT_TEXT: settings.front_text,
        FIGURES: yes_or_no(settings.shows_figures),
    }


@routes.page(
    callbacks.ShowClusterSettings,
    path="/settings/cluster",
    command="settings",
    command_place=CommandPlace(64),
    setting=("cluster-settings", 20),
)
def show_cluster_settings(request: Request) -> Screen:
    answers = _to_answers(request.store.cluster_settings.get())
    words = pickers.answers_in_words(request, FORM, answers)

    def list_facts(*keys: str) -> Facts:
        return answer_facts(
            [question for question in FORM.questions if question.key in keys], words
        )

    blocks: list[Block] = [
        Heading(Text("cluster-settings")),
        list_facts(NAME, ZONE, COUNTRY, LANGUAGE, IDENTIFIERS),
        Heading(Text("page-personal-data")),
        list_facts(OPERATOR, ADDRESS),
    ]
    if request.app.public_url:
        preview = Button(Text("cluster-front-open"), url=request.app.public_url + FRONT_PAGE_PATH)
        blocks.append(Heading(Text("cluster-front"), link=preview))
        blocks.append(list_facts(LOGO, FRONT_TEXT, FIGURES))
    edit = Button(Text("record-edit"), callbacks.EditClusterSettings())
    return screen(
        *blocks,
        buttons=[edit.as_primary(), views.back_to_settings_button()],
        source=callbacks.ShowClusterSettings(),
    )


def receive_first_organiser(request: Request) -> Screen | None:
    """Note that an organiser has signed in; open the form if the cluster is yet to be described."""
    settings = replace(request.store.cluster_settings.get(), has_had_organiser=True)
    request.app.cluster.save(request.store, settings)
    if settings.is_described:
        return None
    return open_form_with_defaults(request, FORM).prepend(Text("cluster-describe-first"))


def initial_answers(request: Request) -> FormState:
    """Return the present settings as answers, without those that the user must be asked.

    The preset keeps a copy of the settings, so that saving can tell what the user has changed.
    """
    settings = request.store.cluster_settings.get()
    answers = {key: value for key, value in _to_answers(settings).items() if value}
    control = Control(preset=json.dumps(answers))
    if settings.is_described:
        return FormState(answers, control)
    control = control.hiding(LOGO, IDENTIFIERS, FRONT_TEXT, FIGURES)
    return FormState(_propose_first_answers(request, answers), control)


def _propose_first_answers(request: Request, present: Answers) -> Answers:
    """Keep what the operator has set, and take the rest from the first organiser."""
    given = request.app.cluster.given_settings
    answers = dict(present)
    if present[NAME] == DEFAULT_CLUSTER_NAME:
        del answers[NAME]
    if "time_zone" not in given:
        del answers[ZONE]
    if "country" not in given:
        answers[COUNTRY] = ""
    if "default_language" not in given:
        answers[LANGUAGE] = str(request.language)
    return answers


def check_logo(request: Request, _draft: Draft, reference: str) -> None:
    file = request.store.files.find(reference, channel="")
    if file and file.size > MAX_LOGO_MEGABYTES * 2**20:
        raise Refusal("cluster-logo-too-large", megabytes=MAX_LOGO_MEGABYTES)


@routes.form(
    callbacks.EditClusterSettings,
    FORM,
    refresh=show_cluster_settings,
    initial=initial_answers,
    checks={LOGO: check_logo},
)
def save_cluster_settings(request: Request, draft: Draft) -> Screen:
    """Save the changed answers. A new zone comes last, because it may have to be confirmed."""
    old = request.store.cluster_settings.get()
    country = _choose_country(request, draft.answers)
    answers = {**_to_answers(old), **draft.answers, COUNTRY: str(places.option_id(country))}
    if not old.is_described:
        answers[IDENTIFIERS] = yes_or_no(country == INN_COUNTRY)
    changed = _find_changed_answers(old, answers, json.loads(draft.control.preset))
    zone_id = changed.pop(ZONE, None)
    if changed:
        _save(request, old, changed)
    if zone_id:
        change_zone = callbacks.ChangeTimeZone(int(zone_id))
        response = request.app.routes[type(change_zone)].handler(request, change_zone)
        is_confirmation = response.source is None
        if is_confirmation:
            if changed:
                return response.append(Text("cluster-rest-saved"))
            return response
    if not old.is_described:
        next_step = Button(Text("checklist"), callbacks.ShowChecklist()).as_primary()
        return screen(Text("cluster-described"), buttons=[next_step, views.menu_button()])
    return show_cluster_settings(request).prepend(Text("record-saved"))


def _find_changed_answers(
    settings: ClusterSettings, answers: Answers, initial: Answers
) -> dict[str, str]:
    """Return the answers that differ both from the settings and from what the form opened with.

    An answer that the user left alone thus never undoes what another organiser saved meanwhile.
    """
    changed = {}
    for key, current in _to_answers(settings).items():
        if answers[key] != current and answers[key] != initial.get(key, ""):
            changed[key] = answers[key]
    return changed


def _save(request: Request, old: ClusterSettings, changed: Answers) -> None:
    answers = {**_to_answers(old), **changed}
    new = replace(
        old,
        name=answers[NAME],
        country=_choose_country(request, answers),
        language=answers[LANGUAGE],
        operator_name=answers[OPERATOR],
        operator_address=answers[ADDRESS],
        logo=answers[LOGO],
        requires_identifiers=answers[IDENTIFIERS] == YES,
        front_text=answers[FRONT_TEXT],
        shows_figures=answers[FIGURES] == YES,
    )
    request.app.cluster.save(request.store, new)
    request.audit("settings changed", fields=" ".join(changed))
    if LANGUAGE in changed:
        request.store.cluster_settings.spread_language()
    if LOGO in changed:
        request.store.files.mark_shared(new.logo)
        request.store.files.delete_unused(old.logo.split())


def describe_zone_change(request: Request, option: int) -> Confirmation | None:
    return time_zone.describe_change(request, places.get_zone(request, option))


@routes.button(
    callbacks.ChangeTimeZone, refresh=show_cluster_settings, confirm=describe_zone_change
)
def change_time_zone(request: Request, option: int) -> Screen:
    time_zone.change(request, places.get_zone(request, option))
    return show_cluster_settings(request).prepend(Text("record-saved"))


def find_missing_operator(context: Context) -> list[Problem]:
    if context.app.cluster.get().is_described:
        return []
    return [Problem(Text("problem-operator-missing"))]


FEATURE = routes.feature(hooks=Feature(problems=(find_missing_operator,)))
