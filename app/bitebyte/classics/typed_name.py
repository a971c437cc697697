"""A name as somebody typed it, read once for everything that the catalogue can tell from it."""

from dataclasses import dataclass

from bitebyte.classics.brands import Recognition, kind_named, recognise, says_alcohol_free
from bitebyte.classics.library import Kind
from bitebyte.classics.product_names import ProductName, read_product
from bitebyte.classics.vocabulary import cached, name_words, vocabulary
from bitebyte.domain.kernel.names import fold
from bitebyte.measures.characters import plain_characters


@dataclass(frozen=True, slots=True)
class TypedName:
    text: str
    folded: str
    """Two ingredients of one bar cannot share this."""
    key: str
    """Looser than `folded`: it also ignores the spellings that files differ in, such as quotes."""
    product: ProductName
    recognition: Recognition
    """The kind that the name alone gives, or its candidates."""
    everyday_kind: Kind | None
    """The kind, if this is just one of its usual names: `tonic`, but not `diet tonic`."""
    is_family: bool
    """Whether it names several kinds that do not replace each other, as `vermouth` does."""
    is_alcohol_free: bool


@cached
def typed_name(text: str) -> TypedName:
    return TypedName(
        text=text,
        folded=fold(text),
        key=name_key(text),
        product=read_product(text),
        recognition=recognise(text),
        everyday_kind=kind_named(text),
        is_family=name_words(text) in vocabulary().family_names,
        is_alcohol_free=says_alcohol_free(text),
    )


def name_key(name: str) -> str:
    """Normalises a name for comparison: folded, with ASCII digits and quotes."""
    return fold(plain_characters(name))
