// Moves meetings to another organization or body.
import { bodyName, compareBodies } from '../bodies/name-similarity.ts';
import type { Body, Resolution } from '../bodies/resolution.ts';
import { languageOf } from '../bodies/series.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { digestOf } from './repository.ts';

type Home = Pick<Body, 'scope' | 'organization' | 'organizationReason'>;

export const spellingOf = ({ organization, body }: Pick<Signature, 'organization' | 'body'>): string =>
  digestOf(`${body ?? ''} ${organization ?? ''}`);

/** Each meeting keeps its body, which joins the organization's body of that name. */
export function movedTo(resolution: Resolution, meetings: ReadonlySet<Signature>, home: Home): Resolution {
  const scopes = new Map([...resolution.scopes, ...Array.from(meetings, ({ id }) => [id, home.scope] as const)]);
  let next: Resolution = { ...resolution, scopes };
  for (const body of resolution.bodies.filter(({ scope }) => scope !== home.scope)) {
    const own = new Set(body.meetings).intersection(meetings);
    if (own.size === 0) continue;
    const { name, isNameGiven } = namesakeIn(next.bodies, { ...body, ...home }) ?? body;
    next = filedUnder(next, own, { ...home, name, isNameGiven });
  }
  return next;
}

/** Creates the body if the organization has none of that name. A body that moves as a whole keeps its id. */
export function filedUnder(
  resolution: Resolution,
  meetings: ReadonlySet<Signature>,
  { isExact = false, ...wanted }: Home & Pick<Body, 'name' | 'isNameGiven'> & { readonly isExact?: boolean },
  reason?: string,
): Resolution {
  const { bodies, reasons } = resolution;
  const host =
    namesakeIn(bodies, wanted, isExact) ?? bodies.find((body) => body.meetings.every((one) => meetings.has(one)));
  if (reason) for (const { id } of meetings) reasons.set(id, reason);
  const others = bodies
    .filter((body) => body !== host)
    .map((body) => ({ ...body, meetings: body.meetings.filter((one) => !meetings.has(one)) }));
  const id = host?.id ?? freeId(bodies, `${wanted.scope}/${slug(wanted.name)}`);
  const filed = { ...wanted, id, meetings: [...new Set(host?.meetings).union(meetings)] };
  return { ...resolution, bodies: [...others, filed].filter((body) => body.meetings.length > 0) };
}

/** "Board" is also "Board of Directors", unless the organization has both. */
function namesakeIn(
  bodies: readonly Body[],
  { scope, organization, name }: Home & Pick<Body, 'name'>,
  isExact = false,
): Body | undefined {
  const own = bodies.filter((body) => body.scope === scope);
  const isVariant = (body: Body): boolean =>
    compareBodies(bodyName(body.name, organization), bodyName(name, organization), languageOf(body.meetings)) ===
    'variant';
  return own.find((body) => slug(body.name) === slug(name)) ?? (isExact ? undefined : own.find(isVariant));
}

function freeId(bodies: readonly Body[], wanted: string): string {
  const taken = new Set(bodies.map(({ id }) => id));
  let id = wanted;
  for (let number = 2; taken.has(id); number++) id = `${wanted}.${number}`;
  return id;
}
