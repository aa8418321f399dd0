// Prints the test totals of a CI run. Arguments: a folder of vitest reports named after their steps, then the failed steps.
import fs from 'node:fs';
import path from 'node:path';

const [folder, ...failedSteps] = process.argv.slice(2);
const read = (step) => JSON.parse(fs.readFileSync(path.join(folder, step), 'utf8'));
const reports = new Map(fs.readdirSync(folder).map((step) => [step, read(step)]));
const total = (field) => [...reports.values()].reduce((sum, report) => sum + report[field], 0);

// A step that fails without a failed test (lint, a missing server, a timeout) counts as one failure.
const otherFailures = failedSteps.filter((step) => !reports.get(step)?.numFailedTests).length;
const failed = total('numFailedTests') + otherFailures;
process.stdout.write(`${total('numPassedTests')} passed, ${failed} failed, ${total('numPendingTests')} skipped\n`);
