// Keeps masked words out of the text that users type into link edits, such as names and offices. No record holds that
// text, so the public view does not cover it.
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { type LinkEdit, readEdits } from '../links/edits/repository.ts';

/** These hold only codes and digests. Any other text counts as typed, so a new field is covered without being listed. */
const untypedFields: ReadonlySet<string> = new Set([
  'subject',
  'action',
  'targets',
  'others',
  'key',
  'currency',
  'identity',
  'followers',
]);
/** Without one of these, an edit keeps its effect, and the printed name is used. */
const nameFields: ReadonlySet<string> = new Set(['name', 'names', 'organization']);

function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

export const typedIn = (edit: LinkEdit): string[] =>
  Object.entries(edit).flatMap(([field, value]) => (untypedFields.has(field) ? [] : textsIn(value)));

interface PublicEdits {
  readonly edits: LinkEdit[];
  /** The typed texts that are left out. They are for the archivist only. */
  readonly withheld: readonly string[];
}

/** The link edits for public output. One with a masked name loses that name, and one with other masked text is left out. */
export async function readPublicEdits(store: ProtectedStore): Promise<PublicEdits> {
  const edits = await readEdits(store);
  const typed = [...new Set(edits.flatMap(typedIn))];
  if (typed.length === 0) return { edits, withheld: [] };
  // It loads the word lists of all languages, which most archives do not need here.
  const { maskTestFor } = await import('./masked-quotes.ts');
  const withheld = typed.filter(await maskTestFor(store));
  const isWithheld = (value: unknown): boolean => textsIn(value).some((text) => withheld.includes(text));
  const withoutNames = edits.map((edit) => {
    const kept = Object.entries(edit).filter(([field, value]) => !(nameFields.has(field) && isWithheld(value)));
    return Object.fromEntries(kept) as LinkEdit;
  });
  return { edits: withoutNames.filter((edit) => !isWithheld(typedIn(edit))), withheld };
}
