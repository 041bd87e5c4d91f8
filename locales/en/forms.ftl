# Shared form messages: buttons, review, drafts and validation.

form-current = <i>Current:</i> { $value }
form-current-line = <i>Current (tap to copy):</i>
    <code>{ $value }</code>
form-current-text = Current text (tap to copy):

    <pre>{ $value }</pre>
form-answered-elsewhere = <b>This form is no longer open, so your answer was not sent.</b> Open the section you need and start again.
form-your-text = Your text:

    <pre>{ $text }</pre>
form-back = Back
form-skip = Skip
form-keep = Keep as is
form-remove = Delete
form-cancel = Cancel
form-correct = Edit
form-mend = { $label }: correct it
form-accept-suggestion = Yes, { $value }
form-saved = Your answers have been saved as a draft.

form-step = { $form } · step { $number } of { $total }
form-hour = <b>{ $day }. At what time?</b>

    { $hint }
form-hour-hint = You can type “at 15” or “9:30”.
form-hour-as-before = As before, { $time }
form-review = Is everything right?
form-late-review = Is this your answer to an earlier question?
form-late-answer = <blockquote>{ $answer }</blockquote>
form-what-to-change = <b>What should change?</b>
form-correction-fits-nothing = It is not clear where “{ $text }” goes. Check it and send only the new value, or use the buttons below.
form-which-answer = <b>Where does “{ $text }” go?</b>
form-review-question = <b>{ $question }</b>
form-correct-rest = Edit the rest
review-group-post = With a copy to the { $count ->
        [1] group
       *[other] groups
    } “{ $names }”.
review-with-groups = { $summary } { $groups }
review-card = What they will get
review-answers = <b>Their answers:</b> { $answers }
review-audience = <b>{ $name }</b> { $count ->
        [one] { $count } organisation
       *[other] { $count } organisations
    }, { $when }.
review-at-once = at once
review-unreached = ⚠️ <b>{ $count ->
        [1] Will not get it:
       *[other] { $count } will not get it:
    }</b> { $names }
form-write-again = To correct what you wrote, send the new text.
form-may-attach = You can still send files here.
form-original = Original text
form-left-out = <b>Left out:</b>
    { $lines }
form-use-new-text = Replace with the new message
form-offer-number = Option { $number }
form-offer-numbered = <b>Option { $number }:</b> { $offer }
form-offer-yes = As in my message
form-doubt = <i>Your message says “{ $words }”, which does not settle this. Type just the answer.</i>
form-doubt-with-offer = <i>Your message says “{ $words }”. Confirm what you meant, or type just the answer.</i>
form-offer = Your message says:
    { $offer }
form-files-left-out = <b>The files are left out:</b> none can be attached here.
form-add-unused = Add these words
form-left-out-date = <b>{ $text }</b>
form-line = <b>{ $label }:</b> { $value }
form-listed-answer = { $label }: { $value }
form-line-empty = <b>{ $label }:</b> not provided
form-no-answer = not provided
form-file-attached = file attached

form-discarded = The draft is discarded
form-left-as-it-was = Left as it was
form-nothing-sent = { $form }. Nothing was sent.
form-restore = Bring it back
form-close = Close
form-draft-found = You have a draft
form-draft-changed-at = { $form }, { $at }. Continue where you left off?
form-resume = Continue
form-start-over = Start over
form-start-over-sure = Start over?
form-yes-start-over = Yes, start over
form-delete = Delete draft
form-answers-will-go = All the answers in this draft will be deleted.

form-review-takes-buttons = All the questions are answered. Send the answers or change them with the buttons below.
form-not-optional = This question is required. Answer it now or come back later: your draft is saved.
form-not-answered = You have not answered this question yet. Please answer it.
form-first-question = This is the first question, so there is nothing to go back to. Please answer it.
form-no-such-question = This question no longer applies. Choose another field.
form-choose-button = Choose one of the buttons under the question.
form-expects-text = Type your answer in one message.
form-expects-file = A file of up to 20 MB is needed here. Attach it to your message.
form-expects-message = Please write a text, or send one photo or one document with a caption.
form-complete = Done
form-file-over-quota = The file was not accepted: the upload limit has been reached. Continue without it, or try again in 24 hours.
form-file-too-large = The file is larger than 20 MB. Make it smaller, for example by compressing its pictures, and attach it again.
form-file-empty = The file is empty. Check it and attach it again.
form-file-kind = This kind of file is not accepted. You can attach: { $kinds }.
form-out-of-date = This button has expired. Continue from here.

switch-yes = yes
switch-no = no
send-time-now = Now
send-now = Send now
send-at = Send on { $day }, { $time }
form-text-too-long = The text is { $excess } over the limit of { $limit } characters. Shorten it and send it again.
form-too-many-files = You can attach at most { $limit } files. Remove one, or put them into an archive.
files-remove = Remove
files-none = There are no files yet.
pick-none = None
pick-all = Whole list
pick-chosen = <b>Chosen:</b> { $names }
pick-hint = You can type part of a name.
pick-one-hint = Press a number, or type part of a name.
pick-fitting = { $count ->
        [one] One option fits. Press it
       *[other] { $count } options fit. Press one
    }, or type more of the name.
pick-several-hint = You can type names, with commas.
pick-no-match = Nothing matches. Here is the whole list.
pick-not-found = “{ $words }” is not in the list. Type part of the name, or press a button.
pick-gone = One of the chosen options is no longer available. Please check your choice.
pick-no-options = There is nothing to choose from yet for “{ $label }”.
