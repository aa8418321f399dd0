import type { Checked, Protect } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readHistory } from '#pipeline/store/records/history.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Send, SentDocument } from '../reading/assist.ts';
import { countRestrictions } from '../reading/disclosure.ts';
import { type ModelRequest, type Tokens, testRequest } from '../reading/request.ts';
import type { UselessAnswers } from '../runs/useless-answers.ts';
import type { Budget, Reservation } from './budget.ts';
import type { Exchange, Meter, ModelClient, OnQuota } from './client.ts';
import { type Body, limitNames } from './parameters.ts';
import type { Reply } from './reply.ts';
import type { RequestSettings } from './settings.ts';
import type { OnSilence } from './silence.ts';

export interface Route {
  readonly store: Store;
  readonly protect: Protect;
  readonly settings: RequestSettings;
  readonly signal: AbortSignal;
  readonly budget: Budget;
  /** Without one, a request counts with its estimate and stays unanswered. */
  readonly client?: ModelClient | undefined;
  /** Takes the requests if there is no client, as a batch file does. */
  readonly write?: Send | undefined;
  readonly useless?: UselessAnswers | undefined;
  /** Resolves when the rate allows another request. */
  awaitTurn?(signal: AbortSignal): Promise<void>;
  /** Is told why no document may be sent. The request rejects with the same error. */
  onBlocked?(error: unknown): void;
  readonly onQuota?: OnQuota | undefined;
  readonly onSilence?: OnSilence | undefined;
  onReply?(reply: Reply<unknown>, document: SentDocument): void;
}

/** A proxy gave up waiting, while the model may have gone on. */
const gatewayTimeouts: ReadonlySet<number | undefined> = new Set([504, 524]);

/** Ends the client's attempts, and leaves the document waiting. */
class HeldBack extends Error {}

/** A reply has the tokens of its last HTTP request, or an estimate of them. */
export function openSender(route: Route, isAllowed = mayDisclose): Send {
  const { budget, signal, client, write } = route;
  return async (request, document) => {
    if (!client) {
      if (!(await isAllowed(route, document))) return null;
      const reservation = await budget.reserve(request.estimate, 0, signal);
      await reservation?.settle(request.estimate);
      return reservation && write ? write(request, document) : null;
    }
    let charged: Tokens | undefined;
    const meter: Meter = async (body, post) => {
      const limit = Math.max(0, ...outputLimitsIn(body).map(([, value]) => value));
      const reservation = await budget.reserve(request.estimate, limit, signal);
      if (!reservation) throw new HeldBack();
      const { room, expected } = reservation;
      charged = undefined;
      try {
        await route.awaitTurn?.(signal);
        if (route.useless?.areTooMany || !(await isAllowed(route, document))) throw new HeldBack();
        signal.throwIfAborted();
        // It also counts if it is interrupted.
        charged = expected;
        const lowered = outputLimitsIn(body).map(([name, value]) => [name, Math.min(value, room)]);
        const exchange = await post({ ...body, ...Object.fromEntries(lowered) });
        charged = billedTokens(exchange, reservation);
        // An answer that the budget cut short says nothing about the document.
        const isCut = 'failure' in exchange.reply && exchange.reply.failure === 'truncated';
        if (!isCut || room >= limit || (exchange.reply.tokens?.output ?? room) < room / 2) return exchange;
        budget.usage.budgetReached = true;
        throw new HeldBack();
      } finally {
        await reservation.settle(charged ?? null);
      }
    };
    try {
      const reply = await client(request, signal, meter, route.onQuota, route.onSilence);
      route.onReply?.(reply, document);
      return { ...reply, tokens: charged };
    } catch (error) {
      if (error instanceof HeldBack) return null;
      throw error;
    }
  };
}

/** Asks about invented minutes. They are in no stored document, so no mask applies. Null if the budget is spent. */
export function sendTest(route: Route): Promise<Reply<unknown> | null> {
  const send = openSender({ ...route, settings: { ...route.settings, sendConfidential: true } });
  return send(testRequest(route.settings), { id: '', fileId: '', restrictions: 0 });
}

/**
 * Sends text from any of the documents that were `checked` before it was read. Null if the budget is spent, or if one
 * of them has changed since.
 */
export function sendExcerpts(route: Route, request: ModelRequest, checked: Checked): Promise<Reply<unknown> | null> {
  const isUnchanged = async (): Promise<boolean> => {
    if (route.settings.sendConfidential) return true;
    const now = (await route.protect()).checked;
    return Object.entries(checked).every(
      ([id, { version, fingerprint, hold }]) =>
        version === null || hold || (now[id]?.fingerprint === fingerprint && !now[id].hold),
    );
  };
  return openSender(route, isUnchanged)(request, { id: '', fileId: '', restrictions: 0 });
}

/** False if the document was masked or closed after its request was made. Rejects if its masks cannot be checked. */
async function mayDisclose({ store, protect, settings, onBlocked }: Route, document: SentDocument): Promise<boolean> {
  if (settings.sendConfidential) return true;
  const { id, fileId } = document;
  const { checked } = await protect(id).catch((error: unknown) => {
    onBlocked?.(error);
    throw error;
  });
  // The image of a page may show any meeting of its file.
  const meetings = document.isImage ? (await readHistory(store, fileId)).meetingIds : [];
  if ((await countRestrictions(store, fileId)) !== document.restrictions) return false;
  if (!checked[id] || [id, ...meetings].some((each) => checked[each]?.hold))
    throw new MinutebookError(
      'conflict',
      'It was not sent, because a later version has replaced it, or it or another version is damaged, pending or removed. Run `minutebook verify` and `minutebook retry`.',
    );
  return true;
}

function outputLimitsIn(body: Body): [name: string, value: number][] {
  return [...limitNames].flatMap((name) => (typeof body[name] === 'number' ? [[name, body[name]] as const] : []));
}

function billedTokens({ reply, mayBeBilled }: Exchange, { expected, held }: Reservation): Tokens {
  if (reply.tokens) return reply.tokens;
  if ('answer' in reply) return expected;
  // The model may have gone on writing until its output limit.
  if (reply.failure === 'timeout' || reply.failure === 'truncated') return held;
  return mayBeBilled || reply.failure === 'invalid' || gatewayTimeouts.has(reply.status)
    ? expected
    : { input: 0, output: 0 };
}
