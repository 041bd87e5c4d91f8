"""The words and letters that the parsers recognise in what people type, in Russian and English.

These modules hold data only, and each Russian entry is explained in English. No other code has a
Russian word in it; what the product itself says is in `locales/`, apart from `installation`.
"""
