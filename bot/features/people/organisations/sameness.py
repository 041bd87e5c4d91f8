"""The one test of "the same organisation", for imports, applications and adding by hand.

The same number or the same name is certain (`rules.is_same`). Anything less is a likely match,
about which staff are asked: a former name, a name that abbreviates or is a part of the other, or
shared people and contact details. Different INNs or OGRNs always mean different organisations.
Without a number, even the same name is only likely if the towns or the mail domains differ and
nobody is shared: many towns have a «Городская больница».

To avoid comparing every row of a list with every organisation, each record is reduced to *clues*,
which are looked up in a dictionary.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum, auto
from functools import lru_cache
from itertools import chain, pairwise, permutations, product
from typing import NamedTuple

from bot.features.people.models import Listing, ListingDetails, Organisation, OrganisationDetails
from bot.features.people.organisations import name_likeness, rules
from bot.lib.parsing.legal_forms import abbreviate_legal_form, find_legal_form
from bot.lib.parsing.person_names import is_full_name, surname_with_initials
from bot.lib.parsing.shapes import looks_like_place
from bot.lib.parsing.text_folding import fold_case, fold_words, simplify_characters, spell_roughly
from bot.lib.vocabulary import organisations as vocabulary

MAX_SHARERS = 3
"""A clue that more organisations share, such as a business park's telephone, says nothing."""
_MAX_WORD_SHARERS = 20
"""Names are compared word by word if they share a word that at most so many have."""
_MIN_MISTYPED_CHARS = 7
"""In a shorter word one letter makes another name: «Биотех», «Биотек»."""
_MIN_CLUE_CHARS = 3
_MAX_COMPARED_WORDS = 12
_MIN_SYLLABLE_CHARS = 3
_MAX_SYLLABLE_CHARS = 5

_FORM_WORDS = frozenset(
    fold_words(
        " ".join(
            form.abbreviation for form in vocabulary.LEGAL_FORM_NAMES if form.abbreviation.isupper()
        )
    )
)
_IGNORED_WORDS = _FORM_WORDS | vocabulary.NAME_PREFIXES | vocabulary.LINKING_WORDS
_SPELT_OUT_PREFIX = re.compile(rf"\b(?:{vocabulary.SPELT_OUT_NAME_PREFIXES})\b")
_RESEARCH_INSTITUTE = re.compile(rf"\b(?:{vocabulary.RESEARCH_INSTITUTE})\b")
_PUBLIC_DOMAIN = re.compile(vocabulary.PUBLIC_MAIL_DOMAINS)
_EMAIL = re.compile(r"[\w.+-]{1,64}@[\w.-]{1,250}\w")
_SITE = re.compile(r"(?<![\w.@-])(?:www\.)?((?:[\w-]{2,63}\.){1,3}[a-z]{2,10})(?![\w@])")


class Reason(IntEnum):
    """Why two records seem to be one organisation. The stronger reasons come first."""

    NUMBER = auto()
    NAME = auto()
    NAMESAKE = auto()
    """The name is the same, but something speaks against it."""
    FORMER_NAME = auto()
    SIMILAR_NAME = auto()
    """The names differ only in the order of words, or in words such as «НПО» and "Group"."""
    OTHER_LEGAL_FORM = auto()
    SPELLING = auto()
    """The names sound the same: one is in Latin letters, or has a typo."""
    ABBREVIATION = auto()
    PART_OF_NAME = auto()
    SHARED_WORD = auto()
    EMAIL = auto()
    PHONE = auto()
    PERSON = auto()
    DOMAIN = auto()

    # What speaks against a match that would otherwise be taken for granted.
    OTHER_TOWN = auto()
    OTHER_DOMAIN = auto()


@dataclass(frozen=True)
class Match:
    """An organisation that is, or may be, the one that was looked for."""

    organisation: Organisation
    reasons: Mapping[Reason, str]
    """Each reason with what it rests on, such as the former name or the shared address."""

    @property
    def is_certain(self) -> bool:
        return Reason.NUMBER in self.reasons or Reason.NAME in self.reasons

    @property
    def is_probable(self) -> bool:
        """Whether to take them for one until staff say otherwise.

        Shared people and similar names are not enough: the companies of one group have both.
        """
        reasons = self.reasons.keys()
        if reasons & {Reason.OTHER_TOWN, Reason.OTHER_DOMAIN}:
            return False
        if self.is_certain or reasons & {Reason.FORMER_NAME, Reason.SIMILAR_NAME}:
            return True
        return Reason.ABBREVIATION in reasons and bool(reasons & {Reason.EMAIL, Reason.PERSON})


