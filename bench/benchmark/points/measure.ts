// Imports Danish councils' items, and scores their decisions point by point.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { outcome } from '#schemas/decision.ts';
import type { Build } from '../../compare/builds.ts';
import { archiveOf, importArchive, openCatalogue } from '../../compare/readings.ts';
import { listedFiles, pointsName, readLines, writeLines } from '../archives.ts';
import { gather, type Missing } from '../download.ts';
import { downloads, type MeasureOptions } from '../measure.ts';
import { itemsIn, pageOf, textOf } from './meetings.ts';
import { type Row, type Tally, tallies, talliesOf } from './score.ts';

/** `subject` has the offsets of its words in the item's text. */
const keyedItem = z.object({
  file: z.string(),
  item: z.string(),
  points: z.array(
    z.object({
      outcomes: z.array(outcome),
      subject: z.array(z.tuple([z.int(), z.int()])),
      isOptional: z.boolean().default(false),
    }),
  ),
});
const fileScores = z.object({ file: z.string(), counts: z.partialRecord(z.enum(tallies), z.int()) });
type FileScores = z.infer<typeof fileScores>;

/** Points of F1 that a score may lose. */
const maxLoss = 1;

/** Returns the lines to print, and whether the scores hold. With `write`, they become the committed ones. */
export async function measurePoints(
  options: MeasureOptions,
  build: Build,
  write: boolean,
): Promise<{ lines: string[]; holds: boolean }> {
  const [sources, pages] = [path.join(downloads, 'minutes', pointsName), path.join(downloads, 'pages', pointsName)];
  let missing: Missing[] | undefined;
  for (const mirror of options.mirrors)
    if (missing?.length !== 0)
      missing = gather(listedFiles(pointsName), sources, { mirror, clones: path.join(downloads, 'clones') });
  const [lacking] = missing ?? [];
  if (lacking) return { lines: [`The points were not scored: ${lacking.reason}`], holds: false };
  fs.mkdirSync(pages, { recursive: true });
  const keyed = Array.from(Map.groupBy(readLines(pointsName, 'keys', keyedItem), ({ file }) => file)).flatMap(
    ([file, keys]) => {
      const items = itemsIn(
        fs.readFileSync(path.join(sources, file), 'utf8'),
        keys.map(({ item }) => item),
      );
      return [...Map.groupBy(items, ({ day, body }) => `${day} ${body}`).values()].flatMap((meeting, at) => {
        const [page, html] = [`${path.parse(file).name}-${at + 1}.html`, pageOf(meeting)];
        // A page that is written again is imported again.
        const place = path.join(pages, page);
        if (!fs.existsSync(place) || fs.readFileSync(place, 'utf8') !== html) fs.writeFileSync(place, html);
        return meeting.flatMap((item, i) =>
          keys.flatMap((key) =>
            key.item === item.id ? { ...key, page, number: String(i + 1), text: textOf(item) } : [],
          ),
        );
      });
    },
  );
  using db = openCatalogue(await importArchive(archiveOf(pointsName, [pages]), options, build));
  const rows = db.prepare(`
    SELECT x.outcome, x.kind, i.title, x.text, x.operative FROM decisions x
    JOIN items i ON i.id = x.item LEFT JOIN items p ON p.id = i.parent JOIN documents d ON d.id = i.meeting
    WHERE d.name = ? AND ? IN (i.number, p.number)`);
  const scores = Array.from(
    Map.groupBy(keyed, ({ file }) => file),
    ([file, items]): FileScores => {
      const all = items.flatMap(({ page, number, text, points }) =>
        talliesOf(
          points.map((point) => ({ ...point, subject: point.subject.map((span) => text.slice(...span)).join(' ') })),
          rows.all(page, number) as unknown as Row[],
        ),
      );
      return {
        file,
        counts: Object.fromEntries(Array.from(Map.groupBy(all, String), ([name, { length }]) => [name, length])),
      };
    },
  );
  const earlier = readLines(pointsName, 'scores', fileScores);
  const [now, committed] = [figuresOf(scores), figuresOf(earlier)];
  if (write) writeLines(pointsName, 'scores', scores);
  const line = (name: string, { points, unusual, reversed }: typeof now): string =>
    `${name}: points ${points.toFixed(1)}, refused or put off ${unusual.toFixed(1)}, of those shown as passed ${reversed}`;
  if (earlier.length === 0) return { lines: [line('Danish councils', now)], holds: true };
  const hasFallen = now.points < committed.points - maxLoss || now.unusual < committed.unusual - 2 * maxLoss;
  const holds = write || !(hasFallen || now.reversed > committed.reversed + 1);
  return {
    lines: [
      line('Danish councils', now),
      line('Committed', committed),
      ...(holds ? [] : ['These scores are below their floor.']),
    ],
    holds,
  };
}

function figuresOf(scores: readonly FileScores[]): { points: number; unusual: number; reversed: number } {
  const total = (name: Tally): number => scores.reduce((sum, { counts }) => sum + (counts[name] ?? 0), 0);
  const f1 = (right: number, wrong: number): number => (200 * right) / Math.max(1, 2 * right + wrong);
  return {
    points: f1(total('right'), total('false') + total('missed')),
    unusual: f1(total('unusualRight'), total('unusualFalse') + total('unusualMissed')),
    reversed: total('reversed'),
  };
}
