// Keeps the waivers of stored profiles in effect after constraints were merged or renamed.

/** The name in a stored profile, and the key that now does its work. A constraint that was only deleted needs no entry. */
const aliases: Readonly<Record<string, string>> = {
  amendmentIsPartOfMotion: 'resultJoinsMotion',
  backgroundIsNotDecided: 'recommendationIsNotDecided',
  movedTitleIsDecided: 'headingIsDecidedByVote',
  openTextIsNotDecided: 'reportIsNotDecided',
  resultIsStatedOnce: 'resultJoinsMotion',
  speechIsNotDecided: 'reportIsNotDecided',
  tallyIsNoDecision: 'resultJoinsMotion',
};

export function withAliases(waived: readonly string[]): string[] {
  const current = waived.flatMap((name) => (Object.hasOwn(aliases, name) ? (aliases[name] ?? []) : []));
  return [...new Set([...waived, ...current])];
}
