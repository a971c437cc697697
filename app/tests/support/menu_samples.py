"""A small menu in each upload format, using every field of that format."""

import io
import json
import zipfile
from collections.abc import Mapping
from typing import Final

CHOICES: Final = [
    {
        "name": "Size",
        "min": 1,
        "max": 1,
        "options": [
            {"name": "Single", "default": True},
            {
                "name": "Double",
                "price": "3.50",
                "changes": [{"kind": "add", "ingredient": "Gin", "amount": "5", "unit": "cl"}],
            },
        ],
    }
]

TABLE: Final = (
    "section,product,description,price,ingredient,amount,unit,optional,substitutes,abv,tags,hours\n"
    'Sours,Gimlet,"Dry, cold",9.50 €,Gin,1 1/2,oz,no,Vodka,24.5,sour; old,fri sat 18:00-02:00\n'
    ",,,,Crème de pêche,2 dashes,,yes,,,,\n"
)
PRICE_LIST: Final = 'sep=;\nDrink;Preis (EUR);choices\nKölsch;2,50;"{}"\n'.format(
    json.dumps(CHOICES[:1]).replace('"', '""')
)

DOCUMENT: Final = {
    "format": "bitebyte-menu",
    "version": 1,
    "currency": "EUR",
    "ingredients": [
        {
            "name": "Gin",
            "unit": "ml",
            "tracking": "exact",
            "low_stock_threshold": {"amount": "1", "unit": "l"},
            "conversions": [
                {"amount": "1", "unit": "bottle", "equals": {"amount": "70", "unit": "cl"}}
            ],
            "pack": {"unit": "bottle", "price_minor": 1490},
            "contents": {"abv_permille": 400, "allergens": []},
        }
    ],
    "sections": [
        {
            "name": "Sours",
            "products": [
                {
                    "name": "Gimlet",
                    "description": "Dry",
                    "price_minor": 950,
                    "glass": "coupe",
                    "tags": ["sour"],
                    "allergens": ["eggs"],
                    "hours": [{"days": ["fri"], "from": "18:00", "until": "02:00"}],
                    "translations": [{"locale": "de", "name": "Gimlet", "description": "Herb"}],
                    "recipe": [
                        {"ingredient": "Gin", "amount": "5", "unit": "cl", "substitutes": ["Rum"]}
                    ],
                    "choices": CHOICES,
                }
            ],
        }
    ],
}
DRINKS: Final = [{"section": "Beer", "name": "Pils", "price": "3,50"}]

RECIPE: Final = {
    "@type": ["Recipe"],
    "name": "Daiquiri",
    "description": "<p>Sour &amp; cold</p>",
    "keywords": "rum, lime",
    "recipeCategory": "Sours",
    "recipeIngredient": ["2 oz (60 ml) white rum", "Juice of 1/2 lime, plus a wheel for garnish"],
}
OTHER_RECIPES: Final = [
    {"strDrink": "Negroni", "strIngredient1": "Gin", "strMeasure1": "1 oz", "strTags": "IBA"},
    {
        "recipe": {
            "name": "Mule",
            "garnish": "Lime wedge",
            "abv": 11.5,
            "ingredients": [
                {"_id": "v", "amount": 45, "amount_max": 60, "units": "ml", "substitutes": ["Gin"]}
            ],
        },
        "ingredients": [{"_id": "v", "name": "Vodka"}],
    },
]

PAGE: Final = (
    '<!doctype html><meta charset="utf-8"><!-- saved -->'
    f'<script type="application/ld+json">{json.dumps(RECIPE)}</script>'
)
MARKED_PAGE: Final = (
    '<div itemscope itemtype="https://schema.org/Recipe"><h1 itemprop="name">Gimlet</h1>'
    '<meta itemprop="keywords" content="gin"><li itemprop="recipeIngredient">5 cl gin</li></div>'
)


def archive(files: Mapping[str, bytes], compression: int = zipfile.ZIP_DEFLATED) -> bytes:
    """Builds a reproducible ZIP archive."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as writing:
        for name, content in files.items():
            writing.writestr(zipfile.ZipInfo(name), content, compression)
    return packed.getvalue()
