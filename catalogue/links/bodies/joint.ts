// Finds the bodies of joint meetings, among those that also meet on their own.
//
//   Special Joint Town Council, Parks and Harbour Board (PHB) and Housing Authority Meeting
//                 ^^^^^^^^^^^^  ^^^^^^^^^^^^^^^^^^^^^^^           ^^^^^^^^^^^^^^^^^
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { inOrder } from './clusters.ts';
import { meetingsNear, sampleOf } from './evidence.ts';
import type { FolderOf } from './folders.ts';
import { sharedMembers } from './members.ts';
import { compareBodies, coreWords, hasBodyNoun, stemmed } from './name-similarity.ts';
import { languageOf } from './series.ts';
import { type EditsOf, mayJoin } from './volumes.ts';

type Group = readonly Signature[];

export const jointReason = 'joint meeting';

export interface Joint {
  /** A joint meeting is replaced by a copy that names only its main body. */
  readonly meetings: Group;
  /** By the id of a joint meeting: a meeting of each of its other bodies. */
  readonly others: ReadonlyMap<string, Group>;
}

/** A name has at most this many commas and conjunctions of its own. */
const maxSeparators = 3;
const maxHeading = 300;

const patternsIn = memoised((language) => {
  const anyOf = (name: 'joint' | 'conjunctions'): string =>
    `(?<!\\p{L})(?:${wordList(name, language === 'und' ? undefined : language).join('|') || '(?!)'})(?!\\p{L})`;
  const and = `${anyOf('conjunctions')}|[&/]`;
  return {
    joint: new RegExp(anyOf('joint'), 'iu'),
    and: new RegExp(and, 'iu'),
    separator: new RegExp(`${and}|${anyOf('joint')}|[,;:]| [–-] `, 'iu'),
  };
});

/** The parts between the commas and conjunctions of a heading, without abbreviations in brackets. */
const partsIn = memoised((language) =>
  memoised((heading) =>
    heading
      .slice(0, maxHeading)
      .replaceAll(/\([^()]{0,20}(?:\)|$)/gu, ' ')
      .split(patternsIn(language).separator)
      .map((part) => part.trim()),
  ),
);

/** True if the name of a body is followed by a conjunction, or by a comma at the end. */
function continuesAfterBody(text: string, language: string): boolean {
  const [, ...later] = text.split(patternsIn(language).and);
  const head = text.slice(0, text.length - (later.at(-1)?.length ?? 0));
  return (later.length > 0 || text.endsWith(',')) && hasBodyNoun(partsIn(language)(head).join(' '));
}

interface Heading {
  /** It has a word for "joint". */
  readonly isMarked: boolean;
  /** The title if it is marked, then the name of the body. A long heading is often cut in both. */
  readonly texts: readonly string[];
}

/** Null unless it joins a body to something by a conjunction. "Joint Planning Board" is the name of one body. */
function headingOf({ body, title, supplied }: Signature, language: string): Heading | null {
  const { joint, and } = patternsIn(language);
  const texts = [title !== null && !supplied.body && joint.test(title) ? title : [], body ?? []].flat();
  const isMarked = texts.some((text) => joint.test(text));
  if (!isMarked && !and.test(body ?? '')) return null;
  const named = (isMarked ? texts : [body ?? '']).flatMap(partsIn(language)).filter(hasBodyNoun);
  const [first = [], ...rest] = named.map((name) => coreWords(name, null));
  const hasSeveral = rest.some((words) => compareBodies(first, words, language) === 'different');
  const isListed = body !== null && !joint.test(body) && /,\D+$/u.test(body) && hasBodyNoun(body);
  const isCut = isMarked && (isListed || texts.some((text) => continuesAfterBody(text, language)));
  return hasSeveral || isCut ? { isMarked, texts } : null;
}

