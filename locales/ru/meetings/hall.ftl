# Voting in the hall: motions, shows of hands and paper totals.

form-name-motion = предложение
question-motion = <b>Что предлагается решить?</b>

    Напишите так, как это войдёт в протокол: «Утвердить план работы».
form-name-amendment = поправка
question-amendment = <b>Какую поправку предлагают?</b>

    Например: «Заменить 10 000 на 5 000». Сначала голосуют за неё, потом за само предложение. Если поправку примут, откройте предложение, нажмите «Изменить» и впишите её.
hall-title = Тема вопроса — «{ $title }».
hall-is-prepared = Проект решения
hall-is-open = На голосовании
hall-by-name = Открытое голосование
hall-option = • { $option }
hall-use-title = Взять тему вопроса
hall-prepared = Проект сохранён до собрания.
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
        [one] Проголосовала { $voted } из { $present } { $present ->
            [one] присутствующей
           *[other] присутствующих
        }.
       *[other] Проголосовали { $voted } из { $present } { $present ->
            [one] присутствующей
           *[other] присутствующих
        }.
    }
hall-voted = Проголосовали
hall-needed = нужно { $needed }
hall-on-paper = Раздайте бюллетени, подсчитайте их и внесите числа.
hall-secret-too-late = Собрание закончилось, и тайно проголосовать уже нельзя. Если голосовали бюллетенями, { $is_open ->
        [True] удалите или отмените это голосование и добавьте новое, на бумаге.
       *[False] выберите этот способ кнопкой «Изменить».
    }
hall-nobody-found = В списке голосующих нет такой организации. Напишите часть названия иначе.
hall-hint-hands = Отметьте, кто против и кто воздержался.
hall-column-name = Организация
hall-column-vote = Голос
hall-no-vote = Без отметки
hall-present-voters = В зале
hall-segment-for = За
hall-segment-against = Против
hall-segment-abstain = Воздержались
hall-segment-absent = Не было
hall-absent-voters = Нет в зале
hall-absent = Не было в зале
hall-pressed = с телефона
hall-pressed-choice = <b>{ $choice }</b> · с телефона
hall-untick = Снять «{ $mark }»
hall-unanimously = Единогласно «за»
hall-vote = На телефоны
hall-sent = <b>Бюллетени разосланы.</b>
hall-refresh = Обновить
hall-open = Открыть голосование
hall-mark-hands = Отметить руки
hall-enter-totals = Внести числа
hall-option-number = Вариант { $number }
hall-legend = <b>{ $label }:</b> { $option }
hall-silent = Не голосовали
hall-marks-are-used = У кого-то из выбранных уже стоят все отметки: { $most }. Чтобы заменить одну, нажмите «Ещё…» и сначала снимите её. Номера остаются выбранными.
hall-unticked = отметка «{ $mark }» снята
hall-clear = Снять отметку
hall-group = { $mark } — { $count }
hall-numbers = { $count ->
        [0] № { $last }
       *[other] № { $others } и { $last }
    }
hall-entered = { $numbers } — { $mark }
hall-press-numbers = <b>Нажмите номера, затем их голос.</b>
hall-how-selected = <b>Как { $count ->
        [1] голосует
       *[other] голосуют
    } { $numbers }?</b>
hall-all-marked = <b>✓ Отмечены все { $count }</b>
hall-select-unmarked = { $marks ->
        [1] Выбрать всех без отметки
       *[other] Все, у кого остались голоса
    }
hall-nobody-selected = Никто не выбран: нажмите номера
hall-say-vote-first = Сначала укажите их голос
hall-unmarked-question = Записать, что эти организации не голосовали?
hall-round-question = <b>Провести ещё один тур на { $count ->
        [1] это место
       *[other] эти места
    }?</b>
hall-round-for-seats = Следующий тур на { $count } { $count ->
        [one] место
        [few] места
       *[other] мест
    }
hall-leave-empty = Оставить { $count ->
        [1] место свободным
       *[other] места свободными
    }
hall-unable = { $names } не { $count ->
        [1] сможет
       *[other] смогут
    } тайно проголосовать с телефона
hall-unable-why = { $count ->
        [1] Организация присутствует, но её представитель не подключён, а внести тайный голос за него нельзя.
       *[other] Организации присутствуют, но их представители не подключены, а внести тайный голос за них нельзя.
    }
hall-still-needed = Набрать всё равно нужно { $needed } { $needed ->
        [one] голос
        [few] голоса
       *[other] голосов
    } из { $base }.
