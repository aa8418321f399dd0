// Reads NAME.spans.jsonl, which quotes each labelled span of a real document, and finds the spans in its text.

import fs from 'node:fs';
import * as z from 'zod';
import { overlap } from '#extractors/annotations/spans.ts';
import { pageAt } from '#extractors/layout/evidence.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Label, roles } from '#extractors/tagger/labels.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { countLabels, numberLabel } from './parts.ts';

const quotedSpan = z.object({
  role: z.enum(roles),
  /** Null in a running header. */
  page: z.int().nullable(),
  before: z.string(),
  text: z.string(),
  number: z.coerce.string().nullish(),
  level: z.int().optional(),
  part: z.int().optional(),
  outcome: z.string().optional(),
  result: z.string().nullish(),
  status: z.string().optional(),
  office: z.string().optional(),
});
type QuotedSpan = z.infer<typeof quotedSpan>;

const significant = /[^\s=¬–‗⸗‐•\u00AD-]/g;

export function readSpans(file: string, gold: GoldRecord, segmented: Segmented): Label[] {
  const lines = fs.readFileSync(file, 'utf8').split('\n').filter(Boolean);
  const votes = (gold.items ?? []).flatMap((item) => item.votes ?? []).values();
  const locate = locator(segmented);
  const labels: Label[] = [];
  for (const quoted of lines.map((line) => quotedSpan.parse(JSON.parse(line)))) {
    const { role, number, level, part, outcome = 'unknown', result, status = 'present', office = 'unknown' } = quoted;
    const counts = role === 'vote' ? votes.next().value?.counts : undefined;
    const span = locate(
      quoted,
      labels.filter((label) => label.role === role),
    );
    if (!span) continue;
    if (role === 'heading')
      labels.push({ ...span, role, level: `${level ?? 1}` }, ...numberLabel(span, number, segmented));
    else if (role === 'decision') labels.push({ ...span, role, outcome, passage: part ? 'further' : 'first' });
    else if (role === 'vote')
      labels.push({ ...span, role, result: result ?? 'unstated' }, ...countLabels(span, counts, segmented));
    else labels.push(role === 'attendee' ? { ...span, role, status, office } : { ...span, role });
  }
  return labels;
}

/** White space, hyphens and bullets are ignored, so that the labels survive most changes of the layout stage. */
function locator({ layout }: Segmented): (quoted: QuotedSpan, taken: readonly Span[]) => Span | undefined {
  const squeezed = (text: string): string => text.match(significant)?.join('') ?? '';
  const offsets = Array.from(layout.text.matchAll(significant), ({ index }) => index);
  const text = squeezed(layout.text);
  return (quoted, taken) => {
    const [wanted, before] = [squeezed(quoted.text), squeezed(quoted.before)];
    const places: (Span & { score: number })[] = [];
    for (let at = text.indexOf(wanted); at >= 0 && wanted !== ''; at = text.indexOf(wanted, at + 1)) {
      const [start, end] = [offsets[at] ?? 0, (offsets[at + wanted.length - 1] ?? 0) + 1];
      let same = 0;
      while (same < before.length && text[at - 1 - same] === before.at(-1 - same)) same++;
      const page = start >= layout.bodyEnd ? null : pageAt(layout, start);
      const isFree = !taken.some((other) => overlap(other, { start, end }) > 0);
      const isNext = start >= (taken.at(-1)?.end ?? 0);
      places.push({ start, end, score: same + 15 * Number(page === quoted.page) + Number(isFree) + Number(isNext) });
    }
    const [best] = places.sort((a, b) => b.score - a.score);
    return best && { start: best.start, end: best.end };
  };
}
