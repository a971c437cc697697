import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ORDER_STATES } from "~/client/order-states.gen";
import type { OrderLineAnswer as Line } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Chip, Chips } from "~/components/chips";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { Stepper } from "~/components/stepper";
import { useIsHome } from "~/lib/bar-kind";
import { withChoices } from "~/lib/choices";
import type { OrderNames } from "~/lib/order-names";
import { describeError } from "~/lib/problem";
import type { Disposition, Order } from "./api";
import { DispositionChoice, REASON_LENGTH_MAX } from "./cancel-form";
import { useEditOrder, useIsLabelLoading } from "./edits-api";
import { actionsFor, describeEdit, nameAction, rangeOf, type Action } from "./line-edits";
import { ReplacementCheck } from "./replacement-check";
import { ReplacementFields, type Replacement } from "./replacement-fields";

interface EditFormProps {
  order: Order;
  names: OrderNames;
  onClose(): void;
}

const nameOf = (line: Line, names: OrderNames) =>
  withChoices(names.drink(line.product_id, line.name).text, line.choices, names);

/** Changes one line of an order. Key it by the order's version: another edit may renumber the lines. */
export function EditForm(props: EditFormProps) {
  const { order, names } = props;
  const isHome = useIsHome(order.bar_id);
  const [index, setIndex] = useState(0);
  const [wanted, setWanted] = useState<Action>();
  const line = order.lines[index];
  if (line === undefined) return null;
  const actions = actionsFor(line, order.status);
  const action = actions.find((one) => one === wanted) ?? actions[0];
  return (
    <div className="stack">
      <Chips legend={t`Drink`}>
        {order.lines.map((one, at) => (
          <Chip
            key={at}
            type="radio"
            name="line"
            label={`${one.quantity} × ${nameOf(one, names)}`}
            hint={one.note}
            checked={at === index}
            onChange={() => setIndex(at)}
          />
        ))}
      </Chips>
      <Chips legend={t`Action`}>
        {actions.map((one) => (
          <Chip
            key={one}
            type="radio"
            name="action"
            label={nameAction(one, isHome)}
            checked={one === action}
            onChange={() => setWanted(one)}
          />
        ))}
      </Chips>
      <ActionFields key={`${index} ${action}`} {...props} index={index} line={line} action={action} />
    </div>
  );
}

type ActionFieldsProps = EditFormProps & { index: number; line: Line; action: Action };

function ActionFields({ order, names, index, line, action, onClose }: ActionFieldsProps) {
  const { start, ...range } = rangeOf(action, line);
  const [quantity, setQuantity] = useState(start);
  const [replacement, setReplacement] = useState<Replacement>({ product_id: "", choices: [], note: line.note });
  const [disposition, setDisposition] = useState<Disposition>("release");
  const [reason, setReason] = useState("");
  const edit = useEditOrder(order, onClose);
  const isHome = useIsHome(order.bar_id);
  const isLoading = useIsLabelLoading();
  const { phase } = ORDER_STATES[order.status];
  const [name, isSwap] = [nameOf(line, names), action === "swap"];
  const removes = isSwap || action === "void" || quantity < start;
  const isUnchanged = isSwap ? replacement.product_id === "" : action === "set_quantity" && quantity === start;
  const change = {
    line: index,
    action,
    quantity,
    is_wasted: removes && disposition === "waste",
    replacement: isSwap ? { ...replacement, quantity, ...(line.no_substitutes && { allow_substitutes: false }) } : null,
  };
  return (
    <>
      <div>
        <Stepper label={name} value={quantity} {...range} onChange={setQuantity} />
      </div>
      {isSwap && <ReplacementFields bar={order.bar_id} names={names} value={replacement} onChange={setReplacement} />}
      {change.replacement && !isUnchanged && (
        <ReplacementCheck bar={order.bar_id} line={line} replacement={change.replacement} />
      )}
      {removes && phase === "making" && <DispositionChoice value={disposition} onChange={setDisposition} />}
      {(action === "remake" || (removes && phase === "ready")) && <p>{t`The ingredients are recorded as waste.`}</p>}
      {action !== "serve" && (
        <Field
          label={t`Reason (optional)`}
          maxLength={REASON_LENGTH_MAX}
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
        />
      )}
      {edit.isError && <Notice tone="bad">{describeError(edit.error)}</Notice>}
      <Button
        look="primary"
        large
        wide
        disabled={isUnchanged || isLoading || edit.isPending}
        onClick={() => edit.mutate({ changes: [change], reason })}
      >
        {describeEdit(action, `${quantity} × ${name}`, isHome)}
      </Button>
    </>
  );
}
