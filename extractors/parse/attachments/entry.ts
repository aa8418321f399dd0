// Reads a document's lists as a whole. What their rows share in shape and place is a field, and the rest is the title.
//
//   1 - 3366958   Åben   Notat til udvalget.docx (132264/22) (H)
//   Survey of the shelter      3/4/2019     Cover Memo
//   2031-10432 - Kort over molen

import type { AttachmentEntry } from '#extractors/annotations/annotation.ts';
import { hull } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fileNameOf } from '#extractors/text/file-names.ts';
import { findPhrases, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Edge, leadingEdge, trailingEdge } from './edges.ts';
import { type Field, labelOf, runningNumber, type Wording } from './fields.ts';
import { type List, type OpenRow, openRows, rowOf, titleSpans } from './rows.ts';
import { listsWith, type Shared } from './sharing.ts';
import { attachmentThresholds as t } from './thresholds.ts';

/** Returns the entries of each list, without the rows that list nothing. */
export function readLists(segmented: Segmented, lists: readonly List[]): AttachmentEntry[][] {
  const opened = openRows(segmented, lists);
  const rows = opened.flat();
  for (let round = 0; round < t.fieldRounds; round++) {
    const taken = (['start', 'end'] as const).map((side) => takeFields(rows, side));
    if (!taken.includes(true)) break;
  }
  const caseShapes = new Set(rows.flatMap((row) => numbersOf(row)[1]?.shape ?? []));
  return opened.map((own) => own.flatMap((row) => entryOf(row, caseShapes) ?? []));
}

/** Reads a line, block or table row by itself. */
export function attachmentEntry(segmented: Segmented, span: Span): AttachmentEntry | null {
  return readLists(segmented, [{ rows: [rowOf(segmented.layout.text, span)] }])[0]?.[0] ?? null;
}

/** Takes one field off that side of each title, where the rows bear it out. Returns whether it took any. */
function takeFields(rows: readonly OpenRow[], side: 'start' | 'end'): boolean {
  const edges = new Map(rows.map((row) => [row, edgeOf(row, side)]));
  const shared = (row: OpenRow, { shape }: Field): Shared[] => {
    const edge = edges.get(row);
    const field = [...row[side].fields, ...(edge?.fields ?? [])].find((each) => each.shape === shape);
    // "Letter of 3 May 2031" is whole, whatever the other rows have.
    if (field?.kind === 'date' && field.needs === Infinity) return [];
    const rest = field && edge?.fields.includes(field) ? without(row.title, edge, side) : row.title;
    return field ? [{ row, field, rest }] : [];
  };
  const verdicts = new Map<string, Set<List>>();
  const isField = (row: OpenRow, field: Field): boolean => {
    if (field.needs === 0) return true;
    if (shared(row, field).length === 0) return false;
    const lists =
      verdicts.get(field.shape) ??
      listsWith(
        rows.flatMap((each) => shared(each, field)),
        rows,
      );
    verdicts.set(field.shape, lists);
    return lists.has(row.list);
  };
  const taken = [...edges].flatMap(([row, edge]) => {
    const [surest] = edge?.fields.toSorted((a, b) => a.needs - b.needs) ?? [];
    return edge && (!surest || isField(row, surest)) ? [{ row, edge }] : [];
  });
  for (const { row, edge } of taken) {
    row.title = without(row.title, edge, side);
    row[side].length += edge.length;
    row[side].fields.splice(side === 'start' ? Infinity : 0, 0, ...edge.fields);
  }
  return taken.length > 0;
}

const without = (title: string, { length }: Edge, side: 'start' | 'end'): string =>
  side === 'start' ? title.slice(length) : title.slice(0, -length);

/** A row has each field once, so a second date or number belongs to the title. Brackets may add a case number. */
function edgeOf(row: OpenRow, side: 'start' | 'end'): Edge | null {
  const own = fieldsOf(row);
  const edge =
    side === 'end' ? trailingEdge(row.title, row.wording) : (numberOf(row) ?? leadingEdge(row.title, row.wording));
  if (!edge || !/\p{L}.{0,3}[\p{L}\d]/u.test(without(row.title, edge, side))) return null;
  const isNew = ({ kind, shape, setting, value }: Field): boolean => {
    if (kind === 'item') return row.list.items?.has(value) === true;
    if (kind !== 'reference')
      return (kind === 'closed' && setting !== 'space') || own.every((each) => each.shape !== shape);
    return setting === 'brackets' || own.every((each) => each.kind !== kind || each.setting === 'brackets');
  };
  if (!edge.fields.every(isNew)) return null;
  // After a document's number, fewer rows are enough to show an access word.
  const isAfterNumber = own.some(({ kind, setting }) => kind === 'reference' && setting !== 'sign');
  const fields = edge.fields.map((field) =>
    isAfterNumber && field.shape === 'access' && field.needs > 1 ? { ...field, needs: field.needs - 1 } : field,
  );
  return { ...edge, fields };
}

