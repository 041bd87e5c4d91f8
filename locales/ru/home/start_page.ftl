# The website's start page.

greeting-morning = Доброе утро
greeting-afternoon = Добрый день
greeting-evening = Добрый вечер
greeting-night = Здравствуйте
greeting-by-name = { $greeting }, { $name }

home-setting-up = До первого собрания осталось несколько шагов.
home-quiet = Собраний и голосований сейчас не назначено.
home-running = Ответы и явка
home-coming = Впереди
home-milestone = Срок по дорожной карте

home-newcomer = Ваша организация пока не в кластере
home-newcomer-hint = Подайте заявку: это займёт несколько минут. Когда её примут, здесь появятся собрания, голосования и другие участники.
home-applicant = Ваша заявка у организаторов
home-former-hint = Собрания, голосования и решения открыты только участникам. Чтобы вернуться, подайте новую заявку.
