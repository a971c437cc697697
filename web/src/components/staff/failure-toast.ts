import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";

export const showFailure = (error: Error) => showToast(describeError(error), { isBad: true });
