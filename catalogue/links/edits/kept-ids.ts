// Keeps the ids that an organization and its bodies had when a user confirmed them, whatever later minutes print.
// An edit holds only the digest of an id, so the id is found again among those that its meetings can give.
import { withoutJurisdictions } from '../bodies/name-similarity.ts';
import { type Body, idDigits, unnamedBody } from '../bodies/resolution.ts';
import { byFrequency, mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { digestOf, documentAnchor, type Reference } from './repository.ts';

/** Only so many spellings of a name are tried. Scans can have hundreds. */
const maxForms = 24;

const slugsOf = (names: readonly string[]): string[] => byFrequency(names).slice(0, maxForms).map(slug);

const scopesOf = (meetings: readonly Signature[]): string[] =>
  slugsOf(meetings.flatMap(({ organization }) => (organization === null ? [] : withoutJurisdictions(organization))));

const namesOf = (meetings: readonly Signature[]): string[] => slugsOf(meetings.map(({ body }) => body ?? unnamedBody));

function* unnamedIds(meetings: readonly Signature[]): Generator<string> {
  for (const name of namesOf(meetings)) for (const { id } of meetings) yield `-/${name}/${id.slice(0, idDigits)}`;
}

/** The scope that the reference was made for. `present` are tried first. */
export function keptScope(
  reference: Reference,
  present: readonly string[],
  bodies: readonly Body[],
): string | undefined {
  const documents = new Set(reference.documents);
  const listed = bodies.map(({ meetings }) => meetings.filter(({ id }) => documents.has(documentAnchor(id))));
  function* scopes(): Generator<string> {
    yield* new Set(present);
    yield* scopesOf(listed.flat());
    for (const meetings of listed) yield* unnamedIds(meetings);
  }
  return scopes().find((scope) => digestOf(scope) === reference.id);
}

/** Each reference is that of one body. Where several have become one, the id of any of them may stay. */
export function withKeptIds(bodies: readonly Body[], references: readonly Reference[]): readonly Body[] {
  if (references.length === 0) return bodies;
  const holders = new Map(
    bodies.flatMap((body) => body.meetings.map(({ id }) => [documentAnchor(id), body.id] as const)),
  );
  const holderOf = ({ documents }: Reference): string =>
    mostFrequent(
      documents.flatMap((id) => holders.get(id) ?? []),
      '',
    );
  const byHolder = Map.groupBy(references, holderOf);
  const taken = new Set(bodies.map(({ id }) => id));
  return bodies.map((body) => {
    const own = byHolder.get(body.id) ?? [];
    if (own.length === 0 || own.some(({ id }) => id === digestOf(body.id))) return body;
    const documents = new Set(own[0]?.documents);
    const listed = body.meetings.filter(({ id }) => documents.has(documentAnchor(id)));
    function* ids(): Generator<string> {
      for (const scope of [body.scope, ...scopesOf(listed)])
        for (const name of [slug(body.name), ...namesOf(listed)]) yield `${scope}/${name}`;
      yield* unnamedIds(listed);
    }
    const id = ids().find((each) => digestOf(each) === own[0]?.id && !taken.has(each)) ?? body.id;
    taken.add(id);
    return { ...body, id };
  });
}
