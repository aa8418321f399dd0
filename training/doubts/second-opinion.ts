// Trains the second opinion on the decisions of the invented and real training minutes, and on sentences that decide nothing.
import fs from 'node:fs';
import { fold } from '../../extractors/text/folding.ts';
import { overlaps, type Span } from '../../extractors/text/span.ts';
import {
  buckets,
  bucketsOf,
  type OpinionWeights,
  opinionOf,
  opinions,
  secondOpinion,
  sequelLength,
} from '../../extractors/validation/doubts/second-opinion.ts';
import { chanceOf } from '../../fixtures/chance.ts';
import { outcome } from '../../schemas/decision.ts';
import type { Outcome } from '../../schemas/record.ts';
import type { TrainingDocument } from '../data/corpus.ts';
import { parseSource } from '../data/markup.ts';

const epochs = 6;
const learningRate = 0.5;
/** The share of the other sentences that is used, which gives about as many as there are decisions. */
const otherShare = 0.25;

interface Example {
  readonly rows: readonly number[];
  readonly column: number;
}

const exampleOf = (text: string, sequel: string, label: Outcome): Example => ({
  rows: bucketsOf({ text: fold(text), sequel: fold(sequel) }),
  column: opinions.indexOf(opinionOf(label)),
});

function examplesIn({ name, gold, files: [file] }: TrainingDocument): Example[] {
  if (gold) {
    const decisions = (gold.items ?? []).flatMap((item) => item.decisions ?? []);
    return decisions.flatMap((each) => (each.outcome === 'unknown' ? [] : exampleOf(each.text, '', each.outcome)));
  }
  const { text, tags } = parseSource(fs.readFileSync(file ?? '', 'utf8'));
  const at = ({ start, end }: Span, label: Outcome): Example => {
    const next = tags.find((tag) => tag.role === 'heading' && tag.start >= end)?.start ?? text.length;
    return exampleOf(text.slice(start, end), text.slice(end, Math.min(next, end + sequelLength)), label);
  };
  const deciding = tags.filter(({ role }) => role === 'decision' || role === 'operative' || role === 'vote');
  const random = chanceOf(0).fork(name);
  const others = Array.from(text.matchAll(/[^\n.]{20,}/gu), ({ index, 0: words }) => ({
    start: index,
    end: index + words.length,
  })).filter((span) => random.int(0, 99) < 100 * otherShare && !deciding.some((tag) => overlaps(tag, span)));
  return [
    ...deciding
      .filter(({ role, values }) => role === 'decision' && values[0] !== 'unknown')
      .map((tag) => at(tag, outcome.parse(tag.values[0]))),
    ...others.map((span) => at(span, 'unknown')),
  ];
}

/** Softmax regression by AdaGrad, in a seeded order. The weights are rounded to 8 bits. */
export function trainSecondOpinion(documents: readonly TrainingDocument[]): OpinionWeights & { values: Int8Array } {
  const examples = documents.flatMap(examplesIn);
  const values = new Float64Array(buckets * opinions.length);
  const squares = new Float64Array(values.length).fill(0.01);
  const random = chanceOf(0);
  for (let step = 0; step < epochs * examples.length; step++) {
    const { rows = [], column } = examples[random.int(0, examples.length - 1)] ?? {};
    for (const [i, predicted] of secondOpinion(rows, { scale: 1, values }).entries()) {
      const gradient = (predicted - Number(i === column)) / Math.sqrt(rows.length);
      for (const row of rows) {
        const at = row * opinions.length + i;
        const sum = (squares[at] ?? 0) + gradient ** 2;
        squares[at] = sum;
        values[at] = (values[at] ?? 0) - (learningRate * gradient) / Math.sqrt(sum);
      }
    }
  }
  const scale = Number((values.reduce((max, each) => Math.max(max, Math.abs(each)), 0) / 126).toPrecision(4));
  return { scale, values: Int8Array.from(values, (each) => Math.round(each / scale)) };
}
