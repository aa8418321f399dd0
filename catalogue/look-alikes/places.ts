// Finds facts and passages in one organisation's meetings by their wording.
import type { DatabaseSync } from 'node:sqlite';
import { hull } from '#extractors/annotations/spans.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { rowsOf } from '../check-up/rows.ts';
import { memoised } from '../memoised.ts';
import { type FactReader, factReader, inItem, type Place } from './facts.ts';
import { fixedWords } from './wording.ts';

export interface Places extends Pick<FactReader, 'wordingOf' | 'languageOf'> {
  facts(role: string): readonly Place[];
  withWording(role: string, wording: string): readonly Place[];
  inDocument(role: string, document: string): readonly Place[];
  /** The text of a meeting at its own offsets. Headings and closed items are blank. */
  textOf(document: string): string;
  /** Passages that may resemble the example, and are no fact of that role. */
  unread(role: string, example: Pick<Place, 'document' | 'text' | 'wording'>, isExact: boolean): Place[];
}

/** An agenda is left out, because adding a decision would turn it into minutes. */
const textQuery = `SELECT t.* FROM (SELECT i.meeting AS document, i.title, f.role AS setting, f.text, f.text_start AS start
  FROM sections f ${inItem} UNION ALL SELECT meeting, NULL, NULL, text, text_start FROM passages) t
  JOIN documents d ON d.id = t.document AND d.kind IN ('minutes', 'decision-list') AND t.start NOT NULL`;

/** So many of an example's longest words select the facts and the text that are compared with it. */
const keyWords = 4;

const longestWords = (wording: string): string[] =>
  [...new Set(fixedWords(wording))].sort((a, b) => b.length - a.length).slice(0, keyWords);

type TextRow = Pick<Place, 'document' | 'title' | 'setting' | 'text' | 'start'>;

const inScope = 'document IN (SELECT id FROM meetings WHERE scope IS ?)';

/** `scope` is the key of the organisation. Each kind of place is loaded when it is first needed. */
export function placesIn(db: DatabaseSync, scope: string | null): Places {
  const { wordingOf, languageOf, factsWhere, textsWhere } = factReader(db);
  const facts = memoised((role) => factsWhere(role, inScope, scope));
  const foldedFacts = memoised((role) =>
    textsWhere(role, inScope, scope).map(({ id, printed }) => ({ id, folded: fold(printed) })),
  );
  // Finding the wording of every fact would be slow, so only those that have its words are loaded.
  const withWords = (role: string, words: readonly string[]): Place[] => {
    const ids = foldedFacts(role)
      .filter(({ folded }) => words.every((word) => folded.includes(word)))
      .map(({ id }) => id);
    return factsWhere(role, 'id IN (SELECT value FROM json_each(?))', JSON.stringify(ids));
  };
  const ofRole = memoised((role) => memoised((document) => factsWhere(role, 'document = ?', document)));
  const textRows = db.prepare(`${textQuery} WHERE document = ? ORDER BY start`);
  let texts: { row: TextRow; folded: string }[] | undefined;
  return {
    wordingOf,
    languageOf,
    facts,
    withWording: (role, wording) =>
      (role === 'amount' ? facts(role) : withWords(role, longestWords(wording))).filter(
        (place) => place.wording === wording,
      ),
    inDocument: (role, document) => ofRole(role)(document),
    textOf: memoised((id) =>
      textRows.all(id).reduce((whole, { start, text }) => whole.padEnd(Number(start), '\n') + text, ''),
    ),
    unread(role, example, isExact) {
      texts ??= rowsOf<TextRow>(db, `${textQuery} WHERE ${inScope}`, scope).map((row) => ({
        row,
        folded: fold(row.text),
      }));
      const words = longestWords(example.wording);
      const hasWords = (folded: string): boolean =>
        isExact
          ? words.every((word) => folded.includes(word))
          : 2 * words.filter((word) => folded.includes(word)).length >= words.length;
      const language = languageOf(example.document);
      const isInPlace = ({ title }: TextRow): boolean => role === 'heading' || role === 'attendee' || title !== null;
      const possible = texts.filter(({ row, folded }) => isInPlace(row) && hasWords(folded));
      return possible.flatMap(({ row: { text, start, ...section } }) => {
        const all = ofRole(role)(section.document);
        if (role === 'attendee' && all.some((fact) => hasWords(fact.wording))) return [];
        // A missed name can lie within the entry of another attendee, who is kept when it is added.
        const known = all.filter(({ isConfirmed }) => role !== 'attendee' || isConfirmed);
        return passagesLike(example.text, text, language, role === 'attendee').flatMap((span): Place[] => {
          const place = { start: start + span.start, end: start + span.end, text: text.slice(span.start, span.end) };
          if (!hasWords(fold(place.text)) || known.some((fact) => overlaps(fact, place))) return [];
          const unread = { fact: null, before: {}, confidence: 0, isConfirmed: false };
          return [{ ...section, ...place, ...unread, wording: wordingOf(place.text, section.document, role) }];
        });
      });
    },
  };
}

/** The runs of as many sentences as the example has. A name is found wherever it stands. */
function passagesLike(example: string, text: string, language: string, isName: boolean): Span[] {
  const at = text.indexOf(example);
  if (isName) return at < 0 ? [] : [{ start: at, end: at + example.length }];
  const split = (whole: string): readonly Span[] =>
    sentencesIn(whole, { start: 0, end: whole.length }, lexiconFor(language));
  const count = Math.max(1, split(example).length);
  return split(text).map((_, i, all) => hull(all.slice(i, i + count)));
}
