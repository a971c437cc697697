/** Reads an import's text files, and writes the user's corrections into the copy that is uploaded. */
import { rowsOf, type Role, type TextRow } from "~/lib/text-rows";
import type { CodePage } from "./letters";
import type { Source } from "./source";

const TEXT_FILE = /\.(md|markdown|txt)$/i;
const STATED_ROLE = / <!-- (name|ingredient|step|ignored|description|garnish|glass|source|servings|price) -->$/;
const PART_LENGTH_MAX = 18_000; // One reading takes 20,000 characters, which leaves room for edits.
const BYTE_ORDER_MARK = "\uFEFF"; // With it, the file is read as UTF-8 whatever the encoding of the others.

export function textFiles({ title, files }: Source): string[] {
  return (files.size > 0 ? [...files.keys()] : [title]).filter((name) => TEXT_FILE.test(name)).toSorted();
}

function decode(bytes: Uint8Array, codePage: CodePage | null): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    const utf16 = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0] ?? 0];
    return new TextDecoder(utf16 ?? codePage ?? "windows-1252").decode(bytes);
  }
}

/** Returns a file's lines in parts that can each be read at once. A part ends before a heading or a gap if it can. */
export async function readParts(source: Source, name: string, codePage: CodePage | null): Promise<TextRow[][]> {
  const content = (await source.files.get(name)?.read()) ?? source.upload;
  const parts: TextRow[][] = [[]];
  let length = 0;
  for (const { key, text } of rowsOf(decode(new Uint8Array(await content.arrayBuffer()), codePage))) {
    const share = /^##? /.test(text) ? 0.6 : text.trim() === "" ? 0.9 : 1;
    if (length > 0 && length + text.length > share * PART_LENGTH_MAX) {
      parts.push([]);
      length = 0;
    }
    length += text.length + 1;
    const stated = STATED_ROLE.exec(text)?.[1] as Role | undefined;
    parts.at(-1)?.push({ key, text: text.replace(STATED_ROLE, ""), stated });
  }
  return parts;
}

export async function withCorrections(source: Source, name: string, rows: readonly TextRow[]): Promise<Source> {
  const lines = rows.map(({ text, stated }) => (stated && text.trim() ? `${text} <!-- ${stated} -->` : text));
  const corrected = new File([BYTE_ORDER_MARK, lines.join("\n")], name);
  if (source.files.size === 0) return { ...source, upload: corrected };
  const { looseFile, recipesOnly } = await import("./archive");
  const files = new Map(source.files).set(name, looseFile(corrected));
  return { ...source, upload: await recipesOnly(files), files };
}
