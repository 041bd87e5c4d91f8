# Meetings: the list, the card, the form and the notices.

record-name-meeting = Собрание
search-kind-meeting = Собрания
meetings-upcoming = Предстоящие
meetings-past = Прошедшие
search-words-meetings-past = прошлые
meetings-search = Название собрания
meetings-none = Следующее собрание пока не назначено
meetings-none-hint = Когда его созовут, приглашённые получат сообщение, а здесь появится повестка.
meetings-none-hint-staff = Созовите собрание: участники получат приглашение с повесткой и ответят одним нажатием.
meetings-none-past = Собраний ещё не было
meetings-none-past-hint = Здесь появятся прошедшие собрания и их протоколы.
meeting-awaits-rsvp = Ждём вашего ответа
meeting-answered = Вы ответили
meeting-minutes-missing = Протокол готовится
meeting-minutes-unsigned = Протокол ждёт подписи
meeting-minutes-number = Протокол № { $number }
meeting-new = Созвать собрание
meeting-copy = Созвать такое же
meeting-open = О собрании
meeting-agenda-and-files = Повестка, файлы
meeting-calendar = В календарь
meeting-calendar-add = Добавить в календарь
meeting-calendar-remove = Убрать из календаря
meeting-period = { $start }, до { $end }
meeting-hours = { $day }, { $start }–{ $end }
meeting-days = { $start } — { $end }
meeting-time = <b>{ $when }</b>
meeting-join = Подключиться можно по ссылке { $link }
meeting-online-at = Онлайн: { $link }
meeting-format-both = Очно и онлайн
meeting-format-online = Онлайн
meeting-format-in-person = Очно
meeting-materials = Материалы
meeting-officers = Ведут собрание
meeting-status-running = Собрание идёт
meeting-status-check-in = Идёт регистрация
meeting-status-over = Завершено
meeting-status-cancelled = Отменено
meeting-cancelled-heading = Собрание отменено
meeting-next = Ближайшее собрание
search-words-meeting-next =
    когда где будет куда во сколько время дата место адрес следующее очередное заседание совещание встреча собираемся
    состоится пройдёт проходит начало начинаем идти приходить подойти ехать приехать добраться доехать ссылка зум zoom
    подключиться онлайн удалённо дистанционно придёт кворум отметиться отметьте приехал пришёл пришла здесь тут
meeting-next-none = Следующее собрание пока не назначено.

form-name-meeting = созыв собрания
form-send-meeting = Пригласить
meeting-invite = Пригласить { $count } { $count ->
        [one] организацию
        [few] организации
       *[other] организаций
    }
meeting-record-past = Внести собрание
meeting-echo = ✓ { $answer }
meeting-echo-agenda = ✓ { $count } { $count ->
        [one] вопрос
        [few] вопроса
       *[other] вопросов
    } в повестке
meeting-echo-past = ✓ { $day } { $year }, { $time }
    ⚠️ Эта дата прошла: приглашений не будет
label-meeting_body = Кто собирается
question-meeting_body = <b>Кто собирается?</b>

    Общее собрание — это все участники.
label-meeting_title = Название
question-meeting_title = <b>Как назовём собрание?</b>
    Например: Обсуждение плана работы на год
meeting-ask-title-or-invitation = <b>Как назовём собрание?</b> Можно прислать и всё приглашение.
    Например: Обсуждение плана работы на год
meeting-ask-title = <b>Как назовём собрание?</b>
label-meeting_start = Начало
question-meeting_start = <b>Когда соберёмся?</b>
    
    Например: через 3 недели с 10:00 до 16:00. Можно указать и прошедшую дату.
field-meeting_start = <b>Начало</b> Можно указать и прошедшую дату.
meeting-hour-hint = Можно написать: «в 15» или «с 9:30 до 12».
meeting-default-end = по повестке или через 2 часа
label-meeting_until = Окончание
question-meeting_until = <b>Когда закончится?</b>

    Например: 16:00. Если не указать, окончание считается по повестке, а без минут в ней — через два часа.
field-meeting_until = <b>Окончание</b> Если не указать, оно считается по повестке, а без минут в ней — через два часа.
label-meeting_format = Зал или онлайн
question-meeting_format = <b>В зале или онлайн?</b>
meeting-mode-hall = В зале
meeting-mode-online = Онлайн
meeting-mode-both = И в зале, и онлайн
meeting-hall-and-online = И в зале, и онлайн
meeting-say-later = Сообщу позже
meeting-as-before = Как было
meeting-place-later = Место сообщим позже
meeting-link-later = Ссылку для подключения сообщим позже
task-meeting-place = Сообщите место собрания
task-meeting-link = Сообщите ссылку на собрание
task-meeting-say = Сообщить
label-meeting_place = Место
question-meeting_place = <b>Где зал?</b>
    
    Напишите адрес.
