import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { UncountedStock } from "~/features/bar-setup/uncounted-stock";
import { UploadView } from "~/features/menu-upload/upload-view";

const route = getRouteApi("/work/$bar");

export function UploadRoute() {
  const { bar } = route.useParams();
  return (
    <Page
      title={t`Menu import and export`}
      width="middle"
      actions={
        <ButtonLink to="/work/$bar/drinks" params={{ bar }}>
          {t`All drinks`}
        </ButtonLink>
      }
    >
      <OwnersOnly bar={bar}>
        <UploadView bar={bar} next={<UncountedStock bar={bar} />} />
      </OwnersOnly>
    </Page>
  );
}
