# A meeting's papers: the invitation in Word, and the archive with the materials.

papers = Download
papers-invitation = Invitation
papers-agenda = Agenda
papers-in-word = Word, on the cluster’s letterhead
papers-word-only = { $paper } in Word
papers-all = Everything in one archive
papers-all-short = All as a ZIP
papers-archive-size = { $paper } and { $count } { $count ->
        [one] file
       *[other] files
    }, ZIP
papers-will-lack = { $count ->
        [one] The archive will lack one file, as the server has no copy of it.
       *[other] The archive will lack { $count } files, as the server has no copies of them.
    }
papers-general = General materials
papers-missing = Not in this archive
papers-missing-note = These files are not in the archive: they did not fit, or the server has no copies of them. Download them one by one from the meeting’s agenda, or ask the secretariat for them.
papers-too-large = { $has_site ->
        [0] Take
       *[other] Download the archive from the meeting’s page on the website, or take
    } the invitation by itself, and the materials one by one from the agenda.
papers-meeting-cancelled = The meeting is cancelled, so it no longer has an invitation.

## The invitation

papers-greeting = Dear colleagues,
papers-moved = Please note that the meeting has been rescheduled. The date and time below are the current ones.
papers-body = Body
papers-online = To join online
papers-reply = Your reply
papers-reply-open = Please tell the secretariat whether you will attend
papers-reply-by = Please tell us by { $day }, { $time }, whether you will attend
papers-way-email = Email: { $email }
papers-way-site = Website: { $link }
papers-way-chat = Telegram: { $link }
papers-column-time = Time
papers-column-item = Item
papers-column-speaker = Speaker
papers-enclosures = { $count ->
        [one] Enclosure
       *[other] Enclosures
    }
papers-for-item = For item { $number }: { $name }
papers-sent-separately = { $name } (to be sent separately)
papers-regards = Kind regards,
papers-secretary = Secretary of the meeting
papers-secretariat = Cluster secretariat
