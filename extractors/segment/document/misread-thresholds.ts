// When a recognised word may be held for another one: the measures of `misread-words.ts`.

/** When a recognised word may be held for another one. Confidences (0..1) are those of the recogniser for the whole word. */
export const misreadThresholds = {
  /** At this confidence and above a word is what it was read as: of words so sure next to none is misread. */
  sureWord: 0.93,
  /** Below it a word may also differ by letters that do not look alike. */
  doubtfulWord: 0.8,
  /** Letters of a word that may be meant for one that looks like it; a digit among the letters tells shorter ones as well. */
  shortWord: 5,
  /** … and of one that was hardly read: below this confidence. */
  shortestWord: 4,
  hardlyRead: 0.6,
  /** A word of the document itself is one that others may be meant for when it stands there so often without doubt. */
  ownWord: 2,
  /** Letters of a word that may differ so by one letter: among shorter ones too many are one letter apart. */
  slipWord: 7,
  /** Letters of a word that may differ by so many. */
  longWord: 11,
  slipsOfLong: 2,
} as const;
