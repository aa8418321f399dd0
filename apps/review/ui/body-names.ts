// Shows a body together with its organization.

const wordsOf = (name: string): string =>
  ` ${name
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join(' ')} `;

/** Both names, or only the one that contains the other: "Elm Parish Council" needs no "Parish Council" before it. */
export function bodyNames(body: string | null | undefined, organization: string | null | undefined): string[] {
  if (!body || !organization) return [body || organization || ''].filter(Boolean);
  if (wordsOf(body).includes(wordsOf(organization))) return [body];
  return wordsOf(organization).includes(wordsOf(body)) ? [organization] : [body, organization];
}
