import { expect, it } from "vitest";
import { recordLogIndex, readWithMinIndex } from "~/lib/bar-news";
import { parseProblem } from "~/lib/problem";

const refuse = () => Promise.reject(parseProblem(503, { code: "node_behind" }));
const askedFor = (bar: string) => readWithMinIndex(bar, async (headers) => headers["BiteByte-Min-Index"]);

it("asks for nothing older than the newest news of a bar, in whatever order they came", async () => {
  expect(await askedFor("owl")).toBeUndefined();
  recordLogIndex("owl", 12);
  recordLogIndex("owl", "9");
  recordLogIndex("owl", undefined);
  expect(await askedFor("owl")).toBe("12");
  expect(await askedFor("another")).toBeUndefined();
});

it("takes what there is when no node is that far", async () => {
  recordLogIndex("restored", 900);
  await expect(readWithMinIndex("restored", refuse)).rejects.toThrow();
  expect(await askedFor("restored")).toBeUndefined();
});
