// Norwegian, put together from its files.

import type { Language } from '../language.ts';
import { access } from './access.ts';
import { attachments } from './attachments.ts';
import { attendance } from './attendance.ts';
import { decisions } from './decisions.ts';
import { details } from './details.ts';
import { general } from './general.ts';
import { handling } from './handling.ts';
import { historical } from './historical.ts';
import { items } from './items.ts';
import { meeting } from './meeting.ts';
import { results } from './results.ts';
import { sections } from './sections.ts';
import { votes } from './votes.ts';

/** Bokmål and nynorsk together: papers mix them, and the words of one are seldom words of the other. */
export const norwegian: Language = {
  code: 'no',
  name: 'Norwegian',
  general,
  meeting,
  attendance,
  items,
  sections,
  decisions,
  details,
  votes,
  results,
  attachments,
  handling,
  historical,
  access,
};
