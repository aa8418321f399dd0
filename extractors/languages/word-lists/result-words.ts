// The schema of results.yaml: the result of a motion, and the items that it covers.
import * as z from 'zod';

import { phrases, rows } from './list-schemas.ts';

/** `lost`: voted down. `short`: missed a required majority. `casting-*`: the chair broke a tie. */
const ruling = z.enum(['lost', 'short', 'unseconded', 'withdrawn', 'casting-against', 'casting-for']);
export type Ruling = z.infer<typeof ruling>;

/** `2/3` */
const fraction = z
  .string()
  .regex(/^[1-9]\/[1-9]$/u, 'must be a fraction such as 2/3')
  .transform((text) => Number(text[0]) / Number(text[2]));

export const resultWords = z.strictObject({
  /** Statements that settle the motion before them. The first matching row wins. */
  rulings: rows(ruling),
  /** Required majorities, by share of the votes cast. */
  thresholds: rows(fraction),
  /** Result words that state no result, in languages where the forms coincide: "be approved", "falls within". */
  wordings: phrases.exactOptional(),
  /** Amendments and counter-proposals, whose defeat does not reject the main motion. */
  amendments: phrases,
  /** Motions that take the place of the main motion if they are carried. */
  substitutes: phrases,
  /** Names of the main motion that tell it from its amendments: "the original motion". */
  mainMotions: phrases,
  /** Motions to take a vote again, whose second result replaces the first. */
  reconsidering: phrases,
  /** How the `rulings` name a motion. */
  shortSubject: z.string(),
  /** How a sentence opens if its subject words a motion: "A motion to". Its verb may then be that of a ruling. */
  longSubjects: phrases,
  /** The verb of such a sentence if the motion was carried: "was approved". */
  carriedVerbs: phrases,
  /** Words that open a clause with a subject of its own, besides the `relatives` of attendance.yaml. */
  clauses: phrases,
  /** Words that make a sentence hypothetical: "if". */
  conditions: phrases,
  /** Words that negate an approval next to them: "could not agree". */
  negations: phrases,
  /** Words that report a disagreement, so that the sentence is not a resolution. */
  disagreement: phrases,
  /** A recommendation addressed to another body, which outranks the outcome words after it. */
  addressed: phrases,
  /** Past tense forms, which report an adoption instead of wording a motion. */
  past: phrases,
  /** Verb forms of an operative resolution, which orders something instead of reporting it: "shall", "købes". */
  operative: phrases,
  /** The same at the start of the text: "to buy …", "att …". */
  operativeOpenings: phrases,
  /** Words before item numbers in running text, singular and plural. */
  itemWords: phrases,
  /** Words between the ends of a range. */
  through: phrases,
  /** Words before the items that a vote does not cover. */
  except: phrases,
  /** Names of a list of matters that one motion decides. */
  consentLists: phrases,
  /** How an agenda system opens the line that gives a matter's result, if that is more than a bare "Approved". */
  resultLines: phrases.exactOptional(),
  /** Motions that put items on a consent list or take them off it, and decide none of them. */
  arranging: phrases.exactOptional(),
  /** The approval of a whole consent list, followed by a remark on some of its items. */
  qualified: phrases.exactOptional(),
  /** Words for taking an item out of a consent block. */
  pulled: phrases,
  /** Motions on how the meeting proceeds, whose result is not that of the item. */
  procedural: phrases,
  /** What a body may decide to do with a matter, which is then the outcome: "agreed [to defer]". */
  effects: rows(z.enum(['postponed', 'rejected', 'recommended', 'referred'])),
  /** Negations that approve: "no objection". */
  unopposed: phrases,
  /** Words by which a person takes on a task, where a body decides in the same words: "agreed to". */
  undertakings: phrases.exactOptional(),
  /** Words that make the subject of those a group, and the article before the name of one. */
  collectives: phrases.exactOptional(),
  /** The end of a motion that leaves its matter to the sentence before: "that the bill be paid". */
  unnamedMatters: phrases.exactOptional(),
  /** Stems, one of which a text needs in order to have the outcome. They are too broad to state it. */
  grounds: rows(z.enum(['rejected', 'withdrawn', 'postponed', 'elected'])),
});
