// Counts the requests and tokens of a run, and holds back requests once its budget is used.

import type { ModelChoice, Price } from '../../schemas/model-choice.ts';
import { MinutebookError } from '../errors.ts';
import type { Send } from './assist.ts';
import type { Reply } from './reply.ts';
import type { ModelRequest, Tokens } from './request.ts';

export interface Usage {
  requests: number;
  inputTokens: number;
  outputTokens: number;
  budgetReached: boolean;
}

export const noUsage = (): Usage => ({ requests: 0, inputTokens: 0, outputTokens: 0, budgetReached: false });

export function addTokens(usage: Usage, tokens: Tokens | undefined, sign: 1 | -1 = 1): void {
  usage.inputTokens += sign * (tokens?.input ?? 0);
  usage.outputTokens += sign * (tokens?.output ?? 0);
}

/** Undefined without a price. */
export function costOf({ inputTokens, outputTokens }: Usage, price: Price | undefined): number | undefined {
  return price && Math.round(inputTokens * price.input + outputTokens * price.output) / 1e6;
}

/** Thrown by a `Send` whose own, wider budget is used up. */
export class BudgetSpent extends MinutebookError {}

/** A request counts with its estimate until the server reports its tokens, so concurrent requests share the budget. */
export function withinBudget(send: Send, usage: Usage, limits: ModelChoice = {}): Send {
  const { maxTokens = Infinity, maxCost = Infinity, price } = limits;
  return async (request, document) => {
    const after = { ...usage };
    addTokens(after, request.estimate);
    usage.budgetReached ||= after.inputTokens + after.outputTokens > maxTokens || (costOf(after, price) ?? 0) > maxCost;
    if (usage.budgetReached) return null;
    usage.requests += 1;
    addTokens(usage, request.estimate);
    const reply = await send(request, document).catch((error: unknown) => {
      if (!(error instanceof BudgetSpent)) throw error;
      usage.requests -= 1;
      addTokens(usage, request.estimate, -1);
      usage.budgetReached = true;
      return null;
    });
    if (reply) {
      addTokens(usage, request.estimate, -1);
      addTokens(usage, billedTokens(request, reply));
    }
    return reply;
  };
}

/** The estimate, if the server does not say. */
export function billedTokens({ estimate }: ModelRequest, reply: Reply<unknown>): Tokens {
  return reply.tokens ?? (isFree(reply) ? { input: 0, output: 0 } : estimate);
}

function isFree(reply: Reply<unknown>): boolean {
  return (
    'failure' in reply && ['unreachable', 'rate-limited', 'http-error', 'context-overflow'].includes(reply.failure)
  );
}
