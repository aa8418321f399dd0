// Typesets plain transcriptions of minute books line by line. Their labels are offsets, in training/labels/archive.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { detailRoles } from '#extractors/annotations/details.ts';
import type { Span } from '#extractors/text/span.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { type LabelledPages, labelledPages } from './invented.ts';
import { type Source, tagList } from './markup.ts';
import { randomStyle, transcribed } from './styles.ts';

const labelsFolder = path.join(import.meta.dirname, '..', 'labels', 'archive');

const checksum = z.object({ sha256: z.string() });
const meeting = z.object({ start: z.int(), end: z.int(), tags: tagList });
type Meeting = z.infer<typeof meeting>;

export interface Passage {
  readonly start: number;
  readonly isLabelled: boolean;
  load(variant: number): LabelledPages;
}

/** Characters. Text without labels is cut into passages about as long as a meeting. */
const passageLength = { min: 600, usual: 4000 } as const;

/** The labelled meetings of a file, and the text between them. Throws if the labels belong to another text. */
export function passagesOf(file: string): Passage[] {
  const text = fs.readFileSync(file, 'utf8');
  const meetings = readLabels(file).toSorted((a, b) => a.start - b.start);
  const rest = [0, ...meetings.map(({ end }) => end)].flatMap((start, i) =>
    cut(text, { start, end: meetings[i]?.start ?? text.length }),
  );
  return [...meetings, ...rest].map((each) => ({
    start: each.start,
    isLabelled: each.tags.length > 0,
    load(variant) {
      const random = chanceOf(variant).fork(`${path.basename(file)} ${each.start}`);
      const { ragged: _ragged, ...style } = transcribed(randomStyle(random, false), random);
      const own = { ...style, margin: 57, paragraphGap: 0.85 * style.leading };
      return labelledPages(sourceOf(text, each), own, ['closed', 'recommendation', 'earlierDecision', ...detailRoles]);
    },
  }));
}

function readLabels(file: string): Meeting[] {
  const labels = path.join(labelsFolder, `${path.basename(file, '.txt')}.jsonl`);
  if (!fs.existsSync(labels)) return [];
  const [first = '', ...lines] = fs.readFileSync(labels, 'utf8').split('\n').filter(Boolean);
  if (checksum.parse(JSON.parse(first)).sha256 !== hash('sha256', fs.readFileSync(file)))
    throw new Error(`${file} is not the text that ${labels} labels. Restore it, or delete the labels.`);
  return lines.map((line) => meeting.parse(JSON.parse(line)));
}

function cut(text: string, { start, end }: Span): Meeting[] {
  if (end - start < passageLength.min) return [];
  const gap = text.indexOf('\n\n', start + passageLength.usual);
  const until = gap < 0 ? end : Math.min(gap, end);
  return [{ start, end: until, tags: [] }, ...cut(text, { start: until, end })];
}

/** Empty lines separate the paragraphs. */
function sourceOf(whole: string, { start, end, tags }: Meeting): Source {
  const text = whole.slice(start, end);
  const paragraphs = Array.from(text.matchAll(/\S.{0,2000}(?:\r?\n[ \t]{0,80}\S.{0,2000}){0,500}/gu));
  return {
    text: text.replaceAll('\r', ' ').replaceAll('\n', '\r'),
    lines: paragraphs.map(({ index, 0: { length } }) => ({
      isLarge: false,
      isCentred: false,
      indent: 0,
      isRow: false,
      cells: [{ start: index, end: index + length }],
    })),
    emphases: [],
    tags: tags.map((tag) => ({ ...tag, start: tag.start - start, end: tag.end - start })),
  };
}
