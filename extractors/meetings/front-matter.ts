// Finds what belongs to a volume and to none of its meetings: its cover, preface, indexes and publisher's notices.
import { fallbackLexicon } from '../languages/languages.ts';
import { perLexicon } from '../languages/lexicon.ts';
import { findPhrases, listMatcher } from '../text/phrases/matcher.ts';
import { datesIn, isAttendance, isClosing, isEmphasised, isIndex, isProse, itemNumber, mentions } from './cues.ts';
import { formulaAt, headingStart, similarity } from './formulas.ts';
import { rowsAbove } from './model/opening-features.ts';
import { cuesAt, hasCue, isSignatureLine } from './model/row-cues.ts';
import { foldedText, type RowText, type TextRow } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

const heldMatcher = perLexicon(({ language }) => listMatcher(language.items.held));

/** The index of the first row after the cover and index; 0 if there are none, or nothing else. */
export function frontMatterEnd(text: RowText): number {
  const { rows, lexicon } = text;
  for (let at = 0; at < rows.length;) {
    const page = rows.slice(at, rows[at]?.pageEnd);
    if (!isCover(text, page) && !isIndex(page, lexicon))
      return at > 0 && datesIn(page.slice(0, t.letterheadRows + t.headerRows), lexicon).length > 0 ? at : 0;
    at += page.length;
  }
  return 0;
}

/**
 * The index of the first row that is worded like the opening at the row `second` of `next`, or 0 unless a preface is
 * above it. What is above an opening with a letterhead may be just that.
 */
export function prefaceEnd(text: RowText, next: RowText, second: number): number {
  const usual = [0, 1, 2].flatMap((i) => formulaAt(next, second + i) ?? []).filter(({ date }) => date);
  const first = text.rows.findIndex((_, at) => {
    const formula = formulaAt(text, at);
    return formula && usual.some((other) => similarity(formula, other) >= t.formulaSimilarity);
  });
  const end = first > 0 ? headingStart(text, first) : 0;
  return text.rows.slice(0, end).filter(isProse).length >= t.sentences && !recordsMeeting(text, 0, end) ? end : 0;
}

/** The index of the first row of a licence, or of a list of meetings at the end. Without its heading that could be a calendar. */
export function backMatterStart({ rows, lexicon }: RowText): number {
  const marks = fallbackLexicon.language.items.endMarks;
  const licence = rows.findIndex(({ folded }) =>
    marks.some((mark) => folded.replace(/^\W{1,9}/u, '').startsWith(mark)),
  );
  if (licence > 0) return licence;
  for (let end = rows.length; end > 0;) {
    const start = rows[end - 1]?.pageStart ?? 0;
    const page = rows.slice(start, end);
    if (start === 0 || !isIndex(page, lexicon)) break;
    if (mentions('index', foldedText(page.slice(0, t.edgeRows)), lexicon)) return start;
    end = start;
  }
  return rows.length;
}

/** The cover of a meeting has its date. That of a volume has none, or a period. */
export function isCover({ lexicon }: RowText, page: readonly TextRow[]): boolean {
  if (page.length > t.headerRows) return false;
  if (
    page.some(
      (row) => isProse(row) || isAttendance(row, lexicon) || isClosing(row, lexicon) || itemNumber(row, lexicon) === 1,
    )
  )
    return false;
  return datesIn(page, lexicon).length === 0 || page.some((row) => new Set(datesIn([row], lexicon)).size > 1);
}

/** Whether the rows are minutes or the end of some, unlike a title page, a preface or a publisher's notice. */
export function recordsMeeting(text: RowText, from: number, to: number): boolean {
  const { rows, lexicon } = text;
  if (to - from > t.searchRows) return true;
  const own = rows.slice(from, to);
  const count = (...cues: string[]): number => own.filter((_, i) => hasCue(text, from + i, ...cues)).length;
  if (count('attendance', 'presence', 'adjourned', 'signatures') > 0) return true;
  const ending = rowsAbove(text, to).filter((at) => at >= from);
  const signers = ending.filter(
    (at) => cuesAt(text, at).cues.join() === 'names' && !rows.slice(at, at + 1).some(isEmphasised),
  );
  const isSigned = signers.length > 1 || ending.some((at) => isSignatureLine(text, at));
  const isWordedSo = findPhrases(heldMatcher(lexicon), foldedText(own)).length * t.openingRows > own.length;
  const hasSentence = own.some(({ printed }) => /(?: \p{Ll}{1,30}[,.]?){3}/u.test(printed));
  return signers.length > t.edgeRows || (hasSentence && (isSigned || isWordedSo || count('item 1', 'later item') > 1));
}

/** Whether the rows have any text of a meeting, unlike a cover or an index. */
export function hasProceedings({ rows, lexicon }: RowText, from: number, to: number): boolean {
  if (to - from > t.searchRows) return true;
  const own = rows.slice(from, to);
  const sentences = own.filter(isProse).length;
  return (
    sentences >= t.sentences ||
    (sentences > 0 && own.some((row) => itemNumber(row, lexicon) !== null)) ||
    own.some((row) => isAttendance(row, lexicon) || isClosing(row, lexicon))
  );
}
