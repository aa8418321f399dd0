// Counts how many documents were read with each profile.

export interface ProfileUsage {
  /** Most used first. */
  readonly used: readonly { readonly name: string; readonly documents: number }[];
  /** Documents that matched no profile. */
  readonly unmatched: number;
}

/** Counts documents by the name of their profile. */
export function profileUsage(names: readonly (string | null | undefined)[]): ProfileUsage {
  const byName = Map.groupBy(names, (name) => name);
  const used = [...byName].flatMap(([name, { length }]) => (name == null ? [] : [{ name, documents: length }]));
  return {
    used: used.sort((one, other) => other.documents - one.documents || (one.name < other.name ? -1 : 1)),
    unmatched: byName.get(null)?.length ?? 0,
  };
}
