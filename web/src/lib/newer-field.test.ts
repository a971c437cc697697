import { expect, it, vi } from "vitest";
import { sendWithNewerField } from "./newer-field";
import { ApiProblem } from "./problem";

const refusal = (pointer: string, message = "unknown field") =>
  new ApiProblem(422, "validation_failed", "", [{ pointer, message }], {});

it("sends a request again without the field that an older member refuses", async () => {
  const send = vi.fn<(body: object) => Promise<string>>();
  send.mockRejectedValueOnce(refusal("/newer")).mockResolvedValue("done");
  expect(await sendWithNewerField({ older: 1, newer: true }, "newer", send)).toBe("done");
  expect(JSON.stringify(send.mock.lastCall)).toBe('[{"older":1}]');
});

it.each([refusal("/older"), refusal("/newer", "must be true or false")])(
  "reports any other refusal",
  async (problem) => {
    const send = vi.fn<(body: object) => Promise<string>>().mockRejectedValue(problem);
    await expect(sendWithNewerField({ older: 1, newer: true }, "newer", send)).rejects.toBeInstanceOf(ApiProblem);
    expect(send).toHaveBeenCalledOnce();
  },
);
