ballot-file = Ballot file
ballot-file-hash = SHA-256 of the ballot file: <code>{ $sha256 }</code>
ballot-file-about = The rules, voter list and votes of ballot No. { NUMBER($number, useGrouping: 0) }, for an independent recount. To look up your vote, send its tracking code as a message.
ballot-file-not-yet = Only a ballot with a final result has a file.
ballot-file-changed = The ballot file was changed outside the bot. Tell the organisers.
minutes-ballot-file = SHA-256 of the ballot file: { $sha256 }.
ballot-code-hint = Check your tracking code in the chat or the website’s search.
ballot-code-found = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }”. The vote under this code:
ballot-code-not-published = No final result has this code. Check it, or try again once the result is final. Replaced votes and void ballots are not published. Your message was not saved.
ballot-status-stopped = stopped
ballot-stopped = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” is stopped
ballot-stopped-body = Its records differ from the journal: the database was changed outside the bot or is damaged. There is no result and no decision.
ballot-stopped-organiser = Ask the operator to keep a copy of the data and find the cause. Then void the ballot, which notifies its voters, and repeat it, checking its question and options.
ballot-stopped-member = The organisers have been told. They can void the ballot and repeat it.
ballot-void = Void ballot
ballot-not-to-void = This ballot cannot be voided.
ballot-voided = Ballot No. { NUMBER($number, useGrouping: 0) } “{ $title }” is void
ballot-void-reason = { $reason ->
        [restore] The data was restored from a backup, so votes may be missing. If a result was announced, keep its message and file.
        [dispute] An entry that could change the result was disputed.
       *[mismatch] Its records differed from the journal.
    }
ballot-voided-body = { $reason } No votes count. If it is repeated, you will need to vote again.
verdict-void = void
decision-why-void = No votes count.
minutes-verdict-void = The ballot is void; no decision is adopted.
