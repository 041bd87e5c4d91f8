# Problems for the operator: what is wrong and what to do. The key is "problem-" and a stable code.
# $detail is a technical message in English.

## Settings and the data folder

problem-settings-invalid = A setting is wrong; correct it and restart the bot. { $detail }
problem-operator-missing = Members cannot sign in until the operator of personal data is named. An organiser must fill in the form under “Cluster settings”.
problem-folder-unwritable = The data folder { $folder } is missing or not writable. Check DATA_DIR, and the folder’s owner and permissions.
problem-folder-public = Other users can access the data folder. Run: chmod 700 { $folder }
problem-network-disk = The data folder is on a network disk ({ $filesystem }), where SQLite can damage the database. Move DATA_DIR to a local disk.
problem-disk-full = Less than { $megabytes } MB are free on the disk of the data folder. Make room.
problem-calendar-outdated = The calendar has no transferred days off for { $year }, so deadlines and reminders may fall on a day off. Upgrade the Python package “holidays” (with Compose, Veche itself) and restart the bot. The commands are under “Upgrade” in the operator’s guide.

## Data

problem-database-unusable = The database cannot be used. If it is unreachable, check DATABASE_URL; if it is damaged or lost, stop the bot and restore a backup. The cause: { $detail }
problem-database-blocked = The database does not respond ({ $detail }). Free disk space, and close any other program that writes to it. If that does not help, save the log and restart the bot; if the file is gone, restore a backup.
problem-journal-broken = Entry { $entry } of the journal was changed after the fact. Stop the bot, preserve the data folder and compare it with your backups.
problem-ballot-altered = Ballot No. { $number } differs from the journal: { $parts }. Preserve the data folder and compare it with your backups. Unless the result is final, cancel the ballot and hold it again.
problem-decisions-altered = Decisions that were taken without a vote differ from the journal (records: { $ids }). Preserve the data folder, and compare the register of decisions with the signed minutes and your backups.
problem-files-lost = Stored files are missing or corrupt ({ $count }). Take them from the folder “files” of an older backup.
problem-erasures-unknown = A backup was restored without its erasure log, so people who were erased after it may be back. Put the file “erased” from the old backups folder beside the archive and restore again. If it is lost, let the organisers erase those people again, and delete { $marker }
problem-backup-missing = There is no backup. The running bot makes one every day; start it, or run “veche backup”.
problem-backup-overdue = The daily backup is overdue; the newest is of { $day }. Check that the bot is running, and run “veche backup” to make one or to see the error.
problem-backup-failed = A backup failed and is retried every hour. Remove the cause: { $detail }

## Channels and queues

problem-telegram-down = Telegram cannot be used ({ $detail }). If that does not name the cause, check the network, PROXY_URL and BOT_TOKEN, and that no other program uses the token.
problem-email-down = { $cause ->
    [no-passwords] Email cannot be sent: the provider in MAIL_URL takes no passwords, as is the case with Microsoft 365. Give the bot a mailbox at another provider.
    [login] Email cannot be sent: the mail server refuses the bot’s login. Check the user and password in MAIL_URL; many providers want an app password. The server says: { $detail }
    [sender] Email cannot be sent: the mail server refuses the bot as a sender. Check that MAIL_FROM belongs to the user in MAIL_URL, and that the provider has not blocked the mailbox or this machine. The server says: { $detail }
    [rate-limit] Email waits: the provider refuses to send so many emails so fast. The bot tries again every few minutes. Set MAIL_PACE to the provider’s limit. The server says: { $detail }
    [daily-limit] Email waits: the mailbox has reached its daily limit, or the provider takes its emails for spam. Each attempt can prolong the block, so the next is at { $until }. If this recurs, ask the provider for a higher limit. The server says: { $detail }
    [busy] Email waits: the mail server takes none for now. The bot tries again every few minutes. If this lasts, ask the provider. The server says: { $detail }
   *[no-answer] Email cannot be sent: the mail server does not answer. Check the host and port in MAIL_URL, and the server’s certificate. The error: { $detail }
}
problem-mailbox-down = { $detail ->
    [no-passwords] Replies and bounces cannot be read: the provider in MAILBOX_URL takes no passwords, as is the case with Microsoft 365. Give the bot a mailbox at another provider.
   *[other] Replies and bounces cannot be read ({ $detail }). Check the host, user and password in MAILBOX_URL, and the server’s certificate.
}
problem-messages-late = Messages have been waiting for over { $minutes } minutes. Check that the bot is running and can reach Telegram and the mail server.
problem-messages-failed = Messages were given up in the last 24 hours ({ $count }) although their addresses work. Search the log for “delivery” and send those lines to the developers.
problem-downloads-late = Files that people sent in Telegram are not being downloaded ({ $count }). Check that the bot is running, and search the log for “file download failed”. A self-hosted server at TELEGRAM_API_URL needs a web server in front of it to serve the files, and its --local mode is not supported.
problem-jobs-late = Scheduled jobs, such as closing a ballot, are late. Start the bot; if it is running, save the log and restart it.
problem-jobs-failed = Scheduled jobs were given up after three failures ({ $count }). Search the log for “job failed” and remove the cause, or send those lines to the developers. An organiser can then run them again under “System status”.
problem-closing-failed = The jobs that close ballots or polls are failing ({ $count }), and are retried until they succeed. Search the log for “job failed” and remove the cause, or send those lines to the developers.

## The running bot

