import { plural, t } from "@lingui/core/macro";
import { RECIPE_ARCHIVE as RULES } from "~/client/recipe-archive.gen";

const MB = 1024 * 1024;
const ZIP_SIGNATURE = "PK\u0003\u0004";

export interface PackedFile {
  size: number;
  read(): Promise<Blob>;
}

/** The user's files, ready to import. */
export interface Source {
  title: string;
  upload: Blob;
  /** The files of an archive or a selection by name, from which the photos are read after the commit. */
  files: ReadonlyMap<string, PackedFile>;
}

/** The chosen files cannot be imported. The message is for the user. */
export class UnusableFile extends Error {
  override readonly name = "UnusableFile";
}

export function describeLimits(): string {
  const files = RULES.files_max;
  const unpacked = RULES.unpacked_bytes_max / MB;
  const zipped = RULES.upload_bytes_max / MB;
  const photo = RULES.photo_bytes_max / MB;
  return t`An import can have ${files} files, ${unpacked} MB of recipes (${zipped} MB zipped), and photos of ${photo} MB each.`;
}

export function plainSource(file: File): Source {
  return { title: file.name, upload: file, files: new Map() };
}

/** Prepares the chosen files, and loads the ZIP library only if they need it. Throws `UnusableFile`. */
export async function openSource(chosen: readonly File[]): Promise<Source> {
  const [file] = chosen;
  if (file === undefined || chosen.length > 1) {
    return (await import("./archive")).fromFiles(chosen, plural(chosen.length, { one: "# file", other: "# files" }));
  }
  if (/\.paprikarecipe$/i.test(file.name)) return (await import("./archive")).fromFiles(chosen, file.name);
  if ((await file.slice(0, ZIP_SIGNATURE.length).text()) === ZIP_SIGNATURE) {
    return (await import("./archive")).fromArchive(file);
  }
  return plainSource(file);
}
