# Участники кластера: поиск, список и карточка.

participants-list = <b>Участники кластера{ $among }</b>
participants-among = {": "}{ $role }
participants-found = <b>«{ $words }»{ $among }: вот кто подходит</b>
participants-near = <b>«{ $words }»{ $among }: точно так никого нет, вот похожие</b>
participants-who-needs-it = <b>Кому может быть нужно то, что вы предлагаете</b>
participants-who-offers-it = <b>Кто предлагает то, что вам нужно</b>
participants-line = <b>{ $name }</b> — { $about }
participants-line-name = <b>{ $name }</b>
participants-line-offers = <b>{ $name }</b> — предлагает: { $about }
participants-line-needs = <b>{ $name }</b> — ищет: { $about }
participants-how-to-search = Нажмите номер или напишите, кого или что ищете: «стерилизация», название, ИНН, город.

participants-not-found = <b>«{ $words }»{ $among }: никого не нашлось.</b> Напишите другое слово или выберите роль в кластере.
participants-no-partners = Пока таких участников нет. Напишите одно слово — например, «стерилизация», — и мы поищем по всем карточкам.
participants-which-role = <b>Участников с какой ролью в кластере показать?</b>
participants-role = { $role }: { $count }
participants-no-role = Роль не указана
participants-no-roles = Роли этих участников пока не указаны.
participants-roles = По ролям
participants-all = Все участники
participants-back = К списку
participants-none = Участников пока нет: ни одна заявка ещё не принята.
participants-none-such = Такого участника нет. Список участников: /participants.
participants-search-gone = Этот поиск забыт. Напишите, кого ищете, ещё раз: /participants.

participants-card = <b>{ $name }</b>
    { $role }, { $vote }
participants-speaker = Представляет: { $name }, { $position }
participants-inn = { $full_name }
    ИНН { $inn }
participants-numbers = { $full_name }
    ИНН { $inn }, ОГРН { $ogrn }
participants-acquaintances = { $count ->
        [0] Знакомств пока нет.
       *[other] Знакомств: { $count }.
    }

participants-who-needs = Кому это нужно
participants-who-offers = Кто это предлагает
