import { expect, it } from 'vitest';
import { tasklistBytes } from '#pipeline/system/processes/sandbox/memory-watch.ts';

it.each(['1,045,120 K', '1.045.120 K', '1\u00a0045\u00a0120 Ko'])('reads the memory use %s from tasklist', (size) => {
  expect(tasklistBytes(`"node.exe","812","Console","1","${size}"\r\n`)).toBe(1_045_120 * 1024);
});

it('counts no memory for a process that has exited', () => {
  expect(tasklistBytes('INFO: No tasks are running which match the specified criteria.\r\n')).toBe(0);
});
