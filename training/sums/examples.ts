// Reads training/labels/sums.jsonl: sets each municipality's labelled items as minutes, and finds their sums as the product does.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { byStart, itemSpan } from '#extractors/annotations/spans.ts';
import {
  type ProposedKind,
  proposedFeatures,
  proposedKinds,
} from '#extractors/assemble/details/amounts/proposed/kinds.ts';
import { sumsIn } from '#extractors/assemble/details/amounts/sums.ts';
import { proposedChoices } from '#extractors/assemble/details/payees/proposed.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { parseSource } from '../data/markup.ts';
import { labelsFolder } from '../data/placed-labels.ts';
import type { PageStyle } from '../data/styles.ts';
import { typeset } from '../data/typeset.ts';
import type { Example } from '../payees/examples.ts';

/** `[START, END, KIND]`, and then the start and end of its payee, if its sentence names one. */
const sum = z.tuple([z.int(), z.int(), z.enum(proposedKinds)], z.int());
/** `[INDEX, LENGTH, SUMS]`: a section, and how much of its text is labelled. */
const section = z.tuple([z.int(), z.int(), z.array(sum)]);
const entry = z.object({
  blob: z.string().regex(/^[\da-f]{40}$/u),
  items: z.array(z.tuple([z.int(), z.array(section)])),
});
type Entry = z.infer<typeof entry>;

const scraped = z.object({
  sager: z.record(
    z.string(),
    z.object({ titel: z.string(), afsnit: z.array(z.object({ titel: z.string(), tekst: z.string() })).default([]) }),
  ),
});

export interface SumExample extends Example {
  readonly kind: ProposedKind;
  readonly features: readonly string[];
}

/** Unlabelled sums, as in titles, that may stand between two labelled ones. */
const maxUnlabelled = 6;
/** The text was scraped from PDFs. A long line goes on in the next, unless a point begins there. */
const wrap = /(?<=[^\n]{70})\n(?!\n|[•–-] |[Aa][dt]\b|\(?\w{1,2}[.)] )/gu;

const body = 'Økonomiudvalget';
const context: FactContext = {
  personId: () => null,
  attendanceStatements: [],
  meetingDate: '2026-10-14',
  bodies: [body],
};

const style: PageStyle = {
  ...{ family: 'Helvetica', size: 10, leading: 12, margin: 57, indent: 18 },
  ...{ paragraphGap: 8, headingGap: 8, headingScale: 1.3, headingColour: '#000000' },
  ...{ hangs: false, hasBorders: false, hasPageNumbers: false, hasRunningHeader: false, isScan: false },
};

export function labelledSums(): Entry[] {
  const lines = fs.readFileSync(path.join(labelsFolder, 'sums.jsonl'), 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => entry.parse(JSON.parse(line)));
}

function itemsIn({ blob }: Entry, repository: string): z.infer<typeof scraped>['sager'][string][] {
  const { status, stdout } = spawnSync('git', ['-C', repository, 'cat-file', 'blob', blob], { maxBuffer: Infinity });
  if (status !== 0)
    throw new MinutebookError(
      'bad_args',
      `${repository} lacks the blob ${blob}. Clone asgermansakk-star/Sagsvagt there.`,
    );
  return Object.values(scraped.parse(JSON.parse(stdout.toString('utf8'))).sager);
}

const plain = (text: string): string => text.replaceAll(/[<>|*_~#^]|\/\//gu, ' ');

export async function examplesOf(labelled: Entry, organisation: number, repository: string): Promise<SumExample[]> {
  const all = itemsIn(labelled, repository);
  const lines = [`# **Referat af møde i ${body}**`, 'Mødedato: 14-10-2026'];
  const labels = labelled.items.flatMap(([index, sections], number) => {
    const { titel = '', afsnit = [] } = all[index] ?? {};
    lines.push(`# **Punkt ${number + 1}: ${plain(titel)}**`);
    return sections.flatMap(([at, length, sums]) => {
      const { titel: label = '', tekst: text = '' } = afsnit[at] ?? {};
      lines.push(`**${label}**`, plain(text.slice(0, length).replaceAll(wrap, ' ')));
      const printed = (start = 0, end = 0): string => text.slice(start, end).replaceAll(/\s+/gu, ' ');
      return sums.map(([start, end, kind, ...payee]) => ({
        verbatim: printed(start, end),
        kind,
        payee: printed(...payee),
      }));
    });
  });
  const segmented = await segmentPages(typeset(parseSource(lines.join('\n')), style).document);
  const found = segmented.items.flatMap((segment) => {
    const scope = { segmented, context, segment, candidates: undefined };
    const sums = sumsIn(itemSpan(segment), [], scope);
    const features = proposedFeatures(sums, [], scope);
    return sums.map((sum) => ({
      ...sum,
      features: features.get(sum),
      choose: () => proposedChoices(sum, sums, scope),
    }));
  });
  found.sort(byStart);
  return labels.flatMap(({ verbatim, kind, payee }) => {
    const at = found.slice(0, maxUnlabelled + 1).findIndex((each) => each.verbatim === verbatim);
    const { features, choose } = found.splice(0, at + 1).at(-1) ?? {};
    if (!features || !choose) return [];
    return {
      organisation,
      kind,
      features,
      choices: kind === 'expenditure' ? choose() : [],
      payees: payee ? [payee] : [],
    };
  });
}
