// The list of look-alikes, in which a reviewer ticks those to correct.
import { type ReactNode, useState } from 'react';
import type { LookAlike, Reading } from '../../../schemas/edits/look-alikes.ts';
import { useValueNames } from '../document/facts/value-names.ts';
import { factMessages } from '../document/messages/facts.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { lookAlikeMessages } from './messages.ts';
import type { OfferState } from './offer.ts';

/** Rows of a group that are shown at first. */
const firstRows = 200;

const placeLink = ({ document, start, end }: Pick<LookAlike, 'document' | 'start' | 'end'>): string =>
  withQuery(links.document(document), { start: String(start), end: String(end) });

/** "decision (Adopted → Noted)" */
export function useReadingText(): (role: LookAlike['role'], ...readings: Reading[]) => string {
  const { amount } = useMessages(lookAlikeMessages);
  const { kinds } = useMessages(factMessages);
  const { choices, describe } = useValueNames();
  const textOf = (reading: Reading): string =>
    Object.entries(reading)
      .map(([field, value]) => choices[field]?.[String(value)] ?? describe({ [field]: value }))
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
  const [ticked, setTicked] = useState(new Set(sure));
  const tick = (some: readonly LookAlike[], isOn: boolean): void =>
    setTicked(isOn ? ticked.union(new Set(some)) : ticked.difference(new Set(some)));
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
        <Group label={t.sure} members={sure} ticked={ticked} tick={tick} />
        <Group label={t.unsure} members={all.filter((each) => !each.sure)} ticked={ticked} tick={tick} />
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

interface GroupProps {
  readonly label: string;
  readonly members: readonly LookAlike[];
  readonly ticked: ReadonlySet<LookAlike>;
  tick(some: readonly LookAlike[], isOn: boolean): void;
}

function Group({ label, members, ticked, tick }: GroupProps): ReactNode {
  const t = useMessages(lookAlikeMessages);
  const format = useFormat();
  const readingText = useReadingText();
  const [rows, setRows] = useState(firstRows);
  const checkbox = (some: readonly LookAlike[], text: string): ReactNode => (
    <label>
      <input
        type="checkbox"
        checked={some.every((each) => ticked.has(each))}
        onChange={({ target }) => tick(some, target.checked)}
      />
      <span>{text}</span>
    </label>
  );
  if (members.length === 0) return null;
  return (
    <section>
      <h3>{checkbox(members, `${label} (${members.length})`)}</h3>
      <ul className="plain-list">
        {members.slice(0, rows).map((each) => (
          <li key={each.id}>
            {checkbox([each], each.subject ? `${each.subject} → ${each.text}` : each.text)}
            <small className="muted">
              <strong>{t.ops[each.op]}:</strong>{' '}
              {readingText(each.role, each.before, { ...each.before, ...each.values })} ·{' '}
              <a href={placeLink(each)} target="_blank" rel="noreferrer">
                {format.meeting(each.name, each.date)}
              </a>
              {each.title && each.title !== each.subject && ` · ${each.title}`}
            </small>
          </li>
        ))}
      </ul>
      {members.length > rows && <Button onClick={() => setRows(Infinity)}>{t.more(members.length - rows)}</Button>}
    </section>
  );
}
