import { currentMember, fetchFromMember } from "~/lib/member";

/** Photos and QR codes come from the API. The content security policy allows only same-origin and data URL images, so
 * images from another member are fetched and shown as data URLs. */

const FROM_API = 'img[src^="/api/"]';

/** The URL that is being fetched for each image. */
const pendingUrls = new WeakMap<HTMLImageElement, string>();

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
  if (pendingUrls.get(picture) === address || (picture.complete && picture.naturalWidth > 0)) return;
  pendingUrls.set(picture, address);
  try {
    const response = await fetchFromMember(address);
    if (!response.ok) return;
    const data = await asDataUrl(await response.blob());
    if (picture.getAttribute("src") !== address) return;
    picture.removeAttribute("srcset");
    picture.src = data;
  } catch {
    // That member is unreachable too.
  }
  pendingUrls.delete(picture);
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
