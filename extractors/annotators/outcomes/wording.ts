// Reads the whole wording of a decision with its operative text, and adds what that shows to its proposal.
import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { outcomeOf } from '#extractors/annotations/outcome-table.ts';
import { type Proposal, passing } from '#extractors/annotations/proposal.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { passagesOf, sentencesOf } from '#extractors/assemble/details/place.ts';
import { referenceIn } from '#extractors/assemble/details/reference.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { actOf, grantedWords, mayRefuse, onlySeemsToState } from '#extractors/parse/decisions/refusal.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { isMotion } from '#extractors/resolve/decisions/context.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { outside, overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Decision, Item, Outcome } from '#schemas/record.ts';
import { isFinal } from '../superiors.ts';
import { mayBeDropped, titleOf, withoutVerdict } from './grounds.ts';
import { followsRefusal, refuses } from './refusals.ts';

type Finding = Pick<Proposal, 'asks' | 'isFinal' | 'wording'>;

/** A decision as its reader has proposed it. */
interface Statement {
  readonly decision: Decision;
  readonly origin: DecisionAnnotation;
  readonly proposal: Proposal;
  readonly own: readonly Span[];
  /** The folded text of `own`. */
  readonly words: string;
  /** Without the item's title, which refuses nothing. */
  readonly operative: readonly Span[];
  /** It is an entry of a consent list, and has the outcome of that list whatever its words. */
  readonly isEntry: boolean;
  /** It was taken for a referral or a note, as "Approved. Sent to the Council." easily is. */
  readonly maySend: boolean;
  readonly item: Item;
  readonly draft: Draft;
  readonly lexicon: Lexicon;
}

const matchers = perLexicon(({ language: { effects } }) => ({
  verdicts: listMatcher(effects.verdicts),
  lapsed: listMatcher(effects.lapsed),
  informing: listMatcher(effects.informing),
}));

const sendings: ReadonlySet<Outcome> = new Set(['referred', 'noted', 'unknown']);
/** Outcomes whose words have other meanings too. */
const misleading: ReadonlySet<Outcome> = new Set(['rejected', 'postponed', 'elected']);

const agrees = { wording: 'agrees' } as const;
const unproven = { wording: 'unproven' } as const;
/** A decision in free prose is a proposal and its agreeing verdict in one sentence. */
const refusal = { ...agrees, asks: 'refuse' } as const;

