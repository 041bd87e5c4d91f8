# What meetings, ballots and minutes share, and the refusals of their operations.

body-assembly = General assembly

ballot-is-final = The result is final and cannot be changed. Only a new ballot can repeal a decision.
ballot-is-cancelled = This ballot was cancelled. Reason: { $reason }
ballot-is-opened = This ballot has already opened.
ballot-is-not-open = This ballot is not open now.
ballot-is-not-counted = The votes have not been counted yet. Close the ballot first.
ballot-is-on-paper = This ballot is held on paper. Ask the secretary for a ballot paper.
ballot-needs-totals = To close a paper ballot, enter its totals.
ballot-has-pressed-votes = Somebody has already pressed a vote, so totals alone cannot be entered. Mark the other hands by name.
ballot-has-no-voters = Nobody could vote. If you left everybody out, change “{ label-ballot_left_out }”. Otherwise add organisations with a vote to the participants or to the council or group.
ballot-has-no-next-round = A next round is not needed, or has already been called.
ballot-differs-from-journal = The data of ballot No. { $number } differ from the journal, so its result cannot become final. Tell the operator, cancel the ballot and hold it again.
ballot-words-are-fixed = Somebody has voted on these words, so they cannot change. Add an editorial correction, or cancel the ballot.
ballot-round-is-outdated = The previous round has been corrected, and this one no longer follows from it. Remove this round, and go on from that result.
ballot-pressed-by = { $name }, { $at }
ballot-one-vote = An organisation has one vote.
ballot-replace-question = { $person } has voted “{ $old }”. Replace it with “{ $new }”?
ballot-replace-note = An organisation has one vote, and so far that one stands. If you replace it, we will tell your colleague.
ballot-keep-vote = Keep it
ballot-replace-vote = Replace it
ballot-was-reworded = Your vote was not recorded: the wording has been corrected. Read it and vote again.
ballot-not-on-roll = This organisation is not on the voter list.
ballot-pressed-vote-stands = { $name } has voted. You cannot change or remove a vote that its representative has cast.
ballot-pressed-vote-changed-by = { $name } has voted. That vote can be changed only by: { $people }.
ballot-listed-too-late = { $name } has voted. You were listed after voting began, so you cannot change that vote.{ $count ->
        [0] { "" }
       *[other] { " " }It can be changed by: { $people }.
    }
ballot-secret-vote-stands = { $name } has already voted. A secret vote cannot be changed.
ballot-secret-no-entry = A secret vote cannot be entered for others. An organiser votes in secret for one organisation only, and must have had that right since voting began.
ballot-nothing-marked = Mark at least one option.
ballot-no-such-choice = There is no such option. Open the ballot again.
ballot-too-many-marks = You can mark at most { $most }.
attendance-is-final = { $name } took part in a decision that is final, so its check-in stays. Such a decision can only be repealed by a new one.
attendance-has-vote = A representative of { $name } voted at this meeting, so its check-in stays.

## A correction and what rests on it

correction-refused = Nothing has been changed
correction-ballot = { $round ->
        [1] “{ $question }”
       *[other] “{ $question }”, round { $round }
    }
correction-erases = { $question }: { $count ->
        [one] a vote is erased.
       *[other] { $count } votes are erased.
    }
correction-erases-totals = { $question }: the totals are erased, and every vote must then be marked by name.
correction-recounts = { $question } is counted again, with { $present } taking part.
correction-overturns = <b>Its result changes: { $old } → { $new }.</b>
correction-verdict = { $verdict ->
        [adopted] adopted
        [not_adopted] not adopted
        [no_quorum] no quorum
        [run_off] a run-off
        [tie] a tie
       *[ordered] an order of the options
    }
correction-verdict-with = { $verdict } ({ $options })
correction-loses-quorum = <b>A resolution without a vote loses its quorum,</b> and is no longer a decision.
correction-makes-final = { $question }: <b>the result becomes final,</b> and can no longer be corrected or cancelled.
correction-issues-minutes = All results are then final, so <b>the minutes are issued</b> and the participants are told.
correction-surplus-papers = { $question } would have more voters than the { $present } present. Correct the count first.
correction-mend-papers = Correct the count
correction-breaks-round = The next round of { $question } has already opened. After this change it would be needless, or have other candidates or seats. Cancel it first, and then make this change again.
correction-cancel-round = Cancel the next round
correction-spoilt-papers = { $question } has more papers than people present. The secretary must first correct their number in that ballot.
correction-spoilt-round = { $question } no longer follows from the round before it. An organiser must cancel it first.
ballot-later-round = { $question } (further round)
ballot-to-earlier-round = Correct the earlier round
attendance-all-along-note = You enter its raised hands next. Until then it counts as not voting:
ballot-round-is-too-late = The minutes are signed, so this meeting can hold no further round. Open the earlier round and press “Call the next round” to hold it remotely.
ballot-awaits-earlier-round = It becomes final only once the minutes of the earlier round are signed.
attendance-leaving-question = { $name }: left early, or was never here?
attendance-leaving-answers = <b>Left early:</b> the attendance, votes and results stand.

    <b>Never here:</b> the check-in is erased, and counts for no decision.
attendance-left-early = Left early
attendance-never-here = Never here
attendance-is-late = { $count ->
        [one] { $name } counts as a latecomer, and is missing from earlier decisions.
       *[other] These count as latecomers, and are missing from earlier decisions: { $name }.
    }
attendance-all-along = Was here from the start
attendance-all-along-many = All were here from the start
attendance-all-along-question = Count { $name } as present for the earlier decisions?
attendance-all-along-done = { $name }: now counted as present for the earlier decisions.
attendance-all-along-hands = <b>No vote is entered yet:</b> open each ballot in which a hand was raised, and enter it.
