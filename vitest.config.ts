// The test projects, selected by file name; see CONTRIBUTING.md#tests.
import { defineConfig } from 'vitest/config';
import { compilerFlags } from './pipeline/config/compiler-flags.ts';

const slow = 'tests/**/*.slow.test.ts';
const integration = 'tests/**/*.integration.test.ts';
const windows = 'tests/**/*.windows.test.ts';

/** The first watches the product's modules while they load, and the others patch pdf.js as a reader process does. */
const slowIsolated =
  'tests/{architecture/built-patterns,facts/attachments-links,pipeline/formats/revision}.slow.test.ts';

/** These run only in their own process and wait for nothing, so they can have a low priority like those of `corpus`. */
const slowReading = 'tests/{facts,extractors}/**/*.slow.test.ts';

/** Integration tests that keep one core busy with real minutes. scripts/test-all.ts gives them the time that the serial tests leave. */
const corpus = [
  'tests/{evaluation/cities,evaluation/floors,extractors/evidence,extractors/unlabelled}.integration.test.ts',
];

/** Integration tests that depend on no lease or timeout, and change global state or are long enough to start first. */
const isolated = [
  'tests/{package,upgrade,exports/push}/**/*.integration.test.ts',
  'tests/**/{differential,llama,model-reads,native,paddle,page-judgements,profiles,s3,s3-access}.integration.test.ts',
];

/** The other integration tests that depend on no lease or timeout. */
const shared = [
  'tests/{architecture,evaluation,extractors,apps/review,exports/pdf,exports/site,pipeline/formats/transcriptions}/**/*.integration.test.ts',
  'tests/**/{archives,assist,corpus,layouts,model-routes,transcriptions,validators}.integration.test.ts',
];

/** Milliseconds. These only end a test that hangs, so they allow for a busy machine. */
const shortTimeouts = { testTimeout: 60_000, hookTimeout: 60_000 };
const longTimeouts = { testTimeout: 900_000, hookTimeout: 900_000 };

/** A worker loads the modules and the tagger once for all its files, so no test may leave global state behind. */
const sharedWorkers = { isolate: false, maxWorkers: 2 };

/** These tests often wait for a server or a browser, so it takes three workers to keep two cores busy. */
const parallel = { maxWorkers: 3, sequence: { groupOrder: 2 }, ...longTimeouts };

/** These tests kill and count processes, so they borrow none from tests/warm/hosts.ts. */
const ownProcesses = { env: { MINUTEBOOK_TEST_HOSTS: '' } };

export default defineConfig({
  test: {
    // Node loads the code as it does for users.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Many tests run the stages in their own process, as a worker does.
    execArgv: [...compilerFlags],
    globalSetup: 'tests/global-setup.ts',
    setupFiles: 'tests/setup.ts',
    projects: [
      {
        test: {
          name: 'fast',
          include: ['tests/**/*.test.ts'],
          exclude: [slow, integration, windows],
          ...sharedWorkers,
          ...shortTimeouts,
        },
      },
      { test: { name: 'windows', include: [windows], maxWorkers: 1, ...ownProcesses, ...longTimeouts } },
      {
        test: {
          name: 'integration',
          include: [integration],
          exclude: [...corpus, ...isolated, ...shared],
          // Each file starts its own servers and workers, and some depend on leases and timeouts.
          maxWorkers: 1,
          sequence: { groupOrder: 1 },
          ...ownProcesses,
          ...longTimeouts,
        },
      },
      // These start in the order of their names.
      {
        test: {
          name: 'integration-corpus',
          include: corpus,
          isolate: false,
          ...parallel,
        },
      },
      {
        test: {
          name: 'integration-isolated',
          include: isolated,
          globalSetup: 'tests/apps/review/global-setup.ts',
          ...parallel,
        },
      },
      {
        test: {
          name: 'integration-shared',
          include: shared,
          exclude: [...corpus, ...isolated],
          globalSetup: 'tests/apps/review/global-setup.ts',
          isolate: false,
          ...parallel,
        },
      },
      { test: { name: 'slow', include: [slow], exclude: [slowIsolated, slowReading], isolate: false, ...parallel } },
      { test: { name: 'slow-reading', include: [slowReading], exclude: [slowIsolated], isolate: false, ...parallel } },
      { test: { name: 'slow-isolated', include: [slowIsolated], ...parallel } },
    ],
  },
});
