// Validates PDF files as PDF/A-2b with veraPDF, which .ci/verapdf installs.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { toolFolder } from './program.ts';

const jar = path.join(toolFolder, 'verapdf', 'greenfield-apps.jar');

const rule = z.object({
  clause: z.string(),
  testNumber: z.number(),
  description: z.string(),
  checks: z.array(z.object({ errorMessage: z.string().optional() })).default([]),
});
const job = z.object({
  itemDetails: z.object({ name: z.string() }),
  validationResult: z
    .array(z.object({ compliant: z.boolean(), details: z.object({ ruleSummaries: z.array(rule).default([]) }) }))
    .optional(),
  taskException: z.object({ exceptionMessage: z.string() }).optional(),
});
const output = z.object({ report: z.object({ jobs: z.array(job) }) });

/**
 * Returns one line for each failed rule or unreadable file, such as `a.pdf: 6.6.2.1-1 The document catalog …`, and none
 * if all files conform. Each call starts one JVM, which takes a few seconds. File names must end in `.pdf`.
 */
export function pdfaViolations(files: readonly string[]): string[] {
  if (!fs.existsSync(jar)) throw new Error('veraPDF is not installed. Run `.ci/servers verapdf`.');
  const java = ['-XX:TieredStopAtLevel=1', '-cp', jar, 'org.verapdf.apps.GreenfieldCliWrapper'];
  const options = ['--flavour', '2b', '--format', 'json', '--maxfailuresdisplayed', '1'];
  const run = spawnSync('java', [...java, ...options, ...files], { encoding: 'utf8', maxBuffer: Infinity });
  if (!run.stdout?.startsWith('{')) throw new Error(`veraPDF gave no report: ${run.error ?? run.stderr}`);
  const { jobs } = output.parse(JSON.parse(run.stdout)).report;
  if (jobs.length !== files.length) throw new Error(`veraPDF read ${jobs.length} of ${files.length} files.`);
  return jobs.flatMap((one) => violationsOf(one).map((text) => `${path.basename(one.itemDetails.name)}: ${text}`));
}

function violationsOf({ validationResult, taskException }: z.infer<typeof job>): string[] {
  const result = validationResult?.[0];
  if (result?.compliant) return [];
  const failed = (result?.details.ruleSummaries ?? []).map(
    ({ clause, testNumber, description, checks }) =>
      `${clause}-${testNumber} ${checks[0]?.errorMessage ?? description}`,
  );
  return failed.length > 0 ? failed : [taskException?.exceptionMessage ?? 'not validated'];
}
