// Says whether the catalogue is ready, and why it cannot be read yet.
import * as z from 'zod';

export const catalogueStatus = z.strictObject({
  revision: z.string().nullable().describe('changes whenever the catalogue does; null until it is built'),
  progress: z.strictObject({ done: z.int(), total: z.int() }).nullable().describe('of a large update, in documents'),
  updating: z.boolean().describe('true while lists may lack a change that has been saved'),
  error: z.string().nullable().describe('why the catalogue is not being updated'),
  upgradeDue: z.literal(true).optional().describe('the store waits for `minutebook upgrade`; not in the public view'),
});
export type CatalogueStatus = z.infer<typeof catalogueStatus>;

/** Only a live catalogue throws it. The same task may succeed a moment later. */
export class CatalogueNotReady extends Error {
  override readonly name = 'CatalogueNotReady';
  readonly reason: 'building' | 'closing';

  constructor(reason: 'building' | 'closing') {
    super(reason === 'building' ? 'The catalogue is being built.' : 'The server is shutting down.');
    this.reason = reason;
  }
}