/** `Bilag 2:` stays in the name below a label, unless the number of an item follows it. */
function numberOf({ title, list, wording, start }: OpenRow): Edge | null {
  const running = start.fields.every(({ kind }) => kind === 'file') && runningNumber(title);
  if (running) return { fields: [running], length: running.length };
  const label = labelOf(title, wording);
  const sign = label && /^[ ,:.–-]{1,4}/u.exec(title.slice(label.length))?.[0];
  if (!label || !sign) return null;
  const length = label.length + sign.length;
  const [next] = leadingEdge(title.slice(length), wording)?.fields ?? [];
  const isField =
    next?.kind === 'item'
      ? list.items?.has(next.value)
      : list.isUnlabelled && /^["”«]?[\p{Lu}\d]/u.test(title.slice(length));
  return isField
    ? { fields: [{ kind: 'number', value: label.value, shape: 'label', setting: 'sign', needs: 0 }], length }
    : null;
}

const fieldsOf = ({ start, end }: OpenRow): Field[] => [...start.fields, ...end.fields];

/** The document's number comes first, and that of its case second. */
const numbersOf = (row: OpenRow): Field[] =>
  fieldsOf(row)
    .filter(({ kind }) => kind === 'reference')
    .sort((a, b) => Number(a.setting === 'brackets') - Number(b.setting === 'brackets'));

function entryOf(row: OpenRow, caseShapes: ReadonlySet<string>): AttachmentEntry | null {
  const { title, wording } = row;
  if (!isName(title, wording)) return null;
  const value = (kind: Field['kind']): string | null => fieldsOf(row).find((each) => each.kind === kind)?.value ?? null;
  const [first, second] = numbersOf(row);
  const isCase = !second && first?.setting === 'brackets' && caseShapes.has(first.shape);
  const number = value('number') ?? labelOf(title, wording)?.value ?? null;
  const isClosed = value('closed') !== null || isMarkedClosed(row);
  const access = isClosed ? false : value('open') === null ? null : true;
  return {
    ...hull([row.span]),
    number,
    name: titleSpans(row),
    reference: isCase ? null : (first?.value ?? null),
    caseNumber: value('case') ?? (isCase ? first : second)?.value ?? null,
    public: access,
    pages: Number(value('pages')) || null,
    item: value('item'),
    marked:
      number !== null ||
      value('open') !== null ||
      value('closed') !== null ||
      first !== undefined ||
      fileNameOf(title) !== null,
  };
}

/** "Confidential Legal Opinion" keeps its first word, and is closed. So is a row with the note "Exempt under section 12". */
function isMarkedClosed({ title, notes, wording }: OpenRow): boolean {
  const { access, closedTitles } = attachmentMatchers(wording.lexicon);
  const opening = startsWithPhrase(closedTitles, wording.fold(title));
  return (
    (opening !== null && /^(?: ?[\p{Lu}\d]| ?[-–:_]|$)/u.test(title.slice(opening.end))) ||
    leadingEdge(title, wording)?.fields.some(({ kind, needs }) => kind === 'closed' && needs <= 2) === true ||
    notes.some((note) => startsWithPhrase(access, wording.fold(note))?.meaning === false)
  );
}

function isName(text: string, { lexicon, fold }: Wording): boolean {
  const plain = fold(text).replace(/[.\s]{1,4}$/u, '');
  if (!/[\p{L}\d]{2}/u.test(text) || wholeIn(attachmentMatchers(lexicon).access, plain)) return false;
  const denials = findPhrases(attachmentMatchers(lexicon).notListed, plain);
  if (denials.some(({ start, end }) => start <= 1 && end >= plain.length - 2)) return false;
  return !lexicon.language.general.none.includes(plain);
}

/** "0 attachments", "2 attachments, of which 1 is new": a folded line that only counts them. */
export function isCount(line: string, lexicon: Lexicon): boolean {
  const [, noun = ''] = /^\d{1,2} (\p{L}{3,20})(?:[.:]?$|, \p{L})/u.exec(line) ?? [];
  const { nouns, labels } = attachmentMatchers(lexicon);
  return [nouns, labels].some((words) => wholeIn(words, noun));
}
