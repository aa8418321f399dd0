// An OpenSearch index as the target of `push`. The state is in the `_meta` field of its mapping.
import { Client, errors } from '@opensearch-project/opensearch';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type IndexDefinition, indexDefinition } from '../opensearch/index-template.ts';
import { deleteAction, indexAction, replacedQuery } from '../opensearch/opensearch.ts';
import { pushLimits } from './limits.ts';
import { type Description, description, missingMappings, newIndexBody } from './opensearch-definition.ts';
import { type Attempt, isTransientStatus, type RequestFailure } from './retry.ts';
import type { IndexAddress, PassageIndex, SearchIndex } from './search-index.ts';

const itemResult = z.object({
  _index: z.string(),
  _id: z.string(),
  status: z.number(),
  error: z.object({ type: z.string(), reason: z.string().nullish() }).optional(),
});
const bulkResponse = z.object({ items: z.array(z.record(z.string(), itemResult)) });
const deletionResponse = z.object({ deleted: z.number(), timed_out: z.boolean(), failures: z.array(z.unknown()) });

export function openIndex({ url, index, environment, passages }: IndexAddress, attempt: Attempt): SearchIndex {
  const { MINUTEBOOK_OPENSEARCH_USER: username, MINUTEBOOK_OPENSEARCH_PASSWORD: password = '' } = environment;
  const client = new Client({
    node: url.href,
    maxRetries: 0,
    requestTimeout: pushLimits.requestTimeout,
    ...(username && { auth: { username, password } }),
  });
  const call = <Result>(request: () => Promise<Result>, canShrink?: boolean): Promise<Result> =>
    attempt(request, (error) => explain(error, url), canShrink);
  const definition = indexDefinition(passages);
  const prune: PassageIndex['prune'] = async (group, onDeleted) => {
    const { deleted, failures } = await call(() => deleteByQuery(client, index, replacedQuery(group)));
    onDeleted(deleted);
    return async () => failures.map((failure) => JSON.stringify(failure));
  };
  let meta: Description['mappings']['_meta'];
  return {
    name: index,
    ...(passages && { passages: { prune } }),
    async open() {
      const { settings, mappings } = await call(() => describeOrCreate(client, index, definition));
      meta = mappings._meta;
      return { identity: settings.index.uuid, state: meta?.minutebook };
    },
    async count() {
      await call(() => client.indices.refresh({ index }));
      return (await call(() => client.count({ index }))).body.count;
    },
    configure: () => call(() => applyDefinition(client, index, definition)),
    async drop() {
      const targets = Object.entries(await call(() => describe(client, index)));
      if (targets.length > 1 || targets.some(([, { aliases }]) => aliases[index]?.filter))
        throw new MinutebookError(
          'bad_args',
          `${index} is an alias of several indexes or has a filter, so --reset could delete other data. Name the index itself with --index.`,
        );
      for (const [name, earlier] of targets) {
        await call(() => client.indices.delete({ index: name, ignore_unavailable: true }));
        await call(() => createIfMissing(client, name, definition, earlier));
      }
    },
    encode: (document) => indexAction(document, index),
    async send({ upserts, deletions }) {
      const actions = [...deletions.map((id) => deleteAction(id, index)), ...upserts];
      const bulk: Bulk = { actions, applied: new Map(), rejections: [] };
      await call(() => sendBulk(client, bulk), actions.length > 1);
      // After a rollover, an alias passes actions only to its newest index, but searches still find the older copies.
      const targets = await call(() => targetsOf(client, index));
      bulk.actions = [...bulk.applied].flatMap(([id, written]) =>
        targets.filter((target) => target !== written).map((target) => deleteAction(id, target)),
      );
      await call(() => sendBulk(client, bulk));
      return async () => bulk.rejections;
    },
    async saveState(state) {
      // OpenSearch replaces the whole of `_meta`.
      await call(() => client.indices.putMapping({ index, body: { _meta: { ...meta, minutebook: state } } }));
    },
    refresh: async () => void (await call(() => client.indices.refresh({ index }))),
  };
}

/** By the name of the index, or of each target if `index` is an alias. Empty if there is none. */
async function describe(client: Client, index: string): Promise<Record<string, Description>> {
  return z.record(z.string(), description).parse((await client.indices.get({ index, ignore_unavailable: true })).body);
}

async function targetsOf(client: Client, index: string): Promise<string[]> {
  return Object.keys((await client.indices.getSettings({ index, name: 'index.uuid' })).body);
}

