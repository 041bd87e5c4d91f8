# Forms on a web page.

form-optional = необязательно
form-other = Другое
form-other-time = Указать время
form-save = Сохранить черновик
form-defaults = Дополнительно
form-not-chosen = Не выбрано
form-chosen-count = Выбрано
form-shown-count = Показано
form-untick = Убрать
form-questions-changed = Пока страница была открыта, вопросы изменились. Проверьте ответы и отправьте их ещё раз.
form-fields-filled = Часть полей заполнена по вашим ответам. Проверьте их и отправьте форму.
form-field-required = Ответьте на этот вопрос.
form-unchanged = Вы ничего не изменили.
form-has-errors = Форма ещё не отправлена. Проверьте:
form-changed-elsewhere = Черновик изменился в чате или в другой вкладке. Проверьте ответы и отправьте ещё раз.
form-page-expired = Страница устарела. Ваш текст на месте: отправьте форму ещё раз. Новые файлы выберите заново.
form-change-answer = Выбрать другое
