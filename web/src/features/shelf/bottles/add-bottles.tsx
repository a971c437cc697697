import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { BottleListAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Field, TextArea } from "~/components/field";
import { StockRemarks } from "~/components/imports/stock-remarks";
import { TableScreen } from "~/components/imports/table-screen";
import { Form } from "~/components/staff/form";
import { LabelQuestion } from "~/components/staff/label-question";
import { Hint } from "~/components/staff/section";
import { Notice, Skeleton } from "~/components/states";
import type { Correctable } from "~/lib/imports/corrections";
import { isBlocked, mappingOf, NOTHING_STATED, type Mapping, type Stated } from "~/lib/imports/mapping";
import { describeError } from "~/lib/problem";
import type { Level } from "~/lib/stock-levels";
import { AddedItems } from "~/features/inventory/stock/added-items";
import { useReadList, useShelfSearch } from "./api";
import { BottleFields, isFood, listChoices, type NewBottle } from "./bottle-fields";
import { SEARCH_LENGTH_MAX, type Kind } from "~/features/inventory/stock/kinds/groups";
import { describeMatch, ListedBottles } from "./listed-bottles";
import { useAddBottles } from "./use-add-bottles";
import type { Additions } from "./use-additions";

interface AddBottlesProps {
  bar: string;
  kinds: readonly Kind[];
  levels: readonly Level[];
  /** The bottle's name. If undefined, the dialog accepts a list of bottles. */
  name?: string;
  /** The kind that the host has already chosen for that name. */
  kind?: string;
  barcode?: string | undefined;
  additions: Additions;
  onClose(): void;
}

/** Adds bottles under their own names, and asks only about those that BiteByte does not know. */
export function AddBottles({ name, kind, ...props }: AddBottlesProps) {
  return (
    <Dialog title={name === undefined ? t`Add a list` : t`Add to shelf`} onClose={props.onClose}>
      {name === undefined ? <BottleList {...props} /> : <OneBottle {...props} name={name} kind={kind} />}
    </Dialog>
  );
}

type Props = Omit<AddBottlesProps, "name" | "kind">;

function OneBottle({ name: sought, kind, ...props }: Props & { name: string; kind: string | undefined }) {
  // The search may be only the start of the name.
  const [typed, setTyped] = useState(sought);
  const name = typed.trim();
  const { data, isLoading, isPlaceholderData } = useShelfSearch(props.bar, name);
  const { status, errorAt, onSubmit } = useAddBottles(props.bar, (addition) => {
    props.additions.record(addition, props.barcode);
    props.onClose();
  });
  const [edits, setEdits] = useState<Partial<NewBottle>>({});
  if (isLoading) return <Skeleton rows={2} label={t`Loading menu and stock`} />;
  const target = data?.found_ingredient;
  const isKnown = Boolean(target || data?.found_produce);
  const choice = isKnown ? "" : (kind ?? (data?.found_uncertain ? null : data?.found_bottle) ?? "");
  const abv = isFood(choice, props.kinds) ? "0" : "";
  const bottle: NewBottle = {
    name,
    choice,
    abv,
    isAbvEstimate: false,
    packs: isKnown ? "1" : "",
    sizeMl: null,
    isKnown,
    ...edits,
  };
  const isFound = ([id]: readonly [string, string]) => Number(data?.found.includes(id) === true);
  const choices = listChoices(props.kinds).toSorted((a, b) => isFound(b) - isFound(a));
  return (
    <Form
      isPinned
      submit={t`Add`}
      status={status}
      isDisabled={name === "" || isPlaceholderData || (!isKnown && bottle.choice === "")}
      onSubmit={() => onSubmit([bottle])}
    >
      <Field
        label={t`Name`}
        required
        maxLength={SEARCH_LENGTH_MAX}
        value={typed}
        error={errorAt(name, "name")}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
      {target && <Hint>{describeMatch(target, props.levels)}</Hint>}
      <BottleFields
        bottle={bottle}
        kinds={props.kinds}
        choices={isKnown ? [] : [["", t`Choose…`], ...choices]}
        errorAt={(field) => errorAt(name, field)}
        onChange={(changed) => setEdits({ ...edits, ...changed })}
      />
      {!isKnown && (
        <LabelQuestion
          name={name}
          value={bottle.allergens ?? null}
          onChange={(allergens) => setEdits({ ...edits, allergens })}
        />
      )}
    </Form>
  );
}

function BottleList(props: Props) {
  const [text, setText] = useState("");
  // Both stay visible while the list is parsed again.
  const [shown, setShown] = useState<BottleListAnswer | null>(null);
  const [mapping, setMapping] = useState<Mapping | null>(null);
  const read = useReadList(props.bar);
  const adding = useAddBottles(props.bar, (addition) => props.additions.record(addition));
  const readAs = (list: Blob, stated: Stated, confirm: number[] = []) =>
    read.mutate(
      { list, stated, confirm },
      {
        onSettled: (answer, error) => {
          setShown(answer && !isBlocked(answer.mapping) ? answer : null);
          setMapping(answer?.mapping ?? mappingOf(error) ?? mapping);
        },
      },
    );
  const startOver = () => {
    setShown(null);
    setMapping(null);
    read.reset();
    adding.status.reset();
  };

  const added = adding.status.data;
  if (added !== undefined) {
    const onUndone = () => {
      props.additions.forget(added);
      adding.status.reset();
    };
    return <AddedItems bar={props.bar} addition={added} onUndone={onUndone} onDone={props.onClose} />;
  }
  if (read.variables === undefined || (shown === null && mapping === null))
    return (
      <Form
        submit={t`Continue`}
        status={read}
        isDisabled={text.trim() === ""}
        onSubmit={() => readAs(new Blob([text]), NOTHING_STATED)}
      >
        <TextArea
          label={t`One bottle on each line`}
          rows={8}
          placeholder={"Tanqueray\n2 x Campari 1 l"}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        <Field
          label={t`Or choose a text file or spreadsheet`}
          type="file"
          onChange={({ currentTarget: { files } }) => files?.[0] && readAs(files[0], NOTHING_STATED)}
        />
      </Form>
    );
  const { list, stated, confirm = [] } = read.variables;
  const table: Correctable | undefined = mapping
    ? { mapping, stated, isBusy: read.isPending, onChange: (changed) => readAs(list, changed) }
    : undefined;
  return (
    <div className="stack">
      <TableScreen table={table} errors={shown?.errors ?? []} isLocked={adding.status.isPending}>
        {read.isError && !isBlocked(mappingOf(read.error)) && <Notice tone="bad">{describeError(read.error)}</Notice>}
        {shown && <StockRemarks file={shown} onConfirm={(row) => readAs(list, stated, [...confirm, row])} />}
        <ListedBottles
          {...adding}
          levels={props.levels}
          kinds={props.kinds}
          listed={shown?.bottles ?? []}
          isOutdated={read.isPending}
        />
        <Button disabled={adding.status.isPending} onClick={startOver}>
          {list instanceof File ? t`Choose another file` : t`Edit`}
        </Button>
      </TableScreen>
    </div>
  );
}
