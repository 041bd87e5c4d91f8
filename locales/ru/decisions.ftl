# The register of decisions, repeals and dissents.

resolution-proposal = Принять предложение: «{ $question }»
resolution-with-winners = { $text }: { $winners }.
resolution-answer = По вопросу «{ $question }» выбрать: { $winners }.
body-in-quotes = орган «{ $name }»
resolution-elect-all = Избрать { $body } в составе: { $winners }.
resolution-elect-more = Дополнительно избрать в { $body }: { $winners }.
resolution-elect = По вопросу «{ $question }» избрать { $count ->
        [1] следующего кандидата
       *[other] следующих кандидатов
    }: { $winners }.
in-own-language = { "ru" ->
        [en] { $en }
       *[ru] { $ru }
    }
resolution-order = По вопросу «{ $question }» установить очерёдность: { $order }.
resolution-typed = { $text } (Без голосования.)
resolution-advisory = { $text } (Рекомендация.)
resolution-corrected = { $text } (Редакционная поправка: { $correction })
resolution-corrected-unsigned = { $text } (Редакционная поправка, не подписана: { $correction })

decisions-none = Решений пока нет
decisions-none-hint = Они появятся здесь после первого голосования или подписанного протокола.
decisions-search = Слово из решения
decisions-of-all = Все решения
decisions-by-body = Кто принял
decisions-export = Скачать в Excel
decision-awaits-signature = Ждёт подписи
decision-has-dissent = Есть особое мнение
decision-unanimous = единогласно
decision-in-favour = за { $count } из { $of }
decision-turnout = участвовали { $count } из { $of }
decision-without-vote = без голосования
decision-adopted = Решение принято
decision-vote = Голосование
decision-for = За
decision-took-part = Участвовали
decision-adopted-without-vote = Решение принято без голосования
decision-dissents = Особые мнения
decision-add-dissent = Изложить
decision-no-dissents = Пока нет. Если организация не согласна, её мнение встанет рядом с решением.
decision-in-clause = протокол № { $number } от { $day }, п. { $clause }
decision-in-item = протокол № { $number } от { $day }, вопрос { $clause }
decision-dated = решение от { $day }
decision-of-body = { $body }, { $source }
decision-by-words = «{ $words }», { $source }
decision-no-minutes = протокол ещё не оформлен
decision-title = Решение от { $day }
decision-force-advisory = Это рекомендация: юридически она участников не обязывает.
decision-force-founding_preparatory = Оно готовит учреждение организации. Само решение об учреждении подписывают все учредители.
decision-force-statutory = Оно принято по уставу.
decision-ballot = Все голоса
decision-extract = Скачать выписку
decision-minutes = Открыть протокол

decision-typed-is-final = Решение { $clause } уже подписано, убрать его нельзя: «{ $text }» Опечатку исправьте прямо в этих словах, и поправка встанет рядом с ними. Новое решение допишите ниже отдельной строкой.
decision-repealed = Отменено
decision-is-repealed = Это решение больше не действует
decision-repealed-by = Его отменило более позднее решение ({ $source }).
decision-repealing = Открыть решение об отмене
decision-repeal = Отметить отменённым
decision-repeal-sure = <b>Решение отменено вот этим решением?</b>
    { $text }
    { $source }
decision-undo-repeal = Снять отметку об отмене
form-name-repeal = отмена решения
form-send-repeal = Отметить отменённым
question-repealed_by = <b>Каким решением оно отменено?</b>
label-repealed_by = Отменено решением

decision-completes-any = Этим решением выполнен пункт дорожной карты?
decision-mark-milestone = Отметить пункт карты
decision-which-completes = Каким решением выполнен пункт дорожной карты?
decision-nothing-to-mark = В дорожной карте больше нечего отмечать.
decision-completed = Этим решением выполнен пункт дорожной карты
decision-open-milestone = Открыть пункт
form-name-decided_milestone = выполнение пункта по решению
question-completed_milestone = <b>Какой пункт дорожной карты выполнен этим решением?</b>
label-completed_milestone = Пункт дорожной карты

table-decisions = Решения
table-decision-number = Протокол
table-decision-date = Дата
table-decision-body = Кто принял
table-decision-text = Решение
table-decision-repealed-by = Отменено решением

typed-has-no-vote = В протоколе будет сказано: «без голосования»
typed-has-no-quorum = Записанное без кворума решением не станет
typed-record-vote = Голосовали? Внести голоса
typed-which-was-voted = По какому решению голосовали?
typed-has-changed = Это решение уже изменили или перенесли в голосование. Проверьте его ещё раз.
typed-before-they-left = Они были в зале, когда это решали?
typed-leavers = Отмечены позже или уже ушли: { $names }. Без них кворума нет.
typed-before-they-joined = Это решили до того, как они получили право голоса?
typed-newcomers = Получили право голоса в ходе собрания: { $names }. Если считать и их, кворума нет.
typed-awaits-answer = Пока вы не ответите, решением это не считается.
typed-was-before = Да, так и было
typed-was-after = Нет, это не так
typed-choose-hall = Выбрать, кто был
typed-is-no-decision = Это договорённость, а не решение
typed-was-before-after-all = Всё же кворум был
typed-is-voted-already = Это решение уже принято голосованием
typed-keep-only-vote = Оставить только голосование
typed-vote-left-out = Из текста решения убрано: «{ $words }». Если это его часть, нажмите «Изменить».

dissent-button = Особое мнение
dissent-to-which = Выберите, с чем вы не согласны
dissent-to-nothing = Здесь ничего не решали и не ставили на голосование
dissent-write-instead = Замечание к протоколу напишите организаторам.
form-name-dissent = особое мнение
question-dissent =
    <b>С чем вы не согласны и почему?</b>

    Особое мнение увидят все участники и тот, кто подписывает протокол.
form-name-item_dissent = особое мнение
question-item_dissent = { question-dissent }
dissent-to-typed = { $title } (решено без голосования)
dissent-to-item-is-own = { $name }: организация уже записала особое мнение сама. Изменить его могут только те, кто уже тогда её представлял.
dissent-review = Подать особое мнение?
dissent-review-readers = Его увидят все участники. Сообщение получат председатель, секретарь, организаторы и люди самой организации.
form-send-dissent = Подать особое мнение
form-send-item_dissent = { form-send-dissent }
dissent-saved = Особое мнение записано.
dissent-notice = Подано особое мнение
dissent-line = <b>Особое мнение, { $name }:</b> { $text }
dissent-entered-line = <b>Особое мнение, { $name }</b> (записано организатором): { $text }
dissent-is-entered = Записано организатором
dissent-is-own = { $name }: организация уже записала особое мнение сама. Изменить его могут только её представители, внесённые до начала голосования, но не организаторы.
dissent-withdraw = Отозвать мнение: { $name }
dissent-withdraw-nth = { $count ->
        [1] Отозвать особое мнение
       *[other] Отозвать { $number }-е особое мнение
    }
dissent-withdrawn-by-colleague = Ваш коллега отозвал особое мнение, которое вы заявили.
dissent-withdrawn = Особое мнение отозвано.
