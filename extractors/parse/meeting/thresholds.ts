// The numbers that the meeting's facts rest on, each with its unit and its reason.

/** Strengths are raw confidences 0..1 of a single printed place; several places of one value add up (see claims.ts). */
export const meetingThresholds = {
  /** Lines of the head that may be title block: longer heads are lists of people. */
  titleLines: 30,
  /** Lines of the head looked at in all. */
  headLines: 80,
  /** Blocks above the list of attendees that may be the heading. */
  headingBlocks: 12,
  /** Lines looked at from the top of the paper even where the first item starts higher. */
  topLines: 6,
  /** Characters of an opening or closing passage of an item that may tell of the meeting's start or end. */
  passageChars: 2_500,
  /** Items from the top that may hold the call to order. */
  openingItems: 3,
  /** Items from the end that may hold the adjournment. */
  closingItems: 3,
  /** Different running lines looked at. */
  runningLines: 8,
  /** Characters before a date in which a word such as "approved" or "next" claims it. */
  dateContext: 70,
  /** Minutes that a meeting may be called to order after the time for which it was announced. */
  lateMinutes: 30,
  /** An earlier time without a leading zero is on a twelve-hour clock. */
  earliestTime: '06:00',
  /** Hours that a meeting may last. */
  longestHours: 10,
  /** Characters before a name in which the words for minutes or meeting introduce it. */
  introductionChars: 40,
  /** Lines whose feet are at most this far apart, in font sizes, stand beside each other. */
  besideEm: 0.6,
  /** A value behind a label is at most this long, in characters. */
  valueChars: 220,
  /** A block longer than this, in characters, is running text and no part of the title block. */
  titleBlockChars: 170,
  /** A line this long or longer, in characters, is running text and no title line. */
  titleLineChars: 140,
  /** Places looked at where a name is printed again. */
  namePlaces: 60,
  /** Words of a name at most. */
  nameWords: 14,
  strength: {
    label: 0.85,
    /** A name behind "minutes of the": letterheads name other bodies, too. */
    introduced: 0.86,
    titleLine: 0.78,
    nearTitle: 0.7,
    headLine: 0.5,
    sentence: 0.72,
    running: 0.55,
    decisionLabel: 0.5,
    /** A line above a decision that names body and day: deadlines and letters are dated in the text, too. */
    meetingLine: 0.6,
    certificate: 0.35,
    attribute: 0.3,
    inferredYear: 0.35,
  },
  /** Factor on an organisation named in the place field: it may only be the host. */
  venue: 0.4,
  /** Factor on a sentence below the head, or on a later date of one place: it may tell of other meetings. */
  below: 0.6,
  /** Factor on a date in a short form, which may be an ordinary number. */
  shortDate: 0.8,
  /** Factor on a date whose printed weekday is not its weekday: misprints happen, stale dates too. */
  wrongWeekday: 0.8,
  /** A second date at least this strong, as a share of the first, is worth a person's look. */
  rival: 0.75,
} as const;
