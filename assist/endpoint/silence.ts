// Tells the user that the model is not answering.

/** A request that has gone unanswered for a minute, or that follows one which timed out. */
export interface Silence {
  /** When it times out, as an ISO date and time. */
  readonly until: string;
  /** It is not sent again then. */
  readonly isLastTry: boolean;
}

/** `ended` aborts when the request is answered or given up. */
export type OnSilence = (silence: Silence, ended: AbortSignal) => void;

export function silenceText({ until, isLastTry }: Silence): string {
  const time = new Date(until).toLocaleTimeString('en', { hourCycle: 'h23' });
  return `The model is not answering. It may be slow or down. ${isLastTry ? 'The last try ends' : 'The next try is'} at ${time}.`;
}
