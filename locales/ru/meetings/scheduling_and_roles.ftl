# Scheduling, editing and cancelling a meeting.

form-name-meeting = созыв собрания
form-send-meeting = Созвать собрание
form-name-meeting_change = изменение собрания
form-send-meeting_change = Изменить собрание
form-name-meeting_cancel = отмена собрания
form-send-meeting_cancel = Отменить собрание

question-meeting_title = <b>Как называется собрание?</b> Например: Общее собрание участников кластера.
question-meeting_starts = <b>Когда начало?</b> Напишите день и время, например 5 июля 10:00 или «во вторник в 10:00». Обычно о собрании извещают за две недели.
question-meeting_form = <b>В какой форме пройдёт собрание?</b>
question-meeting_place = <b>Где оно пройдёт?</b> Напишите место и как его найти. Например: Медицинский технопарк, конференц-зал, 2 этаж.
question-meeting_link = <b>Ссылка для участия онлайн.</b> Например: telemost.yandex.ru/j/12345.
question-meeting_agenda = <b>Повестка.</b> Каждый вопрос с новой строки: «Тема — докладчик — 15». Докладчика и минуты можно не указывать. Повестку из письма или Word можно вставить как есть.
question-meeting_files = <b>Материалы.</b> Пришлите файлы по одному или сразу несколько: каждый добавится к остальным. «Пропустить» убирает все.
question-meeting_file_item = К какому вопросу повестки относится этот файл?
question-meeting_reply_by = <b>До какого времени попросить ответить?</b> Например, 30 июня 18:00. Ответы принимаются и позже, до начала собрания.
question-meeting_cancel = <b>Почему собрание отменяется?</b> Когда вы подтвердите отмену, причину сразу получат все участники и наблюдатели, даже в тихие часы.

label-meeting_title = Название
label-meeting_starts = Начало
label-meeting_form = Форма
label-meeting_place = Место
label-meeting_link = Ссылка
label-meeting_agenda = Повестка
label-meeting_files = Материалы
label-meeting_reply_by = Ответы до

meeting-start-only = Из «{ $typed }» взято только начало. Времени окончания в извещении не будет.
meeting-new-sure = <b>Созвать собрание?</b> Извещение отправится сразу, адресаты — { $who }.
meeting-how-to-attach = Чтобы приложить материалы, просто пришлите файлы.
meeting-change-sure = <b>Изменить собрание?</b> Сообщение об изменениях отправится сразу, адресаты — { $who }.
meeting-cancel-sure = <b>Отменить собрание «{ $title }»?</b> Оно назначено на { $at }. Вернуть его будет нельзя.
    Об отмене сразу узнают: { $who }.
    Причина: { $reason }
meeting-recipients = { $people ->
        [one] { $people } человек
        [few] { $people } человека
       *[other] { $people } человек
    } из { $organisations ->
        [one] { $organisations } организации
       *[other] { $organisations } организаций
    }

meeting-forecast = Обещали участвовать: { $promised } из { $eligible }, для кворума нужно { $needed }.
meeting-change = Изменить
meeting-cancel = Отменить собрание

meeting-created = <b>Собрание созвано.</b> Извещение { $count ->
        [0] отправить некому — никто из участников не на связи. Известите их сами
        [one] отправляется { $count } человеку
       *[other] отправляется { $count } людям
    }.
meeting-change-done = <b>Собрание изменено.</b> Все, кто на связи, получат сообщение о том, что изменилось.
meeting-cancel-done = <b>Собрание отменено.</b> Все, кто на связи, получат сообщение об этом.