field-meeting_place = <b>Где зал?</b> Если не указать, в приглашении будет сказано, что место сообщат позже.
label-meeting_link = Ссылка
question-meeting_link = <b>По какой ссылке подключаться?</b>

    Код доступа, если он есть, напишите рядом. В протокол и в общий чат они не попадут.
field-meeting_link = <b>По какой ссылке подключаться?</b> Код доступа напишите рядом: в протокол и в общий чат они не попадут. Если не указать, в приглашении будет сказано, что ссылку сообщат позже.
label-meeting_agenda = Повестка
question-meeting_agenda = <b>Что в повестке?</b>
    
    Каждый вопрос с новой строки, можно с докладчиком и минутами: «Тема — докладчик — 15».
meeting-agenda-add-later = Добавлю позже
meeting-agenda-later = Повестки пока нет.
label-meeting_files = Файлы
question-meeting_files = <b>Файлы</b>

    Пришлите их по одному или сразу несколько. Файл с тем же именем заменит прежний.
field-meeting_files = <b>Файлы</b> Каждый до 20 МБ. Файл с тем же именем заменит прежний.
label-meeting_chair = Председатель
question-meeting_chair = <b>Кто председательствует?</b>
label-meeting_secretary = Секретарь
question-meeting_secretary = <b>Кто ведёт протокол?</b>
label-meeting_guests = Гости
question-meeting_guests = <b>Гости</b>

    Каждый с новой строки: «Анна Орлова, orlova@example.org». Почту можно не указывать; гость с почтой получит приглашение и увидит только это собрание.
label-meeting_covering_text = Сопроводительный текст
question-meeting_covering_text = <b>Сопроводительный текст</b>

    С него начнётся приглашение; приветствие и подпись в письме появятся сами. Если не указать: «Приглашаем вас принять участие».
meeting-covering-text = Приглашаем вас принять участие.
label-meeting_reply_by = Срок ответа
question-meeting_reply_by = <b>До какого срока ждём ответов?</b>

    Напишите день или день и время. Если время не указать — до 18:00. Обычный срок — 12:00 последнего рабочего дня перед собранием.
field-meeting_reply_by = <b>Срок ответа</b> Если не указать — до 12:00 последнего рабочего дня перед собранием.
meeting-reply-as-usual = Обычный срок
meeting-default-reply-by = обычный
meeting-reply-after-start = Срок ответа не может быть позже начала собрания: { $start }. Укажите более раннее время или оставьте обычный срок.
meeting-edit-drops-reply-by = Ваш срок ответа к новому времени не подходит, поэтому будет действовать обычный.
meeting-edit-moves-reply-by = Срок ответа переносится вместе с собранием: был { $old }, станет { $new }.
meeting-edit-keeps-reply-by = Срок ответа остаётся прежним: { $at }.
meeting-review-body = { $body }:

meeting-review-audience = { $audience }{ $quorum ->
        [0] {""}
       *[other] {" "}Кворум — { $quorum }.
    }
meeting-edit-when = Когда
meeting-edit-where = Где
meeting-review = { $body }: созвать на { $day }?
meeting-review-past = { $body }: внести прошедшее собрание?
meeting-preview-past = Эта дата уже прошла, поэтому приглашений не будет.
meeting-short-notice = ⚠️ По правилам о собрании извещают за { $required } { $required ->
        [one] день
        [few] дня
       *[other] дней
    }, а { $days ->
        [0] оно уже сегодня
        [one] до него остался { $days } день
        [few] до него осталось { $days } дня
       *[other] до него осталось { $days } дней
    }.
meeting-title-lines = Название должно занимать одну строку, а вы прислали { $count }. Пришлите только название: повестка понадобится позже.
meeting-link-shape = Здесь нет ссылки. Пришлите её целиком, например https://meet.example.org/assembly.
meeting-ends-poll = Опрос «{ $question }» завершится.
meeting-edit-drops-rsvps = ⚠️ Ответы, которые больше не подходят, сотрём и спросим заново ({ $count }): { $names }
meeting-edit-clears-check-ins = ⚠️ Отмечаться нужно будет заново. Отметки о приходе сотрём ({ $count }): { $names }
meeting-has-begun = Это собрание уже началось или прошло, поэтому перенести его нельзя. Оставьте прежнюю дату, а на другой день созовите новое.
meeting-guest-one-per-line = В одной строке несколько адресов. Напишите каждого гостя с новой строки.
meeting-guest-needs-name = Напишите и имя гостя: «Анна Орлова, { $email }».
meeting-guest-address-known = За адресом { $email } записан кто-то другой, { $name }. Исправьте в поле «Гости» имя или адрес либо оставьте гостя без адреса.

