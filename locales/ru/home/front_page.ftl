# What the website shows to a visitor who is not signed in.

front-welcome = Добро пожаловать
front-default-text = Здесь организации кластера собираются, принимают общие решения и находят партнёров.
front-not-open = Сайт ещё не открыт
front-not-open-text = Кластер настраивают, или его данные восстанавливают. Загляните позже.
front-apply-in-bot = Подать заявку в Telegram
front-about = О кластере

front-size = В кластере
front-size-unit = { $count ->
        [one] организация
        [few] организации
       *[other] организаций
    }
front-decided = Принято
front-decisions-unit = { $count ->
        [one] решение
        [few] решения
       *[other] решений
    }
front-reached = Выполнено
front-reached-unit = из { $total } { $total ->
        [one] пункта плана
        [few] пунктов плана
       *[other] пунктов плана
    }
front-who = Кто участвует
front-makers = Производители
front-suppliers = Поставщики и сервис
front-science = Наука, вузы и клиники
front-support = Институты развития

front-benefits = Что даёт участие
front-partners = Партнёры рядом
front-partners-text = Узнаете, что умеют другие участники и кому нужно то, что делаете вы.
front-vote = Равный голос
front-vote-text = У каждой организации один голос. Голосовать можно на собрании или заочно.

front-joining = Как вступить
front-apply = Подайте заявку
front-apply-text = Понадобятся название организации, ваше имя и телефон.
front-apply-text-inn = Понадобятся название и ИНН организации, ваше имя и телефон.
front-wait = Дождитесь ответа
front-wait-text = Организаторы рассмотрят заявку и напишут вам.
front-come = Приходите на собрание
front-come-text = Приглашение и повестку пришлём заранее.

front-member = Уже участвуете?
front-member-text = Пароль не нужен: пришлём код на почту, которую вы сообщили организаторам.
front-member-text-bot = Пароль не нужен: ссылку для входа даёт наш бот в Telegram. Она в его меню, под кнопкой «Открыть сайт».
