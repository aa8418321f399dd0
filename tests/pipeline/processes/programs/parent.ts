// Makes one call to a child, and prints the child's process id. It never closes the child.
import { forkChild } from '#pipeline/system/processes/parent.ts';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { startSandboxed } from '#pipeline/system/processes/sandbox/transport.ts';

const { method, program, args, sandboxed } = JSON.parse(process.argv[2] ?? '');
const exitError = () => new Error('The child exited.');
const child = sandboxed
  ? startSandboxed({ ...sandboxed, sandbox: await describeSandbox() }, exitError)
  : forkChild<Record<string, (input: object) => unknown>>(program, { args, exitError });
const print = (pid: unknown) => console.log(String(pid));
print(await child.call(method, {}, { onEvent: print }));
