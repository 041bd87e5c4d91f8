# What the console command smoke-test sends to the operator.

smoke-test-title = Veche smoke test
smoke-test-formatting = This sample should be formatted: { $sample }
smoke-test-file = A test file. Its caption has been edited.
smoke-test-album = The same file twice, as an album.
smoke-test-date = Tap this date to see it in your time zone: { $at }
smoke-test-press = Press the button below.
smoke-test-press-button = Test a press
smoke-test-pressed = The press has arrived
smoke-test-send-file = Now send one small file or photo here.
smoke-test-done = The file has arrived. The results are in the console, and you can delete the test messages.
smoke-test-buttons = This message has been edited. Its first button should be blue, and the second red. The menu opens only while the bot is running.
smoke-test-menu-button = Open the menu
smoke-test-link-button = Link to the bot
smoke-test-email = The operator is testing the cluster’s email. You can delete this message.

# What the console command init sends to OPERATOR_CONTACT.

contact-test-title = Veche can reach you
contact-test-text = If something goes wrong with the cluster’s server, the bot will tell you here.
