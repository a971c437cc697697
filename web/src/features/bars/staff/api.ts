import { keepPreviousData, useInfiniteQuery, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  changeStaffRole,
  inviteStaff,
  joinStaff,
  listAuditEvents,
  listInvitations,
  listStaff,
  removeStaff,
  withdrawInvitation,
} from "~/client/sdk.gen";
import type { ColleagueAnswer, InvitationAnswer, ListAuditEventsData } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

export type Colleague = ColleagueAnswer;
export type Invitation = InvitationAnswer;
export type StaffRole = Colleague["role"];

export function useStaff(bar: string) {
  return useQuery({
    queryKey: ["staff", bar],
    queryFn: async () => (await unwrap(listStaff({ path: { bar } }))).items,
  });
}

/** Loads the bar's invitations, which only owners may see. */
export function useInvitations(bar: string, isOwner: boolean) {
  return useQuery({
    queryKey: ["staff", bar, "invitations"],
    queryFn: async () => (await unwrap(listInvitations({ path: { bar } }))).items,
    enabled: isOwner,
  });
}

export function useInvite(bar: string) {
  return useRefreshingMutation(["staff", bar], (role: StaffRole) =>
    unwrap(inviteStaff({ path: { bar }, body: { role } })),
  );
}

export function useWithdraw(bar: string) {
  return useRefreshingMutation(["staff", bar], ({ id }: Invitation) =>
    unwrap(withdrawInvitation({ path: { bar, invitation_id: id } })),
  );
}

export function useChangeRole(bar: string) {
  return useRefreshingMutation(["staff", bar], ({ account_id, role }: Pick<Colleague, "account_id" | "role">) =>
    unwrap(changeStaffRole({ path: { bar, account_id }, body: { role } })),
  );
}

export function useRemove(bar: string) {
  return useRefreshingMutation(
    ["staff", bar],
    ({ account_id, ...query }: { account_id: string; replace_permanent_codes: boolean }) =>
      unwrap(removeStaff({ path: { bar, account_id }, query })),
  );
}

/** The filters of the audit log, which loads in pages, newest first. */
export type AuditFilter = Pick<NonNullable<ListAuditEventsData["query"]>, "topic" | "q" | "q_means">;

export function useAudit(bar: string, filter: AuditFilter) {
  return useInfiniteQuery({
    queryKey: ["staff", bar, "audit", filter],
    placeholderData: keepPreviousData,
    queryFn: ({ pageParam }) =>
      unwrap(listAuditEvents({ path: { bar }, query: pageParam === "" ? filter : { ...filter, cursor: pageParam } })),
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor,
  });
}

/** Redeems an invitation, and refetches the account, because its role may have changed to merchant. */
export function useJoin(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (code: string) => unwrap(joinStaff({ path: { bar }, body: { code } })),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ["me"] }),
  });
}

/** Returns an invitation's link. The code is in the URL fragment, so that no server logs it. */
export function invitationLink(bar: string, code: string): string {
  return `/join/${encodeURIComponent(bar)}#${code}`;
}
