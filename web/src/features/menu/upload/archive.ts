/**
 * Turns a ZIP archive, or several files, into one small upload in which all but the recipe files are empty. The node
 * matches the photos by their names. The command line does the same in `cli/recipe_archives.py`.
 *
 * Tandoor and Paprika pack each recipe with its photo. Such a bundle is read as a folder, as in `archive_entries.py`.
 */
import { t } from "@lingui/core/macro";
import {
  BlobReader,
  BlobWriter,
  configure,
  ZipReader,
  ZipWriter,
  type FileEntry,
} from "@zip.js/zip.js/lib/zip-core-native.js";
import { RECIPE_ARCHIVE as RULES } from "~/client/recipe-archive.gen";
import { describeLimits, plainSource, UnusableFile, type PackedFile, type Source } from "./source";

configure({ useWebWorkers: false }); // The content security policy allows no worker from a blob.

const IGNORED = new RegExp(RULES.ignored, "i");
const RECIPE = new RegExp(RULES.recipe, "i");
const BUNDLE = new RegExp(RULES.bundle, "i");
const PAPRIKA_PHOTO = new RegExp(RULES.paprika_photo, "g");
const OF_DOCUMENT = new RegExp(RULES.of_document, "i");

const tooLarge = () => new UnusableFile(`${t`That is too much for one import. Split it up.`} ${describeLimits()}`);

/** Unpacks an entry. The library stops at the declared size, which callers check first. */
function packedFile(entry: FileEntry): PackedFile {
  return { size: entry.uncompressedSize, read: () => entry.getData(new BlobWriter(), { checkSignature: true }) };
}

export function looseFile(content: Blob): PackedFile {
  return { size: content.size, read: () => Promise.resolve(content) };
}

type Files = Map<string, PackedFile>;
/** Counts unpacked bytes and listed files, and throws `UnusableFile` past a limit. */
type Spend = (bytes: number, files: number) => void;

function budgetFor(packedSize: number): Spend {
  let bytesLeft = RULES.unpacked_bytes_max + RULES.bundle_growth_max * packedSize;
  let filesLeft: number = RULES.files_max;
  return (bytes, files) => {
    bytesLeft -= bytes;
    filesLeft -= files;
    if (bytesLeft < 0 || filesLeft < 0) throw tooLarge();
  };
}

/** Lists an archive's files without unpacking any. Returns null for a workbook or another office document. */
async function listFiles(archive: Blob, spend?: Spend): Promise<Files | null> {
  const files: Files = new Map();
  // No name is used as a path, so none is unsafe. Dropbox's archives have an entry `/`.
  const reader = new ZipReader(new BlobReader(archive), { filenameValidation: "tolerant" });
  for await (const entry of reader.getEntriesGenerator()) {
    spend?.(0, 1);
    const name = entry.filename.replaceAll("\\", "/").replace(/^\/+/, "");
    if (OF_DOCUMENT.test(name)) return null;
    if (name !== "" && !entry.directory && !IGNORED.test(name)) files.set(name, packedFile(entry));
    if (files.size > RULES.files_max) break;
  }
  return files;
}

/** Separates a recipe of Paprika's, which is JSON in gzip, from its main photo. */
async function paprikaFiles(content: Blob, spend?: Spend): Promise<Files> {
  let text = "";
  const write = (piece: string) => {
    spend?.(piece.length, 0);
    text += piece;
    if (text.length > RULES.unpacked_bytes_max) throw tooLarge();
  };
  // oxlint-disable-next-line baseline-js/use-baseline -- In an older browser, the preview lists the file as left out.
  const unpacked = content.stream().pipeThrough(new DecompressionStream("gzip"));
  await unpacked.pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({ write }));
  const files: Files = new Map();
  const recipe = text.replaceAll(PAPRIKA_PHOTO, (_, key: string, encoded: string) => {
    if (key === "photo_data" && encoded !== "") {
      const decode = () => Uint8Array.from(atob(encoded.replaceAll(/\\[nr]?/g, "")), (byte) => byte.charCodeAt(0));
      files.set("photo.jpg", { size: (encoded.length * 3) / 4, read: async () => new Blob([decode()]) });
    }
    return `"${key}":null`;
  });
  return files.set("recipe.json", looseFile(new Blob([recipe])));
}

