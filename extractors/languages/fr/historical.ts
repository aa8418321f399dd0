// The spellings and date forms of older French minutes.
import type { HistoricalWords } from '../historical-words.ts';

export const historical: HistoricalWords = {
  until: 1850,
  markers: ['étoient', 'étoit'],
  spellings: { oi: 'ai' },
  words: {},
  days: 'premier',
  dateFillers: "l'an|le|jour|du|mois|de",
};
