// Detects what denies a label or a list: a field without a value ("Withdrawn: None", "Rejected ⇥ 0"), or "neither".
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { listMatcher, wholeIn } from '../text/phrases/matcher.ts';

/** Words for nothing and nobody. */
export const nothing = perLexicon(({ language }) =>
  listMatcher([...language.general.none, ...language.details.nothing]),
);

export const neither = perLexicon(({ language }) => listMatcher(language.general.neither));

/** `end` is where the label ends in the folded text. */
export function isEmptyField(folded: string, end: number, lexicon: Lexicon): boolean {
  const [, value] = /^ ?[:\t]\s?([^:\t\n.;]{1,20}?)(?:[\t\n.;]|$| \S{1,20}:)/u.exec(folded.slice(end, end + 50)) ?? [];
  return value !== undefined && (value === '0' || wholeIn(nothing(lexicon), value) !== null);
}
