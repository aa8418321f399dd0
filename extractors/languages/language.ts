// The word lists of one language that extraction reads.
import type * as z from 'zod';
import { accessWords } from './access-words.ts';
import { attachmentWords } from './attachment-words.ts';
import { attendanceWords } from './attendance-words.ts';
import { decisionWords } from './decision-words.ts';
import { detailWords } from './detail-words.ts';
import { generalWords } from './general-words.ts';
import { handlingWords } from './handling-words.ts';
import { historicalWords } from './historical-words.ts';
import { itemWords } from './item-words.ts';
import { meetingWords } from './meeting-words.ts';
import { presenceWords } from './presence-words.ts';
import { privacyWords } from './privacy-words.ts';
import { resultWords } from './result-words.ts';
import { sectionWords } from './section-words.ts';
import { voteWords } from './vote-words.ts';
import { webWords } from './web-words.ts';

/** By the name of their file in `languages/CODE`. */
export const wordListSchemas = {
  general: generalWords,
  meeting: meetingWords,
  attendance: attendanceWords,
  presence: presenceWords,
  items: itemWords,
  sections: sectionWords,
  decisions: decisionWords,
  details: detailWords,
  votes: voteWords,
  results: resultWords,
  attachments: attachmentWords,
  handling: handlingWords,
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
