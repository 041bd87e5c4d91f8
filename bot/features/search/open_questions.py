"""What a person has been asked and can still answer, since a typed message is often about that."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from bot.features.assembly import callbacks as assembly
from bot.features.assembly.ballot_words import show_question, title_words
from bot.features.assembly.ballots import views as ballot_views
from bot.features.assembly.ballots.question import deadline_meta
from bot.features.assembly.ballots.typed import names_a_choice
from bot.features.assembly.ballots.voters import list_own_voters
from bot.features.assembly.ballots.voting_page import voter_line
from bot.features.assembly.models import Ballot
from bot.features.assembly.operations import votes
from bot.features.inbox.choices import VOTING_TYPES
from bot.features.search import rules
from bot.features.search.sections import list_names
from bot.framework.callbacks import Callback
from bot.framework.records import access, responses
from bot.framework.records.declaration import type_of
from bot.framework.records.models import Subject
from bot.framework.records.reminder_text import repeat_question
from bot.framework.request import Request
from bot.framework.screen import ButtonKind, Screen, Text, screen
from bot.lib.parsing.matching import list_keywords

RECENT_PERIOD = timedelta(days=14)
"""For how long after a message about it a question is taken to be on a person's mind."""
_MAX_RECENT_MESSAGES = 30


@dataclass(frozen=True)
class OpenQuestion:
    """An invitation, a poll, an open ballot or another request, as one user sees it."""

    subjects: Sequence[Subject]
    """What the messages that ask it are about. A ballot is announced with its absentee vote."""
    title: Text
    show: Callback
    """Opens its card."""
    prompt: Screen
    """Its main facts, and the buttons that answer it if the user may press any."""
    answer_words: str
    """The labels of its answers."""
    kind_words: str
    """The names of its kind, such as "ballot" and "vote"."""
    title_words: str
    is_awaited: bool
    """False if it has been answered, or is not the user's to answer."""
    ballot: Ballot | None = None
    is_recent: bool = False
    """Whether the user has lately been told or reminded of it."""

    @property
    def is_ballot(self) -> bool:
        return self.ballot is not None

    @property
    def has_options(self) -> bool:
        return any(button.kind is ButtonKind.OPTION for button in self.prompt.buttons)

    def is_answered_by(self, text: str) -> bool:
        """Return whether a text is a vote in words, or only repeats words of awaited answers."""
        if self.ballot is not None and names_a_choice(self.ballot, text):
            return True
        keywords = list_keywords(text)
        return self.is_awaited and 0 < rules.count_known(keywords, self.answer_words) == len(
            keywords
        )

    def is_named_in(self, text: str) -> bool:
        """Return whether a text answers it, or has a word of its answers or its kind."""
        words = f"{self.answer_words} {self.kind_words}"
        return self.is_answered_by(text) or rules.count_known(list_keywords(text), words) > 0

    def count_title_words(self, text: str) -> int:
        return rules.count_known(list_keywords(text), self.title_words)

    def may_be_subject_of(self, text: str) -> bool:
        """Return whether to repeat it under a message.

        One that has been answered must be named. So must a task that is not pressing, such as a
        milestone that was planned months ago.
        """
        if self.is_named_in(text):
            return True
        is_pressing = self.is_recent or self.is_ballot or self.has_options
        return self.is_awaited and (is_pressing or self.count_title_words(text) > 0)


def list_open_questions(request: Request, text: str) -> list[OpenQuestion]:
    """Return the questions that a text may be about, the likeliest first.

    Those that it names come first, then those that await an answer, then those whose titles it
    shares most words with, and then the most recent.
    """
    recent_subjects = request.store.copies.list_latest_subjects(
        request.actor.id, request.now - RECENT_PERIOD, _MAX_RECENT_MESSAGES
    )

    def count_later_messages(question: OpenQuestion) -> int:
        for position, subject in enumerate(recent_subjects):
            if subject in question.subjects:
                return position
        return len(recent_subjects)

    def rank(question: OpenQuestion) -> tuple[bool, bool, int, int]:
        return (
            not question.is_named_in(text),
            not question.is_awaited,
            -question.count_title_words(text),
            count_later_messages(question),
        )

    questions = []
    for question in (*_list_ballots(request), *_list_requests(request)):
        is_recent = count_later_messages(question) < len(recent_subjects)
        questions.append(replace(question, is_recent=is_recent))
    questions = [question for question in questions if question.may_be_subject_of(text)]
    return sorted(questions, key=rank)


def _list_ballots(request: Request) -> Iterator[OpenQuestion]:
    """Yield the open ballots, remote or in a hall, on whose roll the user has an organisation."""
    for ballot in request.store.ballots.list_unfinished():
        if not ballot.is_open:
            continue
        voters = list_own_voters(request, ballot, request.store.votes.load_box(ballot))
        if not voters:
            continue
        meeting = request.store.meetings.get(ballot.meeting_id)
        able_voters = []
        if votes.is_taking_votes(request, meeting, ballot):
            able_voters = [voter for voter in voters if voter.may_vote and not voter.is_entered]
        given_votes = [voter_line(request, ballot, voter) for voter in voters if voter.has_voted]
        deadline = None
        if meeting.is_remote:
            deadline = Text.of("as-is", text=deadline_meta(request, meeting).text)
        prompt = screen(deadline, *given_votes)
        if able_voters:
            prompt = prompt.append_buttons(*ballot_views.voting_buttons(ballot))
        option_words = []
        for option in ballot.options:
            words = title_words(option)
            option_words += [words.ru, words.en]
        yield OpenQuestion(
            subjects=[Subject.of(ballot), Subject("absentee_vote", meeting.id)],
            title=show_question(ballot.question),
            show=assembly.ShowBallot(ballot.id),
            prompt=prompt,
            answer_words=" ".join(option_words),
            kind_words=list_names(request, "record-name-ballot"),
            title_words=ballot.question,
            is_awaited=any(not voter.has_voted for voter in able_voters),
            ballot=ballot,
        )


def _list_requests(request: Request) -> Iterator[OpenQuestion]:
    """Yield the other requests that the user's organisations owe, or can answer anew."""
    owed = responses.list_owed_by(request, request.actor.id)
    owed_subjects = [response.subject for response in owed]
    organisation_ids = [organisation.id for organisation in request.list_own_organisations()]
    changeable_subjects = []
    for response in responses.list_given_by(request, organisation_ids):
        if _takes_new_answer(request, response.subject):
            changeable_subjects.append(response.subject)
    for subject in dict.fromkeys([*owed_subjects, *changeable_subjects]):
        if subject.type not in VOTING_TYPES:
            yield _load_request(request, subject, is_awaited=subject in owed_subjects)


def _takes_new_answer(request: Request, subject: Subject) -> bool:
    filing = type_of(request, subject).responding.filing
    if filing is None or filing.restore is None:
        return False
    return bool(filing.options(request, access.load(request, subject)))


def _load_request(request: Request, subject: Subject, *, is_awaited: bool) -> OpenQuestion:
    record_type = type_of(request, subject)
    record = access.load(request, subject)
    translator = request.app.renderer.translator
    title = Text.of("as-is", text=record_type.title(record))
    prompt = repeat_question(request, record)
    labels = [translator.to_plain_text(button.label, request.language) for button in prompt.buttons]
    return OpenQuestion(
        subjects=[subject],
        title=title,
        show=record_type.show(subject.id),
        prompt=prompt,
        answer_words=" ".join(labels),
        kind_words=list_names(request, record_type.label.key),
        title_words=translator.to_plain_text(title, request.language),
        is_awaited=is_awaited,
    )
