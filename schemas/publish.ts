// The zod schemas to the JSON Schema files that are published beside them.
import fs from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import * as codes from './codes.ts';
import { boundaryCorrection, correction, latestCorrectionVersion } from './edits/correction.ts';
import * as evidence from './evidence.ts';
import * as failure from './failure.ts';
import * as gold from './learning/gold.ts';
import { profile, profileVersion } from './learning/profile.ts';
import * as pages from './pages.ts';
import * as record from './record.ts';

interface Published {
  /** File name before `.schema.json`, and part of the schema's `$id`. */
  name: string;
  /** Ends the `$id`. Default: 1.0.0. */
  version?: string;
  schema: z.ZodType;
  title: string;
  description: string;
}

const published: readonly Published[] = [
  {
    name: 'minutes-record',
    version: record.schemaVersion,
    schema: record.minutesRecord,
    title: 'Minutes record',
    description:
      'The facts extracted from one PDF of minutes, verbatim and normalised, with evidence and ' +
      'calibrated confidence.',
  },
  {
    name: 'pages',
    schema: pages.readDocument,
    title: 'Pages',
    description: 'The page model of one PDF: words, ruling lines, areas, images and links with their coordinates.',
  },
  {
    name: 'failure',
    schema: failure.failure,
    title: 'Failure',
    description: 'The typed record of a document that could not be read.',
  },
  {
    name: 'correction',
    version: latestCorrectionVersion,
    schema: z.union([correction, boundaryCorrection]),
    title: 'Correction',
    description: 'A stored correction of the facts or the boundaries of a meeting.',
  },
  {
    name: 'gold',
    schema: gold.goldRecord,
    title: 'Gold record',
    description: 'The labelled facts of one PDF of minutes; records are evaluated against it.',
  },
  {
    name: 'profile',
    version: profileVersion,
    schema: profile,
    title: 'Profile',
    description: 'The labels, phrases, names and learned models for one template of minutes.',
  },
];

/** File name to content of every published schema, JSON Schema draft 2020-12. */
export function publishedSchemas(): Map<string, string> {
  using _names = nameParts();
  return new Map(
    published.map(({ name, version = '1.0.0', schema, title, description }) => {
      const { $schema, ...rest } = z.toJSONSchema(schema, { target: 'draft-2020-12' });
      const head = { $schema, $id: `urn:minutebook:schema:${name}:${version}`, title, description };
      return [`${name}.schema.json`, `${JSON.stringify({ ...head, ...rest }, null, 2)}\n`];
    }),
  );
}

/** Every exported schema that is not published itself gets its name under `$defs`: `voteCounts` → `VoteCounts`. */
function nameParts(): Disposable {
  // The registry is global, and the names would change the schema in a model's request.
  const names = new DisposableStack();
  const whole = new Set(published.map(({ schema }) => schema));
  for (const [name, part] of Object.entries({ ...codes, ...evidence, ...failure, ...gold, ...pages, ...record })) {
    if (!(part instanceof z.ZodType) || whole.has(part)) continue;
    const id = name.charAt(0).toUpperCase() + name.slice(1).replace(/Schema$/, '');
    const before = z.globalRegistry.get(part);
    z.globalRegistry.add(part, { ...before, id });
    names.defer(() => z.globalRegistry.remove(part).add(part, before ?? {}));
  }
  return names;
}

/** Writes the files into `directory`. */
export async function publish(directory: string): Promise<void> {
  for (const [file, content] of publishedSchemas()) await fs.writeFile(path.join(directory, file), content);
}

if (import.meta.main) await publish(import.meta.dirname);
