// Tells which documents belong to an organization, as the full catalogue has filed them.
import { scopesFitting } from '../../../catalogue/filter.ts';
import type { Checked } from '../../../pipeline/public/protected-store.ts';

/** Undefined for a document that is filed under no named organization. */
export type Membership = (id: string) => boolean | undefined;

/** Null if no organization is filed under this name. */
export function filedUnder(checked: Checked, organization: string): Membership | null {
  const named = new Map(
    Object.values(checked).flatMap(({ filing }) => {
      const [scope, name] = [filing?.scope, filing?.bodies[0]?.organization];
      return scope && name ? [[scope, { scope, name, isPrinted: false }] as const] : [];
    }),
  );
  const own = scopesFitting([...named.values()], organization);
  if (own.length === 0) return null;
  return (id) => {
    const { owner, scope } = checked[id]?.filing ?? {};
    const filed = owner ?? scope ?? '';
    return named.has(filed) ? own.includes(filed) : undefined;
  };
}
