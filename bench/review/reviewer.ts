// A scripted reviewer who knows the gold record, works from top to bottom and takes the cheapest way to each change.
//
//   to a fact       J or K per row, or N per doubt; Esc first if the focus is in the text
//   select text     F, the first letters, an arrow per earlier match and Enter; or T and an arrow per line and word.
//                   Then . or P if that gives the text, or else Shift and an arrow per line or word.
//   add, delete     one key; neighbouring names are added with one selection
//   set values      E, Tab per field, one key per value, Enter
//   finish          R, Back, J, Enter
//
// The one-key commands add: Y on a suggestion, a digit for a common value, the same digit once for neighbouring rows,
// and Shift+R to finish. Reading, scrolling and waiting cost nothing.
import { choicesOf } from '#apps/review/document/facts/choices.ts';
import { type Fact, isPassage, needsCheck, startOf } from '#apps/review/document/facts/facts.ts';
import { type IndexedText, occurrences, unitAt } from '#apps/review/document/pages/selection.ts';
import { minSimilarity, tokenF1 } from '#evaluation/wording.ts';
import { indexAfter } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import type { Task } from './tasks.ts';

export interface CostModel {
  /** The cost of typing a phrase of this length. */
  readonly typing: (letters: number) => number;
  /** The cost of a click on any row, or a drag over any text. */
  readonly pointing: number;
}

export interface Session {
  readonly rows: readonly Fact[];
  readonly text: IndexedText;
  readonly model: CostModel;
  readonly hasOneKeyCommands: boolean;
}

/** Characters between two names of one list. */
const maxNameGap = 6;
/** Letters that are tried for finding a text. */
const maxTyped = 25;

export function countActions(tasks: readonly Task[], session: Session): number {
  const { rows, model, hasOneKeyCommands } = session;
  const isDoubt = rows.map(
    (row) => needsCheck(row) && (hasOneKeyCommands || row.issue?.severity !== 'info' || isPassage(row)),
  );
  const indexOf = (key: string): number => rows.findIndex((row) => row.key === key);
  const placeOf = (task: Task): number => (task.op === 'add' ? rowBefore(task.wanted, rows) + 0.5 : indexOf(task.key));
  let at = { row: -1, offset: 0, isInText: false };
  const reach = (row: number): number =>
    Math.min(model.pointing, Number(at.isInText && row === at.row) + stepsTo(at.row, row, isDoubt));
  const goTo = (row: number): void => {
    const fact = rows[row];
    at = { row, offset: fact ? Math.max(0, startOf(fact)) : at.offset, isInText: false };
  };
  const ordered = tasks.toSorted((a, b) => placeOf(a) - placeOf(b) || offsetOf(a) - offsetOf(b));
  let total = hasOneKeyCommands ? 1 : model.pointing === Infinity ? 4 : 3;
  for (let i = 0; i < ordered.length; i++) {
    const [last, task] = [ordered[i - 1], ordered[i]];
    if (task?.op === 'add') {
      const run = nameRun(ordered.slice(i));
      const span = { start: task.span.start, end: run.at(-1)?.span.end ?? task.span.end };
      const selecting = Math.min(model.pointing, selectionCost(span, at, session)) + 1;
      // Of several names, the last is selected once they are added.
      const walking = run.length - 1 - run.findIndex(({ values }) => Object.keys(values).length > 0);
      const setting = run.reduce(
        (sum, each, k) =>
          sum + (isRepeated(each, run[k - 1], session) ? 0 : valueCost(each.wanted, each.values, session)),
        walking < run.length ? walking : 0,
      );
      const [offer] = task.offers
        .filter(({ key }) => indexOf(key) >= 0)
        .map(({ key, values }) => {
          const cost = valueCost(task.wanted, values, session);
          // A digit accepts a suggestion too.
          return { row: indexOf(key), cost: reach(indexOf(key)) + cost + Number(cost !== 1), advances: cost === 0 };
        });
      if (offer && offer.cost <= (selecting + setting) / run.length) {
        total += offer.cost;
        const next = hasOneKeyCommands && offer.advances ? isDoubt.indexOf(true, offer.row + 1) : -1;
        goTo(next < 0 ? offer.row : next);
      } else {
        total += selecting + setting;
        i += run.length - 1;
        at = { row: Math.floor(placeOf(task)), offset: span.end - 1, isInText: true };
      }
    } else if (task) {
      const row = indexOf(task.key);
      const fact = rows[row];
      const isExtended = row === at.row + 1 && last?.op === 'set' && isRepeated(task, last, session);
      total +=
        reach(row) + (task.op === 'delete' ? 1 : isExtended || !fact ? 0 : valueCost(fact, task.values, session));
      goTo(task.op === 'delete' ? row + 1 : row);
    }
  }
  return total;
}

