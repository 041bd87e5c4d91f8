# The cluster's description.

command-settings = настройки кластера
cluster-settings = Настройки кластера
cluster-describe-first = Вы организатор. Сначала опишите кластер.
cluster-described = Кластер описан. Теперь участники могут войти.

label-cluster_name = Название
question-cluster_name = <b>Как называется кластер?</b>
label-cluster_zone = Часовой пояс
question-cluster_zone = <b>В каком часовом поясе работает кластер?</b>

    Ищите по главному городу пояса или стране: Москва, Новосибирск, Казахстан.
label-cluster_country = Страна
question-cluster_country = <b>По праздникам какой страны считать сроки?</b>
    
    Если не выбрать, возьмём страну часового пояса.
label-cluster_language = Язык
question-cluster_language = <b>На каком языке писать в группу и тем, кто ещё не выбрал свой?</b>
cluster-language-ru = { language-ru }
cluster-language-en = { language-en }
label-cluster_operator = Оператор данных
question-cluster_operator = <b>Кто оператор персональных данных?</b>
    
    Обычно это организация, которая ведёт дела кластера.
label-cluster_address = Адрес оператора
question-cluster_address = <b>Какой у оператора почтовый адрес?</b>
label-cluster_logo = Логотип
question-cluster_logo = <b>Логотип для сайта: PNG или JPEG до 2 МБ</b>

    Его видно и без входа.
cluster-logo-too-large = Для логотипа этот файл слишком велик. Уменьшите картинку до { $megabytes } МБ.
label-cluster_identifiers = Требовать ИНН
question-cluster_identifiers = <b>Требовать ИНН в заявках</b>
label-cluster_front_text = Текст о кластере
question-cluster_front_text = <b>Что рассказать о кластере посетителям сайта?</b>

    Первый абзац встанет под названием, остальные — ниже. Текст виден всем без входа, поэтому не пишите в нём имён и личных телефонов. Без него будет одна общая фраза.
label-cluster_figures = Показывать цифры
question-cluster_figures = <b>Показывать посетителям цифры</b>

    Это общие итоги, например число участников, решений и выполненных пунктов дорожной карты, без названий.
cluster-front = Страница для посетителей
cluster-front-open = Посмотреть страницу

cluster-zone-sure = Сменить часовой пояс на «{ $zone }»?
cluster-zone-effect = Предстоящие собрания и сроки сохранят время на часах: 10:00 останется 10:00, но по новому поясу. Если время назначали вы, получатели получат исправление. Время прошедших собраний и голосований не изменится.
cluster-zone-unmoved = Срок идущего голосования не сокращается, и ничто не переносится в прошлое: такие сроки остаются прежними и только показываются по новому поясу.
cluster-zone-was-now = Было: { $old }
    Станет: { $new }
cluster-zone-more = И ещё { $count ->
        [one] { $count } срок
        [few] { $count } срока
       *[other] { $count } сроков
    }.
cluster-zone-yes = Сменить пояс
cluster-rest-saved = Остальные изменения уже сохранены.
cluster-zone-news = Новый часовой пояс
cluster-zone-changed = Кластер сменил часовой пояс.