hall-would-fail = <b>С телефонов голосование не состоится:</b> голосов будет не больше { $able }, а кворум — { $quorum }.
hall-online-no-paper = Участвуют онлайн и не смогут голосовать на бумаге: { $names }
hall-paper-instead = Проголосуем на бумаге?
hall-nothing-sent = Пока ничего не разослано.
hall-all-on-paper = Всем голосовать на бумаге
hall-invite = Подключить представителя
hall-send-anyway = Всё равно разослать · { $able } из { $present }
hall-amend = Внести поправку
hall-others = { $choice } — ещё { $count }
hall-others-alike = Остальные голосуют одинаково?
hall-others-choose = Записать им голос
hall-others-for = Подсчитать, остальные { $count } «за»
hall-close = Подсчитать
hall-close-sure = Проголосовали ещё не все присутствующие. Тайный голос нельзя будет добавить после подсчёта.
hall-close-question = Закрыть голосование?
hall-close-fails-sure = Проголосовало меньше организаций, чем нужно для кворума ({ $quorum }). <b>Если закрыть сейчас, голосование не состоится</b>, и всем придётся голосовать заново.
hall-next-round = Следующий тур
hall-to-draft = Вернуться к протоколу
hall-to-item = К вопросу
hall-to-ballot = Открыть итог
hall-has-pressed = Эта организация проголосовала сама: её голос остаётся.

form-name-paper_count = подсчёт голосов
form-send-paper_count = Сохранить подсчёт
paper-review = Сохранить подсчёт?
paper-too-many-issued = Бюллетеней не может быть больше, чем присутствует организаций с правом голоса: { $present }. Исправьте число или отметьте, кто пришёл. После подсчёта ещё откройте эту организацию в списке и нажмите «Были с самого начала».
question-paper_issued = <b>Сколько бюллетеней выдано?</b>
question-paper_invalid = <b>Сколько из них недействительных?</b>

    Напишите число. Если таких нет — 0.
question-paper_totals = <b>Сколько голосов у каждого варианта?</b>

    Напишите числа в порядке списка или с названиями. Например: «4 2 0» или «за 4, против 2».
question-paper_rankings = <b>Как расставлены варианты?</b>

    По строке на каждый порядок: номера от лучшего к худшему и число голосов, например «3 1 2 = 5».
label-paper_issued = Выдано бюллетеней
label-paper_invalid = Недействительных
label-paper_totals = Голоса
paper-legend = { $number }. { $choice }
paper-so-far = Сейчас записано: { $totals }
paper-missing = <b>{ $count ->
        [one] Не учтён { $count } выданный бюллетень
        [few] Не учтены { $count } выданных бюллетеня
       *[other] Не учтено { $count } выданных бюллетеней
    }.</b> Так бывает, если бюллетень не опустили в урну.
paper-not-a-number = Нужны целые числа. Вместо «нет» напишите 0.
paper-not-understood = Не понимаю, сколько голосов у какого варианта. Назовите каждый один раз, как в списке, и укажите его число. Или напишите одни числа, по порядку.
paper-too-many-invalid = Недействительных не может быть больше, чем выдано: { $issued }.
paper-wrong-length = Нужно по числу на каждую строку списка: { $expected }, а у вас { $given }.
paper-bad-ranking = Не понимаю строку «{ $line }». Нужны номера от 1 до { $options } без повторов, знак «=» и число голосов.
paper-too-many-votes = { $has_several_marks ->
        [True] Для стольких отметок голосовавших должно быть не меньше { $needed }
       *[False] Голосов получается { $needed }
    }, { $procedure ->
        [paper] а действительных бюллетеней только { $most }.
       *[open] а присутствующих с правом голоса только { $most }. Исправьте числа или отметьте, кто пришёл. После подсчёта ещё откройте эту организацию в списке и нажмите «Были с самого начала».
    }

## Who was in the hall for one decision

hall-who-was-there = Кто был в зале?
hall-for-which = При каком решении?
hall-was-there = В зале: { $count }. { $quorate ->
        [1] Кворум был.
       *[0] Кворума не было.
    }
hall-who-was-there-hint = Нажмите на организацию, чтобы поставить или снять отметку только для этого решения.
hall-not-checked-in = Организация не отмечена или тогда не имела права голоса. Проверьте список «Кто пришёл?».
hall-cannot-change = Решение уже вступило в силу или ещё не рассматривалось, поэтому изменить присутствовавших нельзя.
