// Checks the likeliest name of the organisation against the reading of the rules.
import type { FieldAnnotation } from '../annotations/annotation.ts';
import { sourced, type Tagging } from '../tagger/decode/choice.ts';
import { sliceOf } from '../text/span.ts';
import { isScanned } from './scanned.ts';

/** The rules' confidence in a name with a noun such as "Club" in a title, or in the sentence that opens the meeting. */
const minRuled = 0.7;

/**
 * The network misses a name that only a running header has. It goes by bold and large type, which a typescript lacks,
 * and takes specks for words. On a scan, a name that the rules are sure of therefore fills its gap, and ends its name:
 * "~Harbour Club~ ries".
 */
export function resolveOrganization(
  likeliest: FieldAnnotation | undefined,
  { candidates, rules, isAdapted }: Tagging,
): FieldAnnotation | undefined {
  const { layout } = rules.segmented;
  // "2009 Annual Parish Meeting" names none.
  const running = candidates.find(
    (each) =>
      each.verdict?.rule === 'organization-running' && /\p{L}/u.test(sliceOf(layout.text, each.verdict.entry ?? each)),
  );
  if (!isAdapted && !likeliest && running) return { ...sourced(running, running.verdict?.entry), role: 'organization' };
  const ruled = candidates.find(
    ({ role, verdict }) => role === 'organization' && (verdict?.confidence ?? 0) >= minRuled,
  );
  const name = ruled?.verdict?.entry;
  if (isAdapted || !ruled || !name || !isScanned(layout, name)) return likeliest;
  if (!likeliest) return { ...sourced(ruled, name), role: 'organization' };
  const hasSpeck =
    likeliest.start === name.start && /^ [^\p{Lu} ]{1,4}$/u.test(layout.text.slice(name.end, likeliest.end));
  return hasSpeck ? { ...likeliest, ...name } : likeliest;
}
