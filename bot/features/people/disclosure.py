"""Whether a paper may print a link's contract or an organisation's share of output.

Version 1.0.0 asked for both with the promise that only staff and those concerned would see them.
The questions now say that a paper prints the answer. So each value is stored with what was
promised, and only the organisation itself can lift that promise, by entering a value again.

The promise outlives a value that is cleared, so that staff cannot publish it by retyping it.
"""

from __future__ import annotations

from bot.features.people.models import Disclosure, Organisation
from bot.framework.forms.engine import PRESET_KEY, Answers


def of_first_entry(answers: Answers) -> Disclosure:
    """Return what a submitted form has promised. A migration marked those begun in 1.0.0."""
    if answers.get(PRESET_KEY) == Disclosure.CONFIDENTIAL:
        return Disclosure.CONFIDENTIAL
    return Disclosure.PRINTED


def after_entry(current: Disclosure | None, answers: Answers, *, is_own: bool) -> Disclosure:
    """Return what holds for a new value that has been entered in a form.

    Args:
        current: What held for the value before; None if there never was one.
        answers: The submitted form.
        is_own: Whether the user acts for the organisation, or for a side of the link.
    """
    if current is Disclosure.CONFIDENTIAL and not is_own:
        return Disclosure.CONFIDENTIAL
    return of_first_entry(answers)


def after_merge(duplicate: Organisation, survivor: Organisation) -> Disclosure | None:
    """Return what holds for the survivor's share, which is the duplicate's if it had none."""
    if survivor.details.cluster_share:
        return survivor.share_disclosure
    if survivor.share_disclosure is Disclosure.CONFIDENTIAL:
        return Disclosure.CONFIDENTIAL
    return duplicate.share_disclosure
