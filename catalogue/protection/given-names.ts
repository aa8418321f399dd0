// Carries the mask of a person to the organization's meetings that have only the given name, where it is a doubtful match.
import type { DatabaseSync } from 'node:sqlite';
import { givenNamesIn } from '#extractors/privacy/masks/matches.ts';
import { personNameOf } from '#extractors/privacy/masks/person-names.ts';
import { rowsOf } from '../check-up/rows.ts';
import { typedWords } from '../search/folding.ts';
import { keyOf, type Meeting, type Protection } from './meeting.ts';
import { meetingsWith, type Spelling } from './spellings.ts';

const meetingsSql = `SELECT id FROM meetings m WHERE id IN (SELECT value FROM json_each(?1))
  AND EXISTS (SELECT 1 FROM meetings WHERE id IN (SELECT value FROM json_each(?2)) AND scope IS m.scope) ORDER BY id`;

const textsSql = [
  ['sections', 'text'],
  ['passages', 'text'],
  ['items', 'title'],
]
  .map(
    ([table, text]) =>
      `SELECT ${text} AS text FROM ${table} WHERE id > ?1 || '.' AND id < ?1 || '/' AND instr(${text}, ?2)`,
  )
  .join(' UNION ALL ');

/** Adds those meetings to the `known` ones, which may have a masked name in full. */
export function withGivenNames(db: DatabaseSync, known: readonly Spelling[]): Spelling[] {
  const texts = db.prepare(textsSql);
  const added = [...Map.groupBy(known, ({ mask }) => mask)].flatMap(([mask, own]) => {
    const given = personNameOf(mask.quote, 'und')?.given?.printed ?? '';
    if (mask.archive === undefined || given.length < 2) return [];
    const ids = [meetingsWith(db, typedWords(given)), own.map(({ id }) => id)].map((list) => JSON.stringify(list));
    // It spares reading the meetings in which a namesake is always named in full.
    const alone = new RegExp(`${RegExp.escape(given)}(?![ -]\\p{Lu})`, 'u');
    return rowsOf<{ id: string }>(db, meetingsSql, ...ids)
      .filter(({ id }) => texts.all(id, given).some(({ text }) => alone.test(String(text))))
      .map(({ id }) => ({ mask, id, name: mask.quote, isGiven: true }));
  });
  return [...known, ...added];
}

/** None if its file has a copy of the mask, even an undone one. */
export function inheritedDoubt(target: Meeting, { mask: { quote, archive } }: Spelling): Protection[] {
  const hasCopy = target.log.some(({ changes }) =>
    changes.some((each) => each.op === 'mask' && each.archive === archive && each.everywhere && each.quote === quote),
  );
  if (hasCopy || givenNamesIn(target, quote, target.record.language).length === 0) return [];
  return [{ inherited: { key: keyOf(archive, quote, true) }, quote, archive, everywhere: true }];
}
