// Compiles the words that tell minutes from papers.

import { perLexicon } from '#extractors/languages/lexicon.ts';
import { listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { DocumentKind } from '#schemas/record.ts';

/** A `notice` calls a meeting, whereas `agenda` may also head the list of items in minutes. */
export type Title = DocumentKind | 'notice';

/** Also as the end of a compound. */
const withCompounds = (phrases: readonly string[]): string[] => [
  ...phrases,
  ...phrases.filter((phrase) => /^\p{L}{4,20}$/u.test(phrase)).map((word) => `*${word}`),
];

export const kindMatchers = perLexicon(({ language: { attachments, items, kinds, meeting } }) => ({
  titles: phraseMatcher<Title>([
    ['notice', kinds.notices],
    ...items.kinds,
    ['minutes', kinds.minutes],
    ['other', kinds.papers],
  ]),
  /** Names of meetings and of the bodies that hold them. */
  meetings: listMatcher([
    ...withCompounds(meeting.meetings),
    ...meeting.names.flatMap(([role, phrases]) => (role === 'opens' || role === 'closes' ? [] : phrases)),
  ]),
  /** Words for a meeting, without the names of bodies. */
  sittings: listMatcher(withCompounds(meeting.meetings)),
  appendices: listMatcher(attachments.nouns),
  notes: listMatcher(kinds.notes),
  business: listMatcher(kinds.business),
  tasks: listMatcher([...kinds.business, ...kinds.tasks]),
  summons: listMatcher(kinds.summons),
  letters: listMatcher(kinds.letters),
  drafts: listMatcher(kinds.drafts),
  presence: listMatcher(kinds.presence),
  proceedings: listMatcher(kinds.proceedings),
  reported: listMatcher(kinds.reported),
  cancelled: listMatcher(kinds.cancelled),
  signatures: listMatcher(kinds.signatures),
  abbreviations: listMatcher(kinds.abbreviations),
}));
