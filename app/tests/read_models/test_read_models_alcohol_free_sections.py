from bitebyte.classics.library import library
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.read_models.alcohol_free_sections import OTHER_DRINKS, promises_no_alcohol

PROMISING = (
    "Mocktails|ALCOHOL-FREE|Non‑alcoholic cocktails|Soft drinks|Softs|Soft|Zero Proof|0%|0,0 %|"
    "Beer 0.0|Virgin cocktails|Spirit-free|No booze|N/A|For drivers|Kids’ drinks|Alkoholfreies|"
    "Alkoholfreie Getränke|Antialkoholisch|Softgetränke|Refrescos|Cócteles sin alcohol|软饮|"
    "Boissons non alcoolisées|无酒精鸡尾酒|Soft drinks & juices|Alcohol-free beer & wine|"
    "Bières et vins sans alcool|Cocktails, alcohol-free|Ginger beer & soft drinks"
)
OTHER = (
    "Cocktails|Alcoholic drinks|Low alcohol|Cocktails & Mocktails|Beer, wine, soft drinks|"
    "Low & no alcohol|Alcoholic & non-alcoholic|With and without alcohol|Mit und ohne Alkohol|"
    "Con y sin alcohol|Over 40%|10.0 ABV|Soft fruit|Virgin Islands rum|Gluten-free|含酒精"
)


def test_heading_is_alcohol_free_unless_it_also_names_alcoholic_drinks() -> None:
    own = [library().name_in(language, "Without Alcohol") for language in LANGUAGES]
    assert [one for one in (*own, *PROMISING.split("|")) if not promises_no_alcohol(one)] == []
    neutral = [OTHER_DRINKS[language] for language in LANGUAGES]
    assert [one for one in (*neutral, *OTHER.split("|")) if promises_no_alcohol(one)] == []
