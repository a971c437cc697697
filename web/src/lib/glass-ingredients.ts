/**
 * The kinds of ingredient that decide how a drink looks, recognised in the site's five languages.
 *
 * The first match counts, so a name that contains a misleading word comes before that word: maraschino liqueur is not
 * a cherry, and ginger beer is not beer. `neutral` adds no colour.
 */
const KINDS = [
  ["blue", /blue cura|azul|bleu|蓝橙/],
  ["mintLiqueur", /cr[eè]m[ea] de ment|minzlikör|薄荷利口酒/],
  ["cherry", /cherr(y|ies)$|kirsche$|^cereza|^cerise|渍樱桃/],
  ["bitters", /angostura|安高天娜/],
  ["creoleBitters", /peychaud|贝桥/],
  ["neutral", /maraschino|marr?asquin|absint|absenta|bitters|orangenbitter|^amargo|^bitter à|黑樱桃|苦艾|苦精/],
  ["neutral", /salt|salz|^s[ae]l |elderflower|holunder|saúco|sureau|接骨木|盐$/],
  ["neutral", /triple sec|cointreau|white cr.me de cacao|weißer kakao|cacao blanc|橙味利口酒|白可可/],
  ["spirit", /coconut rum|kokosrum|ron de coco|rhum coco|[vw]odka|椰子朗姆|伏特加/],
  ["golden", /cura[çcs]ao|honey|honig|miel|sherry|jerez|xérès|库拉索|蜂蜜|雪莉/],
  ["tomato", /tomat|番茄/],
  ["celery", /celer|seller|céleri|apio|芹菜/],
  ["olive", /olive|aceituna|橄榄/],
  ["foam", /egg white|eiweiß|clara de|blanc d.œuf|aquafaba|蛋清/],
  ["redWine", /red wine|rotwein|vino tinto|vin rouge|\bport\b|sangr[ií]a|红葡萄酒/],
  [
    "berry",
    /cassis|black(berr|currant)|brombeer|johannisbeer|\bmora\b|mûre|grosella|sloe|endrina|prunelle|黑莓|黑加仑|黑刺李/,
  ],
  ["cherryLiqueur", /cherry|kirschlikör|cereza|cerise|樱桃/],
  ["campari", /campari|bitter aperiti|金巴利/],
  ["wine", /white wine|weißwein|vino blanco|vin blanc|lillet|白葡萄/],
  ["aperol", /aperol|aperitivo|阿佩罗/],
  ["grenadine", /gr[ea]nadin|红石榴/],
  ["redFruit", /raspberr|himbeer|framb|cranberr|arándano|strawberr|erdbeer|fresa|fraise|watermelon|hibisc|覆盆子|莓/],
  ["violet", /violet|veilchen|lavender|butterfly|紫罗兰/],
  ["green", /midori|melon\b|matcha|抹茶/],
  ["basil", /basil|albahaca|罗勒/],
  ["chartreuse", /chartreuse|cucumber|gurke|pepino|concombre|查特|黄瓜/],
  ["coffee", /coffee|kaffee|café|e[sx]presso|kahl|chocolat|[ck]a[ck]ao|咖啡|可可|巧克力/],
  ["cola", /\bcola\b|coke|stout|可乐/],
  ["cream", /cream|cr[eè]m[ea]|sahne|milk|milch|leche|\blait\b|baileys|椰浆|奶/],
  ["peach", /peach|pfirsich|melocot|pêche|apricot|桃/],
  ["pineapple", /pineapple|ananas|piña|菠萝/],
  ["orange", /orange|naranja|passion|mara[ck]u|mango|橙|百香果/],
  ["grapefruit", /grapefruit|pomelo|pamplemousse|西柚/],
  ["gingerSoda", /ginger (beer|ale)|干姜水|姜汁啤酒/],
  ["soda", /soda|t[oó]nic|seltzer|gazeuse|lemonade|limonad|refresco|sprite|苏打|汤力|汽水/],
  ["beer", /lager|beer|bier|cerveza|bière|pils|\b(ale|ipa)\b|啤酒/],
  ["sparkling", /champ[aá]|prosecco|\bcava\b|sekt|crémant|sparkling wine|香槟|普罗塞克|起泡/],
  ["mint", /mint|minze|menta|menthe|薄荷/],
  ["lime", /lime|\blima\b|citron vert|青柠/],
  ["lemon", /lemon|limón|limoncello|zitron|citron|柠檬/],
  [
    "darkAperitif",
    /(red|sweet) vermouth|roter wermut|vermut rojo|vermouth rouge|rosso|amaro|fernet|红味美思|苦味利口酒|菲奈特/,
  ],
  ["dryVermouth", /vermo?ut|wermut|味美思/],
  ["darkRum", /dark rum|dunkler rum|ron negro|rhum ambré|黑朗姆/],
  ["brown", /whisk|bourbon|\brye\b|scotch|co(gn|ñ)ac|brandy|calvados|amaretto|威士忌|干邑|白兰地|杏仁利口酒/],
  ["brown", /aged rum|gereifter|añejo|rhum vieux|apfelbrand|de manzana|de pomme|陈年/],
  ["spirit", /\bgin\b|ginebra|\b(rh?um|ron)\b|tequila|mezcal|pisco|cachaça|金酒|朗姆|银龙舌兰|梅斯卡尔|皮斯科|卡莎萨/],
] as const;

export type IngredientKind = (typeof KINDS)[number][0];

/** Returns the kind of an ingredient. `name` must be in lower case. */
export function classifyIngredient(name: string): IngredientKind {
  return KINDS.find(([, pattern]) => pattern.test(name))?.[0] ?? "neutral";
}
