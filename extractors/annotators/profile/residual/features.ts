// Names the features of a window for a profile. None depends on the rules, or on the network's inner layers.

import { overlapIndex } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { bestValue, candidatesIn, type ScoredWindow } from '#extractors/tagger/decode/candidates.ts';
import type { BagName } from '#extractors/tagger/features/bags.ts';
import { attributeNames, attributes } from '#extractors/tagger/labels.ts';
import { tokenRange, type Window } from '#extractors/tagger/windows.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { occurrences, printedNames } from '../features/listed.ts';
import type { Design, SparseRow } from './design.ts';

export type Names = Pick<Profile, 'organizations' | 'bodies' | 'locations' | 'roster' | 'attachmentNames'>;

/** The listed names that are printed in a span. */
export type NamesAt = (span: Span) => (Span & { readonly list: string })[];

/** Gives each feature the next free number when it is first seen. */
export type FeatureIds = Map<string, number>;

/** The values of features. Changing one changes the meaning of saved profiles. */
const value = {
  /** Each of the many that describe print, layout and what the network found. */
  general: 0.4,
  listed: 2,
  /** The Euclidean length of the words of a sentence, of its word pairs, and of the words of the heading above it. */
  words: 2,
  pairs: 2,
  title: 1,
} as const;
/** The probability from which a span counts as found by the network. */
const minFound = 0.3;
const stemLength = 6;
/** Tokens. A longer sentence is no label. */
const maxLabelLength = 6;

export function namesIn(layout: Layout, names: Names): NamesAt {
  const places = {
    organization: printedNames(layout, names.organizations ?? []),
    body: printedNames(layout, names.bodies ?? []),
    location: printedNames(layout, names.locations ?? []),
    person: occurrences(layout, names.roster),
    attachment: occurrences(layout, names.attachmentNames),
  };
  return overlapIndex(
    Object.entries(places).flatMap(([list, spans]) => spans.map(({ start, end }) => ({ start, end, list }))),
  );
}

interface Sentence {
  readonly first: number;
  readonly last: number;
  /** Without punctuation and numbers. */
  readonly words: readonly string[];
  readonly opening: string;
  /** The style, indent and numbering of its paragraph. */
  readonly form: string;
  /** By the network. */
  readonly isHeading: boolean;
}

type Group = readonly [value: number, names: readonly string[]];

export function designOf(window: ScoredWindow, text: string, namesAt: NamesAt, ids: FeatureIds): Design {
  const stems = window.tokens.map((_, i) => stemAt(window, i));
  const found = foundFeatures(window, text);
  const sentences = sentencesIn(window, stems, found);
  const listed = listedFeatures(window, namesAt);
  const rowOf = (groups: readonly Group[]): SparseRow => {
    const row: { ids: number[]; values: number[] } = { ids: [], values: [] };
    for (const [own, names] of groups)
      for (const name of names) {
        row.ids.push(ids.get(name) ?? ids.set(name, ids.size).size - 1);
        row.values.push(own);
      }
    return row;
  };
  const tokens = window.sentence.map((at, i) =>
    rowOf([
      [1, wordsAround(stems, i)],
      [1, edgeFeatures(sentences, at, i)],
      [value.general, bagAt(window, 'print', i)],
      [value.general, found[i] ?? []],
      [value.listed, listed.get(i) ?? []],
    ]),
  );
  return {
    tokens,
    sentences: Array.from(sentenceFeatures(window, sentences, stems), rowOf),
    sentenceOf: window.sentence,
    lengths: sentences.map(({ first, last }) => last - first + 1),
  };
}

/** The features of each token. */
type Found = readonly (readonly string[])[];

/** Learning describes each window several times. */
const foundCache = new WeakMap<ScoredWindow, Found>();

/** Describes the spans that the network finds by itself, also outside the core of the window. */
function foundFeatures(window: ScoredWindow, text: string): Found {
  const cached = foundCache.get(window);
  if (cached) return cached;
  const features = window.tokens.map((): string[] => []);
  for (const candidate of candidatesIn({ ...window, core: { start: 0, end: text.length } }, [], text)) {
    const { role, network, values } = candidate;
    const range = network >= minFound && tokenRange(window.tokens, candidate);
    if (!range) continue;
    const own = attributeNames.flatMap((name) =>
      values[name] ? `found ${name}=${bestValue<string>(attributes[name].values, values[name]).value}` : [],
    );
    for (let i = range.first; i <= range.last; i++)
      features[i]?.push(`found=${role}`, `found=${role} ${Math.round(3 * network)}`, ...own);
    features[range.first]?.push(`starts found=${role}`);
    features[range.last]?.push(`ends found=${role}`);
  }
  foundCache.set(window, features);
  return features;
}

