// Character error rate and line placement of a store's scans, whether OCR or a language model has read them.
//
//   node bench/handwriting.ts STORE FOLDER      FOLDER holds NAME.xml (PAGE) or NAME.txt for the imported NAME.*
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { currentRecord } from '#assist/reading/assist.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { heightAt } from '#pipeline/readers/formats/transcriptions/measure.ts';
import type { Point, TranscribedPage } from '#pipeline/readers/formats/transcriptions/model.ts';
import {
  entriesOf,
  isTranscription,
  readTranscribedPage,
} from '#pipeline/readers/formats/transcriptions/repository.ts';
import { parseTranscription } from '#pipeline/readers/formats/transcriptions/sandboxed/parse.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { editDistance } from './error-rate.ts';

interface Line {
  readonly letters: string[];
  /** In heights of the page. */
  readonly baseline: readonly Point[];
}

exitOnBadInput();
const [address = '', folder = ''] = process.argv.slice(2);
if (!folder) throw new MinutebookError('bad_args', 'Give a store, and a folder with the true text of its pages.');
const store = await openStore(address, { create: false });
const rows: Record<string, Record<'characters' | 'wrong' | 'lines' | 'placed', number>> = {};
const total = { characters: 0, wrong: 0, lines: 0, placed: 0 };
for await (const { id } of currentRecords(store)) {
  const { file } = await currentRecord(store, id);
  const source = ['xml', 'txt']
    .map((type) => path.join(folder, `${path.parse(file.name).name}.${type}`))
    .find(existsSync);
  if (source === undefined || id !== file.sha256) continue;
  const { pages } = await readMeeting(store, id);
  const entries = entriesOf((await readInputs(store, id)).findLast(isTranscription));
  const stored = await Array.fromAsync(entries, (entry) => readTranscribedPage(store, id, entry));
  const read =
    stored.length > 0 ? stored.flatMap((page) => linesOf(page)) : layOut(pages).lines.map(({ text }) => lineOf(text));
  const [image] = pages.pages[0]?.images ?? [];
  const row = source.endsWith('.txt')
    ? compare([lineOf(readFileSync(source, 'utf8'))], [lineOf(read.map(({ letters }) => letters.join('')).join(' '))])
    : compare(truthIn(source, image?.pixelHeight ?? 1), read);
  rows[file.name] = row;
  for (const key of ['characters', 'wrong', 'lines', 'placed'] as const) total[key] += row[key];
}
console.table({ ...rows, total });
console.log(`${((100 * total.wrong) / total.characters).toFixed(1)} % of the characters are wrong`);

/** Ignores only the forms of s, of quotation marks and of the mark that breaks a word. */
function lineOf(text: string, baseline: readonly Point[] = []): Line {
  const plain = text.normalize().replaceAll('ſ', 's').replace(/\s+/gu, ' ').trim();
  return {
    letters: [
      ...plain
        .replace(/[¬⸗=]$/u, '-')
        .replace(/[“”„]/gu, '"')
        .replace(/[‘’]/gu, "'"),
    ],
    baseline,
  };
}

function linesOf({ regions, size }: TranscribedPage, height = size?.[1] ?? 1): Line[] {
  return regions
    .flatMap(({ lines }) => lines)
    .map(({ words, baseline = [] }) =>
      lineOf(
        words.map(({ text }) => text).join(' '),
        baseline.map(([x, y]) => [x / height, y / height]),
      ),
    );
}

/** The coordinates are those of the image, unless they reach beyond it. */
function truthIn(file: string, pixelHeight: number): Line[] {
  const parsed = parseTranscription(readFileSync(file));
  const page = parsed?.format === 'page' && parsed.pages[0];
  if (!page) throw new Error(`${file} is not PAGE XML.`);
  const lines = linesOf(page, pixelHeight);
  return lines.some(({ baseline }) => baseline.some(([, y]) => y > 1)) ? linesOf(page) : lines;
}

/** From the middle of a line that was read to a true baseline. */
function distance({ baseline: [, middle] }: Line, { baseline }: Line): number {
  const [x, y] = middle ?? [9, 9];
  return Math.hypot(
    Math.max(0, (baseline[0]?.[0] ?? 0) - x, x - (baseline.at(-1)?.[0] ?? 0)),
    y - heightAt(baseline, x),
  );
}

/**
 * Pairs the most similar lines first, whatever their order. A line without a partner is wrong as a whole. A true line is
 * placed if it is the nearest to its partner, and within a hundredth of the page's height.
 */
function compare(truth: readonly Line[], read: readonly Line[]): typeof total {
  const pairs = truth
    .flatMap((line) =>
      read.map((other) => {
        const edits = editDistance(line.letters, other.letters);
        return {
          line,
          other,
          edits,
          share: edits / Math.max(line.letters.length, other.letters.length),
          away: distance(other, line),
        };
      }),
    )
    .sort((one, other) => one.share - other.share || one.away - other.away);
  const left = new Set([...truth, ...read]);
  let [wrong, placed] = [0, 0];
  for (const { line, other, edits, away } of pairs) {
    if (!left.has(line) || !left.has(other)) continue;
    left.delete(line);
    left.delete(other);
    wrong += edits;
    if (away < 0.01 && truth.every((each) => distance(other, each) >= away)) placed += 1;
  }
  const count = (lines: readonly Line[]): number => lines.reduce((sum, { letters }) => sum + letters.length, 0);
  return {
    characters: count(truth),
    wrong: wrong + count([...left]),
    lines: truth.filter(({ baseline }) => baseline.length > 0).length,
    placed,
  };
}
