// Reads the labels of real documents in training/labels. They give points on the pages, and no text.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { wordsAt } from '#extractors/annotations/anchor.ts';
import { detailRoles } from '#extractors/annotations/details.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { contextRoles, type Label, type Role, roles } from '#extractors/tagger/labels.ts';
import { labelsFor } from './invented.ts';
import { tagRoles } from './markup.ts';

/** The page, and the middle of a character on it. It stays the same if the PDF reader divides the words differently. */
export const point = z.tuple([z.int(), z.number(), z.number()]);

/** `["d", FIRST CHARACTER, LAST CHARACTER, "adopted"]` */
const placedTag = z.tuple([z.enum(Object.keys(tagRoles)), point, point], z.string());
export type PlacedTag = z.infer<typeof placedTag>;

/** `file` is the start of the document's SHA-256. With `pages`, only so many pages are labelled. */
const entry = z.object({ file: z.string(), pages: z.int().optional(), tags: z.array(placedTag) });

const notInExcerpts: readonly Role[] = ['closed', 'mover', 'seconder', ...detailRoles];

/** The roles that each file labels completely. */
const rolesByFile: Readonly<Record<string, readonly Role[]>> = {
  'documents.jsonl': roles,
  'excerpts.jsonl': roles.filter((role) => !notInExcerpts.includes(role)),
  'councils.jsonl': contextRoles,
  'details.jsonl': detailRoles,
};

export const labelsFolder = path.join(import.meta.dirname, '..', 'labels');
export const labelFiles: readonly string[] = Object.keys(rolesByFile).map((name) => path.join(labelsFolder, name));

export interface PlacedLabels {
  readonly pages: number | undefined;
  readonly tags: readonly PlacedTag[];
  readonly complete: readonly Role[];
}

let entries: (z.infer<typeof entry> & Pick<PlacedLabels, 'complete'>)[] | undefined;

/** What all the files together say about one document. */
export function placedLabelsOf(checksum: string): PlacedLabels {
  entries ??= Object.entries(rolesByFile).flatMap(([name, complete]) => {
    const lines = fs.readFileSync(path.join(labelsFolder, name), 'utf8').split('\n').filter(Boolean);
    return lines.map((line) => ({ ...entry.parse(JSON.parse(line)), complete }));
  });
  const own = entries.filter(({ file }) => checksum.startsWith(file));
  return {
    pages: own.find(({ pages }) => pages !== undefined)?.pages,
    tags: own.flatMap(({ tags }) => tags),
    complete: own.flatMap(({ complete }) => complete),
  };
}

export function labelsAt(tags: readonly PlacedTag[], segmented: Segmented): Label[] {
  return tags.flatMap(([name, first, last, ...values]) => {
    const [role, start, end] = [tagRoles[name], offsetAt(first, segmented.layout), offsetAt(last, segmented.layout)];
    if (!role || start === null || end === null || end < start) return [];
    const span = { start, end: end + 1 };
    return labelsFor({ ...span, role, values }, span, segmented);
  });
}

/** All characters of a word are taken to have the same width. */
export function offsetAt([page, x, y]: z.infer<typeof point>, layout: Layout): number | null {
  const near = wordsAt(layout, { page, box: [x, y, 0, 0] });
  const isUnder = ({ box }: (typeof near)[number]): boolean =>
    box[0] <= x && x <= box[0] + box[2] && Math.abs(box[1] + box[3] / 2 - y) < box[3] / 4;
  const word = near.find(isUnder) ?? near[0];
  if (!word) return null;
  const share = Math.max(0, (x - word.box[0]) / (word.box[2] || 1));
  return Math.min(word.end - 1, word.start + Math.floor(share * (word.end - word.start)));
}
