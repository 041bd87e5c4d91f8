# Shared form messages: buttons, review, drafts and validation.

form-current = <i>Указано:</i> { $value }
form-current-line = <i>Сейчас (нажмите, чтобы скопировать):</i>
    <code>{ $value }</code>
form-current-text = Нынешний текст; нажмите на него, чтобы скопировать:

    <pre>{ $value }</pre>
form-answered-elsewhere = <b>Эта форма уже закрыта, ответ никому не отправлен.</b> Откройте нужный раздел и начните ещё раз.
form-your-text = Ваш текст:

    <pre>{ $text }</pre>
form-back = Назад
form-skip = Пропустить
form-keep = Оставить как есть
form-remove = Удалить
form-cancel = Отмена
form-correct = Изменить
form-mend = { $label }: исправить
form-accept-suggestion = Да, { $value }
form-saved = Ваши ответы сохранены в черновике.

form-step = { $form } · шаг { $number } из { $total }
form-hour = <b>{ $day }. Во сколько?</b>

    { $hint }
form-hour-hint = Можно написать: «в 15» или «9:30».
form-hour-as-before = Как было, { $time }
form-review = Всё верно?
form-late-review = Это ответ на прежний вопрос?
form-late-answer = <blockquote>{ $answer }</blockquote>
form-what-to-change = <b>Что изменить?</b>
form-correction-fits-nothing = Непонятно, куда записать «{ $text }». Проверьте и пришлите только новое значение или воспользуйтесь кнопками ниже.
form-which-answer = <b>Куда записать «{ $text }»?</b>
form-review-question = <b>{ $question }</b>
form-correct-rest = Изменить другое
review-group-post = Копия — в { $count ->
        [1] группу
       *[other] группы
    } «{ $names }».
review-with-groups = { $summary } { $groups }
review-card = Что они получат
review-answers = <b>Кнопки ответа:</b> { $answers }
review-audience = <b>{ $name }</b> { $count ->
        [one] { $count } организация
        [few] { $count } организации
       *[other] { $count } организаций
    }, { $when }.
review-at-once = сразу
review-unreached = ⚠️ <b>{ $count ->
        [1] Не получит:
       *[other] Не получат ({ $count }):
    }</b> { $names }
form-write-again = Чтобы исправить написанное, пришлите новый текст.
form-may-attach = Файлы можно прислать сюда.
form-original = Исходный текст
form-left-out = <b>Не вошло:</b>
    { $lines }
form-use-new-text = Заменить новым сообщением
form-offer-number = Вариант { $number }
form-offer-numbered = <b>Вариант { $number }:</b> { $offer }
form-offer-yes = Как в сообщении
form-doubt = <i>В сообщении есть «{ $words }», но ответ из этого не ясен. Напишите только сам ответ.</i>
form-doubt-with-offer = <i>В сообщении есть «{ $words }». Подтвердите, что вы имели в виду, или напишите только сам ответ.</i>
form-offer = В вашем сообщении:
    { $offer }
form-files-left-out = <b>Файлы не войдут:</b> сюда их приложить нельзя.
form-add-unused = Добавить это в текст
form-left-out-date = <b>{ $text }</b>
form-line = <b>{ $label }:</b> { $value }
form-listed-answer = { $label }: { $value }
form-line-empty = <b>{ $label }:</b> нет
form-no-answer = не указано
form-file-attached = файл приложен

form-discarded = Черновик удалён
form-left-as-it-was = Оставили как было
form-nothing-sent = { $form }. Никому ничего не ушло.
form-restore = Вернуть
form-close = Закрыть
form-draft-found = Остался черновик
form-draft-changed-at = { $form }, { $at }. Продолжить с того же места?
form-resume = Продолжить
form-start-over = Начать заново
form-start-over-sure = Начать заново?
form-yes-start-over = Да, заново
form-delete = Удалить черновик
form-answers-will-go = Все ответы этого черновика будут удалены.

form-review-takes-buttons = Все ответы уже есть. Отправьте их или измените: кнопки ниже.
form-not-optional = Этот вопрос пропустить нельзя. Ответьте на него сейчас или вернитесь к нему позже: черновик сохранится.
form-not-answered = На этот вопрос вы ещё не отвечали. Ответьте на него.
form-first-question = Это первый вопрос, перед ним ничего нет. Ответьте на него.
form-no-such-question = Теперь этот вопрос не задаётся: он зависит от других ответов. Выберите другую строку.
form-choose-button = Выберите один из ответов на кнопках под вопросом.
form-expects-text = Здесь нужен ответ текстом. Напишите его одним сообщением.
form-expects-file = Здесь нужен файл до 20 МБ. Приложите его к сообщению.
form-expects-message = Здесь нужно сообщение: напишите текст или отправьте одно фото или один документ с подписью.
form-complete = Готово
form-file-over-quota = Файл не принят: достигнут предел объёма файлов. Продолжите без него или попробуйте через 24 часа.
form-file-too-large = Файл больше 20 МБ. Уменьшите его, например сожмите рисунки, и приложите ещё раз.
form-file-empty = Файл пуст. Проверьте его и приложите ещё раз.
form-file-kind = Такой файл не подходит. Можно приложить: { $kinds }.
form-out-of-date = Эта кнопка устарела. Показываем, на чём вы остановились.

switch-yes = да
switch-no = нет
send-time-now = Сейчас
send-now = Отправить сейчас
send-at = Отправить { $day }, { $time }
form-text-too-long = Текст длиннее { $limit } знаков на { $excess }. Сократите его и отправьте ещё раз.
form-too-many-files = Можно приложить не больше { $limit } файлов. Уберите лишний или соберите файлы в архив.
files-remove = Убрать
files-none = Файлов пока нет.
pick-none = Не нужно
pick-all = Весь список
pick-chosen = <b>Выбрано:</b> { $names }
pick-hint = Можно написать часть названия.
pick-one-hint = Нажмите номер. Можно написать часть имени или названия.
pick-fitting = { $count ->
        [one] Подходит { $count } вариант
        [few] Подходят { $count } варианта
       *[many] Подходят { $count } вариантов
    }. Выберите кнопкой или напишите точнее.
pick-several-hint = Можно написать названия через запятую.
pick-no-match = Ничего не нашлось. Вот весь список.
pick-not-found = «{ $words }» нет в списке. Напишите часть названия или выберите кнопкой.
pick-gone = Одного из выбранных вариантов больше нет. Проверьте выбор.
pick-no-options = В поле «{ $label }» пока не из чего выбирать.
