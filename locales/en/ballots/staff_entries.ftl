entry-notice = Entered for { $organisation }
entry-vote = Vote “{ $choice }” in ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”, { $ground ->
        [hand] cast at the meeting
        [paper] from paper
        [expired] under an expired power of attorney
       *[phone] from a phone call
    }. Entered by: { $name }.
entry-check_in = Present at the meeting “{ $title }”. Entered by: { $name }.
entry-removal = Check-in at the meeting “{ $title }” removed. Entered by: { $name }.
entry-earlier = Earlier, not yet confirmed:
    { $lines }
entry-already-answered = This entry has already been confirmed, disputed or replaced.
entry-why-confirm = Confirming lets the voting results take effect.
entry-answer = Confirm or dispute
entry-confirm = Confirm
entry-confirm-all = Confirm all
entry-dispute = Dispute
entry-confirmed = Thank you, confirmed.
entry-disputed = The dispute is recorded, and the organisers have been told. It will be shown with the results that it concerns.
entry-vote-yourself = Vote yourself
entry-withdraw-dispute = Withdraw the dispute
entry-replaced = This entry has been replaced by a later vote.
entry-cannot-confirm = Only an authorised representative who did not make this entry can confirm it.
entry-dispute-line = { $organisation } disputes { $kind ->
        [vote] the vote entered for it
        [check_in] its check-in
       *[removal] the removal of its check-in
    } (entered by: { $name }).
entry-dispute-notice = “{ $title }”: { $dispute }

verdict-provisional = provisionally, { $verdict }
verdict-alone = { $verdict } (recorded alone)
minutes-provisional = Provisionally, { $verdict }.
result-proposed-text = Proposed: { $text }
result-leading = Provisionally in the lead: { $options }.
provisional-names = { $name }
provisional-waiting = The result is provisional: it depends on unconfirmed entries (entered by: { $authors }). It takes effect when { $entered ->
        [late] a second person confirms
       *[in_time] the organisations or a second person confirm
    } them or, if undisputed, on { $at }.
provisional-ask-reviewer = The result of ballot No. { NUMBER($number, useGrouping: 0) } is provisional: entries were made for organisations. { $entered ->
        [late] { $names } can confirm them with one press
       *[in_time] They can confirm, or { $names } with one press
    }; otherwise it takes effect on { $at }.
provisional-name-chair = The result of ballot No. { NUMBER($number, useGrouping: 0) } is provisional: entries were made for organisations. { $entered ->
        [late] Name somebody else as chair, who can confirm them with one press
       *[in_time] Wait for them to confirm, or name somebody else as chair, who can with one press
    }. Otherwise it takes effect on { $at }.
provisional-paper = The result is provisional until a second person confirms the totals (entered by: { $authors }).
provisional-blocked = The result is provisional: a dispute could change it (entered by: { $authors }). A second person must rule on it, or the vote is repeated.
provisional-agreed = The organisations have confirmed the entries on which the result depends.
provisional-confirmed = Entered by: { $authors }. Confirmed by: { $name }.
provisional-upheld = Entered by: { $authors }. The disputed entries stand. Ruling by: { $name }. Reason: { $reason }
provisional-repeated = The vote is to be repeated. Ruling by: { $name }. Reason: { $reason }
provisional-alone = Recorded alone, with no second person’s confirmation, by: { $authors }.
provisional-not-notified = Could not be told at the time: { $names }.
provisional-request = Check the provisional results
provisional-result = <b>No. { NUMBER($number, useGrouping: 0) } “{ $title }”</b>: { $verdict }
provisional-papers = Papers issued: { $issued }; invalid: { $invalid }.
provisional-entered-by = Entered by: { $authors }.
provisional-confirm = { $count ->
        [1] Confirm the result
       *[other] Confirm the results ({ $count })
    }
provisional-uphold = No. { NUMBER($number, useGrouping: 0) }: entries stand
provisional-repeat = No. { NUMBER($number, useGrouping: 0) }: vote again
provisional-open = Check the results
provisional-task = Check the provisional result of “{ $title }”
provisional-nothing = No results are waiting for you here.
provisional-not-yours = This result is already settled, needs a ruling first, or must be checked by somebody else.
provisional-done = Results confirmed: { $count }. Members will see your name.
provisional-ruled = Your ruling is published.
provisional-not-final = The result is still provisional. Try again once it is final.
provisional-minutes-ready = “{ $title }”: no provisional results remain, so the minutes can be approved.
provisional-blocks-minutes = The minutes cannot be approved until the provisional results are final.
provisional-blocks-minutes-until = The minutes cannot be approved until the provisional results are confirmed or, if undisputed, until { $at }.
question-entries_upheld = <b>Why do the disputed entries stand?</b> All members will see your reason and name.
form-name-entries_upheld = a ruling on a dispute
question-repeat_ordered = <b>Why must the vote be repeated?</b> All members will see your reason and name.
form-name-repeat_ordered = a ruling to repeat a vote
form-send-entries_upheld = Publish the ruling
form-send-repeat_ordered = Publish the ruling
provisional-sure-entries_upheld = Make the result of “{ $title }” final? Reason: { $reason }
provisional-sure-repeat_ordered = Void the result of “{ $title }” so that the vote can be repeated? Reason: { $reason }
