# An agenda item, its notes, and voting in the hall.

record-name-agenda_item = Вопрос повестки
form-name-agenda_item = вопрос повестки
form-send-agenda_item = Добавить в повестку
label-item_title = Тема
question-item_title = <b>Какая тема у вопроса?</b>

    Например: «О плане работы на год».
label-item_speaker = Докладчик
question-item_speaker = <b>Кто докладывает?</b>
label-item_files = Файлы
question-item_files = <b>Материалы к этому вопросу</b>
label-item_heard = Слушали
question-item_heard = <b>Кого и о чём слушали?</b>
label-item_spoke = Выступили
question-item_spoke = <b>Кто выступил и что сказал?</b>
item-decided-heading = Решили без голосования
label-item_decided = Решили
question-item_decided = <b>Что решили без голосования?</b>

    Каждое решение с новой строки, например «Принять к сведению». Когда протокол подпишут, они попадут в реестр решений.
label-item_reached = Рассмотрен
question-item_reached = <b>Вопрос рассмотрен</b>
label-item_minutes = Минуты
question-item_minutes = <b>Сколько минут отвести на вопрос?</b>
item-bad-minutes = Напишите число минут, от 1 до { $limit }.
item-too-many = В повестке помещается до { $limit } вопросов. Объедините некоторые из них.
item-was-voted-on = По этому вопросу голосовали, значит, он рассмотрен. Если голосование ошибочное, сначала отмените его.

item-now = Сейчас вопрос { $number } из { $total }
item-position = Вопрос { $number } из { $total }
item-speaker = Докладывает { $name }
item-minutes = { $count } { $count ->
        [one] минута
        [few] минуты
       *[other] минут
    }
item-late = Внесён или изменён после рассылки повестки
item-not-considered = Не рассматривался
item-is-current = Сейчас
item-planned-at = В { $time }
item-has-ballot = с голосованием
item-file = К вопросу { $number }
item-has-quorum = Кворум есть
item-no-quorum = Кворума нет
item-turnout = Явка
item-check-in = Отметить пришедших
item-voting-on = Идёт голосование: { $question }
item-ballots = Голосования
item-result-votes = Голоса
item-no-ballots = Голосований по этому вопросу нет
item-no-actions = Поручений по этому вопросу нет.
item-empty = По этому вопросу ещё не голосовали
item-empty-hint = Проекты решений и итоги голосований появятся здесь.
item-empty-past = По этому вопросу не голосовали
item-left-open = Ещё не закрыто в других вопросах

item-new = Добавить вопрос
item-run = Вести собрание
item-current = Текущий вопрос
item-next = Следующий вопрос
item-previous = Предыдущий вопрос
item-go-here = Перейти к этому вопросу
item-motion = Внести предложение
item-draft = Проект решения
item-to-vote = К голосованию
item-put = Поставить на голосование
item-other-ballot = Выборы, тайное голосование…
item-actions = Поручения
item-actions-open = Открыть поручения
item-actions-add = Дать поручение
item-issue = Оформить протокол
item-show-minutes = Протокол
item-extract = Выписка
item-moved-on = Собрание уже перешло к другому вопросу. Показываем текущий.
item-not-begun = Собрание ещё не началось. Это станет доступно за час до начала.
item-minutes-issued = Протокол уже оформлен. Поправьте вопрос кнопкой «Изменить» и выпустите новую редакцию.

item-finish = Завершить собрание
item-finish-sure = Завершить собрание?
item-finish-effect = Участники больше не смогут отмечаться и голосовать. Записи, явку и поднятые руки вы сможете исправить и потом.
item-finish-open = Открытые голосования будут закрыты и подсчитаны.
item-finish-skipped = { $count ->
        [1] Вопрос № { $numbers } не рассмотрен.
       *[other] Вопросы № { $numbers } не рассмотрены.
    }
item-finish-yes = Да, завершить
item-finished = Собрание завершено.
item-not-running = Это собрание сейчас не идёт.

item-notes = Записи
item-notes-hint = Всё, что вы здесь напишете, попадёт в «Выступили». Для других разделов начните со слова «Слушали:» или «Решили:».
item-note-field = Запись для протокола
item-note-save = Записать
item-noted = Записано в вопрос { $number }.
item-note-undo = Отменить запись
item-note-undone = Запись отменена.
item-note-empty = Записывать нечего: напишите сам текст.
item-notes-full = В разделе помещается до { $limit } знаков. Сократите записи кнопкой «Изменить» или приложите текст файлом.
item-notes-changed = Записи с тех пор изменились. Поправьте их кнопкой «Изменить».

form-name-motion = предложение
question-motion = <b>Что предлагается решить?</b>

    Напишите так, как это войдёт в протокол: «Утвердить план работы».
form-name-amendment = поправка
question-amendment = <b>Какую поправку предлагают?</b>

    Например: «Заменить 10 000 на 5 000». Сначала голосуют за неё, потом за само предложение. Если поправку примут, впишите её в предложение кнопкой «Изменить».
hall-title = Тема вопроса — «{ $title }».
hall-is-prepared = Проект решения
hall-is-open = На голосовании
hall-option = • { $option }
hall-use-title = Взять тему вопроса
hall-prepared = Проект сохранён. На собрании его можно будет поставить на голосование.
hall-quorum = { $present ->
        [one] Присутствует
       *[other] Присутствуют
    } { $present } из { $eligible }. Кворум есть.
hall-no-quorum = <b>Кворума нет:</b> { $present ->
        [0] никто не отмечен
        [one] присутствует { $present }
       *[other] присутствуют { $present }
    }, а нужно { $needed }.
