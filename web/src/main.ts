// Small enough to run while React is still on its way: words and menu travel beside it, not after it.
import { fetchCatalogue, startingLanguage } from "~/early/catalogues";
import { prefetchMenu } from "~/early/menu";

const language = startingLanguage();
prefetchMenu(location.pathname);
void fetchCatalogue(language, "first");
// A browser reads its tables of languages when they are first used, which is best while it waits anyway.
setTimeout(() => new Intl.NumberFormat(language));
setTimeout(() => new Intl.Locale(language).maximize());
// To read the code is one task and to start it another: neither holds a slow phone for long.
void import("~/app/start").then(({ startSite }) => setTimeout(startSite));
