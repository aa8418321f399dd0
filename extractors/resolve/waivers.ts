// Keeps the waivers of stored profiles in effect after constraints were merged or renamed.
import type { Tagging } from '../tagger/decode/choice.ts';

/** The name in a stored profile, and the key that now does its work. A constraint that was only deleted needs no entry. */
const aliases: Readonly<Record<string, string>> = {
  backgroundIsNotDecided: 'recommendationIsNotDecided',
  movedTitleIsDecided: 'headingIsDecidedByVote',
  speechIsNotDecided: 'reportIsNotDecided',
};

export function withAliases(waived: readonly string[]): string[] {
  const current = waived.flatMap((name) => (Object.hasOwn(aliases, name) ? (aliases[name] ?? []) : []));
  return [...new Set([...waived, ...current])];
}

/** Whether a profile has left the part of a constraint in force that it can waive by this key. */
export function follows({ waived = [] }: Pick<Tagging, 'waived'>, convention: string): boolean {
  return !waived.includes(convention);
}
