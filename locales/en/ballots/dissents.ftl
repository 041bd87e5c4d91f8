# Dissenting opinions.

dissent-button = Dissenting opinion
dissent-button-of = Dissenting opinion: { $name }
dissent-change = Edit opinion
question-dissent = <b>Write your dissenting opinion,</b> up to 1,000 characters. It will go into the result and the minutes under your organisation’s name, even if the ballot was secret. You can change it until the minutes are approved.
form-name-dissent = a dissenting opinion
dissent-whose = Whose dissenting opinion is it?
dissent-line = <b>Dissenting opinion of { $name }:</b> { $text }
dissent-recorded = Dissenting opinion recorded: { $name }
dissent-notice = { $name } asks to have a dissenting opinion recorded
dissent-entered-by = { $organisation } (entered by { $name })
dissent-written-itself = { $name } wrote its dissenting opinion itself. Only its representatives can change it.
dissent-after-the-end = A dissenting opinion can be recorded once the ballot has closed.
dissent-only-against = Only an organisation that voted against can have a dissenting opinion recorded.
dissent-minutes-approved = Minutes No. { NUMBER($number, useGrouping: 0) } have been approved, so the opinion will not go into them. Contact the organisers: “Ask the organisers” in the menu.
dissent-too-late = Dissenting opinions are accepted within { $days } days of the ballot. Contact the organisers: “Ask the organisers” in the menu.
