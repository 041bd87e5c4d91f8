# Participant directory.

directory-list = Участники кластера
directory-organisation = Организация
directory-representative = Представитель
directory-joined = Подключились
directory-joined-yes = да
directory-joined-no = ещё нет
directory-found = «{ $words }»: вот кто подходит
directory-near = «{ $words }»: точно так никого нет, вот похожие
directory-offers = Предлагает: { $text }
directory-needs = Ищет: { $text }
directory-who-needs-it = Кому может быть нужно то, что вы предлагаете
directory-who-offers-it = Кто предлагает то, что вам нужно
directory-likely-partners = «{ $need }»: кто может помочь
directory-no-likely-partners = «{ $need }»: в карточках участников похожего пока нет.
directory-how-to-search = Ищите по услуге, названию или роли: «стерилизация», «наука».

directory-not-found = «{ $words }»: никого не нашлось
directory-no-partners = Пока таких участников нет. Попробуйте другое слово.
directory-all = Все участники
directory-none = Участников пока нет.
directory-missing = Такого участника нет. Список участников: /participants.
directory-search-gone = Этот поиск забыт. Напишите, кого ищете, ещё раз: /participants.

directory-speaker = Представляет: { $name }, { $position }
directory-contacts = Знакомств: { $count }.

directory-who-needs = Кому это нужно
directory-who-offers = Кто это предлагает

data-searches = Что вы искали среди участников
data-search = { $looked_at }: { $words }