/** Returns a bundle's files, or null if it is unreadable or too large. */
async function openBundle(bundle: PackedFile, spend?: Spend): Promise<Files | null> {
  if (bundle.size > RULES.unpacked_bytes_max) return null;
  spend?.(bundle.size, 0);
  try {
    const content = await bundle.read();
    const isZip = (await content.slice(0, 2).text()) === "PK";
    return await (isZip ? listFiles(content, spend) : paprikaFiles(content, spend));
  } catch (error) {
    if (error instanceof UnusableFile) throw error;
    return null;
  }
}

/** Replaces each bundle with its files. One that cannot be opened stays, as does a bundle in a bundle. */
async function withBundlesOpened(files: Files, packedSize: number): Promise<Files> {
  const opened: Files = new Map();
  const spend = budgetFor(packedSize);
  // All bundles together may not fit into memory, so only the last one stays open.
  let last: { bundle: PackedFile; files: Promise<Files | null> } | undefined;
  const read = async (bundle: PackedFile, name: string) => {
    if (last?.bundle !== bundle) last = { bundle, files: openBundle(bundle) };
    const file = (await last.files)?.get(name);
    if (file === undefined) throw new Error(`${name} is no longer readable`);
    return file.read();
  };
  for (const [name, file] of files) {
    // oxlint-disable-next-line no-await-in-loop -- One bundle at a time bounds the memory.
    const inside = BUNDLE.test(name) ? await openBundle(file, spend) : null;
    if (!inside?.size) opened.set(name, file);
    for (const [inner, { size }] of inside ?? [])
      opened.set(`${name}/${inner}`, { size, read: () => read(file, inner) });
  }
  return opened;
}

async function sourceOf(title: string, packed: Files, packedSize: number): Promise<Source> {
  const files = await withBundlesOpened(packed, packedSize);
  return { title, upload: await recipesOnly(files), files };
}

export async function recipesOnly(files: ReadonlyMap<string, PackedFile>): Promise<Blob> {
  const unpacked = [...files].reduce((sum, [name, { size }]) => sum + (RECIPE.test(name) ? size : 0), 0);
  if (files.size > RULES.files_max || unpacked > RULES.unpacked_bytes_max) throw tooLarge();
  const writer = new ZipWriter(new BlobWriter(), { dataDescriptor: false, extendedTimestamp: false });
  let compressed = 0;
  for (const [name, file] of files) {
    // oxlint-disable-next-line no-await-in-loop -- One file at a time bounds the memory.
    const added = await addFile(writer, name, file);
    compressed += added.compressedSize;
    if (compressed > RULES.upload_bytes_max) throw tooLarge();
  }
  const upload = await writer.close();
  if (upload.size > RULES.upload_bytes_max) throw tooLarge();
  return upload;
}

async function addFile(writer: ZipWriter<Blob>, name: string, file: PackedFile) {
  try {
    return await writer.add(name, RECIPE.test(name) ? new BlobReader(await file.read()) : undefined);
  } catch {
    throw new UnusableFile(t`Can’t read “${name}”. It may be damaged or have a password.`);
  }
}

/** Prepares a ZIP file for upload. Throws `UnusableFile`. */
export async function fromArchive(archive: File): Promise<Source> {
  const files = await listFiles(archive).catch(() => {
    throw new UnusableFile(t`That archive is damaged. Download or create it again.`);
  });
  if (files === null) return plainSource(archive);
  if (files.size === 0) throw new UnusableFile(t`That file is empty.`);
  return sourceOf(archive.name, files, archive.size);
}

/** Prepares several files for upload. Throws `UnusableFile`. */
export async function fromFiles(chosen: readonly File[], title: string): Promise<Source> {
  const files = new Map<string, PackedFile>();
  for (const [at, file] of chosen.entries()) {
    // Files from different folders can share a name.
    const name = files.has(file.name) ? `${at}/${file.name}` : file.name;
    if (!IGNORED.test(name)) files.set(name, looseFile(file));
  }
  const packedSize = chosen.reduce((sum, { size }) => sum + size, 0);
  return sourceOf(title, files, packedSize);
}
