# Plain-text notices to paste into an email.

letters-take = Email text
letters-text = <b>Email text</b>

    <pre>{ $text }</pre>

letters-files = <b>Attached:</b>
    { $lines }
letters-by-page-reply = You can reply on the website: { $address }. Sign in with the email address that the organisers have for you.
letters-by-page-vote = You can vote on the website: { $address }. Sign in with the email address that the organisers have for you.
letters-by-page-read = The minutes and their files can be opened on the website: { $address }. Sign in with the email address that the organisers have for you.
letters-by-phone-reply = You can also reply by phone:
    { $lines }
letters-by-phone-vote = You can also vote by phone:
    { $lines }
letters-by-phone-read = If you have questions about the minutes or your action items, call the organisers:
    { $lines }
letters-by-mail-reply = If you do not use Telegram, reply to this email: say whether you are coming, in person or online.
letters-by-mail-vote = If you do not use Telegram, reply to this email: say how your organisation votes.
letters-by-mail-read = If something in the minutes is wrong or an action item is done, reply to this email.
