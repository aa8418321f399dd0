// Reads the sums of training/labels/payees.jsonl, each with the choices that the product has for its payee.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { wordsOf } from '#evaluation/archives/matching.ts';
import { itemIndexAt, itemSpan, sharedLength, withinLine } from '#extractors/annotations/spans.ts';
import { wordingOf } from '#extractors/assemble/details/amounts/places.ts';
import { sumsIn } from '#extractors/assemble/details/amounts/sums.ts';
import { type Choice, choicesFor } from '#extractors/assemble/details/payees/choices.ts';
import { passagesOf } from '#extractors/assemble/details/place.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { companyWords } from '#extractors/text/international.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { labelsFolder, offsetAt, point } from '../data/placed-labels.ts';

const passage = z.tuple([point, point]);
/** Each sum is `[SUM, PAYEE…]`: no payee, one, or several that are equally right. Organisations are numbered. */
const entry = z.object({ file: z.string(), organisation: z.int(), sums: z.array(z.tuple([passage], passage)) });
export type Entry = z.infer<typeof entry>;

export interface Example {
  readonly organisation: number;
  /** Empty if the product does not find the sum. */
  readonly choices: readonly Choice[];
  /** Empty if the sum has no payee. */
  readonly payees: readonly string[];
}

/** Characters on either side of a sum that stand in for its item, if it is in none. */
const lineReach = 2000;

export function labelledFiles(): Entry[] {
  const lines = fs.readFileSync(path.join(labelsFolder, 'payees.jsonl'), 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => entry.parse(JSON.parse(line)));
}

export function examplesIn(facts: MinutesFacts, { organisation, sums }: Entry): Example[] {
  const { layout } = facts.segmented;
  const spanAt = ([first, last]: z.infer<typeof passage>): Span => {
    const [start, end] = [offsetAt(first, layout), offsetAt(last, layout)];
    return start === null || end === null ? { start: 0, end: 0 } : { start, end: end + 1 };
  };
  return sums.map(([sum, ...payees]) => ({
    organisation,
    choices: choicesAt(spanAt(sum), facts),
    payees: payees.map((each) => sliceOf(layout.text, spanAt(each))),
  }));
}

function choicesAt(span: Span, { segmented, context, details, items }: MinutesFacts): Choice[] {
  const line = withinLine(segmented.layout.text, span, lineReach);
  const [item, empty] = [segmented.items[itemIndexAt(segmented, span.start)], { start: line.start, end: line.start }];
  const untitled = { id: '', number: null, numberSpan: null, level: 1, parent: null, sections: [], confidence: 0 };
  const segment = item ?? { ...untitled, title: empty, heading: empty, body: line };
  const scope = { segmented, context, segment, candidates: details };
  const sums = sumsIn(itemSpan(segment), [span], scope);
  const sum = sums.find((each) => sharedLength([each], [span]) > 0);
  const decisions = items.flatMap((each) => each.decisions);
  const owner = decisions.find(({ amounts }) =>
    amounts.some(({ evidence = [] }) => sharedLength(evidence, [span]) > 0),
  );
  return sum ? choicesFor(sum, sums, owner ? passagesOf(segmented.layout, wordingOf(owner)) : [], scope) : [];
}

/** The share of the longer name's words that both have, apart from legal forms. From a half, they are the same payee. */
export function similarity(words: string, payees: readonly string[]): number {
  const [own = new Set(), ...wanted] = [words, ...payees].map((name) =>
    wordsOf(name).difference(new Set(companyWords)),
  );
  return Math.max(0, ...wanted.map((each) => each.intersection(own).size / Math.max(1, each.size, own.size)));
}

export const minSimilarity = 0.5;
