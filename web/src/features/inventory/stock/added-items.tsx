import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { Button } from "~/components/button";
import { Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { describeChange, describeDoubt, type Addition } from "~/lib/shelf-additions";

interface AddedItemsProps {
  addition: Addition;
  canUndo?: boolean;
  onUndone(): void;
  onDone(): void;
}

/** The result of adding several items: the stock of each before and after, and any assumed size. */
export function AddedItems({ addition, canUndo = true, onUndone, onDone }: AddedItemsProps) {
  const undo = useMutation({ mutationFn: addition.undo, onSuccess: onUndone });
  return (
    <Form
      isPinned
      submit={t`Done`}
      status={undo}
      actions={canUndo && <Button disabled={undo.isPending} onClick={() => undo.mutate()}>{t`Undo`}</Button>}
      onSubmit={onDone}
    >
      <List data-testid="added-items">
        {addition.items.map((item) => (
          <ListRow key={item.ingredient_id} title={item.name} detail={describeDoubt(item)} end={describeChange(item)} />
        ))}
      </List>
    </Form>
  );
}
