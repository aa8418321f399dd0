// Finds the items that are withheld for their wording alone, and names that wording so that it can be compared.
//
//   Contract with the Confidential Shredding Company, 2019   →   "Confidential Shredding Company"
import { hash } from 'node:crypto';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import { isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { wordsOf } from '../look-alikes/wording.ts';
import { textOfItem } from './item-text.ts';

/** The span is the whole text of the item. */
export interface ClosedPlace extends Span {
  /** It changes with the text, and with what withholds the item. */
  readonly id: string;
  readonly item: string;
  /** The same for all items that are withheld by the same wordings, and by no other. */
  readonly prompt: string;
  readonly words: readonly string[];
}

/** Words from the start of the closing phrase. They tell its uses apart, but leave out the subject that follows. */
const comparedWords = 4;
const leadingWords = new RegExp(String.raw`\p{L}{2,60}(?:[ \t\n'’-]{1,3}\p{L}{1,60}){0,${comparedWords - 1}}`, 'u');

const digest = (...parts: unknown[]): string => hash('sha256', JSON.stringify(parts)).slice(0, 16);

/**
 * None in a reviewed meeting, or where the closure covers the whole document. None in an approved meeting either, because
 * its appendices would go on the website with its last withheld item. `text` is the canonical text.
 */
export function closedPlaces(record: MinutesRecord, text: string): ClosedPlace[] {
  const { closures = [], review } = record;
  const isSettled = review?.status === 'reviewed' || review?.clearance !== undefined;
  if (closures.length === 0 || isSettled || isClosedDocument(record, closures)) return [];
  const closed = new Set(closures.flatMap(({ items }) => items));
  const unmarked = {
    ...record,
    items: record.items.map((item) => (closed.has(item.id) ? { ...item, public: null } : item)),
  };
  const markedThemselves = withheldItems(unmarked, []);
  const causes = closures.map((closure) => ({
    items: withheldItems(unmarked, [closure]),
    words: closingWords(closure, text, record.language),
  }));
  return record.items.flatMap((item) => {
    const own = causes.filter(({ items }) => items.has(item.id)).map(({ words }) => words);
    if (own.length === 0 || own.includes('') || markedThemselves.has(item.id) || item.evidence.length === 0) return [];
    const byWording = new Map(own.map((words) => [wordsOf(words).join(' '), words]));
    const prompt = digest('closure', [...byWording.keys()].sort());
    const span = textOfItem(record, item, text);
    const id = digest(prompt, record.id, record.extraction.textSha256, item.id, span);
    return { id, item: item.id, prompt, words: [...byWording.values()], ...span };
  });
}

/** Empty for a closure without wording, such as one that a person has made. */
function closingWords({ evidence }: Closure, text: string, language: string): string {
  const printed = evidence.map((line) => sliceOf(text, line)).join(' ');
  const at = (signalOf(printed, language, 'text') ?? signalOf(printed, language, 'title'))?.at ?? 0;
  return leadingWords.exec(printed.slice(at))?.[0] ?? '';
}
