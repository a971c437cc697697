import { currentMember, fetchFromMember } from "~/lib/member";

/** Photos and QR codes come from the API. The content policy allows images from the page's own origin and as data, so
 * those of another member are fetched and shown as data. */

const FROM_API = 'img[src^="/api/"]';

/** By picture, the address that is being fetched for it. */
const asked = new WeakMap<HTMLImageElement, string>();

function asDataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(reader.result as string));
    reader.addEventListener("error", () => reject(reader.error));
    reader.readAsDataURL(blob);
  });
}

async function show(picture: HTMLImageElement): Promise<void> {
  const address = picture.getAttribute("src") ?? "";
  if (asked.get(picture) === address || (picture.complete && picture.naturalWidth > 0)) return;
  asked.set(picture, address);
  try {
    const response = await fetchFromMember(address);
    if (!response.ok) return;
    const data = await asDataUrl(await response.blob());
    if (picture.getAttribute("src") !== address) return;
    picture.removeAttribute("srcset");
    picture.src = data;
  } catch {
    // That member is gone, too.
  }
  asked.delete(picture);
}

function showAll(): void {
  for (const picture of document.querySelectorAll<HTMLImageElement>(FROM_API)) void show(picture);
}

/** Keeps pictures loading while the page uses another member. Called once. */
export function followPictures(): void {
  const observer = new MutationObserver(showAll);
  currentMember.subscribe(() => {
    observer.disconnect();
    if (currentMember.get().origin === "") return;
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["src"] });
    showAll();
  });
}
