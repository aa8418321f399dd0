// The names of the enumerated values in a record.
import { ballotLabels, outcomeLabels } from '../../../exports/labels.ts';
import { defineMessages } from '../frame/language.tsx';

export const terms = defineMessages({
  en: {
    grade: { excellent: 'Excellent', good: 'Good', fair: 'Fair', poor: 'Poor' },
    outcome: { ...outcomeLabels.en, returned: 'Returned', unknown: 'Outcome unknown' },
    attendance: {
      present: 'Present',
      absent: 'Absent',
      excused: 'Excused',
      substituted: 'Substituted',
      partial: 'Partly present',
      remote: 'Remote',
      unknown: 'Unknown',
    },
    role: {
      chair: 'Chair',
      'vice-chair': 'Vice-chair',
      secretary: 'Secretary',
      'keeper-of-minutes': 'Minute-taker',
      teller: 'Teller',
      member: 'Member',
      substitute: 'Substitute',
      staff: 'Staff',
      guest: 'Guest',
      unknown: 'Unknown',
    },
    ballot: ballotLabels.en,
    result: { pass: 'Passed', fail: 'Failed', tied: 'Tied' },
  },
  da: {
    grade: { excellent: 'Fremragende', good: 'God', fair: 'Middel', poor: 'Ringe' },
    outcome: { ...outcomeLabels.da, unknown: 'Ukendt udfald' },
    attendance: {
      present: 'Til stede',
      absent: 'Fraværende',
      excused: 'Afbud',
      substituted: 'Ved stedfortræder',
      partial: 'Delvist til stede',
      remote: 'Online',
      unknown: 'Ukendt',
    },
    role: {
      chair: 'Formand/dirigent',
      'vice-chair': 'Næstformand',
      secretary: 'Sekretær',
      'keeper-of-minutes': 'Referent',
      teller: 'Stemmetæller',
      member: 'Medlem',
      substitute: 'Stedfortræder',
      staff: 'Ansat',
      guest: 'Gæst',
      unknown: 'Ukendt',
    },
    ballot: { ...ballotLabels.da, abstain: 'Undlod' },
    result: { pass: 'Vedtaget', fail: 'Faldet', tied: 'Stemmelighed' },
  },
});
