"""The cluster's description: its card, and the form that gives and edits it."""

from __future__ import annotations

import json
from dataclasses import replace

from bot.config.settings import Settings
from bot.features.home import callbacks, places, time_zone, views
from bot.features.home.models import ClusterSettings
from bot.framework.confirmation import Confirmation
from bot.framework.feature import Feature
from bot.framework.forms import pickers, questions
from bot.framework.forms.engine import PRESET_KEY, Answers, Draft, Form
from bot.framework.forms.questions import NO, YES
from bot.framework.forms.services import open_form_with_defaults
from bot.framework.forms.views import answer_facts
from bot.framework.i18n import Language
from bot.framework.permissions import Permission
from bot.framework.problems import Problem
from bot.framework.request import Context, Request
from bot.framework.routing import Routes
from bot.framework.screen import Button, Heading, Screen, Text, screen
from bot.lib.parsing.text import line_parser
from bot.lib.refusal import Refusal

MAX_LOGO_MEGABYTES = 2

NAME = "cluster_name"
ZONE = "cluster_zone"
COUNTRY = "cluster_country"
LANGUAGE = "cluster_language"
OPERATOR = "cluster_operator"
ADDRESS = "cluster_address"
LOGO = "cluster_logo"
IDENTIFIERS = "cluster_identifiers"

FORM = Form(
    "cluster",
    (
        questions.text_question(NAME, line_parser(100)),
        questions.pick(ZONE, options=places.list_zones),
        questions.pick(COUNTRY, options=places.list_countries),
        questions.choice_question(LANGUAGE, tuple(map(str, Language))),
        questions.text_question(OPERATOR, line_parser(300)),
        questions.text_question(ADDRESS, line_parser(300)),
        replace(questions.file_question(LOGO, extensions=(".png", ".jpg", ".jpeg")), default=""),
        questions.switch(IDENTIFIERS, default=True),
    ),
    is_edit=True,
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
        IDENTIFIERS: YES if settings.requires_identifiers else NO,
    }


@routes.page(
    callbacks.ShowClusterSettings,
    path="/settings/cluster",
    command="settings",
    setting=("cluster-settings", 20),
)
def show_cluster_settings(request: Request) -> Screen:
    answers = _to_answers(request.store.cluster_settings.get())
    edit = Button(Text("record-edit"), callbacks.EditClusterSettings())
    return screen(
        Heading(Text("cluster-settings")),
        answer_facts(FORM.questions, pickers.answers_in_words(request, FORM, answers)),
        buttons=[edit.as_primary(), views.menu_button()],
        source=callbacks.ShowClusterSettings(),
    )


def receive_first_organiser(request: Request) -> Screen | None:
    """Note that an organiser has signed in; open the form if the cluster is yet to be described."""
    settings = replace(request.store.cluster_settings.get(), has_had_organiser=True)
    request.app.cluster.save(request.store, settings)
    if settings.is_described:
        return None
    return open_form_with_defaults(request, FORM).prepend(Text("cluster-describe-first"))


def initial_answers(request: Request) -> Answers:
    """Leave out what must be asked. The preset keeps the rest, to tell what the user changed."""
    settings = request.store.cluster_settings.get()
    answers = {key: value for key, value in _to_answers(settings).items() if value}
    for key, name, value in (
        (NAME, "cluster_name", settings.name),
        (ZONE, "time_zone", settings.time_zone),
    ):
        if value == str(Settings.model_fields[name].default) and not settings.is_described:
            del answers[key]
    return {**answers, PRESET_KEY: json.dumps(answers)}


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
def save_cluster_settings(request: Request, answers: Answers) -> Screen:
    """Save the changed answers. A new zone comes last, because it may have to be confirmed."""
    old = request.store.cluster_settings.get()
    current, initial = _to_answers(old), json.loads(answers[PRESET_KEY])
    changed = {
        key: answers[key]
        for key in current
        if answers[key] not in {current[key], initial.get(key, "")}
    }
    zone_id = changed.pop(ZONE, None)
    if changed:
        _save(request, old, changed)
    if zone_id:
        change_zone = callbacks.ChangeTimeZone(int(zone_id))
        shown = request.app.routes[type(change_zone)].handler(request, change_zone)
        if shown.source is None:  # the confirmation
            return shown.append(Text("cluster-rest-saved")) if changed else shown
    if not old.is_described:
        next_step = Button(Text("checklist"), callbacks.ShowChecklist()).as_primary()
        return screen(Text("cluster-described"), buttons=[next_step, views.menu_button()])
    status = Text("record-saved" if changed or zone_id else "form-unchanged")
    return show_cluster_settings(request).prepend(status)


def _save(request: Request, old: ClusterSettings, changed: Answers) -> None:
    answers = {**_to_answers(old), **changed}
    new = replace(
        old,
        name=answers[NAME],
        country=places.get_country(int(changed[COUNTRY])) if COUNTRY in changed else old.country,
        language=answers[LANGUAGE],
        operator_name=answers[OPERATOR],
        operator_address=answers[ADDRESS],
        logo=answers[LOGO],
        requires_identifiers=answers[IDENTIFIERS] == YES,
    )
    request.app.cluster.save(request.store, new)
    request.audit("settings changed", fields=" ".join(changed))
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
    is_described = context.app.cluster.get().is_described
    return [] if is_described else [Problem(Text("problem-operator-missing"))]


FEATURE = routes.feature(hooks=Feature(problems=(find_missing_operator,)))
