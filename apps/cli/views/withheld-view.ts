// Says what of a record the public does not get, and why.
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { pagesOf, uncheckedPages, unpublishedItems } from '#extractors/privacy/closures/unchecked.ts';
import type { Reason } from '#extractors/privacy/closures/withheld.ts';
import { reasonToWithhold, type Withheld } from '#pipeline/public/withheld.ts';
import type { Closure } from '#schemas/closure.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** What withholds a stored record for the present. */
export type Hold = Extract<keyof Withheld, 'damaged' | 'outdated'>;

const explanations: Record<Reason | Hold, string> = {
  'closed-item': 'it is marked as closed',
  'closed-session': 'it was taken after the public was excluded',
  'closed-part': 'it is in a closed part of the minutes',
  'closed-parent': 'it belongs to a withheld item',
  'closed-attachment': 'it is a closed attachment',
  'closed-document': 'the whole document is closed',
  'possibly-closed': 'it may contain closed business',
  'mask-unanchored':
    'a mask or closure could not be placed, or minutes list the file as closed; see `minutebook corrections list`',
  damaged: 'its history is damaged; run `minutebook verify`',
  outdated: 'it has to be read again; run `minutebook upgrade`',
};

const uncheckedText = (pages: readonly number[]): string =>
  `page ${pages.join(', ')} could not be checked for hidden words`;

interface Withholding {
  /** Why the whole document is withheld, or null if it is not. */
  readonly document: string | null;
  /** Why each withheld item is withheld, by its id. */
  readonly items: ReadonlyMap<string, string>;
}

export function withholdingOf(record: MinutesRecord, hold: Hold | null = null): Withholding {
  const closures = closuresOf(record, null);
  const reasons = unpublishedItems(record, closures);
  const items = record.items.flatMap((item) => {
    const reason = reasons.get(item.id);
    return reason ? [[item.id, `${itemCause(record, closures, item, reason)} (${reason})`] as const] : [];
  });
  return { document: documentCause(record, reasonToWithhold(record, closures) ?? hold), items: new Map(items) };
}

function documentCause(record: MinutesRecord, reason: Reason | Hold | null): string | null {
  if (reason === null) return null;
  if (record.supplied?.restricted) return `its metadata restricts access (${reason})`;
  return `${reason === 'possibly-closed' ? uncheckedText(uncheckedPages(record)) : explanations[reason]} (${reason})`;
}

function itemCause(record: MinutesRecord, closures: readonly Closure[], item: Item, reason: Reason): string {
  const own = closures.filter(({ items, suspectedItems }) => [...items, ...suspectedItems].includes(item.id));
  const [wording] = own.flatMap(({ evidence }) => evidence);
  if (wording) return `${explanations[reason]}, by the wording on p. ${wording.page}`;
  if (reason === 'closed-item' && own.length > 0 && record.review) return 'a correction closes it';
  if (reason !== 'possibly-closed') return explanations[reason];
  const pages = pagesOf(item, uncheckedPages(record));
  if (pages.length > 0) return uncheckedText(pages);
  return own.length > 0 ? explanations[reason] : 'it may continue the withheld item before it';
}
