// The spellings and date forms of older Spanish minutes.
import type { HistoricalWords } from '../historical-words.ts';

export const historical: HistoricalWords = {
  until: 0,
  markers: [],
  spellings: {},
  words: {},
  days: 'primero',
  dateFillers: 'año|de|del|a|á|los|días|día|mes',
};