class _Side(IntEnum):
    """Which clues fit each other: a short form fits a long one, and the others fit their like."""

    SHORT = auto()
    LONG = auto()
    SAME = auto()


_FITTING_SIDE = {_Side.SHORT: _Side.LONG, _Side.LONG: _Side.SHORT, _Side.SAME: _Side.SAME}


class _Clue(NamedTuple):
    reason: Reason
    key: str
    side: _Side = _Side.SAME


class Traces:
    """The people, mail domains and towns that tell organisations of one name apart."""

    def __init__(self) -> None:
        self._contacts: set[_Clue] = set()
        self._domains: dict[str, str] = {}
        """The corporate domains, by `_domain_owner`."""
        self._towns: dict[str, str] = {}
        """The towns as they are written, by their folded names."""

    def add(self, details: OrganisationDetails, people: Sequence[ListingDetails]) -> Traces:
        """Take in an address and some people, and return these traces."""
        for clue, text in _list_contact_clues(people):
            if clue.reason is Reason.DOMAIN:
                self._domains[_domain_owner(text)] = text
            else:
                self._contacts.add(clue)
        if town := _find_town(details.address or ""):
            folded_name, spelling = town
            self._towns[folded_name] = spelling
        return self

    def overlaps(self, other: Traces) -> bool:
        """Return whether the two share a person, an address, a telephone or a mail domain."""
        return bool(self._contacts & other._contacts or self._domains.keys() & other._domains)

    def find_conflicts(self, other: Traces) -> dict[Reason, str]:
        """Return what shows that `other` is another organisation's, with its town or domain."""
        conflicts: dict[Reason, str] = {}
        if self.overlaps(other):
            return conflicts
        if self._towns and other._towns and self._towns.keys().isdisjoint(other._towns):
            conflicts[Reason.OTHER_TOWN] = min(other._towns.values())
        if self._domains and other._domains:
            conflicts[Reason.OTHER_DOMAIN] = min(other._domains.values())
        return conflicts


@lru_cache(maxsize=5_000)
def _find_town(address: str) -> tuple[str, str] | None:
    """Return the folded name of an address's town, and the town as it is written."""
    for part in address.split(","):
        words = fold_words(part)
        if words and looks_like_place(part.strip()) and vocabulary.REGION_WORDS.isdisjoint(words):
            return words[-1], part.strip()
    return None


def _domain_owner(domain: str) -> str:
    """Return "lad" for lad.ru, lad.com, mail.lad.ru and lad.co.uk."""
    name = re.sub(r"(?:\.(?:ac|co|com|org|net|edu|gov))?\.[^.]+$", "", domain)
    return name.rpartition(".")[2]


