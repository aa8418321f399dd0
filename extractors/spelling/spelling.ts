// Corrects the errors that recur in the OCR of a document, and marks the pages whose text is poor.
import type { PageModel, Word } from '#schemas/pages.ts';
import { keepsClosureWords } from './closure-words.ts';
import { confusionRates, evidenceOf } from './confusions.ts';
import type { WordLists } from './dictionary.ts';
import { restoredStops, stopEvidenceOf } from './full-stops.ts';
import { correctedListMarks } from './list-marks.ts';
import { type Respeller, respellerOf } from './misread-letters.ts';
import { ownWordsOf } from './own-words.ts';
import { isPoor } from './poor-text.ts';
import { type ScannedPage, scannedPageReader } from './scanned-pages.ts';
import { withSplitWordsJoined } from './split-words.ts';
import { correcting, learning } from './thresholds.ts';
import { withDoubleL } from './titles.ts';
import { isLowercase, type Token } from './tokens.ts';

/** What may be corrected on a page. Only pages that are kept from earlier releases have other rules than `words`. */
export type SpellingRules = 'words' | 'words and names' | 'none';

/** `pages` are all pages of a document. Those without OCR are returned as they are. */
export function withSpellingChecked(
  pages: readonly PageModel[],
  lists: WordLists,
  rulesOf: (page: PageModel) => SpellingRules = () => 'words',
): PageModel[] {
  const scanned = pages
    .map(scannedPageReader(pages, lists))
    .map((one) => (rulesOf(one.page) === 'none' ? one : withSplitWordsJoined(one)));
  const own = ownWordsOf(scanned);
  const evidence = scanned.map((one) => ({ one, ...evidenceOf(one, own), ...stopEvidenceOf(one, own) }));
  return evidence.map((ofPage, index) => {
    const { one } = ofPage;
    const { tokens, dictionary } = one;
    const rules = rulesOf(one.page);
    if (tokens.length === 0 || rules === 'none') return corrected(one, []);
    // A volume may have been written on several typewriters.
    const around = evidence.slice(Math.max(0, index - learning.pagesAround), index + learning.pagesAround + 1);
    const respelled: Respeller = dictionary
      ? respellerOf(tokens, { dictionary, own, rates: confusionRates(ofPage, around), keepsNames: rules === 'words' })
      : (text) => text;
    const stops = restoredStops(one, ofPage, around, own, respelled);
    const marks = correctedListMarks(tokens);
    const texts = respelledTexts(tokens, respelled).map(
      (text, at) => marks.get(at) ?? stops.get(at) ?? withDoubleL(text),
    );
    return corrected(one, texts);
  });
}

/** The halves of a hyphenated word are corrected as one word. */
function respelledTexts(tokens: readonly Token[], respelled: Respeller): string[] {
  const cores = tokens.map(({ core, isHalf }, at) => (isHalf ? core : respelled(core, at)));
  for (const [at, { core, isHalf, endsLine }] of tokens.entries()) {
    const rest = tokens[at + 1]?.core;
    if (!isHalf || !endsLine || rest === undefined || !isLowercase(rest)) continue;
    const whole = respelled(core + rest, at);
    if (whole.length === core.length + rest.length)
      cores.splice(at, 2, whole.slice(0, core.length), whole.slice(core.length));
  }
  return tokens.map(({ before, after }, at) => before + cores[at] + after);
}

function corrected(scanned: ScannedPage, texts: readonly string[]): PageModel {
  const { page, tokens, dictionary } = scanned;
  const changed = new Map<Word, Word>();
  for (const [at, { word }] of tokens.entries()) {
    const text = texts[at] ?? word.text;
    if (text === word.text || (dictionary && !keepsClosureWords(word.text, text, dictionary.lexicon))) continue;
    // A word of a text layer gets no confidence, which would make it count as one of our OCR.
    const lowered = word.confidence !== undefined && { confidence: Math.min(word.confidence, correcting.confidence) };
    changed.set(word, { ...word, text, readAs: word.readAs ?? word.text, ...lowered });
  }
  const result = changed.size === 0 ? page : { ...page, words: page.words.map((word) => changed.get(word) ?? word) };
  return isPoor(scanned, changed) ? { ...result, poorText: true } : result;
}
