// The names of the enumerated values in a record.
import { attendanceLabels, ballotLabels, outcomeLabels, resultLabels, roleLabels } from '../../../exports/labels.ts';
import { defineMessages } from '../frame/language.tsx';

export const terms = defineMessages({
  en: {
    grade: { excellent: 'Excellent', good: 'Good', fair: 'Fair', poor: 'Poor' },
    outcome: { ...outcomeLabels.en, returned: 'Returned', unknown: 'Outcome unknown' },
    attendance: attendanceLabels.en,
    role: roleLabels.en,
    ballot: ballotLabels.en,
    result: resultLabels.en,
  },
  da: {
    grade: { excellent: 'Fremragende', good: 'God', fair: 'Middel', poor: 'Ringe' },
    outcome: { ...outcomeLabels.da, unknown: 'Ukendt udfald' },
    attendance: attendanceLabels.da,
    role: roleLabels.da,
    ballot: { ...ballotLabels.da, abstain: 'Undlod' },
    result: resultLabels.da,
  },
});
