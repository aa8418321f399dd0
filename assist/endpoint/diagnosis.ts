// Recognises the failures that no other form of the request can solve, and says what can.

export type Diagnosis =
  'certificate' | 'firewall' | 'credit' | 'workspace' | 'overloaded' | 'key-variable' | 'reasoning';

/** A certificate's advice depends on its fault, and is in connection.ts. */
export const diagnosisAdvice = {
  firewall: 'A firewall or proxy blocked the request. Ask your IT department to allow this address.',
  credit: "The account's credit or spending limit is used up. Add credit, or raise the limit, at the provider.",
  workspace: 'Anthropic needs a key that belongs to one workspace. Create such a key in the Claude Console.',
  overloaded: 'The provider is overloaded, or is still loading the model. Try again later.',
  'key-variable': 'Check the key in MINUTEBOOK_MODEL_KEY.',
  // In double quotes, because the Windows command prompt knows no others.
  reasoning: String.raw`The model used up its output limit on reasoning. Raise the limit, as with --model-parameters "{\"max_completion_tokens\": 30000}".`,
} as const satisfies Partial<Record<Diagnosis, string>>;

/** Providers share no code for these. OpenAI reports used-up credit with status 429, and Anthropic with 400 or 429. */
const wordings = {
  credit:
    /insufficient[_ ](?:quota|credits|balance)|credit[_ ]balance|credits are depleted|spend(?:ing)?[_ ](?:limit|cap)|API usage limits|key limit exceeded/i,
  firewall: /firewall|virtual network|public access is disabled|\bIP[_ ]not[_ ]authorized|blocked by/i,
  workspace: /anthropic-workspace-id/,
};

/** `isJson` is false for a web page or plain text, which comes from a machine on the way and not from the provider. */
export function diagnose(status: number, error: string, isJson: boolean): keyof typeof diagnosisAdvice | undefined {
  if (status === 503 || status === 529) return 'overloaded';
  if (status === 407 || (status === 403 && !isJson)) return 'firewall';
  if (status === 402 || wordings.credit.test(error)) return 'credit';
  if ((status === 401 || status === 403) && wordings.firewall.test(error)) return 'firewall';
  return wordings.workspace.test(error) ? 'workspace' : undefined;
}
