// A process id into the memory it holds, asked for again and again while it works.
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';

export interface MemoryWatch {
  /** Most bytes held at any time we looked. */
  peak(): number;
  stop(): void;
}

/** Milliseconds; a bomb fills a gigabyte in about a second. */
const interval = { linux: 100, elsewhere: 1_000 };

/** Looks at once and then regularly, and says so when more than `most` bytes are held. */
export function watchMemory(pid: number, most: number, exceeded: () => void): MemoryWatch {
  const linux = process.platform === 'linux';
  let peak = 0;
  const look = async (): Promise<void> => {
    const held = await (linux ? residentLinux(pid) : residentElsewhere(pid));
    peak = Math.max(peak, held);
    if (held > most) exceeded();
  };
  const timer = setInterval(look, linux ? interval.linux : interval.elsewhere);
  return { peak: () => peak, stop: () => clearInterval(timer) };
}

const pageBytes = 4_096;

/** Includes child processes. The second number of `statm` is resident pages; a process that has exited holds none. */
async function residentLinux(pid: number): Promise<number> {
  const read = (file: string): Promise<string> => readFile(`/proc/${pid}/${file}`, 'utf8').catch(() => '');
  const [statm, children] = await Promise.all([read('statm'), read(`task/${pid}/children`)]);
  const ofChildren = await Promise.all((children.match(/\d{1,10}/g) ?? []).map(Number).map(residentLinux));
  return ofChildren.reduce((sum, bytes) => sum + bytes, Number(statm.split(' ')[1] ?? 0) * pageBytes);
}

/** Includes child processes. `ps` counts in kibibytes. */
async function residentElsewhere(pid: number): Promise<number> {
  const asked = promisify(execFile)('ps', ['-A', '-o', 'pid=', '-o', 'ppid=', '-o', 'rss=']);
  const { stdout } = await asked.catch(() => ({ stdout: '' }));
  const rows = stdout.split('\n').map((row) => (row.match(/\d{1,16}/g) ?? []).map(Number));
  return rows.reduce((sum, [id, parent, size = 0]) => (id === pid || parent === pid ? sum + size * 1024 : sum), 0);
}
