// Counts the requests and tokens of a run, and holds back requests once its token budget is used.
import type { Send } from './assist.ts';
import type { Reply } from './reply.ts';
import type { Tokens } from './request.ts';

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

/** A request counts with its estimate until the server reports its tokens, so concurrent requests share the budget. */
export function withinBudget(send: Send, usage: Usage, budget = Infinity): Send {
  return async (request, document) => {
    const { estimate } = request;
    usage.budgetReached ||= usage.inputTokens + usage.outputTokens + estimate.input + estimate.output > budget;
    if (usage.budgetReached) return null;
    usage.requests += 1;
    addTokens(usage, estimate);
    const reply = await send(request, document);
    if (reply && (reply.tokens || isFree(reply))) {
      addTokens(usage, estimate, -1);
      addTokens(usage, reply.tokens);
    }
    return reply;
  };
}

function isFree(reply: Reply<unknown>): boolean {
  return (
    'failure' in reply && ['unreachable', 'rate-limited', 'http-error', 'context-overflow'].includes(reply.failure)
  );
}
