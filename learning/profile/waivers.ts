// Finds the general constraints that a template's examples contradict, such as "all text under a label is one decision".
import { alignmentThresholds } from '#evaluation/alignment/candidates.ts';
import { type FactAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { byStart, overlapIndex, sharedLength } from '#extractors/annotations/spans.ts';
import { decisionConventions, resolveDecisions } from '#extractors/resolve/decisions/decisions.ts';
import { headingConventions, resolveHeadings } from '#extractors/resolve/headings/headings.ts';
import { admitted, withRegions } from '#extractors/resolve/regions/admission.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { type Example, foundIn, isOutside } from './example.ts';

/** A constraint is waived if it causes so many wrong and missed facts, and this share of those labelled. */
const minHarm = { errors: 3, share: 0.05 } as const;

/** The weights of `profile` fit its examples almost exactly, so the errors that remain are those of the constraints. */
export function waivedBy(examples: readonly Example[], profile: Profile): string[] {
  const cases = examples.map((example) => {
    const { rules, adapted = [] } = foundIn(example, profile);
    const { annotations } = example.alignment;
    const headings = annotations.filter((each) => each.role === 'heading').sort(byStart);
    const votes = annotations.filter((each) => each.role === 'vote').sort(byStart);
    return { example, context: { rules, candidates: adapted, isAdapted: true, headings, votes } };
  });
  const roles = [
    ['heading', headingConventions, resolveHeadings],
    ['decision', decisionConventions, resolveDecisions],
  ] as const;
  return roles.flatMap(([role, names, resolve]) => {
    const own = cases
      .filter(({ example }) => !example.labels.incomplete.includes(role))
      .map((each) => ({
        ...each,
        labels: each.example.alignment.annotations.flatMap((label) => (label.role === role ? label : [])),
      }));
    const errorsWithout = (waived: readonly string[]): number =>
      own.reduce((total, { example, context, labels }) => {
        const mapped = { ...context, ...withRegions({ ...context, waived }) };
        const found = admitted<FactAnnotation>(resolve(mapped), mapped).facts;
        return (
          total +
          errorsIn(
            found.filter((fact) => isOutside(example.unlabelled ?? [], fact)),
            labels,
          )
        );
      }, 0);
    const limit = Math.max(minHarm.errors, minHarm.share * own.flatMap(({ labels }) => labels).length);
    return harmful(names, errorsWithout, limit);
  });
}

/** Backward elimination, because a later constraint often repeats the error of one that is waived. */
function harmful(
  names: readonly string[],
  errorsWithout: (waived: readonly string[]) => number,
  limit: number,
): readonly string[] {
  let [waived, errors] = [names, errorsWithout(names)];
  if (errorsWithout([]) - errors < limit) return [];
  for (const name of names) {
    const rest = waived.filter((other) => other !== name);
    const restored = errorsWithout(rest);
    if (restored - errors < limit) [waived, errors] = [rest, restored];
  }
  return waived;
}

function errorsIn(found: readonly FactAnnotation[], labels: readonly FactAnnotation[]): number {
  const foundAt = overlapIndex(found);
  const right = labels.filter((label) => foundAt(label).some((fact) => isSame(passagesOf(fact), passagesOf(label))));
  return found.length + labels.length - 2 * right.length;
}

function isSame(one: readonly Span[], other: readonly Span[]): boolean {
  const length = [...one, ...other].reduce((total, { start, end }) => total + end - start, 0);
  return 2 * sharedLength(one, other) >= alignmentThresholds.confirmed * length;
}
