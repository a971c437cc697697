import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { Button } from "~/components/button";
import { Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { describeChange, describeDoubt, describeUse, type Addition } from "~/lib/shelf-additions";
import { useStockLevels } from "~/lib/stock-levels";

interface AddedItemsProps {
  bar: string;
  addition: Addition;
  onUndone(): void;
  onDone(): void;
}

/** The result of adding several items: the stock of each before and after, any assumed size, and its drinks. */
export function AddedItems({ bar, addition, onUndone, onDone }: AddedItemsProps) {
  const undo = useMutation({ mutationFn: addition.undo, onSuccess: onUndone });
  const levels = new Map(useStockLevels(bar).data?.map((level) => [level.ingredient_id, level]));
  return (
    <Form
      isPinned
      submit={t`Done`}
      status={undo}
      actions={<Button disabled={undo.isPending} onClick={() => undo.mutate()}>{t`Undo`}</Button>}
      onSubmit={onDone}
    >
      <List data-testid="added-items">
        {addition.items.map((item) => (
          <ListRow
            key={item.ingredient_id}
            title={item.name}
            detail={[describeUse(levels.get(item.ingredient_id)), describeDoubt(item)].filter(Boolean).join(" · ")}
            end={describeChange(item)}
          />
        ))}
      </List>
    </Form>
  );
}
