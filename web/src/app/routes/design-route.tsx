import { Page } from "~/components/page";
import { DesignView } from "~/features/kernel/design/design-view";

export function DesignRoute() {
  return (
    <Page title="What pages are made of" width="wide">
      <DesignView />
    </Page>
  );
}
