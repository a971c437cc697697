import { ApiProblem } from "~/lib/problem";

/** Sends a body with a field that the previous release lacks, at any depth. During an upgrade, a member that has not
 * been restarted yet refuses the whole request, so `olderBody` is sent instead. By default, that omits the field. */
export async function sendWithNewerField<Body extends object, Result>(
  body: Body,
  field: string,
  send: (body: Body) => Promise<Result>,
  olderBody: (body: Body) => Body = (newer) => ({ ...newer, [field]: undefined }),
): Promise<Result> {
  try {
    return await send(body);
  } catch (error) {
    const faults = error instanceof ApiProblem ? error.errors : [];
    if (!faults.some(({ pointer, message }) => pointer.endsWith(`/${field}`) && message.startsWith("unknown field")))
      throw error;
    return send(olderBody(body));
  }
}
