"""Russian and English words for matching needs with offers, and for reading a table of links."""

from __future__ import annotations

GENERIC_OFFER_WORDS = (
    # Services, products, goods, equipment, production, materials, articles, works, company.
    "услуги продукция товары оборудование производство материалы изделия работы компания"
    # System, solutions, technologies, development, supply, sale, medical, modern, various.
    " система решения технологии разработка поставка продажа медицинский современный различный"
    " services products equipment production materials works systems solutions technologies"
    " development supply medical supplier manufacturer contractor partner"
    # Supplier, manufacturer, contractor, partner.
    " поставщик производитель подрядчик партнер"
)
"""Space-separated words that are on too many cards to tell one partner from another."""

# Supplier, contractor, "who supplies", "from whom".
SUPPLIER_HEADING = r"(?i)\b(?:поставщик|исполнитель|кто поставляет|от кого|supplier|seller)\b"
# Recipient, buyer, customer, consumer, "to whom".
CUSTOMER_HEADING = (
    r"(?i)\b(?:получатель|покупатель|заказчик|потребитель|кому|customer|buyer|recipient)\b"
)
