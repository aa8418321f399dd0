// The test projects, selected by file name; see docs/architecture.md#tests.
import { defineConfig } from 'vitest/config';
import { compilerFlags } from './pipeline/workers/compiler-flags.ts';

const slow = 'tests/**/*.slow.test.ts';
const integration = 'tests/**/*.integration.test.ts';
const windows = 'tests/**/*.windows.test.ts';

/** Integration tests that start no server and depend on no timing. They are the longest, so they start first. */
const corpus = [
  'tests/{architecture,evaluation,extractors,package}/**/*.integration.test.ts',
  'tests/**/{corpus,layouts,validators}.integration.test.ts',
];

/** Integration tests that run the CLI or start servers, but depend on no lease or timeout. */
const endToEnd = [
  'tests/{upgrade,apps/review,exports/pdf,exports/push,exports/site,pipeline/transcriptions}/**/*.integration.test.ts',
  'tests/**/{archives,assist,differential,llama,model-reads,native,profiles,s3,s3-access,transcriptions}.integration.test.ts',
];

/** Milliseconds. These only end a test that hangs, so they allow for a busy machine. */
const shortTimeouts = { testTimeout: 60_000, hookTimeout: 60_000 };
const longTimeouts = { testTimeout: 600_000, hookTimeout: 600_000 };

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
          // Loading modules once per worker halves the time, so no test may leave global state behind.
          isolate: false,
          maxWorkers: 2,
          ...shortTimeouts,
        },
      },
      { test: { name: 'windows', include: [windows], maxWorkers: 1, ...longTimeouts } },
      { test: { name: 'slow', include: [slow], maxWorkers: 2, ...longTimeouts } },
      {
        test: {
          name: 'integration',
          include: [integration],
          exclude: [...corpus, ...endToEnd],
          // Each file starts its own servers and workers, and some depend on leases and timeouts.
          maxWorkers: 1,
          sequence: { groupOrder: 1 },
          ...longTimeouts,
        },
      },
      // These two share their workers, and start in the order of their names.
      {
        test: {
          name: 'integration-corpus',
          include: corpus,
          maxWorkers: 2,
          sequence: { groupOrder: 2 },
          ...longTimeouts,
        },
      },
      {
        test: {
          name: 'integration-e2e',
          include: endToEnd,
          globalSetup: 'tests/apps/review/global-setup.ts',
          maxWorkers: 2,
          sequence: { groupOrder: 2 },
          ...longTimeouts,
        },
      },
    ],
  },
});
