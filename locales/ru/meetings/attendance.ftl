# RSVPs.

rsvp-coming = Буду очно
rsvp-online = Буду онлайн
rsvp-colleague = Придёт коллега
rsvp-not_coming = Не смогу
rsvp-question = Вы придёте?
rsvp-due = Ответьте, пожалуйста, { $until }.
rsvp-by = Ответьте, пожалуйста, { $by }.
rsvp-may-change = Ответ можно изменить до начала собрания.
rsvp-if-changed = Если планы изменились, ответьте заново.
rsvp-receipt-coming = Вы будете очно
rsvp-receipt-online = Вы будете онлайн
rsvp-receipt-colleague = Придёт коллега
rsvp-receipt-not_coming = Вас не будет
rsvp-is-coming = Придут очно
rsvp-is-online = Будут онлайн
rsvp-is-colleague = Придёт коллега
rsvp-is-not_coming = Не смогут
rsvp-is-missing = Нет ответа
rsvp-is-entered = Ответ внесли организаторы
rsvp-silent = Не ответили (с правом голоса)
rsvp-count-coming = { $count } очно
rsvp-count-online = { $count } онлайн
rsvp-count-colleague = { $count } { $count ->
        [one] пришлёт
       *[other] пришлют
    } коллегу
rsvp-count-not_coming = { $count } не { $count ->
        [one] сможет
       *[other] смогут
    }
rsvp-count-silent = { $count } без ответа
rsvp-saved = Ответ записан
rsvp-own = Ваш ответ записан: { $name } — «{ $answer }».
rsvp-by-colleague = { $answer ->
        [online] От организации онлайн будет { $name }
       *[coming] От организации очно будет { $name }
    }
rsvp-your-colleague = ваш коллега
rsvp-column = Ответ
table-replies = Ответы и явка
rsvp-colleague-add = Голосуют только представители организации. Если коллеги среди них нет, добавьте его.
rsvp-colleague-ask = Голосовать могут только представители организации. Если коллеги среди них нет, попросите основного представителя или организаторов добавить его.
rsvp-enter = Внести ответ
rsvp-enter-question = Что ответила организация?
rsvp-enter-note = Мы сообщим ей, какой ответ вы внесли.
rsvp-change = Изменить ответ
rsvp-entered = Ответ внесён: { $name } — «{ $answer }».
rsvp-closed = Собрание уже началось, ответы больше не принимаются.
rsvp-guest-is-coming = Придёт
rsvp-guest-is-online = Онлайн
rsvp-guest-is-not_coming = Не сможет
rsvp-not-a-guest = Эта кнопка — только для гостей собрания. За организацию можно ответить на странице собрания.
rsvp-from-calendar = Ответ из календаря: { $status ->
        [accepted] приглашение принято
        [declined] приглашение отклонено
       *[tentative] под вопросом
    }, { $title }.

# The list and the quorum.

attendance-who-comes = Кто придёт
attendance-who-came = Кто пришёл
attendance-who-came-question = Кто пришёл?
attendance-promised = Обещали быть
attendance-present = Присутствуют
attendance-were-present = Присутствовали
attendance-of-voters = из { $eligible } с правом голоса
attendance-quorum-mark = кворум — { $needed }
attendance-count = { $count ->
        [0] { $stage ->
            [before] Пока никто с правом голоса не обещал быть.
           *[other] Никто с правом голоса не отмечен.
        }
        [one] { $stage ->
            [before] Обещала быть
            [running] Присутствует
           *[after] Присутствовала
        } { $count } из { $eligible } с правом голоса.
       *[other] { $stage ->
            [before] Обещали быть
            [running] Присутствуют
           *[after] Присутствовали
        } { $count } из { $eligible } с правом голоса.
    } { $verdict }
attendance-so-far = <b>Пока { $count ->
        [0] никого
       *[other] { $count }
    }.</b> Для кворума нужно { $needed } из { $eligible }.
attendance-enough = { $count ->
        [one] Присутствует
       *[other] Присутствуют
    } { $count } из { $eligible }. <b>Кворум есть.</b>
attendance-bar = { $stage ->
        [before] Обещали быть
        [running] Присутствуют
       *[after] Присутствовали
    } { $count } из { $eligible }
    <b>{ $verdict }</b>
