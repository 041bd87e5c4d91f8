# Check-in and quorum.

attendance-here-in_person = Я на месте
attendance-here-online = Я на связи

meeting-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %). Кворум есть.
meeting-no-quorum = Зарегистрировано { $registered } из { $eligible } { $eligible ->
        [one] участника
       *[other] участников
    } с правом голоса ({ $percent } %). Кворума нет{ $rule ->
       *[gte_half] : нужно не меньше половины
        [gt_half] : нужно больше половины
        [two_thirds] : нужно не меньше двух третей
        [none] : никто не пришёл
    }.

attendance-open = Открыть регистрацию
attendance-early = <b>До начала ещё { $hours ->
        [0] { $minutes } мин
       *[other] { $hours } ч { $minutes } мин
    }. Открыть регистрацию сейчас?</b> Об этом сразу узнают: { $who }.
attendance-early-yes = Открыть сейчас
attendance-undo = Отменить открытие
attendance-undone = <b>Регистрация снова закрыта.</b> Собрание можно изменить и отменить, как раньше. Когда вы откроете регистрацию, участники узнают об этом ещё раз.
attendance-used = Отменить открытие уже нельзя: кто-то отметился, или на собрании открывали голосование.
attendance-enter = Внести, кто был
attendance-roll-button = Регистрация
attendance-opened = <b>Регистрация на собрание открыта.</b> { $form ->
        [online] Отметьтесь, когда подключитесь.
       *[in_person] Отметьтесь, когда придёте, или введите четыре цифры с экрана в зале.
        [mixed] Отметьтесь, когда придёте или подключитесь. В зале можно ввести четыре цифры с экрана.
    }
attendance-roll-late = В протоколе будет указано, кто внесён после собрания. Итоги голосований не изменятся.
attendance-over = Регистрация завершена
attendance-who = Участник
attendance-status = Отметка
attendance-withdraw = Снять отметку
attendance-check-in-organisation = Отметить
attendance-is-in_person = ✓ очно
attendance-is-online = ✓ онлайн
attendance-refresh = Обновить
attendance-who-came = Кто пришёл от этой организации?
attendance-registered = <b>{ $name }: регистрация принята.</b>
    Собрание: { $title }. Время регистрации: { $at }.

attendance-opened-already = Регистрация уже открыта. Показываем, как обстоят дела сейчас.
attendance-another-day = Регистрация открывается в день собрания: { $at }.
attendance-too-late = Внести участников можно в течение { $days } { $days ->
        [one] дня
       *[other] дней
    } после собрания, а оно было { $at }. Оформите протокол на бумаге, а здесь отмените собрание.
attendance-entered-by-organisers = Собрание прошло, теперь участников вносят организаторы. Если ваша организация была на собрании, сообщите им.
attendance-not-open = Регистрация ещё не открыта. Собрание начнётся: { $at }.
attendance-closed = Собрание завершено, регистрация закрыта. Протокол — в карточке собрания.
attendance-mode-impossible = Так принять участие в этом собрании нельзя. Выберите другую кнопку.
attendance-person-gone = Этого человека больше нет в списке организации. Нажмите её название и укажите, кто пришёл.
attendance-someone-else = Пришёл другой человек
attendance-add-guest = Записать гостя
attendance-is-guest = ✓ гость
attendance-recorded = Записано: { $name }
attendance-recorded-authority = Записано: { $name }; { $authority }
attendance-authority-undated = Нужна дата доверенности, например: № 3/16 от 05.07.2016. Для руководителя нажмите кнопку. Человека без полномочий можно записать гостем.
attendance-authority-invalid = В день собрания ({ $day }) эта доверенность не действует. Проверьте даты и пришлите их ещё раз. Человека без полномочий можно записать гостем.
form-name-attendee = регистрация представителя
form-name-attendee_name = регистрация наблюдателя или гостя
question-attendee = <b>Кто пришёл?</b> Напишите ФИО, а если нужно, через запятую должность.
question-attendee_authority = <b>Руководитель или по доверенности?</b> Для доверенности напишите номер и дату, например: № 3/16 от 05.07.2016.
attendance-one-person = Напишите одного человека, в одну строку. Следующего можно будет записать отдельно.
label-attendee = Кто пришёл
attendance-basis-head = Руководитель
label-attendee_authority = Полномочия
attendance-not-on-roll = Список участников собрания составлен раньше, и этой организации в нём нет.

task-meeting-start = открыть регистрацию, { $at }: { $title }
task-meeting-enter = внести, кто был на собрании, и составить протокол: { $title }
task-meeting-close = закрыть собрание и составить протокол: { $title }

# Checking in expected attendees.

expected-left = Обещали быть и ещё не отмечены: { $count }.
attendance-check-in-expected = ждём
expected-all = Все, кто обещал: { $count }
expected-sure = Отметить всех, кто обещал быть?
expected-in_person = { $name }: { $person }, очно
expected-online = { $name }: { $person }, онлайн
expected-without-authority = Отметьте по одному, действующие полномочия не указаны
expected-yes = Отметить: { $count }
expected-done = <b>Отмечено: { $count }.</b> { $left ->
        [0] Это все, кто обещал быть.
       *[other] Без действующих полномочий: { $left }.
    }
expected-nobody = Все, кто обещал быть, уже отмечены.

# Check-in codes.

checkin-button = Код для входа
checkin = Код для входа: { $code }
checkin-text = { $title }
    Покажите картинку в зале. Пришедшие вводят эти четыре цифры или наводят камеру на QR-код, и организация отмечается.
checkin-print = Лист для двери
checkin-sheet = Лист для двери: откройте файл в браузере и распечатайте. Код действует, пока идёт это собрание.
checkin-scan = Наведите камеру телефона на код и откройте ссылку.
checkin-type = Или просто пришлите нам эти четыре цифры:
checkin-none = У этого собрания нет кода. Отмечайте пришедших в списке регистрации.
checkin-wrong = <b>Такого кода нет.</b> Посмотрите четыре цифры на экране в зале и пришлите их ещё раз.
checkin-or-button = Отметиться можно и без кода, кнопкой ниже.
checkin-wrong-last = Перед следующей попыткой придётся подождать минуту или дольше.
checkin-wait = Слишком много неверных кодов. Подождите { $minutes } мин или попросите организатора отметить вас.
checkin-closed = Этот код больше не действует: собрание завершено или код заменили. Если собрание идёт, отметьтесь в его карточке: /meetings.
checkin-for-nobody = <b>Код верный, но вы пока не представляете ни одного участника кластера.</b> Попросите организатора в зале отметить вашу организацию. Чтобы представлять её, подайте заявку.
