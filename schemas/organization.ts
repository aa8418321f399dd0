// An organization as a filter, and beside the name of a body.
import * as z from 'zod';

export const organizationFilter = z
  .string()
  .trim()
  .min(1)
  .max(1_000)
  .optional()
  .describe('name of a municipality, company or association');

export const shownOrganization = z.string().optional().describe('if the archive has several');

interface Named {
  readonly body?: string | null | undefined;
  readonly organization?: string | null | undefined;
}

/** "Town Council, Elmford" */
export const bodyText = ({ body, organization }: Named): string =>
  [...new Set([body, organization])].filter(Boolean).join(', ');
