// Selects the stored documents that a server or worker processes without being asked.

import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Store } from '../objects/store.ts';
import { appendRequest } from './history.ts';
import { currentResult, type DocumentState, listDocuments } from './repository.ts';
import { runEvents } from './run-log.ts';
import { hasSameOptions, isOutdated } from './versions.ts';

/** A document to process from its stored PDF. */
export interface StoredDocument {
  readonly id: string;
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /** Its record is of this version, but lacks pages that another attempt may read. */
  readonly isIncomplete?: true;
}

/**
 * True if a server or worker of `version` should process the document unasked: it has no result at all, it is waiting
 * for this version, or an older pipeline processed it with the same options.
 */
export function isDue(document: DocumentState, version: string): boolean {
  const { originalSize, records, failures, pending } = document;
  if (document.id !== document.fileId) return false;
  if (originalSize === null || records.has(version) || failures.has(version)) return false;
  return records.size + failures.size === 0 || pending === version || isUpgrade(document, version);
}

/**
 * Call before processing a document that `isDue`. Only an upgrade enters the history. Any other result is either
 * requested already, or a fallback that yields to the version a user is waiting for.
 */
export async function requestRefresh(store: Store, document: DocumentState, version: string): Promise<void> {
  if (isUpgrade(document, version)) await appendRequest(store, document, version, 'refresh');
}

function isUpgrade({ pending, record, failure }: DocumentState, version: string): boolean {
  const latest = pending ?? (record ?? failure)?.version;
  return latest !== undefined && hasSameOptions(latest, version) && isOutdated(latest, version);
}

/** Requests and yields every document that `isDue`, in id order. */
export async function* takeBacklog(store: Store, version: string): AsyncIterable<StoredDocument> {
  const describe = documentDescriber(store);
  for await (const document of listDocuments(store)) {
    if (!isDue(document, version)) continue;
    await requestRefresh(store, document, version);
    yield describe(document);
  }
}

/** Describes a document's file, with the name it was first imported under. The run logs are read once, on first use. */
export function documentDescriber(store: Store): (document: DocumentState) => Promise<StoredDocument> {
  let logged: Promise<ReadonlyMap<string, string>> | null = null;
  return async (document) => {
    const { fileId: id, originalSize } = document;
    logged ??= loggedNames(store);
    const name = (await logged).get(id) ?? (await nameInResult(store, document)) ?? `${id}.pdf`;
    return { id, name, size: originalSize ?? 0 };
  };
}

/** The file name in the current result; null if there is none or it is damaged. */
export async function nameInResult(store: Store, document: DocumentState): Promise<string | null> {
  const result = await orCorruption(currentResult(store, document));
  return result === null || result instanceof Error ? null : result.file.name;
}

async function loggedNames(store: Store): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for await (const event of runEvents(store))
    if (event.event === 'taken' && !names.has(event.id)) names.set(event.id, event.name);
  return names;
}
