// Compiles the case handling vocabulary of a language into phrase matchers.

import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { ActionLabel, HandlingWords, HistoryLabel } from '#extractors/languages/word-lists/handling-words.ts';
import { fold } from '#extractors/text/folding.ts';
import { type PhraseMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { ItemClassification } from '#schemas/record.ts';

export interface HandlingMatchers {
  readonly history: PhraseMatcher<HistoryLabel>;
  readonly referred: PhraseMatcher<'referred'>;
  readonly dateLinks: PhraseMatcher<'link'>;
  readonly actions: PhraseMatcher<ActionLabel>;
  readonly tasked: PhraseMatcher<'tasked' | 'taken'>;
  readonly deadlines: PhraseMatcher<'deadline'>;
  readonly assigning: PhraseMatcher<'assigning'>;
  readonly nothing: PhraseMatcher<'nothing'>;
  readonly nobody: ReadonlySet<string>;
  readonly itemWords: PhraseMatcher<'item'>;
  readonly ritual: PhraseMatcher<ItemClassification>;
  /** Marks of open (true) and closed (false) items. */
  readonly access: PhraseMatcher<boolean>;
  readonly offAgenda: PhraseMatcher<'off'>;
  readonly numberLabels: PhraseMatcher<'case' | 'reference'>;
}

export const handlingMatchers = perLexicon(({ language }): HandlingMatchers => {
  const words: HandlingWords = language.handling;
  const { items } = language;
  const matcher = <T>(meaning: T, phrases: readonly string[]) => phraseMatcher<T>([[meaning, phrases]]);
  return {
    history: phraseMatcher(words.history),
    referred: matcher('referred', words.referred),
    dateLinks: matcher('link', words.dateLinks),
    actions: phraseMatcher(words.actions),
    tasked: phraseMatcher<'tasked' | 'taken'>([
      ['tasked', words.tasked],
      ['taken', words.taken],
    ]),
    deadlines: matcher('deadline', words.deadlines),
    assigning: matcher('assigning', words.assigning),
    nothing: matcher('nothing', [...language.details.nothing, ...language.general.none]),
    nobody: new Set(words.nobody.map(fold)),
    itemWords: matcher('item', items.words),
    ritual: phraseMatcher(items.ritual),
    access: phraseMatcher<boolean>([
      [false, items.closed],
      [true, items.open],
    ]),
    offAgenda: matcher('off', items.offAgenda),
    numberLabels: phraseMatcher<'case' | 'reference'>([
      ['case', items.caseLabels],
      ['reference', items.referenceLabels],
    ]),
  };
});
