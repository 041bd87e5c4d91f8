"""What surrounds the other features: the menu, the start page, tasks, help and settings.

Every other feature may import this one, and it imports none of them. Its menu, start page and list
of tasks show what they declare in their `Feature`.

* `handlers` and `views`: help, the settings and the choice of language.
* `chat_menu`: the chat's menu.
* `start_page`, with `dashboard_sections`: the website's start page.
* `standing`: what those two say of the user's role, and to somebody who has none.
* `front_page`: what the website shows to a visitor who is not signed in.
* `commands`: the chat commands of each role. A new command must be listed there.
* `my_tasks`: the page "My tasks".
* `running`: the counts of answers to open requests.
* `weekly_note` and `weekly_note_view`: when organisers get their weekly note, and what it says.
* `cluster_settings`, with `places` and `time_zone`: the cluster's description.
* `status`: the problems of the running bot, for staff.
* `after_restore`: the choice between sending and discarding messages after a backup is restored.

The cluster's description is its name, time zone, country, language, data operator, logo and front
page. It is stored in the one row of `cluster_settings`. The operator's settings of the same names
serve only until an organiser has signed in. Until then, and until the data operator is named, no
member can sign in, because the consent that they give must name that operator.

`request.app` reads the description from a copy in memory (`bot/framework/current_cluster.py`), and
that copy changes when a transaction that edits it commits. So read its values when they are needed,
and never keep them. Console commands get it from `load_app_context`.

When the time zone changes, future times keep their time on the clock: a meeting at 11:00 stays at
11:00. `time_zone` achieves that by editing each record that `Rescheduling.list_scheduled_ids`
returns, and by moving the deadlines of all other requests. A past moment is read in the zone that
was in force then, which `request.app.zone` does by itself. Issued minutes store their own zone.
"""