export function withJointMeetings(
  meetings: Group,
  organization: string | null,
  folderOf: FolderOf,
  editsOf: EditsOf,
): Joint {
  const language = languageOf(meetings);
  const headings = new Map(meetings.map((meeting) => [meeting, headingOf(meeting, language)]));
  const { single = [], compound = [] } = Object.groupBy(meetings, (one) => (headings.get(one) ? 'compound' : 'single'));
  const others = new Map<string, Group>();
  if (compound.length === 0) return { meetings, others };
  const read = headingReader(single, organization, language);
  const counts = new Map<Group, Map<string, Signature[]>>();
  const countIn = (folder: string, body: Group): number => {
    const byFolder = counts.getOrInsertComputed(body, () => Map.groupBy(body, folderOf));
    return byFolder.get(folder)?.length ?? 0;
  };
  const mains = new Map<string, Group | undefined>();
  const copies = new Map<Signature, Signature>();
  const delegated = new Set(
    [...Map.groupBy(compound, ({ body }) => body).values()].flatMap((same) =>
      areOfDelegates(same, read(same[0]?.body ?? '')) ? same : [],
    ),
  );
  for (const meeting of compound.filter((one) => !delegated.has(one))) {
    const { isMarked = false, texts = [] } = headings.get(meeting) ?? {};
    const bodies = [...new Set(texts.flatMap(read))];
    const folder = folderOf(meeting);
    // A standing committee of two bodies has a folder of its own.
    const isStanding = bodies.every((body) => folder !== '' && countIn(folder, body) === 0);
    if (bodies.length < 2 && !isMarked && isStanding) continue;
    // The copies of one meeting, in the folders of its bodies, must stay versions of each other.
    const key = `${meeting.date ?? meeting.id} ${bodies.map(([first]) => first?.id).sort()}`;
    const ranked =
      folder === '' ? bodies : bodies.toSorted((one, other) => countIn(folder, other) - countIn(folder, one));
    const main = mains.getOrInsertComputed(key, () => ranked[0]);
    const named = partsIn(language)(meeting.body ?? '').filter(hasBodyNoun);
    if (main ? !mayJoin(editsOf, [meeting], main) : named.length < 2 || !mayJoin(editsOf, [meeting], [])) continue;
    copies.set(meeting, { ...meeting, body: main?.[0]?.body ?? named[0] ?? null });
    others.set(
      meeting.id,
      bodies.flatMap((body) => (body === main ? [] : (body[body.length >> 1] ?? []))),
    );
  }
  return { meetings: meetings.map((meeting) => copies.get(meeting) ?? meeting), others };
}

/** A standing committee of several bodies meets under one heading again and again, and without a majority of any of them. */
function areOfDelegates(meetings: Group, bodies: readonly Group[]): boolean {
  const listsMembers = (meeting: Signature): boolean => meeting.members().keys.size >= rules.sharedMembers;
  const listing = sampleOf(meetings).filter(listsMembers);
  if (bodies.length === 0 || new Set(listing.map(({ date }) => date)).size < rules.series) return false;
  const lacksMajority = (meeting: Signature, body: Group): boolean => {
    const near = meetingsNear(meeting, body).filter(listsMembers);
    const attending = (other: Signature): number => sharedMembers(meeting.members(), other.members()).count;
    // If none of its members attends, the body's own minutes may just be of other years.
    return near.some(attending) && near.every((other) => 2 * attending(other) <= other.members().keys.size);
  };
  const sorted = bodies.map((body) => body.toSorted(inOrder));
  return 2 * listing.filter((one) => sorted.every((body) => lacksMajority(one, body))).length > listing.length;
}

/** Returns a reader of the bodies in a heading, each as the meetings that name only it. Its first words may be cut off. */
function headingReader(single: Group, organization: string | null, language: string): (heading: string) => Group[] {
  const wordsOf = memoised((name) => coreWords(name, organization));
  const keyOf = memoised((name) => (hasBodyNoun(name) ? stemmed(wordsOf(name), language) : ''));
  const whole = Map.groupBy(single, ({ body }) => keyOf(body ?? ''));
  whole.delete('');
  const endings = Map.groupBy(
    whole.values().flatMap((body) => {
      const words = wordsOf(body[0]?.body ?? '');
      return words.slice(2).map((_, at) => ({ body, missing: at + 1, key: stemmed(words.slice(at + 1), language) }));
    }),
    ({ key }) => key,
  );
  const bodyNamed = (name: string): Group | undefined => {
    const [best, second] = (endings.get(keyOf(name)) ?? []).toSorted((one, other) => one.missing - other.missing);
    return whole.get(keyOf(name)) ?? (best?.missing === second?.missing ? undefined : best?.body);
  };
  return memoised((heading) => {
    const parts = partsIn(language)(heading);
    const found: Group[] = [];
    for (let start = 0; start < parts.length; start += 1) {
      const reach = whole.has(keyOf(parts[start] ?? '')) ? 0 : maxSeparators;
      for (let end = Math.min(parts.length, start + 1 + reach); end > start; end -= 1) {
        const body = bodyNamed(parts.slice(start, end).join(' '));
        if (body === undefined) continue;
        found.push(body);
        start = end - 1;
        break;
      }
    }
    return found;
  });
}
