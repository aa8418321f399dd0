// Counts the requests and tokens of a run, and admits a request only if the most that it can cost is left.
import { setTimeout as sleep } from 'node:timers/promises';
import type { ModelChoice, Price } from '#schemas/assist/model-choice.ts';
import type { Tokens } from '../reading/request.ts';

export interface Usage {
  requests: number;
  inputTokens: number;
  outputTokens: number;
  budgetReached: boolean;
}

export const noUsage = (): Usage => ({ requests: 0, inputTokens: 0, outputTokens: 0, budgetReached: false });

export function countRequest(usage: Usage, tokens: Tokens | undefined): void {
  usage.requests += 1;
  usage.inputTokens += tokens?.input ?? 0;
  usage.outputTokens += tokens?.output ?? 0;
}

/** Undefined without a price. */
export function costOf(
  { inputTokens, outputTokens }: Pick<Usage, 'inputTokens' | 'outputTokens'>,
  price: Price | undefined,
): number | undefined {
  return price && Math.round(inputTokens * price.input + outputTokens * price.output) / 1e6;
}

export interface Reservation {
  /** The estimate, raised by as much as earlier requests exceeded theirs. */
  readonly expected: Tokens;
  /** What is set aside. Without a limit on the budget, it is what is expected. */
  readonly held: Tokens;
  /** The output tokens that the budget can pay for. */
  readonly room: number;
  /** Replaces the reservation with what the request cost. Null if it was not made. */
  settle(tokens: Tokens | null): Promise<void>;
}

interface BudgetOptions {
  /** What earlier runs have used of it. */
  readonly usage?: Usage;
  /** A wider budget that every request must fit too. */
  readonly parent?: Budget;
  /** Stores what a request cost, for other processes. */
  readonly onCharge?: ((tokens: Tokens) => Promise<void>) | undefined;
}

/** Milliseconds between two checks whether the open requests have left enough. */
const checkInterval = 50;

export class Budget {
  readonly usage: Usage;
  readonly #limits: ModelChoice;
  readonly #onCharge: BudgetOptions['onCharge'];
  /** This one and the wider ones. */
  readonly #chain: readonly Budget[];
  readonly #held = new Set<Tokens>();
  /** The most by which a request has exceeded its estimate, as a model does that thinks first. */
  readonly #excess = { input: 0, output: 0 };

  constructor(limits: ModelChoice = {}, { usage = noUsage(), parent, onCharge }: BudgetOptions = {}) {
    this.usage = usage;
    this.#limits = limits;
    this.#onCharge = onCharge;
    this.#chain = [this, ...(parent ? parent.#chain : [])];
  }

  /** Waits for the open requests if the whole output limit does not fit beside them. Null if the budget is spent. */
  async reserve(estimate: Tokens, outputLimit: number, signal: AbortSignal): Promise<Reservation | null> {
    for (; !this.usage.budgetReached; await sleep(checkInterval, null, { signal })) {
      const expected = { input: estimate.input + this.#excess.input, output: estimate.output + this.#excess.output };
      const roomOf = (budget: Budget): number => budget.#roomBeside(expected.input);
      const tightest = this.#chain.reduce((one, other) => (roomOf(other) < roomOf(one) ? other : one));
      const [room, wanted] = [roomOf(tightest), Math.max(outputLimit, expected.output)];
      if (room < wanted && tightest.#held.size > 0) continue;
      if (room < expected.output) {
        for (const { usage } of [this, tightest]) usage.budgetReached = true;
        break;
      }
      const held = { ...expected, ...(room < Infinity && { output: Math.min(room, wanted) }) };
      for (const budget of this.#chain) budget.#held.add(held);
      return { expected, held, room, settle: (tokens) => this.#settle(estimate, held, tokens) };
    }
    return null;
  }

  /** The output tokens that are left after the open requests and so much more input. Negative if that does not fit. */
  #roomBeside(input: number): number {
    if (this.usage.budgetReached) return -1;
    const { maxTokens = Infinity, maxCost = Infinity, price } = this.#limits;
    const used = { ...this.usage };
    for (const tokens of [...this.#held, { input, output: 0 }]) countRequest(used, tokens);
    const money = Math.round((maxCost - (costOf(used, price) ?? 0)) * 1e6);
    if (money < 0) return -1;
    const affordable = price?.output ? Math.floor(money / price.output) : Infinity;
    return Math.min(affordable, maxTokens - used.inputTokens - used.outputTokens);
  }

  async #settle(estimate: Tokens, held: Tokens, tokens: Tokens | null): Promise<void> {
    for (const budget of this.#chain) budget.#held.delete(held);
    if (tokens === null) return;
    for (const { usage } of this.#chain) countRequest(usage, tokens);
    for (const kind of ['input', 'output'] as const)
      this.#excess[kind] = Math.max(this.#excess[kind], tokens[kind] - estimate[kind]);
    for (const budget of this.#chain) await budget.#onCharge?.(tokens);
  }
}
