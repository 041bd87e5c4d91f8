# Messages held after a restore from backup.

restored = База восстановлена из копии
restored-copy = Копия сделана { $copied }. Заявок, ответов, голосов и объявлений, которые появились позже, в ней нет.
restored-ballots = Голосования, которые тогда шли, отменены.
restored-invitations = Прежние ссылки-приглашения не действуют: создайте новые.
restored-people = Организаторы, представители и участники, которых убрали позже, вернулись: уберите их снова.
restored-sign-in-methods = Если утрачен сервер или его база, вернулись и отключённые позже способы входа, могли вернуться стёртые данные людей и пропасть отказы от писем. Попросите всех это проверить и при необходимости повторить.
restored-pending = { $messages ->
        [one] Ждёт отправки { $messages } сообщение
        [few] Ждут отправки { $messages } сообщения
       *[other] Ждут отправки { $messages } сообщений
    }
restored-other = Остальное
restored-choice = Возможно, люди их уже получили. Если отправить, в каждом будет пометка «Повтор». Если не отправлять, их не получит никто.
restored-nothing = Ничего не ждёт отправки.
restored-send = Отправить
restored-drop = Не отправлять
restored-sent = <b>Решено отправить</b> { $messages ->
        [one] { $messages } сообщение
        [few] { $messages } сообщения
       *[other] { $messages } сообщений
    }.
restored-dropped = <b>Решено не отправлять</b> { $messages ->
        [one] { $messages } сообщение
        [few] { $messages } сообщения
       *[other] { $messages } сообщений
    }.
restored-decided = Это уже решено: ничего не ждёт отправки.

task-restored = Нужно решить, отправлять ли сообщения из копии базы
task-restored-open = Решить
