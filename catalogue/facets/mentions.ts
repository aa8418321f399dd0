// Finds the people, organizations and places that an English item names.
//
//   "Mr. Tom Reed of Acme Paving Inc. will resurface Mill Road."
//        person      organization                    place
//
// compromise classifies each run of capitalised words. Unlike whole sentences, runs repeat and can be cached.
import { createRequire } from 'node:module';
import type compromise from 'compromise';
import type { Item } from '#schemas/record.ts';
import { memoised } from '../memoised.ts';
import { textOf } from './keywords.ts';
import { cueFinder } from './name-cues.ts';
import { termsOf } from './terms.ts';

type Kind = 'people' | 'organizations' | 'places';
export type Mentions = Readonly<Record<Kind, readonly string[]>>;

/** Distinct runs examined per item. This bounds the time spent on an appended directory. */
const maxRuns = 200;

const word = String.raw`(?:(?:Mrs?|Ms|Dr|St|\p{Lu})\.|\p{Lu}[\p{L}'’-]{1,30})`;
const joint = '(?: | & |(?<=City|Town|County|State|Department|University|Bank|Ministry|Institute) of )';
/** It excludes most places at once, which the Unicode classes are slow to do. */
const mayBeCapital = String.raw`(?![\0-@\[-\x7f])`;
const capitalisedRun = new RegExp(String.raw`${mayBeCapital}(?<![\p{L}\p{N}])${word}(?:${joint}${word}){0,6}`, 'gu');

/** Everything up to a title: "Vice Chair Ada Finch". */
const titled =
  /^.{0,80}\b(?:Mrs?|Ms|Miss|Dr|Cllr|Councill?or|Council(?:member|man|woman)|Commissioner|Trustee|Supervisor|Mayor|Chair(?:man|person)?|President|Secretary|Treasurer|Director|Manager|Clerk|Attorney|Member)s?\.? /;

export function mentionsOf(item: Item, language: string): Mentions {
  const runs = language === 'en' ? new Set(`${item.title}\n${textOf(item)}`.match(capitalisedRun)) : [];
  const found = [...runs].slice(0, maxRuns).flatMap(classify);
  const named = (wanted: Kind): string[] => [
    ...new Set(found.flatMap(([kind, name]) => (kind === wanted ? [name] : []))),
  ];
  return { people: named('people'), organizations: named('organizations'), places: named('places') };
}

const require = createRequire(import.meta.url);

const edges = /^(?:The|That|An?|In|At|On|For|To) | (?:To|At|In|On|For|The)$|['’]s?$|-$/gi;

/** compromise takes "Elmshire County Council" and "City Manager" for places, so the last word decides. */
const organizationNoun = / (?:Council|Board|Committee|Commission|Authority|Agency|Department|Association|Bank)$/i;
const placeNoun =
  / (?:Street|St|Road|Rd|Avenue|Ave|Boulevard|Blvd|Lane|Drive|Trail|Highway|Square|Bridge|Park|Creek|River|Lake|Beach|County|Township)$/i;

/** What `nlp()` does after tokenising, without finding the phrases of a sentence. */
const taggingSteps = ['index', 'id', 'freeze', 'lexicon', 'preTagger', 'contractionTwo', 'postTagger'];

type Mention = readonly [Kind, string];

let hasCue: ((name: string) => boolean) | undefined;

const classify = memoised((run) => classifyName(run.replace(titled, '').replaceAll(edges, '')));

const classifyName = memoised((name): Mention[] => {
  if (/^(?:Inc|Ltd|LLC|Co|Corp|Dept)$/i.test(name) || termsOf(name, 'en').length === 0) return [];
  if (organizationNoun.test(name)) return [['organizations', name]];
  // Loaded on first use: it is slow to load, and only English needs it.
  const nlp: typeof compromise = require('compromise');
  hasCue ??= cueFinder(nlp);
  if (!placeNoun.test(name) && !hasCue(name)) return [];
  const phrase = nlp.tokenize(name);
  phrase.compute(taggingSteps);
  // Reading the tags of the last word takes far less time than a search by compromise.
  const terms = phrase.termList();
  const last = terms.findLast(({ text }) => text !== '');
  const endsAs = (...tags: string[]): boolean => tags.some((tag) => last?.tags?.has(tag));
  // compromise relies on capitalisation, which says nothing in an uppercase heading.
  const isHeading = name.includes(' ') && name === name.toUpperCase();
  if (!isHeading && endsAs('Organization')) return [['organizations', name]];
  if (endsAs('Place', 'Address'))
    return placeNoun.test(name) || endsAs('City', 'Region', 'Country') ? [['places', name]] : [];
  // A single word is too often a month, a verb or half a name.
  if (isHeading || !name.includes(' ') || !endsAs('Person') || placeNoun.test(name)) return [];
  const isOnlyName =
    /^[\p{L} ]+$/u.test(name) &&
    terms.every(({ tags }) => tags?.has('Person') && !tags.has('Honorific') && !tags.has('Possessive'));
  const person = isOnlyName ? name : phrase.people().first().text();
  return person.includes(' ') && name.endsWith(person) ? [['people', person]] : [];
});
