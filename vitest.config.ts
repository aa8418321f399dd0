// A project says how a test file runs, and tests/levels/levels.ts says when. See CONTRIBUTING.md#tests.
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { compilerFlags } from '#pipeline/system/config/compiler-flags.ts';
import { assignLevels, fromRoot, isTestIn, longTests } from '#tests/levels/files.ts';
import { coldTests, isolatedTests } from '#tests/levels/levels.ts';
import { noModels } from '#tests/pipeline/ocr/paddle/test-models.ts';

// Models that a developer has downloaded must not change the engine of the tests.
process.env.MINUTEBOOK_TEST_MODELS ??= process.env.MINUTEBOOK_OCR_MODELS ?? '';
process.env.MINUTEBOOK_OCR_MODELS = noModels;
// Nor may their own default answer for imports. See `byWordingTests`.
delete process.env.MINUTEBOOK_PUBLICATION;

const long = longTests();
const cold = long.filter((file) => isTestIn(file, coldTests));
const isolated = long.filter((file) => isTestIn(file, isolatedTests));

/** Milliseconds. These only end a test that hangs, so they allow for a busy machine. */
const shortTimeouts = { testTimeout: 60_000, hookTimeout: 60_000 };
const longTimeouts = { testTimeout: 900_000, hookTimeout: 900_000 };

/** In megabytes. With V8's small initial heap, a process that loads the whole product collects garbage too often. */
const heapFlags = ['--min-semi-space-size=64', '--initial-old-space-size=1024'];

/** These tests often wait for a server or a browser, so it takes three workers to keep two cores busy. */
const parallel = { maxWorkers: 3, sequence: { groupOrder: 1 }, ...longTimeouts };

/** Starts the files of each project in the order of the levels' patterns, so that no core waits for a long last file. */
class LevelOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const order = [...assignLevels(long).levelOf.keys()];
    const rank = ({ moduleId }: TestSpecification): number => order.indexOf(fromRoot(moduleId));
    return (await super.sort(files)).sort(
      (one, other) => one.project.name.localeCompare(other.project.name) || rank(one) - rank(other),
    );
  }
}

export default defineConfig({
  test: {
    // Node loads the code as it does for users.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Many tests run the stages in their own process, as a worker does.
    execArgv: [...compilerFlags, ...heapFlags],
    globalSetup: 'tests/global-setup.ts',
    setupFiles: 'tests/setup.ts',
    sequence: { sequencer: LevelOrder },
    // Without `isolate`, a worker loads the modules and the tagger once for all its files.
    projects: [
      {
        test: {
          name: 'fast',
          include: ['tests/**/*.test.ts'],
          exclude: long,
          isolate: false,
          maxWorkers: 2,
          ...shortTimeouts,
        },
      },
      { test: { name: 'cold', include: cold, env: { MINUTEBOOK_TEST_HOSTS: '' }, ...parallel } },
      { test: { name: 'isolated', include: isolated, ...parallel } },
      {
        test: {
          name: 'shared',
          include: long,
          exclude: [...cold, ...isolated],
          globalSetup: 'tests/apps/review/global-setup.ts',
          isolate: false,
          ...parallel,
        },
      },
    ],
  },
});
