// The schema of payees.yaml: the words that name who receives a sum, and how often. The tagger does not see them.
import * as z from 'zod';
import { phrases, words } from './list-schemas.ts';

export const payeeWords = z.strictObject({
  /** One of `words` stands directly before a payee if its sentence has one of `after` before that: "a bid … from". */
  links: z.array(z.strictObject({ words: phrases, after: phrases })).readonly(),
  /** Words that lead to a payee only if its name has a legal form or one of `organisations`: "£90 for". */
  purposeLinks: phrases,
  /** Kinds of organisation that are part of a name, even in lowercase: "Society", "hembygdsförening". */
  organisations: phrases,
  /** True if a capital does not show that a single word is a name. */
  nounsHaveCapitals: z.boolean().default(false),
  /** Words for an offer, after a name in the possessive: "Holm's bid". */
  offers: phrases,
  /** Words for an agreement, after the name of a partnership: "the Holm & Ek agreement". */
  agreements: phrases,
  /** Phrases that end in a link, but lead to no payee: "repairs to". */
  notLinks: phrases,
  /** Words that always stand directly before a payee: "hire", "the firm". */
  leads: phrases,
  /** Words that always stand directly after one: "has quoted". */
  follows: phrases,
  /** Words directly before or after an applicant, who need not be paid. Only the ranker weighs them. */
  applying: phrases,
  /** Words directly before a firm that pays or advises, unless they are a link: "a gift from". */
  payers: phrases,
  /** Words that may stand between a link and the name: articles, and kinds of organisation. */
  fillers: phrases,
  /** Plain words that some spellings of a name begin with, and others lack. */
  articles: words,
  /** Plain words inside a name that do not end it: "Friends of the Park", "Ste. Anne". */
  connectors: words,
  /** Legal forms, besides those in meeting.yaml, in lowercase and without full stops. */
  forms: words,
  /** The main word of a name that is no payee's: a place, a fund, a document or an office. It ends the name, or a connector follows. */
  notPayees: phrases,
  /** Words directly after a name that is no payee's: "ARPA funds". */
  subjects: phrases,
  /** What a body calls itself or its organisation, without a proper name. */
  ownNames: phrases,
  /** Words for grants. The rows of their list, and the subject of their title, are recipients. */
  grants: phrases,
  /** The head of a column of payees, and that of a column which says what they are paid for. */
  columns: phrases,
  purposes: phrases,
  /** Abbreviations for a way of paying, which stand where a row has its cheque number. In lowercase. */
  methods: words.exactOptional(),
  /** Words beside a price for each month, and for each year. */
  monthly: phrases,
  yearly: phrases,
});
