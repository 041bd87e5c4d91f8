# Notification preferences.

preferences-quiet = <b>Normal announcements wait until quiet hours are over:</b> none are delivered from { $closes } to { $opens } or on days off.
preferences-any-time = <b>Normal announcements are delivered at any time,</b> including nights and weekends.
preferences-wanted = { $topic } — on
preferences-muted = { $topic } — muted
preferences-anyway = Urgent announcements are delivered immediately, at any time, except on muted topics. Notices of meetings and ballots, their cancellation, and withdrawals of announcements are always delivered and cannot be muted.

preferences-take-any-time = Deliver at any time
preferences-take-quiet = Wait during quiet hours
preferences-mute = Mute: { $topic }
preferences-unmute = Unmute: { $topic }
preferences-topics = Announcement topics
