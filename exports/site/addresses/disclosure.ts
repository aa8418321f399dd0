// Decides whether a name that a site has shown may stay on it, in a heading or in the path of a forwarding page.
import { statesKind } from '#catalogue/links/bodies/name-similarity.ts';
import { slug } from '#catalogue/links/names.ts';
import { memoised } from '#catalogue/memoised.ts';
import { maskTestFor } from '#catalogue/protection/masked-quotes.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Archive, Meeting } from '../documents/archive.ts';

/** Of the meetings that a name stood for, so many are searched for it. */
const searchedMeetings = 24;

interface FormerName {
  readonly name: string;
  readonly isOrganization: boolean;
  /** Those of its meetings that are still published. */
  readonly meetings: readonly Meeting[];
  /** It may have come from a document that is no longer published. */
  readonly mayBeWithheld: boolean;
}

export type NameTest = (former: FormerName) => Promise<boolean>;

const phraseOf = (text: string): string => `-${(text.match(/[\p{L}\p{M}\p{N}]{1,100}/gu) ?? []).map(slug).join('-')}-`;

/**
 * A name may stay if the site prints it anyway. Otherwise it must not be masked, and if it may come from a withheld
 * document, it must say that it is that of an organization, as "Town of Elm" does.
 */
export function nameTestFor(store: ProtectedStore, archive: Archive): NameTest {
  const { db, byId, meetings } = archive;
  const printed = db.prepare('SELECT id, organization, body, title FROM meetings').all();
  const names = new Set([
    ...printed
      .filter(({ id }) => byId.has(String(id)))
      .flatMap(({ organization, body, title }) => [organization, body, title]),
    ...meetings.flatMap(({ bodies }) => bodies.flatMap(({ name, organization }) => [name, organization])),
  ]);
  const headings = Array.from(names, (name) => phraseOf(String(name ?? ''))).join();
  const textOf = memoised((id) => {
    const meeting = byId.get(id);
    if (meeting === undefined) return '';
    const { record, header, text } = archive.contentOf(meeting);
    const items = record.items.flatMap(({ title, sections }) => [title, ...sections.map((section) => section.text)]);
    return [...header, ...text, ...items].map(phraseOf).join();
  });
  let isMasked: Promise<(text: string) => boolean> | undefined;
  return async ({ name, isOrganization, meetings: own, mayBeWithheld }) => {
    const phrase = phraseOf(name);
    if (headings.includes(phrase)) return true;
    isMasked ??= maskTestFor(store);
    if (!(await isMasked)(name) && (!mayBeWithheld || (isOrganization && statesKind(name)))) return true;
    return own.slice(0, searchedMeetings).some(({ id }) => textOf(id).includes(phrase));
  };
}

/** The names in the folder of a body: `town-of-elm--board` has Town Of Elm and Board. Ids and numbers are none. */
export function namesInKey(key: string): Pick<FormerName, 'name' | 'isOrganization'>[] {
  const parts = key.replace(/(?:-\d{1,3})?-[0-9a-f]{8}$/, '').split(/--|-[0-9a-f]{12}(?=-|$)/);
  return parts.flatMap((part, at) => {
    const words = part.match(/[a-z0-9]{1,120}/g)?.map((word) => word.charAt(0).toUpperCase() + word.slice(1));
    return words ? { name: words.join(' '), isOrganization: at === 0 } : [];
  });
}
