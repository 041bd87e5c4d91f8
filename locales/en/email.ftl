# Outgoing and incoming email.

email-footer-reply = A reply to this email goes to the secretariat.
email-from-stranger-subject = Your email was not forwarded
email-from-stranger =
    We do not recognise this address, so your email has not been forwarded or stored.

    If you take part in the cluster, write from the address at which you get our emails. If you do not yet, sign in to the website: { $address }
email-unreadable = <b>An incoming email was not passed on.</b> It may be too large, damaged, automatic, unverified or over its sender’s limit. Such emails are flagged in the cluster’s mailbox: read them there. This notice will not be repeated today.
email-files-resend = Files not passed on: { $files }. They are too large or too many, their contents do not match their extension, or they hold a sign-in code or a personal link. Remove such codes and links, save the files again, for example as PDF, and send them separately.
email-files-refused = Files over the limit or with suspicious contents: { $names }. They remain in the cluster’s mailbox.

## The layout

# $type is the type of record that the email is about. An eyebrow takes precedence.
email-kind = { $type ->
        [absentee_vote] Remote ballot
        [action_item] Road map
        [application] Joining the cluster
        [ballot] Ballot
        [body] Council, groups
        [group_chat] Telegram group
        [inbox_answer] Correspondence
        [inbox_item] Correspondence
        [listing] Register of participants
        [meeting] Meeting
        [minutes] Minutes
        [organisation] Register of participants
        [person] Register of participants
        [poll] Poll
        [roadmap] Road map
       *[other] Service message
    }
email-kind-invitation = Invitation
email-kind-reminder = Reminder
email-kind-dissent = Dissent
email-kind-entry-undone = Entered answer withdrawn
email-kind-response-entered = Your answer was entered
email-kind-staff = Organisers of the cluster
email-kind-vote-counted = Vote counted
email-deadline = Deadline
email-on-behalf-of = On behalf of
email-when = When
email-where = Where
email-about = About
email-answer-by = Please reply by
email-application-sent = Sent
email-application-trade = What it does
email-organisation = Organisation
email-procedure = Procedure
email-reason = Reason
email-signer = Signed by
email-vote = Vote
email-vote-code = Vote code
email-was-announced = Announced on
email-was-planned = Planned date
email-you-wrote = You wrote
email-answer-can-change = You can change the answer until the poll closes
email-one-vote = Each organisation has one vote
email-vote-can-change = You can change the vote until voting closes
email-vote-is-final = A secret vote cannot be changed
email-count = { $done } of { $total }
email-agenda = Agenda
email-agenda-speaker = Speaker: { $name }
email-agenda-minutes = { $count } min
email-agenda-late = added or changed after the notice
email-questions = Questions
email-greeting = Hello,
# Only Russian emails greet by name.
email-greeting-named = { $gender ->
       *[other] Dear { $name },
    }
email-files = Files
email-options = Options
email-may-abstain = You can also abstain.
email-may-reject-all = You can also abstain or vote against all.
# $type is the type of record that the email is about.
email-vote-button = { $type ->
        [poll] Answer
       *[other] Vote
    }
email-open = { $type ->
        [absentee_vote] Open the ballot
        [action_item] Open in the road map
        [agenda_item] Open the minutes
        [announcement] Open the announcement
        [ballot] Open the ballot
        [body] See the members
        [inbox_item] Open the message
        [listing] Open the card
        [meeting] About the meeting
        [minutes] Open the minutes
        [organisation] Open the card
        [person] Open the card
        [poll] Open the poll
       *[other] Open on the website
    }
email-if-links-fail = If the links do not open, write to us in a reply to this email.
email-signed =
    Kind regards,
    Cluster secretariat
email-signed-by =
    Kind regards,
    { $name }
    Cluster secretariat

## Subjects and titles that only an email has

