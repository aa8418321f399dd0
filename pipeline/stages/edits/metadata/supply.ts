// Stores metadata as an input of its file, unless the file has those values already.

import { isDeepStrictEqual } from 'node:util';
import { metadataIn, noMetadata, overlay, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { DocumentInput, NewInput } from '#schemas/edits/input.ts';
import { type MetadataState, type Supplied, statusColumn } from '#schemas/edits/supplied.ts';
import { restrictionOf } from './combination.ts';
import type { Description, FindingAid } from './finding-aid.ts';
import type { NamedFile } from './matching.ts';
import { isAccessHeader, roleOf } from './vocabulary.ts';

/** The earlier values that are dropped before new ones are added. */
export interface Dropped {
  /** All of them. */
  readonly replace?: boolean | undefined;
  /** Those of these columns. */
  readonly unset?: readonly string[] | undefined;
}

/** Null if nothing changes. */
export function nextInput(
  inputs: readonly DocumentInput[],
  description: Description,
  { replace, unset = [] }: Dropped = {},
): NewInput | null {
  const current = metadataIn(inputs);
  const data = updated(replace ? noMetadata : unset.reduce(withoutColumn, current), description);
  return isDeepStrictEqual(data, current) ? null : { kind: 'metadata', at: null, data };
}

/** A free column of that header goes before a field that the header may also name. */
function withoutColumn(state: MetadataState, header: string): MetadataState {
  const isFree = Object.hasOwn(suppliedBy(state).extra ?? {}, header);
  const fields: (string | undefined)[] = isAccessHeader(header) ? ['access', 'restricted'] : [roleOf(header)?.role];
  const without = ({ extra = {}, ...others }: Supplied): Supplied => {
    const columns = Object.entries(extra).filter(([name]) => name !== header);
    return {
      ...Object.fromEntries(Object.entries(others).filter(([name]) => isFree || !fields.includes(name))),
      ...(columns.length > 0 && { extra: Object.fromEntries(columns) }),
    };
  };
  return { ...state, fromPath: without(state.fromPath), values: without(state.values) };
}

/** A restriction from the path replaces an earlier "open", which would otherwise hide it. */
function updated(state: MetadataState, { fromPath, values }: Description): MetadataState {
  const isNewlyRestricted = state.values.restricted === false && !state.fromPath.restricted;
  const earlier = isNewlyRestricted ? { ...state.values, ...restrictionOf(fromPath) } : state.values;
  return { ...state, fromPath: revised(state.fromPath, fromPath), values: revised(earlier, values) };
}

/** A date that can now be read replaces the free column that it was kept in. */
function revised({ extra = {}, ...fields }: Supplied, next: Supplied): Supplied {
  const isNewDate = next.date !== undefined && next.date !== fields.date;
  const kept = Object.entries(extra).filter(([header]) => !(isNewDate && roleOf(header)?.role === 'date'));
  return overlay(kept.length > 0 ? { ...fields, extra: Object.fromEntries(kept) } : fields, next);
}

/**
 * For an import or upload; true if the metadata changed. It never lifts a restriction, because the file may be a stray
 * copy or the sheet an old one.
 */
export async function supplyAtIntake(
  store: Store,
  aid: FindingAid | undefined,
  file: NamedFile,
  id: string,
  deliveredId = id,
): Promise<boolean> {
  const description = aid?.describe(file, deliveredId);
  if (!aid || !description) return false;
  const appended = await appendInput(store, id, (inputs) => {
    const current = metadataIn(inputs);
    if (!suppliedBy(current).restricted || suppliedBy(updated(current, description)).restricted)
      return nextInput(inputs, description);
    aid.warn(`${file.relative} stays restricted. Use \`minutebook metadata\` to lift a restriction.`);
    return nextInput(inputs, {
      fromPath: withoutAccess(description.fromPath),
      values: withoutAccess(description.values),
    });
  });
  return appended !== null;
}

/**
 * True if something was stored. A file keeps its address unless it `hasMoved`, and stays without one that a person has deleted.
 * What an agenda system states is stored once for each change, so that a value which a person has deleted stays away.
 */
export async function supplyAddress(
  store: Store,
  id: string,
  sourceUrl: string,
  stated?: Supplied,
  hasMoved = false,
): Promise<boolean> {
  const appended = await appendInput(store, id, (inputs) => {
    const states = inputs.map((input) => metadataIn([input]));
    const current = metadataIn(inputs);
    const isNew =
      !states.some((state) => suppliedBy(state).sourceUrl) ||
      (hasMoved && !!current.fromPath.sourceUrl && rankOf(stated ?? {}) >= rankOf(current.fromPath));
    if (!stated) return isNew ? nextInput(inputs, { fromPath: { sourceUrl }, values: {} }) : null;
    const {
      date: _date,
      documentKind: _kind,
      extra: { [statusColumn]: status, ...extra } = {},
      ...kept
    } = current.fromPath;
    // Minutes are often also an attachment of the next meeting.
    const isOwn = kept.sourceUrl === sourceUrl || (status !== undefined && rankOf(stated) > rankOf(current.fromPath));
    const fromPath = overlay({ ...kept, sourceUrl, ...(Object.keys(extra).length > 0 && { extra }) }, stated);
    if (!(isNew || isOwn) || states.some((state) => isDeepStrictEqual(state.fromPath, fromPath))) return null;
    return { kind: 'metadata', at: null, data: { ...current, fromPath } };
  });
  return appended !== null;
}

const rankOf = ({ documentKind }: Supplied): number =>
  documentKind === 'other' ? 0 : documentKind === 'agenda' ? 1 : 2;

function withoutAccess({ access: _access, restricted: _restricted, ...others }: Supplied): Supplied {
  return others;
}
