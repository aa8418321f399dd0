// Measures the CPU time and the size of wrapping scans in PDFs: node bench/scans.ts FILE...
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { wrapScan } from '../pipeline/sources/sandboxed/scan.ts';

const folder = mkdtempSync(path.join(os.tmpdir(), 'minutebook-bench-'));
const output = path.join(folder, 'scan.pdf');
for (const file of process.argv.slice(2)) {
  let pages = 0;
  const before = process.cpuUsage();
  wrapScan(Buffer.from(file), { kind: 'wrap', output, maxBytes: Infinity }, () => {
    pages += 1;
  });
  const { user, system } = process.cpuUsage(before);
  const seconds = ((user + system) / 1e6 / pages).toFixed(2);
  const ratio = (statSync(output).size / statSync(file).size).toFixed(1);
  console.log(`${file}: ${pages} pages, ${seconds} CPU s per page, PDF ${ratio} times the size`);
}
rmSync(folder, { recursive: true });
