# Forms on a web page.

form-optional = необязательно
form-other = Другое
form-other-time = Указать время
form-save = Сохранить черновик
form-close = Закрыть
form-fields-filled = Часть полей заполнена по вашему тексту. Проверьте их и отправьте форму.
form-field-required = Ответьте на этот вопрос.
form-unchanged = Вы ничего не изменили.
form-has-errors = Форма ещё не отправлена. Проверьте:
form-changed-elsewhere = Черновик изменился в чате или в другой вкладке. Проверьте ответы и отправьте ещё раз.
form-page-expired = Страница устарела. Ваш текст на месте: отправьте форму ещё раз. Новые файлы выберите заново.

# Labels that replace `question-<name>` where that suits only a chat.

field-inn = <b>ИНН организации</b>
field-ogrn = <b>ОГРН</b> 13 цифр; у предпринимателя — ОГРНИП, 15 цифр.
field-kpp = <b>КПП</b>
field-short_name = <b>Краткое название</b> Для списков и протоколов.
field-name = <b>Ваши фамилия, имя и отчество</b>
field-optional_inn = <b>ИНН</b>
field-proxy_number = <b>Номер доверенности</b> Если номера нет, напишите «б/н».
field-proxy_date = <b>Дата выдачи доверенности</b>
field-sheet = <b>Список участников</b> Excel, ODS или CSV с названиями организаций. Сначала вы увидите, что изменится.
field-files_of_meeting = <b>Подпись и файлы</b> Подпись можно не писать.
field-files_of_item = <b>Подпись и файлы</b> Подпись можно не писать.
field-ballot_opens = <b>Когда открыть?</b> На собрании голосование открывает организатор, когда доходят до вопроса.
field-ballot_closes = <b>Когда закрыть?</b>
field-phase = <b>Этап</b>
field-new_due = <b>Новый срок</b>
field-anchor = <b>День общего собрания</b> От него отсчитываются сроки.