class OrganisationIndex:
    """Finds the organisation that some details describe."""

    def __init__(
        self,
        organisations: Sequence[Organisation],
        former_names: Mapping[int, Sequence[str]],
        listings: Mapping[int, Sequence[Listing]],
    ) -> None:
        """Index organisations, with their former names and listings by id.

        One that was merged stands for the one that remained.
        """
        self.by_id: dict[int, Organisation] = {}
        self._ids_by_key: dict[str, set[int]] = defaultdict(set)
        self._holders: dict[_Clue, Mapping[int, str]] = {}
        """For each clue, the text that gave it, by the id of the organisation.

        A name gives about sixty clues. Those that nobody else has share one mapping.
        """
        self._common_clues: set[_Clue] = set()
        self._traces: dict[int, Traces] = defaultdict(Traces)
        self._ids_by_word: dict[str, set[int]] = defaultdict(set)
        for organisation in organisations:
            people = [listing.details for listing in listings.get(organisation.id, ())]
            self.put(organisation, people)
            for name in former_names.get(organisation.id, ()):
                self._put_former_name(organisation.id, name)

    def put(self, organisation: Organisation, people: Sequence[ListingDetails] = ()) -> None:
        """Add an organisation, or more of what is known about one."""
        details = organisation.details
        self.by_id[organisation.id] = organisation
        for key in rules.sameness_keys(details):
            self._ids_by_key[key].add(organisation.id)
        if not organisation.merged_into_id:
            self._traces[organisation.id].add(details, people)
            for word in _list_words(details.short_name) + _list_words(details.full_name):
                self._ids_by_word[word].add(organisation.id)
            for clues, text in _list_clues(details, people):
                self._put_clues(clues, organisation.id, text)

    def _put_clues(self, clues: Iterable[_Clue], organisation_id: int, text: str) -> None:
        holder = {organisation_id: text}
        for clue in clues:
            known = self._holders.setdefault(clue, holder)
            if organisation_id not in known and len(known) <= MAX_SHARERS:  # more change nothing
                self._holders[clue] = {**known, **holder}

    def _put_former_name(self, organisation_id: int, name: str) -> None:
        for clue in _list_name_clues(name):
            if clue.reason is Reason.SIMILAR_NAME:
                former = clue._replace(reason=Reason.FORMER_NAME)
                self._holders[former] = {**self._holders.get(former, {}), organisation_id: name}
            else:
                self._put_clues([clue], organisation_id, name)

    def ignore_common_contacts(self, groups: Iterable[Sequence[ListingDetails]]) -> None:
        """Learn from a whole list, given as each organisation's people, which clues say nothing."""
        counts: dict[_Clue, int] = defaultdict(int)
        for people in groups:
            for clue in dict(_list_contact_clues(people)):
                counts[clue] += 1
        self._common_clues = {clue for clue, count in counts.items() if count > MAX_SHARERS}

    def find_same(
        self, details: OrganisationDetails, people: Sequence[ListingDetails] = ()
    ) -> Match | None:
        """Return the organisation with the same number or name; of namesakes, the fitting one."""
        candidate_ids: set[int] = set()
        for key in rules.sameness_keys(details):
            candidate_ids |= self._ids_by_key[key]
        candidates = [self.by_id[candidate_id] for candidate_id in candidate_ids]
        candidates = [each for each in candidates if not each.merged_into_id]
        found = rules.find_same(details, candidates)
        if found is None:
            return None
        for number in (details.inn, details.ogrn):
            if number and number in {found.details.inn, found.details.ogrn}:
                return Match(found, {Reason.NUMBER: number})

        traces = Traces().add(details, people)
        fitting = [each for each in candidates if not self._traces[each.id].find_conflicts(traces)]
        sharing = [each for each in fitting if self._traces[each.id].overlaps(traces)]
        if same := rules.find_same(details, sharing) or rules.find_same(details, fitting):
            return Match(same, {Reason.NAME: same.name})
        conflicts = self._traces[found.id].find_conflicts(traces)
        return Match(found, {Reason.NAMESAKE: found.name, **conflicts})

    def find(
        self, details: OrganisationDetails, people: Sequence[ListingDetails] = ()
    ) -> Match | None:
        """Return the certain match, or else the likeliest one, given the people who are named."""
        if match := self.find_same(details, people) or self._find_merged(details):
            return match
        return next(iter(self.list_likely(details, people)), None)

    def list_likely(
        self, details: OrganisationDetails, people: Sequence[ListingDetails]
    ) -> list[Match]:
        """Return the organisations that resemble these details, the likeliest first."""
        traces = Traces().add(details, people)
        matches = []
        for organisation_id, reasons in self._collect_reasons(details, people).items():
            organisation = self.by_id[organisation_id]
            if rules.compare_numbers(details, organisation.details) is False:
                continue
            match = Match(organisation, _tidy(reasons, details, organisation.details))
            if match.is_probable:
                conflicts = self._traces[organisation_id].find_conflicts(traces)
                match = Match(organisation, {**match.reasons, **conflicts})
            matches.append(match)
        return sorted(matches, key=_rank)

    def contradicts(
        self, organisation_id: int, details: OrganisationDetails, people: Sequence[ListingDetails]
    ) -> bool:
        """Return whether the town or the mail domain is another, and nobody is shared."""
        return bool(self._traces[organisation_id].find_conflicts(Traces().add(details, people)))

    def _collect_reasons(
        self, details: OrganisationDetails, people: Sequence[ListingDetails]
    ) -> dict[int, dict[Reason, str]]:
        """Return what speaks for each organisation that resembles these details, by its id."""
        reasons_by_id: dict[int, dict[Reason, str]] = defaultdict(dict)
        for clue in chain.from_iterable(clues for clues, _text in _list_clues(details, people)):
            sought = [_Clue(clue.reason, clue.key, _FITTING_SIDE[clue.side])]
            if clue.reason is Reason.SIMILAR_NAME:
                sought.append(clue._replace(reason=Reason.FORMER_NAME))
            for each in sought:
                holders = self._holders.get(each, {})
                if len(holders) > MAX_SHARERS or each in self._common_clues:
                    continue
                for organisation_id, text in holders.items():
                    reasons_by_id[organisation_id].setdefault(each.reason, text)

        for organisation_id in self._list_sharing_a_word(details):
            reasons = _compare_names(details, self.by_id[organisation_id].details)
            for reason, text in reasons.items():
                reasons_by_id[organisation_id].setdefault(reason, text)
        return reasons_by_id

    def _list_sharing_a_word(self, details: OrganisationDetails) -> set[int]:
        ids: set[int] = set()
        for word in _list_words(details.short_name) + _list_words(details.full_name):
            if len(self._ids_by_word[word]) <= _MAX_WORD_SHARERS:
                ids |= self._ids_by_word[word]
        return ids

    def _find_merged(self, details: OrganisationDetails) -> Match | None:
        """Return the organisation into which this one was merged.

        The two may have had different numbers. But another number under the name that both had
        is a third organisation.
        """
        for key in sorted(rules.sameness_keys(details)):
            for candidate_id in sorted(self._ids_by_key[key]):
                merged = self.by_id[candidate_id]
                if merged.merged_into_id not in self.by_id or not rules.is_same(
                    details, merged.details
                ):
                    continue
                survivor = self.by_id[merged.merged_into_id]
                without_numbers = replace(details, inn=None, ogrn=None)
                has_its_ogrn = details.ogrn and details.ogrn == merged.details.ogrn
                if has_its_ogrn or not rules.is_same(without_numbers, survivor.details):
                    return Match(survivor, {Reason.FORMER_NAME: merged.name})
        return None


