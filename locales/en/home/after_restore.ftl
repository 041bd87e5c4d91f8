# Messages held after a restore from backup.

restored = <b>The database has been restored from a backup.</b> The backup was made on { $copied }. Applications, replies, votes and announcements made after that are not in it. Any ballots that were open then are cancelled. Earlier invitation links no longer work: create new ones. Organisers, listed people and participants removed since then are back: remove them again. If the previous database was lost, removed sign-in methods are back too: ask people to check theirs.
restored-pending = <b>{ $messages ->
        [one] { $messages } message is waiting to be sent:
       *[other] { $messages } messages are waiting to be sent:
    }</b>
    { $lines }
restored-line = — { $subject }: { $messages }
restored-other = Other
restored-choice = People may already have received them. If you send them, each will be marked “Repeat”. If you do not, no one will receive them.
restored-nothing = Nothing is waiting to be sent.
restored-send = Send
restored-drop = Do not send
restored-sent = <b>The messages will be sent.</b> Number of messages: { $messages }.
restored-dropped = <b>The messages will not be sent.</b> Number of messages: { $messages }. No one will receive them.
restored-decided = This has already been decided: nothing is waiting to be sent.

task-restored = Messages from the backup are waiting for your decision
task-restored-open = Decide
