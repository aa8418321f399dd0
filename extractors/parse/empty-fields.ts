// Detects what denies a label or a list: a field without a value ("Withdrawn: None", "Rejected ⇥ 0"), or "neither".
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { fold } from '../text/folding.ts';
import { hasPhrase, listMatcher, wholeIn } from '../text/phrases/matcher.ts';
import type { Span } from '../text/span.ts';

/** Words for nothing and nobody. */
export const nothing = perLexicon(({ language }) =>
  listMatcher([...language.general.none, ...language.details.nothing]),
);

export const neither = perLexicon(({ language }) => listMatcher(language.general.neither));

const negations = perLexicon(({ language: { results, general } }) =>
  listMatcher([...results.negations, ...general.neither, ...general.denials]),
);

/** Whether folded words hold a negation of any kind: "not", "didn't", "neither", "no". */
export const isNegated = (words: string, lexicon: Lexicon): boolean => hasPhrase(negations(lexicon), words);

/** Characters of a label, and of a value with what ends it. */
const fieldReach = 50;

/** After a colon, the value ends with its line, cell or sentence, or at the next label. "No. 12" and "0.5" go on. */
const afterColon =
  /^ ?:(?:[ \t]?|\n(?![^\n]{1,20}\t))([^:\t\n.;]{1,20}?)(?:[\t\n;)]|\.(?! ?\d)|$|(?:,| [|/])? (?:\p{Lu}\p{L}{1,15} )?\S{1,20}:)/u;
/** Without one, label and value are a whole row. In "Roof ⇥ Approved ⇥ None", the last cell has a head of its own. */
const inNextCell = /^\t([^:\t\n]{1,20})(?:\n|$)/u;

/** `end` is where the label ends. The text is as printed: a folded one has lost the ends of its lines and cells. */
export function isEmptyField(text: string, end: number, lexicon: Lexicon): boolean {
  const isCell = text[end] === '\t' && !/\t[^\n]{0,50}$/u.test(text.slice(Math.max(0, end - fieldReach), end));
  const [, value] = (isCell ? inNextCell : afterColon).exec(text.slice(end, end + fieldReach)) ?? [];
  return value !== undefined && (value === '0' || wholeIn(nothing(lexicon), fold(value)) !== null);
}

/** The same for a sentence that is such a field, or only its label. */
export function opensEmptyField(text: string, { start, end }: Span, lexicon: Lexicon): boolean {
  return isEmptyField(text, start + text.slice(start, end).search(/ ?:|$/u), lexicon);
}
