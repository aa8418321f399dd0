// Drops the names that stand where the rows of a list have an address, a firm or a role.
//
//   Ann Holm, Mill Lane 4; Bo Ek, ~Old School~; Ida Lund, Church Street 12
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { companyWords } from '#extractors/text/international.ts';
import { hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength, nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Rows that show a pattern. */
const minRows = 3;
/** The share of a column's cells that must be addresses or firms, for its other cells to be the same. */
const minPlaceShare = 1 / 3;

const streets = perLexicon(({ language }) => listMatcher(language.privacy.streets));
const houseNumber = /^\d{1,4}[a-zA-Z]?,? (?:\p{Ll}{3,12} )?\p{Lu}|^\p{Lu}[\p{L} .'’-]{2,40} \d{1,4} ?[a-zA-Z]?\.?$/u;

interface Row {
  readonly cells: readonly Span[];
  /** The line has the cells of a table, or else commas. */
  readonly isTabbed: boolean;
}

const piecesOf = (text: string, { start, end }: Span, piece: RegExp): Span[] =>
  Array.from(text.slice(start, end).matchAll(piece), ({ index, 0: { length } }) => ({
    start: start + index,
    end: start + index + length,
  }));

/** Without their labels. A line with commas alone may be a run of pairs. */
function rowsIn(text: string, zone: Span): Row[] {
  const rows = piecesOf(text, zone, /[^\s;:•●▪–-](?:\([^()\n]{0,80}\)|[^\n;:]){0,2000}/gu);
  return rows.flatMap((row) => {
    if (text[row.end] === ':') return [];
    const isTabbed = text.slice(row.start, row.end).includes('\t');
    const cells = piecesOf(text, row, isTabbed ? /[^\t]{1,2000}/gu : /[^\s,](?:\([^()]{0,80}\)|[^,]){0,2000}/gu);
    if (isTabbed || cells.length < 2 * minRows) return { cells: text[row.end - 1] === ',' ? [] : cells, isTabbed };
    return runsOf(cells, (_, __, run) => run.length < 2).map((pair) => ({ cells: pair, isTabbed: true }));
  });
}

/**
 * Two columns of names are common, so one must show what it holds, by addresses, firms or a value that recurs. Rows of a
 * name, a comma and more need not. An office that was read with such a cell goes to the person of its row.
 */
export function rowHasOnePerson(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  if (tagging.isAdapted) return readings;
  const namesIn = (cell: Span | undefined): Attendee[] =>
    cell
      ? spansIn(readings, cell).filter(
          (each) => nameSpanOf(each).start >= cell.start && overlaps(nameSpanOf(each), cell),
        )
      : [];
  const wordsOf = (cell: Span): string => sliceOf(layout.text, cell).replace(/ ?\([^()]{0,80}\)/gu, '');
  const isPlace = (cell: Span): boolean =>
    houseNumber.test(wordsOf(cell)) ||
    isFirm(wordsOf(cell)) ||
    (namesIn(cell).length === 0 && hasPhrase(streets(lexicon), sliceOf(folded, cell)));
  // The rest of a name that wraps is a row with one cell, and does not end the list.
  const rows = rowsIn(layout.text, hull(openingIn(tagging).paragraphs)).filter(({ cells }) => cells.length > 1);
  const follows = (a: Row, b: Row): boolean =>
    a.isTabbed === b.isTabbed && /^[^:]{0,50}$/u.test(layout.text.slice(a.cells.at(-1)?.end, b.cells[0]?.start));
  const changed = new Map<Attendee, Attendee[]>();
  for (const run of runsOf(rows, follows).filter(({ length }) => length >= minRows)) {
    const columns = [0, 1, 2].map((c) => run.flatMap(({ cells }) => cells[c] ?? []));
    const people = columns.findIndex(
      (cells) =>
        !cells.some(isPlace) &&
        cells.filter((cell) => namesIn(cell).length > 0 && nameLength(wordsOf(cell)) > 1).length >=
          Math.max(minRows, run.length / 2),
    );
    const isPairs =
      people === 0 &&
      run.every(({ cells, isTabbed }) => !isTabbed && cells.length === 2 && namesIn(cells[0]).length > 0);
    // The pairs of a line with commas alone are only a guess, so they need more addresses.
    const isGuessed = run.some(({ cells, isTabbed }) => isTabbed && layout.text[cells[0]?.end ?? 0] !== '\t');
    const minPlaces = (isGuessed ? 1 - minPlaceShare : minPlaceShare) * run.length;
    const isTable = !isGuessed && run.every(({ isTabbed }) => isTabbed);
    for (const [c, cells] of (people < 0 ? [] : columns).entries()) {
      const named = cells.filter((cell) => namesIn(cell).length === 1).map(wordsOf);
      const isAttribute = isPairs
        ? named.length >= (1 - minPlaceShare) * run.length
        : isTable && c > people && areParties(named, layout.text);
      if (c === people || !(isAttribute || cells.filter(isPlace).length >= minPlaces)) continue;
      for (const { cells: own } of run)
        for (const each of namesIn(own[c])) {
          const isTitled = each.entry?.titles.some(({ end }) => end <= nameSpanOf(each).start);
          if (isTitled || each.status === 'substituted' || each.substituteFor) continue;
          const [person] = namesIn(own[people]);
          changed.set(each, []);
          if (person?.office === 'member' && each.entry?.remarks.concat(each.entry.titles).length)
            changed.set(person, [{ ...person, office: each.office }]);
        }
    }
  }
  return readings.flatMap((each) => changed.get(each) ?? each);
}

/** Half of them stand in several rows, and none anywhere else in the minutes. */
const areParties = (names: readonly string[], text: string): boolean =>
  2 * names.filter((name) => names.indexOf(name) < names.lastIndexOf(name)).length >= Math.max(1, names.length) &&
  names.every((name) => text.split(name).length - 1 === names.filter((other) => other === name).length);

/** "Holm Estates Ltd" */
const isFirm = (printed: string): boolean => {
  const [, last = ''] = / (\p{Lu}[\p{L}/.]{1,8})\)?\.?$/u.exec(printed) ?? [];
  return companyWords.has(last.toLowerCase().replaceAll('.', ''));
};

/** "~Elected~ as chair" and "~Holm Estates~ Ltd" are no people. Among members without one, a firm's envoy is no member. */
export function roleIsNoPerson(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  if (tagging.isAdapted) return readings;
  const after = (each: Attendee, words: RegExp): string =>
    words.exec(layout.text.slice(nameSpanOf(each).end, nameSpanOf(each).end + 80))?.[0] ?? '';
  // Two capitals may be initials. More words before the suffix may be the firm of a person, unless that is already named.
  const opensFirm = (each: Attendee, before: Attendee | undefined): boolean =>
    /^ & Partner/u.test(after(each, /^.{0,12}/u)) ||
    isFirm(after(each, /^ \p{Lu}[\p{L}/.]{2,8}(?![\p{L}/])/u)) ||
    (before?.end === each.start - ', '.length && isFirm(after(each, /^(?: (?:&|\p{Lu}[\p{L}/.]{1,20})){2,4}(?=\n)/u)));
  const people = readings.filter(
    (each, at) =>
      !wholeIn(detailWords(lexicon).electing, sliceOf(folded, nameSpanOf(each))) && !opensFirm(each, readings[at - 1]),
  );
  // After a comma within a list, the firm is an entry of its own.
  const envoys = people.filter(
    (each) =>
      isFirm(after(each, /^(?:(?: \(|\t| [-–] )[^,;()\t\n]{4,60}|, [^,;()\t\n]{4,60}(?=[;\n]))/u)) &&
      (layout.text[nameSpanOf(each).end] !== ',' || !layout.text.endsWith(', ', each.start)),
  );
  return people.map((each) =>
    envoys.includes(each) && each.office === 'member' && 2 * envoys.length < people.length
      ? { ...each, office: 'unknown' }
      : each,
  );
}
