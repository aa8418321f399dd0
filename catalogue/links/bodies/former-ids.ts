// Derives the ids that a body may have had. An id is made of names, so it changes when another spelling prevails.
//
//   city-of-elm-100-e-main/board → city-of-elm/board        aldorf/ortsrates → aldorf/ortsrat
import type { DatabaseSync } from 'node:sqlite';
import { genitiveEndings } from '#languages/compiled/catalogue.ts';
import { byFrequency } from '../frequency.ts';
import { slug } from '../names.ts';
import { textOrNull } from '../values.ts';
import { withoutJurisdictions } from './name-similarity.ts';
import { idDigits } from './resolution.ts';

/** What an id may have had before and after its first slash: the present part, then the others by frequency. */
export interface IdParts {
  readonly scopes: readonly string[];
  readonly names: readonly string[];
}

/** Only so many forms of each part are combined. Scans can have hundreds. */
const maxForms = 24;

/** Includes the present id. Depends only on the body's own meetings, so another body may have one of these ids. */
export function formerBodyIds(db: DatabaseSync, id: string): string[] {
  const { scopes, names } = formerIdParts(db, id);
  const first = db.prepare('SELECT min(id) AS id FROM meetings WHERE body_id = ?').get(id)?.id;
  const unnamed = id.startsWith('-/') ? [] : names.map((name) => `-/${name}/${String(first).slice(0, idDigits)}`);
  const named = scopes
    .slice(0, maxForms)
    .flatMap((scope) => names.slice(0, maxForms).map((name) => `${scope}/${name}`));
  return [...named, ...unnamed.slice(0, maxForms)];
}

export function formerIdParts(db: DatabaseSync, id: string): IdParts {
  const meetings = db
    .prepare('SELECT m.organization, m.body, d.language FROM meetings m JOIN documents d USING (id) WHERE body_id = ?')
    .all(id);
  const printed = (column: string): string[] => byFrequency(meetings.flatMap((row) => textOrNull(row[column]) ?? []));
  const endings = printed('language').flatMap((language) => genitiveEndings[language] ?? []);
  const [, scope = '', name = '', suffix = ''] = /^([^/]*)\/([^/.]*)(.*)$/u.exec(id) ?? [];
  const scopes = new Set([scope, ...printed('organization').map(withoutJurisdictions).map(slug)]);
  const names = new Set([name, ...printed('body').flatMap((body) => withGenitives(body, endings).map(slug))]);
  return { scopes: [...scopes], names: Array.from(names, (each) => each + suffix) };
}

/** Earlier versions gave the genitive to records that have the nominative. */
function withGenitives(name: string, endings: readonly (readonly [string, string])[]): string[] {
  const words = name.toLowerCase().split(' ');
  const inflected = words.flatMap((word, at) =>
    endings.flatMap(([ending, plain]) =>
      word.endsWith(plain) ? words.with(at, word.slice(0, word.length - plain.length) + ending).join(' ') : [],
    ),
  );
  return [name, ...inflected];
}