problem-worker-stuck = The background worker “{ $worker }” is stuck. Save the log for the developers and restart the bot.
problem-worker-failing = The background worker “{ $worker }” is failing. The error is in the log.
problem-cluster-starting = The cluster is starting. Wait a moment.
problem-standby = This process is a standby. It takes over when the one that serves the cluster stops.
problem-cluster-down = The cluster is not served: { $detail }. The log has the details.
problem-no-organiser =
    There is no organiser. Let an appointed person sign in and consent{ $link ->
        [none] {""}
       *[other] {" "}at { $link }
    }, or run “veche organiser”.

## Messages to the operator

alert-open = { $cluster }: a problem ({ $code })
alert-over = { $cluster }: the problem is over ({ $code })
alert-retired-texts = Veche has saved some old records to a file
alert-retired-texts-text = The upgrade saved what this version no longer shows, such as the texts of annual reports, to { $file }. Backups do not include that file: give it to the organisers, and then delete it.
retired-report-results = Annual report for { $year }: results
retired-report-plans = Annual report for { $year }: plans
retired-poll-answers = Answers of organisations that left the cluster before the poll closed
retired-shares = These organisations gave their share of output in confidence. It is now only in the history of their cards, and no paper prints it. One that agrees to the printing can enter it again.
retired-contracts = The contracts of these links were given in confidence. They are now only in the history of the links, and no paper prints them. A side that agrees to the printing can enter its contract again.
alert-new-cluster = Veche has created an empty cluster
alert-new-cluster-text = If this is the first start, all is well. Otherwise the bot has not found its data: stop it, check DATA_DIR and DATABASE_URL, and restore a backup if the data are lost.
alert-since = First seen: { $since }

## The status page and the organisers’ notices

status = System status
status-well = All is well
status-well-hint = We watch the data, backups, free space and the delivery of messages.
status-operator-told = Whoever maintains the server is told of a problem after ten minutes.
status-no-contact = Whoever maintains the server is not told of problems: they have not set OPERATOR_CONTACT.
status-version = Veche { $version }
status-since = Since { $since }
status-for-operator = For whoever maintains the server: { $text }
status-over = The problem is over
status-was = { $effect }: this began on { $since }, and has ended.
status-effect = { $code ->
    [telegram-down] Telegram cannot be reached
    [email-down] Emails are not being sent
    [mailbox-down] Replies by email are not arriving
    [messages-late] Messages are delayed
    [messages-failed] Some messages could not be sent
    [downloads-late] Files sent in Telegram are not being saved
    [jobs-late] Reminders and the closing of ballots are delayed
    [jobs-failed] A scheduled action failed
    [closing-failed] A ballot or poll could not be closed
    [ballot-altered] A ballot’s data have been altered
    [files-lost] Some files cannot be opened
    [database-unusable] The cluster’s data are unavailable
    [database-blocked] The cluster’s data are unavailable
    [cluster-down] The cluster’s data are unavailable
   *[other] The server needs attention
}
status-advice = { $code ->
    [telegram-down] Those with an email on their card get messages there. The others will get them later; telephone if it is urgent.
    [email-down] The emails will be sent later. Until then nobody can sign in with an emailed code. Telephone if it is urgent; the status page gives the cause.
    [mailbox-down] They wait in the mailbox and will come to the inbox later.
    [messages-failed] The card of each notice shows who did not get it.
    [downloads-late] They wait in Telegram and will be saved later. Until then they cannot be opened on the website.
    [jobs-failed] The status page says which, and lets you run it again.
    [closing-failed] We keep trying until it works. No vote is accepted after the deadline.
    [ballot-altered] Its result cannot become final. The status page has its number.
    [files-lost] They can be recovered from a backup.
   *[other] Nothing is lost: the bot will catch up.
}

## Failed jobs on the status page

status-jobs = What was not done
status-job-due = It was scheduled for { $at }
status-job-retried = We keep trying until it works.
status-run-again = Run again
status-run-all-again = Run all again
status-jobs-resumed = Started again. Whatever fails will return to this page.
status-job-not-failed = This has already been started again, or is no longer needed.
failed-job-send-votes-to-newcomers = Send the open ballots to new members
failed-job-close-meeting = Close the meeting and its ballots
failed-job-redraw-poll = Update the cards of the poll
failed-job-close-poll = Close the poll
failed-job-close-vote = Close the ballot at its deadline
failed-job-invite = Invite new members to the meeting
failed-job-tell-action-items = Tell members of milestones and action items
failed-job-tell-changes = Tell members of a change
failed-job-tell-entered-votes = Tell an organisation of the votes entered for it
failed-job-tell-inbox-item = Tell the organisers of a new message
failed-job-tell-restore = Tell the organisers that a backup was restored
failed-job-open-vote = Open the remote ballot
failed-job-weekly-note = Send the organisers the weekly note
failed-job-update-copies = Update the messages already sent
failed-job-tell-newcomers = Tell new members
failed-job-remind-of-meeting = Remind members of the meeting
failed-job-remind-of-minutes = Remind the signer of the minutes
failed-job-remind-of-request = Remind those who have not answered
failed-job-tell-result = Send the result of the vote
failed-job-send-announcement = Send the announcement
failed-job-next-round = Let the next round take effect
failed-job-take-scan = Accept the scan of the minutes
failed-job-update-owners = Update who owes reports on action items
failed-job-send-poll = Send the poll to new members
failed-job-update-posts = Update the posts in group chats
failed-job-warn-of-power = Warn that a power of attorney is ending
failed-job-unknown = An action that this version does not have
failed-job-about = { $action }: { $title }
failed-job-about-deleted = { $action } (the record has been deleted)
failed-job-vote-missed = Its deadline has already passed. Set new dates if it is still needed.
