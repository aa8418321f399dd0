// Starts `minutebook mcp` as an assistant does: with the SDK's client, in another folder.
import os from 'node:os';
import { Client, type ClientOptions } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect } from 'vitest';

export async function connectMcp(command: string, args: string[], options?: ClientOptions) {
  const client = new Client({ name: 'test', version: '1' }, options);
  await client.connect(new StdioClientTransport({ command, args, cwd: os.tmpdir(), stderr: 'ignore' }));
  const call = async (name: string, values: object = {}) => {
    const { content, isError = false } = await client.callTool({ name, arguments: { ...values } });
    const [text = '', warning] = content.map((part) => (part.type === 'text' ? part.text : ''));
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(24_000);
    return { text, isError, warning };
  };
  /** All pages, with fragments joined. */
  const results = async (name: string, values: object = {}) => {
    const found = [];
    let json = '';
    for (let cursor: string | null | undefined; cursor !== null;) {
      const { text, isError } = await call(name, { ...values, cursor });
      if (isError) throw new Error(text);
      const page = JSON.parse(text);
      for (const result of page.results) {
        json += result.fragment ?? JSON.stringify(result);
        expect(json.isWellFormed()).toBe(true);
        if (result.continues) continue;
        found.push(JSON.parse(json));
        json = '';
      }
      cursor = page.next;
    }
    // The rows of a query follow its columns.
    const [{ columns } = {}, ...rows] = found;
    if (name !== 'sql') return found;
    return rows.map((row) => Object.fromEntries(columns.map((column: string, at: number) => [column, row[at]])));
  };
  return { client, call, results };
}
