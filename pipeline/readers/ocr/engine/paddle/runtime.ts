// Loads ONNX Runtime: the native build where it works, and otherwise the WebAssembly build, which is slower.
//
// onnxruntime-node is an optional peer dependency, because npm would run its install script, which downloads CUDA. In a
// checkout, `allowScripts` switches that off for a recent npm. An older one runs the script only if the package has
// `hasInstallScript` in package-lock.json, so delete that line after an upgrade.
import { createRequire } from 'node:module';
import type * as Onnx from 'onnxruntime-web';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import packageFile from '../../../../../package.json' with { type: 'json' };

export interface Runtime extends Pick<typeof Onnx, 'InferenceSession' | 'Tensor'> {
  readonly name: NonNullable<OcrPage['runtime']>;
}

/**
 * Otherwise the native build reports to Microsoft. Before an upgrade, check that `OneDsTelemetry::Initialize` in its
 * `telemetry_1ds.cc` still returns on this variable, and run tests/pipeline/ocr/paddle/runtime.integration.test.ts.
 * On Windows, the library also writes ETW events, but not to the provider group that Windows uploads.
 */
export const noTelemetry = { ORT_DISABLE_TELEMETRY: '1' } as const;

let loaded: Promise<Runtime> | undefined;

export function loadRuntime(): Promise<Runtime> {
  loaded ??= nativeRuntime().catch(webAssemblyRuntime);
  return loaded;
}

/** Rejects if the package is missing, has no library for this platform, or lacks a system library. */
async function nativeRuntime(): Promise<Runtime> {
  Object.assign(process.env, noTelemetry);
  const { version } = createRequire(import.meta.url)('onnxruntime-node/package.json');
  if (version !== packageFile.devDependencies['onnxruntime-node'])
    throw new Error('This version of onnxruntime-node may send telemetry.');
  const { env, InferenceSession, Tensor } = (await import('onnxruntime-node')).default;
  env.logLevel = 'error';
  return { name: 'native', InferenceSession, Tensor };
}

async function webAssemblyRuntime(): Promise<Runtime> {
  const { env, InferenceSession, Tensor } = await import('onnxruntime-web');
  // Pages already run in parallel.
  env.wasm.numThreads = 1;
  env.logLevel = 'error';
  return { name: 'WebAssembly', InferenceSession, Tensor };
}
