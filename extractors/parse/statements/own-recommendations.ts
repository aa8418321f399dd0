// Detects when the body that met recommends a decision to another body.
//
//   Kommunstyrelsens förslag till kommunfullmäktige      Innstilling til kommunestyret      Vedtak: Kommunestyret vedtar …
//   by the body that met, to another                     to another body                    another body is to decide

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { bodyNames } from '#extractors/languages/matchers/meeting.ts';
import type { Outcome } from '#extractors/languages/word-lists/decision-words.ts';
import type { SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { FactContext } from '../context.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import type { Unit } from './units.ts';

/**
 * `addressed`: the label names both this body and another as the recipient. `own`: it names only one of them.
 * Null: the recommendation is from someone else or addressed to this body.
 */
export type OwnRecommendation = 'addressed' | 'own';

/** Given a section headed as a recommendation, returns whose it is. */
export function ownRecommendation(
  { role, heading }: SectionSegment,
  { folded, lexicon }: Segmented,
  context: FactContext,
): OwnRecommendation | null {
  if (heading === null || (role !== 'recommendation' && role !== 'proposal')) return null;
  const bodies = bodiesOf(context, lexicon);
  if (bodies.length === 0) return null;
  const words = folded.slice(heading.start, heading.end).match(/[\p{L}\p{N}-]+/gu) ?? [];
  const at = words.findIndex((word) => isRecommendation(word, lexicon));
  if (at < 0) return null;
  const [owner, rest] = [words[at - 1], words.slice(at + 1)];
  if (rest.some((word) => isOurs(word, bodies))) return null;
  if (owner !== undefined && !isOurs(owner, bodies)) return null;
  const addressed = findPhrases(bodyNames(lexicon), rest.join(' ')).length > 0;
  if (owner === undefined) return addressed ? 'own' : null;
  return addressed ? 'addressed' : 'own';
}

/** Cached because every item needs the document's bodies. */
const known = new WeakMap<FactContext['bodies'], readonly string[]>();

/** Excludes the organisation, whose name other bodies share. */
function bodiesOf({ bodies }: Pick<FactContext, 'bodies'>, lexicon: Lexicon): readonly string[] {
  const before = known.get(bodies);
  if (before) return before;
  const found = bodies.filter((name) => hasPhrase(bodyNames(lexicon), fold(name)));
  known.set(bodies, found);
  return found;
}

function isRecommendation(word: string, lexicon: Lexicon): boolean {
  const role = labelRole(word, lexicon);
  return role === 'recommendation' || role === 'proposal';
}

/** A word of the body's name, or its last part with an ending: "udvalgets" of "Teknisk Udvalg", "styrelsens" of "Kommunstyrelsen". */
function isOurs(word: string, bodies: readonly string[]): boolean {
  return bodies.flatMap(ownNames).some((name) => stemsOf(name).some((stem) => word.startsWith(stem)));
}

/** Drops possessives: "Kommunstyrelsens arbetsutskott" is not the Kommunstyrelse. */
function ownNames(body: string): string[] {
  const names = fold(body).match(/\p{L}+/gu) ?? [];
  return names.filter((name, i) => i === names.length - 1 || !name.endsWith('s'));
}

function stemsOf(name: string): string[] {
  const ends = Array.from({ length: Math.max(0, name.length - t.bodyStem + 1) }, (_, i) => name.slice(i));
  return ends.flatMap((end) => [end, ...(end.length > t.bodyStem + 1 ? [end.slice(0, -2)] : [])]);
}

/** Given the text of a decision, is its subject an assembly other than the body that met: "The council adopts …"? */
export function isForAnother(texts: readonly Span[], { folded, lexicon }: Segmented, context: FactContext): boolean {
  const [text] = texts;
  const bodies = bodiesOf(context, lexicon);
  if (!text || bodies.length === 0) return false;
  const subject = startsWithPhrase(decisionMatchers(lexicon).assemblies, folded.slice(text.start, text.end));
  if (!subject) return false;
  const printed = folded.slice(text.start, text.start + subject.end).match(/\p{L}+/gu) ?? [];
  return !printed.some((word) => isOurs(word, bodies));
}

/** Given a folded sentence, does the body that met recommend in it to another: "Udvalget anbefaler byrådet, at …"? */
export function recommendsToAnother(
  { folded: sentence, keys }: Pick<Unit, 'folded' | 'keys'>,
  lexicon: Lexicon,
  bodies: readonly string[],
): boolean {
  const [verb] = findPhrases(decisionMatchers(lexicon).recommending, sentence, keys).toSorted(
    (a, b) => a.start - b.start || a.end - b.end,
  );
  if (!verb) return false;
  const subject = sentence.slice(0, verb.start).match(/[\p{L}-]+/gu) ?? [];
  if (subject.length > t.subjectWords) return false;
  const ours = bodiesOf({ bodies }, lexicon);
  if (!subject.some((word) => isOurs(word, ours))) return false;
  const rest = sentence.slice(verb.end).trim().split(' ').slice(0, t.addresseeWords).join(' ');
  const addressee = findPhrases(bodyNames(lexicon), rest)[0];
  return addressee !== undefined && !isOurs(rest.slice(addressee.start, addressee.end), ours);
}

/** Every outcome becomes recommended, unless the matter was postponed, withdrawn or returned. */
export function recommendedOutcome(outcome: Outcome | undefined): Outcome {
  return outcome === 'postponed' || outcome === 'withdrawn' || outcome === 'returned' ? outcome : 'recommended';
}
