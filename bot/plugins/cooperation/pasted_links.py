"""A pasted table of links: which of its rows are new to the map."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from bot.framework.forms.draft import Answers
from bot.framework.i18n import Language
from bot.framework.request import Context, Request
from bot.lib.parsing.text_folding import fold_case, fold_words
from bot.lib.refusal import is_refused
from bot.plugins.cooperation import forms
from bot.plugins.cooperation.labels import LINK_KIND_LABELS
from bot.plugins.cooperation.models import Link, LinkKind
from bot.plugins.cooperation.repository import LinkRepository
from bot.plugins.cooperation.rows import Names, Row, read_rows


@dataclass(frozen=True)
class NewRow:
    """A row that becomes a link."""

    link: Link
    unused: list[str]
    """Its cells that went nowhere."""


@dataclass
class PastedLinks:
    """What becomes of each line of a pasted table."""

    new_rows: list[NewRow] = field(default_factory=list)
    known: list[Link] = field(default_factory=list)
    """The rows that have been stated already, or repeat an earlier row."""
    left_out: list[str] = field(default_factory=list)
    """The lines that are no link."""


def read_table(request: Request, answers: Answers) -> PastedLinks:
    """Sort the lines of the form's table. The links have no state yet."""
    names = Names(request.store.organisations.list_participants())
    known_keys = _load_known_keys(request)
    kinds = _load_kinds_by_name(request)
    pasted = PastedLinks()
    for line, row in read_rows(answers[forms.TABLE].splitlines(), names):
        if row is None or _is_too_long(row.cells[0]):
            pasted.left_out.append(line)
            continue
        new = _to_link(row, answers, kinds)
        key = _to_key(new.link, new.link.subject)
        if key in known_keys:
            pasted.known.append(new.link)
        else:
            pasted.new_rows.append(new)
            known_keys.add(key)
    return pasted


def _is_too_long(subject: str) -> bool:
    return is_refused(lambda: forms.parse_subject(subject))


def _to_link(row: Row, answers: Answers, kinds: dict[str, LinkKind]) -> NewRow:
    """Give a row the form's kind, unless a further cell names another."""
    subject, *others = row.cells
    link = Link(
        supplier_id=row.supplier.id,
        customer_id=row.customer.id,
        supplier_name=row.supplier.name,
        customer_name=row.customer.name,
        subject=subject,
        kind=LinkKind(answers["link_kind"]),
        is_active=answers["link_status"] == forms.ACTIVE,
    )
    unused = []
    for cell in others:
        if kind := kinds.get(fold_case(cell)):
            link = replace(link, kind=kind)
        else:
            unused.append(cell)
    return NewRow(link, unused)


def _load_kinds_by_name(context: Context) -> dict[str, LinkKind]:
    translator = context.app.renderer.translator
    return {
        fold_case(translator.to_plain_text(label, language)): kind
        for kind, label in LINK_KIND_LABELS.items()
        for language in Language
    }


def _load_known_keys(context: Context) -> set[tuple[object, ...]]:
    """Return the keys of the present links, also under the subjects that they had before edits."""
    repository = context.store.use(LinkRepository)
    links = {link.id: link for link in repository.list_current()}
    keys = {_to_key(link, link.subject) for link in links.values()}
    for link_id, subject in repository.list_old_subjects():
        if link_id in links:
            keys.add(_to_key(links[link_id], subject))
    return keys


def _to_key(link: Link, subject: str) -> tuple[object, ...]:
    """Leave out the kind, which a table seldom gives and staff may have corrected since."""
    return *link.side_ids, *fold_words(subject)