/** `earlier` describes the index that it replaces. */
async function createIfMissing(
  client: Client,
  index: string,
  definition: IndexDefinition,
  earlier?: Description,
): Promise<void> {
  if ((await client.indices.exists({ index })).body) return;
  const body = newIndexBody(definition, earlier);
  await client.indices.create({ index, body });
}

async function describeOrCreate(client: Client, index: string, definition: IndexDefinition): Promise<Description> {
  await createIfMissing(client, index, definition);
  const targets = Object.entries(await describe(client, index));
  // Of the indexes behind an alias, the state names the one that was filled first.
  const owner = targets.find(
    ([, { settings, mappings }]) => Object(mappings._meta?.minutebook).identity === settings.index.uuid,
  );
  // A rollover makes an index without a mapping, or with that of an older template.
  for (const [name] of owner && targets.length > 1 ? targets : []) await applyDefinition(client, name, definition);
  return description.parse((owner ?? targets[0])?.[1]);
}

async function applyDefinition(client: Client, alias: string, definition: IndexDefinition): Promise<void> {
  for (const [index, { settings, mappings }] of Object.entries(await describe(client, alias))) {
    if (!settings.index.analysis?.analyzer?.folded) await addAnalyzer(client, index);
    const body = missingMappings(definition, mappings);
    if (body) await client.indices.putMapping({ index, body });
  }
}

/** For an index that an administrator created. Analysers can only be added while it is closed. */
async function addAnalyzer(client: Client, index: string): Promise<void> {
  await client.indices.close({ index });
  await client.indices
    .putSettings({ index, body: indexDefinition().settings as object })
    .finally(() => client.indices.open({ index }));
}

/** A query finds only what has been refreshed. After a version conflict, repeating it deletes the rest. */
async function deleteByQuery(client: Client, index: string, body: object): Promise<z.infer<typeof deletionResponse>> {
  await client.indices.refresh({ index });
  const response = await client.deleteByQuery({ index, body }, { ignore: [409] });
  const result = deletionResponse.parse(response.body);
  if (result.timed_out || response.statusCode === 409) throw new Error('outdated passages were not all deleted');
  return result;
}

interface Bulk {
  /** Those still to be sent. */
  actions: readonly string[];
  /** By id, the index in which its action took effect. */
  readonly applied: Map<string, string>;
  readonly rejections: string[];
}

/** A bulk request gets status 200 even if items fail. Throws if some are worth retrying, and keeps only those. */
async function sendBulk(client: Client, bulk: Bulk): Promise<void> {
  if (bulk.actions.length === 0) return;
  // `client.bulk` is typed for objects, and these actions are already serialised.
  const { body } = await client.transport.request({
    method: 'POST',
    path: '/_bulk',
    querystring: { filter_path: 'items.*._index,items.*._id,items.*.status,items.*.error' },
    bulkBody: bulk.actions.join(''),
  });
  const results = bulkResponse.parse(body).items.flatMap((item) => Object.values(item));
  for (const { _index, _id, status, error } of results)
    if (!error) bulk.applied.set(_id, _index);
    else if (!isTransientStatus(status)) bulk.rejections.push(`${_id}: ${error.reason ?? error.type}`);
  bulk.actions = bulk.actions.filter((_, position) => isTransientStatus(results[position]?.status ?? null));
  const deferred = results.find(({ status }) => isTransientStatus(status))?.error;
  if (bulk.actions.length > 0) throw new Error(deferred?.reason ?? deferred?.type ?? 'incomplete bulk response');
}

function explain(error: Error, { host }: URL): RequestFailure {
  const status = error instanceof errors.ResponseError ? error.statusCode : null;
  const isUnknownRoute = error instanceof errors.ResponseError && status === 404 && !error.body?.error?.type;
  if (error instanceof z.ZodError || isUnknownRoute)
    return { status: 404, message: `${host} does not respond like OpenSearch. Check --to and --url.` };
  const reason =
    status === 401 || status === 403
      ? 'access denied; check MINUTEBOOK_OPENSEARCH_USER, MINUTEBOOK_OPENSEARCH_PASSWORD and the permissions of that user'
      : error.message.slice(0, 500);
  return {
    status,
    isTimeout: error instanceof errors.TimeoutError,
    message: `OpenSearch at ${host} ${status === null ? 'is unavailable' : `responded with ${status}`}: ${reason}.`,
  };
}