type Addition = Extract<Task, { op: 'add' }>;

const offsetOf = (task: Task): number => (task.op === 'add' ? task.span.start : 0);

function isRepeated(task: Task, last: Task | undefined, { hasOneKeyCommands }: Session): boolean {
  if (!hasOneKeyCommands || task.op === 'delete' || !last || last.op === 'delete') return false;
  return JSON.stringify(task.values) === JSON.stringify(last.values);
}

/** The first task, and the names that follow it in the same list. */
function nameRun(tasks: readonly Task[]): Addition[] {
  const run: Addition[] = [];
  for (const task of tasks) {
    const last = run.at(-1);
    if (task.op !== 'add') break;
    const isNeighbour = task.wanted.kind === 'attendee' && last?.wanted.kind === 'attendee';
    if (last && !(isNeighbour && Math.abs(task.span.start - last.span.end) <= maxNameGap)) break;
    run.push(task);
  }
  return run;
}

function rowBefore(wanted: Fact, rows: readonly Fact[]): number {
  if (wanted.group === 'meeting') return rows.findIndex(({ kind }) => kind === wanted.kind);
  const isEarlier = ({ group }: Fact): boolean =>
    group === 'meeting' || (group === 'attendance' && wanted.group !== 'attendance');
  return rows.findLastIndex(
    (row) => isEarlier(row) || (row.group === wanted.group && !row.issue && startOf(row) < startOf(wanted)),
  );
}

/** Rows one by one, or from doubt to doubt and then row by row. */
function stepsTo(from: number, to: number, isDoubt: readonly boolean[]): number {
  const direction = Math.sign(to - from);
  let [best, jumps] = [Math.abs(to - from), 0];
  for (let row = from + direction; direction !== 0 && row >= 0 && row < isDoubt.length; row += direction)
    if (isDoubt[row]) best = Math.min(best, ++jumps + Math.abs(to - row));
  return best;
}

function valueCost({ kind, values: all = {} }: Fact, values: FactValues, { hasOneKeyCommands }: Session): number {
  const digits = hasOneKeyCommands ? (choicesOf[kind] ?? []).map((choice) => JSON.stringify(choice)) : [];
  const changes = Object.entries(values);
  if (changes.every(([field, value]) => digits.includes(JSON.stringify({ [field]: value })))) return changes.length;
  const tabs = Math.max(...changes.map(([field]) => Object.keys(all).indexOf(field)));
  return 1 + tabs + changes.length + 1;
}

function selectionCost(span: Span, at: { offset: number; isInText: boolean }, { text, model }: Session): number {
  const slice = (start: number, end: number): string => text.text.slice(start, end);
  const wanted = slice(span.start, span.end);
  const isEnough = ({ start, end }: Span): boolean => tokenF1(slice(start, end), wanted) >= minSimilarity.same;
  const words = (start: number, end: number): number => slice(start, end).split(/\s+/u).filter(Boolean).length;
  const lineOf = (offset: number): number => indexAfter(text.lines, offset);
  const [line, lastLine] = [unitAt(text, 'line', span.start), unitAt(text, 'line', span.end - 1)];
  const isUnit = (['sentence', 'paragraph'] as const).some((unit) => isEnough(unitAt(text, unit, span.start)));
  const byLines = lineOf(span.end - 1) - lineOf(span.start) + 1 + words(span.end, lastLine.end);
  const extending = Math.min(isUnit ? 1 : Infinity, words(span.start, span.end) - 1, byLines);
  const lines = Number(!at.isInText) + Math.abs(lineOf(span.start) - lineOf(at.offset));
  const inLine = isEnough(line)
    ? 0
    : isUnit && line.start >= span.start
      ? 1
      : 1 + words(line.start, span.start) + extending;
  const finding = Array.from({ length: Math.min(maxTyped, wanted.length) }, (_, i) => {
    const earlier = occurrences(slice(0, span.start), wanted.slice(0, i + 1)).length;
    const rest = isEnough({ start: span.start, end: span.start + i + 1 }) && !/\S/u.test(wanted.charAt(i + 1));
    return 2 + model.typing(i + 1) + earlier + (rest ? 0 : Math.max(1, extending));
  });
  const typingAll = 2 + model.typing(wanted.length) + occurrences(slice(0, span.start), wanted).length;
  return Math.min(lines + inLine, typingAll, ...finding);
}
