// Decides which office an election or an attendance entry shows, whatever name it prints.
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { hasBodyNoun, isAssembly, isBoard } from '../bodies/name-similarity.ts';
import { nameWords, slug } from '../names.ts';
import { officesThatDoNotPreside, presides } from './rival-offices.ts';
import type { Sighting } from './sighting.ts';

/** The roles in an attendance list that are offices, also without a printed title. */
export const officeRoles: readonly string[] = ['chair', 'vice-chair', 'secretary', 'keeper-of-minutes', 'teller'];

const officeKeys = new Map(
  wordList('offices').flatMap((entry) => {
    const names = entry.split('=').map(slug);
    return names.map((name) => [name, names[0] ?? name] as const);
  }),
);
const fillers = new Set(wordList('fillers').flatMap(nameWords));
const associationWords = [...wordList('boards'), ...wordList('organizations')].flatMap(nameWords);

/** A general meeting elects someone to conduct it in one of these first items. */
export const openingItems = 3;

/** The offices whose holder may preside. */
const leadingOffices = ['chair', 'president', 'mayor'];

export const isLeadingTitle = memoised((title) => leadingOffices.includes(titleKey(title, new Set()) ?? ''));

/** An organization has one mayor at a time, and few deputies, whichever of its bodies they attend. */
export const isMayoralTitle = memoised((title) =>
  title.split(',').some((part) => officeKeys.get(slug(part))?.endsWith('mayor')),
);

/** The sightings of one body by the key of their office, in the given order. */
export function byOffice(printed: readonly Sighting[], body: string): Map<string, Sighting[]> {
  const isGeneral = isAssembly(body);
  // An "Annual Council Meeting" also opens with an election, but of the council's own chair.
  const isOfMembers = isGeneral && !hasBodyNoun(body);
  const ownWords = new Set([...nameWords(body), ...(isGeneral || isBoard(body, null) ? associationWords : [])]);
  const sightings = printed.flatMap((sighting) => withOffice(sighting, body, isGeneral));
  const keyOf = memoised((office) => titleKey(office, ownWords) ?? null);
  const titles = new Map(sightings.map((sighting) => [sighting, keyOf(sighting.office ?? '') ?? undefined]));
  const presiding = new Set(
    sightings.flatMap(({ meeting, person, role }) => (role === 'chair' ? meeting + person : [])),
  );
  const attending = new Map([...titles].filter(([{ isAway }]) => !isAway));
  const passedOver = officesThatDoNotPreside(attending, isGeneral || isBoard(body, null));
  if (isOfMembers) passedOver.delete('president');
  const titleAt = titleFinder(titles);
  return Map.groupBy(sightings, (sighting) => {
    const { person, meeting, office, role, position, sign } = sighting;
    const own = titles.get(sighting);
    if (own !== undefined && own !== 'chair' && passedOver.has(own)) return own;
    // A mayor who presides may also be listed as "chair".
    if (own === 'chair' && passedOver.has(own) && passedOver.has(titleAt(sighting) ?? own)) return 'other-chair';
    if (own === 'deputy-mayor') return passedOver.has('mayor') ? own : 'vice-chair';
    const title = leadingOffices.includes(own ?? '') ? 'chair' : own;
    // Whoever conducts a general meeting need not chair the organization.
    const conducts = position !== null && position <= openingItems && presiding.has(meeting + person);
    if (isOfMembers && title === 'chair' && conducts) return 'meeting-chair';
    if (title !== undefined) return title;
    if (role === 'chair' && isGeneral) return 'meeting-chair';
    const usual = role === 'chair' && sign !== 'corrected' ? titleAt(sighting) : undefined;
    if (usual !== undefined && passedOver.has(usual)) return usual;
    if (role !== null && officeRoles.includes(role)) return role;
    return spelledKey(office ?? '');
  });
}

function spelledKey(office: string): string {
  const words = nameWords(office).filter((word) => !fillers.has(word));
  return words.join('-').replace(/(?<=\p{L}{4})s$/u, '') || 'unknown';
}

/** The key of an office that a user names. A mayor or president is the chair, unless the body has that office `besides`. */
export function keyOfOffice(office: string, besides: readonly string[]): string {
  const key = titleKey(office, new Set()) ?? spelledKey(office);
  if (besides.includes(key)) return key;
  return leadingOffices.includes(key) ? 'chair' : key === 'deputy-mayor' ? 'vice-chair' : key;
}

/** Finds whether a person was mayor or president at a sighting, although that one does not print the title. */
function titleFinder(titles: ReadonlyMap<Sighting, string | undefined>): (sighting: Sighting) => string | undefined {
  const titled = [...titles].filter(([, title]) => title === 'mayor' || title === 'president');
  const byPerson = Map.groupBy(titled, ([{ person }]) => person);
  return ({ person, date }) => {
    const own = byPerson.get(person) ?? [];
    return (own.findLast(([earlier]) => (earlier.date ?? '') <= (date ?? '')) ?? own[0])?.[1];
  };
}

const bodyNouns = new Set([...wordList('bodies'), ...wordList('organizations')].flatMap(nameWords));

/** A party's letter and the name of the body are no titles. Empty if the sighting shows no office without them. */
function withOffice(sighting: Sighting, body: string, isGeneral: boolean): Sighting[] {
  const { office, item } = sighting;
  // A general meeting elects people to seats on "the board".
  const namesBody = (word: string): boolean =>
    !(isGeneral && item !== null) && (bodyNouns.has(word) || nameWords(body).includes(word));
  const isTitle =
    officeKeys.has(slug(office ?? '')) ||
    nameWords(office ?? '').some((word) => /\p{L}{2}/u.test(word) && !fillers.has(word) && !namesBody(word));
  const role = presides(sighting) && !isGeneral && sighting.role === 'member' ? 'chair' : sighting.role;
  const isOffice = isTitle || item !== null || officeRoles.includes(role ?? '');
  return isOffice ? [{ ...sighting, role, office: isTitle ? office : null }] : [];
}

/** "Chairman", "the Chair of the Council" and "Chair for 2024" are one office. Undefined for an unknown title. */
function titleKey(office: string, ownWords: ReadonlySet<string>): string | undefined {
  const bare = nameWords(office).filter(
    (word) => !fillers.has(word) && !ownWords.has(word) && !/^\d{2,4}$/u.test(word),
  );
  // "Chair, Harbour Committee" is not the chair of this body.
  const parts = nameWords(office).some((word) => bodyNouns.has(word)) ? [] : office.split(',');
  return [office, bare.join(' '), ...parts].map((name) => officeKeys.get(slug(name))).find(Boolean);
}
