// Polls the resident memory of a process.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';

export interface MemoryWatch extends Disposable {
  /** The highest sample, in bytes. */
  peak(): number;
}

/** Milliseconds; a bomb fills a gigabyte in about a second. */
const interval = { linux: 100, elsewhere: 1_000 };

/** Calls `exceeded` whenever the process holds more than `maxBytes`. */
export function watchMemory(pid: number, maxBytes: number, exceeded: () => void): MemoryWatch {
  const linux = process.platform === 'linux';
  const residentElsewhere = process.platform === 'win32' ? residentWindows : residentUnix;
  let peak = 0;
  const sample = async (): Promise<void> => {
    const held = await (linux ? residentLinux(pid) : residentElsewhere(pid));
    peak = Math.max(peak, held);
    if (held > maxBytes) exceeded();
  };
  const timer = setInterval(sample, linux ? interval.linux : interval.elsewhere);
  return { peak: () => peak, [Symbol.dispose]: () => clearInterval(timer) };
}

const pageBytes = 4_096;

/** Includes child processes. The second number of `statm` is resident pages; a process that has exited holds none. */
function residentLinux(pid: number): number {
  const own = Number(readProc(pid, 'statm').split(' ')[1] ?? 0) * pageBytes;
  const children = readProc(pid, `task/${pid}/children`).match(/\d{1,10}/g) ?? [];
  return children.map(Number).reduce((sum, child) => sum + residentLinux(child), own);
}

/** These files are in memory, so a blocking read is far cheaper than one through the thread pool. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** Includes child processes. `ps` counts in kibibytes. */
async function residentUnix(pid: number): Promise<number> {
  const asked = promisify(execFile)('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'rss=']);
  const { stdout } = await asked.catch(() => ({ stdout: '' }));
  const rows = stdout.split('\n').map((row) => (row.match(/\d{1,16}/g) ?? []).map(Number));
  return rows.reduce((sum, [id, parent, size = 0]) => (id === pid || parent === pid ? sum + size * 1024 : sum), 0);
}

/** Excludes child processes, because `tasklist` does not list parents. */
async function residentWindows(pid: number): Promise<number> {
  const asked = promisify(execFile)('tasklist', ['/fi', `PID eq ${pid}`, '/fo', 'csv', '/nh'], { windowsHide: true });
  return tasklistBytes((await asked.catch(() => ({ stdout: '' }))).stdout);
}

/** `"node.exe","812","Console","1","45,120 K"`: kibibytes, in the user's locale. An exited process has no row. */
export function tasklistBytes(output: string): number {
  return Number(output.split('","')[4]?.replace(/\D/g, '') ?? 0) * 1024;
}
