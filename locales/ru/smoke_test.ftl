# What the console command smoke-test sends to the operator.

smoke-test-title = Проверка связи с «Вече»
smoke-test-formatting = Этот образец должен быть с оформлением: { $sample }
smoke-test-file = Пробный файл. Подпись к нему изменена.
smoke-test-album = Тот же файл дважды, альбомом.
smoke-test-buttons = Это сообщение изменено. Нажмите «Открыть меню»: если бот запущен, он ответит. После этого пробные сообщения можно удалить.
smoke-test-menu-button = Открыть меню
smoke-test-link-button = Ссылка на бота
smoke-test-email = Оператор проверяет почту кластера. Это письмо можно удалить.

# What the console command init sends to OPERATOR_CONTACT.

contact-test-title = Связь с «Вече» работает
contact-test-text = Если на сервере кластера случится неполадка, бот сообщит о ней сюда.
