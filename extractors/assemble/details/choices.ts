// Tells the choice of a thing from the election of a person.
//
//   Udvalget valgte placeringen ved Søndre Ringvej.        ~Udvalget valgte Karen Skov.~        ~Begge genvalgt.~
import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { followsArticle, namesIn } from './names.ts';
import { officeCues } from './offices.ts';
import { sentencesOf } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Characters before the body that is the subject of a sentence: "The ". */
const maxArticle = 4;

interface Choice {
  /** The title of the item, and that of its parent. */
  readonly titles: readonly Span[];
  /** The item's text before the decision, which may name candidates. */
  readonly lead: Span;
  readonly passages: readonly Span[];
  readonly votes: readonly Span[];
}

/** No office is filled, and either a thing is named or no person is. Voters are no candidates. */
export function choosesThing({ titles, lead, passages, votes }: Choice, scope: Scope): boolean {
  const { folded, lexicon } = scope.segmented;
  const { options, electing, things, places, everybody, committees, superiors } = detailWords(lexicon);
  const isRollCall = (span: Span): boolean =>
    sharedLength(votes, [span]) > 0 && !hasCue(electing, folded, span) && hasCue(options, folded, span);
  // "~Holm and Ek~ voted for choosing granite."
  const afterVoters = (span: Span): Span => {
    const [option, choice] = [options, electing].map((each) => cuesIn(each, folded, span)[0]);
    const isVoting = option && choice && option.end <= choice.start && sharedLength(votes, [span]) > 0;
    return isVoting ? { start: option.start, end: span.end } : span;
  };
  const sentences = sentencesOf(scope, passages).flatMap((each) => (isRollCall(each) ? [] : afterVoters(each)));
  const namesOffice = (span: Span): boolean =>
    officeCues(span, scope).some(({ start }) => titles.includes(span) || start > span.start + maxArticle);
  const texts = [...titles, ...sentences];
  if (texts.some(namesOffice)) return false;
  const namesOf = (span: Span) => {
    const skipped = [electing, things, committees, superiors].flatMap((each) => cuesIn(each, folded, span));
    const placed = cuesIn(places, folded, span).map(({ end }) => end + 1);
    return namesIn(span, skipped, { ...scope, attendance: [] }).filter(
      (name) => name.isPerson || !(followsArticle(name, scope) || placed.includes(name.from)),
    );
  };
  const names = sentences.flatMap(namesOf);
  if (texts.some((each) => hasCue(things, folded, each))) return !names.some(({ isPerson }) => isPerson);
  const refersBack = (span: Span): boolean =>
    hasCue(everybody, folded, span) || lacksSubject(sliceOf(folded, span), lexicon);
  return (
    names.length === 0 &&
    !sentences.some(refersBack) &&
    !namesOf(lead).some(({ isPerson, text }) => isPerson || text.includes(' '))
  );
}
