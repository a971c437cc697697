import pytest
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.domain.kernel.names import TextError, clean_slug, clean_text
from bitebyte.service.bars.slugs import spell_slug


@pytest.mark.parametrize(
    ("name", "slug"),
    [
        ("The Late Lime", "the-late-lime"),
        ("  Café d'Été!  ", "cafe-d-ete"),
        ("Zoë’s", "zoes"),
        ("Øl & Straße", "ol-strasse"),
        ("阿明的酒吧", "a-ming-de-jiu-ba"),
        ("Бар «Огонёк»", "bar-ogonek"),
        ("Το Μπαρ του Νίκου", "to-mpar-toy-nikoy"),
        ("مقهى الليل", "mqha-llyl"),
        ("バー・ラジオ", "ba-rajio"),
        ("술집", "suljib"),
        ("🍹🍸", "tropical-drink-cocktail"),
        ("7", "bar-7"),
        ("…", "bar"),
        ("A Bar with a Name that Goes On and On Forever", "a-bar-with-a-name-that-goes-on-and-on"),
        ("0199c82c-c000-7000-8000-000000000001", "bar-0199c82c-c000-7000-8000-000000000001"),
    ],
)
def test_name_is_transliterated_to_an_ascii_slug(name: str, slug: str) -> None:
    assert spell_slug(name) == slug


@given(st.text(max_size=120))
def test_any_valid_name_gives_a_valid_slug(name: str) -> None:
    try:
        name = clean_text(name, length_max=120)
    except TextError:
        return
    assert clean_slug(spell_slug(name))