def _compare_names(one: OrganisationDetails, other: OrganisationDetails) -> dict[Reason, str]:
    """Return the reason that a comparison of the names word by word gives, if there is one."""
    for name, other_name in product(_list_names(one), _list_names(other)):
        for short, long in permutations([_list_words(name), _list_words(other_name)]):
            if name_likeness.is_shortened(short, long):
                return {Reason.ABBREVIATION: other_name}
            if word := name_likeness.find_rare_word(short, long):
                return {Reason.SHARED_WORD: word.capitalize()}
    return {}


def _list_names(details: OrganisationDetails) -> list[str]:
    return list(dict.fromkeys([details.short_name, details.full_name]))


def _have_different_prefixes(one: str, other: str) -> bool:
    """Return whether each name has its own prefix, as «ТД Сибирь» and «НПО Сибирь» have."""
    prefixes = vocabulary.NAME_PREFIXES.intersection(fold_words(one))
    other_prefixes = vocabulary.NAME_PREFIXES.intersection(fold_words(other))
    if {*prefixes, *other_prefixes} <= {"ltd", "limited"}:
        return False
    return bool(prefixes and other_prefixes) and prefixes.isdisjoint(other_prefixes)


def _tidy(
    found: Mapping[Reason, str], one: OrganisationDetails, other: OrganisationDetails
) -> dict[Reason, str]:
    """Return the reasons in their order, without those that only repeat a stronger one."""
    reasons = dict(found)
    forms = {find_legal_form(one.short_name), find_legal_form(other.short_name)} - {""}
    if Reason.SIMILAR_NAME in reasons and (
        len(forms) > 1 or rules.have_different_forms(one, other)
    ):
        reasons[Reason.OTHER_LEGAL_FORM] = reasons.pop(Reason.SIMILAR_NAME)
    if reasons.keys() & {Reason.FORMER_NAME, Reason.SIMILAR_NAME, Reason.OTHER_LEGAL_FORM}:
        reasons.pop(Reason.SHARED_WORD, None)
        reasons.pop(Reason.SPELLING, None)
        reasons.pop(Reason.ABBREVIATION, None)
        reasons.pop(Reason.PART_OF_NAME, None)
    if Reason.SIMILAR_NAME in reasons and _have_different_prefixes(
        one.short_name, other.short_name
    ):
        reasons[Reason.SHARED_WORD] = " ".join(_list_words(one.short_name)).capitalize()
        del reasons[Reason.SIMILAR_NAME]
    if Reason.PART_OF_NAME in reasons:
        reasons.pop(Reason.SHARED_WORD, None)
    if Reason.EMAIL in reasons:
        reasons.pop(Reason.DOMAIN, None)
    return {reason: reasons[reason] for reason in Reason if reason in reasons}


