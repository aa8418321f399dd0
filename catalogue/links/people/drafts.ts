// The entries that are being linked, and the people that they form so far.
import { type NameForm, nameForm } from '../name-forms.ts';
import { slug } from '../names.ts';
import { dayOf, type Period } from './periods.ts';

export interface Entry {
  readonly id: string;
  readonly meeting: string;
  readonly date: string | null;
  readonly name: string;
  readonly party: string | null;
  /** Set for a name that only a vote, a dissent or an election of the meeting prints. */
  readonly mention?: 'voter' | 'mover' | 'elected';
  /** The person has cast a ballot in this meeting. */
  readonly hasVoted?: boolean;
  /** It was read by OCR, or from the text layer of a scan. */
  readonly isScanned?: boolean;
  /** The others are those of an attendance entry. */
  readonly isJoint?: boolean;
  readonly confidence?: number;
  readonly isConfirmed?: boolean;
  readonly role?: string;
  readonly title?: string | null;
  readonly status?: string;
  readonly initials?: string | null;
}

export interface Linked {
  readonly entry: Entry;
  readonly reason: string;
}

/** The entries merged into one person so far. */
export interface Draft {
  readonly form: NameForm;
  /** Tells apart two people of the body who have one name. */
  readonly party: string | null;
  readonly meetings: Set<string>;
  readonly parties: Set<string>;
  readonly entries: Linked[];
  /** Of the dated entries. */
  period: Period | null;
}

export function draftOf(form: NameForm, entries: readonly Linked[], party: string | null = null): Draft {
  const draft: Draft = { form, party, meetings: new Set(), parties: new Set(), entries: [], period: null };
  for (const { entry, reason } of entries) add(draft, entry, reason);
  return draft;
}

export function add(draft: Draft, entry: Entry, reason: string): void {
  draft.entries.push({ entry, reason });
  draft.meetings.add(entry.meeting);
  if (entry.party !== null) draft.parties.add(slug(entry.party));
  const day = dayOf(entry);
  if (day === null) return;
  const { first = day, last = day } = draft.period ?? {};
  draft.period = { first: Math.min(first, day), last: Math.max(last, day) };
}

export const entriesOf = ({ entries }: { readonly entries: readonly Linked[] }): Entry[] =>
  entries.map(({ entry }) => entry);

export const isVisitor = ({ role }: Entry): boolean => role === 'staff' || role === 'guest';

export function formsOf({ entries }: Draft): NameForm[] {
  const forms = entries.flatMap(({ entry }) => nameForm(entry.name) ?? []);
  return [...new Map(forms.map((form) => [form.key, form])).values()];
}

/** Finds drafts by the words of their names. */
export function indexByWord(drafts: Iterable<Draft>): (form: NameForm) => Draft[] {
  const wordsOf = ({ key }: NameForm): string[] => [...new Set(key.split(' '))].filter(({ length }) => length > 1);
  const index = Map.groupBy(
    [...drafts].flatMap((draft) => wordsOf(draft.form).map((word) => ({ word, draft }))),
    ({ word }) => word,
  );
  return (form) => [
    ...new Set(
      wordsOf(form)
        .flatMap((word) => index.get(word) ?? [])
        .map(({ draft }) => draft),
    ),
  ];
}
