// Divides a decision whose list entries are separate matters, each with a caption of its own.
//
//   • The tender. The matter was discussed. A project manager is hired.
//   • The new organisation. Postponed.
//
//   Rowing Club - granted in full.      The Choir - refused.
import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { factSpan } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { actOf } from '#extractors/parse/decisions/refusal.ts';
import { clauseAt, isVerdict } from '#extractors/parse/verdicts/meaning.ts';
import { clausesIn, type PointVerdict, reading } from '#extractors/parse/verdicts/verdicts.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Answer } from './answers.ts';
import { isLearned } from './links.ts';
import { minSure, rowOf, stepsOf } from './rows.ts';

/** Characters of a list mark, with the space after it. */
const maxMarkLength = 6;

/** Captions from which a text is a list of them. */
const minCaptions = 3;
/** The share of them that a verdict must follow. */
const minAnswered = 0.75;
/** A name of up to four words, and a dash. */
const caption =
  /(?<=^|\s)(?<![-–] )\p{Lu}[\p{L}.&/,-]{0,30}(?: [\p{L}.&/,-]{1,30}){0,3}(?: [-–] \p{Lu}\p{L}{1,30})? [-–] (?=\p{L})/gu;

export function matterRows(answer: Answer): DecisionAnnotation[] | undefined {
  const { draft, text, found } = answer;
  const { segmented } = draft;
  const entries = found.length === 1 ? partsIn(segmented, [text]).map(factSpan) : [];
  const isList = (entries[0]?.start ?? Infinity) - text.start <= maxMarkLength;
  const matters =
    (isList && listedMatters(entries, segmented)) ||
    (found.length <= 1 && isLearned(answer) && captionedMatters(answer));
  if (!matters) return undefined;
  const rows = matters.map((verdict) =>
    rowOf([{ verdict, proposals: [{ reading: verdict.clause?.meaning ?? 'unknown' }] }], [], answer),
  );
  return [...stepsOf(matters, answer), ...rows];
}

function listedMatters(entries: readonly Span[], segmented: Segmented): PointVerdict[] | undefined {
  const matters = entries.flatMap((entry): PointVerdict[] => {
    const [caption, ...clauses] = clausesIn(entry, segmented);
    const { clause: first, lostMotions } = reading(clauses, segmented);
    if (!caption || isVerdict(caption) || !first) return [];
    // Whatever was ordered outranks that the matter was discussed.
    const order = clauses.find(
      (each) => each.meaning === 'adopted' || actOf(sliceOf(segmented.folded, each), segmented.lexicon) === 'granting',
    );
    const clause =
      first.meaning === 'noted' && order ? { ...order, meaning: 'adopted' as const, chance: minSure } : first;
    return [{ ...entry, points: [], clauses, clause, lostMotions }];
  });
  return matters.length < entries.length ? undefined : matters;
}

/** The captions are followed by verdicts, which are not all the same. */
function captionedMatters({ draft: { segmented }, text }: Answer): PointVerdict[] | undefined {
  const printed = segmented.layout.text;
  const captions = Array.from(sliceOf(printed, text).matchAll(caption), ({ 0: words, index }) => ({
    // A sentence may end within those words.
    start: text.start + index + (/^.{0,160}\p{Ll}{4}\. /u.exec(words)?.[0].length ?? 0),
    end: text.start + index + words.length,
  }));
  if (captions.length < minCaptions) return undefined;
  const matters = captions.map(({ start, end }, i): PointVerdict => {
    const entry = trimmed(printed, { start, end: captions[i + 1]?.start ?? text.end });
    const clauses = clausesIn({ start: end, end: entry.end }, segmented);
    // A very short verdict may show only with its caption.
    const clause = clauses
      .slice(0, 1)
      .flatMap((each) => [each, clauseAt({ start, end: each.end }, segmented)])
      .find(isVerdict);
    return { ...entry, points: [], clauses, clause, lostMotions: [] };
  });
  const meanings = matters.flatMap(({ clause }) => clause?.meaning ?? []);
  return meanings.length >= minAnswered * matters.length && new Set(meanings).size > 1 ? matters : undefined;
}
