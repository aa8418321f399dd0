// The shape of a language's words for the details of a decision. They locate no decision, and the tagger does not see them.
import type { AmountKind } from '../../schemas/record.ts';

type Phrases = readonly string[];

export interface DetailWords {
  /** Words with which a decision refers to the recommendation: "as recommended". */
  readonly recommendations: Phrases;
  /** The same for a motion or proposal: "the motion". */
  readonly motions: Phrases;
  /** Words that show that the motion is printed after the decision. */
  readonly following: Phrases;
  /** Words of a sentence that puts a motion: "moved that". */
  readonly moving: Phrases;
  /** Words after which a sentence says what is moved or decided: "to", "that". */
  readonly substance: Phrases;
  /** Words before the numbers of a recommendation's points. */
  readonly points: Phrases;
  /** Labels of the parts of a proposal that are not put to the meeting: its reasons, its authors. */
  readonly reasons: Phrases;

  /** Words that give the nearest amount its kind. */
  readonly amounts: Readonly<Record<AmountKind, Phrases>>;
  /** Words for bills that the body pays. Among them, a fee is expenditure. */
  readonly payments: Phrases;
  /** Words with which a decision refers to a sum printed before it: "the quotation". */
  readonly offers: Phrases;
  /** Words after which the amounts of a sentence only divide or finance an earlier one. */
  readonly breakdown: Phrases;
  /** Words directly after an amount that make it a rate: "per member". */
  readonly rates: Phrases;
  /** Words directly before an amount that make it a former or a compared one: "from", "instead of". */
  readonly former: Phrases;
  /** Signs and words of several currencies, such as "$". */
  readonly sharedSigns: Phrases;
  /** Places and institutions that show which currency a shared sign means, by ISO 4217 code. */
  readonly regions: Readonly<Record<string, Phrases>>;

  /** Words of dissent that follow the names. */
  readonly opposing: Phrases;
  /** Words of dissent that precede the names. */
  readonly opposedBy: Phrases;
  /** Words that mark a name as that of a political group. */
  readonly groups: Phrases;
  /** Well-known parties. */
  readonly parties: Phrases;
  /** The ending that a party's name takes before a word of `groups`. */
  readonly genitive: string | null;

  /** Words that say that somebody was elected or appointed. */
  readonly electing: Phrases;
  /** Words that present a candidate. */
  readonly nominating: Phrases;
  /** Words of a clause whose people were not elected now. */
  readonly notElected: Phrases;
  /** Offices, and bodies to which people are elected. */
  readonly offices: Phrases;
  /** Words that pair several names with as many offices. */
  readonly respectively: Phrases;
  /** Prepositions, after which unknown capitals name a place or an institution. */
  readonly prepositions: Phrases;
  /** Words before the name of somebody who is not the candidate: "seconded by", "to replace". */
  readonly othersAfter: Phrases;
  /** The same after the name: "seconded". */
  readonly othersBefore: Phrases;
}

/** Words of company names in any language, in lowercase and without full stops. */
export const companyWords: ReadonlySet<string> = new Set(
  'a/s aps i/s p/s ab hb as asa oy oyj ry gmbh ag kg ev ltd limited llc llp inc plc corp co company sarl sas sa bv nv sl lda ltda'.split(
    ' ',
  ),
);

/** Particles that stay inside a name although they are also common words. */
export const commonParticles: ReadonlySet<string> = new Set(['van', 'von', 'de', 'der', 'da', 'dos', "d'"]);

/** Postal addresses that show the currency of a "$". */
export const dollarAddresses: Readonly<Record<string, RegExp>> = {
  USD: /\p{L}{3},? (?:A[KLRZ]|C[AOT]|D[CE]|FL|GA|HI|I[ADLN]|K[SY]|LA|M[ADEINOST]|N[CDEHJMVY]|O[HKR]|PA|RI|S[CD]|T[NX]|UT|V[AT]|W[AIVY])\.?,? {1,2}\d{5}(?!\d)/gu,
  CAD: /\b[ABCEGHJ-NPRSTVXY]\d[A-Z] ?\d[A-Z]\d\b/gu,
  AUD: /\b(?:NSW|VIC|QLD|TAS|ACT|WA|SA|NT) [2-7]\d{3}(?!\d)/gu,
};
