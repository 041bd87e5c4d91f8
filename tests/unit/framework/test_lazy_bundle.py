"""Messages that are parsed one by one read the same as those of a whole file."""

from __future__ import annotations

import pytest
from fluent.runtime import FluentBundle, FluentResource
from fluent.syntax.ast import Message

from bot.framework.i18n import Language
from bot.framework.lazy_bundle import LazyBundle
from tests.support.paths import locale_files

SOURCE = """
# comment = not a message
greeting = { welcome }, { guest.title } (greeting)
    sum = not a message
welcome=Welcome to { -product }
-product = Veche
guest =
    .title = { $count ->
        [one] guest
       *[other] guests
}
"""


def format_with_attributes(bundle: FluentBundle, key: str) -> list[object]:
    message = bundle.get_message(key)
    patterns = filter(None, [message.value, *message.attributes.values()])
    return [bundle.format_pattern(pattern, {"count": 2}) for pattern in patterns]


def test_a_message_may_refer_to_others_that_nobody_has_used():
    formatted = format_with_attributes(LazyBundle("en", SOURCE), "greeting")
    assert formatted == [("Welcome to Veche, guests (greeting)\nsum = not a message", [])]


@pytest.mark.parametrize("key", ["comment", "sum", "title"])
def test_comments_and_indented_lines_are_not_messages(key):
    assert not LazyBundle("en", SOURCE).has_message(key)


@pytest.mark.parametrize("language", Language)
def test_every_message_reads_as_in_the_bundle_of_the_library(language):
    source = "\n".join(path.read_text("utf-8") for path in locale_files(language))
    resource = FluentResource(source)
    whole = FluentBundle([language], use_isolating=False)
    whole.add_resource(resource)
    lazy = LazyBundle(language, source)
    for entry in resource.body:
        if isinstance(entry, Message):
            key = entry.id.name
            assert format_with_attributes(lazy, key) == format_with_attributes(whole, key), key
