// The list of look-alikes, in which a reviewer ticks those to correct.
import { type ReactNode, useState } from 'react';
import type { LookAlike, Reading } from '#schemas/edits/look-alikes.ts';
import { useValueNames } from '../document/facts/value-names.ts';
import { factMessages } from '../document/messages/facts.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { lookAlikeMessages } from './messages.ts';
import type { OfferState } from './offer.ts';
import { PlaceGroup, PlaceLink, useTicks } from './place-list.tsx';

/** "decision (Adopted → Noted)" */
export function useReadingText(): (role: LookAlike['role'], ...readings: Reading[]) => string {
  const { amount } = useMessages(lookAlikeMessages);
  const { kinds } = useMessages(factMessages);
  const { choices, describe } = useValueNames();
  const textOf = (reading: Reading): string =>
    Object.entries(reading)
      .map(
        ([field, value]) =>
          choices[field === 'kind' ? 'amountKind' : field]?.[String(value)] ?? describe({ [field]: value }),
      )
      .join(', ');
  return (role, ...readings) => {
    const values = [...new Set(readings.map(textOf))].filter(Boolean).join(' → ');
    return `${{ ...kinds, amount }[role].toLowerCase()}${values && ` (${values})`}`;
  };
}

export function ListDialog({ offer, onClose }: { readonly offer: OfferState; onClose(): void }): ReactNode {
  const t = useMessages(lookAlikeMessages);
  // The list must not change while it is being read.
  const [all] = useState(offer.lookAlikes);
  const sure = all.filter((each) => each.sure);
  const ticks = useTicks(sure);
  const { ticked } = ticks;
  const readingText = useReadingText();
  const group = (label: string, members: readonly LookAlike[]): ReactNode => (
    <PlaceGroup
      {...{ label, members, ticks }}
      textOf={({ subject, text }) => (subject ? `${subject} → ${text}` : text)}
      detailsOf={(each) => (
        <>
          <strong>{t.ops[each.op]}:</strong> {readingText(each.role, each.before, { ...each.before, ...each.values })} ·{' '}
          <PlaceLink place={each} />
          {each.title && each.title !== each.subject && ` · ${each.title}`}
        </>
      )}
    />
  );
  const save = (chosen: ReadonlySet<LookAlike>): void => {
    offer.correct(
      [...chosen],
      sure.filter((each) => !chosen.has(each)),
    );
    onClose();
  };
  return (
    <Dialog title={t.title} wide onClose={onClose}>
      <p className="muted">
        {t.help} {all.length > sure.length && t.whyUnsure(all.length - sure.length)}
      </p>
      <div className="look-alikes">
        {group(t.sure, sure)}
        {group(
          t.unsure,
          all.filter((each) => !each.sure),
        )}
      </div>
      <div className="row">
        <Button variant="primary" disabled={ticked.size === 0} onClick={() => save(ticked)}>
          {(all.every(({ op }) => op === 'accept') ? t.accept : t.correct)(ticked.size)}
        </Button>
        <Button onClick={() => save(new Set())}>{t.leave}</Button>
      </div>
    </Dialog>
  );
}