/** The first check that finds anything counts. */
const checks: Readonly<Record<string, (statement: Statement) => Finding | false>> = {
  /** "Dropped for lack of time." */
  lapsed: ({ decision: { outcome }, words, lexicon }) =>
    outcome === 'withdrawn' && hasPhrase(matchers(lexicon).lapsed, words) && { wording: 'lapses' },
  awardsAnother: (statement) => awardsAnother(statement) && agrees,
  /** "That the clerk be authorised to reject late bids." */
  lookAlike({ decision: { outcome }, isEntry, proposal: { result, votes = [] }, own, words, lexicon }) {
    if (!misleading.has(outcome) || isEntry || !onlySeemsToState(outcome, words, lexicon)) return false;
    const isOwn = result?.words ? overlaps(result.words, hull(own)) : result?.fate === 'postponed';
    // Without a vote, "She welcomed the elected officials" adopts nothing either.
    const isPassed = outcome === 'elected' ? votes.includes('pass') : !votes.includes('fail');
    return isPassed && (!result || result.fate === 'carried' || isOwn) && agrees;
  },
  /** "Objection. The clerk is to write to the district." */
  bareRefusal({ decision: { outcome }, isEntry, maySend, words, lexicon }) {
    const [verdict = ''] = passing.has(outcome) ? [words.replace(/\.$/u, '')] : words.split(/[.:,;(]| - /u);
    const isSettled = !isEntry && (passing.has(outcome) || maySend);
    return isSettled && wholeIn(matchers(lexicon).verdicts, verdict.trim()) !== null && refusal;
  },
  /** "Resolved that the grant be refused." */
  ownRefusal({
    decision: { outcome },
    isEntry,
    maySend,
    origin: { otherVotes = [] },
    proposal,
    own,
    words,
    draft,
    lexicon,
  }) {
    if (isEntry || !(passing.has(outcome) || maySend)) return false;
    const quotesRival = proposal.result?.fate === 'carried' || otherVotes.some((vote) => overlaps(vote, hull(own)));
    // "Ek and Holm decline. Lund is elected.": a nominee refuses, and the meeting does not.
    const isElection = outcome === 'elected' && !hasPhrase(resultMatchers(lexicon).negations, words);
    return !isElection && !quotesRival && refuses(own, draft) && refusal;
  },
  /** "Recommendation: That the grant be refused. Decision: Approved." */
  followedRefusal: ({ decision: { outcome }, isEntry, own, operative, draft }) =>
    !isEntry &&
    (outcome === 'adopted' || outcome === 'recommended') &&
    followsRefusal(own, operative, draft) &&
    refusal,
  /** "Approved, subject to ratification by the Council." */
  advice({ decision: { outcome }, maySend, own, operative, item, draft }) {
    const isAdopted = outcome === 'adopted' || outcome === 'adopted-amended';
    if (!isAdopted && !(maySend && opensWithApproval(own, draft))) return false;
    return isFinal(own, operative, item, draft) === false && { ...(maySend && agrees), isFinal: false };
  },
  /** "Approved, and sent to the Council for information." */
  onlyInforms: ({ maySend, own, words, draft, lexicon }) =>
    maySend &&
    hasPhrase(matchers(lexicon).informing, words) &&
    hasPhrase(detailWords(lexicon).superiors, words) &&
    opensWithApproval(own, draft) &&
    agrees,
  /** "The plan is adopted and sent to the Council.": the sending is part of a phrase of adoption. */
  adoptedAndSent({ decision, maySend, own, draft, lexicon }) {
    const stated = maySend && decision.outcome === 'referred' ? outcomeIn(draft.segmented, own) : null;
    const cues = cuesIn(decisionMatchers(lexicon).outcomes, draft.segmented.folded, hull(own));
    const referrals = cues.filter(({ meaning }) => meaning === 'referred');
    return (
      stated?.outcome === 'adopted' &&
      referrals.length > 0 &&
      referrals.every((each) => overlaps(each, stated.span)) &&
      agrees
    );
  },
  /** "The council objects, and will write to the district.": no word refers anything. */
  objection: ({ decision: { outcome }, isEntry, own, words, draft, lexicon }) =>
    outcome === 'referred' &&
    !isEntry &&
    (mayRefuse(words, lexicon) || hasPhrase(matchers(lexicon).verdicts, words)) &&
    outcomeIn(draft.segmented, own)?.outcome !== outcome &&
    unproven,
  /** "Resolved that the council does not object.", "Ek moved that members do not park on the quay. Carried." */
  mereNegation({ decision: { outcome }, origin, proposal: { votes = [] }, own, words, draft, lexicon }) {
    if (outcome !== 'unknown' || origin.reason !== 'reader' || votes.includes('fail')) return false;
    const [isWon, stated] = [
      votes.length > 0 && votes.every((vote) => vote === 'pass'),
      outcomeIn(draft.segmented, own),
    ];
    if ((isWon || stated?.outcome === 'adopted') && onlySeemsToState('rejected', words, lexicon)) return agrees;
    return (
      isWon && !stated && hasPhrase(resultMatchers(lexicon).negations, words) && !mayRefuse(words, lexicon) && agrees
    );
  },
  unclearEnd: ({ decision, origin, item, draft }) => mayBeDropped(decision, origin, item, draft) && unproven,
};

/** Undefined if the wording adds nothing to what its reader has seen. */
export function wordedProposal(
  decision: Decision,
  origin: DecisionAnnotation,
  item: Item,
  draft: Draft,
): Proposal | undefined {
  const { proposal, constraints } = origin;
  // A profile's own list of words means what the profile says.
  if (!proposal || constraints?.includes('listedOutcome')) return undefined;
  const { layout, folded, lexicon } = draft.segmented;
  const own = passagesOf(layout, decision.evidence);
  const quoted = (decision.operative ?? []).flatMap(({ evidence }) => passagesOf(layout, evidence));
  const isOpen = origin.reason === 'noResult' && own.some((span) => isMotion(span, draft.segmented));
  const finding = findingIn({
    ...{ decision, origin, proposal, own, item, draft, lexicon },
    words: sliceOf(folded, hull(own)),
    operative: quoted.flatMap((each) => outside(each, titleOf(item, draft), layout.text)),
    isEntry: origin.motion !== undefined,
    maySend: sendings.has(decision.outcome) && !isOpen,
  });
  const printed = { ...proposal, ...(quoted[0] && { words: quoted }) };
  const worded = { ...printed, ...finding };
  const wording = withoutVerdict(outcomeOf(worded).outcome, { decision, origin, proposal: worded }, item, draft);
  return wording ? { ...printed, wording, check: 'withoutVerdict' } : finding && worded;
}

function findingIn(statement: Statement): (Finding & Pick<Proposal, 'check'>) | undefined {
  for (const [check, find] of Object.entries(checks)) {
    const finding = find(statement);
    if (finding) return { ...finding, check };
  }
  return undefined;
}

/** "Resolved to reject the low bid and award the contract to Plum Ltd for £900." */
function awardsAnother({ decision, isEntry, proposal, own, words, draft, lexicon }: Statement): boolean {
  const [{ result, votes = [] }, { layout, folded }] = [proposal, draft.segmented];
  if (decision.outcome !== 'rejected' || isEntry) return false;
  if (votes.includes('fail') || (result && result.fate !== 'carried')) return false;
  // In "The council refused to repair the hall and grant £900", both verbs are refused.
  const paragraphs = hull(spansIn(layout.blocks, hull(own)));
  if (!votes.includes('pass') && !hasCue(decisionMatchers(lexicon).resolutions, folded, paragraphs)) return false;
  const granted = grantedWords(words, lexicon);
  return decision.amounts.some(({ kind, verbatim }) => kind === 'expenditure' && granted.includes(fold(verbatim)));
}

/** The tagger may have left out a bare "Approved." at the start of the paragraph. */
function opensWithApproval(own: readonly Span[], draft: Draft): boolean {
  const { segmented } = draft;
  const { start, end } = hull(own);
  const [first] = sentencesOf(draft, own);
  const [opening] = sentencesOf(draft, [{ start: segmented.layout.text.lastIndexOf('\n', start) + 1, end }]);
  const stated = (sentence: Span): Outcome | undefined => outcomeIn(segmented, [sentence])?.outcome;
  const isBare = (sentence: Span | undefined): boolean =>
    sentence !== undefined && stated(sentence) === 'adopted' && referenceIn([sentence], draft) === 'bare';
  if (!first || isBare(first) || isBare(opening)) return first !== undefined;
  const isGranted = actOf(sliceOf(segmented.folded, first), segmented.lexicon) === 'granting';
  return isGranted && (stated(first) === 'adopted' || stated(first) === 'noted');
}
