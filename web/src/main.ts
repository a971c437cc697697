// This small entry point runs before React has loaded, so that the messages and the menu download in parallel with it.
import { fetchCatalogue, startingLanguage } from "~/early/catalogues";
import { prefetchMenu } from "~/early/menu";

const language = startingLanguage();
prefetchMenu(location.pathname);
void fetchCatalogue(language, "first");
if (location.pathname.startsWith("/work/"))
  void Promise.allSettled([
    import("~/app/staff-chunks").then(({ staffChunks }) => staffChunks.work()),
    fetchCatalogue(language, "order"),
    fetchCatalogue(language, "rest"),
  ]); // The router reports a failure.
// The browser loads its locale data on first use. Triggering that now hides it behind the network wait.
setTimeout(() => new Intl.NumberFormat(language));
setTimeout(() => new Intl.Locale(language).maximize());
// Evaluating the code and starting the site are separate tasks, so that neither blocks a slow phone for long.
void import("~/app/start").then(({ startSite }) => setTimeout(startSite));
