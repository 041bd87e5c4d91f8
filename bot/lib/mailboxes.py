"""Which spellings of an email address lead to one mailbox.

Only what a provider documents is joined, because a wrong guess would give one person another's
place. So name@mail.ru and name@bk.ru stay apart: they can belong to different people.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass


@dataclass(frozen=True)
class _Provider:
    domains: tuple[str, ...]
    """The domains in which a name is the same mailbox. The first one stands for all."""
    separators: str = ""
    """The characters of a name that are interchangeable or ignored."""
    separator_replacement: str = ""
    """What stands for each of them; "" if they are ignored."""
    has_plus_tags: bool = True
    """Whether name+anything is delivered to name."""


_PROVIDERS = (
    # Yandex Mail Help: "Additional addresses". Yandex ID treats a dot and a hyphen as the same.
    _Provider(
        ("yandex.ru", "ya.ru", "yandex.com", "yandex.by", "yandex.kz", "yandex.ua"),
        separators=".-",
        separator_replacement=".",
    ),
    # Gmail Help: "Dots don't matter in Gmail addresses", which excludes a company's own domain.
    _Provider(("gmail.com", "googlemail.com"), separators="."),
    # Apple Support: "About your @icloud.com, @me.com and @mac.com email addresses".
    _Provider(("icloud.com", "me.com", "mac.com"), has_plus_tags=False),
    # Proton Support: "Types of email addresses and aliases", "What is the username?".
    _Provider(("proton.me", "protonmail.com", "protonmail.ch", "pm.me"), separators=".-_"),
)


def mailbox_key(email: str) -> str:
    """Return a text that is equal for all spellings of one mailbox. Never send mail to it.

    For example, "Ivan-Petrov@ya.ru" and "ivan.petrov@yandex.ru" have the same key.
    """
    name, domain = _split(email)
    provider = _find_provider(domain)
    if provider is None:
        return f"{name}@{domain}"
    if provider.has_plus_tags:
        name = name.partition("+")[0]
    for separator in provider.separators:
        name = name.replace(separator, provider.separator_replacement)
    return f"{name}@{provider.domains[0]}"


def is_same_mailbox(one: str | None, other: str | None) -> bool:
    """Return whether both addresses are given and lead to one mailbox."""
    if not one or not other:
        return False
    return mailbox_key(one) == mailbox_key(other)


def list_usual_spellings(email: str) -> list[str]:
    """Return the address itself, its key, and its name in each of the provider's domains.

    This finds what is stored only as the hash of one spelling. Most addresses have no other.
    """
    key = mailbox_key(email)
    spellings = [email, key]
    name, domain = _split(email)
    if provider := _find_provider(domain):
        key_name = _split(key)[0]
        for other_name in (name, key_name, key_name.replace(".", "-")):
            spellings += [f"{other_name}@{other_domain}" for other_domain in provider.domains]
    return list(dict.fromkeys(spellings))


def bare_name(email: str) -> str:
    """Return the name without a +tag, dots, hyphens and underscores, which all spellings share."""
    return re.sub(r"\+.*|[._-]", "", _split(email)[0])


def rate_limit_key(email: str) -> str:
    """Return one key for all addresses that may be one mailbox, whatever their provider."""
    domain = _split(mailbox_key(email))[1]
    return f"{bare_name(email)}@{domain}"


def with_ascii_domain(email: str) -> str:
    """Return the address with its domain in Punycode; raise UnicodeError if it is no domain."""
    name, at, domain = email.rpartition("@")
    return name + at + domain.encode("idna").decode()


def _split(email: str) -> tuple[str, str]:
    """Return the name and the domain in lower case, with a Punycode domain in Unicode."""
    name, _, domain = email.strip().lower().rpartition("@")
    if "xn--" in domain:
        with suppress(UnicodeError):
            domain = domain.encode().decode("idna")
    return name, domain


def _find_provider(domain: str) -> _Provider | None:
    for provider in _PROVIDERS:
        if domain in provider.domains:
            return provider
    return None
