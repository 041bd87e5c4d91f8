# Announcements: the form, the notice, the list and the card.

record-name-announcement = Объявление
search-kind-announcement = Объявления
form-name-announcement = новое объявление
form-send-announcement = Отправить
label-announcement_text = Текст
question-announcement_text = <b>Что объявить?</b>
    Первая строка станет заголовком. Можно приложить файлы и фото.
field-announcement_text = <b>Текст</b> Приветствие и подпись в письме появятся сами.
label-announcement_subject = Тема
question-announcement_subject = <b>Тема</b>

    Это заголовок объявления и тема письма. Если её не указать, темой станет начало текста.
label-announcement_files = Файлы
question-announcement_files = <b>Файлы</b>
    
    Пришлите документы или фото, до 20 МБ каждый.
field-announcement_files = <b>Файлы</b> Документы или фото, до 20 МБ каждый.
label-announcement_audience = Кому
question-announcement_audience = <b>Кому отправить?</b>
announcement-audience-everybody = Всем участникам
announcement-audience-0 = Выбранным организациям
label-announcement_recipients = Организации
question-announcement_recipients = <b>Отметьте организации</b>
label-announcement_send_at = Когда
question-announcement_send_at = <b>Когда отправить?</b>
    
    Например: завтра в 10.
field-announcement_send_at = <b>Когда отправить?</b>
label-announcement_confirm = Подтверждение прочтения
question-announcement_confirm = <b>Попросить подтвердить прочтение</b>

    Срок — три рабочих дня. Вы увидите, кто не ответил.
label-announcement_groups = В группу
question-announcement_groups = <b>Опубликовать в группе</b>

    Там объявление прочтут все, в том числе посторонние.
announcement-send-question = Отправить объявление?
announcement-two-texts-question = В объявлении теперь два текста
announcement-added-text = <b>Добавлено в конец:</b>
    <blockquote>{ $text }</blockquote>
announcement-keep-new-text = Оставить только новый текст
announcement-send-together = Отправить всё вместе
announcement-offer = <b>Что с этим сделать?</b>
    Пока сообщение никому не ушло.
announcement-to = { $name }:

announcement-remarks = <i>{ $remarks }</i>
announcement-number = Объявление № { $number }
announcement-corrected = Исправлено { $at }
announcement-confirm-by = Подтвердите прочтение не позже { $at }
announcement-confirm = Подтвердите, что прочитали
announcement-confirm-until = Ждём подтверждений { $until }
announcement-acknowledge = Прочитано
announcement-enter = Прочитано
announcement-confirm-prompt = <b>Подтвердите, что прочитали,</b> { $by }.
announcement-confirmed = Прочтение подтверждено
announcement-thanks = Спасибо, записали
announcement-read-by = Прочитали
announcement-confirmations-due = Подтверждений ждём до { $day }.
announcement-reminder-news = Ждём подтверждения { $by }
announcement-corrected-news = Исправлен текст объявления
announcement-corrected-line = <b>Исправлен текст объявления</b>
    { $line }
announcement-went-unedited = <b>Объявление уже ушло с прежним текстом. Исправить?</b>
announcement-line-was = Было: <s>{ $line }</s>
announcement-leave-as-is = Оставить как есть
announcement-text = <b>Текст.</b> { $text }
announcement-goes-at = Объявление уйдёт { $at }
announcement-noted = Прочтение отмечено: { $name }.
announcement-undo = Снять отметку

announcement-new = Написать объявление
announcement-write-to = Написать
announcements-none = Объявлений пока нет
announcements-none-hint = Здесь будет всё, что организаторы разошлют вашей организации.
announcements-none-staff-hint = Напишите текст и выберите, кому он адресован. Мы разошлём его и покажем, кто получил.
announcement-scheduled = Запланировано
announcement-held = Не отправлено
announcement-is-held = Объявление не отправлено
announcement-held-why = Оно должно было уйти { $at }, но опоздало больше чем на три часа и могло устареть. Отправьте его, назначьте другое время или удалите.
announcement-reschedule = Другое время
task-announcement-held = Объявление «{ $title }» не отправлено
announcement-is-sent = Объявление отправлено
announcement-cancelled = Отозвано
announcement-withdrawn = Объявление отозвано
announcement-in-groups = В группе «{ $names }»
announcement-not-yours = Это объявление адресовано не вам.
