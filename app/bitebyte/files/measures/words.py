"""The lower-case words that the grammar recognises around a number: English and German, plus the
most common Spanish, French and Chinese ones."""

from typing import Final

from bitebyte.files.measures.tokens import words

APPROXIMATE: Final = words(
    "about approx approximately around roughly circa ca ungefähr etwa rund scant generous "
    "environ unos unas aproximadamente "
    "heaping heaped level rounded packed knapp gehäuft gehäufte gehäufter gestrichen "
    "gestrichene gestrichener gute guter geh gestr"
)
SILENT: Final = words(
    "of a an the with from in on into at as for to and or plus add put use von vom mit im der "
    "die das den dem und oder per pro à de du des del di da do d van fresh freshly frisch "
    "frische frischer full les le la los las el con avec et y 的"
)
"""Filler words, which are ignored without a note."""

DESCRIPTIONS: Final = words(
    "whole large medium small big little mini long short thick thin fresh ripe dried frozen "
    "raw cold hot warm chilled iced peeled sliced chopped diced crushed muddled squeezed "
    "juiced grated cut halved quartered cracked seeded pitted skinned washed beaten organic "
    "unwaxed good nice extra ganze ganzer ganzes grosse grosser grosses kleine kleiner "
    "kleines frische frischer frisch finely thinly freshly ground minced mashed shaved strained "
    "boiling powdered superfine toasted roasted blended lrg lg sm sml med unit units x "
    "fresco fresca frescos frescas grande grandes pequeño pequeña pequeños pequeñas entero entera "
    "frais fraîche fraîches petit petite petits petites gros grosse grosses entier entière"
)
NO_AMOUNT: Final = words("% $ € £ ¥ #")
PLACEHOLDERS: Final = words("? na nan null none nil unknown tbd tba tbc unbekannt")
"""Words that stand for a missing amount."""
LENGTHS: Final = words("inch inches cm mm zoll ″")
JUICE: Final = words("juice saft juiced jus jugo zumo 汁")
SUMS: Final = words("+ plus and und & et y")
SAME: Final = words("/ ( = or oder ou o , [ ~ |")
LEAST: Final = words("least min minimum mindestens mind")
AFTER_A_NAME: Final = words("proof year years yr yrs yo up jährig jähriger")
NOT_COUNTED: Final = words(
    "gin vodka wodka rum tequila mezcal whiskey whisky bourbon rye scotch brandy cognac pisco "
    "cachaca cachaça absinthe vermouth wermut sherry port wine wein champagne champagner "
    "prosecco sekt cava beer bier ale stout lager cider liqueur likör liquor schnapps schnaps "
    "amaretto aperol campari curacao curaçao triple cointreau kahlua baileys chartreuse "
    "bitters bitter juice saft syrup sirup grenadine nectar nektar cordial water wasser soda "
    "tonic cola coke sprite lemonade limonade tea tee coffee kaffee espresso milk milch cream "
    "sahne vinegar essig sauce sosse oil öl puree püree honey honig sugar zucker salt salz "
    "pepper pfeffer powder pulver cinnamon zimt nutmeg muskat cocoa kakao ice eis "
    "frangelico baileys midori drambuie benedictine galliano sambuca ouzo "
    "jägermeister jagermeister malibu limoncello pernod ricard pastis disaronno advocaat pimms "
    "ron ginebra whiskey coñac jerez vermut vino champán cerveza licor jugo zumo jarabe sirope "
    "agua leche crema nata café té azúcar sal pimienta hielo miel aceite vinagre amargo "
    "rhum vin bière xérès liqueur jus sirop eau lait crème thé sucre sel poivre glace miel huile "
    "vinaigre"
)
"""Uncountable ingredients (poured, spooned or ground), for which a bare number is meaningless."""

NOT_COUNTED_ENDINGS: Final = (
    "酒", "汁", "水", "浆", "糖", "盐", "粉", "奶", "油", "茶", "蜜", "醋", "酱", "冰", "精",
    "咖啡", "可乐", "雪碧", "伏特加", "龙舌兰", "威士忌", "干邑", "白兰地", "味美思", "金巴利",
    "阿佩罗", "君度", "香槟", "普罗塞克",
)  # fmt: skip
"""The endings of uncountable ingredients in Chinese, where a name ends in its category."""

PREPOSITIONS: Final = words("of in into cut for with to as from per zu zum zur für")

EXAMPLES: Final = "`45 ml`, `1 1/2 oz`, `2 dashes` or `1 piece`"
"""The examples that error messages suggest."""
