// The spellings and date forms of older Finnish minutes.
import type { HistoricalWords } from '../historical-words.ts';

export const historical: HistoricalWords = {
  until: 1930,
  markers: ['owat', 'wuonna'],
  spellings: { w: 'v' },
  words: {},
  days: 'ensimmäisenä',
  dateFillers: 'vuonna|wuonna|v.|päivänä|päiwänä|p:nä|pnä|p.',
};
