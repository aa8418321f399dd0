// A Vitest reporter that appends "SECONDS FILE" to the file MINUTEBOOK_TEST_TIMES, for summary.mjs.
// Vitest's own report leaves out loading and `beforeAll`, where many files spend most of their time.
import fs from 'node:fs';

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export.
export default class FileTimes {
  onTestModuleEnd(file) {
    const { setupDuration, collectDuration, duration } = file.diagnostic();
    const seconds = (setupDuration + collectDuration + duration) / 1000;
    fs.appendFileSync(process.env.MINUTEBOOK_TEST_TIMES, `${seconds.toFixed(1)} ${file.relativeModuleId}\n`);
  }
}