def _rank(match: Match) -> tuple[bool, int, int, bool, int]:
    """Return a sort key that puts the likeliest match first."""
    strongest = min(reason.value for reason in match.reasons)
    organisation = match.organisation
    is_former = not organisation.is_participant
    return not match.is_probable, -len(match.reasons), strongest, is_former, organisation.id


def _list_clues(
    details: OrganisationDetails, people: Sequence[ListingDetails]
) -> Iterator[tuple[Sequence[_Clue], str]]:
    """Yield the clues that each text gives, with that text."""
    for name in _list_names(details):
        yield _list_name_clues(name), name
    contact = fold_case(details.partner_contact or "")
    mailboxes = [ListingDetails(email=email) for email in _EMAIL.findall(contact)]
    for clue, text in _list_contact_clues([*people, *mailboxes]):
        yield [clue], text
    for site in _SITE.findall(contact):
        if not _PUBLIC_DOMAIN.fullmatch(site):
            yield [_Clue(Reason.DOMAIN, site)], site


def _list_contact_clues(people: Sequence[ListingDetails]) -> Iterator[tuple[_Clue, str]]:
    for person in people:
        if person.email:
            email = person.email.lower()
            yield _Clue(Reason.EMAIL, email), email
            domain = email.partition("@")[2]
            if not _PUBLIC_DOMAIN.fullmatch(domain):
                yield _Clue(Reason.DOMAIN, domain), domain
        if person.phone:
            yield _Clue(Reason.PHONE, person.phone.partition(";")[0]), person.phone
        if person.name and (key := _to_person_key(person.name)):
            yield _Clue(Reason.PERSON, key), person.name


@lru_cache(maxsize=5_000)
def _to_person_key(name: str) -> str:
    """Return what «Орлова Анна Ильинична» and «А. И. Орлова» share; "" for no full name."""
    if not is_full_name(name):
        return ""
    return " ".join(sorted(fold_words(surname_with_initials(name))))


@lru_cache(maxsize=20_000)
def _to_plain(name: str) -> str:
    """Return a name without its legal form, punctuation and accents. "Mary's" is one word."""
    simple = re.sub(r"['’](?=s\b)", "", simplify_characters(name))
    return rules.normalise_name(abbreviate_legal_form(simple))


def _list_significant_words(name: str) -> list[str]:
    plain = _to_plain(name)
    significant = _SPELT_OUT_PREFIX.sub("", _RESEARCH_INSTITUTE.sub(vocabulary.INSTITUTE, plain))
    words = significant.split()
    kept = [word for word in words if word not in _IGNORED_WORDS]
    if find_legal_form(name) == rules.ENTREPRENEUR:  # their «И.» and «В.» are initials
        kept = [word for word in words if word not in _FORM_WORDS]
    return kept or plain.split()


@lru_cache(maxsize=20_000)
def _list_words(name: str) -> tuple[str, ...]:
    """Return the words by which `name_likeness` compares a name."""
    words = name_likeness.split_compounds(_list_significant_words(name))
    return tuple(words[:_MAX_COMPARED_WORDS])


@lru_cache(maxsize=2_000)  # each entry takes about 10 KB
def _list_name_clues(name: str) -> tuple[_Clue, ...]:
    words = _list_significant_words(name)
    clues = [
        _Clue(Reason.SIMILAR_NAME, "".join(words)),
        _Clue(Reason.SIMILAR_NAME, "".join(sorted(words))),
        _Clue(Reason.SPELLING, spell_roughly("".join(words))),
    ]
    words = words[:_MAX_COMPARED_WORDS]
    clues += _list_typos(words)
    clues += _list_parts(words)
    number = "".join(filter(str.isdigit, words))  # «ГКБ № 1» abbreviates only hospital No. 1
    for key in _list_abbreviations_in(name, words):
        clues.append(_Clue(Reason.ABBREVIATION, key + number, _Side.SHORT))
    for key in _list_abbreviations_of(_to_plain(name).split(), words):
        clues.append(_Clue(Reason.ABBREVIATION, key, _Side.LONG))
        clues.append(_Clue(Reason.ABBREVIATION, key + number, _Side.LONG))
    quoted = re.search('[«"].+', name)  # what stands before it is the form and the owner
    if quoted and len(_list_words(quoted[0])) < len(_list_words(name)):
        clues += [clue for clue in _list_name_clues(quoted[0]) if _is_long_form(clue)]
    return tuple(dict.fromkeys(clue for clue in clues if clue.key))


