// Says which reader or person a fact comes from.

import type { Confirmer } from '#schemas/confirmation.ts';
import type { Evidence } from '#schemas/evidence.ts';

interface Sourced {
  readonly kind: string;
  readonly text: string;
  readonly evidence: readonly Pick<Evidence, 'rule'>[];
  readonly confirmer?: Confirmer | null | undefined;
  readonly issue?: unknown;
  readonly suggestion?: unknown;
}

export type Source = 'correction' | 'model' | 'profile' | 'metadata' | 'tagger' | 'rules';

/** Null for an issue, a mask or an empty field. */
export function sourceOf({ kind, evidence, confirmer, text, issue, suggestion }: Sourced): Source | null {
  if (issue || kind === 'mask') return null;
  if (suggestion) return 'tagger';
  if (confirmer === 'correction') return 'correction';
  if (evidence.length === 0) return text === '' ? null : 'metadata';
  const sources = ['model', 'profile', 'metadata', 'tagger'] as const;
  return sources.find((source) => evidence.some(({ rule }) => rule.startsWith(source))) ?? 'rules';
}