email-subject-vote = Please vote by { $day }: { $questions }
email-subject-vote-is-cast = Your organisation has voted: { $questions }
email-subject-vote-is-over = Voting has closed: { $questions }
email-subject-results = Ballot results: { $questions }
email-subject-poll = Please answer our poll by { $day }: { $question }
email-title-questions = A ballot on { $count } questions
email-title-code = Confirmation code
email-title-body-members = Change of members: { $name }
email-title-body-dissolved = Dissolved: { $name }
email-title-body-deleted = A council or working group was deleted
email-title-inbox-receipt = The secretariat has received your email
email-title-file-not-saved = File not saved: { $name }
email-title-file-not-sent = A file could not be sent
email-title-problem = A technical problem in the cluster
email-subject-minutes = { $minutes }: { $title }
email-subject-minutes-to-sign = Please sign minutes No. { $number } ({ $title })
email-subject-minutes-reminder = The minutes still await your signature ({ $title })
email-minutes-opening = Here are the minutes of “{ $title }”.
email-results-opening = Voting has closed. Here are the results.
email-welcome-opening = Your address is now in the cluster’s register of participants.
email-code-opening = Here is the code to confirm that this address is yours.
email-application = An application to join the cluster has arrived. We ask you to consider it.
email-application-refused = Thank you for your interest in the cluster. We regret that we cannot accept your application.
email-appointed = You have been made an organiser of the cluster.
email-body-dissolved = The council or group to which your organisation belonged has finished its work.
email-colleague-listed = Another person is now listed for your organisation in the cluster’s register.
email-dismissed = Your role as an organiser of the cluster has ended.
email-dissent = A dissent has been recorded on this question.
email-entry-undone = The organisers have withdrawn the answer that they had entered for your organisation. Please send your own answer.
email-file = Here is the file that you asked for.
email-group-connected = A Telegram group has been connected to the cluster.
email-group-failed = The cluster’s messages no longer reach this group.
email-hall-ballot = Voting has opened at the meeting “{ $meeting }”. Please cast your organisation’s vote before it closes.
email-inbox-item = The organisers have received this message.
email-inbox-receipt = Thank you for your email. It has been passed to the cluster’s organisers.
email-listing-ended = The cluster’s register no longer lists you for this organisation. You will no longer receive emails addressed to it.
email-meeting-cancelled = We regret that the meeting to which we invited you will not take place.
email-merged = Your organisation was in the cluster’s register twice, and we have merged the two records.
email-minutes-scan = Here is the scan of the signed minutes.
email-minutes-signed = The minutes have been signed.
email-own-restored = The organisers have withdrawn the answer that they had entered for your organisation. Your earlier answer stands again.
email-poll-closed = The poll has closed. Thank you to everyone who answered.
email-power-ends = One of your organisation’s representatives holds a power of attorney that is about to expire.
email-problem = The cluster has a technical problem.
email-reminder = { $type ->
        [absentee_vote] This is a reminder that your organisation has not voted yet.
        [action_item] This is a reminder that your organisation has not reported on this yet.
        [announcement] This is a reminder of our announcement. Please confirm that you have read it.
        [meeting] This is a reminder of our invitation. Please let us know whether your organisation will attend.
       *[other] This is a reminder that we have not yet had your organisation’s answer.
    }
email-response-entered = The organisers have entered an answer on your organisation’s behalf. If it is wrong, please send your own answer or let us know.
email-status-changed = Your organisation’s status in the cluster has changed.
email-vote-cancelled = The remote ballot has been cancelled. There is no need to vote, and the votes already cast do not count.
email-vote-counted = We confirm that the vote has been counted. You can use the vote code to find it in the results.
email-vote-entered = The organisers have entered { $count ->
        [1] a vote
       *[other] votes
    } on your organisation’s behalf.
email-vote-is-over = The questions below were put to a remote ballot. Votes are no longer being accepted.
email-vote-replaced = Your vote on this question has been replaced by another representative, { $person }.
email-vote-taken-back = The organisers have withdrawn the vote on this question that they had entered on your organisation’s behalf. It no longer counts.
email-poll-opening = We would be grateful for your organisation’s answer to this question.

## The footer, and stopping the mail

email-listed-by = Your address is in the cluster’s register for { $organisation }. It was listed by { $name }.
email-listed = Your address is in the cluster’s register for { $organisation }.
email-stop-not-me = This is not my address, or I do not need these emails
email-stop = Stop these emails
email-stop-title = Stop these emails?
email-stop-text = The cluster’s emails to { $address } will stop, including meeting notices and ballots. The organisers will see that this address is closed.
email-stop-confirm = Stop these emails
email-stopped-title = No more emails
email-stopped-text = We no longer write to { $address }. If you change your mind, ask for a sign-in code for this address on the website and enter it: the emails will resume.
email-stop-invalid = This link no longer works. If emails still arrive, use the link in the latest one.
email-stopped-task = The owner of { $address } has stopped our emails
email-refused-task = An email has not reached { $address }
email-bounced-task = The address { $address } does not exist
email-closed-task-hint = enter another address, or remove the person from the list
email-closed-open = Correct the address

## Seeing an email before it is sent

email-resent = This is a corrected email. It replaces the one that we sent you earlier.

## The page of an emailed link

email-link-needs-code = You need to sign in for this. We will send a code to the address that received the email.
email-link-send-code = Send me the code
email-link-code-follows = We will send a sign-in code to the address that received the email.
email-link-code-hint = If an action needs you to sign in, we will send a code to the address that received the email.