def _is_long_form(clue: _Clue) -> bool:
    return clue.reason is Reason.ABBREVIATION and clue.side is _Side.LONG


def _list_typos(words: Sequence[str]) -> Iterator[_Clue]:
    """Yield the name without each letter of its long words in turn.

    Two names that differ by one added, replaced or moved letter have one of these in common, or
    one of them is the other's. Source: the "symmetric delete" method of SymSpell.
    """
    yield _Clue(Reason.SPELLING, "".join(words))
    for index, word in enumerate(words):
        if len(word) < _MIN_MISTYPED_CHARS or not word.isalpha():
            continue
        before = "".join(words[:index])
        after = "".join(words[index + 1 :])
        for position in range(1, len(word)):  # people seldom mistype the first letter
            yield _Clue(Reason.SPELLING, before + word[:position] + word[position + 1 :] + after)


def _list_parts(words: Sequence[str]) -> Iterator[_Clue]:
    """Yield the whole name as a short form, and each run of its words as a long one's part."""
    whole = "".join(words)
    is_distinctive = any(word.isalpha() and not name_likeness.is_common(word) for word in words)
    if is_distinctive and len(whole) >= _MIN_CLUE_CHARS:
        yield _Clue(Reason.PART_OF_NAME, whole, _Side.SHORT)
    for start in range(len(words)):
        for end in range(start + 1, len(words) + 1):
            if end - start < len(words):
                yield _Clue(Reason.PART_OF_NAME, "".join(words[start:end]), _Side.LONG)


def _list_abbreviations_in(name: str, words: Sequence[str]) -> Iterator[str]:
    """Yield what in a name may abbreviate another: «НГТУ», «СибГУТИ», «Минпромторг»."""
    for word in re.findall(r"[^\W\d_]+", name):
        folded = fold_case(word)
        capitals = fold_case("".join(filter(str.isupper, word)))
        if folded not in words or folded in vocabulary.KINDS or len(capitals) < _MIN_CLUE_CHARS:
            continue
        yield capitals
        # «НИИТО» is some "institute of T...", although its full name may be given in part.
        _before, letters, subject = capitals.partition(vocabulary.RESEARCH_INSTITUTE_INITIALS)
        if subject:
            yield f"{letters} {subject[0]}"
    if words and words[0] not in vocabulary.KINDS:
        yield f"-{words[0]}"
        subject = words[0].removeprefix(vocabulary.MINISTRY_SYLLABLE)
        if subject != words[0]:  # «Минобрнауки»
            yield f"{vocabulary.MINISTRY} {subject[:_MIN_SYLLABLE_CHARS]}"


def _list_abbreviations_of(all_words: Sequence[str], words: Sequence[str]) -> Iterator[str]:
    """Yield how a name may be abbreviated, in the spelling of `_list_abbreviations_in`.

    Args:
        all_words: Its words without the legal form.
        words: The significant ones among them.
    """
    named = [word for word in all_words if word not in _FORM_WORDS]
    unlinked = [word for word in named if word not in vocabulary.LINKING_WORDS]
    for spelling in (named, unlinked, words, name_likeness.split_compounds(words)):
        initials = "".join(word[0] for word in spelling[:_MAX_COMPARED_WORDS])
        for length in range(_MIN_CLUE_CHARS, len(initials) + 1):  # "named after..." is left out
            yield initials[:length]
    for word, following in pairwise(words):
        if word == vocabulary.INSTITUTE:
            yield f"{vocabulary.RESEARCH_INSTITUTE_INITIALS} {following[0]}"
    if vocabulary.MINISTRY in words:
        for word in words:
            yield f"{vocabulary.MINISTRY} {word[:_MIN_SYLLABLE_CHARS]}"
    yield from _list_compounds(words)


def _list_compounds(words: Sequence[str]) -> Iterator[str]:
    """Yield the first syllables of two or three words, joined: «Минздрав», «Сибмедтех»."""
    if len(words) > 1:
        for first in _list_syllables(words[0]):
            for second in _list_syllables(words[1]):
                yield f"-{first}{second}"
                for word in words[2:3]:
                    yield from (f"-{first}{second}{third}" for third in _list_syllables(word))


def _list_syllables(word: str) -> set[str]:
    """Return the starts of a word that a compound may take, and the whole word."""
    if not word.isalpha():
        return set()
    lengths = range(_MIN_SYLLABLE_CHARS, _MAX_SYLLABLE_CHARS + 1)
    return {word, *(word[:length] for length in lengths)}
