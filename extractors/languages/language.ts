// The word lists of one language that extraction reads.
import type * as z from 'zod';
import { accessWords } from './word-lists/access-words.ts';
import { attachmentWords } from './word-lists/attachment-words.ts';
import { attendanceWords } from './word-lists/attendance-words.ts';
import { decisionWords } from './word-lists/decision-words.ts';
import { detailWords } from './word-lists/detail-words.ts';
import { effectWords } from './word-lists/effect-words.ts';
import { generalWords } from './word-lists/general-words.ts';
import { handlingWords } from './word-lists/handling-words.ts';
import { historicalWords } from './word-lists/historical-words.ts';
import { itemWords } from './word-lists/item-words.ts';
import { kindWords } from './word-lists/kind-words.ts';
import { meetingWords } from './word-lists/meeting-words.ts';
import { payeeWords } from './word-lists/payee-words.ts';
import { presenceWords } from './word-lists/presence-words.ts';
import { privacyWords } from './word-lists/privacy-words.ts';
import { procedureWords } from './word-lists/procedure-words.ts';
import { regionWords } from './word-lists/region-words.ts';
import { repeatWords } from './word-lists/repeat-words.ts';
import { resultWords } from './word-lists/result-words.ts';
import { sectionWords } from './word-lists/section-words.ts';
import { sumWords } from './word-lists/sum-words.ts';
import { voteWords } from './word-lists/vote-words.ts';
import { webWords } from './word-lists/web-words.ts';

/** By the name of their file in `languages/CODE`. */
export const wordListSchemas = {
  general: generalWords,
  meeting: meetingWords,
  attendance: attendanceWords,
  presence: presenceWords,
  items: itemWords,
  kinds: kindWords,
  sections: sectionWords,
  decisions: decisionWords,
  details: detailWords,
  sums: sumWords,
  repeats: repeatWords,
  procedure: procedureWords,
  effects: effectWords,
  payees: payeeWords,
  votes: voteWords,
  results: resultWords,
  attachments: attachmentWords,
  handling: handlingWords,
  regions: regionWords,
  historical: historicalWords,
  access: accessWords,
  privacy: privacyWords,
  web: webWords,
};

type WordLists = { readonly [Name in keyof typeof wordListSchemas]: z.infer<(typeof wordListSchemas)[Name]> };

export interface Language extends WordLists {
  /** BCP 47. */
  readonly code: string;
  readonly name: string;
}
