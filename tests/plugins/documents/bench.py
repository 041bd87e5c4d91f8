"""The largest document of the benchmark of every feature."""

from __future__ import annotations

from bot.framework.forms.callbacks import SubmitForm
from bot.plugins.documents.callbacks import NewDocument
from tests.bench.features.clusters import Size
from tests.bench.features.scripts import CHAT, Script, Upload
from tests.bench.features.seeded import SEED
from tests.support.crawl.roles import Role
from tests.support.samples.word import word_file
from tests.support.years import Texts


def _make_document(size: Size) -> bytes:
    """Return about 200 pages at ten times the items."""
    texts = Texts(SEED)
    return word_file(*(texts.sentence(40) for _ in range(size.items * 10)))


_STEPS = [NewDocument(), "Стратегия", Upload("strategy.docx", _make_document), SubmitForm]
SCRIPTS = LARGE_FILES = [Script("a long document", Role.ORGANISER, _STEPS, interfaces=[CHAT])]
