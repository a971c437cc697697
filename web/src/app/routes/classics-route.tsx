import { RegisterChoices } from "~/app/staff/register-choices";
import { PourDialog } from "~/features/billing/tabs/register/pour";
import type { PourSheet } from "~/features/book/recipes/book-sheet";
import { ShelfPage } from "~/app/staff/shelf-page";

const Pour: PourSheet = (props) => <PourDialog {...props} Choices={RegisterChoices} />;

export function ClassicsRoute({ bar }: { bar: string }) {
  return <ShelfPage bar={bar} PourSheet={Pour} />;
}
