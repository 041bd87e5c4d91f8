# Forms on a web page.

form-optional = optional
form-other = Other
form-other-time = Set a time
form-save = Save draft
form-close = Close
form-fields-filled = Some fields were filled in from your text. Check them, then send the form.
form-field-required = Please answer this question.
form-unchanged = You have not changed anything.
form-has-errors = The form has not been sent yet. Please check:
form-changed-elsewhere = The draft was changed in the chat or in another tab. Check the answers and send it again.
form-page-expired = The page had expired. Your text is still here: send the form again, and choose any new files again.

# Labels that replace `question-<name>` where that suits only a chat.

field-inn = <b>INN</b> The organisation’s taxpayer number.
field-ogrn = <b>OGRN</b> 13 digits, or an entrepreneur’s 15-digit OGRNIP.
field-kpp = <b>KPP</b> The tax office code, next to the INN.
field-short_name = <b>Short name</b> For lists and minutes.
field-name = <b>Your full name</b>
field-optional_inn = <b>INN</b> The Russian taxpayer number.
field-proxy_number = <b>Number of the power of attorney</b> If it has no number, enter “none”.
field-proxy_date = <b>Date of the power of attorney</b>
field-sheet = <b>Participant list</b> Excel, ODS or CSV with the names of organisations. You will see the changes first.
field-files_of_meeting = <b>Note and files</b> The note is optional.
field-files_of_item = <b>Note and files</b> The note is optional.
field-ballot_opens = <b>When should it open?</b> At a meeting, an organiser opens the ballot when its agenda item is reached.
field-ballot_closes = <b>When should it close?</b>
field-phase = <b>Phase</b>
field-new_due = <b>New due date</b>
field-anchor = <b>Date of the general assembly</b> Due dates are counted from that day.