meeting-notice-head = Собрание { $day }: { $title }
meeting-notice = <b>Вы придёте?</b> Нужен один ответ от организации.
meeting-notice-until = <b>Ответьте, пожалуйста, до { $until }.</b> Нужен один ответ от организации.
meeting-changed = Изменения в собрании «{ $title }»
meeting-asked-again = Прежние ответы больше не действуют.
meeting-difference = { $after }. Было: { $before }.
meeting-reply-stands = Ваш прежний ответ действует. Его можно изменить.
meeting-difference-none = нет
meeting-cancelled = Собрание отменено: { $title }
meeting-was-planned = Было назначено на
meeting-reason = Причина
meeting-starts-past = Это время уже прошло: { $at }. Напишите день и время, которые ещё впереди.
meeting-reply-by-past = Срок ответов уже прошёл: { $at }. Напишите время, которое ещё не наступило.
meeting-reply-by-late = Ответы нужны до начала собрания, а оно назначено на { $at }. Напишите более раннее время.
meeting-link-shape = Это не похоже на ссылку. Пришлите адрес целиком, без пробелов, например https://meet.example.org/assembly.
meeting-began = Регистрация уже открыта или собрание завершено, поэтому изменить и отменить его нельзя. Если ещё никто не отметился, нажмите «Регистрация», затем «Отменить открытие».
meeting-corrected-too-recent = Начало прошедшего собрания можно исправить только на время, с которого прошло не меньше 12 часов. Повторите, когда они пройдут.
meeting-correction-limits = Объявленное начало: { $at }. Исправить его можно только на более позднее и только в течение 30 дней. Иначе созовите новое собрание.
meeting-moved-too-soon = Участники не успеют об этом узнать. Выберите начало не раньше чем через сутки или задержите собрание меньше чем на 12 часов.
meeting-nothing-changed = Ничего не изменилось. Нажмите название строки, которую хотите изменить, или «Отмена».
meeting-title-lines = Название должно занимать одну строку, а вы прислали { $count } { $count ->
        [one] строку
        [few] строки
       *[other] строк
    }. Пришлите только название: повестка понадобится позже.
agenda-in-review = {""}
    { $lines }

staff-button = Кто ведёт собрание
staff-of = Кто ведёт собрание «{ $title }»
staff-line = { $name }: { $role }
staff-name-chair = Назвать председателя
staff-name-minute_taker = Назвать секретаря
staff-name-teller = Добавить в счётную комиссию
staff-name-invited = Пригласить гостя
staff-chair = Председатель
staff-minute_taker = Секретарь
staff-teller = Счётная комиссия
staff-invited = Гости
staff-none = Пока никто не назначен. Имена попадут в карточку собрания и в протокол.
staff-take = Снять: { $name }
staff-named = <b>Записано: { $name } — { $role }.</b>
staff-taken = <b>Роль снята: { $name } — { $role }.</b>
staff-you-chair = Вы председатель собрания «{ $title }»
staff-you-chair-hint = В карточке собрания вы открываете регистрацию, видите кворум и закрываете собрание.
staff-you-minute_taker = Вы секретарь собрания «{ $title }»
staff-you-minute_taker-hint = В карточке собрания вы отмечаете присутствующих, а после закрытия читаете протокол.
staff-you-teller = Вы в счётной комиссии собрания «{ $title }»
staff-you-teller-hint = В карточке голосования вы видите, кто ещё не проголосовал.
staff-you-invited = Вас приглашают на собрание «{ $title }»
staff-you-invited-hint = Материалы, а позже и протокол — в карточке собрания.
staff-relieved = Собрание «{ $title }»: ваша роль снята ({ $role }).
staff-over = Собрание закончено или отменено: роли на нём больше не меняются.
roles-person = { $name }, { $organisation }
roles-choose-among = <b>Нашлось { $count }, показаны первые.</b>
roles-nobody-found = Никого не нашли. Напишите фамилию иначе или название организации.
roles-sure = <b>{ $name }: { $role }?</b>
roles-yes = Да, верно
question-officer = <b>Кто это?</b> Напишите фамилию или организацию, а о себе — «я».
form-name-officer = выбор человека на собрание
roles-nobody = Этого человека здесь больше нет. Показываем, как обстоят дела сейчас.
roles-has-it = { $name }: эта роль уже есть.
roles-taken-before = Эту роль уже сняли.
guest-how-to-add = Если гостя здесь ещё нет, напишите его имя и почту: «Анна Орлова, orlova@example.org».
guest-needs-name = Напишите и имя гостя: «Анна Орлова, { $email }».
guest-address-known = Этот адрес уже записан за другим именем. Если это не тот человек, напишите имя и другой адрес.
