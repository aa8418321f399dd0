// The protocol between a process and its children, on the IPC channel and in the sandbox.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import * as z from 'zod';
import { type ChildOptions, forkChild } from '#pipeline/system/processes/parent.ts';
import { lineFrames } from '#pipeline/system/processes/sandbox/line-frames.ts';
import { describeSandbox } from '#pipeline/system/processes/sandbox/sandbox.ts';
import { openSandboxPool } from '#pipeline/system/processes/sandbox/sandbox-pool.ts';
import type { SandboxCall } from '#pipeline/system/processes/sandbox/supervisor.ts';
import { startSandboxed } from '#pipeline/system/processes/sandbox/transport.ts';
import { isRunning } from '#pipeline/system/temporary-folders.ts';
import type { TestMethods } from './programs/child.ts';

const sandbox = await describeSandbox();
const program = path.join(import.meta.dirname, 'programs', 'child.ts');
const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-protocol-')));
afterAll(() => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

const exitError = (_: unknown, startError?: Error) => startError ?? new Error('It exited.');
const sandboxed = {
  program,
  label: 'test child',
  limits: { memoryBytes: 2 ** 30, heapMebibytes: 256, totalSeconds: 60 },
  output: { lineBytes: 1e6, outputBytes: 2e6 },
  errorCodes: ['encrypted'],
} as const;

function forked(options: Partial<ChildOptions> = {}) {
  const child = forkChild<TestMethods>(program, { exitError, ...options });
  onTestFinished(async () => void (await child.kill()));
  return child;
}

function inSandbox() {
  const child = startSandboxed({ ...sandboxed, sandbox, folder }, exitError);
  onTestFinished(async () => void (await child.kill()));
  return child as unknown as ReturnType<typeof forked>;
}

/** Resolves once the method is running. */
async function begin(child: ReturnType<typeof forked>, method: 'waitForCancel' | 'loop', signal?: AbortSignal) {
  const { promise, resolve } = Promise.withResolvers();
  const outcome = child.call(method, {}, { signal, onEvent: resolve }).catch((error: Error) => error.message);
  await promise;
  return { outcome };
}

describe.each([
  ['the IPC channel', forked],
  ['the sandbox transport', inSandbox],
])('a call on %s', (_name, start) => {
  it('delivers events, then a result or an error with its code, and keeps the process', async () => {
    const child = start();
    const [values, events] = [['æ\n', null, 'x'.repeat(300_000)], [] as unknown[]];
    expect(await child.call('echo', { values }, { onEvent: (event) => events.push(event) })).toEqual(values);
    expect(events).toEqual(values);
    const message = `Failed in ${child.process.pid}.`;
    const failure = { name: 'MinutebookError', code: 'encrypted', message };
    await expect(child.call('fail', { code: 'encrypted' })).rejects.toMatchObject(failure);
    expect(await child.call('pid', undefined)).toBe(child.process.pid);
  });

  it('rejects when the child dies, as do later calls', async () => {
    const child = start();
    await expect(child.call('crash', undefined)).rejects.toThrow('It exited.');
    expect(child.isAlive()).toBe(false);
    await expect(child.call('pid', undefined)).rejects.toThrow('It exited.');
  });

  it('rejects with the first reason for a kill, after the exit', async () => {
    const child = start();
    const { outcome } = await begin(child, 'loop');
    for (const reason of ['First', 'Second']) void child.kill(new Error(reason));
    expect(await outcome).toBe('First');
    expect(isRunning(child.process.pid ?? 0)).toBe(false);
  });

  it('rejects after a kill even if its result was already sent', async () => {
    const child = start();
    const onEvent = () => {
      // Blocks until the result is in the pipe.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
      void child.kill(new Error('Killed'));
    };
    await expect(child.call('echo', { values: [1] }, { onEvent })).rejects.toThrow('Killed');
  });
});

describe('a trusted child', () => {
  it('reports an error without a code as internal', async () => {
    const failure = { code: 'internal', message: expect.stringContaining('unforeseen') };
    await expect(forked().call('fail', {})).rejects.toMatchObject(failure);
  });

  it('rejects calls with the cause if it cannot start', async () => {
    const child = forked({ execPath: path.join(folder, 'missing') });
    await expect(child.call('pid', undefined)).rejects.toMatchObject({ code: 'ENOENT' });
  });

  it('answers other calls while one runs, and cancels only the call asked for', async () => {
    const [child, stop] = [forked(), new AbortController()];
    const [first, second] = [await begin(child, 'waitForCancel', stop.signal), await begin(child, 'waitForCancel')];
    stop.abort();
    expect(await first.outcome).toBe('cancelled');
    expect(await child.call('waitForCancel', {}, { signal: stop.signal })).toBe('cancelled');
    void child.kill();
    expect(await second.outcome).toBe('It exited.');
  });

  it('answers its calls and cleans up when it is closed, and leaves Ctrl-C to its parent', async () => {
    const closedFile = path.join(folder, 'closed');
    const child = forked({ args: [closedFile] });
    const { outcome } = await begin(child, 'waitForCancel');
    if (process.platform !== 'win32') child.process.kill('SIGINT');
    await child.close(60_000);
    expect([await outcome, child.process.exitCode, fs.existsSync(closedFile)]).toEqual(['cancelled', 0, true]);
  });

  it('is killed if it does not close in time', async () => {
    const child = forked();
    const { outcome } = await begin(child, 'loop');
    await child.close(100);
    expect(await outcome).toBe('It exited.');
  });
});

describe('a parent', () => {
  async function parentOf(options: object) {
    const args = [path.join(import.meta.dirname, 'programs', 'parent.ts'), JSON.stringify({ program, ...options })];
    const parent = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(parent, 'exit');
    const pid = Number(String(await once(parent.stdout, 'data')));
    expect(pid).toBeGreaterThan(0);
    // An orphan stays a zombie where nothing reaps it, but then it has no executable.
    const isLeft = () => (process.platform === 'linux' ? fs.existsSync(`/proc/${pid}/exe`) : isRunning(pid));
    return { parent, exited, expectNoChild: () => expect.poll(isLeft, { timeout: 30_000 }).toBe(false) };
  }

  it('is not kept alive by an idle child', async () => {
    const { exited, expectNoChild } = await parentOf({ method: 'pid' });
    expect(await exited).toEqual([0, null]);
    await expectNoChild();
  });

  it.for([
    ['a child', { method: 'ignoreCancel' }],
    ['a child with a grace period', { method: 'ignoreCancel', args: [path.join(folder, 'unused')] }],
    ['a sandboxed child in a loop', { method: 'loop', sandboxed: { ...sandboxed, folder } }],
  ] as const)('that is killed does not leave %s behind', async ([, options], { skip }) => {
    skip('sandboxed' in options && !sandbox.endsWithParent, 'needs setpriv');
    const { parent, expectNoChild } = await parentOf(options);
    parent.kill('SIGKILL');
    await expectNoChild();
  });
});

describe('a sandbox pool', () => {
  async function openPool() {
    const options = { size: 1, folderPrefix: 'minutebook-test-', maxRequests: 10, outOfMemoryShare: 1 };
    const pool = await openSandboxPool({ ...sandboxed, ...options });
    onTestFinished(pool.close);
    const timeout = { name: 'seconds', seconds: 50 };
    const call = (method: string, input = {}, more: Partial<SandboxCall<unknown>> = {}, signal?: AbortSignal) =>
      pool.call(() => ({ method, input, timeout, parse: (result) => result, ...more }), signal);
    return { ...pool, call };
  }
  const line = (reply: object) => `${JSON.stringify({ id: 1, ...reply })}\n`;
  const numbers = {
    onEvent: (event: unknown) => z.number().parse(event),
    parse: (value: unknown) => z.int().parse(value),
  };
  const [badEvent, goodResult] = [line({ kind: 'event', value: 'a' }), line({ kind: 'result', value: 1 })];

  it.each([
    ['text that is not JSON', 'Here is your page!\n', false, /invalid response/],
    ['an unknown field', line({ kind: 'result', value: 1, extra: 1 }), false, /invalid response/],
    ['a code that it may not report', line({ kind: 'error', code: 'internal', message: '' }), false, /invalid/],
    ['an invalid result', line({ kind: 'result', value: 'a' }), false, /invalid response/],
    ['an invalid event before a valid result', badEvent + goodResult, false, /invalid response/],
    ['a line without end', 'x'.repeat(100_000), true, /printed more/],
    ['events without end', line({ kind: 'event', value: 1 }).repeat(3_000), true, /printed more/],
  ])('kills a process that prints %s', async (_what, text, repeat, message) => {
    const failure = { code: 'reader_crash', message: expect.stringMatching(message) };
    await expect((await openPool()).call('print', { text, repeat }, numbers)).rejects.toMatchObject(failure);
  });

  it('ignores replies to other calls, and events after the result', async () => {
    const events: unknown[] = [];
    const text = line({ id: 2, kind: 'result', value: 2 }) + goodResult + badEvent;
    expect(await (await openPool()).call('print', { text }, { onEvent: (event) => events.push(event) })).toBe(1);
    expect(events).toEqual([]);
  });

  it('retries once in a new process after a crash, but not after an error of the file', async () => {
    const { call } = await openPool();
    expect(await call('crashOnce')).toBe('second attempt');
    let attempts = 0;
    const counted = { onEvent: () => attempts++ };
    await expect(call('echo', { values: [1] }, { ...counted, parse: numbers.parse })).rejects.toThrow('invalid');
    expect(attempts).toBe(2);
    const pid = await call('pid');
    await expect(call('fail', { code: 'encrypted' })).rejects.toThrow(`Failed in ${pid}.`);
  });

  it('stops waiting and running calls on a signal, and then serves the next', async () => {
    const { call } = await openPool();
    const [first, second, started] = [new AbortController(), new AbortController(), Promise.withResolvers()];
    const running = call('loop', {}, { onEvent: started.resolve }, first.signal);
    const waiting = call('pid', {}, {}, second.signal);
    const pid = Number(await started.promise);
    second.abort(new Error('Second'));
    await expect(waiting).rejects.toThrow('Second');
    first.abort(new Error('First'));
    await expect(running).rejects.toThrow('First');
    expect(isRunning(pid)).toBe(false);
    await expect(call('pid', {}, {}, first.signal)).rejects.toThrow('First');
    expect(await call('pid')).not.toBe(pid);
  });

  it('leaves no process when it closes', async () => {
    const [{ call, close }, started] = [await openPool(), Promise.withResolvers()];
    const outcome = call('loop', {}, { onEvent: started.resolve }).catch((error) => error.name);
    const pid = Number(await started.promise);
    await close();
    expect([isRunning(pid), await outcome]).toEqual([false, 'AbortError']);
  });

  it('gives a process its own folder, no secrets, no network, and no right to write elsewhere or start programs', async () => {
    const pool = await openPool();
    const found = Object(await pool.call('surroundings', { outside: path.join(folder, 'note') }));
    expect(found).toMatchObject({ folder: pool.folder(), attempts: ['ERR_ACCESS_DENIED', 'ERR_ACCESS_DENIED'] });
    // Windows and macOS add variables of their own.
    if (process.platform === 'linux') expect(['PATH', 'LANG']).toEqual(expect.arrayContaining(found.variables));
    if (sandbox.withoutNetwork) expect(found.networks).toEqual([]);
  });
});

it.each([
  ['joins lines however the bytes are cut', ['ab', 'c\nde', 'f\n\ng\n'], [[], ['abc'], ['def', '', 'g']]],
  ['refuses a long line before its end', ['12345', '678901'], [[], null]],
  ['refuses a long line', ['12345678901\n'], [null]],
  ['refuses too many lines', ['1234567\n', '1234567\n', '1234567\n'], [['1234567'], ['1234567'], null]],
])('the framing %s', (_what, chunks, expected) => {
  const frames = lineFrames({ lineBytes: 10, outputBytes: 20 });
  expect(chunks.map((chunk) => frames.take(Buffer.from(chunk))?.map(String) ?? null)).toEqual(expected);
});
