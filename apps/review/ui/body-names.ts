// Shows a body together with its organization.
import type { Overview } from '#catalogue/browse/overview.ts';

const wordsOf = (name: string): string =>
  ` ${name
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join(' ')} `;

/** The name of the body as the catalogue gives it, and the organization unless that name includes it. */
export function bodyNames(body: string | null | undefined, organization: string | null | undefined): string[] {
  if (!body || !organization) return [body || organization || ''].filter(Boolean);
  return wordsOf(body).includes(wordsOf(organization)) ? [body] : [body, organization];
}

/** Those with the largest bodies first. */
export function organizationsIn({ bodies }: Pick<Overview, 'bodies'>): string[] {
  return [...new Set(bodies.flatMap(({ organization }) => organization ?? []))];
}