function bagAt({ bags }: Window, name: BagName, token: number): readonly string[] {
  return bags[name].rows[bags[name].index[token] ?? 0] ?? [];
}

function stemAt(window: Window, token: number): string {
  const word = bagAt(window, 'word', token).find((name) => name.startsWith('word=')) ?? '';
  return word.slice('word='.length).slice(0, stemLength).toWellFormed();
}

function sentencesIn(window: Window, stems: readonly string[], found: Found): Sentence[] {
  return [...Map.groupBy(stems.keys(), (i) => window.sentence[i]).values()].map((own) => {
    const [first = 0, last = 0] = [own[0], own.at(-1)];
    const words = stems.slice(first, last + 1).filter((stem) => /^\p{L}/u.test(stem));
    const form = bagAt(window, 'layout', first).filter((name) => /^(?:size|style|indent|marker|column)=/u.test(name));
    const isHeading = own.some((i) => found[i]?.includes('found=heading'));
    return {
      first,
      last,
      words,
      isHeading,
      opening: words[0] ?? stems[first] ?? '',
      form: `${form} ${window.tokens[first]?.gap}`,
    };
  });
}

function wordsAround(stems: readonly string[], i: number): string[] {
  const [own, before, after] = [stems[i], stems[i - 1], stems[i + 1]];
  return [
    `word=${own}`,
    `before=${before}`,
    `after=${after}`,
    `before2=${stems[i - 2]} ${before}`,
    `after2=${after} ${stems[i + 2]}`,
    `pair=${own} ${after}`,
  ];
}

/** Most spans start and end with a sentence. */
function edgeFeatures(sentences: readonly Sentence[], at: number, token: number): string[] {
  const [previous, own, next] = [sentences[at - 1], sentences[at], sentences[at + 1]];
  return [
    ...(token === own?.first ? ['first', `first of=${own.form}`, `first after=${previous?.opening}`] : []),
    ...(token === own?.last ? ['last', `last of=${own.form}`, `last before=${next?.opening}`] : []),
    ...(token === own?.last ? [`last above=${next?.form}`] : []),
  ];
}

function* sentenceFeatures(
  window: Window,
  sentences: readonly Sentence[],
  stems: readonly string[],
): Generator<Group[]> {
  let label = '';
  let title: readonly string[] = [];
  for (const [at, { first, last, words, opening, form, isHeading }] of sentences.entries()) {
    const [previous, next] = [sentences[at - 1], sentences[at + 1]];
    if (isHeading) [label, title] = ['', words];
    // "Present: Ann Holm" is one sentence.
    if (stems[first + 1] === ':') label = opening;
    const context = [
      'bias',
      `form=${form}`,
      `opening=${opening}`,
      `opening2=${words.slice(0, 2).join(' ')}`,
      `previous=${previous?.opening}`,
      `previous end=${previous?.words.at(-1)}`,
      `next=${next?.opening}`,
      `under label=${label}`,
      `form opening=${form}|${opening}`,
      `after form=${previous?.form}|${form}`,
      `before form=${form}|${next?.form}`,
      `between headings=${previous?.isHeading},${next?.isHeading}`,
    ];
    const pairs = words.slice(1).map((word, i) => `${words[i]} ${word}`);
    yield [
      [1, context],
      [value.general, bagAt(window, 'layout', first)],
      bagOf('has', words, value.words),
      bagOf('has pair', pairs, value.pairs),
      bagOf('title', isHeading ? [] : title, value.title),
    ];
    const isLabel = stems[last] === ':' || (last - first < maxLabelLength && form.includes('style='));
    if (isLabel && !isHeading) label = opening;
  }
}

function bagOf(kind: string, words: readonly string[], norm: number): Group {
  const names = [...new Set(words)].map((word) => `${kind}=${word}`);
  return [norm / Math.sqrt(names.length + 1), names];
}

function listedFeatures({ tokens }: Window, namesAt: NamesAt): Map<number, string[]> {
  const features = new Map<number, string[]>();
  const add = (token: number, name: string): unknown =>
    features.set(token, [...new Set(features.get(token)).add(name)]);
  for (const name of namesAt({ start: tokens[0]?.start ?? 0, end: tokens.at(-1)?.end ?? 0 })) {
    const range = tokenRange(tokens, name);
    if (!range) continue;
    add(range.first, `starts known=${name.list}`);
    add(range.last, `ends known=${name.list}`);
    for (let i = range.first; i <= range.last; i++) add(i, `known=${name.list}`);
  }
  return features;
}
