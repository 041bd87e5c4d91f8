# Stopping an announcement.

pauses-stop = Stop
pauses-yes-stop = Yes, stop

pauses-stopped-at = <b>Sending was stopped: { $at }.</b> Those who had already received the announcement still have it.
pauses-sure = <b>Stop sending announcement No. { $number }?</b> Messages not yet sent ({ $waiting }) will not go out, and you will not be able to resume. Those who have received the announcement ({ $sent }) will keep it; to remove it from their chats as well, use “Withdraw”.
pauses-halted = <b>Sending of announcement No. { $number } was stopped.</b> Telegram refused it for several recipients in a row, so it will not be sent to the others. Telegram’s answer: “{ $reason }”. Check the text and the file, then send a new announcement.
pauses-stopped-by-upgrade = <b>Sending of announcement No. { $number } was stopped.</b> It was paused, and the new version of the bot cannot resume sending. Those who received the announcement still have it. If the others need it, send them a new one.

pauses-stopped-before = Sending has already been stopped. This is how things stand now.
pauses-nothing-waits = There is nothing left to send. This is how things stand now.
