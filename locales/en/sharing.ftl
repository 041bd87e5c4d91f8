# Notices of meetings and ballots as plain text, for mail.

letters-take = Text for an e-mail
letters-text = <b>Text for an e-mail</b>

    <pre>{ $text }</pre>

letters-files = <b>Attached:</b>
    { $lines }
letters-by-page-reply = You can reply without a messenger: { $address }. Log in with the e-mail address that the organisers have for you.
letters-by-page-vote = You can vote without a messenger: { $address }. Log in with the e-mail address that the organisers have for you.
letters-by-page-read = The minutes and their files can be opened without a messenger: { $address }. Log in with the e-mail address that the organisers have for you.
letters-by-phone-reply = You can also reply by telephone:
    { $lines }
letters-by-phone-vote = You can also vote by telephone:
    { $lines }
letters-by-phone-read = If you have questions about the minutes or your assignments, call the organisers:
    { $lines }
letters-by-mail-reply = If you do not use a messenger, reply to this e-mail: say whether you are coming, in person or online.
letters-by-mail-vote = If you do not use a messenger, reply to this e-mail: say how your organisation votes.
letters-by-mail-read = If something in the minutes is wrong or an assignment is done, reply to this e-mail.