attendance-forecast = { $missing ->
        [0] Для кворума достаточно.
        [1] Для кворума нужна ещё одна организация.
        [2] Для кворума нужны ещё две организации.
        [one] Для кворума нужна ещё { $missing } организация.
        [few] Для кворума нужны ещё { $missing } организации.
       *[other] Для кворума нужно ещё { $missing } организаций.
    }
attendance-quorum = { $missing ->
        [0] Кворум есть.
        [1] Кворума нет, не хватает одной организации.
        [one] Кворума нет, не хватает { $missing } организации.
       *[other] Кворума нет, не хватает { $missing } организаций.
    }
attendance-quorum-past = { $missing ->
        [0] Кворум был.
        [1] Для кворума не хватило одной организации.
        [one] Для кворума не хватило { $missing } организации.
       *[other] Для кворума не хватило { $missing } организаций.
    }
attendance-no-voters = В составе нет организаций с правом голоса, поэтому кворум не считается.
attendance-not-entered = Никто из организаций с правом голоса не отмечен как пришедший.
attendance-nobody-invited = На это собрание пока никто не приглашён
attendance-nobody-promised = Пока никто не обещал прийти
attendance-nobody-yet = Пока никто не отметился
attendance-nobody-came = Пришедшие не отмечены
attendance-search = Найти организацию
attendance-organisation = Организация
attendance-status = Участие
attendance-meeting = Собрание
attendance-observer = { $name } (наблюдатель)
attendance-guest = { $name } (гость)
attendance-has-no-vote = Без права голоса
attendance-entered-later = { $name } (в списке с более поздней даты)
attendance-is-present = На собрании
attendance-no-name = Имя не указано
attendance-is-in_person = Очно
attendance-is-online = Онлайн
attendance-is-left = Ушли раньше
attendance-came-late = { $presence }, опоздали
attendance-is-absent = Не было
attendance-is-unmarked = отметка снята
attendance-cell-in_person = ✓ очно
attendance-cell-online = ✓ онлайн
attendance-cell-left = ушли раньше
attendance-cell-present = ✓
attendance-mark-online = онлайн
attendance-mark-late = опоздали
attendance-mark-former = выбыла из кластера
attendance-own = Ваша организация, { $name }, отмечена { $presence ->
        [online] как участник онлайн
        [present] на собрании
        [left] как ушедшая раньше
       *[in_person] в зале
    }.

# Checking oneself in.

attendance-here-in_person = Я на месте
attendance-here-online = Я на связи
attendance-here-question = Вы на собрании?
attendance-here-note = Отметьтесь, чтобы попасть в список присутствующих.
attendance-here-for = Отметьте свою организацию: { $name }.
attendance-here-again = { $names }: отмечено, что вы ушли. Отметьтесь снова, только если вернулись.
attendance-sign-in-first = Чтобы отметиться на собрании, сначала войдите. Не получается? Попросите секретаря отметить вас.
attendance-checked-in = <b>Вы отмечены на собрании: { $names }.</b>
attendance-guest-checked-in = <b>Вы отмечены на собрании как гость.</b>
attendance-not-open = Регистрация откроется за час до начала, а начало назначено на { $at }.
attendance-closed = Собрание завершено. Если вы были на нём и не отмечены, напишите организаторам.
attendance-mode-impossible = Так принять участие в этом собрании нельзя. Выберите другую кнопку.
attendance-not-representative = Отметиться сами могут представители приглашённых организаций и гости. Попросите секретаря собрания отметить вас.
attendance-is-former = { $name } больше не в кластере. Чтобы отметить присутствие, верните организации прежний статус или завершите собрание.
attendance-not-invited = Этой организации нет среди приглашённых на собрание.

# Who came?

attendance-all-promised = Пришли все, кто обещал · { $count }
attendance-all-everybody = Пришли все организации · { $count }
attendance-all-title = Отметьте пришедших одним нажатием
attendance-tick = Отметить
attendance-correct = Исправить
attendance-press-number = Нажмите номер или напишите часть названия или фамилии.
attendance-line = { $marks ->
        [0] { $name }
       *[other] ✓ { $name }
    }
