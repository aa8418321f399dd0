// `minutebook doctor`: checks the machine, the store and the queue before an import.

import { access } from 'node:fs/promises';
import path from 'node:path';
import type { Command } from 'commander';
import pc from 'picocolors';
import { openArchive } from '#operations/archive/archive.ts';
import { dueText } from '#operations/upgrade/due.ts';
import { demandFitRedis } from '#pipeline/jobs/queue/redis.ts';
import { checkPaddleModels, testExtraction, testOcr } from '#pipeline/jobs/workers/self-test.ts';
import { findLibreOffice, installAdvice } from '#pipeline/readers/formats/office/installed.ts';
import { testLibreOffice } from '#pipeline/readers/formats/office/self-test.ts';
import { installedLanguages } from '#pipeline/readers/ocr/engine/language-data.ts';
import { installedNetwork } from '#pipeline/stages/tagger/network.ts';
import { probeStore } from '#pipeline/store/objects/probe.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { OcrEngine } from '#pipeline/system/config/configuration.ts';
import { describeMachine, freeSpace } from '#pipeline/system/config/machine.ts';
import { nativeVersion } from '#pipeline/system/config/native-ocr-version.ts';
import { ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { hasPaddleModels, modelsFolder, requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { configuredServices } from '#pipeline/system/config/services.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { addExamples } from '../examples.ts';
import { nativeAdvice, ocrEngineOption } from '../ocr-options.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { print, printable, printJson } from '../terminal.ts';

/** Bytes below which a store will soon be full; a large import writes about this much in an hour. */
const littleSpace = 500e6;

/** `bad` means that an import cannot work; `poor` that it works less well or less safely than it could. */
interface Finding {
  readonly subject: string;
  readonly verdict: 'good' | 'poor' | 'bad';
  readonly says: string;
}

export function addDoctor(program: Command): void {
  const command = program
    .command('doctor')
    .summary('check this machine and the store')
    .description(
      'Runs the PDF reader, the offline reader and OCR on a test page. Reports the sandbox protections of this machine, the OCR languages, ' +
        'whether LibreOffice converts Word files, whether the store is writable, a safe number of jobs, and the state of the queue server if MINUTEBOOK_REDIS_URL is set. ' +
        'Exits with 10 if an import or a worker would fail.',
    )
    .addOption(storeOption())
    .addOption(ocrEngineOption())
    .action(async (options: { store: string; ocrEngine: OcrEngine | 'auto' }, self: Command) => {
      const due: Finding[] = [];
      const onUpgradeDue = (): void => void due.push({ subject: 'upgrade', verdict: 'poor', says: dueText });
      const findings = [
        ...ofMachine(),
        ...(await ofSandbox()),
        await findingOf('tagger', checkTagger),
        await ofOcr(options.ocrEngine),
        ofNativeOcr(options.ocrEngine === 'native'),
        await ofPaddle(options.ocrEngine === 'paddle' || (options.ocrEngine === 'auto' && hasPaddleModels())),
        await ofLibreOffice(),
        ...(await ofStore(options.store, onUpgradeDue)),
        ...due,
        ...(await ofQueue()),
      ];
      if (settingsOf(self).json) printJson(findings);
      else for (const finding of findings) print(lineOf(finding));
      if (findings.some(({ verdict }) => verdict === 'bad')) process.exitCode = errorTable.store_unavailable.exitCode;
    });
  addExamples(command, [
    ['doctor', 'checks the machine and ./minutes-store'],
    ['doctor --store /mnt/archive/minutes', 'checks another place for a store'],
  ]);
}

function ofMachine(): Finding[] {
  const { cores, memory, freeMemory, suggestedJobs } = describeMachine();
  const jobs =
    suggestedJobs < cores ? `--jobs ${suggestedJobs} is safer than one per core` : `--jobs ${cores}, the default`;
  return [
    { subject: 'Node', verdict: 'good', says: process.versions.node },
    { subject: 'cores', verdict: 'good', says: String(cores) },
    {
      subject: 'memory',
      verdict: suggestedJobs < cores ? 'poor' : 'good',
      says: `${gigabytes(memory)}, ${gigabytes(freeMemory)} free: ${jobs}`,
    },
  ];
}

async function ofSandbox(): Promise<Finding[]> {
  const { withoutNetwork, endsWithParent, boundedByKernel } = await describeSandbox();
  const finding = (subject: string, present: boolean, good: string, poor: string): Finding =>
    present ? { subject, verdict: 'good', says: good } : { subject, verdict: 'poor', says: poor };
  return [
    finding(
      'network',
      withoutNetwork,
      'blocked for PDF readers (unshare)',
      'not blocked for PDF readers: unshare is missing or forbidden',
    ),
    finding(
      'limits',
      boundedByKernel,
      'enforced by the kernel (prlimit)',
      'enforced by polling only: prlimit is missing',
    ),
    finding(
      'orphans',
      endsWithParent,
      'killed by the kernel (setpriv)',
      'PDF readers exit when their input closes: setpriv is missing',
    ),
  ];
}

/** Only where one is configured: a single machine needs none. */
async function ofQueue(): Promise<Finding[]> {
  const { redis } = await configuredServices();
  if (redis === null) return [];
  return [
    await findingOf('queue', async () => {
      await demandFitRedis(redis);
      return `${redis.host} is reachable, writable and does not evict jobs`;
    }),
  ];
}

/** The result of a check, or its error with its advice. */
async function findingOf(subject: string, check: () => Promise<string>): Promise<Finding> {
  try {
    return { subject, verdict: 'good', says: await check() };
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    return { subject, verdict: 'bad', says: `${error.message} ${error.advice}` };
  }
}

async function checkTagger(): Promise<string> {
  await installedNetwork();
  await testExtraction();
  return 'the model matches its checksums and runs on a test PDF';
}

async function ofOcr(wanted: OcrEngine | 'auto'): Promise<Finding> {
  const languages = ofOcrLanguages();
  const [language] = installedLanguages();
  if (language === undefined) return languages;
  // A missing native engine has a finding of its own.
  const engine = wanted === 'native' && ofNativeOcr(true).verdict === 'good' ? wanted : 'tesseract.js';
  const tested = await findingOf(languages.subject, async () => {
    const { problem } = await testOcr(engine, language);
    if (problem === null) return languages.says;
    const advice =
      'Install minutebook again with its optional dependencies, and check that the temporary folder is writable.';
    throw new MinutebookError('reader_crash', `Scans cannot be read: ${problem}.`, { advice });
  });
  return tested.verdict === 'good' ? languages : tested;
}

/** Without language data scans stay unread; everything else goes on. */
function ofOcrLanguages(): Finding {
  const installed = installedLanguages();
  const missing = ocrLanguage.options.filter((language) => !installed.includes(language));
  const packages = missing.map((language) => `@tesseract.js-data/${language}`).join(' ');
  return missing.length === 0
    ? { subject: 'OCR', verdict: 'good', says: `tesseract.js reads scans in ${installed.join(', ')}` }
    : {
        subject: 'OCR',
        verdict: 'poor',
        says: `cannot read scans in ${missing.join(', ')}: install ${packages}`,
      };
}

/** The native engine is optional, so its absence is a problem only when it is asked for. */
function ofNativeOcr(required: boolean): Finding {
  const subject = 'native OCR';
  try {
    return { subject, verdict: 'good', says: `${nativeVersion()}: ${nativeAdvice}` };
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    if (required) return { subject, verdict: 'bad', says: error.message };
    return { subject, verdict: 'good', says: `not available (optional). ${error.message}` };
  }
}

/** The paddle engine is optional too. */
async function ofPaddle(required: boolean): Promise<Finding> {
  const finding = await findingOf('paddle OCR', async () => {
    requirePaddleModels();
    const build =
      (await checkPaddleModels()).runtime === 'native'
        ? 'the native ONNX Runtime'
        : 'WebAssembly, which is slower; see "OCR models" in docs/installation.md';
    return `the models in ${modelsFolder()} match their checksums and read a test page, with ${build}`;
  });
  if (required || finding.verdict === 'good') return finding;
  return { ...finding, verdict: 'good', says: `not available (optional). ${finding.says}` };
}

/** An import works without it, so it is never `bad`. */
async function ofLibreOffice(): Promise<Finding> {
  const [subject, program] = ['Word files', findLibreOffice()];
  if (program === null)
    return {
      subject,
      verdict: 'good',
      says: `.doc, .rtf and .odt need LibreOffice, which was not found (optional). ${installAdvice()}`,
    };
  const finding = await findingOf(
    subject,
    async () => `${await testLibreOffice()} converts .doc, .rtf and .odt (${program})`,
  );
  if (finding.verdict === 'good') return finding;
  const advice =
    'Install LibreOffice with Writer, not as a snap or Flatpak, or name another in MINUTEBOOK_LIBREOFFICE.';
  return { subject, verdict: 'poor', says: `${program} failed to convert a test file. ${advice}` };
}

async function checkBucket(address: string, onUpgradeDue: () => void): Promise<string> {
  await using archive = await openArchive({ store: address, onUpgradeDue });
  await archive.run('probeWrites', {});
  return `${archive.place} is reachable and enforces conditional writes`;
}

async function ofStore(folder: string, onUpgradeDue: () => void): Promise<Finding[]> {
  if (isS3Address(folder)) return [await findingOf('store', () => checkBucket(folder, onUpgradeDue))];
  const place = await nearestFolder(folder);
  try {
    const free = await freeSpace(place);
    if (place === path.resolve(folder)) await (await openArchive({ store: folder, onUpgradeDue })).close();
    await probeStore(place);
    const store = place === path.resolve(folder) ? place : `${folder} does not exist yet, but can be created`;
    return [
      { subject: 'store', verdict: 'good', says: store },
      { subject: 'disk', verdict: free < littleSpace ? 'poor' : 'good', says: `${gigabytes(free)} free` },
    ];
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    return [{ subject: 'store', verdict: 'bad', says: `${error.message} ${error.advice}` }];
  }
}

/** The folder, or the nearest one above it that exists. */
async function nearestFolder(folder: string): Promise<string> {
  const place = path.resolve(folder);
  const exists = await access(place).then(
    () => true,
    () => false,
  );
  return exists || place === path.dirname(place) ? place : nearestFolder(path.dirname(place));
}

const marks = { good: pc.green('good'), poor: pc.yellow('poor'), bad: pc.red('bad ') } as const;

function lineOf({ subject, verdict, says }: Finding): string {
  return `${marks[verdict]}  ${subject.padEnd(11)}${printable(says)}`;
}

function gigabytes(bytes: number): string {
  return `${(bytes / 1e9).toLocaleString('en', { maximumFractionDigits: 1 })} GB`;
}
