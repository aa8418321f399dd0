// Runs OCR on PDF pages in a pool of sandboxed processes.
import path from 'node:path';
import PQueue from 'p-queue';
import { testedFlags } from '#pipeline/system/config/compiler-flags.ts';
import type { OcrEngine } from '#pipeline/system/config/configuration.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type OcrLimits, ocrLimits, readLimits } from '#pipeline/system/limits.ts';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { openSandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';
import type { SandboxCall } from '#pipeline/system/processes/sandbox/supervisor.ts';
import { noTelemetry } from './engine/paddle/runtime.ts';
import type { OcrChildRequest } from './messages.ts';
import { failedPage, type OcrPage, ocrPage, pageErrorCode } from './ocr-page.ts';
import type { OcrRequest } from './request.ts';

export interface OcrPool {
  /**
   * Runs OCR on one page. A page that fails is a result with its code in `failed`: `limit` or `malformed` at once;
   * `reader_timeout`, `reader_memory` or `reader_crash` after one retry in a new process. When `signal` aborts, the
   * process is killed and the promise rejects with the reason. Rejects with `bad_args` if the engine lacks its models.
   */
  recognise(request: OcrRequest, signal?: AbortSignal): Promise<OcrPage>;
  /** No process is left when it resolves. */
  close(): Promise<void>;
}

export interface OcrPoolOptions {
  /** Pages processed at the same time. */
  readonly size: number;
  /** `native` replaces tesseract.js. Whether PP-OCR reads a page is up to each request. */
  readonly engine?: OcrEngine | undefined;
  /** Limits that differ from `ocrLimits`. */
  readonly limits?: Partial<OcrLimits>;
  /** For tests: a replacement for the OCR program. */
  readonly program?: string;
}

/**
 * Rendering and ONNX Runtime are native addons. They get only numbers and pixels, and their process has no network, but
 * Node's permission model does not cover them. tesseract.js needs a thread, and the native engine a child process.
 */
const permissions: Readonly<Record<OcrEngine, readonly string[]>> = {
  'tesseract.js': ['--allow-addons', '--allow-worker'],
  paddle: ['--allow-addons', '--allow-worker'],
  native: ['--allow-addons', '--allow-child-process'],
};

const speedOptions: readonly string[] = [
  // Collections are so frequent that V8 would discard the code of pdf.js between two pages.
  '--no-flush-bytecode',
  // Most of Tesseract's functions run rarely or never.
  '--wasm-tiering-budget=200000000',
  '--wasm-lazy-validation',
];

/** For the WebAssembly runtime, and for Tesseract beside the models. The time stays below `worker.documentSeconds`, which rises with `ocr.pageSeconds`. */
const paddleFactors = { seconds: 3, memory: 2 } as const;

/** After so many pages at once, the processes end: the layout of a volume needs their memory. */
const volumePages = 100;

/** Opens the pool. Processes start on first use, because most documents have a text layer. */
export async function openOcrPool(options: OcrPoolOptions): Promise<OcrPool> {
  const tesseract = await openEnginePool(options.engine === 'native' ? 'native' : 'tesseract.js', options);
  let paddle: Promise<OcrPool> | undefined;
  return {
    async recognise(request, signal) {
      if (request.paddle) paddle ??= openEnginePool('paddle', options);
      // Those processes can run Tesseract too, so no others need to start beside them.
      return ((await paddle) ?? tesseract).recognise(request, signal);
    },
    async close() {
      await Promise.all([tesseract.close(), (await paddle)?.close()]);
    },
  };
}

async function openEnginePool(engine: OcrEngine, { size, limits, program }: OcrPoolOptions): Promise<OcrPool> {
  const ocr = limitsFor(engine, { ...ocrLimits, ...limits });
  const pool = await openSandboxPool({
    size,
    label: 'OCR process',
    limitPrefix: 'ocr.',
    program: program ?? programPath('ocr'),
    folderPrefix: 'minutebook-ocr-',
    limits: { ...ocr, totalSeconds: ocr.pageSeconds * ocr.pagesPerProcess },
    output: { lineBytes: ocr.lineBytes, outputBytes: 2 * ocr.lineBytes },
    errorCodes: ['limit', 'malformed'],
    maxRequests: ocr.pagesPerProcess,
    outOfMemoryShare: 0.7,
    // pdf.js reserves the whole file's length though it reads only parts, and may still hold the previous file.
    reservedBytes: 2 * readLimits.fileBytes,
    permissions: permissions[engine],
    v8Options: testedFlags([
      // With V8's small initial heap, the pixel buffers of one page set off several full garbage collections.
      `--initial-old-space-size=${Math.ceil(ocr.heapMebibytes / 4)}`,
      ...speedOptions,
    ]),
    // Makes glibc return freed pixel buffers to the system, which lowers the peak by about 90 MB on large pages.
    environment: { MALLOC_MMAP_THRESHOLD_: String(2 ** 20), ...noTelemetry },
  });
  const hasSetpriv = (await describeSandbox()).endsWithParent;
  // An inspection takes a tenth of the time of OCR but most of its memory, so it gets half of the processes.
  const inspections = new PQueue({ concurrency: Math.ceil(size / 2) });
  const readings = new PQueue({ concurrency: size });
  let isVolume = false;
  return {
    async recognise(request, signal) {
      const queue = request.inspection ? inspections : readings;
      isVolume = queue.size >= volumePages || (isVolume && queue.pending > 0);
      const models = request.paddle && { paddleModels: requirePaddleModels() };
      const input = { ...request, path: path.resolve(request.path), limits: ocr, engine, hasSetpriv, ...models };
      try {
        return await queue.add(() => pool.call(() => ocrCall(input, () => isVolume && queue.size === 0), signal));
      } catch (error) {
        const code = error instanceof MinutebookError ? pageErrorCode.safeParse(error.code).data : undefined;
        if (code === undefined) throw error;
        return failedPage(request.page, [...request.languages], code);
      }
    },
    close: pool.close,
  };
}

function limitsFor(engine: OcrEngine, limits: OcrLimits): OcrLimits {
  if (engine !== 'paddle') return limits;
  return {
    ...limits,
    pageSeconds: paddleFactors.seconds * limits.pageSeconds,
    memoryBytes: paddleFactors.memory * limits.memoryBytes,
  };
}

function ocrCall(input: OcrChildRequest, isLast: () => boolean): SandboxCall<OcrPage> {
  return {
    method: 'read',
    input,
    timeout: { name: 'ocr.pageSeconds', seconds: input.limits.pageSeconds },
    parse(result, { retire }) {
      if (isLast()) retire();
      const page = ocrPage.parse(result);
      if (page.page === input.page && page.languages.join() === input.languages.join()) return page;
      throw new Error('This page was not requested.');
    },
  };
}
