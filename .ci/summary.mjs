// Ends a CI run: prints the slowest files, what failed, each step's time and the totals. Exits with 1 if anything failed.
//
// The first argument is a folder with `steps` (lines of "NAME EXIT_CODE SECONDS"), each step's output as NAME.log,
// Vitest's report as NAME.json, and that of file-times.mjs as NAME.times. The second is the run's time in seconds.
// CI services may keep only the end of a log, so all of this is brief.
import fs from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const limits = { failures: 30, failuresWithMessage: 10, messageLines: 5, logLines: 25, columns: 200, slowest: 20 };
/** The exit code of `timeout`. */
const timedOut = 124;

const print = (line) => process.stdout.write(`${line}\n`);
const printIndented = (lines) => print(lines.map((line) => `    ${line.slice(0, limits.columns)}`).join('\n'));
const linesOf = (text) =>
  stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim() !== '');

function read(name) {
  const file = path.join(process.argv[2], name);
  return fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '';
}

/** Null if the step is no test run, or ended before its report was whole. */
function reportOf(name) {
  try {
    return JSON.parse(read(`${name}.json`));
  } catch {
    return null;
  }
}

/** A file also fails as a whole: when it does not load, or a hook throws. */
function failuresOf(report) {
  return (report?.testResults ?? []).flatMap(({ name, status, message, assertionResults }) => {
    const file = path.relative('.', name);
    const tests = assertionResults
      .filter((test) => test.status === 'failed')
      .map(({ fullName, failureMessages }) => ({ title: `${file} > ${fullName}`, message: failureMessages[0] }));
    return status === 'failed' && (message || tests.length === 0) ? [{ title: file, message }, ...tests] : tests;
  });
}

// A continued run repeats some steps, and only their last result counts.
const lastLines = new Map(linesOf(read('steps')).map((line) => [line.split(' ')[0], line]));
const steps = Array.from(lastLines.values(), (line) => {
  const [name, code, seconds] = line.split(' ');
  const report = reportOf(name);
  return { name, code: Number(code), seconds, report, failures: failuresOf(report) };
});
const failedSteps = steps.filter(({ code }) => code !== 0);

print('== slowest test files');
const files = steps
  .flatMap(({ name }) => linesOf(read(`${name}.times`)).map((line) => line.split(' ')))
  .sort(([one], [other]) => other - one);
for (const [seconds, file] of files.slice(0, limits.slowest))
  print(`${String(Math.round(seconds)).padStart(5)} s  ${file}`);

print('== summary');
for (const { name, failures } of failedSteps) {
  if (failures.length > 0 && failures.every(({ message }) => message)) continue;
  print(`FAILED ${name}, which ended with:`);
  printIndented(linesOf(read(`${name}.log`)).slice(-limits.logLines));
}
const failures = steps.flatMap((step) => step.failures);
for (const [at, { title, message }] of failures.slice(0, limits.failures).entries()) {
  print(`FAILED ${title}`);
  if (!message || at >= limits.failuresWithMessage) continue;
  printIndented(
    linesOf(message)
      .filter((line) => !/^ {1,9}at .{0,300}(node_modules|node:|<anonymous>)/.test(line))
      .slice(0, limits.messageLines),
  );
}
if (failures.length > limits.failures) print(`and ${failures.length - limits.failures} more`);
for (const { name, code, seconds } of steps) {
  const result = { 0: 'ok', [timedOut]: 'FAILED (out of time)' }[code] ?? `FAILED (exit code ${code})`;
  print(`${name.padEnd(18)}${seconds.padStart(5)} s  ${result}`);
}
print(`${'this run'.padEnd(18)}${process.argv[3].padStart(5)} s`);

const total = (field) => steps.reduce((sum, { report }) => sum + (report?.[field] ?? 0), 0);
// A step that fails without a failed test (lint, a missing server, a timeout) counts as one failure.
const failed = total('numFailedTests') + failedSteps.filter(({ report }) => !report?.numFailedTests).length;
print(`${total('numPassedTests')} passed, ${failed} failed, ${total('numPendingTests')} skipped`);
process.exitCode = failed > 0 ? 1 : 0;
