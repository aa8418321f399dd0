// Detects notes on the approval or signing of the minutes themselves, which are not decisions.
//
//   Approved November 4, 2019        Godkendt: Ann Ek, dirigent        These minutes were approved on July 12, 2016.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { listMatcher } from '../../text/phrases/matcher.ts';

/** Words for minutes and similar documents. */
export const minutesMatcher = perLexicon(({ language }: Lexicon) => listMatcher(language.decisions.papers));
