// Memory and CPU time of the processes that this one has started (Linux).
import { readFileSync } from 'node:fs';
import { processorSeconds } from './processor-time.ts';

/** Resident bytes of each child whose command line matches, including its descendants. */
export function childMemory(command = /^/): number[] {
  const resident = (pid: number): number =>
    Number(/^VmRSS:\s{1,8}(\d{1,12})/m.exec(procFile(pid, 'status'))?.[1] ?? 0) * 1024;
  return childrenOf(process.pid)
    .filter((child) => command.test(procFile(child, 'cmdline')))
    .map((child) => treeOf(child).reduce((sum, pid) => sum + resident(pid), 0));
}

/** CPU seconds of all descendants so far, including those that have exited. */
export function childCpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return processorSeconds(treeOf(process.pid)) - (user + system) / 1e6;
}

/** A process and all its descendants. */
export function treeOf(pid: number): number[] {
  return [pid, ...childrenOf(pid).flatMap(treeOf)];
}

function childrenOf(pid: number): number[] {
  return procFile(pid, `task/${pid}/children`).split(' ').filter(Boolean).map(Number);
}

/** Empty for a process that has exited. */
function procFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch (error) {
    if (Object(error).code === 'ENOENT' || Object(error).code === 'ESRCH') return '';
    throw error;
  }
}
