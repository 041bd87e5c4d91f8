# What the console command smoke-test sends to the operator.

smoke-test-title = Veche smoke test
smoke-test-formatting = This sample should be formatted: { $sample }
smoke-test-file = A test file. Its caption has been edited.
smoke-test-album = The same file twice, as an album.
smoke-test-buttons = This message has been edited. Press “Open the menu”: if the bot is running, it should answer. You can then delete the test messages.
smoke-test-menu-button = Open the menu
smoke-test-link-button = Link to the bot
smoke-test-email = The operator is testing the cluster’s email. You can delete this message.

# What the console command init sends to OPERATOR_CONTACT.

contact-test-title = Veche can reach you
contact-test-text = If something goes wrong with the cluster’s server, the bot will tell you here.