meeting-agenda-lines = {""}
    { $lines }
meeting-agenda-line = { $number }. { $title }{ $speaker }{ $minutes ->
        [0] {""}
       *[other] , { $minutes } мин
    }{ $is_late ->
        [0] {""}
       *[other] {" "}(включено или изменено после извещения)
    }
meeting-agenda-speaker = {" "}— <i>докладчик:</i> { $name }
meeting-agenda-more = …и ещё { $count } { $count ->
        [one] вопрос
        [few] вопроса
       *[other] вопросов
    }.
meeting-agenda-how-to-correct = Чтобы исправить один вопрос повестки, напишите «2. Тема — докладчик — 15», «убрать 2» или «+ Новая тема».
meeting-agenda-no-such-number = Вопроса № { $number } в этом списке нет. Напишите номер от 1 до { $count }.
meeting-agenda-not-a-correction = Повестка осталась прежней. Чтобы исправить её, напишите «2. Новый текст», «убрать 2, 3» или «+ Новая тема». Чтобы заменить целиком, начните со строки «Повестка:».
meeting-agenda-is-numbered = Протокол уже оформлен, и на решения ссылаются по номерам вопросов. Оставьте вопросы в прежнем порядке, а новый допишите в конец.
meeting-agenda-item-in-use = У вопроса «{ $title }» есть записи, файлы, голосования или поручения. Верните его в повестку. Если от него ничего не зависит, на его странице есть «Удалить».

meeting-notice-title = { $title } состоится { $day }
meeting-agenda-count = <b>{ $count ->
        [0] Повестки пока нет
        [one] В повестке { $count } вопрос
        [few] В повестке { $count } вопроса
       *[other] В повестке { $count } вопросов
    }</b>
meeting-reminder = Ждём вас на собрании. Если планы изменились, сообщите об этом, пожалуйста.
meeting-reminder-title = { $title } начнётся { $day } в { $time }
meeting-see-you = Ждём вас { $on }
meeting-on-time = { $weekday ->
        [1] в понедельник
        [2] во вторник
        [3] в среду
        [4] в четверг
        [5] в пятницу
        [6] в субботу
       *[7] в воскресенье
    }, { $day }, в { $time }
typed-note-offer = <b>Записать это в протокол?</b> Идёт собрание «{ $title }». Выберите вопрос.
typed-change-meeting = Перенести или отменить
meeting-ask-move = <b>На когда и куда переносим?</b>
meeting-other-place = Другое место
typed-what-moves = Что переносим или продлеваем?
typed-cancel-instead = Не перенести, а отменить
typed-what-is-cancelled = Что отменяем?
typed-to-roadmap = Новый пункт дорожной карты
typed-to-vote = Новый опрос или голосование
meeting-moved = Собрание перенесено { $to }
meeting-moved-title = { $title } переносится на { $day }, { $time }
meeting-to-time = на { $weekday ->
        [1] понедельник
        [2] вторник
        [3] среду
        [4] четверг
        [5] пятницу
        [6] субботу
       *[7] воскресенье
    }, { $day }, { $time }
meeting-new-place = <b>Новое место:</b> { $place }
meeting-time-and-place = { $when }; { $place }
meeting-was-at = Было: <s>{ $when }</s>
meeting-cancelled-title = Собрание отменено: { $title }
meeting-cancelled-news = Собрание { $day } отменено
meeting-was-planned = Оно было назначено на { $at }.
meeting-was-announced = Ранее оно было объявлено на { $at }.
item-on-agenda = Вопрос { $number } повестки. { $title }, { $at }
meeting-cancelled-advice = Приходить не нужно. Если собрание осталось в вашем календаре, удалите его.
meeting-recalled = Вас приглашали на собрание { $at }. Если оно осталось в вашем календаре, удалите его.

meeting-cancel = Отменить
meeting-cancelling = Отмена собрания
question-meeting_reason = <b>Почему собрание отменяется?</b>

    Причину увидят все приглашённые. Чтобы перенести собрание, не отменяйте его, а измените дату.
meeting-cancel-sure = Отменить собрание «{ $title }» со всеми его голосованиями?
meeting-cancel-yes = Да, отменить
meeting-cancelled = Собрание отменено.
meeting-cancelled-by = Отменено { $at }, { $name }

# The menu during a meeting.

menu-meeting-running = Идёт собрание
menu-meeting-soon = Собрание начнётся в { $time }
vote-where = Голосуем в зале или заочно?
vote-where-item = Сейчас в зале: { $title }
vote-where-hall = В зале
vote-where-remote = Заочно или опрос
