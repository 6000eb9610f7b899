"""The names that Go accepts in a class such as `\\p{Greek}`. Source: https://pkg.go.dev/unicode."""

from __future__ import annotations

_CATEGORIES = frozenset("""
    Any C Cc Cf Co Cs L Ll Lm Lo Lt Lu M Mc Me Mn N Nd Nl No P Pc Pd Pe Pf Pi Po Ps S Sc Sk Sm So Z Zl Zp Zs
""".split())  # noqa: SIM905  # fmt: skip
_SCRIPTS = frozenset("""
    Adlam Ahom Anatolian_Hieroglyphs Arabic Armenian Avestan Balinese Bamum Bassa_Vah Batak Bengali Bhaiksuki Bopomofo
    Brahmi Braille Buginese Buhid Canadian_Aboriginal Carian Caucasian_Albanian Chakma Cham Cherokee Chorasmian Common
    Coptic Cuneiform Cypriot Cyrillic Deseret Devanagari Dives_Akuru Dogra Duployan Egyptian_Hieroglyphs Elbasan Elymaic
    Ethiopic Georgian Glagolitic Gothic Grantha Greek Gujarati Gunjala_Gondi Gurmukhi Han Hangul Hanifi_Rohingya Hanunoo
    Hatran Hebrew Hiragana Imperial_Aramaic Inherited Inscriptional_Pahlavi Inscriptional_Parthian Javanese Kaithi
    Kannada Katakana Kayah_Li Kharoshthi Khitan_Small_Script Khmer Khojki Khudawadi Lao Latin Lepcha Limbu Linear_A
    Linear_B Lisu Lycian Lydian Mahajani Makasar Malayalam Mandaic Manichaean Marchen Masaram_Gondi Medefaidrin
    Meetei_Mayek Mende_Kikakui Meroitic_Cursive Meroitic_Hieroglyphs Miao Modi Mongolian Mro Multani Myanmar Nabataean
    Nandinagari New_Tai_Lue Newa Nko Nushu Nyiakeng_Puachue_Hmong Ogham Ol_Chiki Old_Hungarian Old_Italic
    Old_North_Arabian Old_Permic Old_Persian Old_Sogdian Old_South_Arabian Old_Turkic Oriya Osage Osmanya Pahawh_Hmong
    Palmyrene Pau_Cin_Hau Phags_Pa Phoenician Psalter_Pahlavi Rejang Runic Samaritan Saurashtra Sharada Shavian Siddham
    SignWriting Sinhala Sogdian Sora_Sompeng Soyombo Sundanese Syloti_Nagri Syriac Tagalog Tagbanwa Tai_Le Tai_Tham
    Tai_Viet Takri Tamil Tangut Telugu Thaana Thai Tibetan Tifinagh Tirhuta Ugaritic Vai Wancho Warang_Citi Yezidi Yi
    Zanabazar_Square
""".split())  # noqa: SIM905  # fmt: skip
_SCRIPTS_OF_GO_1_21 = frozenset("""
    Cypro_Minoan Kawi Nag_Mundari Old_Uyghur Tangsa Toto Vithkuqi
""".split())  # noqa: SIM905  # fmt: skip
_ALIASES_OF_GO_1_25 = frozenset("""
    ASCII Assigned Cn LC Cased_Letter Close_Punctuation Combining_Mark Connector_Punctuation Control Currency_Symbol
    Dash_Punctuation Decimal_Number Enclosing_Mark Final_Punctuation Format Initial_Punctuation Letter Letter_Number
    Line_Separator Lowercase_Letter Mark Math_Symbol Modifier_Letter Modifier_Symbol Nonspacing_Mark Number
    Open_Punctuation Other Other_Letter Other_Number Other_Punctuation Other_Symbol Paragraph_Separator Private_Use
    Punctuation Separator Space_Separator Spacing_Mark Surrogate Symbol Titlecase_Letter Unassigned Uppercase_Letter
    cntrl digit punct
""".split())  # noqa: SIM905  # fmt: skip
_SEPARATORS = str.maketrans("", "", "_- ")
_ONE_WORD_SCRIPTS = {name for name in _SCRIPTS | _SCRIPTS_OF_GO_1_21 if name == name.capitalize()}
_FOLDED = {name.translate(_SEPARATORS).lower() for name in _CATEGORIES | _ALIASES_OF_GO_1_25 | _ONE_WORD_SCRIPTS}
"""Go 1.25 ignores case and separators in a name, and so no longer finds scripts such as Old_Italic."""
_FOLDED_SCRIPTS = {name.translate(_SEPARATORS).lower() for name in _SCRIPTS | _SCRIPTS_OF_GO_1_21}
"""Go 1.27 finds them again."""


def is_unicode_class(name: str, go: tuple[int, int]) -> bool:
    """Whether a Go release knows the class."""
    if go >= (1, 25):
        folded = name.translate(_SEPARATORS).lower()
        return name.isascii() and (folded in _FOLDED or (go >= (1, 27) and folded in _FOLDED_SCRIPTS))
    return name in _CATEGORIES or name in _SCRIPTS or (go >= (1, 21) and name in _SCRIPTS_OF_GO_1_21)
