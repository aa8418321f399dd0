# English: notes of omission, sensitive subjects and addresses. Keys: extractors/languages/word-lists/privacy-words.ts.
omissions: [omit*, redacted, withheld, removed, deleted, left (out|off), leave (out|off), kept (out|off),
  not (for|in|on), 'not [to be] (included|shown|sent|posted|reproduced|recorded)',
  (do|does|will|must) not (appear|go|include|send|post), only in, excluded from]
copies: [copy, copies, version*, (circulated|published|public|posted) minutes,
  minutes (sent|circulated|published|posted|that|which), website, web, online, noticeboard*, notice board*,
  publication, circulation, distribution]
subjects:
  - arrears: [arrears, owes, owing, unpaid (rent|dues|fee*|charge*|invoice*), overdue (rent|account*|payment*),
      behind (with|on) … (rent|dues|payments), debt collect*, bailiff*, bankrupt*, evict*, payment plan, lien, liens,
      delinquen*, past due, (forced|sheriff*|sheriff's|tax) sale, forc* (a|the) sale, (in|to) collections, owe,
      in debt, debts, owed (rent|money), insolvent, foreclos*, repossess*, (has|had) not paid,
      (cannot|unable to) pay, financial difficult*, defaulted on]
  - health: [sick leave, off sick, signed off, illness, ill, ill health, diagnos*, in hospital, hospitalis*,
      hospitaliz*, surgery on, cancer, dementia, depression, stress, medical (leave|condition|certificate|grounds),
      disability, pregnan*, addict*, (suffers|suffered|suffering) from, unwell, is sick, '*disease', asthma*, allerg*,
      diabet*, epilep*, sclerosis, parkinson's, alzheimer*, autis*, adhd, ptsd, copd, hiv, arthritis, leukaemia,
      leukemia, tumour, tumor, chemo*, dialysis, a stroke, heart (attack|condition|failure), pneumonia, anxiety,
      depressed, mental* ill*, "(his|her|poor|failing) [mental] health", health (reasons|problems|grounds),
      nervous breakdown, schizophreni*, bipolar, suicid*, an alcoholic, alcoholism, (drink|drug|alcohol) problem,
      in rehab, is (disabled|blind|deaf|housebound), (a|his|her) wheelchair, partially sighted, (treated|treatment) for,
      "(his|her|had|undergo*) [an] (operation|surgery|medication)", (hip|knee) replacement,
      (broke|broken) (his|her) (hip|leg|arm), admitted to hospital, miscarriage, heart bypass, recovering from]
  - relief: [poor relief, outdoor relief, out-relief, workhouse, hardship, housing benefit, universal credit,
      welfare payment*, destitute, pauper*, homeless, almshouse*, (on|receives|claims|claiming) (benefits|welfare),
      income support, food stamps, medicaid, (jobseeker's|attendance|carer's) allowance, free school meals, unemployed]
  - children: [foster (care*|child*|parent*|famil*|home*), fostered, taken into care, (in|into) custody, custody of,
      child protection, safeguarding (concern*|referral*), illegitimate, paternity, truan*,
      (his|her) (child|children|son|daughter)]
  - discipline: [disciplinary, misconduct, (written|final|formal|verbal) warning, reprimand*,
      suspended (from|on|for|pending|without), expelled, expulsion, banned, complaint* (against|about), harass*,
      bullying, theft, convicted, arrested, reported to the police, conviction, sentenced, charged with, prosecuted,
      pleaded guilty, found guilty, in (prison|jail), imprison*, on (parole|bail), fined, cautioned, criminal record,
      (for|of) fraud, drink driving, drunk driving, assault*, stole, restraining order]
  - employment: [dismissal, dismissed, to dismiss, made redundant, redundancy, grievance*, on probation, probationary,
      (his|her|staff|annual) appraisal, performance review*, (salary|pay) (increase|rise|review),
      termination of … (employment|contract), severance, maternity]
  - belief: [
      "(is|as) [a|an] [devout|practising|practicing] (muslim|jew|jewish|catholic|christian|hindu|sikh|buddhist|atheist|mormon|communist)",
      jehovah's witness*, converted to (islam|judaism|christianity|catholicism), (his|her) (faith|religion|beliefs),
      religious (reasons|grounds|beliefs), union member*, member of (a|the) … (union|party),
      (devout|practising|practicing) (muslim|jew|catholic|christian|hindu|sikh)]
  - private-life: ["is [a] (gay|lesbian|bisexual|transgender|refugee|traveller|roma)", sexual orientation,
      asylum seeker, (immigration|residence) status, deport*, ethnic (origin|background), divorc*,
      domestic (abuse|violence), raped, women's refuge]
pronouns: [he, she, him, his, her]
residents: [neighbour, neighbor, resident, tenant, occupant, occupier, owner, homeowner, leaseholder, plot holder,
  applicant, complainant, the family, the couple, widow, the (man|woman|boy|girl), pupil, employee]
speech: [report*, said, says, stated, asked, asks, explained, presented, proposed, moved, seconded, suggested, noted,
  advised, informed, commented, mentioned, spoke, raised, updated, thanked, queried, confirmed,
  gave (a|an) (talk|presentation|update|report)]
policy: [policy, policies, strateg*, campaign*, awareness, prevention, statistics, charity, charities, donation*,
  fundrais*, research, screening, support group, society, ordinance, training,
  (people|residents|children|those|patients|persons) (with|who), number of, appeal*, act, proposal, care home,
  complaint* about (the|a|an), by-law*, bylaw*, accounts]
streets: [street, st, road, rd, lane, ln, avenue, ave, drive, close, way, court, place, crescent, terrace, gardens,
  grove, row, hill, square, boulevard, blvd, walk, mews, green, circle, trail, cottages]
dwellings: ['(flat[s]|apartment[s]|apt.|apt|unit[s]|plot[s]|lot[s]) [no.|nos.|number] #', '(at|of|in) (no.|number) #']
beforePlaces: [the, a, an, at, in, near]
placeWords: [road, street, avenue, close, drive, way, crescent, park, farm, house, cottage*, bridge, school, church,
  centre, center, hospital, surgery, act, plan, fund, trust, ltd, limited, inc, llc, homes, water, services, highways,
  police, constabulary, county, news, newsletter, support]
beforeThings: [each, every, such, these, those, annual, monthly, quarterly]
commonWords: [said, our, its, any, all, other, further, following, '*agreement', '*tion', '*tions', contract, notice,
  report, policy]
