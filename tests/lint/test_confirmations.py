"""Static checks that irreversible actions ask for confirmation."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from importlib import import_module

from bot.app.registry import ALL_FEATURES
from bot.ui.callbacks import Callback
from tests.lint.test_codebase import DOMAINS, parse_module, python_files, relative_path
from tests.support.paths import ROOT

IRREVERSIBLE_CALLBACKS = {
    "fx": "discard a draft",
    "fz": "delete a draft",
}
"""Callback tag -> action. Only confirmation screens may show these buttons.

A route declared with `confirm=` needs no line: the platform asks before it acts.
"""


IRREVERSIBLE_FORMS = {
    "application_participant": "list an applicant for an existing organisation",
    "application_refusal": "refuse an application",
    "known_organiser": "give somebody the rights of an organiser",
    "minutes_issue": "number, freeze and send minutes",
    "minutes_scan": "publish a signed paper, which makes results final",
    "minutes_typo": "reissue minutes",
}
"""Form name -> action. These one-question forms must confirm before they submit.

The form that cancels a record of a declared type needs no line.
"""


def resolve(node: ast.expr, module: object) -> object:
    """Return the object that a dotted name refers to in a module, or None."""
    if isinstance(node, ast.Attribute):
        return getattr(resolve(node.value, module), node.attr, None)
    return getattr(module, node.id, None) if isinstance(node, ast.Name) else None


def callbacks_in_views() -> Iterator[tuple[str, str]]:
    """Yield (callback tag, function name) for each callback that a view constructs."""
    for path in python_files("bot"):
        if path.name not in {"views.py", "erasure.py", "export.py", "my_tasks.py"}:
            continue
        module = import_module(".".join(path.relative_to(ROOT).with_suffix("").parts))
        for view in parse_module(path).body:
            for node in ast.walk(view) if isinstance(view, ast.FunctionDef) else ():
                callback = resolve(node.func, module) if isinstance(node, ast.Call) else None
                if isinstance(callback, type) and issubclass(callback, Callback):
                    yield callback.TAG, view.name


def test_irreversible_buttons_appear_only_on_confirmation_screens():
    views = {(tag, view) for tag, view in callbacks_in_views() if tag in IRREVERSIBLE_CALLBACKS}
    assert {tag for tag, _ in views} == IRREVERSIBLE_CALLBACKS.keys()
    assert {(tag, view) for tag, view in views if "confirm" not in view} == set()


def test_irreversible_forms_have_a_warning():
    forms = ALL_FEATURES.forms
    assert [
        route.form.name for route in forms if route.form.is_irreversible and not route.warning
    ] == []


def test_irreversible_forms_require_confirmation():
    irreversible = {route.form.name for route in ALL_FEATURES.forms if route.form.is_irreversible}
    generated = {
        f"{name}_cancel" for name, each in ALL_FEATURES.record_types.items() if each.cancel
    }
    assert irreversible == IRREVERSIBLE_FORMS.keys() | generated


def test_features_do_not_force_replies_into_new_messages():
    assert any("send_as_new=True" in path.read_text("utf-8") for path in python_files("bot"))
    paths = [path for domain in DOMAINS for path in python_files(f"bot/{domain}")]
    assert [
        relative_path(path) for path in paths if "send_as_new=True" in path.read_text("utf-8")
    ] == []
