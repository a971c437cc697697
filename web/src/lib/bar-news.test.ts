import { expect, it } from "vitest";
import { recordLogIndex, readWithMinIndex } from "~/lib/bar-news";
import { parseProblem } from "~/lib/problem";

const refuse = () => Promise.reject(parseProblem(503, { code: "node_behind" }));
const askedFor = (bar: string) => readWithMinIndex(bar, async (headers) => headers["BiteByte-Min-Index"]);

it("sends the bar's highest seen log index as the minimum for reads", async () => {
  expect(await askedFor("owl")).toBeUndefined();
  recordLogIndex("owl", 12);
  recordLogIndex("owl", "9");
  recordLogIndex("owl", undefined);
  expect(await askedFor("owl")).toBe("12");
  expect(await askedFor("another")).toBeUndefined();
});

it("drops the minimum log index after a node_behind error", async () => {
  recordLogIndex("restored", 900);
  await expect(readWithMinIndex("restored", refuse)).rejects.toThrow();
  expect(await askedFor("restored")).toBeUndefined();
});
