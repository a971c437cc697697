import { t } from "@lingui/core/macro";
import { StaffPage } from "~/components/staff/staff-page";
import { ToCheck } from "~/features/shelf/bottles/to-check/to-check";
import { UploadView } from "~/features/menu/upload/upload-view";

export function UploadRoute({ bar }: { bar: string }) {
  return (
    <StaffPage
      width="wide"
      title={t`Menu import and export`}
      back={{ label: t`All drinks`, link: { to: "/work/$bar/drinks", params: { bar } } }}
    >
      <UploadView bar={bar} next={<ToCheck bar={bar} />} />
    </StaffPage>
  );
}
