# The register of decisions, repeals and dissents.

resolution-proposal = To adopt the proposal: “{ $question }”
resolution-with-winners = { $text }: { $winners }.
resolution-answer = On the question “{ $question }”, to choose: { $winners }.
resolution-elect = On the question “{ $question }”, to elect: { $winners }.
in-own-language = { "en" ->
        [en] { $en }
       *[ru] { $ru }
    }
resolution-corrected = { $text } (Editorial correction: { $correction })

decisions = Decisions
decisions-none = No decisions yet. They appear here when the result of a ballot is final.
decision-number = No. { $number } of { $on }
decision-title = Decision { $number }
decision-button = Decision No. { $number }
decision-source = { $number }, { $body }
decision-body = Taken by
decision-legal-force = Legal force
decision-force-advisory = advisory
decision-force-founding_preparatory = preparation for founding; all founders sign the decision itself
decision-force-statutory = taken under the charter
decision-ballot = Ballot
decision-extract = Extract from the minutes
decision-minutes = Minutes

decision-repealed = repealed
decision-repealed-by = Repealed by decision
decision-repealing = The repealing decision
decision-repeal = Mark as repealed
decision-repeal-sure = <b>Was this decision repealed by decision { $number }?</b>
    { $text }
decision-undo-repeal = Remove the repeal mark
form-name-repeal = repeal of a decision
form-send-repeal = Mark as repealed
question-repealed_by = <b>Which decision repealed it?</b>
label-repealed_by = Repealed by decision

table-decisions = Decisions
table-decision-number = Number
table-decision-date = Date
table-decision-body = Taken by
table-decision-text = Decision
table-decision-repealed-by = Repealed by decision

dissent-button = Dissent
dissent-to-which = From which ballot?
dissent-to-nothing = Nothing was put to a vote here. Send any remark on the minutes to the organisers.
form-name-dissent = dissent
question-dissent =
    <b>What do you disagree with, and why?</b>
    All participants will see your dissent, and so will whoever signs the minutes.
dissent-saved = The dissent is recorded.
dissent-notice = Dissent on “{ $question }”
dissent-line = <b>Dissent of { $name }:</b> { $text }
dissent-entered-line = <b>Dissent of { $name }</b> (entered by an organiser): { $text }
dissent-is-own = { $name } has recorded its own dissent. Only its representatives who were listed before the ballot opened can change it.
dissent-withdraw = Withdraw dissent: { $name }
dissent-withdrawn = The dissent is withdrawn.
