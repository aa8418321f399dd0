// Dutch, put together from its files.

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

export const dutch: Language = {
  code: 'nl',
  name: 'Dutch',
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
