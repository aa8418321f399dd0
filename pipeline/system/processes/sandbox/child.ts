// The child's side of the sandbox transport: calls come as JSON lines on standard input, and replies go to standard output.
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { answer, type DescribeError } from '../child.ts';
import type { Methods, Reply } from '../protocol.ts';

/** Answers one call at a time, until the parent has gone. A call is never cancelled: the parent kills the process. */
export async function serveSandboxed(methods: Methods, describeError: DescribeError): Promise<void> {
  // Some parsers log to standard output.
  console.log = () => {};
  const { signal } = new AbortController();
  for await (const line of createInterface({ input: process.stdin }))
    await answer(methods, JSON.parse(line), signal, sendLine, describeError);
}

/** Straight to the pipe: what is sent has left, even if the next page kills this process. */
function sendLine(reply: Reply): void {
  const bytes = Buffer.from(`${JSON.stringify(reply)}\n`);
  let sent = 0;
  while (sent < bytes.length) sent += writeSome(bytes, sent);
}

/** A full pipe says EAGAIN: the parent is busy. */
function writeSome(bytes: Buffer, from: number): number {
  try {
    return fs.writeSync(1, bytes, from);
  } catch (error) {
    if (Object(error).code !== 'EAGAIN') throw error;
    Atomics.wait(pause, 0, 0, pauseMilliseconds);
    return 0;
  }
}

const pause = new Int32Array(new SharedArrayBuffer(4));
const pauseMilliseconds = 2;