attendance-line-person = <i>{ $name }</i>
attendance-toast = { $number ->
        [0] { $name }
       *[other] { $number }. { $name }
    } — { $status }
attendance-line-guest = { $name }, гость
attendance-others = Наблюдатели и гости
attendance-no-match = <b>Ничего не нашлось.</b> Пишите по одному имени, как в списке. Гостя организатор добавляет через «Ещё…».
attendance-add-guest = Добавить гостя
attendance-without-vote = Без голоса: { $observers ->
        [0] {""}
       *[other] { $observers } { $observers ->
            [one] наблюдатель
            [few] наблюдателя
           *[other] наблюдателей
        }{ $guests ->
            [0] {""}
           *[other] {" "}и{" "}
        }
    }{ $guests ->
        [0] {""}
        [one] { $guests } гость
        [few] { $guests } гостя
       *[other] { $guests } гостей
    }.
attendance-entered = <b>{ $count ->
        [0] Никто не отмечен
        [one] Отмечена { $count } организация
        [few] Отмечены { $count } организации
       *[other] Отмечено { $count } организаций
    }.</b>
attendance-marked = { $count ->
        [0] Все они отмечены
        [one] Отмечена { $count } организация
        [few] Отмечены { $count } организации
       *[other] Отмечены { $count } организаций
    }
attendance-unnamed = Не указано, кто пришёл: { $names }{ $others ->
        [0] {""}
       *[other] {" "}и ещё { $others }
    }. Имя можно вписать в списке «Кто пришёл?».
attendance-saved = Отметки сохранены.
form-name-attendance = кто пришёл
form-send-attendance = Сохранить
question-attendance_ticks = <b>Кто пришёл?</b>

    Отметьте кнопками или напишите названия через запятую. Те, кто только обещал прийти, могут быть уже отмечены: снимите отметки с отсутствующих.
field-attendance_ticks = <b>Кто пришёл?</b> Те, кто только обещал прийти, могут быть уже отмечены. Снимите отметки с отсутствующих.
label-attendance_ticks = Кто пришёл

attendance-which = Какая организация?
attendance-which-hint = Выберите её или напишите часть названия.
attendance-set-in_person = Пришли очно
attendance-set-online = Подключились
attendance-set-left = Ушли раньше
attendance-set-absent = Снять отметку
attendance-set-person = Указать, кто пришёл
attendance-set-question = Как участвует организация?
attendance-row = Записано: { $name } — { $status }
form-name-hall_guest = гость собрания
form-send-hall_guest = Добавить гостя
question-attendance_guest = <b>Как зовут гостя?</b>

    Добавим в список и отметим среди пришедших.
attendance-one-guest = Напишите имя одного гостя, в одну строку и без почты.
form-name-attendee = кто пришёл от организации
form-send-attendee = Сохранить
question-attendance_person = <b>Кто пришёл от организации?</b>

    Выберите человека или напишите ФИО и через запятую должность.
attendance-one-person = Напишите одного человека, в одну строку: ФИО и через запятую должность.

# The sign-in sheet.

sign-in-sheet = Лист регистрации
sign-in-title = ЛИСТ РЕГИСТРАЦИИ
sign-in-when = { $at }
sign-in-voters = Участники с правом голоса
sign-in-others = Приглашённые без права голоса
sign-in-number = №
sign-in-organisation = Организация
sign-in-person = Представитель
sign-in-authority = Полномочия
sign-in-signature = Подпись
sign-in-secretary = Секретарь

# The projector.

projector = Экран для зала
projector-summary = Он показывает QR-код для регистрации, кворум, текущий вопрос и итоги голосований.
projector-link = Откройте эту ссылку на компьютере в зале
projector-link-terms = Входить не нужно. Изменить по ссылке ничего нельзя, а с концом собрания она перестанет работать.
projector-not-open = Регистрация откроется за час до начала.
projector-open = Открыть экран
projector-ended = Собрание завершено, или ссылка неверна.
projector-scan = Чтобы отметиться, наведите камеру телефона
projector-on-paper = Идёт голосование бюллетенями
projector-result = <b>Итог по вопросу { $number }</b>
