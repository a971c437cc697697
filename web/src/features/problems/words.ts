import { t } from "@lingui/core/macro";
import { currentLanguage } from "~/lib/language";
import { ApiProblem, translateProblems, type FieldProblem } from "~/lib/problem";
import { wordsForFault } from "./fault-words";

/** What the server refuses with, for readers of another language than its own. By the code, which is stable. */
const WORDS: Readonly<Record<string, () => string>> = {
  account_required: () => t`Register first: guests at a table cannot join a staff.`,
  bar_not_found: () => t`This bar does not exist.`,
  bar_paused: () => t`The bar takes no orders right now. Try again later.`,
  database_unavailable: () =>
    t`The bar’s machine has a problem with its storage. Nothing was changed. Try again in a moment.`,
  disposition_required: () => t`The drinks are being made: say whether their ingredients are untouched or wasted.`,
  email_taken: () => t`An account with this e-mail address exists. Sign in instead.`,
  forbidden: () => t`Only the bar can do this.`,
  guest_blocked: () => t`Ordering from this table has ended. Ask at the bar.`,
  guest_elsewhere: () => t`You sit at another bar. Sign in to order here.`,
  guest_limit_reached: () => t`That is more than you can order from a table. Ask at the bar for more.`,
  image_limit_reached: () => t`The pictures of this bar take all the room there is. Take others away first.`,
  import_has_errors: () => t`The file has errors. Correct them and upload it again.`,
  ingredient_not_found: () => t`This ingredient does not exist.`,
  insufficient_stock: () => t`There is not enough of an ingredient left that is not reserved for orders.`,
  invalid_credentials: () => t`The e-mail address or the password is wrong.`,
  invalid_transition: () => t`The order has moved on meanwhile and cannot become that.`,
  invitation_not_found: () => t`This invitation was used, withdrawn, or has expired. Ask the bar for a new one.`,
  last_owner: () => t`A bar needs an owner. Make somebody else an owner first.`,
  merchant_required: () => t`Only an account that runs a bar can do this.`,
  name_taken: () => t`The bar has something of that name already, perhaps hidden or archived.`,
  no_leader: () => t`The bar’s machines are agreeing on who leads. Nothing was changed. Try again in a second.`,
  node_behind: () => t`The bar’s machine is catching up. Nothing was changed. Try again in a moment.`,
  not_found: () => t`There is nothing at this address.`,
  not_tracked: () => t`This ingredient is not counted.`,
  not_yet_supported: () => t`The bar is being upgraded. Nothing was changed. Try again when that is finished.`,
  open_orders_limit_reached: () =>
    t`You have as many orders open at this bar as it allows. Wait until one is made, or cancel one.`,
  order_not_found: () => t`This order does not exist.`,
  outcome_unknown: () => t`It is not known yet whether this happened. Trying again is safe: it happens only once.`,
  overloaded: () => t`The bar is very busy. Nothing was changed. Try again in a second.`,
  owner_required: () => t`Only an owner of the bar can do this.`,
  password_wrong: () => t`The current password is wrong.`,
  choice_not_available: () => t`Some of this cannot be had that way. Choose again.`,
  club_limit_reached: () => t`The list of members is full. Take somebody off it first.`,
  price_changed: () => t`This costs more now than you saw. Nothing was ordered: look at the new price.`,
  product_not_available: () => t`Some of this is not on the menu, or not served now.`,
  product_not_found: () => t`This drink does not exist.`,
  sealing_key_missing: () => t`The bar’s machine lacks a key that this needs. Please tell whoever runs it.`,
  second_factor_active: () => t`One-time codes are on already. Switch them off to begin anew.`,
  second_factor_invalid: () => t`The code is wrong, or it was used before.`,
  second_factor_required: () => t`Type the code that your authenticator shows.`,
  slug_taken: () => t`Another bar has this address.`,
  staff_limit_reached: () => t`The bar has as many people and open invitations as it can. Withdraw one first.`,
  stale_version: () => t`Somebody else has changed this meanwhile.`,
  stock_below_reserved: () => t`Orders have reserved more than that. Reject some of them, or count again.`,
  stock_limit_exceeded: () => t`That is more than can be on hand.`,
  stocktake_finished: () => t`This stocktake is finished. Start another one.`,
  table_code_invalid: () => t`This code is not valid, or not any more. Ask the bar for the one of tonight.`,
  table_full: () => t`Too many people have used this code. Ask the bar for a new one.`,
  table_limit_reached: () => t`The bar has as many tables as it can.`,
  table_not_found: () => t`This table does not exist.`,
  too_many_attempts: () => t`Too many tries. Wait a little, then try again.`,
  too_many_requests: () => t`Too many tries. Wait a little, then try again.`,
  unit_mismatch: () => t`These units measure different things.`,
  validation_failed: () => t`Something of what you typed is not allowed.`,
  volume_full: () => t`The bar’s machine has no room left. Nothing was changed. Please tell the staff.`,
  webhook_limit_reached: () => t`The bar has as many webhooks as it can. Remove one first.`,
  // Tabs and the till.
  amount_exceeds_balance: () => t`That is more than is due.`,
  idempotency_key_reused: () => t`An earlier attempt has counted already. Close this and look.`,
  provider_failed: () => t`Paying online does not work right now. Pay another way.`,
  refund_exceeds_payment: () => t`Not so much is left of this payment.`,
  refund_required: () => t`More was paid than is owed. An owner refunds it from the receipt.`,
  tab_changed: () => t`The tab has changed meanwhile.`,
  tab_full: () => t`This tab is too long for that. Settle it first.`,
  tab_not_found: () => t`This tab does not exist.`,
  tab_paid_meanwhile: () => t`Somebody else has taken a payment for this tab.`,
  tab_settled: () => t`This tab is settled.`,
  tabs_off: () => t`This bar keeps no tabs.`,
  till_changed: () => t`Cash was booked while you counted. Look again.`,
  till_closed: () => t`This report is closed already.`,
  till_open: () => t`The till is open already.`,
  till_short: () => t`By the books there is not so much in the till.`,
};

/** For a refusal, or one field of it. Undefined in English, which the server says more exactly, and for a code that
 * has no words here: English is better than nothing. */
export function wordsForCode(said: ApiProblem | Partial<FieldProblem>): string | undefined {
  if (currentLanguage() === "en") return undefined;
  if (!(said instanceof ApiProblem)) return wordsForFault(said.code ?? "", said.values ?? {});
  const words = WORDS[said.code]?.();
  if (words !== undefined && said.code !== "validation_failed") return words;
  // Not every form has a place beside each field.
  const faults = new Set(said.errors.flatMap((fault) => wordsForCode(fault) ?? []));
  return faults.size > 0 ? [...faults].join(" ") : words;
}

/** For pages with forms: from their first moment, and whichever language the visit began in. */
export function tellProblemsInOwnWords(): void {
  translateProblems(wordsForCode);
}
