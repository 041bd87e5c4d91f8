# The register of decisions, repeals and dissents.

resolution-proposal = Принять предложение: «{ $question }»
resolution-with-winners = { $text }: { $winners }.
resolution-answer = По вопросу «{ $question }» выбрать: { $winners }.
body-in-quotes = орган «{ $name }»
resolution-elect-all = Избрать { $body } в составе: { $winners }.
resolution-elect-more = Дополнительно избрать в { $body }: { $winners }.
resolution-elect = По вопросу «{ $question }» избрать: { $winners }.
in-own-language = { "ru" ->
        [en] { $en }
       *[ru] { $ru }
    }
resolution-order = По вопросу «{ $question }» установить очерёдность: { $order }.
resolution-typed = { $text } (Без голосования.)
resolution-corrected = { $text } (Редакционная поправка: { $correction })

decisions = Решения
decisions-none = Решений пока нет. Они появятся здесь, когда итог голосования станет окончательным или будет подписан протокол.
decision-in-clause = протокол № { $number } от { $day }, п. { $clause }
decision-in-item = протокол № { $number } от { $day }, вопрос { $clause }
decision-dated = решение от { $day }
decision-of-body = { $body }, { $source }
decision-by-words = «{ $words }», { $source }
decision-recorded = Где записано
decision-no-minutes = протокол ещё не оформлен
decision-date = Дата
decision-title = Решение
decision-button = Решение в реестре
decision-body = Кто принял
decision-legal-force = Статус решения
decision-force-advisory = рекомендательное
decision-force-founding_preparatory = подготовка к учреждению; само решение подписывают все учредители
decision-force-statutory = решение органа, действующего по уставу
decision-ballot = Голосование
decision-extract = Выписка из протокола
decision-minutes = Протокол

decision-typed-is-final = Решение { $clause } уже подписано, убрать или заменить его нельзя: «{ $text }» Опечатку исправьте прямо в этих словах, и поправка встанет рядом с ними. Новое решение допишите отдельной строкой.
decision-repealed = отменено
decision-repealed-by = Отменено решением
decision-repealing = Решение об отмене
decision-repeal = Отметить отменённым
decision-repeal-sure = <b>Решение отменено вот этим решением?</b>
    { $text }
    { $source }
decision-undo-repeal = Снять отметку об отмене
form-name-repeal = отмена решения
form-send-repeal = Отметить отменённым
question-repealed_by = <b>Каким решением оно отменено?</b>
label-repealed_by = Отменено решением

table-decisions = Решения
table-decision-number = Протокол
table-decision-date = Дата
table-decision-body = Кто принял
table-decision-text = Решение
table-decision-repealed-by = Отменено решением

dissent-button = Особое мнение
dissent-to-which = С чем вы не согласны?
dissent-to-nothing = Здесь ничего не решали и не ставили на голосование. Замечание к протоколу напишите организаторам.
form-name-dissent = особое мнение
question-dissent =
    <b>С чем вы не согласны и почему?</b>
    Особое мнение увидят все участники и тот, кто подписывает протокол.
form-name-item_dissent = особое мнение
question-item_dissent = { question-dissent }
dissent-to-typed = { $title } (решено без голосования)
dissent-to-item-is-own = { $name }: организация уже записала особое мнение сама. Изменить его могут только те, кто уже тогда её представлял.
dissent-saved = Особое мнение записано.
dissent-notice = Особое мнение по вопросу «{ $question }»
dissent-line = <b>Особое мнение, { $name }:</b> { $text }
dissent-entered-line = <b>Особое мнение, { $name }</b> (записано организатором): { $text }
dissent-is-own = { $name }: организация уже записала особое мнение сама. Изменить его могут только её представители, внесённые до начала голосования, но не организаторы.
dissent-withdraw = Отозвать мнение: { $name }
dissent-withdrawn = Особое мнение отозвано.
