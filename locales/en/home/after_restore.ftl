# Messages held after a restore from backup.

restored = The database has been restored from a backup
restored-copy = The backup was made on { $copied }. Applications, replies, votes and announcements made after that are not in it.
restored-ballots = Any ballots that were open then are cancelled.
restored-invitations = Earlier invitation links no longer work: create new ones.
restored-people = Organisers, listed people and participants removed since then are back: remove them again.
restored-sign-in-methods = If the server or its database was lost, sign-in methods removed since then are back too. Erasures of personal data and requests to stop emails may also have been undone. Ask people to check, and to repeat them.
restored-pending = { $messages ->
        [one] { $messages } message is
       *[other] { $messages } messages are
    } waiting to be sent
restored-other = Other
restored-choice = People may already have received them. If you send them, each will be marked “Repeat”. If you do not, no one will receive them.
restored-nothing = Nothing is waiting to be sent.
restored-send = Send
restored-drop = Do not send
restored-sent = { $messages ->
        [one] { $messages } message
       *[other] { $messages } messages
    } <b>will be sent.</b>
restored-dropped = { $messages ->
        [one] { $messages } message
       *[other] { $messages } messages
    } <b>will not be sent.</b>
restored-decided = This has already been decided: nothing is waiting to be sent.

task-restored = Messages from the backup are waiting for your decision
task-restored-open = Decide
