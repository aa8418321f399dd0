// Finds the footnotes of a page, which would otherwise be read as the end of its last item.
//
//   Motion carried 5-1³.
//   ──────────
//   ³ By show of hands.
import type { PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import type { Line } from '../model.ts';
import { type Row, rowsOf } from '../rows.ts';
import { footnoteThresholds as t } from './thresholds.ts';
import { bodySize } from './watermarks.ts';

/** The lines of the notes that `marks` refer to. `words` are the other upright words of the page. */
export function footnoteLines(page: PageModel, words: readonly Word[], marks: readonly Word[]): Line[] {
  if (marks.length === 0) return [];
  const labels = new Set(marks.flatMap(({ text }) => text.split(',').map(labelOf)));
  const opensNote = ({ lines }: Row): boolean => labels.has(labelOf(lines[0]?.text ?? '') ?? '');
  const top = Math.max(t.zone * page.height, marks[0]?.baseline ?? 0);
  const body = bodySize(
    page,
    words.filter(({ baseline }) => baseline <= top),
  );
  const rows = rowsOf(
    page,
    words.filter(({ baseline }) => baseline > top),
  );
  const start = rows.findIndex((row) => opensNote(row) && (row.size < t.size * body || isSeparated(page, row)));
  const first = rows[start];
  if (!first) return [];
  const end = rows.findIndex(
    (row, i) =>
      i > start &&
      (t.size * row.size > first.size ||
        (!opensNote(row) && row.baseline - (rows[i - 1]?.baseline ?? 0) > t.pitchEm * first.size)),
  );
  return rows.slice(start, end < 0 ? undefined : end).flatMap(({ lines }) => lines);
}

/** `³`, `3)` and `[3]` are all `3`. */
function labelOf(text: string): string | undefined {
  return /^[([]?(\d{1,3}(?!\d)|[*†‡]{1,3}|[a-z]{1,3}(?!\p{Ll}))/u.exec(text.normalize('NFKC'))?.[1];
}

/** A note in the body's size is below a rule and has a superscript label, unlike a numbered heading. */
function isSeparated(page: PageModel, { baseline, size, lines }: Row): boolean {
  const label = lines[0]?.words[0]?.word;
  if (!label || (sizeOf(page, label) >= t.size * size && !/^\p{No}/u.test(label.text))) return false;
  return page.rules.some(({ y1, y2 }) => y1 === y2 && y1 < baseline && baseline - y1 < t.ruleEm * size);
}
