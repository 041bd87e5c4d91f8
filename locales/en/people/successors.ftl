# An email address that passes from one person to their successor.

address-of-organiser = An organiser signs in with { $email }: { $name }. It cannot be passed on or shared until they take another address in their settings, or stop being an organiser.
address-leaves = ⚠️ { $name } loses the address { $email }, and is told. Their messages, rights and votes do not go with it.
address-cuts-off = ⚠️ { $name } has no other way to sign in, and also loses access to: { $organisations }. Each is told.
address-stays = ⚠️ Whoever reads { $email } can still sign in as { $name }.
address-passed = The address { $email } has passed to a successor
address-passed-body = { $name } no longer signs in or gets messages with it. Their correspondence, rights and votes have not gone with it.
address-passed-replaced = They are no longer listed for { $organisations }.
address-passed-cut-off = To go on acting for { $organisations }, they need an invitation from the organisers.
address-colleague-cut-off = { $name } can no longer sign in for { $organisation }
address-colleague-cut-off-body = Their card no longer has an email address. To get messages and vote, they need an invitation from the main representative or the organisers.
account-address-of-another = { $email } is recorded as another person’s address, so it cannot be confirmed or used to sign in yet. The organisers have a task to decide who gets it.
claim-task = { $name } has entered the code sent to { $email }, which is the address of { $owner }
claim-pass = Pass the address
claim-leave = Do not pass it
claim-pass-sure = Pass { $email } to { $name }?
claim-passed = { $name } now has the address { $email }.
claim-passed-notice = Your email { $email } is confirmed
claim-left = { $owner } keeps the address { $email }.
claim-left-notice = The organisers have left { $email } with its present holder
claim-same-sure = Are { $name } and { $owner } one person?
claim-same-effect = Once the address is confirmed again, the two records become one, with the messages and rights of both. This cannot be undone.
claim-same = { $name } has been asked to confirm { $email } again.
claim-same-notice = You can now confirm { $email }
