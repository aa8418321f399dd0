// Compiles the attachment vocabulary of a language into phrase matchers.

import { fold } from '#extractors/text/folding.ts';
import { type PhraseMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { perLexicon } from '../lexicon.ts';
import type { AttachmentWords } from '../word-lists/attachment-words.ts';

export interface AttachmentMatchers {
  /** Labels that open a list of attachments. */
  readonly labels: PhraseMatcher<'label'>;
  readonly nouns: PhraseMatcher<'noun'>;
  /** Access words, with whether the public may read. */
  readonly access: PhraseMatcher<boolean>;
  readonly closedTitles: PhraseMatcher<'closed'>;
  readonly items: PhraseMatcher<'item'>;
  readonly titleHeads: PhraseMatcher<'title'>;
  readonly columnHeads: PhraseMatcher<'label'>;
  readonly notListed: PhraseMatcher<'none'>;
  readonly references: PhraseMatcher<'reference'>;
  readonly attached: PhraseMatcher<'behind' | 'before' | 'pointer' | 'mention'>;
  readonly bracketed: PhraseMatcher<'before'>;
  readonly elsewhere: PhraseMatcher<'elsewhere'>;
  readonly negations: PhraseMatcher<'not'>;
  readonly verbs: PhraseMatcher<'verb'>;
  readonly actives: PhraseMatcher<'active'>;
  readonly stops: PhraseMatcher<'stop'>;
  readonly makers: PhraseMatcher<'maker'>;
  readonly lead: PhraseMatcher<'lead'>;
  readonly articles: PhraseMatcher<'article'>;
  readonly joining: PhraseMatcher<'joining'>;
  readonly pages: PhraseMatcher<'pages'>;
  readonly pronouns: ReadonlySet<string>;
}

export const attachmentMatchers = perLexicon(({ language }): AttachmentMatchers => {
  const words: AttachmentWords = language.attachments;
  const matcher = <T>(meaning: T, phrases: readonly string[]) => phraseMatcher<T>([[meaning, phrases]]);
  return {
    labels: matcher(
      'label',
      language.sections.labels.flatMap(([role, phrases]) => (role === 'attachments' ? phrases : [])),
    ),
    nouns: matcher('noun', words.nouns),
    access: phraseMatcher<boolean>([
      [false, words.closed],
      [true, words.open],
    ]),
    closedTitles: matcher('closed', words.closedTitles ?? words.closed),
    items: matcher('item', words.items),
    titleHeads: matcher('title', words.titleHeads),
    columnHeads: matcher('label', words.columnHeads),
    notListed: matcher('none', words.notListed),
    references: matcher('reference', language.items.referenceLabels),
    attached: phraseMatcher<'behind' | 'before' | 'pointer' | 'mention'>([
      ['pointer', words.pointers],
      ['behind', words.attachedBefore],
      ['before', words.attached],
      ['mention', words.mentions.map((phrase) => phrase.replace(/ #$/u, ' (#|a|b|c|d|e|f)'))],
    ]),
    bracketed: matcher('before', words.bracketed),
    elsewhere: matcher('elsewhere', words.elsewhere),
    negations: matcher('not', words.negations),
    verbs: matcher('verb', words.verbs),
    actives: matcher('active', words.actives),
    stops: matcher('stop', words.stops),
    makers: matcher('maker', words.makers),
    lead: matcher('lead', words.lead),
    articles: matcher('article', words.articles),
    joining: matcher('joining', words.joining),
    pages: matcher('pages', words.pages),
    pronouns: new Set(words.pronouns.map(fold)),
  };
});
