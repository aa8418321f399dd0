// How often two members of a body voted alike in divided votes.
import { agreementOf, agreementQuery } from '../../../catalogue/decisions/agreement.ts';
import { defineQuery } from '../task.ts';

export const agreement = defineQuery(agreementQuery, agreementOf);
