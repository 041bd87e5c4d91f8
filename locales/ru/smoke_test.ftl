# What the console command smoke-test sends to the operator.

smoke-test-title = Проверка связи с «Вече»
smoke-test-formatting = Этот образец должен быть с оформлением: { $sample }
smoke-test-file = Пробный файл. Подпись к нему изменена.
smoke-test-album = Тот же файл дважды, альбомом.
smoke-test-date = Нажмите на дату, чтобы увидеть её в своём часовом поясе: { $at }
smoke-test-press = Нажмите кнопку ниже.
smoke-test-press-button = Проверить нажатие
smoke-test-pressed = Нажатие получено
smoke-test-send-file = Теперь пришлите сюда один небольшой файл или фотографию.
smoke-test-done = Файл получен. Результаты — в консоли, а пробные сообщения можно удалить.
smoke-test-buttons = Это сообщение изменено. Первая кнопка должна быть синей, а вторая — красной. Меню откроется, только если бот запущен.
smoke-test-menu-button = Открыть меню
smoke-test-link-button = Ссылка на бота
smoke-test-email = Оператор проверяет почту кластера. Это письмо можно удалить.

# What the console command init sends to OPERATOR_CONTACT.

contact-test-title = Связь с «Вече» работает
contact-test-text = Если на сервере кластера случится неполадка, бот сообщит о ней сюда.
