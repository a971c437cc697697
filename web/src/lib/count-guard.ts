import { useState } from "react";

/**
 * Holds back a count of cash or stock if the `recorded` amount has changed since the count was entered, because
 * the count may miss that sale. Submitting again confirms it. Call `onEdit` whenever the user edits the count.
 */
export function useCountGuard(recorded: number) {
  const [seen, setSeen] = useState({ recorded, isOutdated: false });
  return {
    isOutdated: seen.isOutdated,
    onEdit: () => setSeen({ recorded, isOutdated: false }),
    before: (save: () => void) => {
      const isOutdated = recorded !== seen.recorded;
      setSeen({ recorded, isOutdated });
      if (!isOutdated) save();
    },
  };
}
