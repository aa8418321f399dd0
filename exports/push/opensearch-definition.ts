// Defines a new OpenSearch index or extends an existing one, and keeps what its administrator has added.
import * as z from 'zod';
import { type IndexDefinition, indexDefinition } from '../opensearch/index-template.ts';

export const description = z.object({
  aliases: z.record(z.string(), z.looseObject({})).default({}),
  settings: z.object({
    index: z.looseObject({
      uuid: z.string(),
      analysis: z.looseObject({ analyzer: z.record(z.string(), z.unknown()).optional() }).optional(),
    }),
  }),
  mappings: z.object({
    _meta: z.looseObject({ minutebook: z.unknown().optional() }).optional(),
    dynamic: z.unknown().optional(),
    _source: z.unknown().optional(),
    properties: z.record(z.string(), z.unknown()).optional(),
  }),
});
export type Description = z.infer<typeof description>;

/** What an administrator may have chosen for the index, and `--reset` keeps. */
const keptSettings: ReadonlySet<string> = new Set([
  ...['number_of_shards', 'number_of_routing_shards', 'number_of_replicas', 'auto_expand_replicas'],
  ...['refresh_interval', 'codec', 'max_result_window', 'replication'],
  ...['default_pipeline', 'final_pipeline', 'search'],
  // Without these, OpenSearch may refuse the analysers and fields that are kept, when the index is already deleted.
  ...['max_ngram_diff', 'max_shingle_diff', 'similarity', 'mapping'],
]);
const keptRouting = z.object({
  allocation: z
    .object({ include: z.unknown(), exclude: z.unknown(), require: z.unknown(), total_shards_per_node: z.unknown() })
    .partial(),
});

/** The settings for vectors are `knn` and others such as `knn.algo_param`. */
const isKept = (setting: string): boolean => keptSettings.has(setting) || setting.split('.')[0] === 'knn';

/** The body of `PUT /<index>/_mapping`, or null if nothing is missing. A field that is sent loses its other parameters. */
export function missingMappings({ mappings }: IndexDefinition, current: Description['mappings']): object | null {
  const properties = missingFields(mappings, current);
  return properties && { dynamic: current.dynamic ?? mappings.dynamic, properties };
}

type Mapping = { readonly properties?: object | undefined };

function missingFields({ properties = {} }: Mapping, current: Mapping): object | null {
  const missing = Object.entries(properties).flatMap(([name, field]) => {
    const known = Object(current.properties)[name];
    // A type cannot be changed. The item is then indexed, and a count that is too large is only in its source.
    if (field.type === 'long' && known?.type === 'integer' && !known.ignore_malformed)
      return [[name, { ...known, ignore_malformed: true }]];
    const inner = known && missingFields(field, known);
    return known && !inner ? [] : [[name, inner ? { properties: inner } : field]];
  });
  return missing.length > 0 ? Object.fromEntries(missing) : null;
}

/** The body of `PUT /<index>`. `earlier` describes the index that it replaces. */
export function newIndexBody({ settings, mappings }: IndexDefinition, earlier?: Description): object {
  const { index } = earlier?.settings ?? {};
  const kept = Object.entries(index ?? {}).filter(([name]) => isKept(name));
  const analysis = { ...index?.analysis, analyzer: { ...index?.analysis?.analyzer, ...settings.analysis.analyzer } };
  return {
    settings: { analysis, ...Object.fromEntries(kept), routing: keptRouting.safeParse(index?.routing).data },
    mappings: {
      ...mappings,
      _source: earlier?.mappings._source,
      properties: { ...mappings.properties, ...addedFieldsOf(earlier) },
    },
    aliases: earlier?.aliases ?? {},
  };
}

/**
 * Of an index that `push` did not fill, only the vectors are kept, unless it has a pipeline: the strict mapping would
 * refuse every document to which that adds a field.
 */
function addedFieldsOf(earlier?: Description): object {
  const { properties = {}, _meta } = earlier?.mappings ?? {};
  const keepsAll =
    _meta?.minutebook || earlier?.settings.index.default_pipeline || earlier?.settings.index.final_pipeline;
  const own = { ...indexDefinition().mappings.properties, ...indexDefinition(true).mappings.properties };
  const added = Object.entries(properties).filter(([name]) => !Object.hasOwn(own, name));
  return Object.fromEntries(added.filter(([, field]) => keepsAll || Object(field).type === 'knn_vector'));
}