hall-turnout = { $voted ->
        [0] Пока никто не проголосовал.
        [one] Проголосовала { $voted } из { $present }.
       *[other] Проголосовали { $voted } из { $present }.
    }
hall-voted = Проголосовали
hall-pressed-count = Голосовали сами
hall-needed = нужно { $needed }
hall-on-paper = Раздайте бюллетени, подсчитайте их и внесите числа.
hall-secret-too-late = Собрание закончилось, и тайно проголосовать уже нельзя. Если голосовали бюллетенями, выберите этот способ кнопкой «Изменить».
hall-hint = Отметьте поднятые руки и нажмите «Подсчитать».
hall-hint-hands = Отметьте, кто против и кто воздержался, а затем остальных — одной кнопкой.
hall-hint-counted = Поднятые руки можно исправить, пока протокол не подписан.
hall-hint-open = Голоса с телефонов учитываются сами. Отметьте поднятые руки, если они есть, и нажмите «Подсчитать».
hall-nobody-found = В списке голосующих нет такой организации. Напишите часть названия иначе.
hall-column-name = Организация
hall-column-vote = Голос
hall-no-vote = Без отметки
hall-all = Все
hall-segment-for = За
hall-segment-against = Против
hall-segment-abstain = Воздержались
hall-segment-absent = Не было
hall-absent-voters = Нет в зале
hall-enter-late = Внести голос
hall-absent = Не было в зале
hall-pressed = Проголосовала сама
hall-pressed-choice = <b>{ $choice }</b> · голосовала сама
hall-untick = Снять «{ $mark }»
hall-unanimously = Единогласно «за»
hall-vote = На телефоны
hall-sent = <b>Бюллетени разосланы.</b> Когда все проголосуют, подсчитайте голоса.
hall-refresh = Обновить
hall-open = Открыть голосование
hall-mark-hands = Отметить поднятые руки
hall-how = <b>Как голосуют?</b> Отметки можно исправить, пока протокол не подписан.
hall-hands = Против — { $against }, воздержались — { $abstaining }
hall-abstaining = Воздержались
hall-tick = Отметить
hall-who-against = Кто против?
hall-who-abstain = Кто воздержался?
hall-who-for = Кто за? Тех, кто не голосовал, оставьте без отметки.
hall-who-absent = Кого не было при голосовании?
hall-who-option = Кто за вариант «{ $option }»?
hall-option-number = Вариант { $number }
hall-legend = <b>{ $label }:</b> { $option }
hall-mark-for = за
hall-mark-against = против
hall-mark-abstain = воздержались
hall-mark-absent = не было
hall-mark-pressed = свой голос
hall-amend = Внести поправку
hall-others = { $count ->
        [1] Ещё одна
       *[other] Остальные { $count }
    } — { $choice }
hall-others-for = { $count ->
        [1] Ещё одна
       *[other] Остальные { $count }
    } — за
hall-others-except = Кто-то не голосовал, прочие за
hall-close = Подсчитать
hall-close-sure = Проголосовали ещё не все присутствующие. Тайный голос нельзя будет добавить после подсчёта.
hall-close-question = Закрыть голосование?
hall-close-fails-sure = Проголосовало меньше организаций, чем нужно для кворума ({ $quorum }). <b>Если закрыть сейчас, голосование не состоится</b>, и всем придётся голосовать заново.
hall-next-round = Следующий тур
hall-to-item = К вопросу
hall-to-ballot = Открыть итог
hall-has-pressed = Эта организация проголосовала сама: её голос остаётся.
hall-attendance-changed = Список присутствующих изменился, поэтому голоса не внесены. Проверьте его и нажмите ещё раз.

paper-enter = Внести подсчёт
paper-correct = Исправить подсчёт
form-name-paper_count = подсчёт бюллетеней
form-send-paper_count = Сохранить подсчёт
paper-review = <b>Проверьте подсчёт:</b> { $question }
paper-tally = { $choice } — { $papers }
paper-too-many-issued = Бюллетеней не может быть больше, чем присутствует организаций с правом голоса: { $present }. Исправьте число или отметьте, кто пришёл.
question-paper_issued = <b>Сколько бюллетеней выдано?</b>
question-paper_invalid = <b>Сколько из них недействительных?</b>
question-paper_totals = <b>Сколько голосов у каждого варианта?</b>

    Числа через пробел, в порядке списка, включая нули.
question-paper_rankings = <b>Как расставлены варианты?</b>

    По строке на каждый порядок: номера от лучшего к худшему и число бюллетеней, например «3 1 2 = 5».
label-paper_issued = Выдано бюллетеней
label-paper_invalid = Недействительных
label-paper_totals = Голоса
paper-legend = { $number }. { $choice }
paper-missing = <b>{ $count ->
        [one] Не учтён { $count } выданный бюллетень
        [few] Не учтены { $count } выданных бюллетеня
       *[other] Не учтено { $count } выданных бюллетеней
    }.</b> Так бывает, если бюллетень не опустили в урну.
paper-not-a-number = Нужны только целые числа, например 12 или 0.
paper-too-many-invalid = Недействительных не может быть больше, чем выдано: { $issued }.
paper-wrong-length = Нужно по числу на каждую строку списка: { $expected }, а у вас { $given }.
paper-bad-ranking = Не понимаю строку «{ $line }». Нужны номера от 1 до { $options } без повторов, знак «=» и число бюллетеней.
paper-too-many-votes = Голосов получается { $total }, а действительных бюллетеней только { $valid }.
paper-too-many-for-option = За один из вариантов вместе с воздержавшимися получается { $needed }, а действительных бюллетеней только { $valid }.
paper-too-many-marks = Отметок получается { $marks }, а может быть не больше { $most }: до { $each } в бюллетене.
