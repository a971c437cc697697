import { t } from "@lingui/core/macro";
import { useId, useRef } from "react";
import { Button, ButtonLink } from "~/components/button";
import { Input } from "~/components/field";
import { Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { useEdited } from "~/lib/form-state";
import { useArrange, useDrinks, type Product } from "./api";
import styles from "./drinks.module.css";
import { arrangedSections, groupBySection, moveProduct, moveSection, renameSection, type SectionOf } from "./order";

interface ArrangeViewProps {
  bar: string;
  onSaved(): void;
}

/** The page for reordering the menu and renaming its sections. */
export function ArrangeView({ bar, onSaved }: ArrangeViewProps) {
  const drinks = useDrinks(bar);
  if (drinks.isPending) return <Skeleton rows={6} label={t`Loading drinks`} />;
  if (drinks.data === undefined) return <ErrorState error={drinks.error} onRetry={() => void drinks.refetch()} />;
  if (drinks.data.products.every(({ status }) => status === "archived")) {
    return (
      <EmptyState
        title={t`No drinks yet`}
        action={
          <ButtonLink look="primary" to="/work/$bar/drinks" params={{ bar }}>
            {t`Back to drinks`}
          </ButtonLink>
        }
      >
        <p>{t`Add some drinks, then arrange them here.`}</p>
      </EmptyState>
    );
  }
  return <Arranging bar={bar} products={drinks.data.products} onSaved={onSaved} />;
}

function Arranging({ bar, products, onSaved }: ArrangeViewProps & { products: Product[] }) {
  const [sections, setSections] = useEdited(groupBySection(products));
  const arrange = useArrange(bar);
  const save = () =>
    arrange.mutate(arrangedSections(sections), {
      onSuccess: () => {
        showToast(t`Menu layout saved.`);
        onSaved();
      },
    });
  return (
    <Form
      isPinned
      submit={t`Save layout`}
      status={arrange}
      isDisabled={sections.some(({ name }) => name.trim() === "")}
      onSubmit={save}
    >
      <Hint>
        {t`Edit a heading to rename its section. Use the arrows to move a drink or a section. Moving a drink past the end of a section puts it in the next one.`}
      </Hint>
      {sections.map((section, index) => (
        <SectionRows key={section.key} section={section} index={index} count={sections.length} onChange={setSections} />
      ))}
    </Form>
  );
}

interface SectionRowsProps {
  section: SectionOf<Product>;
  index: number;
  count: number;
  onChange(change: (sections: SectionOf<Product>[]) => SectionOf<Product>[]): void;
}

function SectionRows({ section, index, count, onChange }: SectionRowsProps) {
  const id = useId();
  const heading = useRef<HTMLDivElement>(null);
  const { name, products } = section;
  const shown = products.filter(({ status }) => status !== "archived");
  if (shown.length === 0) return null;
  const move = (by: -1 | 1) => {
    onChange((before) => moveSection(before, index, by));
    // The section jumps past all drinks of its neighbour, so scroll it back into view.
    requestAnimationFrame(() => heading.current?.scrollIntoView({ block: "center" }));
  };
  return (
    <section className="stack" aria-labelledby={id} data-testid="arranged-section">
      <div ref={heading} className={styles.heading}>
        <Input
          id={id}
          aria-label={t`Section name`}
          maxLength={80}
          value={name}
          onChange={(event) => {
            const typed = event.currentTarget.value;
            onChange((before) => renameSection(before, index, typed));
          }}
        />
        <Arrows name={t`section ${name}`} isFirst={index === 0} isLast={index === count - 1} onMove={move} />
      </div>
      <List>
        {shown.map((product, place) => (
          <ListRow
            key={product.id}
            title={product.name}
            end={
              <Arrows
                name={product.name}
                isFirst={index === 0 && place === 0}
                isLast={index === count - 1 && place === shown.length - 1}
                onMove={(by) => onChange((before) => moveProduct(before, product.id, by))}
              />
            }
          />
        ))}
      </List>
    </section>
  );
}

function Arrows({
  name,
  isFirst,
  isLast,
  onMove,
}: {
  name: string;
  isFirst: boolean;
  isLast: boolean;
  onMove(by: -1 | 1): void;
}) {
  return (
    <span className={styles.arrows}>
      <Button look="quiet" aria-label={t`Move ${name} up`} disabled={isFirst} onClick={() => onMove(-1)}>
        ↑
      </Button>
      <Button look="quiet" aria-label={t`Move ${name} down`} disabled={isLast} onClick={() => onMove(1)}>
        ↓
      </Button>
    </span>
  );
}
