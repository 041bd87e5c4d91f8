# The register of decisions, repeals and dissents.

resolution-proposal = To adopt the proposal: “{ $question }”
resolution-with-winners = { $text }: { $winners }.
resolution-answer = On the question “{ $question }”, to choose: { $winners }.
body-in-quotes = “{ $name }”
resolution-elect-all = To elect as the members of { $body }: { $winners }.
resolution-elect-more = To elect as further members of { $body }: { $winners }.
resolution-elect = On the question “{ $question }”, to elect the following { $count ->
        [1] candidate
       *[other] candidates
    }: { $winners }.
in-own-language = { "en" ->
        [en] { $en }
       *[ru] { $ru }
    }
resolution-order = On the question “{ $question }”, to adopt this order: { $order }.
resolution-typed = { $text } (Without a vote.)
resolution-advisory = { $text } (A recommendation.)
resolution-corrected = { $text } (Editorial correction: { $correction })
resolution-corrected-unsigned = { $text } (Editorial correction, not signed: { $correction })

decisions-none = There are no decisions yet
decisions-none-hint = They appear here after the first ballot or signed minutes.
decisions-search = A word of the decision
decisions-of-all = All decisions
decisions-by-body = Who decided
decisions-export = Download for Excel
decision-awaits-signature = Awaiting signature
decision-has-dissent = With a dissent
decision-unanimous = unanimously
decision-in-favour = { $count } of { $of } in favour
decision-turnout = { $count } of { $of } took part
decision-without-vote = without a vote
decision-adopted = The decision was adopted
decision-vote = The vote
decision-for = In favour
decision-took-part = Took part
decision-adopted-without-vote = The decision was adopted without a vote
decision-dissents = Dissents
decision-add-dissent = Add yours
decision-no-dissents = None so far. If an organisation disagrees, its dissent will stand beside the decision.
decision-in-clause = minutes No. { $number } of { $day }, clause { $clause }
decision-in-item = minutes No. { $number } of { $day }, item { $clause }
decision-dated = decision of { $day }
decision-of-body = { $body }, { $source }
decision-by-words = “{ $words }”, { $source }
decision-no-minutes = the minutes are not issued yet
decision-title = Decision of { $day }
decision-force-advisory = It is a recommendation: it does not legally bind the members.
decision-force-founding_preparatory = It prepares the founding of an organisation. All founders sign the founding decision itself.
decision-force-statutory = It was taken under a charter.
decision-ballot = See all votes
decision-extract = Download the extract
decision-minutes = Open the minutes

decision-typed-is-final = Resolution { $clause } is signed, so it cannot be removed: “{ $text }” Correct a typo in these words, and the correction will stand beside them. Add a new resolution on a line of its own, below it.
decision-repealed = Repealed
decision-is-repealed = This decision is no longer in force
decision-repealed-by = A later decision repealed it ({ $source }).
decision-repealing = Open the repealing decision
decision-repeal = Mark as repealed
decision-repeal-sure = <b>Was the decision repealed by this one?</b>
    { $text }
    { $source }
decision-undo-repeal = Remove the repeal mark
form-name-repeal = repeal of a decision
form-send-repeal = Mark as repealed
question-repealed_by = <b>Which decision repealed it?</b>
label-repealed_by = Repealed by decision

decision-completes-any = Does it complete a milestone of the road map?
decision-mark-milestone = Mark its milestone done
decision-which-completes = Which decision completes a milestone?
decision-nothing-to-mark = Nothing is left to mark on the road map.
decision-completed = It completed a milestone of the road map
decision-open-milestone = Open the milestone
form-name-decided_milestone = milestone completed by a decision
question-completed_milestone = <b>Which milestone does this decision complete?</b>
label-completed_milestone = Milestone

table-decisions = Decisions
table-decision-number = Minutes
table-decision-date = Date
table-decision-body = Taken by
table-decision-text = Decision
table-decision-repealed-by = Repealed by decision

typed-has-no-vote = The minutes will say “without a vote”
typed-has-no-quorum = What was typed without a quorum will not be a decision
typed-record-vote = Voted on? Enter the votes
typed-which-was-voted = Which resolution was voted on?
typed-has-changed = This resolution has since been changed or moved into a vote. Check it again.
typed-before-they-left = Were they in the hall when it was decided?
typed-leavers = Marked later, or had left: { $names }. Without them there is no quorum.
typed-before-they-joined = Was it decided before they got the vote?
typed-newcomers = Got the vote during the meeting: { $names }. If they are counted, there is no quorum.
typed-awaits-answer = Until you answer, it is not a decision.
typed-was-before = Yes, that is so
typed-was-after = No, that is not so
typed-choose-hall = Choose who was there
typed-is-no-decision = This is an understanding, not a decision
typed-was-before-after-all = It had a quorum after all
typed-is-voted-already = A vote has already adopted these words
typed-keep-only-vote = Keep only that vote
typed-vote-left-out = Left out of the resolution: “{ $words }”. If that is a part of it, press “Edit”.

dissent-button = Add a dissent
dissent-to-which = Choose what you disagree with
dissent-to-nothing = Nothing was resolved or put to a vote here
dissent-write-instead = Send any remark on the minutes to the organisers.
form-name-dissent = dissent
question-dissent =
    <b>What do you disagree with, and why?</b>

    All participants will see your dissent, and so will whoever signs the minutes.
form-name-item_dissent = dissent
question-item_dissent = { question-dissent }
dissent-to-typed = { $title } (resolved without a vote)
dissent-to-item-is-own = { $name } has recorded its own dissent. Only those who already represented it then can change it.
dissent-review = Submit the dissent?
dissent-review-readers = All participants can read it. The chair, the secretary, the organisers and the organisation’s own people get the message.
form-send-dissent = Submit the dissent
form-send-item_dissent = { form-send-dissent }
dissent-saved = The dissent is recorded.
dissent-notice = A dissent has been recorded
dissent-line = <b>Dissent of { $name }:</b> { $text }
dissent-entered-line = <b>Dissent of { $name }</b> (entered by an organiser): { $text }
dissent-is-entered = Entered by an organiser
dissent-is-own = { $name } has recorded its own dissent. Only its representatives who were added before voting began, and are not organisers, can change it.
dissent-withdraw = Withdraw dissent: { $name }
dissent-withdraw-nth = { $count ->
        [1] Withdraw the dissent
       *[other] Withdraw dissent { $number } of { $count }
    }
dissent-withdrawn-by-colleague = A colleague has withdrawn the dissent that you wrote.
dissent-withdrawn = The dissent is withdrawn.
