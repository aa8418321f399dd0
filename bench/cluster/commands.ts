// Runs minutebook commands, and measures the CPU time and memory of all their processes (Linux).
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { childMemory, treeOf } from '../child-processes.ts';
import { processorSeconds } from '../processor-time.ts';

export class Commands {
  /** By command, the most megabytes that one run of it has used. */
  readonly peakMegabytes: Record<string, number> = {};
  readonly #running = new Map<ChildProcess, string>();
  readonly #killedSeconds = new Map<string, number>();
  readonly #sampler = setInterval(() => this.#sample(), 250);
  readonly #main: string;
  readonly #environment: NodeJS.ProcessEnv;

  constructor(main: string, environment: NodeJS.ProcessEnv) {
    this.#main = main;
    this.#environment = environment;
  }

  start(command: string, ...args: string[]): ChildProcess {
    const child = spawn(process.execPath, [this.#main, command, ...args, '--jobs', '1'], {
      env: this.#environment,
      stdio: 'ignore',
    });
    this.#running.set(child, command);
    return child.once('exit', () => this.#running.delete(child));
  }

  /** Runs a command to its end, and returns its CPU seconds. No other command may end meanwhile. */
  async run(command: string, ...args: string[]): Promise<number> {
    const before = endedSeconds();
    const [code] = await once(this.start(command, ...args), 'exit');
    if (code !== 0) throw new Error(`minutebook ${command} ended with ${code}.`);
    return endedSeconds() - before;
  }

  async kill(child: ChildProcess): Promise<void> {
    const command = this.#running.get(child);
    if (command === undefined) throw new Error(`${child.spawnargs.join(' ')} has ended by itself.`);
    this.#killedSeconds.set(command, (this.#killedSeconds.get(command) ?? 0) + secondsOf(child));
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  /** Of all runs of a command that are still going or were killed. */
  cpuSeconds(command: string): number {
    const running = [...this.#running].filter(([, name]) => name === command);
    return running.reduce((sum, [child]) => sum + secondsOf(child), this.#killedSeconds.get(command) ?? 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#sampler);
    for (const child of this.#running.keys()) await this.kill(child);
  }

  #sample(): void {
    for (const command of new Set(this.#running.values())) {
      const megabytes = childMemory(new RegExp(`\\.mjs.${command}`)).map((bytes) => Math.round(bytes / 1e6));
      this.peakMegabytes[command] = Math.max(this.peakMegabytes[command] ?? 0, ...megabytes);
    }
  }
}

const secondsOf = ({ pid = 0 }: ChildProcess): number => processorSeconds(treeOf(pid));

/** CPU seconds of this process's children that have ended. */
function endedSeconds(): number {
  const { user, system } = process.cpuUsage();
  return processorSeconds([process.pid]) - (user + system) / 1e6;
}
