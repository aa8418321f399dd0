// The subject of a decision of business. docs/record.md says what each topic covers.
import * as z from 'zod';

export const topic = z.enum([
  'planning',
  'housing',
  'transport',
  'utilities',
  'environment',
  'recreation',
  'culture',
  'education',
  'welfare',
  'safety',
  'economy',
  'community',
  'property',
  'finance',
  'staff',
  'governance',
  'administration',
  'legal',
  'membership',
]);
export type Topic = z.infer<typeof topic>;
