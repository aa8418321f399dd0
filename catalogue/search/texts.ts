// Reads the searched texts of an item, or the passages of a document, for snippets.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { textOrNull } from '../links/values.ts';
import { isPassages, passagesSuffix } from './definitions.ts';
import type { Passage } from './snippet.ts';

/** Stands between a decision and its operative text wherever they are shown as one text. */
const operativeArrow = ' → ';

/** SQL for a row of `decisions` with its operative text. */
export const fullDecision = `concat_ws('${operativeArrow}', text, operative)`;

export function passageReader(db: DatabaseSync): (item: string) => Passage[] {
  const decisions = db.prepare(
    `SELECT outcome AS label, ${fullDecision} AS text, places, operative_places FROM decisions WHERE item = ? ORDER BY position`,
  );
  const sections = db.prepare(
    'SELECT coalesce(heading, role) AS label, text, places FROM sections WHERE item = ? ORDER BY position',
  );
  const outside = db.prepare(
    'SELECT text, page_start, page_end, text_start FROM passages WHERE meeting = ? ORDER BY position',
  );
  const passageOf = (kind: Passage['kind'], row: Record<string, SQLOutputValue>): Passage => ({
    kind,
    label: textOrNull(row.label),
    text: String(row.text),
    places: [row.places, row.operative_places].flatMap((places) => textOrNull(places) ?? []),
  });
  return (item) =>
    isPassages(item)
      ? outside.all(item.slice(0, -passagesSuffix.length)).map((row) => ({
          ...passageOf('passage', row),
          outside: {
            page: row.page_start === row.page_end ? Number(row.page_start) : null,
            start: Number(row.text_start),
          },
        }))
      : [
          ...decisions.all(item).map((row) => passageOf('decision', row)),
          ...sections.all(item).map((row) => passageOf('section', row)),
        ];
}

export function excerpt(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length).replace(/\s\S{0,40}$/, '')} …`;
}
