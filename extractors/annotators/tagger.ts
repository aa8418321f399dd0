// Adds the tagger's annotations to those of the rules.
import type { Annotation } from '../annotations/annotation.ts';
import type { Annotated } from '../assemble/draft.ts';
import { withSource } from './contribution.ts';

/** The rules read nothing again: their facts move to the new items. */
export function withTagged(rules: Annotated, tagged: readonly Annotation[]): Annotated {
  return tagged.length === 0 ? rules : withSource(rules, 'tagger', tagged);
}
